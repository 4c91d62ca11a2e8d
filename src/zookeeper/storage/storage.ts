/**
 * What a server keeps on disk: transactions, snapshots, epochs. All gets there through one queue (write-queue.ts), and
 * becomes durable in that order. Stands where org.apache.zookeeper.server.persistence.FileTxnSnapLog does, on the same
 * files:
 *
 * dataDir/version-2/     snapshot.<zxid>, acceptedEpoch, currentEpoch
 * dataLogDir/version-2/  log.<zxid>
 *
 * After a write error nothing more is written, because a log with a hole would lose data (ZOOKEEPER-4882). The owner
 * may replace this Storage with a new one (`onLogFailure`); otherwise the process exits.
 */
import { LabError, assert, hasCode } from '../../base/errors.js';
import { epochOf, zxidText } from '../../base/zxid.js';
import type { Host } from '../../host/host.js';
import type { QuorumPeerConfig } from '../../config/quorum-peer-config.js';
import type { ReplicatedServer, Snapshot, Txn } from '../contract.js';
import { checkDirectories, mayBegin, noSnapshot } from './directories.js';
import { readEpochs, writeEpoch } from './epoch-files.js';
import { History } from './history.js';
import { LoadTimes } from './load-times.js';
import { LogForLearners } from './log-for-learners.js';
import { oldFiles } from './old-files.js';
import { Snapshots } from './snapshots.js';
import { TxnLog } from './txn-log.js';
import { WriteQueue } from './write-queue.js';

/** Exit code when the disk fails, as Apache's ExitCode.UNEXPECTED_ERROR. */
const DISK_FAILED_EXIT_CODE = 1;
/** Apache's ExitCode.TXNLOG_ERROR_TAKING_SNAPSHOT. */
const SNAPSHOT_FAILED_EXIT_CODE = 10;

const MAX_ZXID = (1n << 63n) - 1n;

/** A snapshot that is written beside the queue; `done` once that has begun. */
interface Saving {
  readonly snapshot: Snapshot;
  done: Promise<void> | undefined;
}

export class Storage {
  readonly history: History;
  /** An observer with syncEnabled=false keeps what comes in memory only: on disk is the snapshot it once was given. */
  readonly logs: boolean;
  /** What the queue will have made durable when it has run empty. */
  acceptedEpoch = 0n;
  currentEpoch = 0n;
  readonly #host: Host;
  readonly #log: TxnLog;
  readonly #snapshots: Snapshots;
  readonly #old: LogForLearners;
  readonly #snapDir: string;
  readonly #logDir: string;
  readonly #lock: { release(): Promise<void> };
  readonly #config: QuorumPeerConfig;
  /** Everything after this zxid is on disk: that of the snapshot with which we started, or were given. */
  #base = 0n;
  readonly #queue: WriteQueue;
  #saving: Saving | undefined;
  readonly #loads = new LoadTimes();
  /** False: there is only a log, and it is trusted, or nothing. */
  hasSnapshot = true;
  /** What the log has behind the last snapshot. */
  logged = { txns: 0, bytes: 0 };
  /** Called instead of exiting when a queued write fails with a disk error. The callee must then `discard` this. */
  onLogFailure: ((error: LabError) => void) | undefined;

  private constructor(host: Host, config: QuorumPeerConfig, log: TxnLog, lock: { release(): Promise<void> }) {
    this.#host = host;
    this.#log = log;
    this.#queue = new WriteQueue(host, log, config.flush, (error) => this.#queueFailed(error));
    this.#lock = lock;
    this.#snapDir = `${config.dataDir}/version-2`;
    this.#logDir = `${config.dataLogDir}/version-2`;
    this.#snapshots = new Snapshots(host, this.#snapDir, config.snapshotCompression);
    this.#old = new LogForLearners(log, this.#snapshots, config.snapshotSizeFactor);
    const observer = config.servers.find(({ sid }) => sid === config.sid)?.type === 'observer';
    // An observer that may become a voter has to.
    this.logs = config.syncEnabled || !observer || config.reconfigEnabled;
    this.history = new History(config.commitLogCount);
    this.#config = config;
  }

