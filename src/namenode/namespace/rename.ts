/**
 * ClientProtocol.rename (says no by returning false) and rename2 (POSIX-like, says why). Mirrors
 * org.apache.hadoop.hdfs.server.namenode.FSDirRenameOp.
 */
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { encryptionZoneOf } from './encryption.js';
import { HadoopError } from './errors.js';
import { checkSnapshots } from './delete.js';
import { checkGuarded } from './guarded.js';
import { isWithin, pathOf, touch } from './inode.js';
import type { Inode, InodeDirectory } from './inode.js';
import { keptName } from './kept-name.js';
import { verifyComponentLength, verifyDirectoryItems, verifyName } from './name-limits.js';
import type { Applied, Namespace } from './namespace.js';
import { isExactReserved, lastInode, parentInode, parentPath } from './path.js';
import type { ResolvedPath } from './path.js';
import { Access, checkPermission, checkTraverse } from './permissions.js';
import type { Caller } from './permissions.js';
import { addUsage, countsMove, noUsage, usageOf, verifyQuota } from './quota.js';
import type { Usage } from './quota.js';

/** Options.Rename */
export const RenameOption = { none: 0, overwrite: 1, toTrash: 2 } as const;

/** Never overwrites; into a directory that exists, the source goes below it. */
export function rename(
  ns: Namespace,
  caller: Caller,
  source: string,
  destination: string,
  rpcIds: RpcIds,
): Applied<boolean> {
  const src = ns.resolve(caller, source);
  const dst = intoDirectory(src, ns.resolve(caller, destination, true));
  checkAccess(ns, caller, src, dst, false);
  const timestamp = ns.clock.wallMs();
  if (!applyRenameOld(ns, src, dst, timestamp)) return ns.applied(false);
  ns.log({ type: 'OP_RENAME_OLD', src: src.path, dst: dst.path, timestamp, rpcIds });
  ns.remember(rpcIds, undefined);
  return ns.applied(true);
}

export function rename2(
  ns: Namespace,
  caller: Caller,
  source: string,
  destination: string,
  options: readonly number[],
  rpcIds: RpcIds,
): Applied<true> {
  const src = ns.resolve(caller, source);
  const dst = ns.resolve(caller, destination, true);
  checkAccess(ns, caller, src, dst, options.includes(RenameOption.toTrash));
  const timestamp = ns.clock.wallMs();
  applyRename(ns, src, dst, timestamp, options);
  ns.log({ type: 'OP_RENAME', src: src.path, dst: dst.path, timestamp, options, rpcIds });
  ns.remember(rpcIds, undefined);
  return ns.applied(true);
}

function checkAccess(ns: Namespace, caller: Caller, src: ResolvedPath, dst: ResolvedPath, toTrash: boolean): void {
  checkGuarded(ns, src);
  if (!ns.limits.permissionsEnabled) return;
  checkPermission(
    caller,
    src,
    toTrash ? { parent: Access.write, subtree: Access.all, ignoreEmptyDirectories: true } : { parent: Access.write },
  );
  // Where it goes below the destination, that is passed, too.
  checkTraverse(caller, dst, { enabled: true, creating: true });
  checkPermission(caller, dst, { ancestor: Access.write });
}

function intoDirectory(src: ResolvedPath, dst: ResolvedPath): ResolvedPath {
  const target = lastInode(dst);
  const name = src.components[src.components.length - 1];
  if (target?.kind !== 'directory' || name === undefined) return dst;
  return {
    path: dst.path === '/' ? `/${name}` : `${dst.path}/${name}`,
    components: [...dst.components, name],
    inodes: [...dst.inodes, target.child(name)],
    inSnapshot: false,
  };
}

/** The change itself, live or from the log; false where nothing may change. Limits of names still throw. */
export function applyRenameOld(ns: Namespace, src: ResolvedPath, dst: ResolvedPath, timestamp: number): boolean {
  const inode = lastInode(src);
  if (inode === undefined || src.components.length === 0) return false;
  checkSnapshots(ns, inode);
  if (src.path === dst.path) return true;
  if (isBelow(dst.path, src.path)) return false;
  checkReserved(src, dst);
  if (lastInode(dst) !== undefined) return false;
  const parent = parentInode(dst);
  if (parent?.kind !== 'directory') return false;
  checkNested(ns, src, inode, parent);
  checkZones(src, inode, parent);
  const moved = verifyLimits(ns, inode, parent, dst);
  relink(ns, inode, parent, dst, timestamp, moved);
  return true;
}

