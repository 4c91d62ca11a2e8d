/** The links that a failover needs, and that the polls of a real cluster have shown neither to work nor to fail. */
import { durationText } from '../base/duration.js';
import type { RoleState } from '../observe/cluster-state.js';
import { isWholeEnsemble } from '../observe/watch/cross-checks.js';
import type { Cluster } from './cluster.js';
import { heardBy, minReplicationOf } from './data-nodes.js';
import type { FindingId, Readiness, Unverified } from './readiness.js';
import { isSeenTailing, nextReadLimitMs } from './tailing.js';

export function unseenLinks(cluster: Cluster, successors: readonly RoleState[]): readonly Unverified[] {
  if (!cluster.isWatched) return [];
  const unseen = (id: FindingId, link: string, summary: string, reveal: string | undefined): readonly Unverified[] =>
    reveal === undefined ? [] : [{ id, nameservice: cluster.map.nameservice, summary, decisive: false, link, reveal }];
  return successors
    .filter(({ answers }) => answers)
    .flatMap((standby) => {
      const { id } = standby;
      const zkfc = cluster.zkfcOf(standby);
      const ofZkfc = ({ id: name }: RoleState): readonly Unverified[] => [
        ...unseen(
          'standby-zkfc',
          `${name} to ZooKeeper`,
          `the ZooKeeper session of ${name}`,
          forSession(cluster, zkfc),
        ),
        ...unseen('fencing', `fencing by ${name}`, `whether ${name} can fence the active`, forFencing(zkfc)),
      ];
      return [
        ...(zkfc === undefined ? [] : ofZkfc(zkfc)),
        ...unseen(
          'journal-quorum',
          `${id} to JournalNodes`,
          `whether ${id} still reaches the JournalNodes`,
          forTailing(cluster, standby),
        ),
        ...unseen('no-datanode', `DataNodes to ${id}`, `whether DataNodes reach ${id}`, forHeartbeats(standby)),
      ];
    });
}

/** For `--strict`: the verdict depends on every link. */
export function strictly(readiness: Readiness): Readiness {
  if (!readiness.unverified.some(({ link }) => link)) return readiness;
  const unverified = readiness.unverified.map((each) => (each.link ? { ...each, decisive: true } : each));
  return { ...readiness, unverified, verdict: readiness.verdict === 'not-ready' ? 'not-ready' : 'unknown' };
}

// Each of the following returns what would reveal its link, or undefined if the link was seen.

function forSession(cluster: Cluster, zkfc: RoleState | undefined): string | undefined {
  if (zkfc?.inElection !== undefined) return undefined;
  const servers = cluster.ofKind('zookeeper').filter(({ answers }) => answers);
  if (!isWholeEnsemble(cluster.roles))
    return 'List every ZooKeeper server in ha.zookeeper.quorum, in a copy of the files.';
  if (servers.some(({ lockWatchers, hasManyWatches }) => lockWatchers === undefined && !hasManyWatches))
    return "Let this machine reach ZooKeeper's AdminServer, or add wchs and wchp to 4lw.commands.whitelist.";
  const why = servers.some(({ hasManyWatches }) => hasManyWatches) ? '; ZooKeeper has too many watches to list' : '';
  return `Look for a connected session in the log of ${zkfc?.id}${why}.`;
}

function forFencing(zkfc: RoleState | undefined): string | undefined {
  const methods = zkfc?.config?.zkfc?.fencing;
  if (methods === undefined) return "Specify files that have the ZKFCs' dfs.ha.fencing.methods.";
  const isCertain = methods.some((method) => method.type === 'constant' && method.succeeds);
  if (isCertain || !methods.some(({ type }) => type === 'ssh')) return undefined;
  return `On ${zkfc?.host}, log in to the other NameNodes' hosts with the user and key of sshfence.`;
}

function forTailing(cluster: Cluster, standby: RoleState): string | undefined {
  if (cluster.ofKind('journalnode').length === 0 || isSeenTailing(cluster, standby)) return undefined;
  const limit = durationText(nextReadLimitMs(standby));
  return `Run check with --strict. It waits up to ${limit} for ${standby.id}'s next read.`;
}

function forHeartbeats(standby: RoleState): string | undefined {
  if (standby.missedHeartbeats !== undefined && heardBy(standby, 'late') >= minReplicationOf(standby)) return undefined;
  return `Read the last contact of each DataNode on the web page of ${standby.id}.`;
}
