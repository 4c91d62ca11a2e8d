/**
 * Who may write a file, and the closing of one; what becomes of its blocks is told in writing/. Mirrors
 * FSNamesystem.{checkLease, finalizeINodeFileUnderConstruction}.
 */
import { HadoopError } from './errors.js';
import { isWithin, pathOf } from './inode.js';
import type { Inode, InodeFile } from './inode.js';
import type { Namespace } from './namespace.js';
import { lastInode } from './path.js';
import type { Caller } from './permissions.js';

/** HdfsConstants.GRANDFATHER_INODE_ID: the client named no inode. */
const NO_INODE_ID = 0;

/** The inode a writing client means: by id if it gave one, since the path may have changed since. */
export function inodeForWrite(
  ns: Namespace,
  caller: Caller,
  path: string,
  fileId: number,
): { inode: Inode | undefined; path: string } {
  if (fileId === NO_INODE_ID) {
    const resolved = ns.resolve(caller, path);
    return { inode: lastInode(resolved), path: resolved.path };
  }
  const inode = ns.inode(fileId);
  return { inode, path: inode === undefined ? path : pathOf(inode) };
}

/** The file, if `holder` has it under construction; throws as Hadoop does otherwise. */
export function checkLease(
  ns: Namespace,
  inode: Inode | undefined,
  path: string,
  holder: string,
  fileId: number,
): InodeFile {
  const lease = (): string => `${path} (inode ${fileId}) ${ns.leases.toText(ns.leases.holder(holder), holder)}`;
  if (inode === undefined) throw new HadoopError('FileNotFoundException', `File does not exist: ${lease()}`);
  if (inode.kind !== 'file') throw new HadoopError('LeaseExpiredException', `INode is not a regular file: ${lease()}`);
  if (inode.underConstruction === undefined)
    throw new HadoopError('LeaseExpiredException', `File is not open for writing: ${lease()}`);
  if (!isWithin(inode, ns.root)) throw new HadoopError('FileNotFoundException', `File is deleted: ${lease()}`);
  if (inode.underConstruction.clientName !== holder) {
    throw new HadoopError(
      'LeaseExpiredException',
      `Client (=${holder}) is not the lease owner (=${inode.underConstruction.clientName}: ${lease()}`,
    );
  }
  return inode;
}

/** Closes a file under construction, and logs it. */
export function finalizeFile(ns: Namespace, file: InodeFile, path: string): void {
  ns.recordModification(file);
  file.mtime = ns.clock.wallMs();
  ns.endWriting(file);
  ns.log({
    type: 'OP_CLOSE',
    inodeId: file.id,
    path,
    replication: file.replication,
    mtime: file.mtime,
    atime: file.atime,
    blockSize: file.blockSize,
    blocks: file.blocks,
    permission: { user: file.user, group: file.group, mode: file.mode },
  });
}
