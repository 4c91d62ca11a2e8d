/** READ_BLOCK and COPY_BLOCK: what a client reads, and what the balancer has fetched. Mirrors DataXceiver. */
import { hasCode } from '../../base/errors.js';
import type { TransferChannel } from '../../wire/data-transfer/channel.js';
import { encodeDelimited, takeDelimited } from '../../wire/data-transfer/delimited.js';
import {
  BlockOpResponseProto,
  ClientReadStatusProto,
  Status,
  type OpCopyBlockProto,
  type OpReadBlockProto,
} from '../../wire/hadoop/gen/data-transfer.js';
import { exceptionText } from '../refusal.js';
import { BlockSource } from '../store/block-source.js';
import type { Replica } from '../store/replica.js';
import { blockText } from '../../hdfs-client/blocks/options.js';
import { accuseIfDamaged, type TransferNode } from './node.js';
import { sendBlock } from './send-block.js';

/** True: the connection can take another operation. Clients often end it before they have it all. */
export async function readBlock(node: TransferNode, channel: TransferChannel, op: OpReadBlockProto): Promise<boolean> {
  const { block } = op.header.baseHeader;
  const { store } = node;
  /** Something went wrong: a NameNode may have to know why. */
  const look = async (error: unknown): Promise<void> => {
    const replica = store.find(block.poolId, block.blockId);
    if (replica === undefined) return;
    if (hasCode(error, 'NOT_FOUND')) await forget(node, replica);
    else if (!(await accuseIfDamaged(node, replica)) && hasCode(error, 'DISK_FAILED')) node.suspectReplica(replica);
  };
  let source: BlockSource;
  try {
    source = await BlockSource.open(node.host, store.get(block), block, {
      // Java's, with a sign: a negative length asks for the whole block.
      offset: Number(BigInt.asIntN(64, op.offset)),
      length: BigInt.asIntN(64, op.len) < 0n ? undefined : Number(op.len),
      withSums: op.sendChecksums ?? true,
    });
  } catch (error) {
    await look(error);
    const message = `opReadBlock ${blockText(block)} received exception ${exceptionText(error)}`;
    channel.write(encodeDelimited(BlockOpResponseProto, { status: Status.ERROR, message }));
    throw error;
  }
  try {
    answerWithSource(channel, source);
    const bytes = await counted(node, sendBlock(channel, source));
    node.counters.readers.add(channel.isLocal, bytes);
  } catch (error) {
    await look(error);
    throw error;
  } finally {
    await source.close();
  }
  // The client says whether the checksums were right, and may then ask for more.
  const said = channel.next((queue) => takeDelimited(queue, ClientReadStatusProto), node.config.socketTimeoutMs);
  return said.then(
    () => true,
    () => false,
  );
}

/** Resolves with how many bytes were sent. */
async function counted({ counters, host }: TransferNode, sending: Promise<number>): Promise<number> {
  const startedMs = host.clock.nowMs();
  const bytes = await sending;
  const nowMs = host.clock.nowMs();
  counters.bytesRead += bytes;
  counters.blocksRead += 1;
  if (nowMs > startedMs) counters.readingSpeed.add((bytes * 1000) / (nowMs - startedMs), nowMs);
  return bytes;
}

/** Somebody has deleted its files: the NameNode is to have another copy made. */
function forget(node: TransferNode, replica: Replica): Promise<void> {
  const { host, store } = node;
  return store.alone(replica, async () => {
    const isKnown = store.find(replica.poolId, replica.blockId) === replica;
    if (!isKnown || (await host.disk.stat(replica.dataPath)) !== undefined) return;
    await store.remove(replica);
    host.log.warn(`${replica.dataPath} is gone`);
    node.deleted(replica);
  });
}

function answerWithSource(channel: TransferChannel, source: BlockSource): void {
  channel.write(
    encodeDelimited(BlockOpResponseProto, {
      status: Status.SUCCESS,
      readOpChecksumInfo: { checksum: source.checksum.proto, chunkOffset: BigInt(source.start) },
    }),
  );
}

/** The balancer's: no faster than it may, and no more at once. */
export async function copyBlock(node: TransferNode, channel: TransferChannel, op: OpCopyBlockProto): Promise<void> {
  const { block } = op.header;
  const { balance } = node;
  if (!balance.acquire()) {
    const message =
      `Not able to copy block ${block.blockId} to ${channel.remote} because threads ` +
      `quota=${balance.maxMoves} is exceeded.`;
    channel.write(encodeDelimited(BlockOpResponseProto, { status: Status.ERROR, message }));
    return;
  }
  try {
    const range = { offset: 0, length: undefined, withSums: true };
    const source = await BlockSource.open(node.host, node.store.get(block), block, range);
    try {
      answerWithSource(channel, source);
      await counted(node, sendBlock(channel, source, { pass: (bytes) => balance.pass(bytes) }));
    } finally {
      await source.close();
    }
    // Says that what it took here is free again: a character of Java's, two bytes.
    channel.write(Buffer.from('\0d', 'latin1'));
  } catch (error) {
    const replica = node.store.find(block.poolId, block.blockId);
    if (replica !== undefined) await accuseIfDamaged(node, replica);
    throw error;
  } finally {
    balance.release();
  }
}
