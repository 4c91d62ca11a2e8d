/**
 * ClientProtocol.create: a file under construction, leased to its client. Mirrors FSNamesystem.startFileInt and
 * FSDirWriteFileOp.startFile.
 */
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { inheritAcl, logicalAcl } from './acl.js';
import { encryptionZoneOf } from './encryption.js';
import { policyOfNew } from './erasure-coding.js';
import { HadoopError, invalidPath } from './errors.js';
import { removeSubtree } from './delete.js';
import { featuresOf } from './features.js';
import { finalizeFile } from './complete.js';
import { InodeFile, touch } from './inode.js';
import type { InodeDirectory } from './inode.js';
import { keptName } from './kept-name.js';
import { createAncestors } from './mkdirs.js';
import { checkObjectLimit, verifyNewChild } from './name-limits.js';
import type { Applied, Namespace } from './namespace.js';
import { isExactReserved, isReserved, isValidName, lastInode, parentPath, verifyParentDirectory } from './path.js';
import { Access, MAX_NAME_LENGTH, checkPermission } from './permissions.js';
import type { Caller } from './permissions.js';
import { verifyReplication } from './replication.js';
import { ONE_NAME } from './quota.js';
import { effectivePolicy, policyById, policyByName } from './storage-policies.js';
import { statusOf } from './file-status.js';
import type { FileStatus } from './file-status.js';

/** CreateFlag's bits that matter here. */
export const CreateFlag = { create: 1, overwrite: 2, append: 4, lazyPersist: 0x10, shouldReplicate: 0x80 } as const;

export interface CreateRequest {
  readonly path: string;
  readonly mode: number;
  /** What the mode was before the client's umask; absent: the same. */
  readonly unmasked?: number | undefined;
  readonly clientName: string;
  readonly clientMachine: string;
  readonly flags: number;
  readonly createParent: boolean;
  readonly replication: number;
  readonly blockSize: number;
  /** By name; absent: that of its directories. */
  readonly storagePolicy?: string | undefined;
  /** The same. */
  readonly erasureCodingPolicy?: string | undefined;
  readonly rpcIds: RpcIds;
}

