/** Whether a promoted standby has DataNodes to serve blocks from. */
import type { RoleState } from '../observe/cluster-state.js';
import type { Cluster } from './cluster.js';
import { CLIENTS, diskProblem, linkProblem, processProblem } from './infrastructure.js';
import {
  act,
  concernOf,
  isUsable,
  limitingOf,
  notObserved,
  problemOf,
  riskOf,
  unverified,
  waitFor,
  worstOf,
  type Concern,
  type Problem,
} from './problem.js';

const NONE_OBSERVED = unverified('no-datanode', 'unchecked', 'block storage: no DataNode is observed');

export function dataNodeConcerns(cluster: Cluster, standby: RoleState): readonly Concern[] {
  const nodes = cluster.ofKind('datanode');
  if (cluster.isWatched) return countConcerns(cluster, standby);
  if (nodes.length === 0) return [NONE_OBSERVED];
  const own = nodes.map((node) => storageProblem(cluster, node));
  const contacts = nodes.map((node) => contactProblem(cluster, node, standby));
  const problems = nodes.flatMap(({ count = 1 }, index) =>
    Array<Problem | undefined>(count).fill(worstOf(own[index], contacts[index])),
  );
  const deciding = limitingOf(problems, minReplicationOf(standby));
  if (!isUsable(deciding))
    return concernOf('no-datanode', problems, noBlocksText(standby, cannotStoreNow(cluster, standby)), {
      title: 'too few DataNodes',
      deciding,
    });
  const missing = contacts.filter((contact, index) => nodes[index]?.answers && !isUsable(contact));
  return riskOf(
    'datanodes-unregistered',
    missing,
    `If ${standby.id} is promoted, it may not know where some replicas are.`,
  );
}

const noBlocksText = ({ id }: RoleState, isSoNow: boolean): string =>
  isSoNow ? 'No block can be written, now or after a failover.' : `If ${id} is promoted, no block can be written.`;

/** Whether the active lacks DataNodes too. Without an active, only the DataNodes' own problems count. */
function cannotStoreNow(cluster: Cluster, standby: RoleState): boolean {
  const { active } = cluster;
  const problems = cluster
    .ofKind('datanode')
    .flatMap((node) =>
      Array<Problem | undefined>(node.count ?? 1).fill(
        worstOf(storageProblem(cluster, node), active && contactProblem(cluster, node, active)),
      ),
    );
  return limitingOf(problems, minReplicationOf(active ?? standby))?.level === 'failed';
}

const minReplicationOf = ({ config }: RoleState): number => config?.namenode?.minReplication ?? 1;

/** Of a watched cluster, only the number of DataNodes at each NameNode is known. */
function countConcerns({ active }: Cluster, standby: RoleState): readonly Concern[] {
  const [own, other] = [standby.dataNodeCounts, (active ?? standby).dataNodeCounts];
  if (own === undefined || other === undefined)
    return concernOf('no-datanode', [notObserved(own && active ? active : standby, 'the DataNodes')], '');
  if (own.live + own.dead + other.live + other.dead === 0) return [NONE_OBSERVED];
  const onActive = active === undefined ? '' : ` and ${other.live} on ${active.id}`;
  const evidence = `NumLiveDataNodes is ${own.live} on ${standby.id}${onActive}.`;
  const remedy = act(`Check that the DataNodes are running and are configured with the address of ${standby.id}.`);
  if (own.live < minReplicationOf(standby)) {
    const few = problemOf(standby, 'failed', '{} has too few live DataNodes', evidence, remedy);
    return concernOf('no-datanode', [few], noBlocksText(standby, other.live < minReplicationOf(active ?? standby)));
  }
  if (own.live >= other.live) return [];
  const fewer = problemOf(standby, 'degraded', '{} has fewer live DataNodes than the active', evidence, remedy);
  return concernOf(
    'datanodes-unregistered',
    [fewer],
    `If ${standby.id} is promoted, it may not know where some replicas are.`,
  );
}

function storageProblem(cluster: Cluster, node: RoleState): Problem | undefined {
  const { adminState = 'In Service' } = node.dataNode ?? {};
  return worstOf(
    processProblem(cluster, node),
    linkProblem(cluster, CLIENTS, node, { isNew: true }),
    diskProblem(cluster, node, Infinity),
    adminState === 'In Service'
      ? undefined
      : problemOf(
          node,
          'failed',
          '{} is out of service',
          `${node.id}: ${adminState}.`,
          act('Review dfs.hosts.exclude.'),
        ),
  );
}

function contactProblem(cluster: Cluster, node: RoleState, standby: RoleState): Problem | undefined {
  if (node.liveAt === undefined || standby.safeMode === undefined) return notObserved(node, 'the registration');
  const isLive = node.liveAt.includes(standby.id);
  const evidence = `${node.id} is not among the LiveNodes of ${standby.id}.`;
  return worstOf(
    linkProblem(cluster, node, standby, { isNew: !isLive }),
    isLive
      ? undefined
      : problemOf(
          node,
          'failed',
          `{} is not registered with ${standby.id}`,
          evidence,
          waitFor('for the next heartbeat'),
        ),
  );
}
