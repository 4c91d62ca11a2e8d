/** The evidence that stands in for a lab's own knowledge when a cluster is watched from outside, and what has none. */
import { durationText } from '../base/duration.js';
import type { RoleState } from '../observe/cluster-state.js';
import { CACHE_LIMIT_MS } from '../observe/watch/health-checks.js';
import type { Cluster } from './cluster.js';
import { concernOf, notObserved, problemOf, type Concern, type Problems } from './problem.js';
import { act, advise, NO_REPAIR, readLog, waitFor, type Repair } from './repair.js';

/** Why the NameNode's counters say nothing about its health checks, if that is so. */
export function samplingProblems(nameNode: RoleState): Problems {
  if (nameNode.healthChecks === 'sampling')
    return problemOf(nameNode, 'unknown', 'the health of {} is not known yet', '', waitFor('for the next sample'));
  if (!nameNode.hasUnchangedCounters) return [];
  const phrase = `the cached metrics of {} did not change in ${durationText(CACHE_LIMIT_MS)}`;
  const remedy = act('If *.period in hadoop-metrics2.properties is above 60, add --wait with twice that period.');
  return problemOf(nameNode, 'unknown', phrase, '', remedy);
}

/** Polls cannot show that an election will end, so for a real cluster the step is to find out why it has not. */
export function waitForElection(cluster: Cluster, nameNode: RoleState | undefined, what: string): Repair {
  return cluster.isWatched ? readLog((nameNode && cluster.zkfcOf(nameNode)) ?? { id: 'each ZKFC' }) : waitFor(what);
}

/** Whether the ZKFC checks its NameNode. `mayJoin`: nothing else explains its absence from the election. */
export function activityProblems(zkfc: RoleState, nameNode: RoleState, mayJoin: boolean): Problems {
  const { healthChecks } = nameNode;
  const stalled = `MonitorHealthNumOps of ${nameNode.id} has stopped rising.`;
  if (healthChecks === 'stalled' && zkfc.unavailable === 'slow') {
    const evidence = `${zkfc.id} does not answer on its port. ${stalled}`;
    return problemOf(zkfc, 'failed', '{} {is|are} frozen', evidence, advise('zkfc-session-lost/frozen'));
  }
  if (!zkfc.answers) return [];
  if (healthChecks === 'stalled') {
    // Either cut has both effects: Apache's ZKFC also stops its checks while it waits for ZooKeeper.
    const peers = zkfc.inElection === true ? nameNode.id : `ZooKeeper and ${nameNode.id}`;
    const remedy = act(`Check that ${zkfc.id} can reach ${peers}, and read its log.`);
    const idle = `not checking the health of ${nameNode.id}`;
    return zkfc.inElection === false
      ? problemOf(zkfc, 'failed', `{} {is|are} not in the election, and ${idle}`, stalled, remedy)
      : problemOf(zkfc, 'unknown', `{} {is|are} ${idle}`, stalled, remedy);
  }
  if (zkfc.inElection === false && mayJoin) {
    const evidence = `ZooKeeper lists no session of ${zkfc.id} that watches the lock.`;
    const remedy = act(`Check that ${zkfc.id} can reach ZooKeeper, and read its log.`);
    return problemOf(zkfc, 'failed', '{} {is|are} not in the election', evidence, remedy);
  }
  const sampling = samplingProblems(nameNode);
  return sampling.length === 0 && healthChecks === undefined ? notObserved(zkfc, 'the health checks') : sampling;
}

export function rpcProblems(role: RoleState): Problems {
  const { rpcUnavailable, detail } = role;
  if (rpcUnavailable === undefined) return [];
  return problemOf(role, 'unknown', 'the RPC port of {} is not responding', `${role.id}: ${detail}.`, readLog(role));
}

/** Most of the evidence comes from /jmx, so the reason why it is missing precedes the list of what is missing. */
export function jmxConcerns(cluster: Cluster): readonly Concern[] {
  const problemsOf = (kind: RoleState['kind']): Problems =>
    cluster
      .ofKind(kind)
      .flatMap((role) =>
        role.jmxProblem === undefined
          ? []
          : problemOf(role, 'unknown', `/jmx of {} could not be read (${role.jmxProblem})`, '', readLog(role)),
      );
  return [
    ...concernOf('standby-unhealthy', problemsOf('namenode')),
    // The quorum decides whether the verdict depends on these JournalNodes.
    ...concernOf('journal-degraded', problemsOf('journalnode'), { limit: 'unchecked' }),
  ];
}

/** Conditions that no read-only interface shows. They are listed whatever the verdict is. */
export function blindSpots(cluster: Cluster): readonly Concern[] {
  const { standbys } = cluster;
  if (!cluster.isWatched) return [];
  const zkfcs = standbys.flatMap((each) => cluster.zkfcOf(each) ?? []);
  const from = (source: RoleState['configSource'], roles: readonly RoleState[]): readonly RoleState[] =>
    roles.filter(({ configSource }) => configSource === source);
  const hidden = cluster.service.electionUnreadable?.closed ? zkfcs : [];
  const spots: readonly (readonly [Concern['id'], readonly RoleState[], string])[] = [
    ['breadcrumb-mismatch', hidden, "the lock's holder and the breadcrumb, which an ACL hides"],
    ['fencing', from('daemon', zkfcs), "the settings of {}, which were taken from the NameNode's /conf"],
    [
      'fencing',
      from('files', standbys),
      'the settings on the host of {}: /conf could not be read, so the local files were used',
    ],
    [
      'fencing',
      from('mixed', zkfcs),
      'the settings of {}: the fencing methods are from the local files, and the rest from /conf',
    ],
    ['journal-unresolved', standbys, "whether {} can still resolve every JournalNode's name"],
    ['standby-unreachable', standbys, 'whether clients on other machines can reach {} and get answers'],
    ['standby-storage', standbys, 'whether the name directories of {} can be written'],
    ['no-datanode', standbys, 'whether the DataNodes that are live at {} can store blocks'],
  ];
  return spots.flatMap(([id, roles, phrase]) =>
    concernOf(
      id,
      roles.flatMap((role) => problemOf(role, 'unknown', phrase, '', NO_REPAIR)),
      { limit: 'unchecked' },
    ),
  );
}
