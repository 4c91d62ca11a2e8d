/** Files with blocks, from addBlock to the last replica's end, with DataNodes that the test speaks for. */
import { describe, expect, test } from 'vitest';
import {
  DatanodeCommandProto_Type as Command,
  type DatanodeCommandProto,
} from '../../../src/wire/hadoop/gen/datanode-protocol.js';
import { locationsOf } from '../../../src/namenode/blocks/located.js';
import { reportBadBlocks } from '../../../src/namenode/blocks/reports.js';
import { applyEdit } from '../../../src/namenode/namespace/apply.js';
import { concat } from '../../../src/namenode/namespace/concat.js';
import { deletePath } from '../../../src/namenode/namespace/delete.js';
import type { FileStatus } from '../../../src/namenode/namespace/file-status.js';
import type { InodeFile } from '../../../src/namenode/namespace/inode.js';
import { lastInode } from '../../../src/namenode/namespace/path.js';
import { setQuota } from '../../../src/namenode/namespace/quotas.js';
import { rename } from '../../../src/namenode/namespace/rename.js';
import { abandonBlock } from '../../../src/namenode/writing/add-block.js';
import { append, appended } from '../../../src/namenode/writing/append.js';
import { fsync, updateBlockForPipeline, updatePipeline } from '../../../src/namenode/writing/pipeline.js';
import {
  commitBlockSynchronization,
  recoverLease,
  releaseExpiredLeases,
} from '../../../src/namenode/writing/recovery.js';
import { openBlock } from '../../../src/namenode/writing/blocks-of-file.js';
import { UNDER_WAY, truncate } from '../../../src/namenode/writing/truncate.js';
import { NO_RPC_IDS, type Block } from '../../../src/wire/edits/ops/writable.js';
import { createFile } from '../namespace/new-file.js';
import { hdfs, newNamespace } from '../namespace/new-namespace.js';
import { Cluster } from './cluster.js';
import { ReplicaEvent, addDataNode, filesOf, heartbeat, tell } from './new-files.js';

const MEGABYTE = 1_048_576;

function fileAt({ ns }: Cluster, path: string): InodeFile {
  return lastInode(ns.resolveUnchecked(path)) as InodeFile;
}

describe('a file grows by blocks', () => {
  test('and closes when each has a replica', () => {
    const own = new Cluster(['a', 'b', 'c']);
    createFile(own.ns, hdfs, '/f', 'c', 3);
    const first = own.nextBlock();
    expect(new Set(first.nodes).size).toBe(3);
    const written = { ...first.block, numBytes: MEGABYTE };
    const second = own.nextBlock(written);
    const last = { ...second.block, numBytes: 77 };
    // The client asks again as long as nobody has told of the blocks.
    expect(own.complete(last)).toBe(false);
    tell(own.files, own.nodes[0]!, written, ReplicaEvent.received);
    expect(own.complete(last)).toBe(false);
    tell(own.files, own.nodes[1]!, last, ReplicaEvent.received);
    expect(own.complete(last)).toBe(true);
    expect(own.log.slice(1).map(({ type }) => type)).toEqual([
      'OP_ALLOCATE_BLOCK_ID',
      'OP_SET_GENSTAMP_V2',
      'OP_ADD_BLOCK',
      'OP_ALLOCATE_BLOCK_ID',
      'OP_SET_GENSTAMP_V2',
      'OP_ADD_BLOCK',
      'OP_CLOSE',
    ]);
    expect(fileAt(own, '/f').length).toBe(MEGABYTE + 77);
  });

  test('and closes before its last block has one, where so many may be committed only', () => {
    const own = new Cluster(['a', 'b', 'c'], { 'dfs.namenode.file.close.num-committed-allowed': '1' });
    createFile(own.ns, hdfs, '/f', 'c', 3);
    const first = own.nextBlock();
    const written = { ...first.block, numBytes: MEGABYTE };
    const second = own.nextBlock(written);
    const last = { ...second.block, numBytes: 77 };
    expect(own.complete(last)).toBe(false);
    tell(own.files, own.nodes[0]!, written, ReplicaEvent.received);
    expect(own.complete(last)).toBe(true);
    // Who reads it at once is sent to those that write it.
    expect(locationsOf(own.blocks, last).storages).toHaveLength(3);
    const again = { path: '/f', clientName: 'c', clientMachine: 'm', newBlock: false, rpcIds: NO_RPC_IDS };
    expect(() => append(own.files, hdfs, again)).toThrow('is COMMITTED but not yet COMPLETE');
    tell(own.files, own.nodes[1]!, last, ReplicaEvent.received);
    append(own.files, hdfs, again);
  });

  test('and a client that lost the answer gets the same block again', () => {
    const own = new Cluster(['a']);
    createFile(own.ns, hdfs, '/f', 'c', 1);
    expect(own.nextBlock().block).toEqual(own.nextBlock().block);
  });

  test('where there is no DataNode, in words that clients know', () => {
    const own = new Cluster([]);
    createFile(own.ns, hdfs, '/f', 'c', 3);
    expect(() => own.nextBlock()).toThrow(
      'File /f could only be written to 0 of the 1 minReplication nodes. There are 0 datanode(s) running and 0 ' +
        'node(s) are excluded in this operation.',
    );
  });
});

