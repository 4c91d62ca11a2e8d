/** The part of a `Runtime` (runtime/runtime.ts) that is plain data, so that drills can read it without a process. */
import type { RuntimeName } from '../../base/fault-kinds/kind.js';
import { involves } from '../../base/fault-parties.js';
import { processesOf, receives, refuseFault, unsupportedIn, type Unsupported } from '../../base/fault-support.js';
import type { Fault, FaultType } from '../../base/fault.js';
import { type Plan, type PlannedRole, rolesOfPlan } from './plan.js';

interface TimeLimits {
  /** For the start of a whole lab. */
  readonly upMs: number;
  /** The same for a drill, which may run beside others. */
  readonly drillUpMs: number;
  /** For one role to answer after its launch. */
  readonly startMs: number;
  /** The interval between probes of a starting role, which take processor time from it. */
  readonly probeMs: number;
  /** The interval between attempts to connect to its port. */
  readonly connectMs: number;
}

export interface RuntimeTraits {
  /** What messages call its processes. */
  readonly name: string;
  readonly limits: TimeLimits;
  /** Its key in the `support` of each kind of fault. */
  readonly faultSupport: RuntimeName;
  /** `reports`: a role writes its events and traces. `log`: events are translated from its log, which lacks some. */
  readonly eventSource: 'reports' | 'log';
  /** Whether a start takes so long that a drill leaves it out of the times that it checks. */
  readonly startsSlowly: boolean;
  /** Whether its connections pass through the lab's relay, whose ports the kernel chooses. */
  readonly isRelayed: boolean;
  /** Whether its ZooKeeper servers get the metrics provider that zoo.cfg names. */
  readonly hasMetricsProvider: boolean;
}

export const OWN_TRAITS: RuntimeTraits = {
  name: processesOf('halab'),
  limits: { upMs: 60_000, drillUpMs: 120_000, startMs: 30_000, probeMs: 20, connectMs: 10 },
  faultSupport: 'halab',
  eventSource: 'reports',
  startsSlowly: false,
  isRelayed: false,
  hasMetricsProvider: true,
};

export const APACHE_TRAITS: RuntimeTraits = {
  name: processesOf('apache'),
  limits: { upMs: 180_000, drillUpMs: 300_000, startMs: 90_000, probeMs: 150, connectMs: 50 },
  faultSupport: 'apache',
  eventSource: 'log',
  startsSlowly: true,
  isRelayed: true,
  hasMetricsProvider: false,
};

type Role = Pick<PlannedRole, 'id' | 'kind' | 'runtime'>;

export const traitsOf = (role: Role): RuntimeTraits => (role.runtime === undefined ? OWN_TRAITS : APACHE_TRAITS);

export const isObservedByLog = (role: Role): boolean => traitsOf(role).eventSource === 'log';

/** The release of each of Apache's NameNodes. Unlike halab's, they can answer a repeated mkdirs from memory. */
export const apacheNameNodesOf = (roles: readonly Role[]): ReadonlyMap<string, string> =>
  new Map(roles.flatMap(({ id, kind, runtime }) => (kind === 'namenode' && runtime ? [[id, runtime.version]] : [])));

/** The limit of the slowest role. */
export const limitOf = (plan: Plan, limit: keyof TimeLimits): number =>
  Math.max(...rolesOfPlan(plan).map((role) => traitsOf(role).limits[limit]));

/** Why this kind of fault cannot be applied to all of these roles, or undefined if it can. */
export function whyUnsupported(type: FaultType, roles: readonly Role[]): Unsupported | undefined {
  const runtimeOf = (role: Role): RuntimeName => traitsOf(role).faultSupport;
  const receivers = roles.filter((role) => receives(role, type));
  const runtime = receivers.map(runtimeOf).find((each) => unsupportedIn(each, type) !== undefined);
  if (runtime === undefined) return undefined;
  const ids = receivers.filter((role) => runtimeOf(role) === runtime).map(({ id }) => id);
  return unsupportedIn(runtime, type, ids);
}

/** Throws LabError `UNSUPPORTED`. */
export function checkRuntimes(plan: Plan, fault: Fault): void {
  const roles = rolesOfPlan(plan).filter(({ id, host }) => involves(fault, { role: id, host }));
  refuseFault(fault, whyUnsupported(fault.type, roles));
}
