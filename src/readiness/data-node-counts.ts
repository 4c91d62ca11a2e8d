/** Of a watched cluster, only the number of DataNodes at each NameNode is known. */
import type { RoleState } from '../observe/cluster-state.js';
import type { Cluster } from './cluster.js';
import { CONDITIONS } from './conditions.js';
import { minReplicationOf } from './data-nodes.js';
import { concernOf, notObserved, problemOf, type Concern, type Problems } from './problem.js';
import { act, advise, type Repair } from './repair.js';

/** The live DataNodes of a NameNode, without those whose heartbeats are late or have stopped. */
export const heardBy = ({ dataNodeCounts, missedHeartbeats }: RoleState, without: 'late' | 'silent'): number =>
  (dataNodeCounts?.live ?? 0) - (missedHeartbeats?.[without] ?? 0);

export const hasCountedDataNodes = (cluster: Cluster): boolean =>
  cluster.ofKind('namenode').some(({ dataNodeCounts: { live = 0, dead = 0 } = {} }) => live + dead > 0);

function countText({ id, dataNodeCounts, missedHeartbeats, unusableDataNodes }: RoleState): string {
  const { retired, full } = unusableDataNodes ?? {};
  const unusable = [retired && `${retired} out of service`, full && `${full} without room for a block`].filter(Boolean);
  const listed = unusable.length === 0 ? '' : ` LiveNodes of ${id} has ${unusable.join(' and ')}.`;
  const stale = missedHeartbeats?.silent
    ? `, but the last contact with ${missedHeartbeats.silent} of them is stale`
    : '';
  return `NumLiveDataNodes is ${dataNodeCounts?.live} on ${id}${stale}.${listed}`;
}

const evidenceOf = ({ active }: Cluster, nameNode: RoleState): readonly string[] =>
  [nameNode, ...(active ? [active] : [])].map(countText);

const checkHeartbeats = ({ id }: RoleState): Repair => act(`Check that the DataNodes are running and can reach ${id}.`);

/** Whether the NameNode has enough DataNodes on which it would place a block. */
export function countProblems(cluster: Cluster, nameNode: RoleState): Problems {
  if (!cluster.isWatched || !nameNode.answers) return [];
  const unread = [nameNode, cluster.active].find((each) => each !== undefined && each.dataNodeCounts === undefined);
  if (unread !== undefined) return notObserved(unread, 'the DataNodes');
  const { retired = 0, full = 0 } = nameNode.unusableDataNodes ?? {};
  const [heard, needed] = [heardBy(nameNode, 'silent'), minReplicationOf(nameNode)];
  if (heard - retired - full >= needed || !hasCountedDataNodes(cluster)) return [];
  const tooFew = (phrase: string, repair: Repair): Problems =>
    problemOf(nameNode, 'failed', phrase, evidenceOf(cluster, nameNode), repair);
  if (heard >= needed && full > 0) {
    const repair = act('Check the free space of the DataNodes, and dfs.datanode.du.reserved.');
    return tooFew('{} {has|have} too few DataNodes with free space', repair);
  }
  if (heard >= needed)
    return tooFew('{} {has|have} too few DataNodes in service', advise('no-datanodes/out-of-service'));
  if (nameNode.missedHeartbeats?.silent)
    return tooFew('{} {gets|get} heartbeats from too few DataNodes', checkHeartbeats(nameNode));
  const repair = advise(nameNode.dataNodeCounts?.live === 0 ? 'no-datanodes/none-live' : 'no-datanodes');
  return tooFew('{} {has|have} too few live DataNodes', repair);
}

/** The standby has enough DataNodes, but fewer than the active. */
export function countRisks(cluster: Cluster, standby: RoleState): readonly Concern[] {
  const { active } = cluster;
  if (!cluster.isWatched || active === undefined || countProblems(cluster, standby).length > 0) return [];
  const fewer = (phrase: string, repair: Repair): Problems =>
    problemOf(standby, 'degraded', `{} ${phrase} than the active`, evidenceOf(cluster, standby), repair);
  // A DataNode that has died becomes stale at the two NameNodes a moment apart.
  if (heardBy(standby, 'silent') < heardBy(active, 'late')) {
    const problems =
      (standby.dataNodeCounts?.live ?? 0) < (active.dataNodeCounts?.live ?? 0)
        ? fewer('{has|have} fewer live DataNodes', advise('datanodes-unregistered'))
        : fewer('{gets|get} heartbeats from fewer DataNodes', checkHeartbeats(standby));
    return concernOf('datanodes-unregistered', problems, { names: { namenode: standby.id } });
  }
  if ((standby.unusableDataNodes?.retired ?? 0) <= (active.unusableDataNodes?.retired ?? Infinity)) return [];
  const retired = fewer('{has|have} fewer DataNodes in service', advise('no-datanodes/out-of-service'));
  return concernOf('settings-differ', retired, { condition: CONDITIONS['settings-differ'] });
}