test('what is deleted goes from the DataNodes, once the edit is durable', () => {
  const own = new Cluster(['a', 'b', 'c']);
  own.write(5);
  deletePath(own.ns, hdfs, '/f', false, NO_RPC_IDS);
  expect(own.deletions()).toEqual([]);
  own.manual.settle();
  expect(own.deletions()).toEqual(['a', 'b', 'c']);
  expect(own.files.blocks.map.count).toBe(0);
});

test('a replica that is lost is made anew, and one too many goes', () => {
  const own = new Cluster(['a', 'b', 'c', 'd'], { 'dfs.namenode.heartbeat.recheck-interval': '1000' });
  own.files.blocks.start();
  const block = own.write(5);
  const holders = own.nodes.filter((node) => node.storages.values().next().value!.blocks === 1);
  const [lost, ...left] = holders;
  const spare = own.nodes.find((node) => !holders.includes(node))!;
  for (let s = 0; s < 40; s++) {
    own.advance(1000);
    for (const node of own.nodes) if (node !== lost) heartbeat(own.files, node);
  }
  expect(lost!.alive).toBe(false);
  // Told with one of the heartbeats above.
  expect(own.files.blocks.redundancy.pending).toBe(1);
  tell(own.files, spare, block, ReplicaEvent.received);
  expect(own.files.blocks.redundancy.pending).toBe(0);
  expect(own.files.blocks.redundancy.lowRedundancy).toBe(0);
  addDataNode(own.files, lost!.uuid);
  own.allHaveReported();
  tell(own.files, lost!, block, ReplicaEvent.received);
  expect(own.deletions()).toHaveLength(1);
  expect(left).toHaveLength(2);
});

test('after a failover nothing too many goes before every holder has reported', () => {
  const own = new Cluster(['a', 'b', 'c', 'd']);
  const block = own.write(5);
  own.files.blocks.becomeStandby();
  own.files.blocks.becomeActive();
  own.files.blocks.redundancy.start();
  for (const node of own.nodes) tell(own.files, node, block, ReplicaEvent.received);
  expect([own.deletions(), own.files.blocks.redundancy.postponed]).toEqual([[], 1]);
  own.allHaveReported();
  own.advance(3000);
  expect(own.deletions()).toHaveLength(1);
});

