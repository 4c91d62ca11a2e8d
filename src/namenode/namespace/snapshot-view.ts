/**
 * Inodes as a snapshot sees them, for readers: they look like any others and are made when a path asks for them.
 * Whatever would change one is refused before (Namespace.resolve). Mirrors Snapshot.Root and INode.getSnapshotINode.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import { Features } from './features.js';
import { attributesAt, attributesOf, childAt, contentAt, entriesAt } from './history.js';
import type { Snapshot } from './history.js';
import { InodeDirectory, InodeFile, compareNames } from './inode.js';
import type { Inode } from './inode.js';

/** `dir/.snapshot`: no inode, and everybody may pass. */
class DotSnapshot extends InodeDirectory {
  readonly #of: InodeDirectory;

  constructor(of: InodeDirectory) {
    super({ id: 0, name: '.snapshot', user: '', group: '', mode: 0o777, mtime: 0 });
    this.#of = of;
    this.parent = of;
  }

  get #snapshots(): readonly Snapshot[] {
    return this.#of.extra?.history?.snapshots ?? [];
  }

  override get childCount(): number {
    return this.#snapshots.length;
  }

  override child(name: string): Inode | undefined {
    const snapshot = this.#snapshots.find((each) => each.name === name);
    if (snapshot === undefined) return undefined;
    const root = viewAt(this.#of, snapshot.id, name, this);
    root.mtime = snapshot.mtime;
    return root;
  }

  override *children(): IterableIterator<Inode> {
    for (const { name } of this.#snapshots) yield this.child(name)!;
  }

  override sortedChildren(): readonly Inode[] {
    return [...this.children()].sort((a, b) => compareNames(a.name, b.name));
  }
}

class DirectoryAt extends InodeDirectory {
  readonly #now: InodeDirectory;
  readonly #snapshot: number;

  constructor(now: InodeDirectory, snapshot: number, fields: ConstructorParameters<typeof InodeDirectory>[0]) {
    super(fields);
    this.#now = now;
    this.#snapshot = snapshot;
  }

  override get storagePolicyId(): number {
    return this.#now.storagePolicyId;
  }

  override get childCount(): number {
    let count = 0;
    for (const _entry of entriesAt(this.#now, this.#snapshot)) count++;
    return count;
  }

  override child(name: string): Inode | undefined {
    const child = childAt(this.#now, name, this.#snapshot);
    return child === undefined ? undefined : viewAt(child, this.#snapshot, name, this);
  }

  override *children(): IterableIterator<Inode> {
    for (const { name, inode } of entriesAt(this.#now, this.#snapshot)) yield viewAt(inode, this.#snapshot, name, this);
  }

  override sortedChildren(): readonly Inode[] {
    return [...this.children()].sort((a, b) => compareNames(a.name, b.name));
  }
}

/** The root has the directory always, others while they are snapshottable. */
export function dotSnapshot(directory: InodeDirectory): InodeDirectory | undefined {
  const snapshottable = directory.parent === undefined || directory.extra?.history?.snapshots !== undefined;
  return snapshottable ? new DotSnapshot(directory) : undefined;
}

function viewAt(inode: Inode, snapshot: number, name: string, parent: InodeDirectory): Inode {
  const attributes = attributesAt(inode, snapshot) ?? attributesOf(inode);
  // Its storage policy is that of today.
  const fields = { ...attributes, id: inode.id, name, storagePolicyId: inode.storagePolicyId };
  const view =
    inode.kind === 'directory'
      ? new DirectoryAt(inode, snapshot, fields)
      : new InodeFile({ ...fields, replication: attributes.replication ?? 1, blockSize: inode.blockSize });
  view.parent = parent;
  if (attributes.acl !== undefined || attributes.xAttrs !== undefined || inode.extra !== undefined) {
    view.extra = new Features();
    view.extra.acl = attributes.acl;
    view.extra.xAttrs = attributes.xAttrs;
    view.extra.erasureCodingPolicyId = inode.extra?.erasureCodingPolicyId ?? 0;
  }
  if (view.kind === 'file' && inode.kind === 'file')
    (view as { blocks: readonly Block[] }).blocks = blocksAt(inode, snapshot);
  return view;
}

/** As far as the file was long then. */
function blocksAt(file: InodeFile, snapshot: number): readonly Block[] {
  const { blocks, length } = contentAt(file, snapshot);
  if (blocks === file.blocks && length === file.length) return blocks;
  const then: Block[] = [];
  let left = length;
  for (const block of blocks) {
    if (left <= 0) break;
    const numBytes = Math.min(block.numBytes, left);
    then.push({ ...block, numBytes });
    left -= numBytes;
  }
  return then;
}
