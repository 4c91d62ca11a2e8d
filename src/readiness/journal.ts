/** Whether the JournalNodes accept the active's edits, and whether a standby can recover and read them. */
import type { RoleState } from '../observe/cluster-state.js';
import type { Repair } from './causes.js';
import type { Cluster } from './cluster.js';
import type { ObservableRef } from './conditions.js';
import { diskProblem, linkProblem, nameProblem, processProblem, restartStep } from './infrastructure.js';
import { listedJournalNodes, type ListedJournalNode } from './journal-lists.js';
import {
  act,
  advise,
  concernOf,
  idsOf,
  isUsable,
  limitingOf,
  notObserved,
  problemOf,
  riskOf,
  unverified,
  waitFor,
  worstOf,
  type Concern,
  type Problem,
} from './problem.js';
import { majorityOf, marginText, silenceText } from './quorum.js';
import { aheadOf, storageProblemOf } from './storage.js';
import { decision } from './storage-steps.js';
import { rpcProblem } from './watched.js';

/** The problems of the JournalNodes themselves, and those of the active's use of them. */
export function journalConcerns(cluster: Cluster): readonly Concern[] {
  const listed = listedJournalNodes(cluster, cluster.active);
  const nodes = listed.map(({ node }) => node);
  const none = cluster.isWatched
    ? 'no JournalNode is known from dfs.namenode.shared.edits.dir'
    : 'the shared edits are not on JournalNodes';
  if (nodes.length === 0) return [unverified('journal-quorum', 'unknown', none)];
  const { active } = cluster;
  const own = ownProblems(cluster, listed);
  const limit = limitingOf(own, majorityOf(nodes));
  if (limit?.level === 'failed')
    return concernOf('journal-quorum', own, {
      title: 'no JournalNode quorum',
      deciding: limit,
      condition: quorumCondition(limit),
      names: { namenode: active?.id },
      blocksWrites: true,
    });
  const contents = unverified('edits-gap', 'unchecked', 'whether the stored edits can be read and applied');
  const doubt = silenceText(cluster, { voters: nodes });
  const silence = doubt === undefined ? [] : concernOf('journal-quorum', own, { doubt, deciding: limit });
  if (active === undefined) return [...silence, ...erasedEndConcerns(nodes), contents];
  const erased = erasedEditConcerns(active, nodes);
  if (erased.length > 0) return [...silence, ...erased];
  const reached = problemsFor(cluster, active);
  const stale = nodes.map((node, index) => (isUsable(reached[index]) ? syncProblem(cluster, active, node) : undefined));
  const all = nodes.map((_, index) => worstOf(reached[index], stale[index]));
  const deciding = limitingOf(all, majorityOf(nodes));
  if (deciding?.level === 'failed') {
    const outOfSync = 'journal-quorum-lost/out-of-sync';
    const isStale = stale.some(Boolean);
    const handOver = `Restart ${active.id}. Its successor opens a segment that every JournalNode takes.`;
    const forStale = cluster.isWatched ? advise(outOfSync) : restartStep(cluster, [active], handOver);
    const concerns = concernOf('active-rejects-writes', all, {
      title: `${active.id} cannot commit edits`,
      condition: isStale ? outOfSync : quorumCondition(deciding),
      ...(!isStale && { deciding }),
      names: { namenode: active.id },
      level: 'degraded',
      blocksWrites: true,
    });
    const repaired = concerns.map((each) => (isStale ? { ...each, remedy: forStale } : each));
    return [...silence, ...repaired, contents];
  }
  const margin = { detail: marginText(cluster, { voters: nodes }, all) };
  // recoveryConcerns leaves a JournalNode with a problem of its own to this finding.
  // A standby whose links alone may cost it the majority has a finding about the quorum instead.
  const hasLinks = (it: RoleState): boolean =>
    isUsable(
      limitingOf(
        nodes.map((node) => journalLinkProblem(cluster, it, node)),
        majorityOf(nodes),
      ),
    );
  const standbys = cluster.ofKind('namenode').filter((it) => it.answers && it.haState === 'STANDBY' && hasLinks(it));
  const impaired = nodes.map((node, index) =>
    worstOf(reached[index], ...standbys.map((it) => own[index] && journalLinkProblem(cluster, it, node))),
  );
  const unread = nodes.filter(({ formatted, inSync }) => formatted === true && inSync === undefined);
  return [
    ...silence,
    ...(isUsable(limitingOf(reached, majorityOf(nodes))) || isUsable(limit)
      ? riskOf('journal-degraded', impaired, margin)
      : []),
    ...riskOf('journal-out-of-sync', stale, margin),
    ...concernOf(
      'journal-out-of-sync',
      unread.map((node) => notObserved(node, 'the sync state')),
    ),
    contents,
  ];
}

