/**
 * How far back the log on disk serves learners that lag behind what is in memory. Mirrors, of
 * org.apache.zookeeper.server.ZKDatabase, calculateTxnLogSizeLimit and getProposalsFromTxnLog.
 */
import { LabError, hasCode } from '../../base/errors.js';
import { zxidText } from '../../base/zxid.js';
import type { Txn } from '../contract.js';
import { follows } from './history.js';
import type { Snapshots } from './snapshots.js';
import type { TxnLog } from './txn-log.js';

export class LogForLearners {
  readonly #log: TxnLog;
  readonly #snapshots: Snapshots;
  readonly #snapshotSizeFactor: number;

  /**
   * `snapshotSizeFactor`: a log that is longer than this part of the newest snapshot is not read, since a snapshot is
   * quicker then. 0: of any length; less: never.
   */
  constructor(log: TxnLog, snapshots: Snapshots, snapshotSizeFactor: number) {
    this.#log = log;
    this.#snapshots = snapshots;
    this.#snapshotSizeFactor = snapshotSizeFactor;
  }

  /**
   * The greatest zxid of history up to and with `zxid`, where it is worth reading what follows; `base` is the snapshot
   * from which memory was loaded, or a later one.
   */
  async floor(zxid: bigint, base: bigint): Promise<bigint | undefined> {
    try {
      return await this.#floor(zxid, base);
    } catch (error) {
      // A purge has taken a file between its listing and its reading.
      if (!hasCode(error, 'NOT_FOUND')) throw error;
      return undefined;
    }
  }

  async #floor(zxid: bigint, base: bigint): Promise<bigint | undefined> {
    // Whoever has nothing gets a snapshot.
    if (zxid <= 0n || (await this.#isTooLong(zxid))) return undefined;
    if (zxid < base) return this.#floorBefore(zxid, base);
    const logged = await this.#log.floor(zxid);
    if (logged !== undefined && logged > base) return logged;
    // zkCleanup.sh may have taken away more than we know. Where an epoch begins, only the snapshots tell.
    const first = (await this.#log.files())[0];
    if (first === undefined || first <= base + 1n) return base;
    const isKept = (await this.#snapshots.files()).some(({ zxid: other }) => other === base);
    return isKept && follows(base, first) ? base : undefined;
  }

  /**
   * What follows a zxid that `floor` gave. Throws LabError NOT_FOUND if a purge came between the two, and CORRUPT if
   * the log is damaged.
   */
  async *read(after: bigint, through: bigint, base: () => bigint): AsyncGenerator<Txn, void, void> {
    let last = after;
    const purged = (): LabError => new LabError('NOT_FOUND', `the log no longer has transaction ${zxidText(after)}`);
    try {
      for await (const txn of this.#log.read(after, through)) {
        // Where what a purge has left begins an epoch, no number would tell the learner of the hole.
        if (last === after && txn.zxid !== after + 1n && after !== base() && (await this.#log.floor(after)) !== after)
          throw purged();
        last = txn.zxid;
        yield txn;
      }
    } catch (error) {
      throw hasCode(error, 'CORRUPT') && (await this.floor(after, base())) !== after ? purged() : error;
    }
    // Nor where it has taken all that was asked for, and memory goes on with the next epoch.
    if (last < through) throw purged();
  }

  /**
   * The log goes on behind a snapshot, and its older files stay for a while. Apache's server leaves there what a
   * leader's snapshot has replaced, and where the next epoch follows, no number tells. So they count only where the log
   * has the transaction of every snapshot up to ours.
   */
  async #floorBefore(zxid: bigint, base: bigint): Promise<bigint | undefined> {
    try {
      const logged = await this.#log.floor(zxid);
      if (logged === undefined) return undefined;
      const missing = new Set([base]);
      for (const { zxid: other } of await this.#snapshots.files())
        if (other > logged && other < base) missing.add(other);
      for await (const txn of this.#log.read(logged, base)) missing.delete(txn.zxid);
      return missing.size === 0 ? logged : undefined;
    } catch (error) {
      if (!hasCode(error, 'CORRUPT')) throw error;
      return undefined;
    }
  }

  async #isTooLong(zxid: bigint): Promise<boolean> {
    if (this.#snapshotSizeFactor < 0) return true;
    const limit = Math.floor((await this.#snapshots.newestBytes()) * this.#snapshotSizeFactor);
    return limit > 0 && (await this.#log.bytesFrom(zxid)) > limit;
  }
}
