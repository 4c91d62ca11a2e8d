/**
 * Sessions and tree as bytes, piece by piece: the body of a snapshot file and what follows a SNAP packet. Mirrors
 * SerializeUtils.serializeSnapshot and DataTree.serialize. What a file has around it (header, checksum, digest) is not
 * here, nor is the signature after a SNAP.
 *
 * snapshot := count int, (session long, timeOut int)*, AclCache, (path ustring, node)*, "/" ustring
 * AclCache := count int, (id long, acls vector<ACL>)*;  node := data buffer, acl long, StatPersisted; parents before
 * children
 *
 * The tree changes while it is written, and yet the snapshot holds it as it was in one moment: a node that is about to
 * change and has not had its turn is written first. (Apache's are fuzzy: the log is played over whatever got in. What
 * reads theirs reads ours.)
 */
import { ByteReader, ByteWriter } from '../../base/bytes.js';
import { LabError } from '../../base/errors.js';
import { readVectorLength, writeUstring } from '../../wire/jute/jute.js';
import type { Snapshot, SnapshotSink } from '../contract.js';
import { DataNode } from './data-node.js';
import type { DataTree } from './data-tree.js';
import { RECORD_TAIL_BYTES, type NodeTable, type Slab } from './node-table.js';
import { NONE } from './path-index.js';
import { Column } from './rows.js';

const SLASH = 0x2f;

export class SnapshotWriter implements Snapshot {
  readonly zxid: bigint;
  readonly digest: bigint | undefined;
  readonly #tree: DataTree;
  readonly #table: NodeTable;
  /** By row, 0 where the node is still to be written. Rows beyond it are of later nodes. */
  readonly #isDone: Uint8Array;
  /** So many nodes are still to be written. */
  #left: number;
  /** Whose turn it is: in order of creation, and so parents before their children. */
  #row: number;
  /** What the next piece begins with. */
  readonly #ahead = new ByteWriter();
  #state: 'open' | 'complete' | 'lost' = 'open';