  /** How long the disk took, by the names of the metrics, and how often a sync took too long. */
  get effort() {
    const { syncs, slowSyncs } = this.#log;
    const ofLog = { fsynctime: syncs, sync_processor_batch_size: this.#queue.batchSizes };
    return { times: { ...ofLog, snapshottime: this.#snapshots.writes, ...this.#loads }, slowSyncs };
  }

  /** Rejects LabError LOCKED, DISK_FAILED, BAD_CONFIG. */
  static async open(host: Host, config: QuorumPeerConfig): Promise<Storage> {
    const snapDir = `${config.dataDir}/version-2`;
    const logDir = `${config.dataLogDir}/version-2`;
    await host.disk.makeDirectory(snapDir);
    if (logDir !== snapDir) await host.disk.makeDirectory(logDir);
    await checkDirectories(host.disk, snapDir, logDir);
    if (!config.forceSync)
      host.log.warn(
        'forceSync=no: transactions are acknowledged before they are synced to disk; a power failure may lose ' +
          'acknowledged writes',
      );
    const lock = await host.disk.lock(`${logDir}/in_use.lock`);
    const log = new TxnLog(host, logDir, {
      sync: config.forceSync,
      roomBytes: config.preAllocBytes,
      syncWarningMs: config.fsyncWarningMs,
      fileLimitBytes: config.txnLogSizeLimitBytes,
      longestTxnBytes: config.juteMaxBuffer + config.juteExtraBytes,
    });
    const storage = new Storage(host, config, log, lock);
    await storage.#snapshots.clean().catch(async (error: unknown) => {
      await lock.release();
      throw error;
    });
    return storage;
  }

  /**
   * Fills the server with history: the newest snapshot that is sound, and the log behind it, to its end. What of it is
   * not committed is taken back when a leader says so. Rejects LabError CORRUPT.
   */
  async load(server: ReplicatedServer): Promise<void> {
    // Apache's server wants a snapshot behind every log: of nothing, at the first start.
    const mayBeEmpty = await mayBegin(this.#host, this.#config);
    if (mayBeEmpty && (await this.#isEmpty())) await this.#snapshots.write(server.snapshot());
    await this.#loadHistory(server);
    if (this.#isUnproven)
      this.#host.log.warn(
        `${this.#logDir} is empty, and db.autocreate=false: this server does not vote, and waits for a leader. If ` +
          `it is a new server, create the file ${this.#config.dataLogDir}/initialize and restart it`,
      );
    await this.#log.mend();
    const fromLog = epochOf(this.history.lastZxid);
    Object.assign(this, await readEpochs(this.#host.disk, this.#snapDir, fromLog));
    this.#tellOfHistory();
  }

  async #isEmpty(): Promise<boolean> {
    return (await this.#log.files()).length === 0 && (await this.#snapshots.files()).length === 0;
  }

  /** It has no history, and had perhaps lost one; until a leader has told it. */
  get #isUnproven(): boolean {
    return !this.hasSnapshot && this.history.lastZxid === 0n;
  }

  /** What we say in an election that our history ends with: -1 has no say. */
  get electionZxid(): bigint {
    return this.#isUnproven ? -1n : this.history.lastZxid;
  }

  /** Memory again as the disk has it, after a snapshot from a leader could not be read. */
  async reload(server: ReplicatedServer): Promise<void> {
    await this.#durable();
    await this.#loadHistory(server);
    this.#tellOfHistory();
  }

  async #loadHistory(server: ReplicatedServer): Promise<void> {
    const { clock } = this.#host;
    const startedMs = clock.nowMs();
    let zxid = await this.#snapshots.restoreNewest(server);
    this.hasSnapshot = zxid !== undefined;
    if (zxid === undefined) {
      if (!this.#config.trustEmptySnapshot && !(await this.#isEmpty())) throw noSnapshot(this.#snapDir);
      server.reset();
      zxid = 0n;
    }
    this.#base = zxid;
    this.history.reset(zxid);
    this.#host.trace?.({ type: 'SnapshotRestored', zxid });
    this.logged = { txns: 0, bytes: 0 };
    const restoredMs = clock.nowMs();
    this.#loads.startup_snap_load_time.add(restoredMs - startedMs);
    for await (const txn of this.#log.read(zxid, MAX_ZXID)) {
      this.history.append(txn);
      this.history.commit(txn.zxid);
      server.replay(txn);
      this.#count(txn);
    }
    this.#loads.startup_txns_loaded.add(this.logged.txns);
    this.#loads.startup_txns_load_time.add(clock.nowMs() - restoredMs);
    const tookMs = clock.nowMs() - startedMs;
    this.#loads.dbinittime.add(tookMs);
    const { lastZxid } = this.history;
    this.#host.log.info(`Snapshot loaded in ${Math.round(tookMs)} ms, highest zxid is ${zxidText(lastZxid)}`);
  }

  #tellOfHistory(): void {
    const { currentEpoch, acceptedEpoch } = this;
    this.#host.trace?.({ type: 'HistoryLoaded', zxid: this.history.lastZxid, currentEpoch, acceptedEpoch });
  }

  #count(txn: Txn): void {
    this.logged.txns += 1;
    this.logged.bytes += txn.bytes.length;
  }

  /** History grows by these transactions; durable as `whenDurable` says. */
  append(txns: readonly Txn[]): void {
    for (const txn of txns) this.history.append(txn);
    if (!this.logs) return;
    for (const txn of txns) this.#count(txn);
    this.#queue.add({ append: txns });
  }

  setAcceptedEpoch(epoch: bigint): void {
    this.acceptedEpoch = epoch;
    this.after(() => this.#writeEpoch('accepted', epoch));
  }

  setCurrentEpoch(epoch: bigint): void {
    this.currentEpoch = epoch;
    this.after(() => this.#writeEpoch('current', epoch));
  }

  /** Does this when all that was queued before is durable, and before anything that is queued later. */
  after(work: () => Promise<void>): void {
    this.#queue.add({ work });
  }

  /** Calls back once all that was queued before is durable; in the order of the calls, never within one. */
  whenDurable(callback: () => void): void {
    this.#queue.add({ durable: callback });
  }

  /**
   * Drops all after `zxid` and calls back. If the server had applied some of it, or memory does not reach that far
   * back, memory is discarded and loaded again. Nothing may be appended before the call back. `done(false)`: our log
   * begins after `zxid`.
   */
  truncate(zxid: bigint, server: ReplicatedServer, done: (possible: boolean) => void): void {
    this.after(async () => {
      if (zxid < this.#base) {
        done(false);
        return;
      }
      await this.#stopSaving();
      // Told before it is done: the process may end between the disk's doing and our learning of it.
      this.#host.trace?.({ type: 'LogTruncated', zxid });
      await this.#snapshots.remove((other) => other > zxid);
      await this.#log.truncate(zxid);
      if (this.history.lastCommitted > zxid || zxid < this.history.floor) {
        await this.#loadHistory(server);
        this.#tellOfHistory();
      } else this.history.truncate(zxid);
      done(true);
    });
  }

  /**
   * History becomes what this snapshot holds, which a leader has sent. Whenever a crash comes, the disk holds history
   * of ours, perhaps without its end, or the leader's: no mixture.
   */
  replace(snapshot: Snapshot): void {
    const { zxid } = snapshot;
    this.history.reset(zxid);
    this.after(async () => {
      await this.#stopSaving();
      await this.#log.truncate(zxid);
      assert(
        await this.#snapshots.write(snapshot),
        `the snapshot ${zxidText(zxid)} was discarded before it was written`,
      );
      await this.#log.clear();
      await this.#snapshots.remove((other) => other !== zxid);
      this.#host.trace?.({ type: 'SnapshotStored', zxid });
      this.#base = zxid;
    });
  }

  /** Keeps a snapshot of committed history, and begins a new file of the log. False if one is being written already. */
  saveSnapshot(take: () => Snapshot): boolean {
    if (this.#saving !== undefined || this.#queue.isClosed) return false;
    const saving: Saving = { snapshot: take(), done: undefined };
    this.#saving = saving;
    this.logged = { txns: 0, bytes: 0 };
    this.after(async () => {
      await this.#log.roll();
      // The log behind it is durable now. The rest is done beside the queue: transactions need not wait for it.
      saving.done = this.#snapshots.write(saving.snapshot).then(
        () => {
          this.#saving = undefined;
          this.hasSnapshot = true;
        },
        (error: unknown) => this.#failed(error, SNAPSHOT_FAILED_EXIT_CODE),
      );
    });
    return true;
  }

  /** It may be of history that is about to go. */
  async #stopSaving(): Promise<void> {
    this.#saving?.snapshot.close();
    await this.#saving?.done;
  }

  /** Keeps the newest `retain` snapshots and the log behind the oldest of them. */
  purge(retain: number): void {
    this.after(async () => {
      const { oldest, paths } = await oldFiles(this.#host.disk, this.#snapDir, this.#logDir, retain);
      if (oldest !== undefined && this.#base < oldest) this.#base = oldest;
      for (const path of paths) await this.#host.disk.remove(path);
    });
  }

  /**
   * The greatest zxid of our history up to and with `zxid`; undefined if history does not reach that far back, or a
   * snapshot is quicker than to read it.
   */
  async floor(zxid: bigint): Promise<bigint | undefined> {
    const inMemory = this.history.at(zxid);
    if (inMemory !== undefined) return inMemory;
    await this.#durable();
    return this.#old.floor(zxid, this.#base);
  }

  /**
   * Transactions after `after`, up to and with `through`, as history is now: from memory if that reaches far enough
   * back, else from disk.
   */
  read(after: bigint, through: bigint): AsyncIterable<Txn> | Iterable<Txn> {
    const { floor } = this.history;
    const recent = this.history.after(after > floor ? after : floor)!.filter((txn) => txn.zxid <= through);
    if (after >= floor) return recent;
    return this.#readOld(after, floor < through ? floor : through, recent);
  }

  async *#readOld(after: bigint, through: bigint, recent: readonly Txn[]): AsyncGenerator<Txn, void, void> {
    await this.#durable();
    yield* this.#old.read(after, through, () => this.#base);
    yield* recent;
  }

  #durable(): Promise<void> {
    return new Promise((resolve) => this.whenDurable(resolve));
  }

  /** Waits for the queue, then closes the log; a snapshot on its way is given up. Idempotent. */
  async close(): Promise<void> {
    if (this.#queue.isClosed) return;
    await this.#queue.drained();
    if (this.#queue.isClosed) return;
    this.#queue.close();
    await this.#stopSaving();
    await this.#log.roll();
    await this.#lock.release();
  }

  /** Releases the files and the lock after `onLogFailure`. What was not synced may or may not be on disk. */
  async discard(): Promise<void> {
    await this.#stopSaving();
    await this.#log.roll().catch(() => undefined);
    await this.#lock.release();
  }

  #queueFailed(error: unknown): void {
    if (this.#queue.isClosed) return;
    if (this.onLogFailure === undefined || !hasCode(error, 'DISK_FULL', 'DISK_FAILED')) {
      this.#failed(error, DISK_FAILED_EXIT_CODE);
      return;
    }
    this.#queue.close();
    this.onLogFailure(error);
  }

  #failed(error: unknown, exitCode: number): void {
    if (this.#queue.isClosed) return;
    this.#queue.close();
    this.#host.exit(
      exitCode,
      error instanceof LabError ? error.toString() : `storage failed: ${(error as Error).stack ?? String(error)}`,
    );
  }

  async #writeEpoch(which: 'accepted' | 'current', epoch: bigint): Promise<void> {
    await writeEpoch(this.#host.disk, this.#snapDir, `${which}Epoch`, epoch);
    this.#host.trace?.({ type: 'EpochStored', which, epoch });
  }
}
