/** Whether ZooKeeper can move the lock, and whether a ZKFC can use it. */
import { roleAt } from '../base/cluster-map.js';
import { isQuorum, weightOf, type Voting } from '../base/quorum.js';
import type { RoleState } from '../observe/cluster-state.js';
import { ensembleConfigOf, isLeading, votingOf } from '../observe/voting.js';
import { hasUnwatchedServers } from '../observe/watch/cross-checks.js';
import { causeKey, subsetsOf, withAlternatives, type Need } from './causes.js';
import type { Cluster } from './cluster.js';
import { diskProblem, linkProblem, processProblem } from './infrastructure.js';
import {
  act,
  allCausesOf,
  concernOf,
  isUsable,
  limitingOf,
  problemOf,
  rankOf,
  riskOf,
  showing,
  unverified,
  waitFor,
  worstOf,
  type Concern,
  type Problem,
} from './problem.js';
import { isSilent, marginText, quorumProblem, silenceText } from './quorum.js';

/** A larger ensemble has too many quorums to try. */
const MAX_COMBINED_VOTERS = 7;

export class Ensemble {
  readonly concerns: readonly Concern[];
  readonly #cluster: Cluster;
  readonly #servers: readonly RoleState[];
  readonly #voting: Voting<RoleState>;
  /** The shortest session that a ZKFC can have been given. */
  readonly #timeoutMs: number;
  /** The server that leads, or else the one that is best placed to. */
  readonly #centre: RoleState | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#servers = cluster.ofKind('zookeeper');
    const leadersFirst = this.#servers.toSorted((a, b) => Number(isLeading(b)) - Number(isLeading(a)));
    const config = ensembleConfigOf(this.#servers);
    this.#voting = votingOf(this.#servers);
    const { voters, groups } = this.#voting;
    const sessions = cluster.roles.flatMap((role) => role.config?.zkfc?.sessionTimeoutMs ?? []);
    this.#timeoutMs = Math.min(20 * (config?.tickMs ?? 0), ...sessions);
    [this.#centre] = leadersFirst
      .filter((server) => voters.includes(server) && (isLeading(server) || weightOf(groups, server.sid) > 0))
      .sort((a, b) => this.#rankAsLeader(a) - this.#rankAsLeader(b));
    this.concerns = this.#assess(config?.isHierarchical === true && groups === undefined);
  }

  /** The lock can be read only through a leader that has a quorum. */
  get hasLeader(): boolean {
    return (
      (this.#isFollowed || (this.#centre !== undefined && isLeading(this.#centre))) && this.concerns.every(isUsable)
    );
  }

  /** A server follows or observes only while it has a leader, which need not be among a real cluster's addresses. */
  get #isFollowed(): boolean {
    return this.#cluster.isWatched && this.#servers.some(({ mode }) => mode === 'follower' || mode === 'observer');
  }

  /** What keeps this ZKFC from the servers that belong to the quorum. */
  accessProblem(zkfc: RoleState): Problem | undefined {
    const centre = this.#centre;
    if (centre === undefined) return undefined;
    const listed = zkfc.config?.zkfc?.servers.map((address) => roleAt(this.#cluster.map, address)?.id);
    const use = { timeoutMs: this.#timeoutMs, isNew: zkfc.hasSession === false, looksUp: true };
    const servers = this.#servers.filter(({ id }) => !listed || listed.includes(id) || listed.includes(undefined));
    const links = servers.map((server) => linkProblem(this.#cluster, zkfc, server, use));
    const access = limitingOf(links, 1);
    // Whatever the state of the ensemble is, it is of no use to a ZKFC that reaches none of its servers.
    if (!this.concerns.every(isUsable) && access?.level !== 'failed') return undefined;
    const hasFailed = this.concerns.some(({ level }) => level === 'failed');
    if (hasFailed && this.#hasSameCauses(access)) return undefined;
    const members = servers.map((server, index) => worstOf(this.#memberProblem(server, centre), links[index]));
    // One server is enough, so it is the one that needs the fewest repairs.
    const repairsOf = (problem: Problem | undefined): number => (problem ? allCausesOf([problem]).length : 0);
    const nearest = members.toSorted((a, b) => repairsOf(a) - repairsOf(b));
    const best = hasFailed ? access : limitingOf(nearest, 1);
    if (!isUsable(best))
      return showing(
        'zkfc-session-lost',
        best && {
          ...best,
          role: zkfc.id,
          phrase: `{} ${best.level === 'failed' ? 'cannot' : 'may not'} reach a ZooKeeper quorum`,
        },
      );
    // Its session may be on any of the servers.
    const worst = worstOf(...links.filter((_, index) => servers[index]?.answers));
    return worst && { ...worst, level: 'degraded' };
  }

  /** Whether repairing the ensemble would also repair this. */
  #hasSameCauses(problem: Problem | undefined): boolean {
    const known = this.concerns.flatMap(({ rootCauses = [] }) => rootCauses.map(causeKey));
    return (problem?.remedy.causes ?? []).every((cause) => known.includes(causeKey(cause)));
  }

  #assess(hasUnknownGroups: boolean): readonly Concern[] {
    const centre = this.#centre;
    if (centre === undefined && this.#isFollowed) return [];
    if (centre === undefined) return [unverified('zookeeper-quorum', 'unknown', 'no ZooKeeper server is observed')];
    const problems = this.#voting.voters.map((server) => this.#memberProblem(server, centre));
    if (hasUnknownGroups && isLeading(centre) && !problems.every(isUsable))
      return concernOf('zookeeper-quorum', problems, { level: 'unknown' });
    const deciding = this.#limitUnder(centre);
    if (!isUsable(deciding) && this.#isFollowed) return riskOf('zookeeper-degraded', problems);
    if (!isUsable(deciding)) {
      const doubt = silenceText(this.#cluster, this.#voting);
      const silent = doubt === undefined ? [] : this.#voting.voters.filter(isSilent);
      const causes = problems.filter(
        (each) => rankOf(each) >= rankOf(deciding) || silent.some(({ id }) => id === each?.role),
      );
      // The quorum may consist of servers that are not watched.
      if (hasUnwatchedServers(this.#cluster.roles)) return concernOf('zookeeper-quorum', causes, { level: 'unknown' });
      const lost = concernOf('zookeeper-quorum', causes, { title: 'no ZooKeeper quorum', doubt, deciding });
      return lost.map((each) => ({ ...each, need: each.need && withAlternatives(each.need, this.#otherQuorums()) }));
    }
    return riskOf('zookeeper-degraded', problems, { detail: marginText(this.#cluster, this.#voting, problems) });
  }

  /** For each possible quorum, the causes that keep it from electing a leader. */
  #otherQuorums(): Need['members'] {
    const { voters, groups } = this.#voting;
    if (this.#cluster.faults.length === 0 || voters.length > MAX_COMBINED_VOTERS) return [];
    const pairs = voters.flatMap((leader) =>
      voters.map((server) => ({ ends: [server, leader], problem: this.#memberProblem(server, leader) })),
    );
    return subsetsOf(voters)
      .filter((some) => isQuorum({ voters, groups }, (server) => some.includes(server)))
      .map((some) => pairs.flatMap(({ ends, problem }) => (ends.every((it) => some.includes(it)) && problem) || []))
      .map((problems) => problems.filter((each) => !isUsable(each) && (each.remedy.causes || !each.remedy.transient)))
      .filter((problems) => problems.length > 0 && problems.every(({ remedy }) => remedy.causes))
      .map(allCausesOf);
  }

  /** A leader that is only slow may keep its place, however good the alternatives are. */
  #rankAsLeader(server: RoleState): number {
    const limit = this.#limitUnder(server);
    return isLeading(server) && limit?.level !== 'failed' ? -1 : rankOf(limit);
  }

  #limitUnder(leader: RoleState): Problem | undefined {
    const problems = this.#voting.voters.map((server) => this.#memberProblem(server, leader));
    return worstOf(quorumProblem(this.#voting, problems), this.#memberProblem(leader, leader));
  }

  #memberProblem(server: RoleState, leader: RoleState): Problem | undefined {
    const cluster = this.#cluster;
    const use = {
      timeoutMs: this.#timeoutMs,
      isNew: server.mode === 'looking',
      ports: cluster.portsOf(leader).slice(1),
    };
    const link = linkProblem(cluster, server, leader, use);
    return worstOf(
      processProblem(cluster, server),
      diskProblem(cluster, server, this.#timeoutMs),
      link && { ...link, role: server.id, phrase: link.phrase.replace('{}', leader.id).replace(server.id, '{}') },
      cluster.isWatched ? this.#lookingProblem(server) : this.#electionProblem(server, leader),
    );
  }

  /**
   * Votes use connections that stay open and have no timeout, so a fault of those can prevent every election. They also
   * ignore reachability, so `server` can win again and again although `leader` cannot connect to it.
   */
  #electionProblem(server: RoleState, leader: RoleState): Problem | undefined {
    const problem = electionProblem(server, leader);
    if (problem?.level !== 'failed' || isLeading(leader)) return problem;
    const cluster = this.#cluster;
    const link = worstOf(
      linkProblem(cluster, server, leader, { ports: cluster.portsOf(leader).slice(1) }),
      linkProblem(cluster, leader, server, { ports: cluster.portsOf(server).slice(1), isNew: true }),
    );
    if (link === undefined || isUsable(link)) return problem;
    return { ...problem, evidence: `${problem.evidence} ${link.evidence}`, remedy: link.remedy };
  }

  /** An election takes less time than a check of a real cluster, so waiting is no remedy for one that is seen. */
  #lookingProblem(server: RoleState): Problem | undefined {
    const problem = server.mode === 'looking' ? electionProblem(server, server) : undefined;
    if (problem === undefined) return undefined;
    const missing =
      this.#isFollowed || this.#servers.some(isLeading)
        ? []
        : this.#servers.map((each) => processProblem(this.#cluster, each));
    const ports = act('Check that the ZooKeeper servers reach each other on their quorum and election ports.');
    return { ...problem, remedy: worstOf(...missing)?.remedy ?? ports };
  }
}

function electionProblem(server: RoleState, leader: RoleState): Problem | undefined {
  if (!server.answers) return undefined;
  const remedy = waitFor('for the leader election');
  if (server.mode === 'looking')
    return problemOf(
      server,
      'failed',
      '{} {is|are} looking for a leader',
      `${server.id} is not serving requests.`,
      remedy,
    );
  if (isLeading(leader)) return undefined;
  const evidence = `${server.id} follows a leader that a majority is not known to be able to use.`;
  return problemOf(
    server,
    server.mode === undefined ? 'unknown' : 'degraded',
    '{} may have to elect a new leader',
    evidence,
    remedy,
  );
}
