/**
 * What changed below a directory from one snapshot to another, or to now: ClientProtocol.getSnapshotDiffReport and
 * getSnapshotDiffReportListing. Both walk the older tree and look up the same inodes in the newer one. Mirrors
 * DirectorySnapshottableFeature.computeDiff, SnapshotDiffInfo and SnapshotDiffListingInfo.
 */
import { HadoopError } from './errors.js';
import { attributesAt, attributesOf, contentAt, entriesAt, sinceOf } from './history.js';
import type { Attributes } from './history.js';
import { isWithin, compareNames, pathOf } from './inode.js';
import type { Inode, InodeDirectory } from './inode.js';
import type { Namespace } from './namespace.js';
import { lastInode } from './path.js';
import { Access, checkPermission } from './permissions.js';
import type { Caller } from './permissions.js';
import { snapshotPath } from './snapshots.js';

/** Later than every snapshot. */
const NOW = Number.MAX_SAFE_INTEGER;

interface Entry {
  readonly name: string;
  readonly inode: Inode;
  /** Where a renamed one is in the newer tree. */
  readonly target: readonly string[] | undefined;
}

/** A file that changed, or a directory with what came and went. */
interface Change {
  readonly inode: Inode;
  readonly path: readonly string[];
  readonly created: readonly Entry[];
  readonly deleted: readonly Entry[];
}

export interface SnapshotDiff {
  readonly root: string;
  /** False: `from` is the newer one, and everything is told the other way round. */
  readonly fromEarlier: boolean;
  readonly changes: readonly Change[];
}

/** A name that is empty or left out means the present; only for one left out must the caller be able to read that. */
export function snapshotDiff(ns: Namespace, caller: Caller, path: string, from?: string, to?: string): SnapshotDiff {
  const scoped = ns.resolveForRead(caller, path);
  if (ns.limits.permissionsEnabled) {
    for (const name of [from, to]) {
      const resolved = name === undefined ? scoped : ns.resolveForRead(caller, snapshotPath(path, name));
      checkPermission(caller, resolved, { target: Access.read, subtree: Access.read });
    }
  }
  const scope = lastInode(scoped);
  if (scope === undefined) throw new HadoopError('FileNotFoundException', `Directory does not exist: ${scoped.path}`);
  if (scope.kind !== 'directory')
    throw new HadoopError('PathIsNotDirectoryException', `\`${scoped.path}': Is not a directory`);
  const root = rootOf(ns, scope, path);
  const [start, end] = [idOf(root, from), idOf(root, to)];
  // A directory that is younger than a snapshot is told of from the first on that has it.
  const first = root.extra?.history?.snapshots?.find(({ id }) => id > sinceOf(scope))?.id ?? NOW;
  const [earlier, later] = [Math.max(Math.min(start, end), first), Math.max(start, end)];
  const changes: Change[] = [];
  if (earlier < later) collect(scope, scope, [], { earlier, later, changes });
  return { root: start === end ? path : pathOf(root), fromEarlier: start < end, changes };
}

function rootOf(ns: Namespace, scope: InodeDirectory, path: string): InodeDirectory {
  if (scope === ns.root || scope.extra?.history?.snapshots !== undefined) return scope;
  if (!ns.limits.diffBelowSnapshotRoot)
    throw new HadoopError('SnapshotException', `Directory is not a snapshottable directory: ${path}`);
  for (const root of ns.snapshots.directories) if (isWithin(scope, root)) return root;
  throw new HadoopError('SnapshotException', 'Directory is neither snapshottable nor under a snap root!');
}

function idOf(root: InodeDirectory, name = ''): number {
  if (name === '') return NOW;
  const snapshot = root.extra?.history?.snapshots?.find((each) => each.name === name);
  if (snapshot !== undefined) return snapshot.id;
  throw new HadoopError('SnapshotException', `Cannot find the snapshot of directory ${pathOf(root)} with name ${name}`);
}

interface Range {
  readonly earlier: number;
  readonly later: number;
  readonly changes: Change[];
}

