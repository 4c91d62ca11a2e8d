/**
 * Which copy of an unfinished segment becomes the one, decided from what a majority answered to prepareRecovery. Pure.
 * Mirrors org.apache.hadoop.hdfs.qjournal.client.SegmentRecoveryComparator and
 * QuorumJournalManager#recoverUnclosedSegment.
 *
 *   better copy := there is one > none
 *                | finalized > in progress
 *                | both in progress: the higher of (accepted epoch, last writer epoch), then the longer
 */
import type { LabEvent, SegmentCopy } from '../../../base/events.js';
import type { PrepareRecoveryReply, SegmentState } from '../../state/types.js';

export interface Prepared {
  readonly node: number;
  readonly reply: PrepareRecoveryReply;
}

export type RecoveryDecision =
  /** No node of the majority has it, so no transaction of it can be on a majority: nothing to do. */
  | { readonly kind: 'nothing' }
  /** The answers contradict what the protocol holds: the journal's data was tampered with. */
  | { readonly kind: 'contradiction'; readonly reason: string }
  | {
      readonly kind: 'synchronize';
      readonly from: number;
      readonly segment: SegmentState;
      readonly bound: boolean;
      /** Nodes, `from` among them, that are known to have the same copy. */
      readonly holders: readonly number[];
    };

/** The newest epoch in which this copy was written or agreed to. */
function seenEpoch({ acceptedInEpoch, lastWriterEpoch }: PrepareRecoveryReply): bigint {
  return acceptedInEpoch !== undefined && acceptedInEpoch > lastWriterEpoch ? acceptedInEpoch : lastWriterEpoch;
}

/** Below 0: `b` is the better copy. Two finalized copies are equal. */
function compareCopies(a: PrepareRecoveryReply, b: PrepareRecoveryReply): number {
  if (a.segment === undefined || b.segment === undefined)
    return Number(a.segment !== undefined) - Number(b.segment !== undefined);
  if (a.segment.isInProgress !== b.segment.isInProgress)
    return Number(b.segment.isInProgress) - Number(a.segment.isInProgress);
  if (!a.segment.isInProgress) return 0;
  const [epochOfA, epochOfB] = [seenEpoch(a), seenEpoch(b)];
  if (epochOfA !== epochOfB) return epochOfA < epochOfB ? -1 : 1;
  const lengths = a.segment.endTxid - b.segment.endTxid;
  return lengths < 0n ? -1 : lengths > 0n ? 1 : 0;
}

/**
 * Equal lengths alone do not make equal copies: two writers may have died with the same number of transactions in this
 * segment. Of one writer, or accepted in one epoch, they do.
 */
function isSameCopy(a: PrepareRecoveryReply, b: PrepareRecoveryReply): boolean {
  return (
    a.segment?.isInProgress === b.segment?.isInProgress &&
    a.segment?.endTxid === b.segment?.endTxid &&
    a.lastWriterEpoch === b.lastWriterEpoch &&
    a.acceptedInEpoch === b.acceptedInEpoch
  );
}

/** What the log says of it, before anything is done. */
export function recoveryLines(
  addresses: readonly string[],
  segmentTxid: bigint,
  prepared: readonly Prepared[],
  decision: RecoveryDecision,
): readonly string[] {
  const answerOf = ({ node, reply }: Prepared): string => `${addresses[node]}: ${preparedText(reply)}`;
  const answers = prepared.map(answerOf).join('\n');
  const lines = [`Recovery prepare phase complete. Responses:\n${answers}`];
  if (decision.kind === 'nothing') lines.push(`None of the responders had a log to recover: ${answers}`);
  if (decision.kind === 'synchronize') {
    const { bound, from } = decision;
    const why = bound ? `already-accepted recovery for segment starting at txid ${segmentTxid}` : 'longest log';
    lines.push(`Using ${why}: ${answerOf(prepared.find(({ node }) => node === from)!)}`);
  }
  return lines;
}

/** The candidates and the choice, as an event. */
export function recoveryEvent(
  addresses: readonly string[],
  firstTxid: bigint,
  prepared: readonly Prepared[],
  decision: RecoveryDecision,
): LabEvent {
  const copies = prepared.map(
    ({ node, reply: { segment, lastWriterEpoch, acceptedInEpoch } }): SegmentCopy => ({
      node: addresses[node]!,
      ...(segment === undefined ? {} : { endTxid: Number(segment.endTxid) }),
      finalized: segment?.isInProgress === false,
      writerEpoch: Number(lastWriterEpoch),
      ...(acceptedInEpoch === undefined ? {} : { acceptedInEpoch: Number(acceptedInEpoch) }),
    }),
  );
  const choice = decision.kind === 'synchronize' ? { chosen: addresses[decision.from]! } : {};
  return { type: 'RecoveryDecided', firstTxid, copies, ...choice };
}

function preparedText({ segment, ...reply }: PrepareRecoveryReply): string {
  const { acceptedInEpoch, lastWriterEpoch, lastCommittedTxid } = reply;
  const field = (name: string, value: bigint | undefined): string[] =>
    value === undefined ? [] : [`${name}: ${value}`];
  const state = segment && [
    ...field('startTxId', segment.startTxid),
    ...field('endTxId', segment.endTxid),
    `isInProgress: ${segment.isInProgress}`,
  ];
  return [
    ...(state === undefined ? [] : [`segmentState { ${state.join(' ')} }`]),
    ...field('acceptedInEpoch', acceptedInEpoch),
    ...field('lastWriterEpoch', lastWriterEpoch),
    ...field('lastCommittedTxId', lastCommittedTxid),
  ].join(' ');
}

export function decideRecovery(segmentTxid: bigint, prepared: readonly Prepared[]): RecoveryDecision {
  let best: Prepared | undefined;
  for (const candidate of prepared) {
    if (best === undefined || compareCopies(best.reply, candidate.reply) < 0) best = candidate;
  }
  const segment = best?.reply.segment;
  if (best === undefined || segment === undefined) return { kind: 'nothing' };
  const contradiction = (reason: string): RecoveryDecision => ({ kind: 'contradiction', reason });
  if (segment.startTxid !== segmentTxid)
    return contradiction(`requested segment ${segmentTxid}, but received segment ${segment.startTxid}`);
  for (const { reply } of prepared) {
    const other = reply.segment;
    if (!segment.isInProgress && other?.isInProgress === false && other.endTxid !== segment.endTxid) {
      return contradiction(
        `finalized segments of different lengths: ${segment.startTxid}-${segment.endTxid} and ` +
          `${other.startTxid}-${other.endTxid}`,
      );
    }
    if (reply.lastCommittedTxid !== undefined && reply.lastCommittedTxid > segment.endTxid) {
      return contradiction(
        `Decided to synchronize log to ${segment.startTxid}-${segment.endTxid} but a JournalNode had seen txid ` +
          `${reply.lastCommittedTxid} committed`,
      );
    }
  }
  const { node: from, reply } = best;
  const holders = prepared.filter((other) => isSameCopy(other.reply, reply)).map(({ node }) => node);
  return { kind: 'synchronize', from, segment, bound: reply.acceptedInEpoch !== undefined, holders };
}
