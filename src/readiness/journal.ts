/** The state of the JournalNodes, and whether they accept the active's edits. */
import { isQuorum } from '../base/quorum.js';
import type { ConditionRef } from '../conditions/catalogue.js';
import type { RoleState } from '../observe/cluster-state.js';
import { all, condition, obstaclesOf, quorum } from '../takeover/tree.js';
import type { Cluster } from './cluster.js';
import { restartStep } from './infrastructure.js';
import { journalNodesOf } from './journal-lists.js';
import {
  concernOf,
  hasFailed,
  isUsable,
  notObserved,
  problemOf,
  problemsBehind,
  riskOf,
  unverified,
} from './problem.js';
import type { Concern, Need, Problems } from './problem.js';
import { majorityOf, marginText } from './quorum.js';
import { act, advise, decision, idsOf, waitFor } from './repair.js';
import { aheadOf, storageProblems } from './storage.js';
import { rpcProblems } from './watched.js';

export const ERASED_EDITS = 'journal-quorum-lost/erased-edits';
export const FIND_EDITS = decision('find the missing edits on another NameNode or in a backup, or give them up');

export function formatProblems(cluster: Cluster, node: RoleState): Problems {
  const { id, answers, formatted } = node;
  const storage = storageProblems(cluster, node);
  if (storage.length > 0 || !answers) return storage;
  if (formatted !== false) return [...rpcProblems(node), ...(formatted ? [] : notObserved(node, 'the journal'))];
  const evidence = `${id} has no journal ${cluster.map.journal}.`;
  return problemOf(node, 'failed', '{} {is|are} not formatted', evidence, advise('journal-storage/not-formatted'));
}

/** A JournalNode that is paused accepts connections, so the calls to it time out. */
export function quorumCondition(need: Need): ConditionRef {
  const problems = problemsBehind(need);
  const isPaused = problems.every(({ causes }) => causes.some(({ type }) => type === 'paused'));
  return (
    problems.find((each) => each.condition)?.condition ??
    (isPaused ? 'journal-quorum-lost/timeout' : 'journal-quorum-lost')
  );
}

/** The JournalNodes that are impaired, or that a NameNode which still has a majority cannot use. */
export function journalRisks(cluster: Cluster): readonly Concern[] {
  const { needs, active, standbys } = cluster;
  const voters = journalNodesOf(cluster);
  const ofActive = active === undefined || hasFailed(needs.journalOf(active)) ? [] : [needs.journalOf(active)];
  const uses = [needs.journal(), ...ofActive, ...standbys.map((each) => needs.journalOf(each)).filter(isUsable)];
  const behind = active === undefined ? [] : voters.flatMap((node) => lagProblems(active, node));
  const problems = [...uses.flatMap(obstaclesOf), ...behind];
  const isWorking = ({ id }: RoleState): boolean => problems.every((each) => each.role !== id || isUsable(each));
  return riskOf('journal-degraded', problems, { detail: marginText(cluster, { voters }, isWorking) });
}

/** The problems of the active's use of the JournalNodes, as long as a majority of them works. */
export function commitConcerns(cluster: Cluster, active: RoleState): readonly Concern[] {
  const nodes = journalNodesOf(cluster, active);
  if (nodes.length === 0 || hasFailed(cluster.needs.journal())) return [];
  const erased = erasedEditConcerns(active, nodes);
  if (erased.length > 0) return erased;
  const reached = cluster.needs.journalOf(active).parts;
  const isReached = (node: RoleState): boolean => reached.some((it) => it.roles[0] === node.id && isUsable(it));
  const behind = nodes.flatMap((node) => lagProblems(active, node));
  const stale = nodes.filter(isReached).flatMap((node) => syncProblems(cluster, active, node));
  const accepts = (node: RoleState): Need => {
    const own = [...behind, ...stale].filter(({ role }) => role === node.id);
    return all('accepts', [node], ...reached.filter(({ roles }) => roles[0] === node.id), condition('inSync', [], own));
  };
  const need = quorum('commits', [active], nodes, accepts, (counts) => isQuorum({ voters: nodes }, counts));
  if (hasFailed(need)) return [rejection(cluster, active, need, stale.length > 0)];
  const margin = { detail: marginText(cluster, { voters: nodes }, (node) => isUsable(accepts(node))) };
  const unread = nodes.filter(({ formatted, inSync }) => formatted === true && inSync === undefined);
  return [
    ...riskOf('journal-out-of-sync', stale, margin),
    ...concernOf(
      'journal-out-of-sync',
      unread.flatMap((node) => notObserved(node, 'the sync state')),
    ),
  ];
}

