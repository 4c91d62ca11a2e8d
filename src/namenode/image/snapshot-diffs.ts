/**
 * Snapshots in an image. There, each inode has a list of differences, one a snapshot; an inode that several directories
 * have (one now, others in snapshots) stands behind references, numbered in INODE_REFERENCE. All of it is made of
 * history.ts's intervals when an image is saved; load-snapshots.ts makes intervals of it again. Mirrors
 * FSImageFormatPBSnapshot.Saver.
 */
import { partitionPoint } from '../../base/partition-point.js';
import type { ImageWriter } from '../../wire/fsimage/container.js';
import type { StringTableBuilder } from '../../wire/fsimage/strings.js';
import {
  INodeReferenceSection_INodeReference,
  INodeSection_INode_Type,
  SnapshotDiffSection_CreatedListEntry,
  SnapshotDiffSection_DiffEntry,
  SnapshotDiffSection_DiffEntry_Type,
  SnapshotDiffSection_DirectoryDiff,
  SnapshotDiffSection_FileDiff,
  SnapshotSection,
  SnapshotSection_Snapshot,
} from '../../wire/hadoop/gen/fsimage.js';
import type { Block } from '../../wire/edits/ops/writable.js';
import { NO_SNAPSHOT, attributesAt, attributesOf, sinceOf } from '../namespace/history.js';
import type { Attributes, History, PastEntry, Version } from '../namespace/history.js';
import { ROOT_INODE_ID, compareNames } from '../namespace/inode.js';
import type { Inode, InodeDirectory, InodeFile } from '../namespace/inode.js';
import type { Namespace } from '../namespace/namespace.js';
import { defaultLimits } from '../namespace/quota.js';
import { blockMessage, directoryMessage, fileMessage } from './inode-messages.js';

/** Snapshot.CURRENT_STATE_ID */
const CURRENT = 0x7ffffffe;

/** References in the order in which other sections name them. */
export class References {
  readonly #messages: INodeReferenceSection_INodeReference[] = [];

  /** A child of the present that snapshots know from elsewhere, too: DstReference. */
  present(child: Inode): number {
    const since = sinceOf(child);
    const dstSnapshotId = since === NO_SNAPSHOT ? CURRENT : since;
    return this.#messages.push({ referredId: BigInt(child.id), dstSnapshotId }) - 1;
  }

  /** WithName */
  past({ inode, name, upTo }: PastEntry): number {
    return this.#messages.push({ referredId: BigInt(inode.id), name: Buffer.from(name), lastSnapshotId: upTo }) - 1;
  }

