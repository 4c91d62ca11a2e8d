/**
 * A pipeline that goes on after a failure: ClientProtocol.updateBlockForPipeline and updatePipeline, and fsync, which
 * makes a length known. Mirrors FSNamesystem.{bumpBlockGenerationStamp, updatePipeline, fsync}.
 */
import type { LocatedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import type { Block, RpcIds } from '../../wire/edits/ops/writable.js';
import { NO_SLOT } from '../blocks/block-map.js';
import type { Storage } from '../blocks/data-node.js';
import type { UnderConstruction } from '../blocks/under-construction.js';
import { locatedBlock } from '../blocks/located.js';
import { checkLease, inodeForWrite } from '../namespace/complete.js';
import { HadoopError } from '../namespace/errors.js';
import { pathOf, type InodeFile } from '../namespace/inode.js';
import type { Applied } from '../namespace/namespace.js';
import type { Caller } from '../namespace/permissions.js';
import { blockText, lastBlock, logBlocks, nextStamp, openBlock, replaceLast, type Files } from './blocks-of-file.js';

/** The file whose block it is, if `clientName` writes that block. Mirrors FSNamesystem.checkUCBlock. */
function fileOfOpenBlock({ ns, blocks }: Files, block: Block, clientName: string): InodeFile {
  const name = `${blocks.parts.poolId}:${blockText(block)}`;
  const slot = blocks.map.find(block.blockId);
  if (slot === NO_SLOT) throw new HadoopError('IOException', `${name} does not exist.`);
  const state = stateOf(blocks.writing.get(slot));
  if (state !== 'UNDER_CONSTRUCTION')
    throw new HadoopError('IOException', `Unexpected BlockUCState: ${name} is ${state} but not UNDER_CONSTRUCTION`);
  const inode = ns.inode(blocks.map.fileOf(slot));
  if (inode?.kind !== 'file' || inode.underConstruction === undefined || ns.leases.ofFile(inode.id) === undefined)
    throw new HadoopError(
      'IOException',
      `The file ${blockText(block)} belonged to does not exist or it is not under construction.`,
    );
  if (inode.underConstruction.clientName !== clientName)
    throw new HadoopError(
      'LeaseExpiredException',
      `Lease mismatch: ${name} is accessed by a non lease holder ${clientName}`,
    );
  return inode;
}

/** BlockUCState. Whoever recovers a block has cut off its writer, who must not go on beside the recovery. */
function stateOf(writing: UnderConstruction | undefined): string {
  if (writing === undefined) return 'COMPLETE';
  if (writing.committed) return 'COMMITTED';
  return writing.recoveryId === 0 ? 'UNDER_CONSTRUCTION' : 'UNDER_RECOVERY';
}

/** A stamp that the DataNodes which dropped out do not have. */
export function updateBlockForPipeline(files: Files, block: Block, clientName: string): Applied<LocatedBlockProto> {
  const { ns, blocks } = files;
  const file = fileOfOpenBlock(files, block, clientName);
  const stamped = { ...block, generationStamp: nextStamp(ns) };
  const storages = openBlock(files, file)?.replicas.map(({ storage }) => storage) ?? [];
  return ns.applied(locatedBlock(blocks.parts.poolId, stamped, -1, storages));
}

export function updatePipeline(
  files: Files,
  request: { clientName: string; before: Block; after: Block; storages: readonly Storage[]; rpcIds: RpcIds },
): Applied<true> {
  const { ns } = files;
  const { before, after } = request;
  const file = fileOfOpenBlock(files, before, request.clientName);
  const last = lastBlock(file);
  if (last === undefined || last.blockId !== after.blockId || last.blockId !== before.blockId) {
    throw new HadoopError('IOException', `${blockText(after)} is not the last block of ${pathOf(file)}`);
  }
  if (after.generationStamp <= last.generationStamp)
    throw new HadoopError(
      'IOException',
      `Update ${blockText(before)} but the new block ${blockText(after)} does not have a larger generation stamp ` +
        `than the last block ${blockText(last)}`,
    );
  if (after.numBytes < last.numBytes) {
    throw new HadoopError(
      'IOException',
      `Update ${blockText(before)} (size=${last.numBytes}) to a smaller size block ${blockText(after)} ` +
        `(size=${after.numBytes})`,
    );
  }
  replaceLast(ns, file, after);
  openBlock(files, file)!.expect(request.storages, after.generationStamp);
  logBlocks(ns, file, pathOf(file), request.rpcIds);
  ns.remember(request.rpcIds, undefined);
  return ns.applied(true);
}

/** `length`: of the last block as readers may see it from now on; negative: unknown. */
export function fsync(
  files: Files,
  caller: Caller,
  request: { path: string; clientName: string; fileId: number; length: number },
): Applied<true> {
  const { ns } = files;
  const { inode, path } = inodeForWrite(ns, caller, request.path, request.fileId);
  const file = checkLease(ns, inode, path, request.clientName, request.fileId);
  const last = lastBlock(file);
  const writing = openBlock(files, file);
  if (writing !== undefined) writing.syncedMs = files.blocks.parts.host.clock.nowMs();
  if (request.length > 0 && last !== undefined && request.length > last.numBytes)
    replaceLast(ns, file, { ...last, numBytes: request.length });
  logBlocks(ns, file, path);
  return ns.applied(true);
}
