/**
 * WRITE_BLOCK: opens or reopens the replica as the stage asks, sets up the rest of the pipeline, answers, and receives.
 * Mirrors DataXceiver.writeBlock.
 */
import { messageOf } from '../../base/errors.js';
import { endpointText } from '../../base/host-port.js';
import { TransferChannel } from '../../wire/data-transfer/channel.js';
import { ChunkChecksum } from '../../wire/data-transfer/checksum.js';
import { encodeDelimited, takeDelimited } from '../../wire/data-transfer/delimited.js';
import { encodeOp } from '../../wire/data-transfer/op.js';
import {
  BlockOpResponseProto,
  OpWriteBlockProto_BlockConstructionStage as Stage,
  Status,
  type OpWriteBlockProto,
} from '../../wire/hadoop/gen/data-transfer.js';
import { StorageTypeProto } from '../../wire/hadoop/gen/hdfs.js';
import { ioException } from '../refusal.js';
import { BlockWriter } from '../store/block-writer.js';
import type { Replica } from '../store/replica.js';
import { BlockReceiver } from './block-receiver.js';
import { timeoutFor, transferEndpoint, type TransferNode } from './node.js';

/** What a block may grow to where nobody says. */
const USUAL_BLOCK_BYTES = 128 * 1024 * 1024;

export async function writeBlock(node: TransferNode, channel: TransferChannel, op: OpWriteBlockProto): Promise<void> {
  const { stage } = op;
  const isClient = op.header.clientName !== '';
  const isTransfer = stage === Stage.TRANSFER_RBW || stage === Stage.TRANSFER_FINALIZED;
  if (isTransfer && op.targets.length > 0) throw ioException(`${stage} does not support multiple targets`);
  const receiver = new BlockReceiver(node, channel);
  let replica: Replica | undefined;
  let isDone = false;
  try {
    replica = await openReplica(node, receiver, op);
    const { block } = op.header.baseHeader;
    const isClosing = isClient && stage === Stage.PIPELINE_CLOSE_RECOVERY;
    const checksum = ChunkChecksum.from(op.requestedChecksum);
    const isNew = !isClient || isTransfer || stage === Stage.PIPELINE_SETUP_CREATE;
    const writer = isClosing
      ? undefined
      : await (isNew ? BlockWriter.create(node.host, replica, checksum) : BlockWriter.reopen(node.host, replica));
    const mirror = await setUpMirror(node, channel, op, isClient).catch(async (error: unknown) => {
      await writer?.close();
      throw error;
    });
    if (isClient && !isTransfer) respond(channel, mirror?.status ?? Status.SUCCESS, mirror?.firstBadLink ?? '');
    if (writer === undefined) {
      mirror?.channel.end();
      node.received(replica);
    } else {
      const written = replica;
      await receiver.receive({
        replica,
        writer,
        checksum,
        mirror: mirror?.channel,
        hops: op.targets.length,
        acknowledges: isClient && !isTransfer,
        source: op.source?.id,
        finish: async (isDurable) => {
          if (stage === Stage.TRANSFER_RBW) {
            await node.store.convertToRbw(written, block);
            return;
          }
          await node.store.finalize(written, isDurable);
          node.received(written);
        },
      });
      node.counters.blocksWritten += 1;
      node.counters.writers.add(channel.isLocal, replica.onDisk);
      if (isTransfer) respond(channel, Status.SUCCESS, undefined);
    }
    isDone = true;
  } finally {
    if (replica !== undefined && !isDone) {
      replica.reserved = 0;
      // A copy that is not whole is worth nothing.
      if (!isClient || isTransfer) await node.store.discard(replica);
    }
    receiver.release(replica);
  }
}

async function openReplica(node: TransferNode, user: BlockReceiver, op: OpWriteBlockProto): Promise<Replica> {
  const { store } = node;
  const { block } = op.header.baseHeader;
  const request = {
    block,
    user,
    storageType: op.storageType ?? StorageTypeProto.DISK,
    expectedBytes: Number(block.numBytes ?? 0n) || USUAL_BLOCK_BYTES,
  };
  const newStamp = op.latestGenerationStamp;
  const least = Number(op.minBytesRcvd);
  if (op.header.clientName === '') return store.createTemporary(request);
  const told = (replica: Replica): Replica => {
    node.receiving(replica);
    return replica;
  };
  switch (op.stage) {
    case Stage.PIPELINE_SETUP_CREATE:
      return told(await store.createRbw(request));
    case Stage.PIPELINE_SETUP_APPEND:
      return told(await store.append(request, newStamp, least));
    case Stage.PIPELINE_SETUP_APPEND_RECOVERY:
      return told(await store.resumeAppend(request, newStamp, least));
    case Stage.PIPELINE_SETUP_STREAMING_RECOVERY:
      return store.continueRbw(request, newStamp, { least, most: Number(op.maxBytesRcvd) });
    case Stage.PIPELINE_CLOSE_RECOVERY:
      return store.resumeClose(block, newStamp, least);
    case Stage.TRANSFER_RBW:
    case Stage.TRANSFER_FINALIZED:
      return store.createTemporary(request);
    default:
      throw ioException(`Unsupported stage ${op.stage} while receiving block ${block.blockId}`);
  }
}

interface Mirror {
  readonly channel: TransferChannel;
  readonly status: Status;
  readonly firstBadLink: string;
}

/** Connects the next node. What goes wrong there is told to a client; a copy goes on without it. */
async function setUpMirror(
  node: TransferNode,
  upstream: TransferChannel,
  op: OpWriteBlockProto,
  isClient: boolean,
): Promise<Mirror | undefined> {
  const target = op.targets[0];
  if (target === undefined) return undefined;
  const timeoutMs = timeoutFor(node, op.targets.length);
  let channel: TransferChannel | undefined;
  try {
    channel = await TransferChannel.connect(node.host, transferEndpoint(node, target.id), timeoutMs);
    channel.write(
      encodeOp('writeBlock', {
        ...op,
        targets: op.targets.slice(1),
        storageType: op.targetStorageTypes[0],
        targetStorageTypes: op.targetStorageTypes.slice(1),
        pinning: op.targetPinnings[0] ?? false,
        targetPinnings: op.targetPinnings.slice(1),
        storageId: op.targetStorageIds[0],
        targetStorageIds: op.targetStorageIds.slice(1),
      }),
    );
    if (!isClient) return { channel, status: Status.SUCCESS, firstBadLink: '' };
    const answer = await channel.next((queue) => takeDelimited(queue, BlockOpResponseProto), timeoutMs);
    return { channel, status: answer.status, firstBadLink: answer.firstBadLink ?? '' };
  } catch (error) {
    channel?.destroy();
    node.counters.networkErrors += 1;
    const at = endpointText({ host: target.id.ipAddr, port: target.id.xferPort });
    node.host.log.info(
      `Exception transferring block ${op.header.baseHeader.block.blockId} to ${at}: ${messageOf(error)}`,
    );
    if (!isClient) return undefined;
    respond(upstream, Status.ERROR, at);
    throw error;
  }
}

function respond(channel: TransferChannel, status: Status, firstBadLink: string | undefined): void {
  channel.write(encodeDelimited(BlockOpResponseProto, { status, firstBadLink }));
}
