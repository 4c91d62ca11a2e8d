/** The evidence that stands in for a lab's own knowledge when a cluster is watched from outside, and what has none. */
import { durationText } from '../base/duration.js';
import type { RoleState } from '../observe/cluster-state.js';
import { CACHE_LIMIT_MS } from '../observe/watch/health-checks.js';
import type { Cluster } from './cluster.js';
import { processProblem } from './infrastructure.js';
import {
  act,
  advise,
  idsOf,
  notObserved,
  problemOf,
  problemsText,
  readLog,
  unverified,
  waitFor,
  type Concern,
  type Problem,
} from './problem.js';
import type { Remedy } from './readiness.js';

/** Why the NameNode's counters say nothing about its health checks, if that is so. */
export function samplingProblem(nameNode: RoleState): Problem | undefined {
  if (nameNode.healthChecks === 'sampling')
    return problemOf(nameNode, 'unknown', 'the health of {} is not known yet', '', waitFor('for the next sample'));
  if (!nameNode.hasUnchangedCounters) return undefined;
  const phrase = `the cached metrics of {} did not change in ${durationText(CACHE_LIMIT_MS)}`;
  const remedy = act('If *.period in hadoop-metrics2.properties is above 60, add --wait with twice that period.');
  return problemOf(nameNode, 'unknown', phrase, '', remedy);
}

/** Polls cannot show that an election will end, so for a real cluster the step is to find out why it has not. */
export function waitForElection(cluster: Cluster, nameNode: RoleState | undefined, what: string): Remedy {
  return cluster.isWatched ? readLog((nameNode && cluster.zkfcOf(nameNode)) ?? { id: 'each ZKFC' }) : waitFor(what);
}

/** Whether the ZKFC runs and checks its NameNode. `mayJoin`: nothing else explains its absence from the election. */
export function activityProblem(
  cluster: Cluster,
  zkfc: RoleState,
  nameNode: RoleState,
  mayJoin: boolean,
): Problem | undefined {
  const { healthChecks } = nameNode;
  const stalled = `MonitorHealthNumOps of ${nameNode.id} has stopped rising.`;
  if (healthChecks === 'stalled' && zkfc.unavailable === 'slow') {
    const evidence = `${zkfc.id} does not answer on its port. ${stalled}`;
    return problemOf(zkfc, 'failed', '{} {is|are} frozen', evidence, advise('zkfc-session-lost/frozen'));
  }
  const process = processProblem(cluster, zkfc);
  if (process !== undefined) return process;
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
  return samplingProblem(nameNode) ?? (healthChecks === undefined ? notObserved(zkfc, 'the health checks') : undefined);
}

export function rpcProblem(role: RoleState): Problem | undefined {
  const { rpcUnavailable, detail } = role;
  if (rpcUnavailable === undefined) return undefined;
  return problemOf(role, 'unknown', 'the RPC port of {} is not responding', `${role.id}: ${detail}.`, readLog(role));
}

/** Most of the evidence comes from /jmx, so the reason why it is missing precedes the list of what is missing. */
export function jmxConcerns({ roles }: Cluster): readonly Concern[] {
  return (['namenode', 'journalnode'] as const).flatMap((kind) => {
    const problems = roles.flatMap((role) =>
      role.kind === kind && role.jmxProblem !== undefined
        ? [problemOf(role, 'unknown', `/jmx of {} could not be read (${role.jmxProblem})`, '', readLog(role))]
        : [],
    );
    if (problems.length === 0) return [];
    // The quorum rules decide whether the verdict depends on these JournalNodes.
    return kind === 'namenode'
      ? [unverified('standby-unhealthy', 'unknown', problemsText(problems))]
      : [unverified('journal-degraded', 'unchecked', problemsText(problems))];
  });
}

/** Conditions that no read-only interface shows. They are listed whatever the verdict is. */
export function blindSpots(cluster: Cluster): readonly Concern[] {
  const standbys = cluster.ofKind('namenode').filter(({ haState }) => haState === 'STANDBY');
  if (!cluster.isWatched || standbys.length === 0) return [];
  const zkfcs = standbys.flatMap((each) => cluster.zkfcOf(each) ?? []);
  const about = (id: Concern['id'], roles: readonly RoleState[], text: (ids: string) => string): readonly Concern[] =>
    roles.length === 0 ? [] : [unverified(id, 'unchecked', text(idsOf(roles)))];
  return [
    ...about(
      'breadcrumb-mismatch',
      cluster.service.electionUnreadable?.closed ? zkfcs : [],
      () => "the lock's holder and the breadcrumb, which an ACL hides",
    ),
    ...about(
      'fencing',
      zkfcs.filter(({ configSource }) => configSource === 'daemon'),
      (ids) => `the settings of ${ids}, which were taken from the NameNode's /conf`,
    ),
    ...about(
      'fencing',
      standbys.filter(({ configSource }) => configSource === 'files'),
      (ids) => `the settings on the host of ${ids}: /conf could not be read, so the local files were used`,
    ),
    ...about(
      'fencing',
      zkfcs.filter(({ configSource }) => configSource === 'mixed'),
      (ids) => `the settings of ${ids}: the fencing methods are from the local files, and the rest from /conf`,
    ),
    ...about('journal-unresolved', standbys, (ids) => `whether ${ids} can still resolve every JournalNode's name`),
    ...about(
      'standby-unreachable',
      standbys,
      (ids) => `whether clients on other machines can reach ${ids} and get answers`,
    ),
    ...about('standby-storage', standbys, (ids) => `whether the name directories of ${ids} can be written`),
    ...about('no-datanode', standbys, (ids) => `whether the DataNodes that are live at ${ids} can store blocks`),
  ];
}