/** The change itself, live or from the log. Throws before anything has changed. */
export function applyRename(
  ns: Namespace,
  src: ResolvedPath,
  dst: ResolvedPath,
  timestamp: number,
  options: readonly number[],
): void {
  const inode = lastInode(src);
  if (inode === undefined) throw new HadoopError('FileNotFoundException', `rename source ${src.path} is not found.`);
  if (src.components.length === 0) throw new HadoopError('IOException', 'rename source cannot be the root');
  checkSnapshots(ns, inode);
  if (src.path === dst.path) {
    throw new HadoopError(
      'FileAlreadyExistsException',
      `The source ${src.path} and destination ${dst.path} are the same`,
    );
  }
  if (isBelow(dst.path, src.path)) {
    throw new HadoopError(
      'IOException',
      `Rename destination ${dst.path} is a directory or file under source ${src.path}`,
    );
  }
  checkReserved(src, dst);
  if (dst.components.length === 0) throw new HadoopError('IOException', 'rename destination cannot be the root');
  const target = lastInode(dst);
  if (target !== undefined) {
    verifyOverwrite(src, dst, inode, target, options.includes(RenameOption.overwrite));
    checkSnapshots(ns, target);
  }
  const parent = parentInode(dst);
  if (parent === undefined)
    throw new HadoopError('FileNotFoundException', `rename destination parent ${dst.path} not found.`);
  if (parent.kind !== 'directory') {
    throw new HadoopError('ParentNotDirectoryException', `rename destination parent ${dst.path} is a file.`);
  }
  checkZones(src, inode, parent);
  checkNested(ns, src, inode, parent);
  const moved = verifyLimits(ns, inode, parent, dst, target);
  if (target !== undefined) ns.unlink(target);
  relink(ns, inode, parent, dst, timestamp, moved);
}

function checkReserved(src: ResolvedPath, dst: ResolvedPath): void {
  if (isExactReserved(src.path) || isExactReserved(dst.path))
    throw new HadoopError('InvalidPathException', 'Invalid path name Cannot rename to or from /.reserved');
}

/** What is encrypted with a zone's keys stays in it. */
function checkZones(src: ResolvedPath, inode: Inode, parent: InodeDirectory): void {
  const from = inode.parent === undefined ? undefined : encryptionZoneOf(inode.parent);
  const to = encryptionZoneOf(parent);
  if (from === to) return;
  const where =
    to === undefined
      ? 'from an encryption zone.'
      : from === undefined
        ? 'into an encryption zone.'
        : `from encryption zone ${pathOf(from)} to encryption zone ${pathOf(to)}.`;
  throw new HadoopError('IOException', `${src.path} can't be moved ${where}`);
}

/** Snapshottable directories never move into one another. */
function checkNested(ns: Namespace, src: ResolvedPath, inode: Inode, parent: InodeDirectory): void {
  const { directories } = ns.snapshots;
  if (directories.size === 0) return;
  const below = (top: Inode): boolean => [...directories].some((directory) => isWithin(directory, top));
  // The root, which is snapshottable by nature, counts for what goes right into it.
  const above = (at: Inode): boolean => at === ns.root || [...directories].some((directory) => isWithin(at, directory));
  if (!below(inode) || !above(parent)) return;
  throw new HadoopError(
    'SnapshotException',
    `Unable to rename because ${src.path} has snapshottable descendant directories and ${pathOf(parent)} is a ` +
      'descent of a snapshottable directory, and HDFS does not support nested snapshottable directory.',
  );
}

function verifyOverwrite(src: ResolvedPath, dst: ResolvedPath, inode: Inode, target: Inode, overwrite: boolean): void {
  if (target.kind !== inode.kind) {
    throw new HadoopError('IOException', `Source ${src.path} and destination ${dst.path} must both be directories`);
  }
  if (!overwrite) throw new HadoopError('FileAlreadyExistsException', `rename destination ${dst.path} already exists`);
  if (target.kind === 'directory' && target.childCount > 0) {
    throw new HadoopError('IOException', `rename destination directory is not empty: ${dst.path}`);
  }
}

function isBelow(path: string, ancestor: string): boolean {
  return path.startsWith(ancestor) && path.charCodeAt(ancestor.length) === 47;
}

/** What a move takes from the quotas above its source, and brings to those above its destination. */
interface Moved {
  readonly from: Usage;
  readonly to: Usage;
}

/** Undefined: the move changes nothing that is counted. */
function verifyLimits(
  ns: Namespace,
  inode: Inode,
  parent: InodeDirectory,
  dst: ResolvedPath,
  target?: Inode,
): Moved | undefined {
  const name = dst.components[dst.components.length - 1]!;
  const path = parentPath(dst);
  verifyComponentLength(ns, name, path);
  if (inode.parent !== parent) verifyDirectoryItems(ns, parent, path);
  verifyName(ns, parent, name);
  if (ns.quotaCount === 0 || !countsMove(inode, parent)) return undefined;
  const moved = { from: usageOf(inode), to: usageOf(inode, parent) };
  if (!ns.isWritable) return moved;
  const delta = noUsage();
  addUsage(delta, moved.to);
  if (target !== undefined) addUsage(delta, usageOf(target), -1);
  let common: InodeDirectory | undefined = parent;
  while (common !== undefined && !isWithin(inode, common)) common = common.parent;
  verifyQuota(parent, delta, common);
  return moved;
}

function relink(
  ns: Namespace,
  inode: Inode,
  parent: InodeDirectory,
  dst: ResolvedPath,
  timestamp: number,
  moved: Moved | undefined,
): void {
  const from = inode.parent!;
  ns.detach(inode, moved?.from);
  inode.name = keptName(dst.components[dst.components.length - 1]!);
  ns.link(parent, inode, moved?.to);
  touch(from, timestamp);
  touch(parent, timestamp);
}