/** A JournalNode that returns is out of sync too, and a roll needs a majority. */
function rejection(cluster: Cluster, active: RoleState, need: Need, isStale: boolean): Concern {
  const outOfSync = 'journal-quorum-lost/out-of-sync';
  const handOver = `Restart ${active.id}. Its successor opens a segment that every JournalNode takes.`;
  const repair = cluster.isWatched ? advise(outOfSync) : restartStep(cluster, [active], handOver);
  return {
    id: 'active-rejects-writes',
    need,
    limit: 'degraded',
    title: `${active.id} cannot commit edits`,
    condition: isStale ? outOfSync : quorumCondition(need),
    repair: isStale ? repair : undefined,
    names: { namenode: active.id },
    blocksWrites: true,
  };
}

/** A NameNode can be promoted although the newest segment was deleted everywhere. It aborts at its first edit. */
function erasedEditConcerns(active: RoleState, nodes: readonly RoleState[]): readonly Concern[] {
  // A JournalNode goes on reporting the last txid of a deleted segment until it gets a new one.
  const lagging = nodes.filter(({ unwrittenTxns }) => unwrittenTxns !== undefined);
  const ahead = aheadOf(lagging, [...lagging, active]);
  if (active.txid === undefined || ahead.length < majorityOf(nodes)) return [];
  const evidence = `${active.id} ends at transaction ${active.txid}, but ${idsOf(ahead)} know of a later commit.`;
  const problems = problemOf(active, 'degraded', '{} {lacks|lack} committed edits', evidence, FIND_EDITS);
  const meaning = { condition: ERASED_EDITS, names: { namenode: active.id }, blocksWrites: true } as const;
  return [
    ...concernOf('active-rejects-writes', problems, meaning),
    ...unverified('edits-gap', `${active.id} lacks committed edits`),
  ];
}

function lagProblems(active: RoleState, node: RoleState): Problems {
  if (node.behind === undefined || !node.answers) return [];
  const { txns, isStalled } = node.behind;
  const evidence = `NameJournalStatus shows a lasting lag of ${txns} transaction${txns === 1 ? '' : 's'}.`;
  const repair = act(`Check the network between ${active.id} and ${node.id}, and the disk of ${node.id}.`);
  return isStalled
    ? problemOf(node, 'failed', `{} {is|are} not acknowledging the edits of ${active.id}`, evidence, repair)
    : problemOf(node, 'degraded', `{} {is|are} behind ${active.id}`, evidence, repair);
}

function syncProblems(cluster: Cluster, active: RoleState, node: RoleState): Problems {
  if (node.inSync !== false || node.behind?.isStalled) return [];
  const { id, txid, openSegment, grantedEpoch } = active;
  // A promotion that only this JournalNode saw has left its promise behind. No roll changes the writer's epoch.
  if (grantedEpoch !== undefined && BigInt(node.promisedEpoch ?? 0) > BigInt(grantedEpoch)) {
    const evidence = `${id} has epoch ${grantedEpoch}, and ${node.id} has promised ${node.promisedEpoch}.`;
    const repair = restartStep(cluster, [active], `Restart ${id}. Its successor takes a newer epoch.`);
    return problemOf(node, 'failed', '{} {is|are} out of sync until the next failover', evidence, repair);
  }
  const evidence =
    node.batchesWritten === 0
      ? `${node.id} has written no edits since it started.`
      : `The active's NameJournalStatus lists ${node.id} as out of sync.`;
  // It lacks an edit, yet no call has failed. So one is pending on a lost connection, and a roll would queue behind it.
  const isPending =
    openSegment?.outOfSync.length === 0 && node.txid !== undefined && BigInt(node.txid) < BigInt(txid ?? 0);
  const repair =
    isPending && !cluster.isWatched
      ? waitFor(`for ${id} to notice that ${node.id} has restarted`)
      : advise('journal-out-of-sync', rollCommand(cluster, active));
  return problemOf(node, 'failed', '{} {is|are} out of sync until the next roll', evidence, repair);
}

/** A client that is given the nameservice may try a frozen NameNode first, and waits for it without a timeout. */
function rollCommand(cluster: Cluster, active: RoleState): string {
  return cluster.ofKind('namenode').some(({ state }) => state === 'paused')
    ? cluster.dfsadminAt(active, '-rollEdits')
    : cluster.dfsadmin('-rollEdits');
}
