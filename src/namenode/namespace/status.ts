/**
 * What readers see of an inode: status and listings. Mirrors FSDirStatAndListingOp.
 */
import { HadoopError } from './errors.js';
import { DOT_SNAPSHOT_STATUS, reservedListing, RESERVED_STATUS, statusOf, type FileStatus } from './file-status.js';
import { indexAfter } from './inode.js';
import type { InodeFile } from './inode.js';
import type { Namespace } from './namespace.js';
import { isExactReserved, lastFile, listedInode, parentInode } from './path.js';
import { Access, checkPermission } from './permissions.js';
import type { Caller } from './permissions.js';
import { effectivePolicy } from './storage-policies.js';
import { isKeptFromSuperUser } from './xattrs.js';

/** Undefined if there is nothing at the path. A superuser who asks below a file is told the same. */
export function getFileInfo(ns: Namespace, caller: Caller, path: string): FileStatus | undefined {
  let resolved;
  try {
    resolved = ns.resolveForRead(caller, path);
  } catch (error) {
    if (caller.isSuperUser && error instanceof HadoopError && error.exception === 'AccessControlException')
      return undefined;
    throw error;
  }
  if (isExactReserved(path)) return RESERVED_STATUS;
  const inode = listedInode(resolved);
  if (inode?.id === 0) return DOT_SNAPSHOT_STATUS;
  return inode === undefined ? undefined : statusOf(ns, inode);
}

export interface Listing {
  readonly entries: readonly FileStatus[];
  readonly remaining: number;
}

/** A page of a directory after the name `startAfter`; a file lists itself; undefined if there is nothing. */
export function getListing(ns: Namespace, caller: Caller, path: string, startAfter: string): Listing | undefined {
  const resolved = ns.resolveForRead(caller, path);
  if (isExactReserved(path)) {
    return { entries: reservedListing(ns.limits.superGroup, ns.createdMs), remaining: 0 };
  }
  const inode = listedInode(resolved);
  if (inode === undefined) {
    const { components, path: asked } = resolved;
    if (components[components.length - 1] !== '.snapshot') return undefined;
    const directory = asked.slice(0, -'/.snapshot'.length);
    const parent = parentInode(resolved);
    if (parent === undefined) throw new HadoopError('FileNotFoundException', `Directory does not exist: ${directory}`);
    throw new HadoopError('SnapshotException', `Directory is not a snapshottable directory: ${directory}`);
  }
  if (inode.kind === 'file') return { entries: [statusOf(ns, inode)], remaining: 0 };
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.readExecute });
  const children = inode.sortedChildren();
  const start = startAfter === '' ? 0 : indexAfter(children, startAfterName(ns, startAfter));
  const end = Math.min(children.length, start + ns.limits.lsLimit);
  const entries: FileStatus[] = [];
  // Here Hadoop shows a striped file with its directory's policy, also with one that is not for such files.
  const inherited = effectivePolicy(inode);
  for (const child of children.slice(start, end))
    entries.push(statusOf(ns, child, child.name, child.storagePolicyId || inherited));
  return { entries, remaining: children.length - end };
}

/** A client that lists by inode path goes on with `/.reserved/.inodes/ID`. */
function startAfterName(ns: Namespace, startAfter: string): string {
  if (!startAfter.startsWith('/.reserved/.inodes/')) return startAfter;
  const inode = ns.inode(Number(startAfter.slice('/.reserved/.inodes/'.length)));
  if (inode?.parent === undefined)
    throw new HadoopError('DirectoryListingStartAfterNotFoundException', `Can't find startAfter ${startAfter}`);
  return inode.name;
}

/** The file at the path, readable by the caller (for getBlockLocations). */
export function fileToRead(ns: Namespace, caller: Caller, path: string): InodeFile {
  const resolved = ns.resolveForRead(caller, path);
  const inode = lastFile(resolved);
  if (ns.limits.permissionsEnabled) {
    checkPermission(caller, resolved, { target: Access.read });
    if (caller.isSuperUser && isKeptFromSuperUser(inode)) {
      throw new HadoopError(
        'AccessControlException',
        `Access is denied for ${caller.user} since the superuser is not allowed to perform this operation.`,
      );
    }
  }
  return inode;
}
