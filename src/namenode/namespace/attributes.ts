/** ClientProtocol.setPermission, setOwner, setTimes, setReplication. Mirrors FSDirAttrOp. */
import { HadoopError, invalidPath } from './errors.js';
import { featuresOf } from './features.js';
import { blockReplication } from './history.js';
import type { Inode, InodeFile } from './inode.js';
import type { Applied, Namespace } from './namespace.js';
import { isExactReserved, lastInode } from './path.js';
import type { ResolvedPath } from './path.js';
import { Access, MAX_NAME_LENGTH, checkPermission } from './permissions.js';
import { verifyReplication } from './replication.js';
import type { Caller } from './permissions.js';
import { addUsage, spaceOf, verifyQuota } from './quota.js';

export function ownedInode(ns: Namespace, caller: Caller, path: string): { inode: Inode; resolved: ResolvedPath } {
  const resolved = ns.resolve(caller, path);
  const inode = lastInode(resolved);
  if (inode === undefined)
    throw new HadoopError('FileNotFoundException', `Directory/File does not exist ${resolved.path}`);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { owner: true });
  return { inode, resolved };
}

export function setPermission(ns: Namespace, caller: Caller, path: string, mode: number): Applied<true> {
  if (isExactReserved(path)) throw invalidPath(path);
  const { inode, resolved } = ownedInode(ns, caller, path);
  if (inode.mode === mode) return ns.applied(true);
  applyMode(ns, inode, mode);
  ns.log({ type: 'OP_SET_PERMISSIONS', src: resolved.path, mode });
  return ns.applied(true);
}

/** The change itself, live or from the log. */
export function applyMode(ns: Namespace, inode: Inode, mode: number): void {
  ns.recordModification(inode);
  inode.mode = mode;
}

/** `user` or `group` empty: stays. Only the superuser gives files away; an owner may choose among his groups. */
export function setOwner(ns: Namespace, caller: Caller, path: string, user: string, group: string): Applied<true> {
  if (user.length > MAX_NAME_LENGTH || group.length > MAX_NAME_LENGTH) {
    throw new HadoopError(
      'HadoopIllegalArgumentException',
      `a user's or group's name is longer than ${MAX_NAME_LENGTH} characters`,
    );
  }
  if (isExactReserved(path)) throw invalidPath(path);
  const { inode, resolved } = ownedInode(ns, caller, path);
  if (ns.limits.permissionsEnabled && !caller.isSuperUser) {
    if (user !== '' && user !== caller.user) {
      throw new HadoopError(
        'AccessControlException',
        `User ${caller.user} is not a super user (non-super user cannot change owner).`,
      );
    }
    if (group !== '' && !caller.groups.includes(group)) {
      throw new HadoopError('AccessControlException', `User ${caller.user} does not belong to ${group}`);
    }
  }
  if ((user === '' || inode.user === user) && (group === '' || inode.group === group)) return ns.applied(true);
  applyOwner(ns, inode, user, group);
  ns.log({ type: 'OP_SET_OWNER', src: resolved.path, user, group });
  return ns.applied(true);
}

export function applyOwner(ns: Namespace, inode: Inode, user: string, group: string): void {
  ns.recordModification(inode);
  if (user !== '') inode.user = user;
  if (group !== '') inode.group = group;
}

/** -1: stays. */
export function setTimes(ns: Namespace, caller: Caller, path: string, mtime: number, atime: number): Applied<true> {
  const resolved = ns.resolve(caller, path);
  const inode = lastInode(resolved);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.write });
  if (inode === undefined)
    throw new HadoopError('FileNotFoundException', `File/Directory ${resolved.path} does not exist.`);
  if (mtime < 0 && atime < 0) return ns.applied(true);
  applyTimes(ns, inode, mtime, atime);
  ns.log({ type: 'OP_TIMES', path: resolved.path, mtime, atime });
  return ns.applied(true);
}

export function applyTimes(ns: Namespace, inode: Inode, mtime: number, atime: number): void {
  if (mtime >= 0 || !ns.limits.snapshotsSkipAccessTimes) ns.recordModification(inode);
  if (mtime >= 0) inode.mtime = mtime;
  if (atime < 0) return;
  if (inode.kind === 'file') inode.atime = atime;
  else featuresOf(inode).accessTime = atime;
}

/** That somebody reads a file is worth an edit once a dfs.namenode.accesstime.precision. */
export function isTouchDue(ns: Namespace, file: InodeFile): boolean {
  const { accessTimePrecisionMs } = ns.limits;
  return (
    accessTimePrecisionMs > 0 &&
    ns.clock.wallMs() > file.atime + accessTimePrecisionMs &&
    // What a snapshot sees was never touched.
    ns.inode(file.id) === file
  );
}

export function touchAccessTime(ns: Namespace, path: string, file: InodeFile): void {
  const now = ns.clock.wallMs();
  applyTimes(ns, file, -1, now);
  ns.log({ type: 'OP_TIMES', path, mtime: -1, atime: now });
}

/** False for a directory, and for what is striped. */
export function setReplication(ns: Namespace, caller: Caller, path: string, replication: number): Applied<boolean> {
  verifyReplication(ns, path, replication, undefined);
  const resolved = ns.resolve(caller, path);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.write });
  const inode = lastInode(resolved);
  if (inode?.kind !== 'file' || inode.isStriped) return ns.applied(false);
  if (replication > blockReplication(inode) && ns.quotaCount > 0) {
    const delta = spaceOf(inode, inode.length, replication);
    addUsage(delta, spaceOf(inode, inode.length), -1);
    verifyQuota(inode.parent, delta);
  }
  setFileReplication(ns, inode, replication);
  ns.log({ type: 'OP_SET_REPLICATION', path: resolved.path, replication });
  return ns.applied(true);
}

/** The change itself, live or from the log. */
export function setFileReplication(ns: Namespace, file: InodeFile, replication: number): void {
  if (file.replication === replication) return;
  ns.recordModification(file);
  const before = ns.measure(file);
  file.replication = replication;
  ns.recharge(file, before);
  ns.blockIndex.replicationChanged(file);
}
