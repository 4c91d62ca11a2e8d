/** The links that a failover needs, and that the polls of a real cluster have shown neither to work nor to fail. */
import type { RoleState } from '../observe/cluster-state.js';
import { isWholeEnsemble } from '../observe/watch/cross-checks.js';
import type { Cluster } from './cluster.js';
import { heardBy } from './data-node-counts.js';
import { minReplicationOf } from './data-nodes.js';
import { concernOf, doubtOf, type Concern, type Meaning } from './problem.js';
import type { FindingId, Readiness } from './readiness.js';
import { idsOf } from './repair.js';
import { isSeenTailing, nextReadLimitMs } from './tailing.js';

const unseen = (
  id: FindingId,
  link: string,
  summary: string,
  reveal?: string,
  limit?: Meaning['limit'],
): readonly Concern[] =>
  reveal === undefined ? [] : concernOf(id, doubtOf(summary), { limit, unseen: { link, reveal } });

export function unseenLinks(cluster: Cluster, standby: RoleState): readonly Concern[] {
  if (!cluster.isWatched || !standby.answers) return [];
  const [{ id }, zkfc, reveal] = [standby, cluster.zkfcOf(standby), forTailing(cluster, standby)];
  return [
    ...(zkfc === undefined ? [] : linksOfZkfc(cluster, zkfc)),
    ...unseen('journal-quorum', `${id} to JournalNodes`, `whether ${id} still reaches the JournalNodes`, reveal),
    ...unseen('no-datanode', `DataNodes to ${id}`, `whether DataNodes reach ${id}`, forHeartbeats(standby)),
  ];
}

function linksOfZkfc(cluster: Cluster, zkfc: RoleState): readonly Concern[] {
  const { id, config } = zkfc;
  // No setting shows whether sshfence can log in, so only methods that are not known decide.
  const limit = config?.zkfc === undefined ? 'unknown' : 'unchecked';
  return [
    ...unseen('standby-zkfc', `${id} to ZooKeeper`, `the ZooKeeper session of ${id}`, forSession(cluster, zkfc)),
    ...unseen('fencing', `fencing by ${id}`, `whether ${id} can fence the active`, forFencing(zkfc), limit),
  ];
}

/** For `--strict`: the verdict also depends on a link that cannot be seen from outside. */
export function strictly(readiness: Readiness): Readiness {
  if (!readiness.unverified.some(({ link }) => link)) return readiness;
  const unverified = readiness.unverified.map((each) => (each.link ? { ...each, decisive: true } : each));
  return { ...readiness, unverified, verdict: readiness.verdict === 'not-ready' ? 'not-ready' : 'unknown' };
}

// Each of the following returns what would reveal its link, or undefined if the link was seen.

function forSession(cluster: Cluster, zkfc: RoleState): string | undefined {
  if (zkfc.inElection !== undefined) return undefined;
  const servers = cluster.ofKind('zookeeper').filter(({ answers }) => answers);
  if (!isWholeEnsemble(cluster.roles))
    return 'List every ZooKeeper server in ha.zookeeper.quorum, in a copy of the files.';
  const closed = idsOf(servers.filter(({ lockWatchers, hasManyWatches }) => !lockWatchers && !hasManyWatches));
  const whitelist = 'add wchs and wchp to 4lw.commands.whitelist in zoo.cfg, and restart one server at a time';
  if (closed !== '') return `Let this machine reach the AdminServer (admin.serverPort) of ${closed}. Or ${whitelist}.`;
  const why = servers.some(({ hasManyWatches }) => hasManyWatches) ? '; ZooKeeper has too many watches to list' : '';
  return `Look for a connected session in the log of ${zkfc.id}${why}.`;
}

function forFencing(zkfc: RoleState): string | undefined {
  const methods = zkfc.config?.zkfc?.fencing;
  if (methods === undefined) return "Specify files that have the ZKFCs' dfs.ha.fencing.methods.";
  const isCertain = methods.some((method) => method.type === 'constant' && method.succeeds);
  if (isCertain || !methods.some(({ type }) => type === 'ssh')) return undefined;
  return `On ${zkfc.host}, log in to the other NameNodes' hosts with the user and key of sshfence.`;
}

function forTailing(cluster: Cluster, standby: RoleState): string | undefined {
  if (cluster.ofKind('journalnode').length === 0 || isSeenTailing(cluster, standby)) return undefined;
  const seconds = Math.ceil(nextReadLimitMs(standby) / 1000);
  return `Run check with --wait ${seconds}. In that time, ${standby.id}'s next read succeeds or times out.`;
}

function forHeartbeats(standby: RoleState): string | undefined {
  if (standby.dataNodeCounts?.live === 0) return undefined;
  if (standby.missedHeartbeats !== undefined && heardBy(standby, 'late') >= minReplicationOf(standby)) return undefined;
  return `Read the last contact of each DataNode on the web page of ${standby.id}.`;
}
