/**
 * Snapshots: ClientProtocol.{allowSnapshot, disallowSnapshot, createSnapshot, deleteSnapshot, renameSnapshot,
 * getSnapshottableDirListing}. Making one costs nothing: from then on, changes below the directory keep what was there
 * (history.ts). Mirrors SnapshotManager, DirectorySnapshottableFeature and FSDirSnapshotOp.
 */
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { ownedInode } from './attributes.js';
import { HadoopError, invalidPath } from './errors.js';
import { NO_SNAPSHOT, historyOf, keepVersion } from './history.js';
import type { Snapshot } from './history.js';
import { isWithin, compareNames, pathOf, touch } from './inode.js';
import type { Inode, InodeDirectory } from './inode.js';
import { verifyComponentLength, verifyName } from './name-limits.js';
import { outsideSnapshots } from './namespace.js';
import type { Applied, Namespace } from './namespace.js';
import { isReserved, lastInode } from './path.js';
import { checkSuperUser } from './permissions.js';
import type { Caller } from './permissions.js';
import { dropSnapshot } from './reclaim.js';

/** DirectorySnapshottableFeature.SNAPSHOT_QUOTA_DEFAULT */
export const SNAPSHOT_QUOTA = 1 << 16;

function refused(what: string): HadoopError {
  return new HadoopError('SnapshotException', what);
}

function directoryAt(inode: Inode | undefined, path: string): InodeDirectory {
  if (inode === undefined) throw new HadoopError('FileNotFoundException', `Directory does not exist: ${path}`);
  if (inode.kind !== 'directory')
    throw new HadoopError('PathIsNotDirectoryException', `\`${path}': Is not a directory`);
  return inode;
}

function snapshotsOf(directory: InodeDirectory, path: string): Snapshot[] {
  const snapshots = directory.extra?.history?.snapshots;
  if (snapshots !== undefined) return snapshots;
  // The root is snapshottable by nature.
  if (directory.parent === undefined) return [];
  throw refused(`Directory is not a snapshottable directory: ${path}`);
}

function rootToBe(ns: Namespace, caller: Caller, path: string): InodeDirectory {
  // What `/.reserved` stands for is not looked up here.
  if (isReserved(path)) return directoryAt(undefined, path);
  return directoryAt(lastInode(outsideSnapshots(ns.resolveForRead(caller, path, true))), path);
}

export function allowSnapshot(ns: Namespace, caller: Caller, path: string): Applied<true> {
  if (ns.limits.permissionsEnabled) checkSuperUser(caller);
  const directory = rootToBe(ns, caller, path);
  for (const other of [...ns.snapshots.directories].sort((a, b) => a.id - b.id)) {
    const nested = 'Nested snapshottable directories not allowed: path=';
    if (other === directory) continue;
    // Hadoop calls the two by each other's name.
    if (isWithin(other, directory))
      throw refused(`${nested}${path}, the subdirectory ${pathOf(other)} is already a snapshottable directory.`);
    if (isWithin(directory, other))
      throw refused(`${nested}${path}, the ancestor ${pathOf(other)} is already a snapshottable directory.`);
  }
  applyAllow(ns, directory);
  ns.log({ type: 'OP_ALLOW_SNAPSHOT', snapshotRoot: path });
  return ns.applied(true);
}

/** The change itself, live or from the log. */
export function applyAllow(ns: Namespace, inode: Inode): void {
  const directory = directoryAt(inode, pathOf(inode));
  historyOf(directory).snapshots ??= [];
  ns.snapshots.directories.add(directory);
}

export function disallowSnapshot(ns: Namespace, caller: Caller, path: string): Applied<true> {
  if (ns.limits.permissionsEnabled) checkSuperUser(caller);
  const directory = rootToBe(ns, caller, path);
  if ((directory.extra?.history?.snapshots?.length ?? 0) > 0) {
    throw refused(`The directory ${path} has snapshot(s). Please redo the operation after removing all the snapshots.`);
  }
  applyDisallow(ns, directory);
  ns.log({ type: 'OP_DISALLOW_SNAPSHOT', snapshotRoot: path });
  return ns.applied(true);
}

/** The change itself, live or from the log. */
export function applyDisallow(ns: Namespace, inode: Inode): void {
  if (inode.extra?.history !== undefined) inode.extra.history.snapshots = undefined;
  ns.snapshots.directories.delete(inode as InodeDirectory);
}

function ownedDirectory(ns: Namespace, caller: Caller, path: string): InodeDirectory {
  const { inode, resolved } = ownedInode(ns, caller, path);
  return directoryAt(inode, resolved.path);
}

/** `s20260102-030405.006`, as Snapshot.generateDefaultSnapshotName; in UTC. */
function defaultName(wallMs: number): string {
  const [date, time] = new Date(wallMs).toISOString().slice(0, -1).split('T');
  return `s${date!.replaceAll('-', '')}-${time!.replaceAll(':', '')}`;
}

const RESERVED = ['.snapshot', '.reserved'];

function verifySnapshotName(ns: Namespace, directory: Inode, name: string, path: string): void {
  if (name.includes('/')) throw new HadoopError('HadoopIllegalArgumentException', 'Snapshot name cannot contain "/"');
  verifyName(ns, directory, name);
  verifyComponentLength(ns, name, path);
}

export function snapshotPath(root: string, name: string): string {
  return `${root.replace(/\/+$/, '')}/.snapshot/${name}`;
}

