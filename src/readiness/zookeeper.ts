/** ZooKeeper's servers as the requirements of a takeover see them. */
import { roleAt } from '../base/cluster-map.js';
import { isQuorum, weightOf, type Voting } from '../base/quorum.js';
import type { Level } from '../base/reachability.js';
import type { RoleState } from '../observe/cluster-state.js';
import { ensembleConfigOf, isLeading, votingOf } from '../observe/voting.js';
import { hasUnwatchedServers } from '../observe/watch/cross-checks.js';
import { rankOf } from '../takeover/tree.js';
import type { Cluster } from './cluster.js';
import { linkProblems } from './infrastructure.js';
import { problemOf, unusable, type Cause, type Problems } from './problem.js';
import { act, waitFor } from './repair.js';

/** One election ends the search of every server. */
const ELECTION: Cause = {
  type: 'state',
  target: 'election',
  phrase: 'ZooKeeper has no leader',
  role: '',
  roles: [],
  repair: waitFor('for the leader election'),
};

/** An election takes less time than a check of a real cluster, so waiting is no remedy for one that is seen. */
const STALLED_ELECTION: Cause = {
  ...ELECTION,
  repair: act('Check that the ZooKeeper servers reach each other on their quorum and election ports.'),
};

export class Ensemble {
  readonly voting: Voting<RoleState>;
  readonly leader: RoleState | undefined;
  /** The leader comes first. */
  readonly electable: readonly RoleState[];
  /** The shortest session that a ZKFC can have been given. */
  readonly timeoutMs: number;
  /** A server follows or observes only while it has a leader, which need not be among a real cluster's addresses. */
  readonly isFollowed: boolean;
  readonly #cluster: Cluster;
  /** With groups that are not known, only the whole ensemble is certain to be a quorum. */
  readonly #needsAll: boolean;
  /** The worst that a server's problem can mean for the quorum. */
  readonly #limit: Level;

  constructor(cluster: Cluster) {
    const servers = cluster.ofKind('zookeeper');
    const config = ensembleConfigOf(servers);
    const sessions = cluster.ofKind('zkfc').flatMap((role) => role.config?.zkfc?.sessionTimeoutMs ?? []);
    this.#cluster = cluster;
    this.voting = votingOf(servers);
    const { voters, groups } = this.voting;
    this.leader = voters.find(isLeading);
    this.electable = voters
      .filter((server) => isLeading(server) || weightOf(groups, server.sid) > 0)
      .toSorted((a, b) => Number(isLeading(b)) - Number(isLeading(a)));
    this.timeoutMs = Math.min(20 * (config?.tickMs ?? 0), ...sessions);
    this.isFollowed = cluster.isWatched && servers.some(({ mode }) => mode === 'follower' || mode === 'observer');
    this.#needsAll = config?.isHierarchical === true && groups === undefined && this.leader !== undefined;
    // The quorum may also consist of servers that are not watched.
    const isInDoubt = this.#needsAll || hasUnwatchedServers(cluster.roles);
    this.#limit = this.isFollowed && !this.#needsAll ? 'degraded' : isInDoubt ? 'unknown' : 'failed';
  }

  isQuorum(counts: (voter: RoleState) => boolean): boolean {
    return this.#needsAll ? this.voting.voters.every(counts) : isQuorum(this.voting, counts);
  }

  /** The problems of a server, as far as they are evidence against a quorum. */
  limited(problems: Problems): Problems {
    return problems.map((each) => (rankOf(each.level) > rankOf(this.#limit) ? { ...each, level: this.#limit } : each));
  }

  /** An address that is no server's may be that of a load balancer. */
  serversOf(zkfc: RoleState): readonly RoleState[] {
    const listed = zkfc.config?.zkfc?.servers.map((address) => roleAt(this.#cluster.map, address)?.id);
    return this.#cluster.ofKind('zookeeper').filter(({ id }) => listed?.some((it) => (it ?? id) === id) ?? true);
  }

  quorumLink(server: RoleState, leader: RoleState): Problems {
    const ports = this.#cluster.portsOf(leader).slice(1);
    const use = { timeoutMs: this.timeoutMs, isNew: server.mode === 'looking', ports, isOfCaller: true };
    return this.limited(linkProblems(this.#cluster, server, leader, use));
  }

  followingProblems(server: RoleState, leader: RoleState): Problems {
    const { id, mode, answers } = server;
    if (mode === 'looking') {
      const links = isLeading(leader) ? [] : this.#voteProblems(server, leader);
      const evidence = [`${id} is not serving requests.`, ...links.flatMap((each) => each.evidence)];
      const causes = [this.#cluster.isWatched ? STALLED_ELECTION : ELECTION, ...links.flatMap((each) => each.causes)];
      return this.limited(problemOf(server, 'failed', '{} {is|are} looking for a leader', evidence, causes));
    }
    if (!answers || isLeading(leader) || isLeading(server) || this.#cluster.isWatched) return [];
    const evidence = `${id} follows a leader that a majority is not known to be able to use.`;
    return problemOf(server, mode ? 'degraded' : 'unknown', '{} may have to elect a new leader', evidence, [ELECTION]);
  }

  /**
   * Votes use connections that stay open and have no timeout, so a fault of those can prevent every election. They also
   * ignore reachability, so `server` can win again and again although `leader` cannot connect to it.
   */
  #voteProblems(server: RoleState, leader: RoleState): Problems {
    const cluster = this.#cluster;
    return unusable([
      ...linkProblems(cluster, server, leader, { ports: cluster.portsOf(leader).slice(1) }),
      ...linkProblems(cluster, leader, server, { ports: cluster.portsOf(server).slice(1), isNew: true }),
    ]);
  }
}