const FIND_EDITS = decision('find the missing edits on another NameNode or in a backup, or give them up');

/** If the newest segment was deleted everywhere, the recovery of an earlier one aborts each promotion. */
function erasedEndConcerns(nodes: readonly RoleState[]): readonly Concern[] {
  const [last] = nodes.flatMap(({ stored }) => stored?.lastTxid ?? []);
  const ahead = last === undefined ? [] : aheadOf(nodes, [{ txid: last }]);
  if (ahead.length < majorityOf(nodes)) return [];
  const evidence = `The stored edits end at transaction ${last}, but ${idsOf(ahead)} know of later ones.`;
  const problems = ahead.map((node) =>
    problemOf(node, 'failed', '{} {has|have} lost the newest edits', evidence, FIND_EDITS),
  );
  return concernOf('edits-gap', problems, { condition: 'journal-quorum-lost/erased-edits', blocksWrites: true });
}

/** A NameNode can be promoted although the newest segment was deleted everywhere. It aborts at its first edit. */
function erasedEditConcerns(active: RoleState, nodes: readonly RoleState[]): readonly Concern[] {
  // A JournalNode goes on reporting the last txid of a deleted segment until it gets a new one.
  const lagging = nodes.filter(({ unwrittenTxns }) => unwrittenTxns !== undefined);
  const ahead = aheadOf(lagging, [...lagging, active]);
  if (active.txid === undefined || ahead.length < majorityOf(nodes)) return [];
  const evidence = `${active.id} ends at transaction ${active.txid}, but ${idsOf(ahead)} know of a later commit.`;
  const problem = problemOf(active, 'degraded', '{} {lacks|lack} committed edits', evidence, FIND_EDITS);
  const condition = 'journal-quorum-lost/erased-edits';
  return [
    ...concernOf('active-rejects-writes', [problem], { condition, names: { namenode: active.id }, blocksWrites: true }),
    unverified('edits-gap', 'unknown', `${active.id} lacks committed edits`),
  ];
}

/** A JournalNode that is paused accepts connections, so the calls to it time out. */
function quorumCondition(deciding: Problem | undefined): ObservableRef {
  const { condition, causes = [] } = deciding?.remedy ?? {};
  const isPaused = causes.some(({ type }) => type === 'paused');
  return condition ?? (isPaused ? 'journal-quorum-lost/timeout' : 'journal-quorum-lost');
}

/** What a promotion of this standby would meet. */
export function recoveryConcerns(cluster: Cluster, standby: RoleState): readonly Concern[] {
  const written = listedJournalNodes(cluster, cluster.active);
  const own = ownProblems(cluster, written);
  const isLost = limitingOf(own, majorityOf(written.map(({ node }) => node)))?.level === 'failed';
  if (written.length === 0 || (isLost && cluster.active !== undefined)) return [];
  const listed = listedJournalNodes(cluster, standby);
  const nodes = listed.map(({ node }) => node);
  const unresolved = nodes.map((node) => nameProblem(cluster, standby, node));
  const names = { standby: standby.id, namenode: standby.id };
  if (unresolved.some(Boolean)) return concernOf('journal-unresolved', unresolved, { names });
  // journalConcerns reports a lost quorum, but a JournalNode that this standby cannot reach needs a second repair.
  if (isLost && !nodes.some((node) => journalLinkProblem(cluster, standby, node)?.level === 'failed')) return [];
  const problems = problemsFor(cluster, standby);
  const deciding = limitingOf(problems, majorityOf(nodes));
  if (!isUsable(deciding)) {
    const title = `no JournalNode quorum for ${standby.id}`;
    const doubt = silenceText(cluster, { voters: nodes });
    return concernOf('journal-quorum', problems, {
      title,
      doubt,
      deciding,
      names,
      condition: quorumCondition(deciding),
    });
  }
  // journalConcerns reports the JournalNodes' own problems while there is an active.
  const additional = problems.filter(
    (_, index) => cluster.active === undefined || !own.some((each) => each?.role === nodes[index]?.id),
  );
  const usable = nodes.filter((_, index) => isUsable(problems[index]));
  const unusable = nodes.flatMap((node, index) => {
    const problem = problems[index];
    return problem === undefined || isUsable(problem) ? [] : { node, problem };
  });
  return [
    ...concernOf(
      'journal-unresolved',
      listed.map((each) => each.nameProblem),
      { names },
    ),
    ...riskOf('journal-degraded', additional, { detail: marginText(cluster, { voters: nodes }, problems) }),
    ...(usable.length === majorityOf(nodes) ? downloadConcerns(cluster, standby, usable) : []),
    ...gapConcerns(cluster, standby, usable, unusable),
  ];
}

