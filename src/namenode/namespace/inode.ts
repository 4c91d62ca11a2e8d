/**
 * Inodes: files and directories, linked to their parents. Times are milliseconds since 1970, modes carry the bits
 * 01777. What few of them have is behind `extra`. Mirrors org.apache.hadoop.hdfs.server.namenode.{INodeFile,
 * INodeDirectory}.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import type { Features } from './features.js';
import { policyIn } from './storage-policies.js';

/** INodeId.ROOT_INODE_ID; ids below are reserved, the first inode made is 16386. */
export const ROOT_INODE_ID = 16385;

export const NO_BLOCKS: readonly Block[] = Object.freeze([]);

/** Who writes the file (FileUnderConstructionFeature). */
export interface UnderConstruction {
  clientName: string;
  readonly clientMachine: string;
}

export class InodeFile {
  readonly kind = 'file';
  readonly id: number;
  name: string;
  parent: InodeDirectory | undefined = undefined;
  user: string;
  group: string;
  mode: number;
  mtime: number;
  atime: number;
  replication: number;
  readonly blockSize: number;
  storagePolicyId: number;
  /** Changed by Namespace.setBlocks and its like alone. */
  readonly blocks: readonly Block[] = NO_BLOCKS;
  /** Changed by Namespace.beginWriting and endWriting alone. */
  readonly underConstruction: UnderConstruction | undefined = undefined;
  extra: Features | undefined = undefined;

  constructor(fields: {
    id: number;
    name: string;
    user: string;
    group: string;
    mode: number;
    mtime: number;
    atime: number;
    replication: number;
    blockSize: number;
    storagePolicyId: number;
  }) {
    this.id = fields.id;
    this.name = fields.name;
    this.user = fields.user;
    this.group = fields.group;
    this.mode = fields.mode;
    this.mtime = fields.mtime;
    this.atime = fields.atime;
    this.replication = fields.replication;
    this.blockSize = fields.blockSize;
    this.storagePolicyId = fields.storagePolicyId;
  }

  /** It has an erasure-coding policy. */
  get isStriped(): boolean {
    return (this.extra?.erasureCodingPolicyId ?? 0) !== 0;
  }

  /** Bytes in its blocks; the last one of a file under construction counts as far as it was reported. */
  get length(): number {
    let sum = 0;
    for (const block of this.blocks) sum += block.numBytes;
    return sum;
  }
}

/** Shared, and never added to. */
const NO_CHILDREN = new Map<string, Inode>();

export class InodeDirectory {
  readonly kind = 'directory';
  readonly id: number;
  name: string;
  parent: InodeDirectory | undefined = undefined;
  user: string;
  group: string;
  mode: number;
  mtime: number;
  extra: Features | undefined = undefined;
  /** Most directories of a tree are leaves, and an empty Map is larger than all the rest of one. */
  #children = NO_CHILDREN;
  /** Children by name, made when a listing asks for it. */
  #sorted: Inode[] | undefined = undefined;

  constructor(fields: { id: number; name: string; user: string; group: string; mode: number; mtime: number }) {
    this.id = fields.id;
    this.name = fields.name;
    this.user = fields.user;
    this.group = fields.group;
    this.mode = fields.mode;
    this.mtime = fields.mtime;
  }

  /** 0 until somebody sets it; no reader does, and no image keeps it, as in Hadoop. */
  get atime(): number {
    return this.extra?.accessTime ?? 0;
  }

  /** 0: none of its own. */
  get storagePolicyId(): number {
    return this.extra === undefined ? 0 : policyIn(this.extra.xAttrs);
  }

  get childCount(): number {
    return this.#children.size;
  }

  child(name: string): Inode | undefined {
    return this.#children.get(name);
  }

  addChild(inode: Inode): void {
    if (this.#children === NO_CHILDREN) this.#children = new Map();
    this.#children.set(inode.name, inode);
    inode.parent = this;
    if (this.#sorted !== undefined) this.#sorted.splice(indexAfter(this.#sorted, inode.name), 0, inode);
  }

  removeChild(inode: Inode): void {
    this.#children.delete(inode.name);
    inode.parent = undefined;
    if (this.#sorted !== undefined) {
      const at = indexAfter(this.#sorted, inode.name) - 1;
      if (this.#sorted[at] === inode) this.#sorted.splice(at, 1);
    }
  }

  /** In no particular order. */
  children(): IterableIterator<Inode> {
    return this.#children.values();
  }

  /** In HDFS's order of names. Not to be changed by the caller. */
  sortedChildren(): readonly Inode[] {
    this.#sorted ??= [...this.#children.values()].sort((a, b) => compareNames(a.name, b.name));
    return this.#sorted;
  }
}

export type Inode = InodeFile | InodeDirectory;

/** Index of the first child whose name is greater than `name`. */
export function indexAfter(sorted: readonly Inode[], name: string): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (compareNames(sorted[middle]!.name, name) <= 0) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * HDFS's order of names: UTF-8 bytes as Java's signed bytes, so that whatever is not ASCII comes before what is; among
 * the rest, code points (UTF-16 surrogates stand above U+E000..U+FFFF). An image must have its children in this order:
 * Hadoop searches them by halves. Mirrors DFSUtilClient.compareBytes.
 */
export function compareNames(a: string, b: string): number {
  const end = Math.min(a.length, b.length);
  for (let i = 0; i < end; i++) {
    const x = a.charCodeAt(i);
    const y = b.charCodeAt(i);
    if (x === y) continue;
    if (x < 0x80 !== y < 0x80) return x < 0x80 ? 1 : -1;
    const surrogate = x >= 0xd800 && y >= 0xd800 && x <= 0xdfff !== y <= 0xdfff;
    return x < y === !surrogate ? -1 : 1;
  }
  return a.length - b.length;
}

/** What is in a directory has changed: its time never goes back. */
export function touch(directory: InodeDirectory, timestamp: number): void {
  if (timestamp > directory.mtime) directory.mtime = timestamp;
}

/** What is not within the root was deleted, and only snapshots have it (FSNamesystem.isFileDeleted). */
export function isWithin(inode: Inode, top: Inode): boolean {
  let at: Inode | undefined = inode;
  while (at !== undefined && at !== top) at = at.parent;
  return at === top;
}

/** The absolute path of an inode that is within the root. */
export function pathOf(inode: Inode): string {
  if (inode.parent === undefined) return inode.id === ROOT_INODE_ID ? '/' : inode.name;
  let path = '';
  for (let at: Inode = inode; at.parent !== undefined; at = at.parent) path = `/${at.name}${path}`;
  return path;
}
