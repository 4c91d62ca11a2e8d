/**
 * REPLACE_BLOCK: the balancer has this node fetch a block from another, or move it to a storage of another type.
 * Mirrors DataXceiver.replaceBlock.
 */
import { TransferChannel } from '../../wire/data-transfer/channel.js';
import { ChunkChecksum } from '../../wire/data-transfer/checksum.js';
import { encodeDelimited, takeDelimited } from '../../wire/data-transfer/delimited.js';
import { encodeOp } from '../../wire/data-transfer/op.js';
import { BlockOpResponseProto, Status, type OpReplaceBlockProto } from '../../wire/hadoop/gen/data-transfer.js';
import { StorageTypeProto } from '../../wire/hadoop/gen/hdfs.js';
import { exceptionText, ioException } from '../refusal.js';
import { BlockWriter } from '../store/block-writer.js';
import type { Replica } from '../store/replica.js';
import { blockText } from '../../hdfs-client/blocks/options.js';
import { BlockReceiver } from './block-receiver.js';
import { transferEndpoint, type TransferNode } from './node.js';

export async function replaceBlock(
  node: TransferNode,
  channel: TransferChannel,
  op: OpReplaceBlockProto,
): Promise<void> {
  const { block } = op.header;
  const respond = (status: Status, message?: string): void =>
    channel.write(encodeDelimited(BlockOpResponseProto, { status, message }));
  if (!node.balance.acquire()) {
    respond(
      Status.ERROR,
      `Not able to receive block ${block.blockId} from ${channel.remote} because threads ` +
        `quota=${node.balance.maxMoves} is exceeded.`,
    );
    return;
  }
  try {
    const type = op.storageType ?? StorageTypeProto.DISK;
    if (node.isSelf(op.source.id)) node.received(await node.store.moveAcross(block, type));
    else await fetchBlock(node, channel, op, type);
    respond(Status.SUCCESS);
  } catch (error) {
    respond(Status.ERROR, `opReplaceBlock ${blockText(block)} received exception ${exceptionText(error)}`);
    throw error;
  } finally {
    node.balance.release();
  }
}

async function fetchBlock(
  node: TransferNode,
  caller: TransferChannel,
  { header, source, delHint }: OpReplaceBlockProto,
  storageType: StorageTypeProto,
): Promise<void> {
  const { host, config, store, balance } = node;
  const { block } = header;
  const proxy = await TransferChannel.connect(host, transferEndpoint(node, source.id), config.socketTimeoutMs);
  const receiver = new BlockReceiver(node, proxy);
  let replica: Replica | undefined;
  let isDone = false;
  try {
    proxy.write(encodeOp('copyBlock', { header }));
    const answer = await proxy.next((queue) => takeDelimited(queue, BlockOpResponseProto), config.socketTimeoutMs);
    if (answer.status !== Status.SUCCESS || answer.readOpChecksumInfo === undefined)
      throw ioException(
        `Got error, status=${answer.status}, status message ${answer.message ?? ''}, copy block ${blockText(block)} ` +
          `from ${source.id.ipAddr}:${source.id.xferPort}`,
      );
    const checksum = ChunkChecksum.from(answer.readOpChecksumInfo.checksum);
    const expectedBytes = Number(block.numBytes ?? 0n);
    const created = await store.createTemporary({ block, user: receiver, storageType, expectedBytes });
    replica = created;
    let toldAtMs = host.clock.nowMs();
    await receiver.receive({
      replica: created,
      writer: await BlockWriter.create(host, created, checksum),
      checksum,
      mirror: undefined,
      hops: 0,
      acknowledges: false,
      source: source.id,
      passed: async (bytes) => {
        // A throttled copy takes long: whoever asked for it hears that it goes on.
        if (host.clock.nowMs() - toldAtMs > config.socketTimeoutMs / 2) {
          toldAtMs = host.clock.nowMs();
          caller.write(encodeDelimited(BlockOpResponseProto, { status: Status.IN_PROGRESS }));
        }
        await balance.pass(bytes);
      },
      finish: (isDurable) => store.finalize(created, isDurable),
    });
    isDone = true;
    node.received(created, delHint);
    // Two bytes say that the other node has let go of it.
    await proxy.next((queue) => queue.take(2), config.socketTimeoutMs).catch(() => undefined);
  } finally {
    if (replica !== undefined && !isDone) await store.discard(replica);
    receiver.release(replica);
    proxy.end();
  }
}
