/**
 * All blocks of the namespace, and which storages hold a replica: numbers in arrays instead of objects, some 60
 * bytes a block, so that millions of them cost neither a garbage collector's time nor a machine's memory. A block is
 * named by its `slot`, which is good until `remove`. Storages are numbers here, too (see data-nodes.ts). Mirrors
 * org.apache.hadoop.hdfs.server.blockmanagement.BlocksMap.
 */
const INLINE = 3;
/** A slot's state bits. */
const USED = 1;
const COMPLETE = 2;
const SAFE = 4;

/**
 * What a block report asks of a slot lies side by side, so that it waits for memory once. Below, where each field is
 * in the array that reads it; in bytes:
 *
 *     id: high 4, low 4 | stamp 8 | size 8 | INLINE storages, each + 1, 2 each | state 2
 */
const RECORD_BYTES = 32;
const highAt = (slot: number): number => slot * 8;
const lowAt = (slot: number): number => slot * 8 + 1;
const stampAt = (slot: number): number => slot * 4 + 1;
const sizeAt = (slot: number): number => slot * 4 + 2;
const replicasAt = (slot: number): number => slot * 16 + 12;
const stateAt = (slot: number): number => replicasAt(slot) + INLINE;

/** What a slot does not tell. */
export const NO_SLOT = -1;

export class BlockMap {
  /** By `#bucketOf` an id: the first slot + 1 of a chain, 0 for none. As many as there is room for slots. */
  #index = new Int32Array(512);
  /** The next slot + 1 of its chain. */
  #next = new Int32Array(512);
  #ints = new Int32Array(new ArrayBuffer(512 * RECORD_BYTES));
  #doubles = new Float64Array(this.#ints.buffer);
  #shorts = new Uint16Array(this.#ints.buffer);
  #file = new Float64Array(512);
  #replication = new Uint16Array(512);
  /** Storages beyond INLINE. */
  #more = new Map<number, number[]>();
  #free: number[] = [];
  #end = 0;
  #count = 0;

  /** Blocks. */
  get count(): number {
    return this.#count;
  }

  /** Every slot is below this. */
  get end(): number {
    return this.#end;
  }

  clear(): void {
    this.#index.fill(0);
    this.#ints.fill(0);
    this.#more.clear();
    this.#free = [];
    this.#end = 0;
    this.#count = 0;
  }