describe('a file is opened again', () => {
  test('to append to its last block, which gets a new stamp', () => {
    const own = new Cluster(['a', 'b', 'c']);
    const before = own.write(5);
    const request = { path: '/f', clientName: 'c', clientMachine: 'm', newBlock: false, rpcIds: NO_RPC_IDS };
    const { block } = append(own.files, hdfs, request).value;
    expect(block!.locs).toHaveLength(3);
    const stamped = updateBlockForPipeline(own.files, before, 'c').value.b;
    const after = { ...before, generationStamp: Number(stamped.generationStamp) };
    const storages = own.nodes.map((node) => node.storages.values().next().value!);
    updatePipeline(own.files, { clientName: 'c', before, after, storages, rpcIds: NO_RPC_IDS });
    const longer = { ...after, numBytes: 9 };
    expect(own.complete(longer)).toBe(false);
    tell(own.files, own.nodes[0]!, longer, ReplicaEvent.received);
    expect(own.complete(longer)).toBe(true);
    expect(fileAt(own, '/f').blocks).toEqual([longer]);
  });

  test('to be cut within a block, by a recovery', () => {
    const own = new Cluster(['a', 'b', 'c']);
    own.write(9);
    const rpcIds = { clientId: Buffer.alloc(16, 1), callId: 5 };
    const request = { path: '/f', newLength: 4, clientName: 'c', clientMachine: 'm', rpcIds };
    expect(truncate(own.files, hdfs, request).value).toBe(false);
    // Sent again, it must not cut off what somebody has appended since (HDFS-16322).
    expect(own.files.ns.retryCache.get(rpcIds.clientId, 5)?.payload).toBe(UNDER_WAY);
    own.manual.settle();
    const asked = own.nodes.flatMap((node) => heartbeat(own.files, node));
    expect(asked.map(({ cmdType }) => cmdType)).toEqual([Command.BlockRecoveryCommand]);
    const [recovering] = asked[0]!.recoveryCmd!.blocks;
    expect([recovering!.truncateBlock!.numBytes, recovering!.block.locs.length]).toEqual([4n, 3]);
    const [block] = fileAt(own, '/f').blocks;
    commitBlockSynchronization(own.files, {
      block: block!,
      newStamp: Number(recovering!.newGenStamp),
      newLength: 4,
      closeFile: true,
      deleteBlock: false,
      storages: own.nodes.map((node) => node.storages.values().next().value!),
    });
    expect([fileAt(own, '/f').length, fileAt(own, '/f').underConstruction]).toEqual([4, undefined]);
  });

  test('only where the quota has room for a whole block', () => {
    const own = new Cluster(['a', 'b', 'c']);
    own.write(9);
    setQuota(own.ns, hdfs, '/', -1n, 100n);
    const writer = { path: '/f', clientName: 'c', clientMachine: 'm', rpcIds: NO_RPC_IDS };
    const full = 'The DiskSpace quota of / is exceeded';
    expect(() => append(own.files, hdfs, { ...writer, newBlock: false })).toThrow(full);
    expect(() => append(own.files, hdfs, { ...writer, newBlock: true })).toThrow(full);
    expect(() => truncate(own.files, hdfs, { ...writer, newLength: 4 })).toThrow(full);
    expect(fileAt(own, '/f')).toMatchObject({ length: 9, underConstruction: undefined });
    expect(truncate(own.files, hdfs, { ...writer, newLength: 0 }).value).toBe(true);
  });
});

test('a writer that is gone: its last block is recovered, then the file closed', () => {
  const own = new Cluster(['a', 'b', 'c']);
  createFile(own.ns, hdfs, '/f', 'c', 3);
  const { block } = own.nextBlock();
  own.advance(1_300_000);
  expect(releaseExpiredLeases(own.files, 1_200_000)).toBe(0);
  const ask = (): DatanodeCommandProto[] => own.nodes.flatMap((node) => heartbeat(own.files, node));
  // Not for a stamp that another active might never hear of.
  expect(ask()).toEqual([]);
  own.manual.settle();
  const asked = ask();
  expect(asked).toHaveLength(1);
  const newStamp = Number(asked[0]!.recoveryCmd!.blocks[0]!.newGenStamp);
  const storages = own.nodes.slice(0, 2).map((node) => node.storages.values().next().value!);
  const result = { block, newLength: 3, closeFile: true, deleteBlock: false, storages };
  expect(() => commitBlockSynchronization(own.files, { ...result, newStamp: 1 })).toThrow('does not match current');
  commitBlockSynchronization(own.files, { ...result, newStamp });
  expect(fileAt(own, '/f').blocks).toEqual([{ ...block, generationStamp: newStamp, numBytes: 3 }]);
  expect(fileAt(own, '/f').underConstruction).toBe(undefined);
});

