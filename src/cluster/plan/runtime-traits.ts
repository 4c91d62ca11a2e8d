/** Which faults can be applied to Apache's daemons. */
import { LabError } from '../../base/errors.js';
import { describeFault } from '../../base/fault-text.js';
import type { Fault } from '../../base/fault.js';
import { isApache, type Plan, type PlannedRole, rolesOfPlan } from './plan.js';

const DISK = 'disk faults';
/** The kinds that only halab's own roles apply. Every other kind passes through the relay or the hosts file. */
const OWN_ROLES_ONLY: Readonly<Partial<Record<string, string>>> = {
  slowDisk: DISK,
  fullDisk: DISK,
  readOnlyDisk: DISK,
  failingSync: DISK,
  unsyncedLost: 'the loss of unsynced data',
  clock: 'clock skew',
  hold: 'held states',
} satisfies Partial<Record<Fault['type'], string>>;

/** Why this kind of fault cannot be applied to all of these roles, or undefined if it can. */
export function whyUnsupported(kind: string, roles: readonly PlannedRole[]): string | undefined {
  const what = OWN_ROLES_ONLY[kind];
  const ids = roles.flatMap((role) => (isApache(role) && (kind !== 'hold' || role.kind === 'namenode') ? role.id : []));
  if (what === undefined || ids.length === 0) return undefined;
  const named = ids.length > 4 ? `${ids.length} roles` : ids.join(', ');
  return `${what} cannot be applied to Apache's daemons (${named})`;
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
