/**
 * Block reports into the BlockManager: full ones, compared with what is known of a storage, and what came and went
 * since. A long report is taken in pieces, so that nobody waits for it; what its DataNode tells meanwhile counts as
 * newer. Mirrors BlockManager.processReport and processIncrementalBlockReport.
 */
import {
  ReceivedDeletedBlockInfoProto_BlockStatus as Status,
  type StorageBlockReportProto,
  type StorageReceivedDeletedBlocksProto,
} from '../../wire/hadoop/gen/datanode-protocol.js';
import type { BlockProto, LocatedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import { ReplicaStateProto } from '../../wire/hadoop/gen/hdfs-server.js';
import type { Block } from '../../wire/edits/ops/writable.js';
import type { BlockManager } from './block-manager.js';
import { NO_SLOT } from './block-map.js';
import type { DataNode, Storage } from './data-node.js';
import { ReportReader, blockIdOf, readLongs, type ReplicaVisitor } from './report-reader.js';
import { sweep } from './sweep.js';

const REPLICAS_A_TURN = 4000;

/** `done`: all of it is known now. Throws LabError MALFORMED before anything has changed, or passes it to `failed`. */
export function fullReport(
  blocks: BlockManager,
  node: DataNode,
  reports: readonly StorageBlockReportProto[],
  done: () => void,
  failed: (error: unknown) => void,
): void {
  const storages = reports.map(({ storage }) => blocks.nodes.storageOf(node, storage.storageUuid));
  // What it tells is as old as the call: another active may have had replicas deleted since.
  for (const storage of storages) storage.reportCounts = storage.heardSinceFailover;
  const next = (at: number): void => {
    const report = reports[at];
    if (report === undefined) {
      const { clock } = blocks.parts.host;
      node.lastReportMs = clock.nowMs();
      node.lastReportWallMs = clock.wallMs();
      node.changed();
      blocks.redundancy.remind(node);
      done();
      return;
    }
    storageReport(blocks, storages[at]!, report, () => next(at + 1), failed);
  };
  next(0);
}

function storageReport(
  blocks: BlockManager,
  storage: Storage,
  report: StorageBlockReportProto,
  done: () => void,
  failed: (error: unknown) => void,
): void {
  const { map, parts } = blocks;
  // Slots that it still has; those made meanwhile lie behind the end and are no loss.
  const seen = storage.blocks === 0 ? undefined : new Uint8Array(map.end);
  // Of the replicas that were known at its beginning. Mostly none is left, and then none need be looked for.
  let untold = storage.blocks;
  const isFirst = storage.reports === 0;
  const each: ReplicaVisitor = (high, low, size, stamp, state) => {
    const slot = map.findHalves(high, low);
    if (slot !== NO_SLOT) {
      if (seen !== undefined && slot < seen.length && seen[slot] === 0) {
        seen[slot] = 1;
        if (map.hasReplica(slot, storage.index)) untold--;
      }
      blocks.replicaSeen(storage, slot, size, stamp, state);
    } else if (isFirst && blocks.active) {
      // What a DataNode brings along that nobody knows is deleted only when it says so a second time.
      if (stamp > parts.namespace.blockIds.genStampV2) parts.newer(size);
    } else
      blocks.strayReported(storage, { blockId: blockIdOf(high, low), numBytes: size, generationStamp: stamp }, state);
  };
  const end = (): void => {
    storage.seen = undefined;
    storage.reports++;
    if (storage.reportCounts) storage.stale = false;
    parts.host.log.debug(`BLOCK* processReport: from storage ${storage.uuid} node ${storage.node.address}`);
    done();
  };
  const compare = (): void => {
    if (seen === undefined || untold === 0) end();
    else
      sweep(
        blocks,
        (slot) => {
          if (slot < seen.length && seen[slot] === 0 && map.hasReplica(slot, storage.index))
            blocks.removeReplica(slot, storage);
        },
        end,
      );
  };
  if (report.blocksBuffers.length === 0) {
    readLongs(report.blocks, each);
    compare();
    return;
  }
  const reader = new ReportReader(report);
  storage.seen = seen;
  const piece = (): void => {
    // Its disk failed meanwhile: nobody would take away again what is added now.
    if (storage.node.storages.get(storage.uuid) !== storage) return done();
    try {
      if (reader.read(REPLICAS_A_TURN, each)) parts.host.clock.soon(piece);
      else compare();
    } catch (error) {
      storage.seen = undefined;
      failed(error);
    }
  };
  piece();
}

/** What came and went on some storages of a DataNode. */
export function incrementalReport(
  blocks: BlockManager,
  node: DataNode,
  reports: readonly StorageReceivedDeletedBlocksProto[],
): void {
  for (const report of reports) {
    const storage = blocks.nodes.storageOf(node, report.storage?.storageUuid ?? report.storageUuid);
    for (const { block, status, deleteHint } of report.blocks) {
      const told = blockFrom(block);
      if (status === Status.DELETED) deleted(blocks, storage, told);
      else {
        const hint = deleteHint === undefined || deleteHint === '' ? undefined : blocks.nodes.get(deleteHint);
        const state = status === Status.RECEIVED ? ReplicaStateProto.FINALIZED : ReplicaStateProto.RBW;
        blocks.replicaReported(storage, told, state, hint);
      }
    }
  }
}

function deleted(blocks: BlockManager, storage: Storage, block: Block): void {
  blocks.queued.dropReplica(block.blockId, storage);
  storage.node.invalidations.delete(block.blockId);
  const slot = blocks.map.find(block.blockId);
  if (slot === NO_SLOT) return;
  // A leftover went, and the replica that took its place is there.
  const isOld = block.generationStamp > 0 && block.generationStamp < blocks.map.stampOf(slot);
  if (isOld && blocks.corrupt.get(slot)?.has(storage.node) !== true) return;
  blocks.removeReplica(slot, storage);
}

export function blockFrom(block: BlockProto): Block {
  return {
    blockId: BigInt.asIntN(64, block.blockId),
    generationStamp: Number(block.genStamp),
    numBytes: Number(block.numBytes ?? 0n),
  };
}

/** Readers and DataNodes found replicas that do not match their checksums. Mirrors FSNamesystem.reportBadBlocks. */
export function reportBadBlocks(blocks: BlockManager, bad: readonly LocatedBlockProto[]): void {
  if (!blocks.active) return;
  for (const { b, locs, storageIDs } of bad) {
    const slot = blocks.map.find(BigInt.asIntN(64, b.blockId));
    if (slot === NO_SLOT) continue;
    const stamp = blocks.map.stampOf(slot);
    const block = { blockId: blocks.map.idOf(slot), generationStamp: stamp, numBytes: blocks.map.sizeOf(slot) };
    locs.forEach(({ id }, i) => {
      const node = blocks.nodes.get(id.datanodeUuid);
      const holding = [...(node?.storages.values() ?? [])].filter((s) => blocks.map.hasReplica(slot, s.index));
      const storage = holding.find(({ uuid }) => uuid === storageIDs[i]) ?? holding[0];
      if (storage !== undefined) blocks.markCorrupt(slot, storage, 'client machine reported it', block);
    });
  }
}