  isUsed(slot: number): boolean {
    return (this.#shorts[stateAt(slot)]! & USED) !== 0;
  }

  /** The slot, or NO_SLOT. */
  find(blockId: bigint): number {
    return this.findHalves(Number(BigInt.asIntN(32, blockId >> 32n)), Number(BigInt.asIntN(32, blockId)));
  }

  /** By the two halves of an id, as reports bring it: no bigint a block. */
  findHalves(high: number, low: number): number {
    let slot = this.#index[this.#bucketOf(high, low)]! - 1;
    while (slot !== NO_SLOT && (this.#ints[lowAt(slot)] !== low || this.#ints[highAt(slot)] !== high))
      slot = this.#next[slot]! - 1;
    return slot;
  }

  /** A block that is not there yet; without replicas, and not complete. */
  add(blockId: bigint): number {
    const slot = this.#free.pop() ?? this.#end++;
    if (slot >= this.#file.length) this.#grow();
    this.#ints[highAt(slot)] = Number(BigInt.asIntN(32, blockId >> 32n));
    this.#ints[lowAt(slot)] = Number(BigInt.asIntN(32, blockId));
    this.#shorts[stateAt(slot)] = USED;
    this.#count++;
    this.#enter(slot);
    return slot;
  }

  remove(slot: number): void {
    let links = this.#index;
    let at = this.#bucketOf(this.#ints[highAt(slot)]!, this.#ints[lowAt(slot)]!);
    while (links[at] !== slot + 1) {
      at = links[at]! - 1;
      links = this.#next;
    }
    links[at] = this.#next[slot]!;
    this.#shorts.fill(0, replicasAt(slot), stateAt(slot) + 1);
    this.#more.delete(slot);
    this.#free.push(slot);
    this.#count--;
  }

  idOf(slot: number): bigint {
    return (BigInt(this.#ints[highAt(slot)]!) << 32n) | BigInt(this.#ints[lowAt(slot)]! >>> 0);
  }

  stampOf(slot: number): number {
    return this.#doubles[stampAt(slot)]!;
  }

  sizeOf(slot: number): number {
    return this.#doubles[sizeAt(slot)]!;
  }

  /** Inode id of the file that has it. */
  fileOf(slot: number): number {
    return this.#file[slot]!;
  }

  /** How many replicas its file wants. */
  replicationOf(slot: number): number {
    return this.#replication[slot]!;
  }

  setReplication(slot: number, replication: number): void {
    this.#replication[slot] = replication;
  }

  describe(slot: number, file: number, stamp: number, size: number): void {
    this.#file[slot] = file;
    this.#doubles[stampAt(slot)] = stamp;
    this.#doubles[sizeAt(slot)] = size;
  }

  isComplete(slot: number): boolean {
    return (this.#shorts[stateAt(slot)]! & COMPLETE) !== 0;
  }

  setComplete(slot: number, complete: boolean): void {
    if (complete) this.#shorts[stateAt(slot)]! |= COMPLETE;
    else this.#shorts[stateAt(slot)]! &= ~COMPLETE;
  }

  /** Enough of its replicas were reported. */
  isSafe(slot: number): boolean {
    return (this.#shorts[stateAt(slot)]! & SAFE) !== 0;
  }

  setSafe(slot: number, safe: boolean): void {
    if (safe) this.#shorts[stateAt(slot)]! |= SAFE;
    else this.#shorts[stateAt(slot)]! &= ~SAFE;
  }

  #inlineCount(slot: number): number {
    let count = 0;
    for (let at = replicasAt(slot); at < stateAt(slot); at++) if (this.#shorts[at] !== 0) count++;
    return count;
  }

  replicaCount(slot: number): number {
    const count = this.#inlineCount(slot);
    return count === INLINE && this.#more.size > 0 ? count + (this.#more.get(slot)?.length ?? 0) : count;
  }

  hasReplica(slot: number, storage: number): boolean {
    for (let at = replicasAt(slot); at < stateAt(slot); at++) if (this.#shorts[at] === storage + 1) return true;
    return this.#more.size > 0 && this.#more.get(slot)?.includes(storage) === true;
  }

  /** Storages that hold it. */
  replicasOf(slot: number): number[] {
    // Of its final length: one that is pushed to has room for seventeen.
    const found = new Array<number>(this.#inlineCount(slot));
    for (let at = replicasAt(slot), i = 0; i < found.length; at++) {
      if (this.#shorts[at] !== 0) found[i++] = this.#shorts[at]! - 1;
    }
    const more = found.length === INLINE && this.#more.size > 0 ? this.#more.get(slot) : undefined;
    return more === undefined ? found : found.concat(more);
  }

  /** The caller has looked: it is not there yet. */
  addReplica(slot: number, storage: number): void {
    for (let at = replicasAt(slot); at < stateAt(slot); at++) {
      if (this.#shorts[at] !== 0) continue;
      this.#shorts[at] = storage + 1;
      return;
    }
    const more = this.#more.get(slot);
    if (more === undefined) this.#more.set(slot, [storage]);
    else more.push(storage);
  }

  /** False if it was not there. */
  removeReplica(slot: number, storage: number): boolean {
    const more = this.#more.get(slot);
    for (let at = replicasAt(slot); at < stateAt(slot); at++) {
      if (this.#shorts[at] !== storage + 1) continue;
      // The places of a slot are full as long as there is more.
      this.#shorts[at] = more === undefined ? 0 : more.pop()! + 1;
      if (more?.length === 0) this.#more.delete(slot);
      return true;
    }
    const at = more?.indexOf(storage) ?? -1;
    if (at < 0) return false;
    more!.splice(at, 1);
    if (more!.length === 0) this.#more.delete(slot);
    return true;
  }

  /**
   * Ids are given one after the other, and reported in about that order: neighbours stay neighbours, in memory that is
   * at hand. What goes round the index again is shifted, for the ids of striped blocks are sixteen apart.
   */
  #bucketOf(high: number, low: number): number {
    const { length } = this.#index;
    return (low + (low >>> (31 - Math.clz32(length))) + Math.imul(high, 0x85ebca6b)) & (length - 1);
  }

  #enter(slot: number): void {
    const at = this.#bucketOf(this.#ints[highAt(slot)]!, this.#ints[lowAt(slot)]!);
    this.#next[slot] = this.#index[at]!;
    this.#index[at] = slot + 1;
  }

  #grow(): void {
    const length = this.#file.length * 2;
    this.#ints = copied(this.#ints, new Int32Array(new ArrayBuffer(length * RECORD_BYTES)));
    this.#doubles = new Float64Array(this.#ints.buffer);
    this.#shorts = new Uint16Array(this.#ints.buffer);
    this.#file = copied(this.#file, new Float64Array(length));
    this.#replication = copied(this.#replication, new Uint16Array(length));
    this.#index = new Int32Array(length);
    this.#next = new Int32Array(length);
    // The slot that is being added is entered by its adder.
    for (let slot = 0; slot < this.#end; slot++) if (this.isUsed(slot)) this.#enter(slot);
  }
}

function copied<Column extends { set(from: ArrayLike<number>): void }>(from: ArrayLike<number>, to: Column): Column {
  to.set(from);
  return to;
}