test('a recovery has thirty heartbeats before another one takes its place', () => {
  const own = new Cluster(['a']);
  createFile(own.ns, hdfs, '/f', 'c', 1);
  own.nextBlock();
  const after = (ms: number): number => {
    own.advance(ms);
    const asks = { holder: 'other', machine: 'm', reason: 'RECOVER_LEASE', force: true } as const;
    expect(recoverLease(own.files, fileAt(own, '/f'), '/f', asks)).toBe(false);
    return openBlock(own.files, fileAt(own, '/f'))!.recoveryId;
  };
  const first = after(0);
  expect(after(89_999)).toBe(first);
  expect(after(1)).toBeGreaterThan(first);
});

test('a recovery that leads nowhere is begun again, however many other writers are gone since', () => {
  const own = new Cluster(['a', 'b', 'c']);
  createFile(own.ns, hdfs, '/f', 'c', 3);
  own.nextBlock();
  const recoveries = new Set<number>();
  for (let i = 0; i < 12; i++) {
    createFile(own.ns, hdfs, `/g${i}`, `d${i}`, 3);
    own.nextBlock(undefined, { path: `/g${i}`, clientName: `d${i}` });
    own.advance(600_000);
    releaseExpiredLeases(own.files, 1_200_000);
    recoveries.add(openBlock(own.files, fileAt(own, '/f'))!.recoveryId);
  }
  expect(recoveries.size).toBeGreaterThan(3);
});

test('what the active did not come to delete, the next one has deleted when it is reported', () => {
  const own = new Cluster(['a', 'b']);
  const block = own.write(5, 2);
  own.blocks.becomeStandby();
  deletePath(own.ns, hdfs, '/f', false, NO_RPC_IDS);
  own.blocks.becomeActive();
  // The active has it deleted and nobody is told when it is gone: to ask again for all of it would go on for ever.
  expect(own.deletions()).toEqual([]);
  tell(own.files, own.node('b'), block, ReplicaEvent.received);
  expect(own.deletions()).toEqual(['b']);
});

test('a standby knows the replicas that it was told of before the edits came', () => {
  const own = new Cluster(['a', 'b', 'c']);
  const standby = newNamespace().ns;
  const files = filesOf(standby);
  standby.blockIndex = files.blocks;
  const nodes = ['a', 'b', 'c'].map((name) => addDataNode(files, name));
  const block = own.write(5);
  for (const node of nodes) tell(files, node, block, ReplicaEvent.received);
  expect([files.blocks.reported.total, files.blocks.queued.count]).toEqual([0, 3]);
  own.log.forEach((op, i) => applyEdit(standby, BigInt(i + 1), op));
  expect([files.blocks.reported.total, files.blocks.reported.safe, files.blocks.queued.count]).toEqual([1, 1, 0]);
  expect(files.blocks.map.replicaCount(files.blocks.map.find(block.blockId))).toBe(3);
});

test('what a DataNode tells late, and has told better since, makes no replica a bad one at the next active', () => {
  const own = new Cluster(['a']);
  const standby = newNamespace().ns;
  const files = filesOf(standby);
  standby.blockIndex = files.blocks;
  const node = addDataNode(files, 'a');
  const block = own.write(5, 1);
  own.log.forEach((op, i) => applyEdit(standby, BigInt(i + 1), op));
  tell(files, node, { ...block, generationStamp: block.generationStamp - 1, numBytes: 0 }, ReplicaEvent.receiving);
  tell(files, node, block, ReplicaEvent.received);
  expect(files.blocks.queued.count).toBe(0);
  files.blocks.becomeActive();
  expect(files.blocks.corrupt.size).toBe(0);
});

