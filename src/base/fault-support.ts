/** Whether a runtime can apply a kind of fault, and what to report if it cannot. */
import type { MappedRole } from './cluster-map.js';
import { LabError } from './errors.js';
import type { RuntimeName } from './fault-kinds/kind.js';
import { kindOf } from './fault-kinds/kinds.js';
import { describeFault } from './fault-text.js';
import type { Fault, FaultType } from './fault.js';

/** What messages call the processes of each runtime, and the advice that selects it. */
const RUNTIMES: Readonly<Record<RuntimeName, { readonly name: string; readonly advice: string }>> = {
  halab: { name: "halab's roles", advice: "Use halab's own implementation for these roles." },
  apache: { name: "Apache's daemons", advice: "Use Apache's daemons for these roles (--hadoop, --zookeeper)." },
  simulator: { name: 'simulated roles', advice: 'Use the simulator (--sim).' },
};

export const processesOf = (runtime: RuntimeName): string => RUNTIMES[runtime].name;

export interface Unsupported {
  readonly reason: string;
  readonly remedy: string;
}

/** Undefined if the runtime applies this kind. `ids` are the roles that the reason names. */
export function unsupportedIn(
  runtime: RuntimeName,
  type: FaultType,
  ids: readonly string[] = [],
): Unsupported | undefined {
  const { support } = kindOf({ type });
  const refusal = support[runtime];
  if (refusal === true) return undefined;
  const named = ids.length === 0 ? '' : ` (${ids.length > 4 ? `${ids.length} roles` : ids.join(', ')})`;
  const because = refusal.because === undefined ? '' : `, because ${refusal.because}`;
  const other = Object.entries(RUNTIMES).find(([name]) => support[name as RuntimeName] === true)?.[1];
  return {
    reason: `${refusal.what} cannot be applied to ${processesOf(runtime)}${named}${because}`,
    remedy: refusal.remedy ?? other?.advice ?? 'Use another kind of fault.',
  };
}

/** Whether a role of this kind has to apply a fault of this type that names it. */
export function receives(role: Pick<MappedRole, 'kind'>, type: FaultType): boolean {
  const { receivers } = kindOf({ type });
  return receivers === 'all' || receivers.includes(role.kind);
}

/** Throws LabError `UNSUPPORTED`, unless `unsupported` is undefined. */
export function refuseFault(fault: Fault, unsupported: Unsupported | undefined): void {
  if (unsupported !== undefined)
    throw new LabError('UNSUPPORTED', `${describeFault(fault)}: ${unsupported.reason}`, { remedy: unsupported.remedy });
}