  /** `sessions`: id -> time-out in milliseconds. */
  constructor(tree: DataTree, sessions: ReadonlyMap<bigint, number>, zxid: bigint, { digestEnabled = true } = {}) {
    this.#tree = tree;
    this.#table = tree.table;
    this.zxid = zxid;
    this.digest = digestEnabled ? BigInt(tree.digest) : undefined;
    this.#isDone = new Uint8Array(tree.table.rows.limit);
    this.#left = tree.table.size;
    this.#row = tree.table.rows.get(NONE, Column.next);
    this.#ahead.i32(sessions.size);
    for (const [session, timeoutMs] of sessions) this.#ahead.i64(session).i32(timeoutMs);
    tree.acls.write(this.#ahead);
    tree.snapshots.add(this);
  }

  get isLost(): boolean {
    return this.#state === 'lost';
  }

  take(bytes: number, room?: Buffer): Buffer | undefined {
    if (this.#state !== 'open') return undefined;
    const out = new ByteWriter(room).bytes(this.#ahead.take());
    while (this.#left > 0 && out.length < bytes) out.bytes(this.#nextRun(bytes - out.length));
    if (this.#left === 0) {
      writeUstring(out, '/');
      this.#end('complete');
    }
    return out.take();
  }

  /** The nodes whose turn it is, as far as their records lie one behind the other, until they are so many bytes. */
  #nextRun(enough: number): Buffer {
    const table = this.#table;
    const { rows } = table;
    let row = this.#row;
    while (this.#isDone[row] !== 0) row = rows.get(row, Column.next);
    const bytes = table.bytesOf(row);
    const start = rows.get(row, Column.start);
    let end = start;
    while (
      end - start < enough &&
      this.#isDone[row] === 0 &&
      table.bytesOf(row) === bytes &&
      rows.get(row, Column.start) === end
    ) {
      end = rows.get(row, Column.end);
      this.#isDone[row] = 1;
      this.#left--;
      row = rows.get(row, Column.next);
    }
    this.#row = row;
    return bytes.subarray(start, end);
  }

  close(): void {
    if (this.#state === 'open') this.#end('lost');
  }

  #end(state: 'complete' | 'lost'): void {
    this.#state = state;
    this.#tree.snapshots.delete(this);
  }

  /** A new node, which is not in it. Its row may be one that was free at the beginning. */
  created(row: number): void {
    if (row < this.#isDone.length) this.#isDone[row] = 1;
  }

  /** The tree is about to change this node, or to drop it. */
  changing(row: number): void {
    const { rows } = this.#table;
    if (row === this.#row) this.#row = rows.get(row, Column.next);
    const due: number[] = [];
    for (let one = row; one !== NONE && this.#isDone[one] === 0; one = rows.get(one, Column.parent)) due.push(one);
    // Parents before their children.
    for (const one of due.reverse()) {
      this.#isDone[one] = 1;
      this.#left--;
      this.#ahead.bytes(this.#table.bytesOf(one).subarray(rows.get(one, Column.start), rows.get(one, Column.end)));
    }
  }
}

/** Fills a tree anew. After anything that is thrown (LabError MALFORMED) it is as at zxid 0. */
export class SnapshotReader implements SnapshotSink {
  readonly #tree: DataTree;
  readonly #restored: (sessions: Map<bigint, number>) => void;
  readonly #longestBytes: number;
  #sessions: Map<bigint, number> | undefined;

  /** `longestBytes`: longer data is not taken (`jute.maxbuffer`). */
  constructor(tree: DataTree, restored: (sessions: Map<bigint, number>) => void, longestBytes: number) {
    this.#longestBytes = longestBytes;
    this.#tree = tree;
    this.#restored = restored;
    tree.empty();
  }

  push(records: Uint8Array): void {
    this.#orEmpty(() => {
      // The nodes keep these bytes, and change them.
      const slab = this.#tree.table.addSlab(Buffer.from(records));
      const r = new ByteReader(slab.bytes);
      this.#sessions ??= this.#readHead(r);
      while (r.remaining > 0 && this.#readNode(r, slab));
    });
  }

  /** False at the end. No string is made of its path, unless something is wrong with it. */
  #readNode(r: ByteReader, slab: Slab): boolean {
    const { bytes } = slab;
    const { table } = this.#tree;
    const start = r.position;
    const pathBytes = r.i32();
    const path = r.position;
    // null is as good as nothing.
    if (pathBytes === -1) bytes.writeInt32BE(0, start);
    else r.skip(pathBytes);
    const pathEnd = r.position;
    if (pathBytes === 1 && bytes[path] === SLASH) return false;
    const length = r.i32();
    r.skip(Math.max(0, length) + RECORD_TAIL_BYTES);
    let plain = path;
    while (plain < pathEnd && bytes[plain]! < 0x80) plain++;
    const isAscii = plain === pathEnd;
    let slash = pathEnd - 1;
    while (slash >= path && bytes[slash] !== SLASH) slash--;
    const parent = slash < path ? NONE : table.findBytes(bytes, path, slash);
    let wrong: string | undefined;
    if (length > this.#longestBytes) wrong = `has ${length} bytes, jute.maxbuffer allows ${this.#longestBytes}`;
    else if (!isAscii && !isUtf8(bytes.subarray(path, pathEnd))) wrong = 'is not UTF-8';
    else if (parent === NONE && pathEnd > path) wrong = 'has no parent';
    const row = wrong === undefined ? table.addRecord(parent, slab, start, r.position) : NONE;
    if (row === NONE) throw malformed(`${bytes.toString('utf8', path, pathEnd)} ${wrong ?? 'is there twice'}`);
    const node = new DataNode(table, row);
    this.#tree.restored(node, isAscii ? pathEnd - path : node.path.length);
    return true;
  }

  #readHead(r: ByteReader): Map<bigint, number> {
    const sessions = new Map<bigint, number>();
    const count = readVectorLength(r, 12);
    for (let i = 0; i < count; i++) sessions.set(r.i64(), r.i32());
    this.#tree.acls.read(r);
    return sessions;
  }

  end(): void {
    this.#orEmpty(() => {
      if (this.#tree.table.size === 0) throw malformed('there is no root');
      this.#tree.acls.purgeUnused();
      this.#tree.quotas.restore();
    });
    this.#restored(this.#sessions!);
  }

  #orEmpty(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.#tree.clear();
      if (error instanceof LabError) throw error;
      throw new LabError('MALFORMED', 'malformed snapshot', { cause: error });
    }
  }
}

const malformed = (what: string): LabError => new LabError('MALFORMED', `malformed snapshot: ${what}`);

/** Else nobody could ask for it by the name that its parent tells. */
const isUtf8 = (path: Buffer): boolean => Buffer.from(path.toString()).equals(path);