/** Answers with the snapshot's path. `name` empty: by the time of day. */
export function createSnapshot(
  ns: Namespace,
  caller: Caller,
  path: string,
  name: string,
  rpcIds: RpcIds,
): Applied<string> {
  const { inode, resolved } = ownedInode(ns, caller, path);
  const mtime = ns.clock.wallMs();
  const snapshotName = name === '' ? defaultName(mtime) : name;
  // A new name may be more than this lets pass: Hadoop looks at it here alone.
  if (/^\.{1,2}$|[:/]/.test(name) || RESERVED.includes(name)) throw invalidPath(`Invalid snapshot name: ${name}`);
  verifySnapshotName(ns, inode, snapshotName, path);
  const directory = directoryAt(inode, resolved.path);
  const snapshots = snapshotsOf(directory, resolved.path);
  // The root has room for none until somebody allows it.
  const quota = ns.snapshots.directories.has(directory) ? SNAPSHOT_QUOTA : 0;
  const max = Math.min(quota, ns.limits.maxSnapshots);
  if (snapshots.length >= max) {
    const limit = ns.limits.maxSnapshots < quota ? 'max snapshot limit' : 'snapshot quota';
    throw refused(
      `Failed to add snapshot: there are already ${snapshots.length} snapshot(s) and the ${limit} is ${max}`,
    );
  }
  applyCreate(ns, directory, snapshotName, mtime);
  ns.log({ type: 'OP_CREATE_SNAPSHOT', snapshotRoot: path, snapshotName, mtime, rpcIds });
  const created = snapshotPath(path, snapshotName);
  ns.remember(rpcIds, created);
  return ns.applied(created);
}

/** The change itself, live or from the log. */
export function applyCreate(ns: Namespace, inode: Inode, name: string, mtime: number): void {
  const directory = directoryAt(inode, pathOf(inode));
  const snapshots = snapshotsOf(directory, pathOf(inode));
  if (snapshots.some((each) => each.name === name))
    throw refused(`Failed to add snapshot: there is already a snapshot with the same name "${name}".`);
  const id = ns.snapshots.counter++;
  ns.snapshots.count++;
  snapshots.push({ id, name, mtime });
  keepVersion(directory, id, true);
  touch(directory, mtime);
  if (!ns.limits.snapshotsCaptureOpenFiles) return;
  for (const fileId of ns.leases.files()) {
    const file = ns.inode(fileId);
    if (file !== undefined && isWithin(file, directory)) ns.recordModification(file);
  }
}

export function deleteSnapshot(
  ns: Namespace,
  caller: Caller,
  path: string,
  snapshotName: string,
  rpcIds: RpcIds,
): Applied<true> {
  const directory = ownedDirectory(ns, caller, path);
  const mtime = ns.clock.wallMs();
  applyDelete(ns, directory, snapshotName, mtime);
  ns.log({ type: 'OP_DELETE_SNAPSHOT', snapshotRoot: path, snapshotName, mtime, rpcIds });
  ns.remember(rpcIds, undefined);
  return ns.applied(true);
}

/** The change itself, live or from the log: what only this snapshot saw is gone for good. */
export function applyDelete(ns: Namespace, inode: Inode, name: string, mtime: number): void {
  const path = pathOf(inode);
  const directory = directoryAt(inode, path);
  const snapshots = snapshotsOf(directory, path);
  const at = snapshots.findIndex((each) => each.name === name);
  if (at < 0) throw refused(`Cannot delete snapshot ${name} from path ${path}: the snapshot does not exist.`);
  const [gone] = snapshots.splice(at, 1);
  dropSnapshot(ns, directory, gone!.id, snapshots[at - 1]?.id ?? NO_SNAPSHOT);
  ns.snapshots.count--;
  touch(directory, mtime);
}

export function renameSnapshot(
  ns: Namespace,
  caller: Caller,
  path: string,
  snapshotOldName: string,
  snapshotNewName: string,
  rpcIds: RpcIds,
): Applied<true> {
  const { inode, resolved } = ownedInode(ns, caller, path);
  verifySnapshotName(ns, inode, snapshotNewName, path);
  const directory = directoryAt(inode, resolved.path);
  const mtime = ns.clock.wallMs();
  applyRenameSnapshot(directory, snapshotOldName, snapshotNewName, mtime);
  ns.log({ type: 'OP_RENAME_SNAPSHOT', snapshotRoot: path, snapshotOldName, snapshotNewName, mtime, rpcIds });
  ns.remember(rpcIds, undefined);
  return ns.applied(true);
}

/** The change itself, live or from the log. */
export function applyRenameSnapshot(inode: Inode, from: string, to: string, mtime: number): void {
  const path = pathOf(inode);
  const snapshots = snapshotsOf(directoryAt(inode, path), path);
  const snapshot = snapshots.find((each) => each.name === from);
  if (snapshot === undefined) throw refused(`The snapshot ${from} does not exist for directory ${path}`);
  if (from === to) return;
  if (snapshots.some((each) => each.name === to))
    throw refused(`The snapshot ${to} already exists for directory ${path}`);
  snapshot.name = to;
  snapshot.mtime = mtime;
}

export interface SnapshottableDirectory {
  readonly directory: InodeDirectory;
  readonly snapshotCount: number;
  readonly snapshotQuota: number;
  readonly parentPath: string;
}

/** All for the superuser, his own for everybody else; by the paths of their parents, then by name. */
export function snapshottableDirectories(ns: Namespace, caller: Caller): readonly SnapshottableDirectory[] {
  return [...ns.snapshots.directories]
    .filter((directory) => caller.isSuperUser || directory.user === caller.user)
    .map((directory) => ({
      directory,
      snapshotCount: directory.extra?.history?.snapshots?.length ?? 0,
      snapshotQuota: SNAPSHOT_QUOTA,
      parentPath: directory.parent === undefined ? '' : pathOf(directory.parent),
    }))
    .sort((a, b) => compareNames(a.parentPath, b.parentPath) || compareNames(a.directory.name, b.directory.name));
}
