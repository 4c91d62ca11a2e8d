/** BLOCK_CHECKSUM: the checksum of a block's checksums, for `hdfs dfs -checksum`. Mirrors BlockChecksumHelper. */
import { createHash } from 'node:crypto';
import { combineCrc, CRC32_POLYNOMIAL, CRC32C_POLYNOMIAL, shiftOf } from '../../base/crc-combine.js';
import type { TransferChannel } from '../../wire/data-transfer/channel.js';
import { encodeDelimited } from '../../wire/data-transfer/delimited.js';
import { BlockOpResponseProto, Status, type OpBlockChecksumProto } from '../../wire/hadoop/gen/data-transfer.js';
import { BlockChecksumTypeProto, ChecksumTypeProto } from '../../wire/hadoop/gen/hdfs.js';
import { ioException } from '../refusal.js';
import { BlockSource } from '../store/block-source.js';
import type { TransferNode } from './node.js';

export async function blockChecksum(
  node: TransferNode,
  channel: TransferChannel,
  op: OpBlockChecksumProto,
): Promise<void> {
  const { block } = op.header;
  const replica = node.store.get(block);
  const { visible } = replica;
  const asked = Math.min(Number(block.numBytes ?? 0n), visible);
  const options = op.blockChecksumOptions ?? { blockChecksumType: BlockChecksumTypeProto.MD5CRC, stripeLength: 0n };
  const source = await BlockSource.open(node.host, replica, block, { offset: 0, length: asked, withSums: true });
  try {
    const { checksum } = source;
    const sums = await sumsOf(source, asked);
    if (options.blockChecksumType === BlockChecksumTypeProto.COMPOSITE_CRC && (options.stripeLength ?? 0n) > 0n)
      throw ioException('striped block checksums require erasure coding, which this DataNode does not support');
    channel.write(
      encodeDelimited(BlockOpResponseProto, {
        status: Status.SUCCESS,
        checksumResponse: {
          bytesPerCrc: checksum.bytesPerChecksum,
          crcPerBlock: checksum.size === 0 ? 0n : BigInt(Math.ceil(visible / checksum.bytesPerChecksum)),
          blockChecksum:
            options.blockChecksumType === BlockChecksumTypeProto.COMPOSITE_CRC
              ? composite(source, sums, asked)
              : createHash('md5').update(sums).digest(),
          crcType: checksum.type,
          blockChecksumOptions: options,
        },
      }),
    );
  } finally {
    await source.close();
  }
}

/** The last one is calculated where the block goes on behind what is asked for. */
async function sumsOf(source: BlockSource, asked: number): Promise<Buffer> {
  const { checksum } = source;
  const inLast = asked % checksum.bytesPerChecksum;
  if (source.end <= asked || inLast === 0 || checksum.size === 0) return source.sums(0, asked);
  const last = checksum.compute(await source.read(asked - inLast, inLast));
  return Buffer.concat([source.sums(0, asked - inLast), last]);
}

function composite({ checksum }: BlockSource, sums: Buffer, length: number): Buffer {
  const polynomial = checksum.type === ChecksumTypeProto.CHECKSUM_CRC32C ? CRC32C_POLYNOMIAL : CRC32_POLYNOMIAL;
  const chunkShift = shiftOf(checksum.bytesPerChecksum, polynomial);
  const inLast = length % checksum.bytesPerChecksum;
  let whole = 0;
  for (let at = 0; at < sums.length; at += 4) {
    const isPartial = at + 4 === sums.length && inLast > 0;
    whole = combineCrc(whole, sums.readUInt32BE(at), isPartial ? shiftOf(inLast, polynomial) : chunkShift, polynomial);
  }
  const out = Buffer.alloc(4);
  out.writeUInt32BE(whole, 0);
  return out;
}
