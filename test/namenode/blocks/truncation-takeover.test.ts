/** A truncation within a block that the active has acknowledged, and did not live to see carried out. */
import { expect, test } from 'vitest';
import { applyEdit } from '../../../src/namenode/namespace/apply.js';
import type { InodeFile } from '../../../src/namenode/namespace/inode.js';
import { lastInode } from '../../../src/namenode/namespace/path.js';
import { allowSnapshot, createSnapshot, deleteSnapshot } from '../../../src/namenode/namespace/snapshots.js';
import { releaseLease } from '../../../src/namenode/writing/recovery.js';
import { truncate } from '../../../src/namenode/writing/truncate.js';
import { NO_RPC_IDS } from '../../../src/wire/edits/ops/writable.js';
import { hdfs } from '../namespace/new-namespace.js';
import { Cluster } from './cluster.js';
import { ReplicaEvent, heartbeat, tell } from './new-files.js';

const NODES = ['a', 'b', 'c'];

const COPIED = 'kept, and one DataNode has made the shorter block';
const SNAPSHOTS = ['none', 'kept', 'deleted meanwhile', COPIED];

test.each(SNAPSHOTS)('the next active has it carried out; snapshot: %s', (snapshot) => {
  const old = new Cluster(NODES);
  const block = old.write(1000);
  if (snapshot !== 'none') {
    allowSnapshot(old.ns, hdfs, '/');
    createSnapshot(old.ns, hdfs, '/', 's', NO_RPC_IDS);
  }
  truncate(old.files, hdfs, { path: '/f', newLength: 300, clientName: 'c', clientMachine: 'm', rpcIds: NO_RPC_IDS });
  if (snapshot === 'deleted meanwhile') deleteSnapshot(old.ns, hdfs, '/', 's', NO_RPC_IDS);

  const next = new Cluster(NODES);
  for (const [index, op] of old.log.entries()) applyEdit(next.ns, BigInt(index + 1), op);
  for (const node of next.nodes) tell(next.files, node, block, ReplicaEvent.received);
  const file = lastInode(next.ns.resolveUnchecked('/f')) as InodeFile;
  if (snapshot === COPIED) tell(next.files, next.node('a'), file.blocks[0]!, ReplicaEvent.received);
  expect(releaseLease(next.files, file, '/f')).toBe(false);
  next.manual.settle();

  const commands = next.nodes.flatMap((node) => heartbeat(next.files, node));
  const [recovery, ...others] = commands.flatMap(({ recoveryCmd }) => recoveryCmd?.blocks ?? []);
  expect(others).toEqual([]);
  expect(recovery?.truncateBlock).toMatchObject({ blockId: file.blocks[0]!.blockId, numBytes: 300n });
  expect([recovery!.block.b.blockId, recovery!.block.locs.length]).toEqual([block.blockId, 3]);
  expect(commands.filter(({ blkCmd }) => blkCmd !== undefined)).toEqual([]);
});
