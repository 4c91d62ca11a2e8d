/** What a snapshot file holds, compressed or not. */
import { liveDisk } from '../../../host/live/disk.js';
import { readSnapshotFile } from '../../../zookeeper/storage/snapshot-file.js';
import { DataTree } from '../../../zookeeper/tree/data-tree.js';
import { SnapshotReader } from '../../../zookeeper/tree/snapshot.js';

export interface SnapshotContent {
  readonly tree: DataTree;
  /** Time-out of each session. */
  readonly sessions: ReadonlyMap<bigint, number>;
}

/** Throws LabError `MALFORMED`. */
export async function readSnapshot(path: string): Promise<SnapshotContent> {
  const tree = new DataTree({ extendedTypes: false });
  let sessions: ReadonlyMap<bigint, number> = new Map();
  const restored = (all: ReadonlyMap<bigint, number>): void => {
    sessions = all;
  };
  await readSnapshotFile(liveDisk({}), path, () => new SnapshotReader(tree, restored, Number.POSITIVE_INFINITY));
  return { tree, sessions };
}