/** Recovery needs each of `nodes`, and one with a shorter copy of the open segment downloads it from a peer. */
function downloadConcerns(cluster: Cluster, standby: RoleState, nodes: readonly RoleState[]): readonly Concern[] {
  const txids = nodes.flatMap(({ txid }) => (txid === undefined ? [] : BigInt(txid)));
  if (txids.length < nodes.length) return [];
  const sources = nodes.filter(({ txid = '0' }) => txids.every((other) => other <= BigInt(txid)));
  const problems = nodes
    .filter((node) => !sources.includes(node))
    .map((node) =>
      limitingOf(
        sources.map((source) => linkProblem(cluster, node, source, { isNew: true })),
        1,
      ),
    )
    .filter((problem) => problem?.level === 'failed');
  const title = `${standby.id} cannot recover the edit log`;
  return concernOf('journal-quorum', problems, { title, names: { standby: standby.id, namenode: standby.id } });
}

const ownProblems = (cluster: Cluster, listed: readonly ListedJournalNode[]): readonly (Problem | undefined)[] =>
  listed.map(({ node, problem }) => problem ?? nodeProblem(cluster, node));

const timeoutOf = ({ roles }: Cluster): number =>
  roles.find(({ config }) => config?.namenode)?.config?.namenode?.journalTimeoutMs ?? 0;

function nodeProblem(cluster: Cluster, node: RoleState): Problem | undefined {
  const remedy = advise('journal-storage/not-formatted');
  const storage = storageProblemOf(cluster, node);
  return worstOf(
    storage,
    // The repair of its storage stops it, which also ends a pause.
    storage && node.state === 'paused' ? undefined : processProblem(cluster, node),
    rpcProblem(node),
    diskProblem(cluster, node, timeoutOf(cluster)),
    node.formatted === false
      ? problemOf(
          node,
          'failed',
          '{} {is|are} not formatted',
          `${node.id} has no journal ${cluster.map.journal}.`,
          remedy,
        )
      : undefined,
    node.formatted === undefined ? notObserved(node, 'the journal') : undefined,
  );
}

function journalLinkProblem(cluster: Cluster, nameNode: RoleState, node: RoleState): Problem | undefined {
  const timeoutMs = nameNode.config?.namenode?.journalTimeoutMs ?? timeoutOf(cluster);
  return linkProblem(cluster, nameNode, node, { timeoutMs, ports: cluster.portsOf(node) });
}

function problemsFor(cluster: Cluster, nameNode: RoleState): readonly (Problem | undefined)[] {
  return listedJournalNodes(cluster, nameNode).map(
    ({ node, problem }) =>
      problem ??
      worstOf(
        nodeProblem(cluster, node),
        journalLinkProblem(cluster, nameNode, node),
        nameNode === cluster.active ? lagProblem(nameNode, node) : undefined,
      ),
  );
}

function lagProblem(active: RoleState, node: RoleState): Problem | undefined {
  if (node.behind === undefined) return undefined;
  const { txns, isStalled } = node.behind;
  const evidence = `NameJournalStatus shows a lasting lag of ${txns} transaction${txns === 1 ? '' : 's'}.`;
  const remedy = act(`Check the network between ${active.id} and ${node.id}, and the disk of ${node.id}.`);
  return isStalled
    ? problemOf(node, 'failed', `{} {is|are} not acknowledging the edits of ${active.id}`, evidence, remedy)
    : problemOf(node, 'degraded', `{} {is|are} behind ${active.id}`, evidence, remedy);
}

function syncProblem(cluster: Cluster, active: RoleState, node: RoleState): Problem | undefined {
  if (node.inSync !== false) return undefined;
  const { id, txid, openSegment, grantedEpoch } = active;
  // A promotion that only this JournalNode saw has left its promise behind. No roll changes the writer's epoch.
  if (grantedEpoch !== undefined && BigInt(node.promisedEpoch ?? 0) > BigInt(grantedEpoch)) {
    const evidence = `${id} has epoch ${grantedEpoch}, and ${node.id} has promised ${node.promisedEpoch}.`;
    const remedy = restartStep(cluster, [active], `Restart ${id}. Its successor takes a newer epoch.`);
    return problemOf(node, 'failed', '{} {is|are} out of sync until the next failover', evidence, remedy);
  }
  const evidence =
    node.batchesWritten === 0
      ? `${node.id} has written no edits since it started.`
      : `The active's NameJournalStatus lists ${node.id} as out of sync.`;
  // It lacks an edit, yet no call has failed. So one is pending on a lost connection, and a roll would queue behind it.
  const isPending =
    openSegment?.outOfSync.length === 0 && node.txid !== undefined && BigInt(node.txid) < BigInt(txid ?? 0);
  const remedy =
    isPending && !cluster.isWatched
      ? waitFor(`for ${id} to notice that ${node.id} has restarted`)
      : advise('journal-out-of-sync', rollCommand(cluster, active));
  return problemOf(node, 'failed', '{} {is|are} out of sync until the next roll', evidence, remedy);
}

