/** ClientProtocol.append: a closed file is opened again, at its last block or at a new one. Mirrors FSDirAppendOp. */
import type { LocatedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import type { RpcIds } from '../../wire/edits/ops/writable.js';
import { locatedBlock, locationsOf } from '../blocks/located.js';
import { countReplicas } from '../blocks/replica-counts.js';
import { HadoopError } from '../namespace/errors.js';
import { statusOf, type FileStatus } from '../namespace/file-status.js';
import type { Applied } from '../namespace/namespace.js';
import { lastInode } from '../namespace/path.js';
import { Access, checkPermission, type Caller } from '../namespace/permissions.js';
import { spaceOf, verifyQuota } from '../namespace/quota.js';
import { mayGrow } from '../namespace/shared-blocks.js';
import { effectivePolicy, LAZY_PERSIST_POLICY_ID } from '../namespace/storage-policies.js';
import { reopenLastBlock } from '../namespace/truncate.js';
import { blockText, lastBlock, openBlock, type Files } from './blocks-of-file.js';
import { recoverLease } from './recovery.js';

export interface Appended {
  readonly status: FileStatus;
  /** Undefined: the client begins with a new block. */
  readonly block: LocatedBlockProto | undefined;
}

export function append(
  files: Files,
  caller: Caller,
  request: { path: string; clientName: string; clientMachine: string; newBlock: boolean; rpcIds: RpcIds },
): Applied<Appended> {
  const { ns, blocks } = files;
  const { clientName, clientMachine, newBlock, rpcIds } = request;
  const resolved = ns.resolve(caller, request.path);
  const { path } = resolved;
  const file = lastInode(resolved);
  if (file?.kind === 'directory') {
    throw new HadoopError(
      'FileAlreadyExistsException',
      `Cannot append to directory ${path}; already exists as a directory.`,
    );
  }
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.write });
  if (file === undefined) {
    throw new HadoopError(
      'FileNotFoundException',
      `Failed to append to non-existent file ${path} for client ${clientMachine}`,
    );
  }
  if (file.isStriped && !newBlock) {
    throw new HadoopError(
      'UnsupportedOperationException',
      'Append on EC file without new block is not supported. Use NEW_BLOCK create flag while appending file.',
    );
  }
  if (effectivePolicy(file) === LAZY_PERSIST_POLICY_ID)
    throw new HadoopError('UnsupportedOperationException', `Cannot append to lazy persist file ${path}`);
  recoverLease(files, file, path, { holder: clientName, machine: clientMachine, reason: 'APPEND_FILE', force: false });
  const last = lastBlock(file);
  if (openBlock(files, file)?.committed === true) {
    throw new HadoopError(
      'RetriableException',
      'org.apache.hadoop.hdfs.server.namenode.NotReplicatedYetException: append: lastBlock=' +
        `${blockText(last)} of src=${path} is COMMITTED but not yet COMPLETE.`,
    );
  }
  if (last !== undefined) {
    const counts = countReplicas(blocks, blocks.map.find(last.blockId));
    if (counts.live + counts.leaving < Math.min(blocks.parts.config.minReplication, file.replication)) {
      throw new HadoopError(
        'IOException',
        `append: lastBlock=${blockText(last)} of src=${path} is not sufficiently replicated yet.`,
      );
    }
  }
  // Hadoop wants room for the rest of the last block also where the client begins with a new one.
  if (last !== undefined && ns.quotaCount > 0) verifyQuota(file.parent, spaceOf(file, file.blockSize - last.numBytes));
  const goesOn = !newBlock && last !== undefined && mayGrow(file, last);
  ns.beginWriting(file, { clientName, clientMachine });
  if (goesOn) reopenLastBlock(ns, file);
  // Unless the edit says otherwise, a standby reopens a last block that is not full.
  const skipsBlock = !goesOn && last !== undefined && last.numBytes < file.blockSize;
  ns.log({ type: 'OP_APPEND', path, clientName, clientMachine, newBlock: newBlock || skipsBlock, rpcIds });
  const status = statusOf(ns, file);
  ns.remember(rpcIds, status);
  return ns.applied(appended(files, status, newBlock));
}

/** The answer, also to a client that asks again: it has written nothing meanwhile. */
export function appended(files: Files, status: FileStatus, newBlock: boolean): Appended {
  const file = status.file!;
  const { blocks } = files;
  const last = lastBlock(file);
  if (last === undefined) return { status, block: undefined };
  const { poolId } = blocks.parts;
  if (newBlock) return { status, block: locatedBlock(poolId, last, 0, []) };
  if (openBlock(files, file) === undefined) return { status, block: undefined };
  const { storages } = locationsOf(blocks, last);
  return { status, block: locatedBlock(poolId, last, file.length - last.numBytes, storages) };
}
