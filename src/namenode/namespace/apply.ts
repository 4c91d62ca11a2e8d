/**
 * Replays an edit: at start-up, at the standby, at a failover. No permission is checked and no limit enforced: the
 * active did both. An edit that does not fit the tree is a corrupt or incomplete log, never skipped. Mirrors
 * FSEditLogLoader.applyEditLogOp.
 */
import { LabError, messageOf } from '../../base/errors.js';
import type { EditOp } from '../../wire/edits/ops/ops.js';
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { applyAcl } from './acl.js';
import { changeFeature } from './apply-features.js';
import { applyMode, applyOwner, applyTimes, setFileReplication } from './attributes.js';
import { applyConcat } from './concat.js';
import { linkFile } from './create.js';
import { removeSubtree } from './delete.js';
import { featuresOf } from './features.js';
import type { Inode, InodeDirectory, InodeFile } from './inode.js';
import { linkDirectory } from './mkdirs.js';
import type { Namespace } from './namespace.js';
import { lastInode, parentInode } from './path.js';
import type { ResolvedPath } from './path.js';
import { applyStoragePolicy } from './policies.js';
import { applyQuota } from './quotas.js';
import { applyRename, applyRenameOld } from './rename.js';
import { adjustedReplication } from './replication.js';
import { applyXAttrs } from './xattrs.js';
import { statusOf } from './file-status.js';
import { snapshotPath } from './snapshots.js';
import { cutBlocks, reopenLastBlock, shortenLast } from './truncate.js';

/** Throws LabError CORRUPT when the edit does not fit, or if `txid` is not the next one. */
export function applyEdit(ns: Namespace, txid: bigint, op: EditOp): void {
  if (txid !== ns.lastTxid + 1n) {
    throw new LabError('EDITS_GAP', `transaction ${txid} in the edit log where ${ns.lastTxid + 1n} should be`);
  }
  try {
    change(ns, op);
  } catch (error) {
    throw new LabError('CORRUPT', `Encountered exception on operation ${op.type} [TXID=${txid}]: ${messageOf(error)}`, {
      cause: error,
    });
  }
  ns.lastTxid = txid;
  rememberReplayed(ns, op);
  ns.replayed(op);
}

function misfit(what: string): LabError {
  return new LabError('CORRUPT', what);
}

function inodeAt(ns: Namespace, path: string): Inode {
  const inode = lastInode(ns.resolveUnchecked(path));
  if (inode === undefined) throw misfit(`${path} does not exist`);
  return inode;
}

function fileAt(ns: Namespace, path: string): InodeFile {
  const inode = inodeAt(ns, path);
  if (inode.kind !== 'file') throw misfit(`${path} is not a file`);
  return inode;
}

function parentAt(resolved: ResolvedPath): InodeDirectory {
  const parent = parentInode(resolved);
  if (parent?.kind !== 'directory') throw misfit(`the parent directory of ${resolved.path} does not exist`);
  return parent;
}

function nameOf(resolved: ResolvedPath): string {
  return resolved.components[resolved.components.length - 1]!;
}

