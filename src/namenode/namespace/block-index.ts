/**
 * What a namespace tells of the blocks of its files, live, from the log and from an image alike. Blocks change through
 * Namespace's methods alone (`setBlocks`, `moveBlocks`, `beginWriting`, `endWriting`, `unlink`), and these call here;
 * whether a block that a file lost is gone for good (no snapshot holds it) is theirs to decide. Mirrors what
 * FSNamesystem asks of BlockManager: addBlockCollection, setReplication, removeBlocks.
 */
import type { Block } from '../../wire/edits/ops/writable.js';
import type { InodeFile } from './inode.js';

export interface BlockIndex {
  /** The file has a block that nobody had. All but the last block of a file that is being written are complete. */
  added(file: InodeFile, block: Block): void;
  /** Its size, its generation stamp, its file, or whether somebody writes it. */
  changed(file: InodeFile, block: Block): void;
  /** The last block of a file that was closed is written on. */
  reopened(file: InodeFile, block: Block): void;
  /** A shorter copy of it is about to take its place: until that is made it stays, whoever sees it. */
  copying(block: Block): void;
  /** The last block of a file is to become `to` by a recovery, of the replicas of `from`. */
  truncating(from: Block, to: Block): void;
  /** Neither a file nor a snapshot has it any more: its replicas may go. */
  removed(block: Block): void;
  /** The file, or a snapshot of it, may want another number of replicas of its blocks. */
  replicationChanged(file: InodeFile): void;
  /** The namespace is empty again, before an image is loaded. */
  cleared(): void;
}

/** For a namespace that nobody stores blocks for: tools, tests. */
export const NO_BLOCK_INDEX: BlockIndex = {
  added() {},
  changed() {},
  reopened() {},
  copying() {},
  truncating() {},
  removed() {},
  replicationChanged() {},
  cleared() {},
};
