/**
 * Sends a replica to other DataNodes: because a NameNode wants more copies, or because a client brings a new node into
 * its pipeline (TRANSFER_BLOCK). Mirrors DataNode.DataTransfer and transferReplicaForPipelineRecovery.
 */
import { TransferChannel } from '../../wire/data-transfer/channel.js';
import { encodeDelimited, takeDelimited } from '../../wire/data-transfer/delimited.js';
import { encodeOp } from '../../wire/data-transfer/op.js';
import {
  BlockOpResponseProto,
  DNTransferAckProto,
  OpWriteBlockProto_BlockConstructionStage as Stage,
  Status,
  type OpTransferBlockProto,
} from '../../wire/hadoop/gen/data-transfer.js';
import type { DatanodeInfoProto, ExtendedBlockProto, StorageTypeProto } from '../../wire/hadoop/gen/hdfs.js';
import { ioException } from '../refusal.js';
import { BlockSource } from '../store/block-source.js';
import { ReplicaState, type Replica } from '../store/replica.js';
import { blockText } from '../../hdfs-client/blocks/options.js';
import { transferEndpoint, type TransferNode } from './node.js';
import { sendBlock } from './send-block.js';

export interface Targets {
  readonly nodes: readonly DatanodeInfoProto[];
  readonly storageTypes: readonly StorageTypeProto[];
  readonly storageIds: readonly string[];
}

const EMPTY_TOKEN = { identifier: Buffer.alloc(0), password: Buffer.alloc(0), kind: '', service: '' };

/** A client's request: resolves when the new node has what readers are promised. */
export async function transferBlock(
  node: TransferNode,
  channel: TransferChannel,
  op: OpTransferBlockProto,
): Promise<void> {
  const { block } = op.header.baseHeader;
  const replica = node.store.find(block.poolId, block.blockId);
  if (replica === undefined) throw ioException(`${blockText(block)} not found in datanode.`);
  if (replica.generationStamp < block.generationStamp)
    throw ioException(`${replica.generationStamp} = storedGS < b.getGenerationStamp(), b=${blockText(block)}`);
  const isRbw = replica.state === ReplicaState.RBW;
  if (!isRbw && replica.state !== ReplicaState.FINALIZED)
    throw ioException(`${blockText(block)} is neither a RBW nor a Finalized, r=${replica}`);
  const targets = { nodes: op.targets, storageTypes: op.targetStorageTypes, storageIds: op.targetStorageIds };
  if (op.targets.length > 0)
    await sendReplica(node, replica, targets, {
      clientName: op.header.clientName,
      stage: isRbw ? Stage.TRANSFER_RBW : Stage.TRANSFER_FINALIZED,
    });
  channel.write(encodeDelimited(BlockOpResponseProto, { status: Status.SUCCESS }));
}

/** `clientName` is empty where no client waits for it. */
export async function sendReplica(
  node: TransferNode,
  replica: Replica,
  { nodes, storageTypes, storageIds }: Targets,
  { clientName, stage }: { clientName: string; stage: Stage },
): Promise<void> {
  const { poolId, blockId, generationStamp, visible } = replica;
  const block: ExtendedBlockProto = { poolId, blockId, generationStamp, numBytes: BigInt(visible) };
  const first = nodes[0]!;
  const source = await BlockSource.open(node.host, replica, block, { offset: 0, length: visible, withSums: true });
  try {
    const { socketTimeoutMs } = node.config;
    const channel = await TransferChannel.connect(node.host, transferEndpoint(node, first.id), socketTimeoutMs);
    try {
      channel.write(
        encodeOp('writeBlock', {
          header: { baseHeader: { block, token: EMPTY_TOKEN }, clientName },
          targets: nodes.slice(1),
          // Who finds the data damaged knows of whom to tell.
          source: { id: node.identityIn(poolId) },
          stage,
          pipelineSize: 0,
          minBytesRcvd: 0n,
          maxBytesRcvd: 0n,
          latestGenerationStamp: 0n,
          requestedChecksum: source.checksum.proto,
          storageType: storageTypes[0],
          targetStorageTypes: storageTypes.slice(1),
          targetPinnings: [],
          storageId: storageIds[0],
          targetStorageIds: storageIds.slice(1),
        }),
      );
      await sendBlock(channel, source);
      if (clientName !== '') {
        const ack = await channel.next((queue) => takeDelimited(queue, DNTransferAckProto), socketTimeoutMs);
        if (ack.status !== Status.SUCCESS)
          throw ioException(`Bad connect ack, targets=[${first.id.ipAddr}:${first.id.xferPort}] status=${ack.status}`);
      } else node.counters.blocksReplicated += 1;
    } finally {
      channel.end();
    }
  } finally {
    await source.close();
  }
}
