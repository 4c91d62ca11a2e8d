/**
 * All replicas of a DataNode, by pool and block, and what is done to them. Each does one thing after the other
 * (turns.ts); what may be done is decided by replica-rules.ts. Bytes go through BlockWriter and BlockSource. Mirrors
 * FsDatasetImpl.
 */
import type { Host } from '../../host/host.js';
import { StorageTypeProto, type ExtendedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import { blockText } from '../../hdfs-client/blocks/options.js';
import { ioException, outOfSpace, replicaExists, replicaNotFound } from '../refusal.js';
import { copyBytes, truncateReplica } from './block-writer.js';
import { takeOwnFiles } from './pool-upgrade.js';
import { Replica, ReplicaState, type ReplicaUser } from './replica.js';
import { ReplicaFiles } from './replica-files.js';
import * as rules from './replica-rules.js';
import { Trash } from './trash.js';
import { Turns } from './turns.js';
import { lookAt, VolumeChoice } from './volume-choice.js';
import { storageTypeName, type Volume } from './volume.js';

/** Who begins to write, and to what. */
export interface WriteRequest {
  readonly block: ExtendedBlockProto;
  readonly user: ReplicaUser;
  /** What the block may grow to. */
  readonly expectedBytes: number;
}

export interface CreateRequest extends WriteRequest {
  readonly storageType: StorageTypeProto;
}

type Pool = Map<bigint, Replica>;

export class BlockStore {
  readonly #host: Host;
  readonly #pools = new Map<string, Pool>();
  readonly #volumes: Volume[];
  readonly #turns = new Turns();
  readonly #files: ReplicaFiles;
  readonly #choice = new VolumeChoice();
  readonly trash: Trash;

  constructor(host: Host, volumes: readonly Volume[]) {
    this.#host = host;
    this.trash = new Trash(host);
    this.#files = new ReplicaFiles(host);
    this.#volumes = [...volumes];
  }

  get volumes(): readonly Volume[] {
    return this.#volumes;
  }

  // --- what is there

  /** Takes what was found on disk. Of two copies the younger counts, then the longer. */
  addPool(poolId: string, found: readonly Replica[]): void {
    const pool: Pool = this.#pools.get(poolId) ?? new Map<bigint, Replica>();
    this.#pools.set(poolId, pool);
    for (const replica of found) {
      const other = pool.get(replica.blockId);
      const isBetter =
        other === undefined ||
        replica.generationStamp > other.generationStamp ||
        (replica.generationStamp === other.generationStamp && replica.onDisk > other.onDisk);
      if (isBetter) pool.set(replica.blockId, replica);
      const loser = isBetter ? other : replica;
      replica.volume.account(poolId, 0, 1);
      replica.count(replica.onDisk);
      if (loser !== undefined) void this.#forget(loser);
    }
  }

  replicas(poolId: string): Iterable<Replica> {
    return this.#pools.get(poolId)?.values() ?? [];
  }

  get poolIds(): readonly string[] {
    return [...this.#pools.keys()];
  }

  find(poolId: string, blockId: bigint): Replica | undefined {
    return this.#pools.get(poolId)?.get(blockId);
  }

  /** Throws ReplicaNotFoundException. */
  get(block: ExtendedBlockProto): Replica {
    const replica = this.find(block.poolId, block.blockId);
    if (replica === undefined)
      throw replicaNotFound(
        `Replica not found for ${blockText(block)}. The block may have been removed recently by the balancer ` +
          'or by intentionally reducing the replication factor. This condition is usually harmless. To be certain, ' +
          'please check the preceding datanode log messages for signs of a more serious issue.',
      );
    return replica;
  }

  /** No NameNode asks for these any more. Their files stay. */
  closePool(poolId: string): void {
    for (const replica of this.replicas(poolId)) {
      void replica.writer?.stop();
      replica.uncount();
    }
    this.#pools.delete(poolId);
  }

  /** A disk that was put in while this runs. */
  add(volume: Volume): void {
    this.#volumes.push(volume);
  }

  /** A volume that failed or is taken out, with all that lay on it. */
  async drop(volume: Volume): Promise<void> {
    const at = this.#volumes.indexOf(volume);
    if (at < 0) return;
    this.#volumes.splice(at, 1);
    for (const pool of this.#pools.values())
      for (const replica of [...pool.values()])
        if (replica.volume === volume) {
          pool.delete(replica.blockId);
          void replica.writer?.stop();
        }
    await volume.close().catch(() => undefined);
  }

  // --- writing

  /** A new block that a client writes. One of 3.4 may try again under another stamp: what the first try left goes. */
  createRbw(request: CreateRequest): Promise<Replica> {
    return this.#replace(request, ReplicaState.RBW);
  }

  /** A copy of a block, in place of whatever older one is here. */
  createTemporary(request: CreateRequest): Promise<Replica> {
    return this.#replace(request, ReplicaState.TEMPORARY);
  }

  #replace(request: CreateRequest, state: ReplicaState): Promise<Replica> {
    const { block } = request;
    const check = (there: Replica): void => rules.mayReplace(there, block, state === ReplicaState.TEMPORARY);
    return this.withoutWriter(block, check, async (there) => {
      if (there !== undefined) {
        check(there);
        await this.remove(there);
      }
      return this.#create(request, state);
    });
  }

  async #create({ block, user, storageType, expectedBytes }: CreateRequest, state: ReplicaState): Promise<Replica> {
    await lookAt(this.#volumes);
    const pool = this.#pools.get(block.poolId);
    if (pool === undefined) throw ioException(`block pool ${block.poolId} is not found`);
    const replica = new Replica(this.#choice.choose(this.#volumes, storageType, expectedBytes), block, state, 0);
    replica.writer = user;
    replica.reserved = expectedBytes;
    replica.volume.account(block.poolId, 0, 1);
    pool.set(block.blockId, replica);
    return replica;
  }

  append(request: WriteRequest, newStamp: bigint, length: number): Promise<Replica> {
    const { block } = request;
    return this.#turns.take(block, () => {
      const replica = this.get(block);
      rules.mayAppend(replica, block, newStamp, length);
      return this.#goOn(replica, request, newStamp);
    });
  }

  async #goOn(replica: Replica, { user, expectedBytes }: WriteRequest, newStamp: bigint): Promise<Replica> {
    await lookAt([replica.volume]);
    const more = expectedBytes - replica.onDisk;
    if (replica.state === ReplicaState.FINALIZED && replica.volume.available < more)
      throw outOfSpace(`Insufficient space for appending to ${replica}`);
    if (replica.state === ReplicaState.FINALIZED) await takeOwnFiles(this.#host, replica);
    // The NameNode is about to forget the old stamp: a loss of power must not bring that back.
    await this.#files.move(replica, ReplicaState.RBW, newStamp, true);
    replica.reserved = more;
    replica.writer = user;
    return replica;
  }

  /** Goes on with an append whose pipeline broke while it was set up. */
  resumeAppend(request: WriteRequest, newStamp: bigint, length: number): Promise<Replica> {
    const { block } = request;
    return this.withoutWriter(block, undefined, () => {
      const replica = this.get(block);
      rules.mayResume(replica, block, newStamp, length);
      return this.#goOn(replica, request, newStamp);
    });
  }

  /** Goes on with a pipeline that broke: what not every node has is cut off. */
  continueRbw(request: WriteRequest, newStamp: bigint, range: { least: number; most: number }): Promise<Replica> {
    const { block } = request;
    return this.withoutWriter(block, undefined, async () => {
      const replica = this.get(block);
      rules.mayContinue(replica, block, newStamp, range);
      if (replica.onDisk > replica.acknowledged) await truncateReplica(this.#host, replica, replica.acknowledged);
      replica.received = replica.onDisk;
      return this.#goOn(replica, request, newStamp);
    });
  }

  /** Finishes a block whose pipeline broke at its very end. */
  resumeClose(block: ExtendedBlockProto, newStamp: bigint, length: number): Promise<Replica> {
    return this.withoutWriter(block, undefined, async () => {
      const replica = this.get(block);
      rules.mayResume(replica, block, newStamp, length);
      await this.seal(replica, newStamp);
      return replica;
    });
  }

  /** A copy for a pipeline is whole: a client goes on writing to it. */
  convertToRbw(replica: Replica, block: ExtendedBlockProto): Promise<void> {
    return this.#turns.take(block, async () => {
      this.#mustBeHere(replica);
      rules.mayBecomeRbw(replica, block);
      await this.#files.move(replica, ReplicaState.RBW);
      replica.acknowledged = Number(block.numBytes ?? 0n);
    });
  }

  /** `durable`: also its new place outlives a loss of power. */
  finalize(replica: Replica, durable: boolean): Promise<void> {
    return this.#turns.take(replica, async () => {
      this.#mustBeHere(replica);
      await this.#finish(replica, replica.generationStamp, durable);
    });
  }

  /** A copy that did not become whole. */
  discard(replica: Replica): Promise<void> {
    return this.#turns.take(replica, async () => {
      if (this.find(replica.poolId, replica.blockId) === replica) await this.remove(replica);
    });
  }

  /** A finished one of which somebody has cut, deleted or spoilt a file. */
  isDamaged(replica: Replica): Promise<boolean> {
    const isFinished = (): boolean => replica.state === ReplicaState.FINALIZED;
    return this.alone(replica, async () => isFinished() && !(await this.#files.areWhole(replica)));
  }

  /** Nobody does anything else to the block meanwhile. */
  alone<T>(block: { readonly poolId: string; readonly blockId: bigint }, work: () => Promise<T>): Promise<T> {
    return this.#turns.take(block, work);
  }

  /** Somebody else has changed its files. */
  changed(replica: Replica, stamp: bigint, length: number): void {
    replica.generationStamp = stamp;
    replica.received = replica.onDisk = replica.acknowledged = length;
    replica.count(length);
  }

  #mustBeHere(replica: Replica): void {
    if (this.find(replica.poolId, replica.blockId) !== replica)
      throw replicaNotFound(`Replica not found for ${replica.poolId}:${replica.name}`);
  }

  /** Finishes, durably, what a writer has left: the NameNode will go by its length and stamp. By who is `alone`. */
  async seal(replica: Replica, newStamp: bigint): Promise<void> {
    await this.#files.sync(replica);
    await this.#finish(replica, newStamp, true);
  }

  async #finish(replica: Replica, newStamp: bigint, durable = false): Promise<void> {
    await this.#files.move(replica, ReplicaState.FINALIZED, newStamp, durable);
    replica.acknowledged = replica.received = replica.onDisk;
    replica.lastChecksum = undefined;
    replica.reserved = 0;
    replica.count(replica.onDisk);
  }

  // --- deleting

  /** What a NameNode calls superfluous. One of another stamp stays, and is returned. */
  async invalidate(
    poolId: string,
    block: { blockId: bigint; generationStamp: bigint },
  ): Promise<Replica | 'gone' | 'absent'> {
    const found = this.find(poolId, block.blockId);
    if (found === undefined) return 'absent';
    if (found.generationStamp !== block.generationStamp) return found;
    await found.writer?.stop();
    return this.#turns.take(found, async () => {
      const replica = this.find(poolId, block.blockId);
      if (replica === undefined) return 'absent';
      if (replica.generationStamp !== block.generationStamp) return replica;
      await this.remove(replica, this.trash.keeps(poolId));
      return 'gone';
    });
  }

  /** Only by who is `alone` with it. */
  async remove(replica: Replica, toTrash = false): Promise<void> {
    this.#pools.get(replica.poolId)?.delete(replica.blockId);
    await this.#forget(replica, toTrash);
  }

  async #forget(replica: Replica, toTrash = false): Promise<void> {
    replica.uncount();
    await (toTrash ? this.trash.take(replica) : this.#files.remove(replica));
  }

  // --- copying

  /** The first `length` bytes of a finished replica, finished as well, under another id or on another volume. */
  async copy(
    from: Replica,
    volume: Volume,
    block: { readonly blockId: bigint; readonly generationStamp: bigint },
    length: number,
  ): Promise<Replica> {
    const copy = new Replica(volume, { poolId: from.poolId, ...block }, ReplicaState.TEMPORARY, 0);
    volume.account(from.poolId, 0, 1);
    try {
      await copyBytes(this.#host, from, copy, length);
      await this.#finish(copy, copy.generationStamp, true);
    } catch (error) {
      await this.#forget(copy);
      throw error;
    }
    this.#pools.get(from.poolId)!.set(copy.blockId, copy);
    return copy;
  }

  /** To a volume of another type. Mirrors moveBlockAcrossStorage. */
  moveAcross(block: ExtendedBlockProto, type: StorageTypeProto): Promise<Replica> {
    return this.#turns.take(block, async () => {
      const replica = this.get(block);
      if (replica.state !== ReplicaState.FINALIZED)
        throw replicaNotFound(`Cannot append to an unfinalized replica ${blockText(block)}`);
      if (replica.volume.type === type)
        throw replicaExists(`Replica ${replica} already exists on storage ${storageTypeName(type)}`);
      const moved = await this.copy(
        replica,
        this.#choice.choose(this.#volumes, type, replica.onDisk),
        replica,
        replica.onDisk,
      );
      await this.#forget(replica);
      return moved;
    });
  }

  // --- one thing after the other

  /** Stops whoever writes to the block, then does `work`. `check` says beforehand whether that one is to be stopped. */
  async withoutWriter<T>(
    block: ExtendedBlockProto,
    check: ((replica: Replica) => void) | undefined,
    work: (replica: Replica | undefined) => Promise<T>,
  ): Promise<T> {
    for (;;) {
      const replica = this.find(block.poolId, block.blockId);
      if (replica !== undefined) check?.(replica);
      await replica?.writer?.stop();
      const done = await this.#turns.take(block, async () => {
        const now = this.find(block.poolId, block.blockId);
        return now?.writer === undefined ? { result: await work(now) } : undefined;
      });
      if (done !== undefined) return done.result;
    }
  }
}
