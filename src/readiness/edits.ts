/** Whether a NameNode can recover the open segment, and read every edit that it lacks. */
import type { RoleState } from '../observe/cluster-state.js';
import { firstRepairOf } from './causes.js';
import type { Cluster } from './cluster.js';
import { newLink } from './infrastructure.js';
import { journalNodesOf } from './journal-lists.js';
import { ERASED_EDITS, FIND_EDITS } from './journal.js';
import { doubtOf, hasFailed, having, isUsable, notObserved, problemOf, problemsBehind } from './problem.js';
import type { Need, Problems } from './problem.js';
import { majorityOf } from './quorum.js';
import { decision, idsOf, waitFor, withPurpose, type Repair } from './repair.js';
import { aheadOf, storageProblems } from './storage.js';

const MISSING = 'edits that {} {needs|need} are missing';

/** A JournalNode, and the requirement that one NameNode can use it. */
interface Source {
  readonly node: RoleState;
  readonly need: Need;
}

const sourcesOf = (cluster: Cluster, nameNode: RoleState, { parts }: Need): readonly Source[] =>
  journalNodesOf(cluster, nameNode).flatMap((node, index) => (parts[index] ? { node, need: parts[index] } : []));

const usableOf = (sources: readonly Source[]): readonly RoleState[] =>
  sources.flatMap(({ node, need }) => (isUsable(need) ? node : []));

/** With a bare majority, recovery needs each JournalNode. One with a shorter copy downloads the segment from a peer. */
export function downloadProblems(cluster: Cluster, nameNode: RoleState, journal: Need): Problems {
  const sources = sourcesOf(cluster, nameNode, journal);
  const nodes = usableOf(sources);
  const txids = nodes.flatMap(({ txid }) => (txid === undefined ? [] : BigInt(txid)));
  if (nodes.length !== majorityOf(journalNodesOf(cluster, nameNode)) || txids.length < nodes.length) return [];
  const longest = nodes.filter(({ txid = '0' }) => txids.every((other) => other <= BigInt(txid)));
  return nodes.flatMap((node) => {
    const links = longest.map((peer) => (peer === node ? [] : newLink(cluster, node, peer).filter(hasFailed)));
    return links.every(({ length }) => length > 0) ? (links[0] ?? []) : [];
  });
}

export function gapProblems(cluster: Cluster, nameNode: RoleState, journal: Need): Problems {
  const { active, actives } = cluster;
  if (actives.length === 0) return [...erasedEndProblems(cluster), ...storedGapProblems(nameNode)];
  if (active === undefined || !nameNode.answers || !isUsable(journal) || journal.parts.length === 0) return [];
  return segmentProblems(cluster, active, nameNode, sourcesOf(cluster, nameNode, journal));
}

/** If the newest segment was deleted everywhere, the recovery of an earlier one aborts each promotion. */
function erasedEndProblems(cluster: Cluster): Problems {
  const nodes = journalNodesOf(cluster);
  const [last] = nodes.flatMap(({ stored }) => stored?.lastTxid ?? []);
  const ahead = last === undefined ? [] : aheadOf(nodes, [{ txid: last }]);
  if (ahead.length < majorityOf(nodes)) return [];
  const evidence = `The stored edits end at transaction ${last}, but ${idsOf(ahead)} know of later ones.`;
  const phrase = '{} {has|have} lost the newest edits';
  const problems = ahead.flatMap((node) => problemOf(node, 'failed', phrase, evidence, FIND_EDITS));
  return having(problems, { condition: ERASED_EDITS });
}

/** Without an active, only the JournalNodes' directories show a gap. */
function storedGapProblems(nameNode: RoleState): Problems {
  const { id, txid, config, stored: { missingTxid } = {} } = nameNode;
  if (missingTxid === undefined || txid === undefined || BigInt(txid) >= BigInt(missingTxid)) return [];
  const repair = decision(
    config?.namenode?.tailsInProgress
      ? `restore the missing edits, unless ${id} still reads them from the JournalNodes' memory`
      : `${id} cannot be promoted until the missing edits are restored`,
  );
  return problemOf(nameNode, 'failed', MISSING, `No JournalNode has transaction ${missingTxid}.`, repair);
}

