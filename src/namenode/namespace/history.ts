/**
 * What snapshots still see of an inode that has changed, moved or gone. Snapshots have numbers that grow over the whole
 * namespace, and everything here is an interval of them:
 *
 *     a version   is what every snapshot up to `upTo` sees that no older version answers for
 *     an entry    was in its directory from after snapshot `since` up to snapshot `upTo`
 *     a child     is in its directory since after snapshot `since`
 *
 * `upTo` is always a snapshot that exists and sees it. A renamed inode needs no more than this: its old directory has
 * an entry for it, its new one a child. Only the image knows of references and diffs (image/snapshot-diffs.ts). Mirrors
 * AbstractINodeDiffList, DirectoryWithSnapshotFeature, FileWithSnapshotFeature and INodeReference.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import type { AclEntryProto } from '../../wire/hadoop/gen/acl.js';
import type { XAttrProto } from '../../wire/hadoop/gen/xattr.js';
import { featuresOf } from './features.js';
import type { Inode, InodeDirectory, InodeFile } from './inode.js';
import type { Quota, Usage } from './quota.js';

/** Snapshot.NO_SNAPSHOT_ID; the first snapshot is number 0. */
export const NO_SNAPSHOT = -1;

/** An inode's attributes at some time. */
export interface Attributes {
  readonly name: string;
  readonly user: string;
  readonly group: string;
  readonly mode: number;
  readonly mtime: number;
  readonly atime: number;
  readonly acl?: readonly AclEntryProto[] | undefined;
  readonly xAttrs?: readonly XAttrProto[] | undefined;
  /** A file's. */
  readonly replication?: number;
  readonly storagePolicyId: number;
  /** A directory's. */
  readonly quota?: Quota | undefined;
}

export interface Version {
  upTo: number;
  /** Undefined: those of the next version; only the content is another one. */
  attributes: Attributes | undefined;
  /** A file's blocks then, each as it is today: the last may have grown since. */
  blocks: readonly Block[];
  readonly length: number;
  /** The snapshot `upTo` is of this very directory. */
  isRoot: boolean;
  /** An image told the blocks, though they are the file's own: so does the next. */
  readonly ownBlocks?: boolean;
}

export interface PastEntry {
  readonly directory: InodeDirectory;
  readonly name: string;
  readonly inode: Inode;
  readonly since: number;
  upTo: number;
  /** What quotas count for it here although it lives, or is counted whole, elsewhere. */
  seen?: Usage | undefined;
}

export interface Snapshot {
  readonly id: number;
  name: string;
  /** When it was made, or renamed last. */
  mtime: number;
}

export class History {
  since = NO_SNAPSHOT;
  /** Oldest first. */
  readonly versions: Version[] = [];
  /** Entries, of whatever directory, that stand for this inode. */
  holds: PastEntry[] = [];
  /** A directory's entries that are no longer there, in the order in which they went. */
  past: PastEntry[] = [];
  /** Quotas above do not count it at the moment: what becomes of it is being decided. */
  apart = false;
  /** Of this directory, by id; undefined: it is not snapshottable. */
  snapshots: Snapshot[] | undefined = undefined;

  /** The newest snapshot that sees this inode by a way of its own. */
  get newest(): number {
    let newest = this.snapshots?.[this.snapshots.length - 1]?.id ?? NO_SNAPSHOT;
    for (const { upTo } of this.holds) if (upTo > newest) newest = upTo;
    return newest;
  }
}

export function historyOf(inode: Inode): History {
  const features = featuresOf(inode);
  features.history ??= new History();
  return features.history;
}

export function sinceOf(inode: Inode): number {
  return inode.extra?.history?.since ?? NO_SNAPSHOT;
}

/** The newest snapshot that sees the inode as it is now. */
export function latestSnapshot(inode: Inode): number {
  let latest = NO_SNAPSHOT;
  // What came to its place after a snapshot was taken is not in that.
  let since = NO_SNAPSHOT;
  for (let at: Inode | undefined = inode; at !== undefined; at = at.parent) {
    const history = at.extra?.history;
    if (history === undefined) continue;
    const { newest } = history;
    if (newest > since && newest > latest) latest = newest;
    if (history.since > since) since = history.since;
  }
  return latest;
}

