/** Carries out what the active NameNode commands. Mirrors BPOfferService.processCommandFromActive. */
import { messageOf } from '../../base/errors.js';
import {
  BlockCommandProto_Action as Action,
  DatanodeCommandProto_Type as Command,
  type BlockCommandProto,
  type DatanodeCommandProto,
} from '../../wire/hadoop/gen/datanode-protocol.js';
import { OpWriteBlockProto_BlockConstructionStage as Stage } from '../../wire/hadoop/gen/data-transfer.js';
import { finalizeDirectory } from '../../host/previous.js';
import { poolDirectory } from '../store/names.js';
import { NO_ACK } from '../../wire/hadoop/protocols/datanode.js';
import { ReplicaState } from '../store/replica.js';
import { accuseIfDamaged, type TransferNode } from '../transfer/node.js';
import { sendReplica } from '../transfer/transfer-block.js';
import type { BlockPool } from './block-pool.js';
import { recoverBlock, type RecoveryPeers } from './recover-block.js';

export class Commands {
  readonly #node: TransferNode;
  readonly #peers: RecoveryPeers;
  /** Copies on their way to other DataNodes. */
  transfers = 0;

  constructor(node: TransferNode, peers: RecoveryPeers) {
    this.#node = node;
    this.#peers = peers;
  }

  /** `isStillActive`: asked again before each block that is deleted. `by`: whose command it is. */
  async carryOut(
    pool: BlockPool,
    command: DatanodeCommandProto,
    isStillActive: () => boolean,
    by: string,
  ): Promise<void> {
    const { counters, host } = this.#node;
    const { log } = host;
    switch (command.cmdType) {
      case Command.BlockCommand:
        await this.#blockCommand(pool, command.blkCmd!, isStillActive, by);
        return;
      case Command.BlockRecoveryCommand:
        await Promise.all(
          command.recoveryCmd!.blocks.map(async (block) => {
            counters.recoveries += 1;
            await recoverBlock(this.#node, this.#peers, pool, block).catch((error: unknown) =>
              log.warn(`recoverBlocks FAILED: blk_${block.block.b.blockId}: ${messageOf(error)}`),
            );
            counters.recoveries -= 1;
          }),
        );
        return;
      case Command.BalancerBandwidthCommand: {
        const bandwidth = Number(command.balancerCmd!.bandwidth);
        if (bandwidth > 0) this.#node.balance.bandwidth = bandwidth;
        return;
      }
      case Command.FinalizeCommand:
        for (const volume of this.#node.store.volumes)
          await finalizeDirectory(this.#node.host, poolDirectory(volume.path, pool.poolId!));
        return;
      // No tokens are given out.
      case Command.KeyUpdateCommand:
      case Command.NullDatanodeCommand:
        return;
      default:
        log.warn(`Unknown DatanodeCommand action: ${command.cmdType}; caching and erasure coding are not supported`);
    }
  }

  async #blockCommand(
    pool: BlockPool,
    command: BlockCommandProto,
    isStillActive: () => boolean,
    by: string,
  ): Promise<void> {
    switch (command.action) {
      case Action.INVALIDATE:
        for (const block of command.blocks) {
          if (!isStillActive()) return;
          this.#node.host.trace?.({ type: 'ReplicaDeleted', blockId: block.blockId, nameNode: by });
          // A disk that fails is no reason to keep what lies on the others.
          await this.#invalidate(pool, command.blockPoolId, block).catch((error: unknown) =>
            this.#node.host.log.warn(`blk_${block.blockId} could not be deleted: ${messageOf(error)}`),
          );
        }
        return;
      case Action.TRANSFER:
        await Promise.all(command.blocks.map((_, index) => this.#transfer(pool, command, index)));
        return;
      default:
        throw new Error('Received unimplemented DNA_SHUTDOWN');
    }
  }

  async #invalidate(pool: BlockPool, poolId: string, block: BlockCommandProto['blocks'][number]): Promise<void> {
    const { store, host, counters } = this.#node;
    const before = store.find(poolId, block.blockId);
    const outcome = await store.invalidate(poolId, { blockId: block.blockId, generationStamp: block.genStamp });
    if (outcome === 'gone') {
      counters.blocksRemoved += 1;
      if (block.numBytes !== NO_ACK) pool.deleted(before!);
    } else if (outcome !== 'absent') {
      host.log.warn(
        `Failed to delete replica blk_${block.blockId}_${block.genStamp}: GenerationStamp not matched, existing ` +
          `replica is ${outcome.name}`,
      );
      // The NameNode knows another stamp than there is; told of it, it can command the right one.
      if (outcome.state === ReplicaState.FINALIZED) pool.received(outcome);
      else pool.receiving(outcome);
    }
  }

  async #transfer(pool: BlockPool, command: BlockCommandProto, index: number): Promise<void> {
    const { store, host } = this.#node;
    const { blockId, numBytes } = command.blocks[index]!;
    const nodes = command.targets[index]?.datanodes ?? [];
    const replica = store.find(command.blockPoolId, blockId);
    if (nodes.length === 0) return;
    if (replica?.state !== ReplicaState.FINALIZED) {
      const msg = `Can't send invalid block ${command.blockPoolId}:blk_${blockId}`;
      host.log.info(msg);
      await pool.active.call('errorReport', { registartion: pool.registration, errorCode: INVALID_BLOCK, msg });
      return;
    }
    if (replica.onDisk < Number(numBytes)) {
      host.log.warn(
        `blk_${blockId}: on-disk length ${replica.onDisk} is shorter than NameNode recorded length ${numBytes}`,
      );
      this.#node.reportBad(replica, pool.registration.datanodeID);
      return;
    }
    if (await accuseIfDamaged(this.#node, replica)) return;
    this.transfers += nodes.length;
    try {
      const targets = {
        nodes,
        storageTypes: command.targetStorageTypes[index]?.storageTypes ?? [],
        storageIds: command.targetStorageUuids[index]?.storageUuids ?? [],
      };
      await sendReplica(this.#node, replica, targets, { clientName: '', stage: Stage.PIPELINE_SETUP_CREATE });
    } catch (error) {
      host.log.warn(`Failed to transfer ${replica.name} to ${nodes[0]!.id.ipAddr}: ${messageOf(error)}`);
    } finally {
      this.transfers -= nodes.length;
    }
  }
}

/** DatanodeProtocol.INVALID_BLOCK */
const INVALID_BLOCK = 2;
