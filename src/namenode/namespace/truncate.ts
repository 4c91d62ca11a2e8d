/** What a truncation changes, live or from the log. Mirrors FSDirTruncateOp.unprotectedTruncate. */
import type { Block } from '../../wire/edits/ops/writable.js';
import type { InodeFile, UnderConstruction } from './inode.js';
import type { Namespace } from './namespace.js';

/** Its last block, complete until now, is written on; a full one stays as it is. */
export function reopenLastBlock(ns: Namespace, file: InodeFile): void {
  const last = file.blocks[file.blocks.length - 1];
  if (last !== undefined && last.numBytes < file.blockSize) ns.blockIndex.reopened(file, last);
}

/** How many bytes of the last block that is left are still too many; its block stays whole until it is recovered. */
export function cutBlocks(ns: Namespace, file: InodeFile, newLength: number, mtime: number): number {
  ns.recordModification(file);
  let length = 0;
  let kept = 0;
  while (length < newLength && kept < file.blocks.length) length += file.blocks[kept++]!.numBytes;
  if (kept < file.blocks.length) ns.setBlocks(file, file.blocks.slice(0, kept));
  file.mtime = mtime;
  return length - newLength;
}

/**
 * The last block is to become shorter: itself under a new stamp, or, where a snapshot has it, another one in its place.
 * `block` tells which, by its id.
 */
export function shortenLast(
  ns: Namespace,
  file: InodeFile,
  { writer, block, tooMany }: { writer: UnderConstruction; block: Block; tooMany: number },
): void {
  const last = file.blocks[file.blocks.length - 1]!;
  ns.beginWriting(file, writer);
  ns.blockIds.genStampV2 = Math.max(ns.blockIds.genStampV2, block.generationStamp);
  const shorter = { ...block, numBytes: last.numBytes - tooMany };
  if (block.blockId === last.blockId) ns.blockIndex.reopened(file, last);
  else {
    ns.blockIndex.copying(last);
    ns.setBlocks(file, [...file.blocks.slice(0, -1), shorter]);
  }
  ns.blockIndex.truncating(last, shorter);
}
