import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createLiveHost } from '../../../src/host/live/index.js';
import { OPEN_ACL_UNSAFE as acl } from '../../../src/wire/zookeeper/data/acl.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { readSnapshotFile, writeSnapshotFile } from '../../../src/zookeeper/storage/snapshot-file.js';
import { DataTree } from '../../../src/zookeeper/tree/data-tree.js';
import { SnapshotReader, SnapshotWriter } from '../../../src/zookeeper/tree/snapshot.js';

const directory = mkdtempSync(join(tmpdir(), 'halab-snapshot-'));
afterAll(() => rmSync(directory, { recursive: true }));
const header = { clientId: 1n, cxid: 0, zxid: 1n, time: 0n, type: Op.create };

test.each(['snapshot.1', 'snapshot.1.gz'])('%s of many pieces holds the tree as it was at first', async (name) => {
  const host = createLiveHost({ id: 'zk' });
  const tree = new DataTree({ extendedTypes: false });
  for (let at = 0; at < 4000; at++) {
    // One is longer than the room that a piece has.
    const data = Buffer.alloc(at === 3000 ? 1 << 20 : 1000, String(at));
    tree.apply(header, { kind: 'create', txn: { path: `/${at}`, data, acl, ephemeral: false, parentCVersion: -1 } });
  }
  const { digest, nodeCount } = tree;
  let left = 4000;
  const deleting = host.clock.every(1, () => tree.apply(header, { kind: 'delete', txn: { path: `/${--left}` } }));
  await writeSnapshotFile(host, join(directory, name), new SnapshotWriter(tree, new Map(), 1n));
  deleting.cancel();
  expect(tree.nodeCount).toBeLessThan(nodeCount);
  const restored = new DataTree({ extendedTypes: false });
  await readSnapshotFile(host.disk, join(directory, name), () => new SnapshotReader(restored, () => {}, 1 << 20));
  expect([restored.digest, restored.nodeCount]).toEqual([digest, nodeCount]);
});