function change(ns: Namespace, op: EditOp): void {
  switch (op.type) {
    case 'OP_ADD': {
      const resolved = ns.resolveUnchecked(op.path);
      const policyId = op.erasureCodingPolicyId ?? 0;
      const existing = lastInode(resolved);
      if (existing !== undefined && op.overwrite) removeSubtree(ns, existing, op.mtime);
      else if (existing !== undefined) throw misfit(`${op.path} exists`);
      const file = linkFile(
        ns,
        parentAt(resolved),
        {
          id: op.inodeId,
          name: nameOf(resolved),
          ...op.permission,
          mtime: op.mtime,
          atime: op.atime,
          replication: policyId === 0 ? adjustedReplication(ns, op.replication) : op.replication,
          blockSize: op.blockSize,
          storagePolicyId: op.storagePolicyId,
        },
        op.clientName,
        op.clientMachine,
      );
      if (op.acl !== undefined) applyAcl(ns, file, op.acl);
      if (op.xAttrs !== undefined) applyXAttrs(ns, file, op.xAttrs);
      if (policyId !== 0) featuresOf(file).erasureCodingPolicyId = policyId;
      ns.setBlocks(file, op.blocks);
      ns.lastInodeId = Math.max(ns.lastInodeId, op.inodeId);
      return;
    }
    case 'OP_CLOSE': {
      const file = fileAt(ns, op.path);
      ns.recordModification(file);
      file.mtime = op.mtime;
      file.atime = op.atime;
      ns.setBlocks(file, op.blocks);
      ns.endWriting(file);
      return;
    }
    case 'OP_APPEND': {
      const file = fileAt(ns, op.path);
      ns.beginWriting(file, { clientName: op.clientName, clientMachine: op.clientMachine });
      if (!op.newBlock) reopenLastBlock(ns, file);
      return;
    }
    case 'OP_TRUNCATE': {
      const file = fileAt(ns, op.path);
      const tooMany = cutBlocks(ns, file, op.newLength, op.timestamp);
      const [block] = op.truncateBlock;
      const writer = { clientName: op.clientName, clientMachine: op.clientMachine };
      if (block !== undefined) shortenLast(ns, file, { writer, block, tooMany });
      return;
    }
    case 'OP_CONCAT_DELETE': {
      const sources = op.sources.map((source) => fileAt(ns, source));
      applyConcat(ns, fileAt(ns, op.target), sources, op.timestamp);
      return;
    }
    case 'OP_ADD_BLOCK': {
      const file = fileAt(ns, op.path);
      // The block before the new one comes along with its final size.
      ns.setBlocks(file, [...file.blocks.slice(0, file.blocks.length - (op.blocks.length - 1)), ...op.blocks]);
      return;
    }
    case 'OP_UPDATE_BLOCKS':
      ns.setBlocks(fileAt(ns, op.path), op.blocks);
      return;
    case 'OP_MKDIR': {
      const resolved = ns.resolveUnchecked(op.path);
      if (lastInode(resolved) !== undefined) throw misfit(`${op.path} exists`);
      const parent = parentAt(resolved);
      const directory = linkDirectory(ns, parent, nameOf(resolved), op.inodeId, op.permission, op.timestamp);
      if (op.acl !== undefined) applyAcl(ns, directory, op.acl);
      if (op.xAttrs !== undefined) applyXAttrs(ns, directory, op.xAttrs);
      ns.lastInodeId = Math.max(ns.lastInodeId, op.inodeId);
      return;
    }
    case 'OP_DELETE': {
      const inode = lastInode(ns.resolveUnchecked(op.path));
      if (inode !== undefined && inode !== ns.root) removeSubtree(ns, inode, op.timestamp);
      return;
    }
    case 'OP_RENAME_OLD':
      applyRenameOld(ns, ns.resolveUnchecked(op.src), ns.resolveUnchecked(op.dst), op.timestamp);
      return;
    case 'OP_RENAME':
      applyRename(ns, ns.resolveUnchecked(op.src), ns.resolveUnchecked(op.dst), op.timestamp, op.options);
      return;
    case 'OP_SET_PERMISSIONS':
      applyMode(ns, inodeAt(ns, op.src), op.mode);
      return;
    case 'OP_SET_OWNER':
      applyOwner(ns, inodeAt(ns, op.src), op.user, op.group);
      return;
    case 'OP_TIMES':
      applyTimes(ns, inodeAt(ns, op.path), op.mtime, op.atime);
      return;
    case 'OP_SET_REPLICATION':
      setFileReplication(ns, fileAt(ns, op.path), adjustedReplication(ns, op.replication));
      return;
    case 'OP_SET_STORAGE_POLICY':
      applyStoragePolicy(ns, inodeAt(ns, op.path), op.policyId);
      return;
    case 'OP_SET_QUOTA':
      applyQuota(ns, inodeAt(ns, op.src), op.nsQuota, op.dsQuota);
      return;
    case 'OP_REASSIGN_LEASE': {
      const file = fileAt(ns, op.path);
      if (file.underConstruction === undefined) throw misfit(`${op.path} is not under construction`);
      ns.leases.remove(file.id);
      ns.leases.add(op.newHolder, file.id);
      file.underConstruction.clientName = op.newHolder;
      return;
    }
    case 'OP_SET_GENSTAMP_V1':
      ns.blockIds.genStampV1 = op.genStamp;
      return;
    case 'OP_SET_GENSTAMP_V2':
      ns.blockIds.genStampV2 = op.genStamp;
      return;
    case 'OP_ALLOCATE_BLOCK_ID':
      if (op.blockId < 0n) ns.blockIds.lastAllocatedStripedBlockId = op.blockId;
      else ns.blockIds.lastAllocatedBlockId = op.blockId;
      return;
    case 'OP_START_LOG_SEGMENT':
    case 'OP_END_LOG_SEGMENT':
      return;
    default:
      changeFeature(ns, op);
  }
}

/** A client may ask the next active for the answer that this one still owes. */
function rememberReplayed(ns: Namespace, op: EditOp): void {
  const ids: RpcIds | undefined = 'rpcIds' in op ? op.rpcIds : undefined;
  if (ids === undefined || ids.callId < 0) return;
  if (op.type === 'OP_ADD' || op.type === 'OP_APPEND') ns.remember(ids, statusOf(ns, fileAt(ns, op.path)));
  else if (op.type === 'OP_CREATE_SNAPSHOT') ns.remember(ids, snapshotPath(op.snapshotRoot, op.snapshotName));
  else ns.remember(ids, undefined);
}
