/**
 * Whether a real cluster's standby reaches the JournalNodes. It calls them only once in each tail period, a minute by
 * default, and an earlier success says nothing about the present.
 */
import { durationText } from '../base/duration.js';
import type { RoleState } from '../observe/cluster-state.js';
import type { Cluster } from './cluster.js';
import { problemOf, type Problems } from './problem.js';
import { majorityOf } from './quorum.js';
import { act, readLog } from './repair.js';

/** Allowance for the polls and for the cache of Hadoop's metrics. */
const SLACK_MS = 20_000;
/** Allowance for the roll and the reading themselves. */
const LOADING_MS = 5000;
/** A listing takes milliseconds, unless the NameNode retries its connections. */
const PROMPT_LISTING_MS = 5000;

/** The longest time between two reads that the polls can see. Without the listings' metric, only a roll shows one. */
function readIntervalMs({ config, tailing }: RoleState): number {
  const { tailPeriodMs = 0, rollPeriodMs = 0 } = config?.namenode ?? {};
  return tailPeriodMs + SLACK_MS + (tailing?.listingMs === undefined ? Math.max(0, rollPeriodMs) : 0);
}

/** By then, the next read has succeeded or timed out. */
export const nextReadLimitMs = (standby: RoleState): number =>
  readIntervalMs(standby) + (standby.config?.namenode?.journalTimeoutMs ?? 0);

const isRecent = (standby: RoleState, agoMs = Infinity): boolean => agoMs <= readIntervalMs(standby);

export function isSeenTailing(cluster: Cluster, standby: RoleState): boolean {
  const { sinceLoadMs, sinceListingMs, listingMs = Infinity } = standby.tailing ?? {};
  if (isRecent(standby, sinceLoadMs)) return true;
  // The standby also counts a listing that fails at once, so a majority must have served one.
  const nodes = cluster.ofKind('journalnode');
  const serving = nodes.filter(({ sinceReadMs }) => isRecent(standby, sinceReadMs));
  return isRecent(standby, sinceListingMs) && listingMs < PROMPT_LISTING_MS && serving.length >= majorityOf(nodes);
}

export const normalLoadIntervalMs = (cluster: Cluster, standby: RoleState): number =>
  loadIntervalMs(standby, cluster.ofKind('namenode').length);

/** The longest time without loading edits that a standby's periods explain. */
export function loadIntervalMs(standby: RoleState, nameNodes: number): number {
  const config = standby.config?.namenode;
  if (config === undefined) return Infinity;
  // At each pass a standby asks one peer for a roll, and it reads the segment at the following pass.
  return Math.max(0, config.rollPeriodMs) + nameNodes * config.tailPeriodMs + LOADING_MS;
}

export function tailingProblems(cluster: Cluster, standby: RoleState): Problems {
  const { id, tailing, txid, config, sinceEditsMs = 0 } = standby;
  const nodes = cluster.ofKind('journalnode');
  // Without a quorum, the JournalNodes' own finding is the cause.
  if (tailing === undefined || nodes.filter(({ formatted }) => formatted).length < majorityOf(nodes)) return [];
  const { listingMs = 0, sinceLoadMs = Infinity, sinceListingMs = Infinity } = tailing;
  if (isRecent(standby, sinceLoadMs) && sinceLoadMs <= sinceListingMs) return [];
  const open = cluster.active?.openSegment?.firstTxid;
  const hasUnread = open !== undefined && txid !== undefined && BigInt(txid) + 1n < BigInt(open);
  const isStuck = hasUnread && sinceEditsMs > normalLoadIntervalMs(cluster, standby);
  // The average covers all listings since the metrics were last read, so it may include some from before the fault.
  if (listingMs >= (config?.namenode?.journalTimeoutMs ?? Infinity) || (isStuck && listingMs >= PROMPT_LISTING_MS)) {
    const evidence = `Its requests for new edits run for ${durationText(listingMs)} (EditLogFetchTimeAvgTime).`;
    const remedy = act(`Check the network and the firewall between ${id} and the JournalNodes.`);
    return problemOf(standby, 'failed', '{} {gets|get} no answer from the JournalNodes', evidence, remedy);
  }
  if (!isStuck) return [];
  // A long checkpoint also stops the tailing.
  return problemOf(standby, 'unknown', '{} {is|are} not reading the edits on the JournalNodes', '', readLog(standby));
}
