/**
 * What DataNodes told a standby of blocks that its edits have yet to bring. The DataNodes tell it once, so it is kept
 * until the edits are there. Mirrors PendingDataNodeMessages.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import type { ReplicaStateProto } from '../../wire/hadoop/gen/hdfs-server.js';
import type { Storage } from './data-node.js';

export interface QueuedReport extends Block {
  readonly storage: Storage;
  readonly state: ReplicaStateProto;
}

export class QueuedReports {
  readonly #byBlock = new Map<bigint, QueuedReport[]>();
  #count = 0;

  get count(): number {
    return this.#count;
  }

  add(storage: Storage, { blockId, numBytes, generationStamp }: Block, state: ReplicaStateProto): void {
    const report = { storage, blockId, numBytes, generationStamp, state };
    const others = this.#byBlock.get(blockId);
    if (others === undefined) {
      this.#byBlock.set(blockId, [report]);
      this.#count++;
      return;
    }
    // The latest word of a storage counts.
    const before = others.findIndex((other) => other.storage === storage && other.state === state);
    if (before >= 0) others.splice(before, 1);
    else this.#count++;
    others.push(report);
  }

  /** The storage has told of a replica as the edits have it: what it said before of an older one is no news. */
  outdate(blockId: bigint, storage: Storage, stamp: number): void {
    this.#keep(blockId, (report) => report.storage !== storage || report.generationStamp > stamp);
  }

  take(blockId: bigint): readonly QueuedReport[] {
    const found = this.#byBlock.get(blockId) ?? [];
    this.drop(blockId);
    return found;
  }

  drop(blockId: bigint): void {
    this.#count -= this.#byBlock.get(blockId)?.length ?? 0;
    this.#byBlock.delete(blockId);
  }

  takeAll(each: (report: QueuedReport) => void): void {
    const all = [...this.#byBlock.values()];
    this.#byBlock.clear();
    this.#count = 0;
    for (const reports of all) for (const report of reports) each(report);
  }

  /** A replica is gone before its block came. */
  dropReplica(blockId: bigint, storage: Storage): void {
    this.#keep(blockId, (report) => report.storage !== storage);
  }

  dropStorages(storages: readonly Storage[]): void {
    if (this.#count === 0) return;
    for (const id of [...this.#byBlock.keys()]) this.#keep(id, (report) => !storages.includes(report.storage));
  }

  #keep(blockId: bigint, wanted: (report: QueuedReport) => boolean): void {
    const reports = this.#byBlock.get(blockId);
    if (reports === undefined) return;
    const kept = reports.filter(wanted);
    this.#count -= reports.length - kept.length;
    if (kept.length === 0) this.#byBlock.delete(blockId);
    else this.#byBlock.set(blockId, kept);
  }
}
