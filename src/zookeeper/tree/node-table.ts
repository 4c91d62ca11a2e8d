/**
 * Where the nodes of a tree are kept: each as a row of numbers (rows.ts) and a record, in the very bytes that a
 * snapshot has of it. There is no object and no string for a node, so the collector has nothing to do for a million of
 * them, a snapshot is written by copying and read by counting. What a record means is in data-node.ts.
 *
 * Record := path ustring, data buffer, acl long, StatPersisted
 */
import { getI32, putI32, putUtf8 } from '../../base/bytes.js';
import { STAT_BYTES } from '../../wire/zookeeper/data/stat.js';
import { NONE, PathIndex, hashOf } from './path-index.js';
import { Column, Rows, type Ring } from './rows.js';

/** What a record has behind the data. */
export const RECORD_TAIL_BYTES = 8 + STAT_BYTES;

/**
 * Records lie one behind the other in a slab. No part of it is used twice: when half of it is dead, the living records
 * move to the newest one.
 */
export interface Slab {
  readonly number: number;
  readonly bytes: Buffer;
  /** Whose records were put here; some have left. */
  readonly rows: number[];
  livingBytes: number;
}

const SLAB_BYTES = 1 << 16;
const NO_SLAB: Slab = { number: 0, bytes: Buffer.alloc(0), rows: [], livingBytes: 0 };
const SIBLINGS: Ring = { next: Column.nextSibling, previous: Column.previousSibling };
const ALL: Ring = { next: Column.next, previous: Column.previous };
/** Where a path that is asked for is spelt out, unless it is very long. */
const spelt = Buffer.allocUnsafeSlow(1 << 12);

export class NodeTable {
  readonly rows = new Rows();
  readonly #index = new PathIndex();
  /** By number. */
  readonly #slabs: Slab[] = [NO_SLAB];
  readonly #freeSlabs: number[] = [];
  readonly #seed: number;
  #newest = NO_SLAB;
  #newestUsed = 0;

  /** `seed`: of the hashes of paths. */
  constructor(seed: number) {
    this.#seed = seed | 0;
  }

  get size(): number {
    return this.#index.size;
  }

  /** Those that hold the row's record, from its `start` to its `end`; good until the table changes. */
  bytesOf(row: number): Buffer {
    return this.#slabOf(row).bytes;
  }

