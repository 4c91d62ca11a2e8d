/**
 * The edit log of an active NameNode with group commit: `append` numbers an operation and puts it into the batch that
 * gathers; one batch is on its way at a time, to the shared journal first and to the local directories; whoever waits
 * for a transaction (`whenSynced`) is called when a batch that holds it is on a majority of JournalNodes and on the
 * local disks. Mirrors FSEditLog.
 *
 * Calling order: `open(next)` -> `append`/`whenSynced`… -> `roll()`… -> `close()`. Between `roll` and the new segment,
 * operations may go on: those behind the boundary wait in the batch after it.
 *
 * A journal that fails is the end of the process (`onFatal`): its writes may or may not have happened, and the other
 * NameNode must find out by recovery. A local directory that fails is dropped until the next segment, as long as enough
 * are left and the shared journal works.
 */
import { LabError, assert } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import type { QuorumJournal } from '../../journal/writer/api.js';
import { OpBatch } from '../../wire/edits/ops/batch.js';
import type { EditOp } from '../../wire/edits/ops/ops.js';
import type { EditSink } from '../namespace/namespace.js';
import type { LocalJournal } from './local-journal.js';
import { SegmentStatistics } from './segment-statistics.js';

export interface EditLogOptions {
  readonly shared: QuorumJournal | undefined;
  readonly local: readonly LocalJournal[];
  /** Directories of which none may fail, and how many of the others are enough. */
  readonly required: readonly string[];
  readonly minimum: number;
  /** A segment that begins here holds edits: it has to be found from now on. */
  readonly noteSegment: (txid: bigint) => Promise<void>;
  readonly onFatal: (error: Error) => void;
  /** An edit was serialized into the batch. */
  readonly onAppend?: (tookMs: number, nowMs: number) => void;
  /** So many edits have just become durable together. */
  readonly onSync?: (edits: number, tookMs: number) => void;
}

/** What the pump does, in order. */
type Work =
  | { readonly kind: 'batch'; readonly bytes: Buffer; readonly firstTxid: bigint; readonly count: number }
  | { readonly kind: 'finalize'; readonly firstTxid: bigint; readonly lastTxid: bigint; readonly done?: () => void }
  | { readonly kind: 'start'; readonly txid: bigint; readonly done: () => void };

interface Waiter {
  readonly txid: bigint;
  readonly callback: () => void;
}

export class EditLog implements EditSink {
  readonly #host: Host;
  readonly #options: EditLogOptions;
  #local: LocalJournal[];
  readonly #batch = new OpBatch();
  /** Of `open` or `close`. */
  #rejectCaller: ((error: Error) => void) | undefined = undefined;
  #work: Work[] = [];
  #waiters: Waiter[] = [];
  #nextWaiter = 0;
  #pumping = false;
  #scheduled = false;
  #open = false;
  #failed = false;
  #segmentTxid = 0n;
  /** Of the open segment, until its first edit is durable. */
  #unnoted: bigint | undefined = undefined;
  /** Edits do not wait for it; the end of the segment does. */
  #noted: Promise<void> | undefined = undefined;
  #lastTxid = 0n;
  #statistics: SegmentStatistics;
  #syncedTxid = 0n;

  constructor(host: Host, options: EditLogOptions) {
    this.#host = host;
    this.#options = options;
    this.#local = [...options.local];
    this.#statistics = new SegmentStatistics(host);
  }

  get isOpen(): boolean {
    return this.#open;
  }

  /** The last transaction numbered. */
  get lastTxid(): bigint {
    return this.#lastTxid;
  }

  /** The last transaction that every journal has. */
  get syncedTxid(): bigint {
    return this.#syncedTxid;
  }

  /** False for a local directory that failed in this segment. */
  isWrittenTo(dir: string): boolean {
    return this.#local.some((journal) => journal.dir === dir);
  }

  /** First transaction of the segment that is open. */
  get segmentTxid(): bigint {
    return this.#segmentTxid;
  }

