/** Observed state as a world for the requirements of a takeover. */
import type { RoleState } from '../observe/cluster-state.js';
import { shared, type Conditions, type Link, type World } from '../takeover/world.js';
import type { Cluster } from './cluster.js';
import { countProblems } from './data-node-counts.js';
import { minReplicationOf, storingProblems } from './data-nodes.js';
import { downloadProblems, gapProblems } from './edits.js';
import { addressProblems, attemptsOf, hangProblems, requestLink } from './fencing.js';
import { diskProblems, linkProblems, nameProblems, processProblems } from './infrastructure.js';
import { journalNodesOf, unresolvedProblems, unwatchedProblems, unwrittenProblems } from './journal-lists.js';
import { formatProblems } from './journal.js';
import { having, unusable, type Problem, type Problems } from './problem.js';
import { safeModeProblems } from './safe-mode.js';
import {
  answerProblems,
  electionProblems,
  healthProblems,
  isObserver,
  requestProblems,
  stateProblems,
} from './standby.js';
import { lacksEdits } from './storage-steps.js';
import { storageProblems } from './storage.js';
import { tailingProblems } from './tailing.js';
import { Ensemble } from './zookeeper.js';

export interface ObservedWorld extends World<RoleState, Problem> {
  readonly ensemble: Ensemble;
}

/** While a NameNode is active, this is the world in which its process has just died. */
export function worldOf(cluster: Cluster): ObservedWorld {
  const { map, service, active, actives } = cluster;
  const ensemble = new Ensemble(cluster);
  const zkfcOf = (nameNode: RoleState): RoleState | undefined =>
    map.automaticFailover ? cluster.zkfcOf(nameNode) : undefined;
  const others = cluster.ofKind('namenode').filter((each) => !actives.includes(each));
  // An observer counts only if no other NameNode could become a standby, or if none runs during an outage.
  const hasStandby = others.some((it) => !isObserver(it) && !lacksEdits(it) && (actives.length > 0 || it.answers));
  const contenders = others.filter((each) => zkfcOf(each)?.answers && zkfcOf(each)?.inElection !== false);
  const former = active ?? cluster.role(service.breadcrumb);
  const attempts = shared((zkfc: RoleState, target: RoleState) => attemptsOf(cluster, zkfc, target));
  const dataNodes = cluster.isWatched ? [] : cluster.ofKind('datanode');
  const total = (nodes: readonly RoleState[]): number => nodes.reduce((sum, { count = 1 }) => sum + count, 0);
  return {
    ensemble,
    conditions: {
      ...conditionsOf(cluster, ensemble, former),
      effective: (zkfc, target, method) => attempts(zkfc, target)[method] ?? [],
    },
    isAutomatic: map.automaticFailover,
    successors: others
      .filter((each) => !hasStandby || !isObserver(each))
      .toSorted((a, b) => Number(b.answers) - Number(a.answers)),
    contenders,
    winner: contenders.find(({ id }) => actives.length === 0 && id === service.lockHolder?.id),
    former,
    isFormerLost: active !== undefined,
    zkfcOf,
    methodCount: (zkfc, target) => attempts(zkfc, target).length,
    voters: ensemble.voting.voters,
    electable: ensemble.electable,
    leader: ensemble.leader,
    isQuorum: (counts) => ensemble.isQuorum(counts),
    serversOf: (zkfc) => ensemble.serversOf(zkfc),
    journalNodesOf: (nameNode) => journalNodesOf(cluster, nameNode),
    dataNodes,
    hasReplicas: (nameNode, counts) =>
      total(dataNodes.filter(counts)) >= Math.min(minReplicationOf(nameNode), total(dataNodes)),
  };
}

