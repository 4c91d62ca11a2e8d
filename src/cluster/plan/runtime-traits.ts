/** The part of a `Runtime` (runtime/runtime.ts) that is plain data, so that drills can read it without a process. */
import { LabError } from '../../base/errors.js';
import { describeFault } from '../../base/fault-text.js';
import type { Fault } from '../../base/fault.js';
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
  /** The kinds of fault that its processes cannot receive, and what messages call each. */
  readonly unsupportedFaults: Readonly<Partial<Record<string, string>>>;
  /** `reports`: a role writes its events and traces. `log`: events are translated from its log, which lacks some. */
  readonly eventSource: 'reports' | 'log';
  /** Whether a start takes so long that a drill leaves it out of the times that it checks. */
  readonly startsSlowly: boolean;
}

export const OWN_TRAITS: RuntimeTraits = {
  name: "halab's roles",
  limits: { upMs: 60_000, drillUpMs: 120_000, startMs: 30_000, probeMs: 20, connectMs: 10 },
  unsupportedFaults: {},
  eventSource: 'reports',
  startsSlowly: false,
};

export const APACHE_TRAITS: RuntimeTraits = {
  name: "Apache's daemons",
  limits: { upMs: 180_000, drillUpMs: 300_000, startMs: 90_000, probeMs: 150, connectMs: 50 },
  // Every other kind passes through the relay or the hosts file.
  unsupportedFaults: {
    slowDisk: 'disk faults',
    fullDisk: 'disk faults',
    readOnlyDisk: 'disk faults',
    failingSync: 'disk faults',
    // What a JVM has written stays in the page cache, synced or not.
    unsyncedLost: 'the loss of unsynced data',
    clock: 'clock skew',
    hold: 'held states',
  } satisfies Partial<Record<Fault['type'], string>>,
  eventSource: 'log',
  startsSlowly: true,
};

type Role = Pick<PlannedRole, 'id' | 'kind' | 'runtime'>;

export const traitsOf = (role: Role): RuntimeTraits => (role.runtime === undefined ? OWN_TRAITS : APACHE_TRAITS);

export const isObservedByLog = (role: Role): boolean => traitsOf(role).eventSource === 'log';

/** The limit of the slowest role. */
export const limitOf = (plan: Plan, limit: keyof TimeLimits): number =>
  Math.max(...rolesOfPlan(plan).map((role) => traitsOf(role).limits[limit]));

/** Why this kind of fault cannot be applied to all of these roles, or undefined if it can. */
export function whyUnsupported(kind: string, roles: readonly Role[]): string | undefined {
  const affected = roles.filter((role) => kind !== 'hold' || role.kind === 'namenode');
  const refusing = affected.filter((role) => traitsOf(role).unsupportedFaults[kind] !== undefined);
  if (refusing[0] === undefined) return undefined;
  const { name, unsupportedFaults } = traitsOf(refusing[0]);
  const named = refusing.length > 4 ? `${refusing.length} roles` : refusing.map(({ id }) => id).join(', ');
  return `${unsupportedFaults[kind]} cannot be applied to ${name} (${named})`;
}

/** Throws LabError `UNSUPPORTED`. */
export function checkRuntimes(plan: Plan, fault: Fault): void {
  if (!('on' in fault)) return;
  const roles = rolesOfPlan(plan).filter(({ id, host }) => [id, host, '*'].some((name) => fault.on.includes(name)));
  const reason = whyUnsupported(fault.type, roles);
  if (reason === undefined) return;
  throw new LabError('UNSUPPORTED', `${describeFault(fault)}: ${reason}`, {
    remedy: "Use halab's own implementation for these roles.",
  });
}