export function attributesOf(inode: Inode): Attributes {
  const { name, user, group, mode, mtime, atime, extra } = inode;
  return {
    name,
    user,
    group,
    mode,
    mtime,
    atime,
    acl: extra?.acl,
    xAttrs: extra?.xAttrs,
    replication: inode.kind === 'file' ? inode.replication : 0,
    storagePolicyId: inode.kind === 'file' ? inode.storagePolicyId : 0,
    quota: extra?.quota?.limits,
  };
}

/** Keeps what the inode is for the snapshot `latest`, unless a version does already. */
export function keepVersion(inode: Inode, latest: number, isRoot = false): void {
  const { versions } = historyOf(inode);
  const last = versions[versions.length - 1];
  if (last !== undefined && last.upTo >= latest) {
    last.attributes ??= attributesOf(inode);
    return;
  }
  const content = inode.kind === 'file' ? contentNow(inode) : NO_CONTENT;
  versions.push({ upTo: latest, attributes: attributesOf(inode), ...content, isRoot });
}

const NO_CONTENT = { blocks: [], length: 0 };

/** A block that is being written counts as far as every NameNode knows it; one without a byte is nobody's yet. */
function contentNow(file: InodeFile): { blocks: readonly Block[]; length: number } {
  const { blocks, length, underConstruction } = file;
  const isEmpty = underConstruction !== undefined && blocks[blocks.length - 1]?.numBytes === 0;
  return { blocks: isEmpty ? blocks.slice(0, -1) : blocks, length };
}

/** As snapshot `id` sees it; undefined: as it is now. */
export function attributesAt(inode: Inode, id: number): Attributes | undefined {
  return inode.extra?.history?.versions.find(({ upTo, attributes }) => upTo >= id && attributes !== undefined)
    ?.attributes;
}

export function contentAt(file: InodeFile, id: number): { blocks: readonly Block[]; length: number } {
  return file.extra?.history?.versions.find(({ upTo }) => upTo >= id) ?? contentNow(file);
}

/** How many replicas its blocks have: as many as the file wants, or any snapshot of it. */
export function blockReplication(file: InodeFile): number {
  let most = file.replication;
  for (const { attributes } of file.extra?.history?.versions ?? [])
    if (attributes?.replication !== undefined && attributes.replication > most) most = attributes.replication;
  return most;
}

/** The entries of a directory as snapshot `id` sees them, in no particular order. */
export function* entriesAt(directory: InodeDirectory, id: number): Generator<{ name: string; inode: Inode }> {
  for (const inode of directory.children()) if (sinceOf(inode) < id) yield { name: inode.name, inode };
  for (const entry of directory.extra?.history?.past ?? []) if (entry.since < id && id <= entry.upTo) yield entry;
}

export function childAt(directory: InodeDirectory, name: string, id: number): Inode | undefined {
  const child = directory.child(name);
  if (child !== undefined && sinceOf(child) < id) return child;
  return directory.extra?.history?.past.find((entry) => entry.name === name && entry.since < id && id <= entry.upTo)
    ?.inode;
}

/** The newest snapshot that sees the inode by an entry. */
export function heldUpTo(inode: Inode): number {
  const holds = inode.extra?.history?.holds;
  if (holds === undefined) return NO_SNAPSHOT;
  let held = NO_SNAPSHOT;
  for (const { upTo } of holds) if (upTo > held) held = upTo;
  return held;
}

/** The entry by which an inode that is nowhere any more counts whole: the one that snapshots saw last. */
export function lastEntryOf(inode: Inode): PastEntry | undefined {
  if (inode.parent !== undefined) return undefined;
  let newest: PastEntry | undefined;
  for (const entry of inode.extra?.history?.holds ?? [])
    if (newest === undefined || entry.upTo > newest.upTo) newest = entry;
  return newest;
}

/** Where an inode is, or was when it was last somewhere. */
export function lastPathOf(inode: Inode): string {
  const directory = containerOf(inode);
  if (directory === undefined) return inode.name;
  const name = lastEntryOf(inode)?.name ?? inode.name;
  return `${containerOf(directory) === undefined ? '' : lastPathOf(directory)}/${name}`;
}

/** Where an inode counts whole in quotas. */
export function containerOf(inode: Inode): InodeDirectory | undefined {
  return inode.parent ?? lastEntryOf(inode)?.directory;
}