  save(image: ImageWriter): void {
    for (const message of this.#messages) image.message(INodeReferenceSection_INodeReference, message);
    image.endSection('INODE_REFERENCE');
  }
}

export function isReferred(child: Inode): boolean {
  return (child.extra?.history?.holds.length ?? 0) > 0;
}

export function saveSnapshots(ns: Namespace, image: ImageWriter, strings: StringTableBuilder): void {
  const { counter, count, directories } = ns.snapshots;
  image.message(SnapshotSection, {
    snapshotCounter: counter,
    numSnapshots: count,
    snapshottableDir: [...directories].map(({ id }) => BigInt(id)),
  });
  for (const directory of directories) {
    const snapshots = [...(directory.extra?.history?.snapshots ?? [])];
    for (const { id, name, mtime } of snapshots.sort((a, b) => compareNames(a.name, b.name))) {
      const attributes = { ...(attributesAt(directory, id) ?? attributesOf(directory)), mtime };
      image.message(SnapshotSection_Snapshot, {
        snapshotId: id,
        root: {
          type: INodeSection_INode_Type.DIRECTORY,
          id: BigInt(directory.id),
          name: Buffer.from(name),
          directory: copyOf(directory, attributes, strings),
        },
      });
    }
  }
  image.endSection('SNAPSHOT');
}

function copyOf(
  directory: InodeDirectory,
  attributes: Attributes,
  strings: StringTableBuilder,
): ReturnType<typeof directoryMessage> {
  return directoryMessage(attributes, attributes.quota ?? defaultLimits(directory), strings);
}

export function saveDiffs(
  inodes: Iterable<Inode>,
  image: ImageWriter,
  strings: StringTableBuilder,
  references: References,
): void {
  for (const inode of inodes) {
    const history = inode.extra?.history;
    if (inode.kind === 'directory') {
      if (inode.id === ROOT_INODE_ID || (history !== undefined && hasDiffs(history)))
        saveDirectory(inode, history, image, strings, references);
    } else if (history !== undefined && history.versions.length > 0) saveFile(inode, history, image, strings);
  }
  image.endSection('SNAPSHOT_DIFF');
}

function hasDiffs({ versions, past, snapshots }: History): boolean {
  return versions.length > 0 || past.length > 0 || snapshots !== undefined;
}

function saveFile(file: InodeFile, { versions }: History, image: ImageWriter, strings: StringTableBuilder): void {
  image.message(SnapshotDiffSection_DiffEntry, {
    type: SnapshotDiffSection_DiffEntry_Type.FILEDIFF,
    inodeId: BigInt(file.id),
    numOfDiff: versions.length,
  });
  for (let i = versions.length - 1; i >= 0; i--) {
    const { upTo, length, attributes, blocks, ownBlocks = false } = versions[i]!;
    const later = versions[i + 1]?.blocks ?? file.blocks;
    image.message(SnapshotDiffSection_FileDiff, {
      snapshotId: upTo,
      fileSize: BigInt(length),
      name: attributes === undefined ? undefined : Buffer.from(attributes.name),
      snapshotCopy: attributes === undefined ? undefined : fileMessage(file, attributes, strings),
      // The file's own list goes without saying, as far as it was long.
      blocks: !ownBlocks && beginsWith(later, blocks) ? [] : blocks.map(blockMessage),
    });
  }
}

function beginsWith(blocks: readonly Block[], start: readonly Block[]): boolean {
  return start.length <= blocks.length && start.every(({ blockId }, i) => blocks[i]!.blockId === blockId);
}

interface Diff {
  readonly id: number;
  readonly version: Version | undefined;
  readonly created: string[];
  readonly deleted: PastEntry[];
  childrenSize: number;
}

function saveDirectory(
  directory: InodeDirectory,
  history: History | undefined,
  image: ImageWriter,
  strings: StringTableBuilder,
  references: References,
): void {
  const diffs = history === undefined ? [] : diffsOf(directory, history);
  image.message(SnapshotDiffSection_DiffEntry, {
    type: SnapshotDiffSection_DiffEntry_Type.DIRECTORYDIFF,
    inodeId: BigInt(directory.id),
    numOfDiff: diffs.length,
  });
  for (const { id, version, created, deleted, childrenSize } of diffs.reverse()) {
    const attributes = version?.isRoot === true ? undefined : version?.attributes;
    const message: SnapshotDiffSection_DirectoryDiff = {
      snapshotId: id,
      childrenSize,
      isSnapshotRoot: version?.isRoot === true,
      name: attributes === undefined ? undefined : Buffer.from(attributes.name),
      snapshotCopy: attributes === undefined ? undefined : copyOf(directory, attributes, strings),
      createdListSize: created.length,
      deletedINode: [],
      deletedINodeRef: [],
    };
    for (const entry of deleted.sort((a, b) => compareNames(a.name, b.name))) {
      const { inode } = entry;
      const alone = inode.parent === undefined && inode.extra?.history?.holds.length === 1 && inode.name === entry.name;
      if (alone) message.deletedINode.push(BigInt(inode.id));
      else message.deletedINodeRef.push(references.past(entry));
    }
    image.message(SnapshotDiffSection_DirectoryDiff, message);
    for (const name of created.sort(compareNames))
      image.message(SnapshotDiffSection_CreatedListEntry, { name: Buffer.from(name) });
  }
}

/** Oldest first: what changed in the directory from one snapshot to the next. */
function diffsOf(directory: InodeDirectory, { versions, past }: History): Diff[] {
  const versionOf = new Map(versions.map((version) => [version.upTo, version]));
  const ids = [...new Set([...versionOf.keys(), ...past.map(({ upTo }) => upTo)])].sort((a, b) => a - b);
  const diffs = ids.map((id): Diff => {
    return { id, version: versionOf.get(id), created: [], deleted: [], childrenSize: 0 };
  });
  /** The last snapshot not later than `id`. */
  const indexOf = (id: number): number => partitionPoint(ids, (each) => each <= id) - 1;
  const place = (name: string, since: number, upTo: number): void => {
    const first = indexOf(since);
    if (first >= 0) diffs[first]!.created.push(name);
    // How many come and go; summed up below.
    if (first + 1 < diffs.length) diffs[first + 1]!.childrenSize++;
    const end = indexOf(upTo) + 1;
    if (end < diffs.length) diffs[end]!.childrenSize--;
  };
  for (const child of directory.children()) place(child.name, sinceOf(child), CURRENT);
  for (const entry of past) {
    place(entry.name, entry.since, entry.upTo);
    diffs[indexOf(entry.upTo)]!.deleted.push(entry);
  }
  for (let i = 1; i < diffs.length; i++) diffs[i]!.childrenSize += diffs[i - 1]!.childrenSize;
  return diffs;
}