describe('files change hands with their blocks', () => {
  test('concat: nothing is copied, and nothing deleted', () => {
    const own = new Cluster(['a']);
    const parts = ['/t', '/s1', '/s2'].map((path, i) => {
      const block = own.write(i + 1, 1);
      rename(own.ns, hdfs, '/f', path, NO_RPC_IDS);
      return block;
    });
    concat(own.ns, hdfs, { target: '/t', sources: ['/s1', '/s2'], rpcIds: NO_RPC_IDS });
    expect([fileAt(own, '/t').blocks, fileAt(own, '/t').length]).toEqual([parts, 6]);
    own.manual.settle();
    expect([own.deletions(), own.blocks.map.count, own.ns.blockCount]).toEqual([[], 3, 3]);
    deletePath(own.ns, hdfs, '/t', false, NO_RPC_IDS);
    own.manual.settle();
    expect([own.deletions(), own.blocks.map.count]).toEqual([['a'], 0]);
  });

  test('a block that is given up is gone, and the next one goes elsewhere', () => {
    const own = new Cluster(['a', 'b']);
    createFile(own.ns, hdfs, '/f', 'c', 1);
    const { block, nodes } = own.nextBlock();
    abandonBlock(own.files, hdfs, { path: '/f', clientName: 'c', fileId: 0, block });
    expect(fileAt(own, '/f').blocks).toEqual([]);
    expect(own.nextBlock(undefined, { excluded: nodes, excludedCount: 1 }).nodes).not.toEqual(nodes);
  });
});

test('a bad replica is replaced, and goes when there are enough good ones', () => {
  const own = new Cluster(['a', 'b', 'c']);
  const block = own.write(5, 2);
  const [bad] = own.holders();
  const b = { poolId: 'BP-1', blockId: block.blockId, generationStamp: 1001n, numBytes: 5n };
  const { message, storages } = own.node(bad!);
  const located = { offset: 0n, corrupt: false, isCached: [], storageTypes: [], blockTokens: [] };
  const blockToken = { identifier: Buffer.alloc(0), password: Buffer.alloc(0), kind: '', service: '' };
  reportBadBlocks(own.blocks, [{ ...located, b, locs: [message], storageIDs: [...storages.keys()], blockToken }]);
  expect(own.deletions()).toEqual([]);
  own.advance(3000);
  const transfers = own.nodes.flatMap((node) => heartbeat(own.files, node));
  const target = transfers[0]!.blkCmd!.targets[0]!.datanodes[0]!.id.datanodeUuid;
  expect(own.holders()).not.toContain(target);
  tell(own.files, own.node(target), block, ReplicaEvent.received);
  expect(own.deletions()).toEqual([bad]);
  expect(own.holders()).not.toContain(bad);
});

test('bad replicas make room for good ones where no other DataNode is left', () => {
  const own = new Cluster(['a', 'b', 'c', 'd']);
  const block = own.write(5);
  const slot = own.blocks.map.find(block.blockId);
  const spare = own.nodes.find(({ uuid }) => !own.holders().includes(uuid))!;
  tell(own.files, spare, block, ReplicaEvent.received);
  const [first, second] = own.nodes;
  for (const node of [first!, second!]) {
    const [storage] = node.storages.values();
    own.blocks.markCorrupt(slot, storage!, 'its checksums do not match', block);
  }
  expect(own.deletions()).toEqual([first!.uuid]);
  own.advance(3000);
  const targets = own.nodes.flatMap((node) => heartbeat(own.files, node).flatMap(({ blkCmd }) => blkCmd!.targets));
  expect(targets.map(({ datanodes }) => datanodes[0]!.id.datanodeUuid)).toEqual([first!.uuid]);
});

