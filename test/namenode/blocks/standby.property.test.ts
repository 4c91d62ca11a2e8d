/**
 * Whatever writers do, a standby that hears the same DataNodes, sooner or later than it reads the edits, ends with the
 * same blocks and the same replicas of them as the active; and what they know is on the DataNodes' disks. At no moment
 * does the standby miss a block: taking over, it would be in safe mode.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { BlockManager } from '../../../src/namenode/blocks/block-manager.js';
import type { DataNode } from '../../../src/namenode/blocks/data-node.js';
import { applyEdit } from '../../../src/namenode/namespace/apply.js';
import { deletePath } from '../../../src/namenode/namespace/delete.js';
import type { InodeFile } from '../../../src/namenode/namespace/inode.js';
import { lastInode } from '../../../src/namenode/namespace/path.js';
import { abandonBlock } from '../../../src/namenode/writing/add-block.js';
import { append } from '../../../src/namenode/writing/append.js';
import { fsync, updateBlockForPipeline, updatePipeline } from '../../../src/namenode/writing/pipeline.js';
import { commitBlockSynchronization, recoverLease } from '../../../src/namenode/writing/recovery.js';
import { truncate } from '../../../src/namenode/writing/truncate.js';
import { ByteReader, ByteWriter } from '../../../src/base/bytes.js';
import { decodeBody, encodeBody, opcodeOf } from '../../../src/wire/edits/ops/ops.js';
import { NO_RPC_IDS, type Block } from '../../../src/wire/edits/ops/writable.js';
import { NO_ACK } from '../../../src/wire/hadoop/protocols/datanode.js';
import { createFile } from '../namespace/new-file.js';
import { hdfs, newNamespace } from '../namespace/new-namespace.js';
import { Cluster } from './cluster.js';
import { ReplicaEvent, addDataNode, filesOf, heartbeat, tell } from './new-files.js';

const NODES = ['a', 'b', 'c', 'd'];
const PATH = '/f';
const ACTIONS = [
  'write',
  'grow',
  'abandon',
  'fsync',
  'repair',
  'close',
  'append',
  'cut',
  'takeOver',
  'delete',
] as const;

class Pair {
  readonly active = new Cluster(NODES);
  readonly standby = filesOf(newNamespace().ns);
  /** Finished replicas, as `node block stamp size`. */
  readonly disks = new Set<string>();
  #applied = 0;

  constructor() {
    this.standby.ns.blockIndex = this.standby.blocks;
    for (const name of NODES) addDataNode(this.standby, name);
  }

  /** The standby reads the edits, as bytes. */
  tail(): void {
    for (; this.#applied < this.active.log.length; this.#applied++) {
      const op = this.active.log[this.#applied]!;
      const writer = new ByteWriter();
      encodeBody(writer, op);
      const read = decodeBody(opcodeOf(op), new ByteReader(writer.take()));
      applyEdit(this.standby.ns, BigInt(this.#applied + 1), read);
    }
  }

  get file(): InodeFile | undefined {
    return lastInode(this.active.ns.resolveUnchecked(PATH)) as InodeFile | undefined;
  }

  get last(): Block | undefined {
    return this.file?.blocks.at(-1);
  }

  /** A replica is finished, and its DataNode tells both. */
  finish(block: Block, nodes: readonly DataNode[]): void {
    for (const node of nodes) {
      this.disks.add([node.uuid, block.blockId, block.generationStamp, block.numBytes].join());
      tell(this.active.files, node, block, ReplicaEvent.received);
      tell(this.standby, this.standby.blocks.nodes.get(node.uuid)!, block, ReplicaEvent.received);
    }
  }

  /** Who writes the last block. */
  writers(): DataNode[] {
    const slot = this.active.blocks.map.find(this.last!.blockId);
    return this.active.blocks.writing.get(slot)?.replicas.map(({ storage }) => storage.node) ?? [];
  }

  /** What DataNodes are asked to delete they delete, and tell both if they are to. */
  delete(): void {
    this.active.manual.settle();
    for (const node of this.active.nodes) {
      for (const { blkCmd } of heartbeat(this.active.files, node)) {
        for (const { blockId, genStamp, numBytes } of blkCmd?.blocks ?? []) {
          const block = { blockId, generationStamp: Number(genStamp), numBytes: 0 };
          if (numBytes === NO_ACK) continue;
          tell(this.active.files, node, block, ReplicaEvent.deleted);
          tell(this.standby, this.standby.blocks.nodes.get(node.uuid)!, block, ReplicaEvent.deleted);
        }
      }
    }
  }

  /** What DataNodes are asked to recover they recover. */
  recover(): void {
    this.active.manual.settle();
    for (const node of this.active.nodes) {
      for (const { recoveryCmd } of heartbeat(this.active.files, node)) {
        for (const { block, newGenStamp, truncateBlock } of recoveryCmd?.blocks ?? []) {
          const nodes = block.locs.map(({ id }) => this.active.node(id.datanodeUuid));
          const recovered = {
            blockId: block.b.blockId,
            generationStamp: Number(newGenStamp),
            numBytes: Number(truncateBlock?.numBytes ?? block.b.numBytes),
          };
          const told = { closeFile: true, deleteBlock: false, newLength: recovered.numBytes };
          commitBlockSynchronization(this.active.files, {
            ...told,
            block: recovered,
            newStamp: recovered.generationStamp,
            storages: nodes.map((each) => each.storages.values().next().value!),
          });
          this.finish(recovered, nodes);
        }
      }
    }
  }
}

const OWN = { path: PATH, clientName: 'c', fileId: 0 };

function act(pair: Pair, action: (typeof ACTIONS)[number], bytes: number): void {
  const { active, file, last } = pair;
  const { files } = active;
  if (file === undefined) {
    createFile(active.ns, hdfs, PATH, 'c', 3);
    return;
  }
  const isOpen = file.underConstruction !== undefined;
  if (action === 'delete') deletePath(active.ns, hdfs, PATH, false, NO_RPC_IDS);
  else if (!isOpen && action === 'append') {
    const request = { path: PATH, clientName: 'c', clientMachine: 'm', newBlock: bytes % 3 === 0, rpcIds: NO_RPC_IDS };
    append(files, hdfs, request);
  } else if (!isOpen && action === 'cut' && file.length > 0) {
    const newLength = bytes % file.length;
    truncate(files, hdfs, { path: PATH, newLength, clientName: 'c', clientMachine: 'm', rpcIds: NO_RPC_IDS });
    pair.recover();
  } else if (!isOpen) {
    return;
  } else if (action === 'takeOver') {
    if (!recoverLease(files, file, PATH, { holder: 'x', machine: 'm', reason: 'RECOVER_LEASE', force: true }))
      pair.recover();
  } else if (action === 'write' || action === 'grow') {
    const writers = last === undefined ? [] : pair.writers();
    const filled = last === undefined || writers.length === 0 ? last : { ...last, numBytes: last.numBytes + bytes };
    if (filled !== undefined) pair.finish(filled, writers);
    active.nextBlock(filled);
  } else if (last === undefined || pair.writers().length === 0) {
    if (action === 'close') active.complete(last!);
  } else if (action === 'abandon') {
    if (last.numBytes === 0) abandonBlock(files, hdfs, { ...OWN, block: last });
  } else if (action === 'fsync') {
    fsync(files, hdfs, { ...OWN, length: last.numBytes + bytes });
  } else if (action === 'repair') {
    const { b } = updateBlockForPipeline(files, last, 'c').value;
    const after = { ...last, generationStamp: Number(b.generationStamp) };
    const storages = pair
      .writers()
      .slice(0, 1 + (bytes % 3))
      .map((node) => node.storages.values().next().value!);
    updatePipeline(files, { clientName: 'c', before: last, after, storages, rpcIds: NO_RPC_IDS });
  } else {
    const whole = { ...last, numBytes: last.numBytes + bytes };
    pair.finish(whole, pair.writers());
    expect(active.complete(whole)).toBe(true);
  }
}

function picture({ map, nodes }: BlockManager): [bigint, number, number, string[]][] {
  const found: [bigint, number, number, string[]][] = [];
  for (let slot = 0; slot < map.end; slot++) {
    if (!map.isUsed(slot) || !map.isComplete(slot)) continue;
    const replicas = map.replicasOf(slot).map((index) => nodes.storage(index).node.uuid);
    found.push([map.idOf(slot), map.stampOf(slot), map.sizeOf(slot), replicas.sort()]);
  }
  return found.sort((a, b) => Number(a[0] - b[0]));
}

test('the same blocks and replicas at both', async () => {
  const step = fc.record({
    action: fc.constantFrom(...ACTIONS),
    bytes: fc.integer({ min: 1, max: 1000 }),
    tails: fc.boolean(),
  });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const pair = new Pair();
      for (const { action, bytes, tails } of steps) {
        act(pair, action, bytes);
        if (action === 'delete') pair.delete();
        if (tails) pair.tail();
        const { safe, total } = pair.standby.blocks.reported;
        expect(safe, 'blocks that the standby has replicas of').toBe(total);
      }
      // What is open is closed: only then both must know all.
      if (pair.file?.underConstruction !== undefined) act(pair, 'takeOver', 1);
      pair.tail();
      expect(picture(pair.standby.blocks)).toEqual(picture(pair.active.blocks));
      for (const [blockId, stamp, size, holders] of picture(pair.active.blocks))
        for (const holder of holders) expect([...pair.disks]).toContain([holder, blockId, stamp, size].join());
      expect(pair.standby.blocks.queued.count).toBe(0);
      expect(pair.standby.blocks.reported.total).toBe(pair.active.blocks.reported.total);
    }),
    { numRuns: 300 },
  );
});