  /**
   * Starts a segment at `nextTxid`. The shared journal's writer role has been taken. Resolves when its first operation
   * is durable. Rejects with what made the log fail.
   */
  async open(nextTxid: bigint): Promise<void> {
    assert(!this.#open && !this.#failed, 'edit log opened twice');
    this.#lastTxid = nextTxid - 1n;
    this.#syncedTxid = nextTxid - 1n;
    this.#segmentTxid = nextTxid;
    try {
      await this.#startSegment(nextTxid);
    } catch (error) {
      this.#fail(error);
      throw error;
    }
    this.#open = true;
    const start = this.append({ type: 'OP_START_LOG_SEGMENT' });
    await new Promise<void>((resolve, reject) => {
      this.#rejectCaller = reject;
      this.whenSynced(start, resolve);
    });
  }

  append(op: EditOp): bigint {
    assert(this.#open, 'edit log is not open for write');
    const { clock } = this.#host;
    const startedMs = clock.nowMs();
    const txid = this.#lastTxid + 1n;
    this.#batch.append(op, txid);
    const nowMs = clock.nowMs();
    this.#statistics.appended(nowMs - startedMs);
    this.#options.onAppend?.(nowMs - startedMs, nowMs);
    this.#lastTxid = txid;
    this.#schedule();
    return txid;
  }

  /** Calls back once everything up to `txid` is durable; never inside this call. After a failure it never does. */
  whenSynced(txid: bigint, callback: () => void): void {
    if (txid <= this.#syncedTxid) {
      this.#host.clock.soon(callback);
      return;
    }
    this.#waiters.push({ txid, callback });
  }

  /**
   * Closes the segment and starts the next. Resolves with the new segment's first transaction once it may be read and
   * written.
   */
  async roll(): Promise<bigint> {
    assert(this.#open, 'edit log is not open for write');
    this.#host.log.info('Rolling edit logs');
    const first = this.#segmentTxid;
    const last = this.append({ type: 'OP_END_LOG_SEGMENT' });
    this.#cut();
    this.#work.push({ kind: 'finalize', firstTxid: first, lastTxid: last });
    const started = new Promise<void>((resolve) => this.#work.push({ kind: 'start', txid: last + 1n, done: resolve }));
    this.#segmentTxid = last + 1n;
    const start = this.append({ type: 'OP_START_LOG_SEGMENT' });
    const synced = new Promise<void>((resolve) => this.whenSynced(start, resolve));
    this.#schedule();
    await started;
    await synced;
    return last + 1n;
  }

  /**
   * Ends the segment in order; everything appended before is durable when it resolves. Rejects with what made the log
   * fail.
   */
  async close(): Promise<void> {
    if (!this.#open) return;
    const first = this.#segmentTxid;
    const last = this.append({ type: 'OP_END_LOG_SEGMENT' });
    this.#open = false;
    this.#cut();
    const finalized = new Promise<void>((resolve, reject) => {
      this.#rejectCaller = reject;
      this.#work.push({ kind: 'finalize', firstTxid: first, lastTxid: last, done: resolve });
    });
    this.#schedule();
    await finalized;
  }

  /** Stops at once: what was not acknowledged is not waited for. */
  async abandon(): Promise<void> {
    this.#open = false;
    this.#failed = true;
    this.#waiters = [];
    for (const journal of this.#options.local) await journal.abandon().catch(() => undefined);
    await this.#noted;
  }

  /** What gathers is a batch of its own from here on. */
  #cut(): void {
    if (this.#batch.count > 0) this.#work.push({ kind: 'batch', ...this.#batch.take() });
  }

  #schedule(): void {
    if (this.#scheduled || this.#pumping || this.#failed) return;
    this.#scheduled = true;
    this.#host.clock.soon(() => {
      this.#scheduled = false;
      if (!this.#pumping) void this.#pump();
    });
  }

  async #pump(): Promise<void> {
    this.#pumping = true;
    try {
      while (!this.#failed) {
        if (this.#work.length === 0) this.#cut();
        const work = this.#work.shift();
        if (work === undefined) break;
        await this.#do(work);
      }
    } catch (error) {
      this.#fail(error);
    } finally {
      this.#pumping = false;
    }
  }

  async #do(work: Work): Promise<void> {
    switch (work.kind) {
      case 'batch':
        await this.#writeBatch(work);
        return;
      case 'finalize':
        this.#host.log.info(`Ending log segment ${work.firstTxid}, ${work.lastTxid}`);
        this.#statistics.tell();
        await Promise.all([
          this.#noted,
          this.#options.shared?.finalizeSegment(work.firstTxid, work.lastTxid),
          this.#eachLocal((journal) => journal.finalizeSegment(work.lastTxid)),
        ]);
        work.done?.();
        return;
      case 'start':
        await this.#startSegment(work.txid);
        work.done();
    }
  }

  async #startSegment(txid: bigint): Promise<void> {
    this.#host.log.info(`Starting log segment at ${txid}`);
    this.#statistics = new SegmentStatistics(this.#host);
    // One that failed is tried again.
    this.#local = [...this.#options.local];
    await Promise.all([
      this.#options.shared?.startSegment(txid),
      this.#eachLocal((journal) => journal.startSegment(txid)),
    ]);
    this.#unnoted = txid;
  }

  async #writeBatch({ bytes, firstTxid, count }: { bytes: Buffer; firstTxid: bigint; count: number }): Promise<void> {
    const { shared, onSync } = this.#options;
    const startedMs = this.#host.clock.nowMs();
    shared?.write(bytes, firstTxid, count);
    const local = this.#eachLocal((journal) => {
      journal.write(bytes);
      return journal.sync();
    });
    await Promise.all([shared?.flush(), local]);
    this.#syncedTxid = firstTxid + BigInt(count) - 1n;
    const tookMs = this.#host.clock.nowMs() - startedMs;
    this.#statistics.synced(tookMs);
    onSync?.(count, tookMs);
    this.#release();
    if (this.#unnoted === undefined) return;
    this.#noted = this.#options.noteSegment(this.#unnoted);
    this.#unnoted = undefined;
  }

  /** A local directory that fails is given up; where it is required, or too few are left, that is fatal. */
  async #eachLocal(action: (journal: LocalJournal) => Promise<void>): Promise<void> {
    const failures = await Promise.all(
      this.#local.map(async (journal) => {
        try {
          await action(journal);
          return undefined;
        } catch (error) {
          return { journal, error };
        }
      }),
    );
    for (const failure of failures) {
      if (failure === undefined) continue;
      const text = failure.error instanceof Error ? failure.error.message : String(failure.error);
      this.#host.log.error(
        `Error: edit log failed for (journal ${failure.journal.dir}): ${text}. The directory is not written ` +
          `to before the next segment.`,
      );
      this.#local = this.#local.filter((journal) => journal !== failure.journal);
      const required = this.#options.required.includes(failure.journal.dir);
      if (required || !this.#enoughLeft()) {
        const { code, remedy } =
          failure.error instanceof LabError ? failure.error : ({ code: 'DISK_FAILED', remedy: undefined } as const);
        const why =
          this.#local.length === 0
            ? 'no edits directory is left'
            : required
              ? `${failure.journal.dir} is required`
              : 'too few edits directories are left';
        throw new LabError(code, `${why}: ${text}`, {
          cause: failure.error,
          ...(remedy === undefined ? {} : { remedy }),
        });
      }
    }
  }

  #enoughLeft(): boolean {
    const { local, required, minimum } = this.#options;
    const others = (all: readonly LocalJournal[]): number => all.filter(({ dir }) => !required.includes(dir)).length;
    return others(local) === 0 || others(this.#local) >= minimum;
  }

  #release(): void {
    const waiters = this.#waiters;
    while (this.#nextWaiter < waiters.length && waiters[this.#nextWaiter]!.txid <= this.#syncedTxid) {
      waiters[this.#nextWaiter++]!.callback();
    }
    if (this.#nextWaiter === waiters.length) {
      this.#waiters = [];
      this.#nextWaiter = 0;
    } else if (this.#nextWaiter > 4096) {
      this.#waiters = waiters.slice(this.#nextWaiter);
      this.#nextWaiter = 0;
    }
  }

  #fail(error: unknown): void {
    if (this.#failed) return;
    this.#failed = true;
    this.#open = false;
    this.#waiters = [];
    const failure = error instanceof Error ? error : new Error(String(error));
    this.#options.onFatal(failure);
    this.#rejectCaller?.(failure);
  }
}