  #slabOf(row: number): Slab {
    return this.#slabs[this.rows.get(row, Column.slab)]!;
  }

  /** The bytes are the table's from here on. */
  addSlab(bytes: Buffer): Slab {
    const slab = { number: this.#freeSlabs.pop() ?? this.#slabs.length, bytes, rows: [], livingBytes: 0 };
    this.#slabs[slab.number] = slab;
    return slab;
  }

  /** Behind the path's length. */
  pathStart(row: number): number {
    return this.rows.get(row, Column.start) + 4;
  }

  /** The length of the data stands behind it. */
  pathEnd(row: number): number {
    const start = this.pathStart(row);
    return start + getI32(this.bytesOf(row), start - 4);
  }

  /** NONE if there is no such node. The root's path is ''. */
  find(path: string): number {
    const bytes = 3 * path.length <= spelt.length ? spelt : Buffer.allocUnsafe(Buffer.byteLength(path));
    return this.findBytes(bytes, 0, putUtf8(bytes, path, 0));
  }

  findBytes(path: Buffer, start: number, end: number): number {
    return this.#lookUp(hashOf(path, start, end, this.#seed), path, start, end);
  }

  #lookUp(hash: number, path: Buffer, start: number, end: number): number {
    for (let passed = 0; ; passed++) {
      const row = this.#index.get(hash, passed);
      if (row === NONE) return NONE;
      const bytes = this.bytesOf(row);
      let own = this.pathStart(row);
      if (this.pathEnd(row) - own !== end - start) continue;
      let at = start;
      while (at < end && path[at] === bytes[own++]) at++;
      if (at === end) return row;
    }
  }

  /** A node that is not there yet; the root's `parent` is NONE. Its ACL and stat are not yet anything. */
  add(parent: number, path: string, data: Buffer | null): number {
    const pathBytes = Buffer.byteLength(path);
    const size = 8 + pathBytes + (data?.length ?? 0) + RECORD_TAIL_BYTES;
    const slab = this.#slabFor(size);
    const start = this.#reserve(slab, size);
    putI32(slab.bytes, pathBytes, start);
    putUtf8(slab.bytes, path, start + 4);
    putData(slab.bytes, start + 4 + pathBytes, data);
    const hash = hashOf(slab.bytes, start + 4, start + 4 + pathBytes, this.#seed);
    return this.#addRow(parent, hash, slab, start, start + size);
  }

  /** The same, of a record that stays where it is. NONE if there is such a node already. */
  addRecord(parent: number, slab: Slab, start: number, end: number): number {
    const pathEnd = start + 4 + getI32(slab.bytes, start);
    const hash = hashOf(slab.bytes, start + 4, pathEnd, this.#seed);
    if (this.#lookUp(hash, slab.bytes, start + 4, pathEnd) !== NONE) return NONE;
    return this.#addRow(parent, hash, slab, start, end);
  }

  #addRow(parent: number, hash: number, slab: Slab, start: number, end: number): number {
    const { rows } = this;
    const row = rows.take();
    this.#settle(row, slab, start, end);
    rows.set(row, Column.digest, -1);
    rows.set(row, Column.parent, parent);
    rows.link(ALL, row, NONE);
    this.#index.add(hash, row);
    if (parent === NONE) return row;
    const siblings = rows.get(parent, Column.childCount);
    if (siblings === 0) rows.set(parent, Column.firstChild, row);
    rows.link(SIBLINGS, row, rows.get(parent, Column.firstChild));
    rows.set(parent, Column.childCount, siblings + 1);
    return row;
  }

  /** It has a parent, and no children. */
  remove(row: number): void {
    const { rows } = this;
    const parent = rows.get(row, Column.parent);
    if (rows.get(parent, Column.firstChild) === row)
      rows.set(parent, Column.firstChild, rows.get(row, Column.nextSibling));
    rows.set(parent, Column.childCount, rows.get(parent, Column.childCount) - 1);
    rows.unlink(SIBLINGS, row);
    rows.unlink(ALL, row);
    this.#index.remove(hashOf(this.bytesOf(row), this.pathStart(row), this.pathEnd(row), this.#seed), row);
    const slab = this.#leave(row);
    rows.giveBack(row);
    this.#tidy(slab);
  }

  setData(row: number, data: Buffer | null): void {
    const { rows } = this;
    const headBytes = this.pathEnd(row) - rows.get(row, Column.start);
    const size = headBytes + 4 + (data?.length ?? 0) + RECORD_TAIL_BYTES;
    if (size !== this.#sizeOf(row)) {
      // First: it may move this very record.
      const slab = this.#slabFor(size);
      const to = this.#reserve(slab, size);
      const [start, end] = [rows.get(row, Column.start), rows.get(row, Column.end)];
      const left = this.#leave(row);
      left.bytes.copy(slab.bytes, to, start, start + headBytes);
      left.bytes.copy(slab.bytes, to + size - RECORD_TAIL_BYTES, end - RECORD_TAIL_BYTES, end);
      this.#settle(row, slab, to, to + size);
      this.#tidy(left);
    }
    putData(this.bytesOf(row), rows.get(row, Column.start) + headBytes, data);
  }

  /** In order of creation. */
  childrenOf(row: number): number[] {
    const children = new Array<number>(this.rows.get(row, Column.childCount));
    for (let i = 0, child = this.rows.get(row, Column.firstChild); i < children.length; i++) {
      children[i] = child;
      child = this.rows.get(child, Column.nextSibling);
    }
    return children;
  }

  /** The row and all below it, parents before their children. */
  subtree(row: number): number[] {
    const all = [row];
    for (const one of all)
      if (this.rows.get(one, Column.childCount) > 0) for (const child of this.childrenOf(one)) all.push(child);
    return all;
  }

  #sizeOf(row: number): number {
    return this.rows.get(row, Column.end) - this.rows.get(row, Column.start);
  }

  /** One that has room; a long record gets its own. */
  #slabFor(size: number): Slab {
    if (size > SLAB_BYTES / 4) return this.addSlab(Buffer.allocUnsafeSlow(size));
    const full = this.#newest;
    if (this.#newestUsed + size <= full.bytes.length) return full;
    this.#newest = this.addSlab(Buffer.allocUnsafeSlow(SLAB_BYTES));
    this.#newestUsed = 0;
    // What it may send over is less than half a slab.
    this.#tidy(full);
    return this.#newest;
  }

  /** Where the record begins. */
  #reserve(slab: Slab, size: number): number {
    if (slab !== this.#newest) return 0;
    this.#newestUsed += size;
    return this.#newestUsed - size;
  }

  #settle(row: number, slab: Slab, start: number, end: number): void {
    this.rows.set(row, Column.slab, slab.number);
    this.rows.set(row, Column.start, start);
    this.rows.set(row, Column.end, end);
    slab.rows.push(row);
    slab.livingBytes += end - start;
  }

  /** The slab in which it was. */
  #leave(row: number): Slab {
    const slab = this.#slabOf(row);
    slab.livingBytes -= this.#sizeOf(row);
    this.rows.set(row, Column.slab, NO_SLAB.number);
    return slab;
  }

  /** Empties a slab that is half dead, and lets go of it. */
  #tidy(slab: Slab): void {
    if (slab === this.#newest || 2 * slab.livingBytes >= slab.bytes.length) return;
    for (const row of slab.rows) {
      if (this.#slabOf(row) !== slab) continue;
      const size = this.#sizeOf(row);
      const start = this.rows.get(row, Column.start);
      const other = this.#slabFor(size);
      const to = this.#reserve(other, size);
      slab.bytes.copy(other.bytes, to, start, start + size);
      this.#settle(row, other, to, to + size);
    }
    this.#slabs[slab.number] = NO_SLAB;
    this.#freeSlabs.push(slab.number);
  }
}

function putData(bytes: Buffer, at: number, data: Buffer | null): void {
  putI32(bytes, data === null ? -1 : data.length, at);
  if (data !== null) bytes.set(data, at + 4);
}
