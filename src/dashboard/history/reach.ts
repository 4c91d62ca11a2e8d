/** Which roles the dashboard's client can reach. */
import { holdsOn } from '../../base/fault-policy.js';
import type { FaultInForce } from '../../base/fault.js';
import { placeOf, PROBE, reachOf, SHORT_TIMEOUT_MS, type Peer } from '../../base/reachability.js';
import type { RoleStatus } from '../../cluster/status.js';

const CLIENT: Peer = { id: 'client-dashboard' };

/** Whether a network fault separates the role from everything outside the cluster. */
export const isCutOff = (role: RoleStatus, faults: readonly FaultInForce[]): boolean =>
  reachOf(faults, PROBE, role) === 'no';

/** Whether a new client of this NameNode gets an answer. On an unreliable link, the last probe decides. */
export function answersClients(role: RoleStatus, faults: readonly FaultInForce[]): boolean {
  if (role.state !== 'running' || role.unavailable !== undefined) return false;
  const reach = reachOf(faults, CLIENT, role, { ports: [role.port], isNew: true, timeoutMs: SHORT_TIMEOUT_MS });
  if (reach === 'no' || (reach === 'maybe' && !role.answers)) return false;
  return !holdsOn(faults, placeOf(role)).some(({ state }) => state === 'unresponsive' || state === 'startup');
}

/** Whether the NameNode reports its state, also to `haadmin`, while it leaves the calls of HDFS clients unanswered. */
export const isHung = (role: RoleStatus, faults: readonly FaultInForce[]): boolean =>
  role.answers && holdsOn(faults, placeOf(role)).some(({ state }) => state === 'unresponsive');

/** Whether a role of a watched cluster may be working although its state cannot be read. */
export const isUnknown = ({ unavailable, answers }: RoleStatus): boolean =>
  !answers && unavailable !== undefined && unavailable !== 'down';
