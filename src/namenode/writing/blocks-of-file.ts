/**
 * What all operations on files that are being written share: the last block, its end, new ids and stamps, and the
 * closing. Mirrors FSNamesystem.{commitOrCompleteLastBlock, checkFileProgress, createNewBlock, nextGenerationStamp}.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import { NO_RPC_IDS } from '../../wire/edits/ops/writable.js';
import type { BlockManager } from '../blocks/block-manager.js';
import { NO_SLOT } from '../blocks/block-map.js';
import type { UnderConstruction } from '../blocks/under-construction.js';
import { finalizeFile } from '../namespace/complete.js';
import { HadoopError } from '../namespace/errors.js';
import type { InodeFile } from '../namespace/inode.js';
import type { Namespace } from '../namespace/namespace.js';

/** The two halves of a file with blocks. */
export interface Files {
  readonly ns: Namespace;
  readonly blocks: BlockManager;
}

/** `blk_1073741825_1001`, as Hadoop's messages have it. */
export function blockText(block: Block | undefined): string {
  return block === undefined ? 'null' : `blk_${block.blockId}_${block.generationStamp}`;
}

export function isSame(a: Block | undefined, b: Block | undefined): boolean {
  if (a === undefined || b === undefined) return a === b;
  return a.blockId === b.blockId && a.generationStamp === b.generationStamp;
}

export function lastBlock(file: InodeFile): Block | undefined {
  return file.blocks[file.blocks.length - 1];
}

export function replaceLast(ns: Namespace, file: InodeFile, block: Block): void {
  ns.setBlocks(file, [...file.blocks.slice(0, -1), block]);
}

/** What is known of its last block as long as that is not complete. */
export function openBlock({ blocks }: Files, file: InodeFile): UnderConstruction | undefined {
  const last = lastBlock(file);
  const slot = last === undefined ? NO_SLOT : blocks.map.find(last.blockId);
  return slot === NO_SLOT ? undefined : blocks.writing.get(slot);
}

export function isComplete({ blocks }: Files, block: Block | undefined): boolean {
  const slot = block === undefined ? NO_SLOT : blocks.map.find(block.blockId);
  return slot === NO_SLOT || blocks.map.isComplete(slot);
}

export function areComplete(files: Files, blocks: readonly Block[]): boolean {
  return blocks.every((block) => isComplete(files, block));
}

/** Those that must be complete before the file grows: all but the last, and what need only be committed before that. */
export function blocksBehind({ blocks }: Files, file: InodeFile): readonly Block[] {
  return file.blocks.slice(0, -1 - blocks.parts.config.committedAllowed);
}

/**
 * Of the last blocks, dfs.namenode.file.close.num-committed-allowed need no replica yet if more DataNodes write them
 * than must. Mirrors INodeFile.checkBlockComplete.
 */
export function mayClose(files: Files, file: InodeFile): boolean {
  const { committedAllowed, minReplication } = files.blocks.parts.config;
  return file.blocks.every((block, i) => {
    if (isComplete(files, block)) return true;
    const writing = files.blocks.writing.get(files.blocks.map.find(block.blockId))!;
    const allowed = i >= file.blocks.length - committedAllowed;
    return allowed && writing.committed && writing.replicas.length > minReplication;
  });
}

export function nextStamp(ns: Namespace): number {
  const genStamp = ++ns.blockIds.genStampV2;
  ns.log({ type: 'OP_SET_GENSTAMP_V2', genStamp });
  return genStamp;
}

export function newBlock({ ns, blocks }: Files): Block {
  let blockId = ns.blockIds.lastAllocatedBlockId;
  do blockId++;
  while (blocks.map.find(blockId) !== NO_SLOT);
  ns.blockIds.lastAllocatedBlockId = blockId;
  ns.log({ type: 'OP_ALLOCATE_BLOCK_ID', blockId });
  return { blockId, numBytes: 0, generationStamp: nextStamp(ns) };
}

/** The client says how long its last block became. Too late once a recovery gives the replicas another stamp. */
export function commitByWriter(files: Files, file: InodeFile, committed: Block | undefined): void {
  if (committed !== undefined && openBlock(files, file)?.recoveryId) {
    const text = `Commit or complete block ${blockText(committed)}, whereas it is under recovery.`;
    throw new HadoopError('IOException', text);
  }
  commitLast(files, file, committed);
}

/** The last block has its final length. */
export function commitLast(files: Files, file: InodeFile, committed: Block | undefined): void {
  const { ns, blocks } = files;
  const last = lastBlock(file);
  const writing = openBlock(files, file);
  if (committed === undefined || last === undefined || writing === undefined || writing.committed) return;
  if (!isSame(last, committed)) {
    throw new HadoopError(
      'IOException',
      `Commit block with mismatching GS. NN has ${blockText(last)}, client submits ${blockText(committed)}`,
    );
  }
  if (committed.numBytes < last.numBytes) {
    throw new HadoopError(
      'IOException',
      `commitBlock length is less than the stored one ${committed.numBytes} vs. ${last.numBytes}`,
    );
  }
  replaceLast(ns, file, { ...last, numBytes: committed.numBytes });
  blocks.commit(blocks.map.find(last.blockId));
}

/** OP_UPDATE_BLOCKS: all that the file has. */
export function logBlocks(ns: Namespace, file: InodeFile, path: string, rpcIds = NO_RPC_IDS): void {
  ns.log({ type: 'OP_UPDATE_BLOCKS', path, blocks: file.blocks, rpcIds });
}

export function close({ ns }: Files, file: InodeFile, path: string): void {
  finalizeFile(ns, file, path);
}