describe('the next active', () => {
  const client = Buffer.alloc(16, 1);
  const writer = { path: '/f', clientName: 'c', clientMachine: 'm' };

  /** Holds what `own` has logged, and no DataNode yet. */
  function takesOver(own: Cluster): Cluster {
    const next = new Cluster([]);
    next.ns.closeForWrite();
    own.log.forEach((op, i) => applyEdit(next.ns, BigInt(i + 1), op));
    next.ns.openForWrite({ append: (op) => BigInt(own.log.push(op)) });
    return next;
  }

  test('gives a client that asks again the answer that the old one owes', () => {
    const own = new Cluster(['a']);
    const written = own.write(5, 1);
    const { block } = append(own.files, hdfs, {
      ...writer,
      newBlock: false,
      rpcIds: { clientId: client, callId: 7 },
    }).value;
    const [storage] = own.node('a').storages.values();
    const after = { ...written, generationStamp: written.generationStamp + 1 };
    updatePipeline(own.files, {
      clientName: 'c',
      before: written,
      after,
      storages: [storage!],
      rpcIds: { clientId: client, callId: 8 },
    });
    const next = takesOver(own);
    const { payload } = next.ns.retryCache.get(client, 7)!;
    const again = appended(next.files, payload as FileStatus, false).block!;
    expect([again.b.blockId, again.offset]).toEqual([block!.b.blockId, block!.offset]);
    expect(next.ns.retryCache.get(client, 8)).toBeDefined();
  });

  test('gives up no block of which the DataNodes have yet to tell', () => {
    const own = new Cluster(['a']);
    createFile(own.ns, hdfs, '/f', 'c', 1);
    const { block } = own.nextBlock();
    const next = takesOver(own);
    const file = fileAt(next, '/f');
    const asks = { holder: 'other', machine: 'm', reason: 'RECOVER_LEASE', force: true } as const;
    expect(recoverLease(next.files, file, '/f', asks)).toBe(false);
    // One that waits for an answer of this NameNode's former self has not even noticed yet.
    next.advance(60_000);
    expect(recoverLease(next.files, file, '/f', asks)).toBe(false);
    next.advance(10_000);
    const node = addDataNode(next.files, 'a');
    for (const storage of node.storages.values()) storage.reports = 0;
    expect(recoverLease(next.files, file, '/f', asks)).toBe(false);
    tell(next.files, node, { ...block, numBytes: 5 }, ReplicaEvent.receiving);
    expect(recoverLease(next.files, file, '/f', asks)).toBe(false);
    next.manual.settle();
    expect(heartbeat(next.files, node)[0]?.recoveryCmd?.blocks[0]?.block.b.blockId).toBe(block.blockId);
  });

  test('gives an empty block up when every DataNode had its say since the failover, and since the last sync', () => {
    const own = new Cluster(['a']);
    createFile(own.ns, hdfs, '/f', 'c', 1);
    own.nextBlock();
    const next = takesOver(own);
    const node = addDataNode(next.files, 'a');
    const asks = { holder: 'other', machine: 'm', reason: 'RECOVER_LEASE', force: true } as const;
    const closesAfter = (heartbeats: number): boolean => {
      for (let i = 0; i < heartbeats; i++) {
        next.advance(3000);
        heartbeat(next.files, node);
      }
      return recoverLease(next.files, fileAt(next, '/f'), '/f', asks);
    };
    next.advance(70_000);
    next.blocks.becomeActive();
    expect([closesAfter(0), closesAfter(1)]).toEqual([false, false]);
    fsync(next.files, hdfs, { path: '/f', clientName: 'c', fileId: 0, length: -1 });
    expect([closesAfter(1), closesAfter(1)]).toEqual([false, true]);
    expect(fileAt(next, '/f').blocks).toEqual([]);
  });
});

describe('a writer whose block is being recovered cannot end it under the old stamp', () => {
  function recovered(holder: string, force: boolean): [Cluster, Block] {
    const own = new Cluster(['a']);
    createFile(own.ns, hdfs, '/f', 'c', 1);
    const block = { ...own.nextBlock().block, numBytes: 5 };
    tell(own.files, own.node('a'), block, ReplicaEvent.received);
    own.advance(61_000);
    const asks = () =>
      recoverLease(own.files, fileAt(own, '/f'), '/f', { holder, machine: 'm', reason: 'APPEND_FILE', force });
    if (force) expect(asks()).toBe(false);
    else expect(asks).toThrow('lease recovery is in progress');
    return [own, block];
  }

  test.each([
    ['recoverLease', true, 'other'],
    ['an append after the soft limit', false, expect.stringMatching(/^HDFS_NameNode/)],
  ])('%s takes its lease, and the edits say so', (_who, force, newHolder) => {
    const [own, block] = recovered('other', force);
    expect(own.log.at(-1)).toMatchObject({ type: 'OP_REASSIGN_LEASE', leaseHolder: 'c', newHolder });
    expect(() => own.complete(block)).toThrow('is not the lease owner');
  });

  test('one that has asked for the recovery itself keeps it, and is refused all the same', () => {
    const [own, block] = recovered('c', true);
    expect(() => own.complete(block)).toThrow('whereas it is under recovery');
    expect(() => own.nextBlock(block)).toThrow('whereas it is under recovery');
  });
});
