/**
 * ClientProtocol.truncate: whole blocks go at once; within a block, the DataNodes that have it make it shorter by a
 * recovery. Mirrors FSDirTruncateOp.
 */
import type { Block, RpcIds } from '../../wire/edits/ops/writable.js';
import { locationsOf } from '../blocks/located.js';
import { HadoopError } from '../namespace/errors.js';
import type { InodeFile } from '../namespace/inode.js';
import type { Applied } from '../namespace/namespace.js';
import { lastFile } from '../namespace/path.js';
import { Access, checkPermission, type Caller } from '../namespace/permissions.js';
import { spaceOf, verifyQuota } from '../namespace/quota.js';
import { isInSnapshot } from '../namespace/shared-blocks.js';
import { effectivePolicy, LAZY_PERSIST_POLICY_ID } from '../namespace/storage-policies.js';
import { cutBlocks, shortenLast } from '../namespace/truncate.js';
import { lastBlock, newBlock, nextStamp, openBlock, type Files } from './blocks-of-file.js';
import { recoverLease } from './recovery.js';

/** What is remembered of one that is not done at once. */
export const UNDER_WAY = 'under way';

/** True: it is as short as that. False: it will be when its last block is recovered. */
export function truncate(
  files: Files,
  caller: Caller,
  request: { path: string; newLength: number; clientName: string; clientMachine: string; rpcIds: RpcIds },
): Applied<boolean> {
  const { ns } = files;
  const { newLength, clientName, clientMachine } = request;
  if (newLength < 0)
    throw new HadoopError('HadoopIllegalArgumentException', `Cannot truncate to a negative file size: ${newLength}.`);
  const resolved = ns.resolve(caller, request.path);
  const { path } = resolved;
  if (ns.limits.permissionsEnabled) checkPermission(caller, resolved, { target: Access.write });
  const file = lastFile(resolved);
  if (file.isStriped)
    throw new HadoopError('UnsupportedOperationException', `Cannot truncate file with striped block ${path}`);
  if (effectivePolicy(file) === LAZY_PERSIST_POLICY_ID)
    throw new HadoopError('UnsupportedOperationException', `Cannot truncate lazy persist file ${path}`);
  const underWay = openBlock(files, file)?.truncate;
  if (underWay !== undefined) {
    if (file.length - lastBlock(file)!.numBytes + underWay.to.numBytes === newLength) return ns.applied(false);
    throw new HadoopError(
      'AlreadyBeingCreatedException',
      `Failed to TRUNCATE_FILE ${path} for ${clientName} on ${clientMachine} because ${path} is being truncated.`,
    );
  }
  recoverLease(files, file, path, {
    holder: clientName,
    machine: clientMachine,
    reason: 'TRUNCATE_FILE',
    force: false,
  });
  const { length } = file;
  if (length === newLength) {
    ns.remember(request.rpcIds, undefined);
    return ns.applied(true);
  }
  if (length < newLength) {
    throw new HadoopError(
      'HadoopIllegalArgumentException',
      `Cannot truncate to a larger file size. Current size: ${length}, truncate size: ${newLength}.`,
    );
  }
  if (ns.quotaCount > 0) verifyQuota(file.parent, spaceOf(file, -bytesFreed(file, newLength)));
  const timestamp = ns.clock.wallMs();
  const tooMany = cutBlocks(ns, file, newLength, timestamp);
  const block = tooMany === 0 ? undefined : shorten(files, file, { clientName, clientMachine }, tooMany);
  const truncateBlock = block === undefined ? [] : [block];
  ns.log({ type: 'OP_TRUNCATE', path, clientName, clientMachine, newLength, timestamp, truncateBlock });
  // Asked again, it would cut off what others have appended since. The log has no place for it: only this one knows.
  ns.remember(request.rpcIds, tooMany === 0 ? undefined : UNDER_WAY);
  return ns.applied(tooMany === 0);
}

/** A block that becomes shorter counts as a whole one until that is done; what a snapshot has stays. */
function bytesFreed(file: InodeFile, newLength: number): number {
  let freed = 0;
  let size = file.length;
  for (const block of file.blocks.toReversed()) {
    if (size <= newLength) break;
    freed += size - newLength < block.numBytes ? block.numBytes - file.blockSize : block.numBytes;
    if (isInSnapshot(file, block)) freed -= block.numBytes;
    size -= block.numBytes;
  }
  return freed;
}

function shorten(
  files: Files,
  file: InodeFile,
  writer: { clientName: string; clientMachine: string },
  tooMany: number,
): Block {
  const { ns, blocks } = files;
  const last = lastBlock(file)!;
  const { storages } = locationsOf(blocks, last);
  // What a snapshot has must stay as it is; so must all while a rolling upgrade may still be rolled back.
  const isCopied = isInSnapshot(file, last) || ns.kept.rollingUpgradeStart !== undefined;
  const block = isCopied ? newBlock(files) : { ...last, generationStamp: nextStamp(ns) };
  shortenLast(ns, file, { writer, block, tooMany });
  openBlock(files, file)!.expect(storages, last.generationStamp);
  blocks.recover(blocks.map.find(block.blockId), block.generationStamp);
  return block;
}