function conditionsOf(
  cluster: Cluster,
  ensemble: Ensemble,
  former: RoleState | undefined,
): Omit<Conditions<RoleState, Problem>, 'effective'> {
  const journalTimeoutMs = (nameNode?: RoleState): number =>
    [nameNode, ...cluster.ofKind('namenode')].find((it) => it?.config?.namenode)?.config?.namenode?.journalTimeoutMs ??
    0;
  const healthTimeoutMs = (zkfc: RoleState | undefined): number => zkfc?.config?.zkfc?.healthTimeoutMs ?? Infinity;
  const links: Readonly<Record<Link, (from: RoleState, to: RoleState) => Problems>> = {
    quorum: (server, leader) => ensemble.quorumLink(server, leader),
    session: (zkfc, server) =>
      linkProblems(cluster, zkfc, server, {
        timeoutMs: ensemble.timeoutMs,
        isNew: zkfc.hasSession === false,
        looksUp: true,
      }),
    health(zkfc, nameNode): Problems {
      const use = { timeoutMs: healthTimeoutMs(zkfc), isNew: nameNode !== cluster.active };
      return linkProblems(cluster, zkfc, nameNode, { ...use, ports: cluster.portsOf(nameNode) });
    },
    fence: (zkfc, target) => requestLink(cluster, zkfc, target),
    journal: (nameNode, node) => [
      ...unwrittenProblems(cluster, nameNode, node),
      ...linkProblems(cluster, nameNode, node, { timeoutMs: journalTimeoutMs(nameNode), ports: cluster.portsOf(node) }),
    ],
  };
  return {
    running(role): Problems {
      if (cluster.role(role.id) === undefined) return unwatchedProblems(cluster, role);
      // The repair of its storage stops it, which also ends a pause.
      if (role.kind === 'journalnode' && role.state === 'paused' && storageProblems(cluster, role).length > 0)
        return [];
      const problems = processProblems(cluster, role);
      if (role.kind === 'zkfc' && role.state === 'paused') return having(problems, { condition: 'zkfc-session-lost' });
      return role.kind === 'zookeeper' ? ensemble.limited(problems) : problems;
    },
    writable(role): Problems {
      if (role.kind === 'zookeeper') return ensemble.limited(diskProblems(cluster, role, ensemble.timeoutMs));
      const timeoutMs = role.kind === 'namenode' ? healthTimeoutMs(cluster.zkfcOf(role)) : journalTimeoutMs();
      return diskProblems(cluster, role, timeoutMs);
    },
    connected: (from, to, link) => links[link](from, to),
    following: (server, leader) => ensemble.followingProblems(server, leader),
    formatted: (node) => formatProblems(cluster, node),
    inStandbyState: (nameNode) => stateProblems(cluster, nameNode),
    healthy: (nameNode) => healthProblems(cluster, nameNode),
    joined: (nameNode, mayJoin) => electionProblems(cluster, nameNode, mayJoin),
    promotable: (nameNode) => requestProblems(cluster, nameNode),
    yielding(nameNode): Problems {
      const zkfc = cluster.zkfcOf(nameNode);
      if (zkfc === undefined) return [];
      // Until its health check times out, it can win. It then keeps the lock through 45 connection attempts.
      const mayBeActive = !nameNode.answers && nameNode.id === cluster.service.lockHolder?.id;
      const blind = mayBeActive ? [] : unusable(linkProblems(cluster, zkfc, nameNode));
      return [...blind, ...(former === undefined || former === nameNode ? [] : hangProblems(cluster, zkfc, former))];
    },
    recognized: (zkfc, target) => addressProblems(cluster, zkfc, target),
    demotable: (zkfc, target) => [
      ...(isObserver(target) ? stateProblems(cluster, target) : []),
      ...hangProblems(cluster, zkfc, target),
    ],
    resolving: (nameNode) =>
      journalNodesOf(cluster, nameNode).flatMap((node) => [
        ...nameProblems(cluster, nameNode, node),
        ...unresolvedProblems(cluster, nameNode, node),
      ]),
    recovering: (nameNode, journal) => [
      ...downloadProblems(cluster, nameNode, journal),
      ...tailingProblems(cluster, nameNode),
    ],
    current: (nameNode, journal) => gapProblems(cluster, nameNode, journal),
    outOfSafeMode: (nameNode) => safeModeProblems(cluster, nameNode),
    answering: (nameNode) => answerProblems(cluster, nameNode),
    storing: (node, nameNode) => storingProblems(cluster, node, nameNode),
    supplied: (nameNode) => countProblems(cluster, nameNode),
  };
}