type Segment = NonNullable<RoleState['unreadSegments']>[number];

const segmentWith = (segments: readonly Segment[], txid: bigint): Segment | undefined =>
  segments.find(({ firstTxid, lastTxid }) => BigInt(firstTxid) <= txid && txid <= BigInt(lastTxid));

const isCorrupted = ({ corruptedFiles = [] }: RoleState, firstTxids: readonly bigint[]): boolean =>
  corruptedFiles.some((name) => firstTxids.includes(BigInt(/\d+/.exec(name)?.[0] ?? -1)));

/**
 * Edits count as lost only after every JournalNode that may have them has been asked. This is the step that brings one
 * back. It names no root cause, because that JournalNode may lack them too.
 */
function retrievalStep(cluster: Cluster, sources: readonly Source[], txid: bigint): Repair | undefined {
  const mayHave = ({ formatted, unreadSegments }: RoleState): boolean =>
    formatted !== false && (unreadSegments === undefined || segmentWith(unreadSegments, txid) !== undefined);
  return sources
    .filter(({ node, need }) => !isUsable(need) && mayHave(node) && storageProblems(cluster, node).length === 0)
    .flatMap(({ node, need }) => {
      const step = firstRepairOf(need) ?? problemsBehind(need)[0]?.causes[0]?.repair;
      const isKnown = step !== undefined && (step.kind === 'wait' || step.targets !== undefined);
      return isKnown ? withPurpose(step, `, because ${node.id} may have these edits`) : [];
    })[0];
}

/** Follows the finalized segments from the standby's last transaction to the open segment. */
function segmentProblems(
  cluster: Cluster,
  active: RoleState,
  standby: RoleState,
  sources: readonly Source[],
): Problems {
  if (active.openSegment === undefined || standby.txid === undefined)
    return doubtOf(`the edits that ${standby.id} has yet to read are not known`);
  const [nodes, open] = [usableOf(sources), BigInt(active.openSegment.firstTxid)];
  const lost = decision(`only ${active.id} still has these edits, so do not restart it before a repair`);
  const segments = nodes.flatMap(({ unreadSegments = [] }) => unreadSegments);
  const needed = [open];
  // Only an RPC that may open a journal lists its segments, so those of a real cluster are not known.
  for (let next = BigInt(standby.txid) + 1n; next < open && !cluster.isWatched;) {
    const found = segmentWith(segments, next);
    if (found === undefined) {
      // The active reports its new segment before the JournalNodes have finalized the previous one.
      if (!nodes.some(({ txid = '0' }) => BigInt(txid) >= open))
        return doubtOf(`${active.id} is rolling its edit log`, waitFor('for the roll to finish'));
      const unlisted = nodes.find(({ unreadSegments }) => unreadSegments === undefined);
      if (unlisted !== undefined) return notObserved(unlisted, 'the segments');
      const retrieval = standby.stored?.missingTxid === `${next}` ? undefined : retrievalStep(cluster, sources, next);
      // With in-progress tailing, the JournalNodes may still serve the edits from memory.
      const level = standby.config?.namenode?.tailsInProgress || retrieval?.kind === 'wait' ? 'unknown' : 'failed';
      const evidence = `No finalized segment on ${idsOf(nodes)} contains transaction ${next}.`;
      return problemOf(standby, level, MISSING, evidence, retrieval ?? lost);
    }
    needed.push(BigInt(found.firstTxid));
    next = BigInt(found.lastTxid) + 1n;
  }
  const damaged = nodes.filter((node) => isCorrupted(node, needed));
  if (damaged.length === 0) return [];
  const intact = sources.filter(({ node }) => !isCorrupted(node, needed));
  const repair =
    damaged.length < nodes.length
      ? waitFor(`for ${standby.id} to read them from another JournalNode`)
      : (retrievalStep(cluster, intact, BigInt(standby.txid) + 1n) ?? lost);
  return doubtOf(`edits that ${standby.id} needs were corrupted on ${idsOf(damaged)}`, repair);
}
