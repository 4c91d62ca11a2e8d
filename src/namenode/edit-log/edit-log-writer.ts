/**
 * The right to write, from one time as the active to the next: takes over the journals, opens the edit log, and closes
 * it. Owns the edit log of the moment and the epoch. Mirrors FSEditLog's initJournalsForWrite, recoverUnclosedStreams,
 * openForWrite and endCurrentLogSegment.
 *
 * Calling order, each time as the active: `takeOver()` -> (the namespace catches up) -> `open(next)` -> `close()`.
 */
import { assert, LabError } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import { Rate } from '../../wire/hadoop/rpc/server-metrics.js';
import type { NameNodeConfig } from '../config.js';
import type { NameDirectories } from '../image/name-directories.js';
import { isDiskFailure, type Lifetime } from '../lifetime.js';
import type { Namespace } from '../namespace/namespace.js';
import { EditLog } from './edit-log.js';
import { LocalJournal, type LocalSegment } from './local-journal.js';
import type { SharedEdits } from './shared-edits.js';
import { requiredJournalFault, unreadJournal } from './words.js';

export interface EditLogWriterParts {
  readonly host: Host;
  readonly config: NameNodeConfig;
  readonly directories: NameDirectories;
  readonly namespace: Namespace;
  readonly sharedEdits: SharedEdits;
  readonly lifetime: Lifetime;
}

export class EditLogWriter {
  readonly #parts: EditLogWriterParts;
  readonly localJournals: readonly LocalJournal[];
  #log: EditLog | undefined = undefined;
  #epoch = 0n;
  /** Of all times as the active. */
  readonly syncs = new Rate();
  readonly appends = new Rate();
  edits = 0;

  constructor(parts: EditLogWriterParts) {
    this.#parts = parts;
    this.localJournals = parts.directories.editsDirs.map((dir) => new LocalJournal(parts.host, dir));
  }

  /** A standby that lost a directory to a write error becomes active without it. */
  get journalsInService(): readonly LocalJournal[] {
    return this.localJournals.filter(({ dir }) => !this.#parts.directories.failed.has(dir));
  }

  /** Nobody else writes any more when it resolves: with the last transaction of the shared journal (0 without one). */
  async takeOver(): Promise<bigint> {
    await this.#parts.sharedEdits.resolveJournalNodes();
    const recovered = Promise.all(this.journalsInService.map((journal) => journal.recoverUnfinalized()));
    const [shared] = await Promise.all([this.#becomeWriter(), recovered]);
    if (shared === undefined) return 0n;
    this.#epoch = shared.epoch;
    return shared.lastTxid;
  }

  async #becomeWriter(): Promise<{ readonly epoch: bigint; readonly lastTxid: bigint } | undefined> {
    const { journal } = this.#parts.sharedEdits;
    try {
      return await journal?.becomeWriter();
    } catch (error) {
      if (journal === undefined || !(error instanceof LabError)) throw error;
      const { code, data, remedy } = error;
      const options = { data, cause: error, ...(remedy === undefined ? {} : { remedy }) };
      throw new LabError(code, requiredJournalFault(journal, error), options);
    }
  }

  /** Edits may be made when it resolves; the first one of all opens the segment. */
  async open(nextTxid: bigint): Promise<void> {
    const { namespace, host } = this.#parts;
    host.log.info(`Will take over writing edit logs at txnid ${nextTxid}`);
    await this.#checkUnwritten(nextTxid);
    const log = this.#newLog();
    this.#log = log;
    await log.open(nextTxid);
    namespace.lastTxid = log.lastTxid;
    namespace.openForWrite(log);
  }

  /** Rejects if a finalized segment already has `txid`. As in Hadoop, a journal that does not answer is skipped. */
  async #checkUnwritten(txid: bigint): Promise<void> {
    const { host, sharedEdits } = this.#parts;
    const { journal } = sharedEdits;
    if (journal === undefined) return;
    const [found] = await journal.segmentsFrom(txid).catch((error: unknown) => {
      host.log.warn(unreadJournal(journal, error));
      return [];
    });
    if (found === undefined) return;
    throw new LabError(
      'FENCED',
      `Cannot start writing at txid ${txid} when there is a stream available for read: segment ${found}`,
    );
  }

  /** No edit is made after the call; when it resolves, every one made before is durable and its segment closed. */
  async close(): Promise<void> {
    const { namespace, sharedEdits } = this.#parts;
    namespace.closeForWrite();
    await this.log.close();
    namespace.lastTxid = this.log.lastTxid;
    await sharedEdits.close();
  }

  /** Stops at once: the open segment is left to the next writer's recovery. */
  async abandon(): Promise<void> {
    await this.#log?.abandon();
  }

  #newLog(): EditLog {
    const { host, config, directories, sharedEdits, lifetime } = this.#parts;
    return new EditLog(host, {
      shared: sharedEdits.journal,
      local: this.journalsInService,
      required: config.requiredEditsDirs,
      minimum: config.minimumEditsDirs,
      noteSegment: (txid) => directories.noteSegment(txid),
      onAppend: (tookMs, nowMs) => this.appends.add(tookMs, nowMs),
      onSync: (edits, tookMs) => {
        this.syncs.add(tookMs, host.clock.nowMs());
        this.edits += edits;
      },
      onFatal: (error) =>
        lifetime.fatal(
          isDiskFailure(error) || sharedEdits.journal === undefined
            ? `Error: ${String(error)}`
            : requiredJournalFault(sharedEdits.journal, error, this.segmentTxid),
        ),
    });
  }

  /** The edit log, while active. */
  get log(): EditLog {
    assert(this.#log !== undefined, 'no edit log before the first time as the active');
    return this.#log;
  }

  get isOpen(): boolean {
    return this.#log?.isOpen === true;
  }

  /** The last transaction in memory: written while active, applied otherwise. */
  get lastTxid(): bigint {
    return this.#log?.isOpen === true ? this.#log.lastTxid : this.#parts.namespace.lastTxid;
  }

  /** What the local directories hold of the log, in order; of the open segment, what every journal has. */
  async localSegments(): Promise<readonly LocalSegment[]> {
    const lists = await Promise.all(this.localJournals.map((journal) => journal.segments()));
    const open =
      this.#log?.isOpen === true
        ? this.localJournals
            .map((journal) => journal.openSegment(this.#log!.syncedTxid))
            .filter((one) => one !== undefined)
        : [];
    return [...lists.flat(), ...open].sort((a, b) => Number(a.firstTxid - b.firstTxid));
  }

  /** First transaction of the segment that was opened last; 0 before the first. */
  get segmentTxid(): bigint {
    return this.#log?.segmentTxid ?? 0n;
  }

  /** Of the last time as the writer. */
  get epoch(): bigint {
    return this.#epoch;
  }
}