/** A client that is given the nameservice may try a frozen NameNode first, and waits for it without a timeout. */
function rollCommand(cluster: Cluster, active: RoleState): string {
  return cluster.ofKind('namenode').some(({ state }) => state === 'paused')
    ? cluster.dfsadminAt(active, '-rollEdits')
    : cluster.dfsadmin('-rollEdits');
}

/** A JournalNode that a standby cannot read now. */
interface UnusableNode {
  readonly node: RoleState;
  readonly problem: Problem;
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
function retrievalStep(unusable: readonly UnusableNode[], txid: bigint): Repair | undefined {
  const mayHave = ({ node: { formatted, unreadSegments }, problem }: UnusableNode): boolean =>
    formatted !== false &&
    problem.remedy.causes?.[0]?.type !== 'storage' &&
    (unreadSegments === undefined || segmentWith(unreadSegments, txid) !== undefined);
  const holder = unusable.filter(mayHave).find(({ problem: { remedy } }) => remedy.causes || remedy.transient);
  if (holder === undefined) return undefined;
  const { nextStep, command } = holder.problem.remedy;
  const purpose = `, because ${holder.node.id} may have these edits`;
  return { nextStep, command, purpose, transient: command === undefined };
}

/** Follows the finalized segments from the standby's last transaction to the open segment. */
function gapConcerns(
  { active, isWatched }: Cluster,
  standby: RoleState,
  nodes: readonly RoleState[],
  unusable: readonly UnusableNode[],
): readonly Concern[] {
  if (active === undefined) return [];
  if (active.openSegment === undefined || standby.txid === undefined)
    return [unverified('edits-gap', 'unknown', `the edits that ${standby.id} has yet to read are not known`)];
  const open = BigInt(active.openSegment.firstTxid);
  let next = BigInt(standby.txid) + 1n;
  // Only an RPC that may open a journal lists its segments.
  if (isWatched && next < open)
    return [unverified('edits-gap', 'unchecked', `whether the JournalNodes have all edits that ${standby.id} needs`)];
  const needed = [open];
  const segments = nodes.flatMap(({ unreadSegments = [] }) => unreadSegments);
  while (next < open) {
    const found = segmentWith(segments, next);
    if (found === undefined) {
      // The active reports its new segment before the JournalNodes have finalized the previous one.
      if (!nodes.some(({ txid = '0' }) => BigInt(txid) >= open)) {
        const rolling = unverified('edits-gap', 'unknown', `${active.id} is rolling its edit log`);
        return [{ ...rolling, remedy: waitFor('for the roll to finish') }];
      }
      const unlisted = nodes.find(({ unreadSegments }) => unreadSegments === undefined);
      const evidence = `No finalized segment on ${idsOf(nodes)} contains transaction ${next}.`;
      const isOnNoDisk = standby.stored?.missingTxid === `${next}`;
      const retrieval = isOnNoDisk ? undefined : retrievalStep(unusable, next);
      // With in-progress tailing, the JournalNodes may still serve the edits from memory.
      const level = standby.config?.namenode?.tailsInProgress || retrieval?.transient ? 'unknown' : 'failed';
      const lost = decision(`only ${active.id} still has these edits, so do not restart it before a repair`);
      const remedy = isWatched ? advise('edits-gap') : { ...(retrieval ?? lost), condition: 'edits-gap' as const };
      const gap = problemOf(standby, level, 'edits that {} {needs|need} are missing', evidence, remedy);
      return concernOf('edits-gap', [unlisted ? notObserved(unlisted, 'the segments') : gap], {
        names: { namenode: standby.id },
      });
    }
    needed.push(BigInt(found.firstTxid));
    next = BigInt(found.lastTxid) + 1n;
  }
  const damaged = nodes.filter((node) => isCorrupted(node, needed));
  if (damaged.length === 0) return [];
  const doubt = unverified(
    'edits-gap',
    'unknown',
    `edits that ${standby.id} needs were corrupted on ${idsOf(damaged)}`,
  );
  const intact = unusable.filter(({ node }) => !isCorrupted(node, needed));
  const retrieval = retrievalStep(intact, BigInt(standby.txid) + 1n);
  const remedy =
    damaged.length < nodes.length
      ? waitFor(`for ${standby.id} to read them from another JournalNode`)
      : (retrieval ?? decision(`only ${active.id} still has these edits, so do not restart it before a repair`));
  return [{ ...doubt, remedy }];
}
