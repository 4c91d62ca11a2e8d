/** Which standbys are behind their active only because they wait for the edit log to be rolled. */
import { serves } from '../base/cluster-map.js';
import { rolesOf, servicesOf, type ClusterState, type RoleState } from '../observe/cluster-state.js';
import type { Readiness } from './readiness.js';
import { loadIntervalMs } from './tailing.js';

/** A standby that tails the open segment has no such reason to lag, and neither has one whose settings are unknown. */
function waitsForRoll(standby: RoleState, active: RoleState, nameNodes: number): boolean {
  const { txid, config, sinceEditsMs = Infinity } = standby;
  if (txid === undefined || active.txid === undefined || config?.namenode?.tailsInProgress !== false) return false;
  const behind = BigInt(active.txid) - BigInt(txid);
  // The one transaction that opens a segment is always unread.
  return behind === 1n || (behind > 1n && sinceEditsMs <= loadIntervalMs(standby, nameNodes));
}

/** The ids of the standbys that lag, can take over, and have loaded edits as recently as their periods require. */
export function normallyLagging(
  state: ClusterState,
  { successors, findings, unverified }: Readiness,
): readonly string[] {
  const isHealthy = ({ id, answers, haState }: RoleState): boolean =>
    answers && haState === 'STANDBY' && successors.includes(id) && !findings.some(({ roles }) => roles.includes(id));
  return servicesOf(state).flatMap(({ nameservice, active: activeId }) => {
    const nameNodes = rolesOf(state).filter((role) => role.kind === 'namenode' && serves(role, nameservice));
    const active = nameNodes.find(({ id, answers }) => id === activeId && answers);
    if (active === undefined || unverified.some((each) => each.decisive && each.nameservice === nameservice)) return [];
    return nameNodes
      .filter((role) => isHealthy(role) && waitsForRoll(role, active, nameNodes.length))
      .map(({ id }) => id);
  });
}

export function normalLagText(ids: readonly string[]): string {
  const reads = ids.length > 1 ? 'they read' : 'it reads';
  return `The lag of ${ids.join(', ')} is normal: ${reads} finalized segments periodically.`;
}
