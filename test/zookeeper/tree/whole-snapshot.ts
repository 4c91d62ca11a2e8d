/** Trees, and their snapshots, in one piece. */
import { SnapshotReader, SnapshotWriter } from '../../../src/zookeeper/tree/snapshot.js';
import type { DataNode } from '../../../src/zookeeper/tree/data-node.js';
import type { DataTree } from '../../../src/zookeeper/tree/data-tree.js';
import type { Snapshot } from '../../../src/zookeeper/contract.js';

export const nodesOf = (tree: DataTree): [string, DataNode][] =>
  tree.node('')!.subtree.map((node) => [node.path, node]);

export function bytesOf(snapshot: Snapshot, pieceBytes = 1 << 16): Buffer {
  const pieces: Buffer[] = [];
  for (let piece = snapshot.take(pieceBytes); piece !== undefined; piece = snapshot.take(pieceBytes))
    pieces.push(piece);
  return Buffer.concat(pieces);
}

export function writeSnapshot(tree: DataTree, sessions: ReadonlyMap<bigint, number>): Buffer {
  return bytesOf(new SnapshotWriter(tree, sessions, 0n));
}

/** The sessions; what follows the snapshot in `bytes` is left alone. */
export function readSnapshot(tree: DataTree, bytes: Uint8Array): Map<bigint, number> {
  let sessions: Map<bigint, number> | undefined;
  const restored = (found: Map<bigint, number>): void => {
    sessions = found;
  };
  const reader = new SnapshotReader(tree, restored, Number.POSITIVE_INFINITY);
  reader.push(bytes);
  reader.end();
  return sessions!;
}
