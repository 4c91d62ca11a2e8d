/** ClientProtocol.delete. Mirrors org.apache.hadoop.hdfs.server.namenode.FSDirDeleteOp. */
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { HadoopError, invalidPath } from './errors.js';
import { checkGuarded } from './guarded.js';
import { isWithin, compareNames, pathOf, touch } from './inode.js';
import type { Inode } from './inode.js';
import type { Applied, Namespace } from './namespace.js';
import { isExactReserved, lastInode } from './path.js';
import { Access, checkPermission } from './permissions.js';
import type { Caller } from './permissions.js';

/** False if there is nothing to delete, or for the root. */
export function deletePath(
  ns: Namespace,
  caller: Caller,
  path: string,
  recursive: boolean,
  rpcIds: RpcIds,
): Applied<boolean> {
  if (isExactReserved(path)) throw invalidPath(path);
  const resolved = ns.resolve(caller, path);
  if (ns.limits.permissionsEnabled) {
    checkPermission(caller, resolved, { parent: Access.write, subtree: Access.all, ignoreEmptyDirectories: true });
  }
  const inode = lastInode(resolved);
  if (inode?.kind === 'directory' && inode.childCount > 0 && !recursive) {
    throw new HadoopError(
      'PathIsNotEmptyDirectoryException',
      `\`${resolved.path} is non empty': Directory is not empty`,
    );
  }
  checkGuarded(ns, resolved);
  if (inode === undefined || inode === ns.root) return ns.applied(false);
  checkSnapshots(ns, inode);
  const timestamp = ns.clock.wallMs();
  removeSubtree(ns, inode, timestamp);
  ns.log({ type: 'OP_DELETE', path: resolved.path, timestamp, rpcIds });
  ns.remember(rpcIds, undefined);
  return ns.applied(true);
}

/** The change itself, live or from the log. Returns how many inodes went. */
export function removeSubtree(ns: Namespace, inode: Inode, timestamp: number): number {
  const parent = inode.parent;
  const removed = ns.unlink(inode);
  if (parent !== undefined) touch(parent, timestamp);
  return removed;
}

/** A directory with snapshots stays where it is. */
export function checkSnapshots(ns: Namespace, top: Inode): void {
  if (ns.snapshots.directories.size === 0) return;
  const [path] = [...ns.snapshots.directories]
    .filter((directory) => directory.extra?.history?.snapshots?.length !== 0 && isWithin(directory, top))
    .map(pathOf)
    .sort(compareNames);
  if (path === undefined) return;
  throw new HadoopError(
    'SnapshotException',
    `The directory ${path} cannot be deleted since ${path} is snapshottable and already has snapshots`,
  );
}
