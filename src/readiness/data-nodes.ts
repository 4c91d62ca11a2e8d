/** Whether a lab's DataNodes can store a block for a NameNode. */
import type { ConditionRef } from '../conditions/catalogue.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isDown } from '../observe/lab-facts.js';
import type { Cluster } from './cluster.js';
import { knownCondition } from './conditions.js';
import { CLIENTS, diskProblems, linkProblems, newLink, restartStep } from './infrastructure.js';
import { hasFailed, having, isUsable, notObserved, problemOf, riskOf, unusable } from './problem.js';
import type { Concern, Problems } from './problem.js';
import { advise, idsOf, waitFor, type Repair } from './repair.js';
import { storageProblems } from './storage.js';

const ID_CONDITIONS: readonly ConditionRef[] = [
  'datanodes-unregistered/cluster-id',
  'datanodes-unregistered/copied',
  'namespace-mismatch/namenode',
];

export const minReplicationOf = ({ config }: RoleState): number => config?.namenode?.minReplication ?? 1;

/** Each NameNode reads its own exclude file, and gets its own heartbeats. */
export function storingProblems(cluster: Cluster, node: RoleState, nameNode: RoleState): Problems {
  const own = node.otherViews?.find((each) => each.nameNode === nameNode.id);
  const { adminState = 'In Service', isFull } = own ?? node.dataNode ?? {};
  const problems = [...newLink(cluster, CLIENTS, node), ...diskProblems(cluster, node, Infinity)];
  // A NameNode places blocks by the last heartbeat, also after a full disk has been healed.
  if (isFull) {
    const evidence = `The NameNode lists no remaining space for ${node.id}.`;
    const wait = waitFor('for the next heartbeat. If this remains, check the free space and dfs.datanode.du.reserved');
    problems.push(...problemOf(node, 'failed', '{} {has|have} reported no free space', evidence, wait));
  }
  if (adminState !== 'In Service') {
    const phrase = `{} {is|are} out of service${own ? ` at ${own.nameNode}` : ''}`;
    problems.push(
      ...problemOf(node, 'failed', phrase, `${node.id}: ${adminState}.`, advise('no-datanodes/out-of-service')),
    );
  }
  if (!isDown(node) && nameNode.answers) return [...problems, ...contactProblems(cluster, node, nameNode)];
  // After a start, the DataNode looks the NameNode up and connects anew.
  return [
    ...problems,
    ...linkProblems(cluster, node, nameNode, { isNew: true, looksUp: isDown(node), isOfCaller: true }),
  ];
}

export function contactProblems(cluster: Cluster, node: RoleState, nameNode: RoleState): Problems {
  if (node.liveAt === undefined || nameNode.safeMode === undefined) return notObserved(node, 'the registration');
  const isLive = node.liveAt.includes(nameNode.id);
  const links = linkProblems(cluster, node, nameNode, { isNew: !isLive, isOfCaller: true });
  if (isLive) return links;
  const evidence = `${node.id} is not among the LiveNodes of ${nameNode.id}.`;
  const [defect] = [...storageProblems(cluster, node), ...storageProblems(cluster, nameNode)];
  const cause = defect?.causes ?? registrationOf(cluster, node);
  const missing = problemOf(node, 'failed', `{} {is|are} not registered with ${nameNode.id}`, evidence, cause);
  const why = node.refusal && { role: node.id, verb: 'reports' as const, text: node.refusal.summary };
  return [...links, ...having(missing, { why, ...(defect && { condition: defect.condition }) })];
}

/** A DataNode that a NameNode has refused may never ask it again. */
function registrationOf(cluster: Cluster, node: RoleState): Repair {
  const condition = knownCondition(node.refusal?.condition);
  if (condition === undefined) return waitFor('for the next heartbeat');
  if (node.stored === undefined || !ID_CONDITIONS.includes(condition)) return advise(condition);
  const refused = cluster.ofKind('datanode').filter(({ refusal }) => refusal?.condition === condition);
  return restartStep(cluster, refused, `Restart ${idsOf(refused)}, because the ids agree again.`);
}

/** The DataNodes that would slow down the writes of a standby that has enough of them. */
export function dataNodeRisks(cluster: Cluster, standby: RoleState): readonly Concern[] {
  if (!isUsable(cluster.needs.blocks(standby))) return [];
  const nodes = cluster.ofKind('datanode');
  const missing = nodes.flatMap((node) => (node.answers ? unusable(contactProblems(cluster, node, standby)) : []));
  // Unlike a dead DataNode, a frozen one accepts connections, so a write to it waits for a timeout.
  const frozen = nodes.flatMap((node) => (node.state === 'paused' ? cluster.needs.running(node).obstacles : []));
  return [
    ...riskOf('datanodes-unregistered', missing, { names: { namenode: standby.id } }),
    ...riskOf('datanodes-unregistered', frozen, { condition: 'jvm-pause' }),
  ];
}

export function activeDataNodeConcerns(cluster: Cluster, active: RoleState): readonly Concern[] {
  const { id, missingBlocks } = active;
  const [nodes, names, need] = [cluster.ofKind('datanode'), { namenode: id }, cluster.needs.blocks(active)];
  // A DataNode that is down does not matter to a failover, unless it may have the only replica of a block.
  const down = missingBlocks ? nodes.filter(isDown).flatMap((node) => cluster.needs.running(node).obstacles) : [];
  const detail = `NumberOfMissingBlocks is ${missingBlocks}.`;
  const missing = riskOf('datanodes-unregistered', down, { title: 'missing blocks', names, detail });
  if (!hasFailed(need)) return missing;
  // The active stays healthy, so no failover starts. If the standbys lack DataNodes too, their findings say so.
  const wouldHelp = cluster.standbys.some((standby) => isUsable(cluster.needs.blocks(standby)));
  const title = cluster.isWatched ? {} : { title: `too few DataNodes for ${id}` };
  return wouldHelp ? [{ id: 'no-datanode', need, limit: 'degraded', names, ...title }, ...missing] : missing;
}

/** The failed links that make writes fail whatever the standbys' state is. */
export function writePathConcerns(cluster: Cluster): readonly Concern[] {
  const { active, faults, needs } = cluster;
  const nodes = faults.length === 0 ? [] : cluster.ofKind('datanode').filter(({ answers }) => answers);
  // A DataNode that is cut off from the active gets new blocks until it is declared dead, and cannot report them.
  const reports = nodes.flatMap((node) =>
    [true, false].flatMap((isNew) => (active ? linkProblems(cluster, node, active, { isNew, isOfCaller: true }) : [])),
  );
  const unreported = active === undefined || hasFailed(needs.blocks(active)) ? [] : unusable(reports);
  // No NameNode knows of a link that has failed between two DataNodes, so it goes on putting both in a pipeline.
  const pipelines = nodes.flatMap((from, at) =>
    nodes.slice(at + 1).flatMap((to) => {
      const forward = newLink(cluster, from, to);
      return (forward.length > 0 ? forward : newLink(cluster, to, from)).filter(hasFailed);
    }),
  );
  return [
    ...riskOf('datanodes-unregistered', unreported, { names: { namenode: active?.id } }),
    ...riskOf('datanodes-unregistered', pipelines, { condition: 'datanodes-partitioned' }),
  ];
}
