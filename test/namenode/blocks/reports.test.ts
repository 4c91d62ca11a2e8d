/** What full reports may change, and what holds a DataNode that is to leave. */
import { describe, expect, test } from 'vitest';
import { AdminState, type DataNode } from '../../../src/namenode/blocks/data-node.js';
import { locationsOf } from '../../../src/namenode/blocks/located.js';
import { fullReport } from '../../../src/namenode/blocks/reports.js';
import { rename } from '../../../src/namenode/namespace/rename.js';
import { NO_RPC_IDS, type Block } from '../../../src/wire/edits/ops/writable.js';
import { BinaryWriter } from '../../../src/wire/protobuf.js';
import { createFile } from '../namespace/new-file.js';
import { hdfs } from '../namespace/new-namespace.js';
import { Cluster } from './cluster.js';
import { ReplicaEvent, heartbeat, tell } from './new-files.js';

describe('a full report', () => {
  /** One finished replica on the only disk. */
  function reports(own: Cluster, node: DataNode, { blockId, generationStamp, numBytes }: Block): void {
    const blocks = [1n, 0n, blockId, BigInt(numBytes), BigInt(generationStamp), -1n, -1n, -1n];
    const done = (): void => undefined;
    const report = { storage: { storageUuid: `DS-${node.uuid}` }, blocks, blocksBuffers: [] };
    fullReport(own.blocks, node, [report], done, done);
    own.manual.settle();
  }

  test('makes no rotten replica a good one, nor one that is to go', () => {
    const own = new Cluster(['a', 'b', 'c']);
    const block = own.write(5, 2);
    const slot = own.blocks.map.find(block.blockId);
    const [bad, good] = own.holders().map((name) => own.node(name)) as [DataNode, DataNode];
    own.blocks.markCorrupt(slot, [...bad.storages.values()][0]!, 'a reader found it', block);
    reports(own, bad, block);
    expect(own.blocks.corrupt.get(slot)?.has(bad)).toBe(true);
    const spare = own.nodes.find((node) => node !== bad && node !== good)!;
    tell(own.files, spare, block, ReplicaEvent.received);
    reports(own, bad, block);
    expect(own.holders()).not.toContain(bad.uuid);
    expect(own.deletions()).toEqual([bad.uuid]);
  });

  test('of an older replica lets it go at once: the only place for a new one may be there', () => {
    const own = new Cluster(['a', 'b']);
    const block = own.write(5, 2);
    reports(own, own.node('a'), { ...block, generationStamp: block.generationStamp - 1 });
    expect(own.deletions()).toEqual(['a']);
    expect(own.holders()).toEqual(['b']);
  });

  test('of a DataNode that forgot to delete reminds it', () => {
    const own = new Cluster(['a', 'b']);
    const block = own.write(5, 1);
    own.allHaveReported();
    const other = own.nodes.find(({ uuid }) => !own.holders().includes(uuid))!;
    tell(own.files, other, block, ReplicaEvent.received);
    const [excess] = own.deletions();
    expect(own.deletions()).toEqual([]);
    reports(own, own.node(excess!), block);
    expect(own.deletions()).toEqual([excess]);
  });
});

describe('a report so long that other things happen while it is read', () => {
  /** It ends with `block`. */
  function beginReport(own: Cluster, node: DataNode, block: Block): void {
    const others = Array.from({ length: 4000 }, (_, i) => ({ ...block, blockId: BigInt(i + 1) }));
    const writer = new BinaryWriter();
    for (const { blockId, numBytes, generationStamp } of [...others, block])
      writer.sint64(blockId).uint64(BigInt(numBytes)).uint64(BigInt(generationStamp)).uint32(0);
    const storage = { storageUuid: `DS-${node.uuid}` };
    const report = { storage, blocks: [], numberOfBlocks: 4001n, blocksBuffers: [writer.finish()] };
    const done = (): void => undefined;
    fullReport(own.blocks, node, [report], done, done);
  }

  test('and was begun before a failover does not say what the DataNode holds after it', () => {
    const own = new Cluster(['a']);
    const block = own.write(5, 1);
    const [storage] = own.node('a').storages.values();
    own.blocks.becomeStandby();
    beginReport(own, own.node('a'), block);
    own.blocks.becomeActive();
    heartbeat(own.files, own.node('a'));
    own.manual.settle();
    expect(storage!.stale).toBe(true);
    beginReport(own, own.node('a'), block);
    own.manual.settle();
    expect(storage!.stale).toBe(false);
  });

  test('lacks a replica that is lost, though it tells of as many as were known', () => {
    const own = new Cluster(['a']);
    const lost = own.write(5, 1);
    rename(own.ns, hdfs, '/f', '/lost', NO_RPC_IDS);
    const late = own.write(5, 1);
    const [storage] = own.node('a').storages.values();
    tell(own.files, own.node('a'), late, ReplicaEvent.deleted);
    beginReport(own, own.node('a'), late);
    own.blocks.markCorrupt(own.blocks.map.find(late.blockId), storage!, 'it told of another length', late);
    own.manual.settle();
    expect(locationsOf(own.blocks, lost).storages).toEqual([]);
  });

  test('adds nothing to a disk that fails in the middle of it', () => {
    const own = new Cluster(['a', 'b']);
    const block = own.write(5, 1);
    const holder = own.node(own.holders()[0]!);
    beginReport(own, holder, block);
    own.blocks.nodes.update(holder, [{ storageUuid: 'DS-another' }]);
    own.manual.settle();
    expect(locationsOf(own.blocks, block).storages).toEqual([]);
  });
});

test('a DataNode does not leave while it alone has what somebody writes', () => {
  const lists = { '/exclude': '' };
  const own = new Cluster(['a', 'b'], { 'dfs.hosts.exclude': '/exclude' }, lists);
  createFile(own.ns, hdfs, '/f', 'c', 1);
  const { block, nodes } = own.nextBlock();
  lists['/exclude'] = nodes[0]!.uuid;
  own.refreshNodes();
  own.manual.settle();
  expect(nodes[0]!.message.adminState).toBe(AdminState.DECOMMISSION_INPROGRESS);
  expect(own.blocks.administration.openFiles()).toEqual(new Set([own.ns.leases.files().next().value]));
  tell(own.files, nodes[0]!, { ...block, numBytes: 5 }, ReplicaEvent.received);
  own.complete({ ...block, numBytes: 5 });
  tell(own.files, own.nodes.find((node) => node !== nodes[0])!, { ...block, numBytes: 5 }, ReplicaEvent.received);
  own.blocks.administration.apply(nodes[0]!);
  own.blocks.start();
  own.advance(60_000);
  expect(nodes[0]!.message.adminState).toBe(AdminState.DECOMMISSIONED);
  own.blocks.stop();
});
