/** Whether the active and a promoted standby have DataNodes to serve blocks from. */
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import type { Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import { CONDITIONS, knownCondition, type ObservableRef } from './conditions.js';
import { CLIENTS, diskProblem, linkProblem, processProblem, restartStep } from './infrastructure.js';
import {
  act,
  advise,
  concernOf,
  idsOf,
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
import { storageProblemOf } from './storage.js';

const ID_CONDITIONS: readonly ObservableRef[] = [
  'datanodes-unregistered/cluster-id',
  'datanodes-unregistered/copied',
  'namespace-mismatch/namenode',
];

const NONE_OBSERVED = unverified('no-datanode', 'unchecked', 'block storage: no DataNode is observed');

export function dataNodeConcerns(cluster: Cluster, standby: RoleState): readonly Concern[] {
  const nodes = cluster.ofKind('datanode');
  if (cluster.isWatched) return countConcerns(cluster, standby);
  if (nodes.length === 0) return [NONE_OBSERVED];
  const contacts = nodes.map((node) => contactProblem(cluster, node, standby));
  const problems = problemsAt(cluster, standby);
  const deciding = limitingOf(problems, minReplicationOf(standby));
  if (!isUsable(deciding))
    return concernOf('no-datanode', problems, {
      ...noBlocks(standby, cannotStoreNow(cluster, standby)),
      title: 'too few DataNodes',
      deciding,
    });
  const missing = contacts.filter((contact, index) => nodes[index]?.answers && !isUsable(contact));
  // Unlike a dead DataNode, a frozen one accepts connections, so a write to it waits for a timeout.
  const frozen = nodes.map((node) => (node.state === 'paused' ? processProblem(cluster, node) : undefined));
  return [
    ...riskOf('datanodes-unregistered', missing, { names: { namenode: standby.id } }),
    ...riskOf('datanodes-unregistered', frozen, { condition: 'jvm-pause' }),
  ];
}

const noBlocks = ({ id }: RoleState, isSoNow: boolean): Pick<Concern, 'names' | 'detail'> =>
  isSoNow
    ? { names: { namenode: 'any NameNode' }, detail: 'A failover does not change that.' }
    : { names: { namenode: id }, detail: `Clients are affected once ${id} is promoted.` };

/** A DataNode that is down does not matter to a failover, unless it may have the only replica of a block. */
export function missingBlockConcerns(cluster: Cluster, { id, missingBlocks }: RoleState): readonly Concern[] {
  if (missingBlocks === undefined) return [];
  const down = cluster.ofKind('datanode').filter(isDown);
  return riskOf(
    'datanodes-unregistered',
    down.map((node) => processProblem(cluster, node)),
    { title: 'missing blocks', names: { namenode: id }, detail: `NumberOfMissingBlocks is ${missingBlocks}.` },
  );
}

/** The active alone lacks DataNodes. It stays healthy, so no failover starts, although one would help. */
export function activeDataNodeConcerns(cluster: Cluster, active: RoleState): readonly Concern[] {
  const needed = minReplicationOf(active);
  const standbys = cluster.ofKind('namenode').filter(({ haState }) => haState === 'STANDBY');
  const meaning = { title: `too few DataNodes for ${active.id}`, names: { namenode: active.id } };
  if (cluster.isWatched) {
    if (active.dataNodeCounts === undefined || usableBy(active, 'silent') >= needed) return [];
    if (!standbys.some((each) => usableBy(each, 'late') >= needed)) return [];
    return riskOf('no-datanode', [tooFew(active, countText(active))], { names: meaning.names });
  }
  const problems = problemsAt(cluster, active);
  const deciding = limitingOf(problems, needed);
  // If the standbys lack them too, their findings say so.
  const hasDataNodes = (standby: RoleState): boolean => isUsable(limitingOf(problemsAt(cluster, standby), needed));
  if (deciding?.level !== 'failed' || !standbys.some(hasDataNodes)) return [];
  return riskOf('no-datanode', problems, { ...meaning, deciding });
}

/** The failed links that make writes fail whatever the standbys' state is. */
export const writePathConcerns = (cluster: Cluster): readonly Concern[] => [
  ...unreportedBlockConcerns(cluster),
  ...pipelineConcerns(cluster),
];

/** A DataNode that is cut off from the active gets new blocks until it is declared dead, and cannot report them. */
function unreportedBlockConcerns(cluster: Cluster): readonly Concern[] {
  const { active } = cluster;
  // If too few remain, another finding says so.
  if (active === undefined || cannotStoreNow(cluster, active)) return [];
  const cut = cluster
    .ofKind('datanode')
    .filter(({ answers }) => answers)
    .map((node) => worstOf(linkProblem(cluster, node, active, { isNew: true }), linkProblem(cluster, node, active)))
    .filter((link) => !isUsable(link));
  return riskOf('datanodes-unregistered', cut, { names: { namenode: active.id } });
}

/** No NameNode knows of a link that has failed between two DataNodes, so it goes on putting both in a pipeline. */
function pipelineConcerns(cluster: Cluster): readonly Concern[] {
  const nodes = cluster.ofKind('datanode').filter(({ answers }) => answers);
  const links = nodes.flatMap((from, at) =>
    nodes
      .slice(at + 1)
      .map((to) => linkProblem(cluster, from, to, { isNew: true }) ?? linkProblem(cluster, to, from, { isNew: true })),
  );
  const cut = links.filter((link) => link?.level === 'failed');
  return riskOf('datanodes-unregistered', cut, { condition: 'datanodes-partitioned' });
}

/** One entry for each DataNode. Without a NameNode, only the DataNodes' own problems count. */
function problemsAt(cluster: Cluster, nameNode: RoleState | undefined): readonly (Problem | undefined)[] {
  return cluster
    .ofKind('datanode')
    .flatMap((node) =>
      Array<Problem | undefined>(node.count ?? 1).fill(
        worstOf(
          storageProblem(cluster, node, nameNode),
          nameNode && restartProblem(cluster, node, nameNode),
          nameNode && contactProblem(cluster, node, nameNode),
        ),
      ),
    );
}

/** A DataNode that is down will look the NameNode up and connect anew, so starting it may not be enough. */
function restartProblem(cluster: Cluster, node: RoleState, nameNode: RoleState): Problem | undefined {
  const link = isDown(node) ? linkProblem(cluster, node, nameNode, { isNew: true, looksUp: true }) : undefined;
  return link && { ...link, role: node.id, phrase: link.phrase.replace('{}', nameNode.id) };
}

/** Whether the active lacks DataNodes too. */
function cannotStoreNow(cluster: Cluster, standby: RoleState): boolean {
  const { active } = cluster;
  return limitingOf(problemsAt(cluster, active), minReplicationOf(active ?? standby))?.level === 'failed';
}

/** The live DataNodes of a watched NameNode, without those whose heartbeats are late or have stopped. */
export const heardBy = ({ dataNodeCounts, missedHeartbeats }: RoleState, without: 'late' | 'silent'): number =>
  (dataNodeCounts?.live ?? 0) - (missedHeartbeats?.[without] ?? 0);

/** Those of them on which it would place a block. */
function usableBy(nameNode: RoleState, without: 'late' | 'silent'): number {
  const { retired = 0, full = 0 } = nameNode.unusableDataNodes ?? {};
  return heardBy(nameNode, without) - retired - full;
}

function countText({ id, dataNodeCounts, missedHeartbeats, unusableDataNodes }: RoleState): string {
  const { retired, full } = unusableDataNodes ?? {};
  const unusable = [retired && `${retired} out of service`, full && `${full} without room for a block`].filter(Boolean);
  const listed = unusable.length === 0 ? '' : ` LiveNodes of ${id} has ${unusable.join(' and ')}.`;
  const stale = missedHeartbeats?.silent
    ? `, but the last contact with ${missedHeartbeats.silent} of them is stale`
    : '';
  return `NumLiveDataNodes is ${dataNodeCounts?.live} on ${id}${stale}.${listed}`;
}

const checkHeartbeats = ({ id }: RoleState): Repair => act(`Check that the DataNodes are running and can reach ${id}.`);

function tooFew(nameNode: RoleState, evidence: string): Problem {
  if (heardBy(nameNode, 'silent') >= minReplicationOf(nameNode)) {
    const [phrase, remedy] = nameNode.unusableDataNodes?.full
      ? ['with free space', act('Check the free space of the DataNodes, and dfs.datanode.du.reserved.')]
      : ['in service', advise('no-datanodes/out-of-service')];
    return problemOf(nameNode, 'failed', `{} {has|have} too few DataNodes ${phrase}`, evidence, remedy);
  }
  if (nameNode.missedHeartbeats?.silent)
    return problemOf(
      nameNode,
      'failed',
      '{} {gets|get} heartbeats from too few DataNodes',
      evidence,
      checkHeartbeats(nameNode),
    );
  const remedy = advise(nameNode.dataNodeCounts?.live === 0 ? 'no-datanodes/none-live' : 'no-datanodes');
  return problemOf(nameNode, 'failed', '{} {has|have} too few live DataNodes', evidence, remedy);
}

export const minReplicationOf = ({ config }: RoleState): number => config?.namenode?.minReplication ?? 1;

/** Of a watched cluster, only the number of DataNodes at each NameNode is known. */
function countConcerns({ active }: Cluster, standby: RoleState): readonly Concern[] {
  const [own, other] = [standby.dataNodeCounts, (active ?? standby).dataNodeCounts];
  if (own === undefined || other === undefined)
    return concernOf('no-datanode', [notObserved(own && active ? active : standby, 'the DataNodes')]);
  if (own.live + own.dead + other.live + other.dead === 0) return [NONE_OBSERVED];
  const evidence = [standby, ...(active ? [active] : [])].map(countText).join(' ');
  const lacks = (each: RoleState): boolean => usableBy(each, 'silent') < minReplicationOf(each);
  if (lacks(standby))
    return concernOf('no-datanode', [tooFew(standby, evidence)], noBlocks(standby, lacks(active ?? standby)));
  // A DataNode that has died becomes stale at the two NameNodes a moment apart.
  if (heardBy(standby, 'silent') >= heardBy(active ?? standby, 'late')) {
    if (!standby.unusableDataNodes?.retired || active?.unusableDataNodes === undefined) return [];
    return standby.unusableDataNodes.retired > active.unusableDataNodes.retired ? retiredRisk(standby, evidence) : [];
  }
  const [phrase, remedy] =
    own.live < other.live
      ? ['{} {has|have} fewer live DataNodes than the active', advise('datanodes-unregistered')]
      : ['{} {gets|get} heartbeats from fewer DataNodes than the active', checkHeartbeats(standby)];
  const fewer = problemOf(standby, 'degraded', phrase, evidence, remedy);
  return concernOf('datanodes-unregistered', [fewer], { names: { namenode: standby.id } });
}

function retiredRisk(standby: RoleState, evidence: string): readonly Concern[] {
  const phrase = '{} {has|have} fewer DataNodes in service than the active';
  const fewer = problemOf(standby, 'degraded', phrase, evidence, advise('no-datanodes/out-of-service'));
  return riskOf('settings-differ', [fewer], { condition: CONDITIONS['settings-differ'] });
}

/** Each NameNode reads its own exclude file, and gets its own heartbeats. */
function storageProblem(cluster: Cluster, node: RoleState, nameNode: RoleState | undefined): Problem | undefined {
  const own = node.otherViews?.find((each) => each.nameNode === nameNode?.id);
  const { adminState = 'In Service', isFull } = own ?? node.dataNode ?? {};
  return worstOf(
    processProblem(cluster, node),
    linkProblem(cluster, CLIENTS, node, { isNew: true }),
    diskProblem(cluster, node, Infinity),
    // A NameNode places blocks by the last heartbeat, also after a full disk has been healed.
    isFull &&
      problemOf(
        node,
        'failed',
        '{} {has|have} reported no free space',
        `The NameNode lists no remaining space for ${node.id}.`,
        waitFor('for the next heartbeat. If this remains, check the free space and dfs.datanode.du.reserved'),
      ),
    adminState === 'In Service'
      ? undefined
      : problemOf(
          node,
          'failed',
          `{} {is|are} out of service${own ? ` at ${own.nameNode}` : ''}`,
          `${node.id}: ${adminState}.`,
          advise('no-datanodes/out-of-service'),
        ),
  );
}

export function contactProblem(cluster: Cluster, node: RoleState, standby: RoleState): Problem | undefined {
  if (node.liveAt === undefined || standby.safeMode === undefined) return notObserved(node, 'the registration');
  const isLive = node.liveAt.includes(standby.id);
  const evidence = `${node.id} is not among the LiveNodes of ${standby.id}.`;
  const missing = problemOf(
    node,
    'failed',
    `{} {is|are} not registered with ${standby.id}`,
    evidence,
    registrationOf(cluster, node, standby),
  );
  const why = node.refusal && `${node.id} reports that ${node.refusal.summary}.`;
  return worstOf(linkProblem(cluster, node, standby, { isNew: !isLive }), isLive ? undefined : { ...missing, why });
}

/** A DataNode that a NameNode has refused may never ask it again. */
function registrationOf(cluster: Cluster, node: RoleState, nameNode: RoleState): Repair {
  const storage = storageProblemOf(cluster, node) ?? storageProblemOf(cluster, nameNode);
  if (storage !== undefined) return storage.remedy;
  const condition = knownCondition(node.refusal?.condition);
  if (condition === undefined) return waitFor('for the next heartbeat');
  const isRepaired = node.stored !== undefined && ID_CONDITIONS.includes(condition);
  if (!isRepaired) return advise(condition);
  const refused = cluster.ofKind('datanode').filter(({ refusal }) => refusal?.condition === condition);
  return restartStep(cluster, refused, `Restart ${idsOf(refused)}, because the ids agree again.`);
}
