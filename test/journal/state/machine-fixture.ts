/** A journal's state machine without a disk: the test supplies each view. */
import { Journal } from '../../../src/journal/state/journal.js';
import type { JournalSnapshot } from '../../../src/journal/state/epochs.js';
import type {
  DiskView,
  EditLogManifest,
  JournalCall,
  JournalEffect,
  JournalReply,
  PrepareRecoveryReply,
  RequestInfo,
  SegmentFile,
  SegmentState,
  StorageInfo,
} from '../../../src/journal/state/types.js';
import { finalizedName, inProgressName } from '../../../src/journal/names.js';

export const storage: StorageInfo = { namespaceId: 7, clusterId: 'CID-x', cTime: 0n, layoutVersion: -66 };
export const nothing: DiskView = {
  segments: [],
  aside: [],
  decided: [],
  empty: true,
  paxos: undefined,
  halfDone: undefined,
};
export const bytes = Buffer.from('edits');

let serial = 0n;
export const from = (epoch: bigint, committedTxid?: bigint): RequestInfo => ({
  epoch,
  ipcSerialNumber: serial++,
  committedTxid,
});

/** What one call came to. `effects`: all but the question for a view and the answer. */
interface Step<Reply = JournalReply> {
  readonly effects: readonly JournalEffect[];
  readonly answer: Extract<JournalEffect, { type: 'reply' | 'refuse' }>;
  /** What is done when the answer is out. */
  readonly after: readonly JournalEffect[];
  /** Never set; for types only. */
  readonly reply?: Reply;
}

/** The machine, one call at a time, with downloads that succeed. */
class Asked {
  readonly machine: Journal;
  #call = 0;

  constructor(extra: Partial<JournalSnapshot>) {
    this.machine = new Journal('book', '/jn/book', {
      storage,
      lastPromisedEpoch: 0n,
      lastWriterEpoch: 0n,
      committedTxid: undefined,
      highestWrittenTxid: 0n,
      ...extra,
    });
  }

  #ask<Reply>(call: JournalCall, view = nothing): Step<Reply> {
    const number = ++this.#call;
    const all = [...this.machine.step({ ...call, call: number })];
    if (all[0]?.type === 'readView') all.splice(0, 1, ...this.machine.step({ type: 'viewed', view }));
    if (all.at(-1)?.type === 'download') all.push(...this.machine.step({ type: 'downloaded' }));
    const [answer, ...after] = all.splice(all.findIndex(({ type }) => type === 'reply' || type === 'refuse'));
    if ((answer?.type !== 'reply' && answer?.type !== 'refuse') || answer.call !== number)
      throw new Error(`no answer to ${number}, but ${answer?.type}`);
    return { effects: all, answer, after };
  }

  format(info: StorageInfo, force: boolean, empty: boolean): Step {
    return this.#ask({ type: 'format', storage: info, force }, { ...nothing, empty });
  }
  getJournalState(): Step {
    return this.#ask({ type: 'getJournalState' });
  }
  newEpoch(theirs: StorageInfo, epoch: bigint, seen: DiskView): Step {
    return this.#ask({ type: 'newEpoch', storage: theirs, epoch }, seen);
  }
  journal(info: RequestInfo, segmentTxid: bigint, firstTxid: bigint, count: number, edits: Buffer): Step {
    return this.#ask({ type: 'journal', info, segmentTxid, firstTxid, count, bytes: edits });
  }
  heartbeat(info: RequestInfo): Step {
    return this.#ask({ type: 'heartbeat', info });
  }
  startLogSegment(info: RequestInfo, txid: bigint, layoutVersion: number, seen: DiskView): Step {
    return this.#ask({ type: 'startLogSegment', info, txid, layoutVersion }, seen);
  }
  finalizeLogSegment(info: RequestInfo, startTxid: bigint, endTxid: bigint, seen: DiskView): Step {
    return this.#ask({ type: 'finalizeLogSegment', info, startTxid, endTxid }, seen);
  }
  purgeLogsOlderThan(info: RequestInfo, minTxidToKeep: bigint, seen: DiskView): Step {
    return this.#ask({ type: 'purgeLogsOlderThan', info, minTxidToKeep }, seen);
  }
  discardSegments(startTxid: bigint, seen: DiskView): Step {
    return this.#ask({ type: 'discardSegments', startTxid }, seen);
  }
  takeSegment(segment: SegmentState, seen: DiskView): Step {
    return this.#ask({ type: 'takeSegment', segment }, seen);
  }
  getEditLogManifest(sinceTxid: bigint, inProgressOk: boolean, seen: DiskView): Step<EditLogManifest> {
    return this.#ask({ type: 'getEditLogManifest', sinceTxid, inProgressOk }, seen);
  }
  prepareRecovery(info: RequestInfo, segmentTxid: bigint, seen: DiskView): Step<PrepareRecoveryReply> {
    return this.#ask({ type: 'prepareRecovery', info, segmentTxid }, seen);
  }
  acceptRecovery(
    info: RequestInfo,
    segment: SegmentState,
    source: { url: string; fromSelf: boolean },
    seen: DiskView,
  ): Step {
    return this.#ask({ type: 'acceptRecovery', info, segment, ...source }, seen);
  }
}

export const journal = (extra: Partial<JournalSnapshot> = {}): Asked => new Asked(extra);

export const finalized = (first: bigint, last: bigint): SegmentFile => ({
  name: finalizedName(first, last),
  firstTxid: first,
  lastTxid: last,
  inProgress: false,
  corruptHeader: false,
});
export const open = (first: bigint, last: bigint | undefined): SegmentFile => ({
  name: inProgressName(first),
  firstTxid: first,
  lastTxid: last,
  inProgress: true,
  corruptHeader: false,
});
export const state = (startTxid, endTxid, isInProgress = true) => ({ startTxid, endTxid, isInProgress });
export const view = (...segments: SegmentFile[]): DiskView => ({ ...nothing, segments });

export function ok<Reply>({ answer }: Step<Reply>): Reply {
  if (answer.type === 'refuse') throw new Error(`refused: ${answer.refusal.className}: ${answer.refusal.message}`);
  return answer.reply as Reply;
}
export function refusal({ answer }: Step<unknown>): string {
  if (answer.type === 'reply') throw new Error('was not refused');
  const { className, message } = answer.refusal;
  return `${className.split('.').at(-1)}: ${message.replace(/ ; journal id: book$/, '')}`;
}
export const kinds = (step: Step<unknown>): string[] =>
  step.effects.map((effect) => (effect.type === 'emit' ? effect.event.type : effect.type));

/** A journal whose writer of epoch 1 has 1..3 in an open segment. */
export function writing(): Asked {
  const j = journal();
  ok(j.newEpoch(storage, 1n, nothing));
  ok(j.startLogSegment(from(1n), 1n, -66, nothing));
  ok(j.journal(from(1n), 1n, 1n, 3, bytes));
  return j;
}
