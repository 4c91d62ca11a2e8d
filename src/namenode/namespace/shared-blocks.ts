/**
 * Blocks that a file shares with its snapshots. In Hadoop such a block is one object (BlockInfo); here each version
 * (history.ts) has a list of values, which are kept the same.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import type { InodeFile } from './inode.js';

/** A snapshot of the file has the block. */
export function isInSnapshot(file: InodeFile, { blockId }: Block): boolean {
  const versions = file.extra?.history?.versions;
  return versions?.some(({ blocks }) => blocks.some((each) => each.blockId === blockId)) === true;
}

/**
 * Whether an append may continue in the file's last block. A snapshot records only its length, so it would return the
 * appended bytes in place of its own later blocks.
 */
export function mayGrow(file: InodeFile, { blockId, numBytes }: Block): boolean {
  const versions = file.extra?.history?.versions ?? [];
  const isFollowed = versions.some(({ blocks }) => blocks.slice(0, -1).some((each) => each.blockId === blockId));
  return numBytes < file.blockSize && !isFollowed;
}

/** The block has grown or has a new stamp. A snapshot that kept the old one would take its replicas for corrupt. */
export function renewInSnapshots(file: InodeFile, block: Block): void {
  for (const version of file.extra?.history?.versions ?? []) {
    const at = version.blocks.findLastIndex(({ blockId }) => blockId === block.blockId);
    if (at >= 0) version.blocks = version.blocks.with(at, block);
  }
}