export function create(ns: Namespace, caller: Caller, request: CreateRequest): Applied<FileStatus> {
  const { path, flags } = request;
  if (
    !isValidName(path) ||
    isExactReserved(path) ||
    (isReserved(path) && !/^\/\.reserved\/(raw|\.inodes)(\/|$)/.test(path))
  ) {
    throw invalidPath(path);
  }
  const resolved = ns.resolve(caller, path, true);
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { ancestor: Access.write });
  const existing = lastInode(resolved);
  const overwrite = (flags & CreateFlag.overwrite) !== 0;
  if (existing === undefined) {
    if (!request.createParent) verifyParentDirectory(resolved);
    if ((flags & CreateFlag.create) === 0)
      throw new HadoopError('FileNotFoundException', `Can't overwrite non-existent ${path}`);
  } else {
    if (existing.kind === 'directory') {
      throw new HadoopError('FileAlreadyExistsException', `${resolved.path} already exists as a directory`);
    }
    if (ns.limits.permissionsEnabled && overwrite) checkPermission(caller, resolved, { target: Access.write });
  }
  if (request.blockSize < ns.limits.minBlockSize) {
    throw new HadoopError(
      'IOException',
      'Specified block size is less than configured minimum value ' +
        `(dfs.namenode.fs-limits.min-block-size): ${request.blockSize} < ${ns.limits.minBlockSize}`,
    );
  }
  if (!Number.isSafeInteger(request.blockSize))
    throw new HadoopError('IOException', `Specified block size is too large: ${request.blockSize}`);
  if (request.clientName.length > MAX_NAME_LENGTH)
    throw new HadoopError('IOException', `the client's name is longer than ${MAX_NAME_LENGTH} characters`);
  verifyReplication(ns, path, request.replication, request.clientMachine);
  // A file that is overwritten hands nothing down.
  const nearest = resolved.inodes.findLast((inode) => inode?.kind === 'directory')!;
  if (encryptionZoneOf(nearest) !== undefined)
    throw new HadoopError(
      'UnsupportedOperationException',
      'this NameNode does not support writing in an encryption zone',
    );
  const asked = request.storagePolicy ? policyByName(request.storagePolicy) : undefined;
  if (request.storagePolicy && asked === undefined) {
    throw new HadoopError(
      'HadoopIllegalArgumentException',
      `Cannot find a block policy with the name ${request.storagePolicy}`,
    );
  }
  const striped =
    (flags & CreateFlag.shouldReplicate) === 0 ? policyOfNew(ns, nearest, request.erasureCodingPolicy) : undefined;
  if (existing !== undefined) {
    if (!overwrite) {
      recoverLease(ns, existing, resolved.path, request.clientName, request.clientMachine);
      throw new HadoopError(
        'FileAlreadyExistsException',
        `${resolved.path} for client ${request.clientMachine} already exists`,
      );
    }
    removeSubtree(ns, existing, ns.clock.wallMs());
  } else checkObjectLimit(ns);
  const parent = createAncestors(ns, resolved, caller.user, undefined);
  const name = resolved.components[resolved.components.length - 1]!;
  const id = ns.allocateInodeId();
  // One in the place of another breaks no limit: nothing may be refused once that is gone.
  if (existing === undefined) verifyNewChild(ns, parent, name, parentPath(resolved));
  const now = ns.clock.wallMs();
  const file = linkFile(
    ns,
    parent,
    {
      id,
      name,
      user: caller.user,
      group: parent.group,
      mode: request.mode,
      mtime: now,
      atime: now,
      replication: striped === undefined ? request.replication : 1,
      blockSize: request.blockSize,
      storagePolicyId: asked?.id ?? policyOfNewFile(parent, flags),
    },
    request.clientName,
    request.clientMachine,
  );
  if (striped !== undefined) featuresOf(file).erasureCodingPolicyId = striped.id;
  if (parent.extra !== undefined) {
    const { mode, unmasked = mode } = request;
    inheritAcl(file, parent, ns.limits.posixAclInheritance ? unmasked : mode);
  }
  ns.created++;
  ns.log({
    type: 'OP_ADD',
    inodeId: file.id,
    path: resolved.path,
    replication: file.replication,
    mtime: file.mtime,
    atime: file.atime,
    blockSize: file.blockSize,
    blocks: file.blocks,
    permission: { user: file.user, group: file.group, mode: file.mode },
    clientName: request.clientName,
    clientMachine: request.clientMachine,
    overwrite,
    storagePolicyId: file.storagePolicyId,
    erasureCodingPolicyId: striped?.id ?? 0,
    acl: file.extra?.acl === undefined ? undefined : logicalAcl(file),
    rpcIds: request.rpcIds,
  });
  const status = statusOf(ns, file);
  ns.remember(request.rpcIds, status);
  return ns.applied(status);
}

/** Some policies a file has from its making on; all others it takes from its directories as long as it lives. */
function policyOfNewFile(parent: InodeDirectory, flags: number): number {
  if ((flags & CreateFlag.lazyPersist) !== 0) return policyByName('LAZY_PERSIST')!.id;
  const policy = effectivePolicy(parent);
  return policyById(policy)?.copyOnCreate === true ? policy : 0;
}

/** The change itself, live or from the log. */
export function linkFile(
  ns: Namespace,
  parent: InodeDirectory,
  fields: ConstructorParameters<typeof InodeFile>[0],
  clientName: string,
  clientMachine: string,
): InodeFile {
  const file = new InodeFile(fields);
  file.name = keptName(file.name);
  ns.link(parent, file, ONE_NAME);
  touch(parent, fields.mtime);
  ns.beginWriting(file, { clientName, clientMachine });
  return file;
}

/**
 * A file in the way whose writer has been silent beyond the soft limit is closed; one with a living writer is not to be
 * had.
 */
function recoverLease(ns: Namespace, file: InodeFile, path: string, holder: string, machine: string): void {
  const writer = file.underConstruction;
  if (writer === undefined) return;
  const why = (reason: string): HadoopError =>
    new HadoopError(
      'AlreadyBeingCreatedException',
      `Failed to CREATE_FILE ${path} for ${holder} on ${machine} because ${reason}`,
    );
  const lease = ns.leases.ofFile(file.id);
  if (lease !== undefined && lease.holder === holder) throw why(`${holder} is already the current lease holder.`);
  if (lease === undefined) throw why('the file is under construction but no leases found.');
  if (!ns.leases.softLimitExpired(lease)) {
    throw why(`this file lease is currently owned by ${writer.clientName} on ${writer.clientMachine}`);
  }
  if (ns.releaseLease === undefined) finalizeFile(ns, file, path);
  else if (!ns.releaseLease(file, path)) {
    const words = why('lease recovery is in progress. Try again later.').message;
    throw new HadoopError('RecoveryInProgressException', words);
  }
}