function collect(top: InodeDirectory, inode: Inode, path: readonly string[], range: Range): void {
  const { earlier, later, changes } = range;
  if (inode.kind === 'file') {
    if (inode.extra?.history === undefined) return;
    const grown = contentAt(inode, earlier).length !== contentAt(inode, later).length;
    if (grown || differ(inode, earlier, later)) changes.push({ inode, path, created: [], deleted: [] });
    return;
  }
  const before = sorted(inode, earlier);
  const gone = new Set<string>();
  if (inode.extra?.history !== undefined) {
    const after = sorted(inode, later);
    const [known, present] = [byName(before), byName(after)];
    const created = after.filter(({ name, inode: child }) => known.get(name) !== child);
    const deleted = before.filter(({ name, inode: child }) => present.get(name) !== child);
    if (created.length > 0 || deleted.length > 0 || differ(inode, earlier, later)) {
      changes.push({
        inode,
        path,
        created: created.map((each) => ({ ...each, target: placeAt(each.inode, earlier, top) })),
        deleted: deleted.map((each) => ({ ...each, target: placeAt(each.inode, later, top) })),
      });
    }
    for (const { name, inode: child } of deleted) if (placeAt(child, later, top) === undefined) gone.add(name);
  }
  for (const { name, inode: child } of before) if (!gone.has(name)) collect(top, child, [...path, name], range);
}

interface Named {
  readonly name: string;
  readonly inode: Inode;
}

function sorted(directory: InodeDirectory, id: number): Named[] {
  return [...entriesAt(directory, id)].sort((a, b) => compareNames(a.name, b.name));
}

function byName(entries: readonly Named[]): ReadonlyMap<string, Inode> {
  return new Map(entries.map(({ name, inode }) => [name, inode]));
}

/** The path of an inode below `top` as a snapshot sees it; undefined: it is not there. */
function placeAt(inode: Inode, id: number, top: InodeDirectory): readonly string[] | undefined {
  const path: string[] = [];
  for (let at = inode; at !== top;) {
    const held = at.extra?.history?.holds.find(({ since, upTo }) => since < id && id <= upTo);
    const directory = held?.directory ?? (sinceOf(at) < id ? at.parent : undefined);
    if (directory === undefined) return undefined;
    path.unshift(held?.name ?? at.name);
    at = directory;
  }
  return path;
}

/** In what a report calls a modification: not in times. */
function differ(inode: Inode, earlier: number, later: number): boolean {
  const before = attributesAt(inode, earlier) ?? attributesOf(inode);
  const after = attributesAt(inode, later) ?? attributesOf(inode);
  const fields: readonly (keyof Attributes)[] = [
    'user',
    'group',
    'mode',
    'acl',
    'xAttrs',
    'replication',
    'storagePolicyId',
    'quota',
  ];
  return fields.some((field) => !isSame(before[field], after[field]));
}

/** Lists that an image brought are shared by nobody. */
function isSame(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (a instanceof Uint8Array && b instanceof Uint8Array) return Buffer.compare(a, b) === 0;
  const [left, right] = [a, b] as Record<string, unknown>[];
  return [...new Set([...Object.keys(a), ...Object.keys(b)])].every((key) => isSame(left![key], right![key]));
}

export interface ReportEntry {
  /** SnapshotDiffReport.DiffType's labels. */
  readonly label: 'M' | '+' | '-' | 'R';
  readonly path: readonly string[];
  readonly target: readonly string[] | undefined;
}

/** By depth, then by name: each changed directory with what came and went in it. */
export function reportEntries({ changes, fromEarlier }: SnapshotDiff): readonly ReportEntry[] {
  const ordered = [...changes].sort((a, b) => comparePaths(a.path, b.path));
  return ordered.flatMap(({ path, created, deleted }) => {
    const entries: ReportEntry[] = [{ label: 'M', path, target: undefined }];
    for (const { name, target } of created)
      if (target === undefined)
        entries.push({ label: fromEarlier ? '+' : '-', path: [...path, name], target: undefined });
    for (const { name, target } of deleted) {
      const source = [...path, name];
      if (target === undefined) entries.push({ label: fromEarlier ? '-' : '+', path: source, target });
      else if (fromEarlier) entries.push({ label: 'R', path: source, target });
      else entries.push({ label: 'R', path: target, target: source });
    }
    return entries;
  });
}

function comparePaths(a: readonly string[], b: readonly string[]): number {
  if (a.length !== b.length) return a.length - b.length;
  for (let i = 0; i < a.length; i++) {
    const order = compareNames(a[i]!, b[i]!);
    if (order !== 0) return order;
  }
  return 0;
}
