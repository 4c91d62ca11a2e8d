/** DataTransferProtocol's bytes, as Sender, PacketHeader, DataChecksum and PipelineAck of Hadoop 3.3.6 wrote them. */
import { describe, expect, it } from 'vitest';
import { ByteQueue } from '../../../src/wire/byte-queue.js';
import { encodePipelineAck, outOfBandStatus, statusesOf, UNKNOWN_SEQNO } from '../../../src/wire/data-transfer/ack.js';
import { ChunkChecksum } from '../../../src/wire/data-transfer/checksum.js';
import { takeDelimited } from '../../../src/wire/data-transfer/delimited.js';
import { encodeOp, takeOp } from '../../../src/wire/data-transfer/op.js';
import { encodePacketHeader, takePacket } from '../../../src/wire/data-transfer/packet.js';
import { PipelineAckProto, Status } from '../../../src/wire/hadoop/gen/data-transfer.js';
import { ChecksumTypeProto } from '../../../src/wire/hadoop/gen/hdfs.js';

const WRITE =
  '001c504f0a2f0a290a1d0a1042502d312d3132372e302e302e312d3210818080800418e907200012080a0012001a00220012' +
  '026331200628023000380040004a05080210800452005801680070008201027331';
const READ =
  '001c513b0a2f0a290a1d0a1042502d312d3132372e302e302e312d3210818080800418e90720001208' +
  '0a0012001a0022001202633110810418e80720012a00';
const PACKET = '00000264001909000000400100000011070000000000000018002558020000';
const SYNC = '00000004001b09000000000000000011ffffffffffffffff180125000000002801';

const hex = (text: string): Buffer => Buffer.from(text, 'hex');
const data = Buffer.from(Array.from({ length: 600 }, (_, i) => i & 0xff));
const crc32c = new ChunkChecksum(ChecksumTypeProto.CHECKSUM_CRC32C, 512);

/** Feeds bytes one at a time: `take` must stay undefined until the last one. */
function dribble<T>(bytes: Buffer, take: (queue: ByteQueue) => T | undefined): T {
  const queue = new ByteQueue();
  for (let i = 0; i < bytes.length; i++) {
    expect(take(queue)).toBeUndefined();
    queue.push(bytes.subarray(i, i + 1));
  }
  const taken = take(queue);
  expect(queue.length).toBe(0);
  return taken!;
}

describe('operations', () => {
  it("are read from and written as Hadoop's Sender writes them", () => {
    const write = dribble(hex(WRITE), takeOp);
    if (write.op !== 'writeBlock') throw new Error(write.op);
    expect(write.header.header.baseHeader.block).toMatchObject({ blockId: 1073741825n, generationStamp: 1001n });
    expect(write.header).toMatchObject({
      pipelineSize: 2,
      storageId: 's1',
      requestedChecksum: { bytesPerChecksum: 512 },
    });
    const read = dribble(hex(READ), takeOp);
    if (read.op !== 'readBlock') throw new Error(read.op);
    expect(read.header).toMatchObject({ offset: 513n, len: 1000n, sendChecksums: true });
    expect(encodeOp('readBlock', read.header).toString('hex')).toBe(READ);
  });

  it('of another version, unknown or endless are refused at once', () => {
    const words = [
      ['deadbeef', 'Version Mismatch (Expected: 28, Received: -8531 )'],
      ['001c07', 'Unknown op 7 in data stream'],
      ['001c51ffffffffff', 'an unterminated message length'],
      ['001c51ffffff7f', 'a message of 268435455 bytes'],
      ['001c5102ffff', 'premature EOF'],
    ] as const;
    for (const [bytes, message] of words) {
      const queue = new ByteQueue();
      queue.push(hex(bytes));
      expect(() => takeOp(queue)).toThrow(message);
    }
  });
});

describe('packets', () => {
  it('have the header that Hadoop gives them', () => {
    const header = { offsetInBlock: 5368709120, seqno: 7, lastPacketInBlock: false, syncBlock: false };
    expect(encodePacketHeader(header, 8, 600).toString('hex')).toBe(PACKET);
    const heartbeat = { offsetInBlock: 0, seqno: -1, lastPacketInBlock: true, syncBlock: true };
    expect(encodePacketHeader(heartbeat, 0, 0).toString('hex')).toBe(SYNC);
    expect(dribble(hex(SYNC), takePacket)).toMatchObject(heartbeat);
    const sums = crc32c.compute(data);
    const packet = dribble(Buffer.concat([hex(PACKET), sums, data]), takePacket);
    expect(packet).toMatchObject(header);
    expect(packet.data.equals(data) && packet.checksums.equals(sums)).toBe(true);
  });

  it('with fields in another order are read all the same', () => {
    // seqno before offsetInBlock
    const packet = dribble(
      hex(`${'00000004001911'}${'07'.padEnd(16, '0')}09${'00'.repeat(8)}18012500000000`),
      takePacket,
    );
    expect(packet).toMatchObject({ seqno: 7, offsetInBlock: 0, lastPacketInBlock: true });
  });

  it('whose lengths contradict themselves are refused before they arrive', () => {
    for (const text of ['000000030019', '7fffffff0019', '00000004ffff', PACKET.replace('00000264', '00000004')]) {
      const queue = new ByteQueue();
      queue.push(hex(text));
      expect(() => takePacket(queue), text).toThrow();
    }
  });
});

describe('checksums', () => {
  it("are Hadoop's, for CRC32C and CRC32, and find the chunk that changed", () => {
    const crc32 = new ChunkChecksum(ChecksumTypeProto.CHECKSUM_CRC32, 512);
    expect(crc32c.compute(data).toString('hex')).toBe('ae10ee5abf721bbf');
    expect(crc32.compute(data).toString('hex')).toBe('1c6135767c7a2ed8');
    expect(crc32c.header().toString('hex')).toBe('0200000200');
    expect(ChunkChecksum.fromHeader(hex('0100000200'), 0)).toEqual(crc32);
    const changed = Buffer.from(data);
    changed[599] = 1;
    for (const checksum of [crc32, crc32c]) {
      expect(checksum.firstBad(data, checksum.compute(data))).toBe(-1);
      expect(checksum.firstBad(changed, checksum.compute(data))).toBe(512);
      expect(checksum.of(data, 100, 600, checksum.of(data, 0, 100))).toBe(checksum.of(data, 0, 600));
    }
  });
});

describe('acknowledgements', () => {
  it('carry a status for each DataNode, in flags or without them', () => {
    const ack = dribble(hex('0d08d80410001002180522020022'), (queue) => takeDelimited(queue, PipelineAckProto));
    expect([ack.seqno, ...statusesOf(ack)]).toEqual([300n, Status.SUCCESS, Status.ERROR_CHECKSUM]);
    expect(encodePipelineAck(300, [Status.SUCCESS, Status.ERROR_CHECKSUM], 5n).toString('hex')).toBe(
      '0d08d80410001002180522020002',
    );
    expect(outOfBandStatus(ack)).toBeUndefined();
    const restart = dribble(encodePipelineAck(UNKNOWN_SEQNO, [Status.OOB_RESTART]), (queue) =>
      takeDelimited(queue, PipelineAckProto),
    );
    expect(outOfBandStatus(restart)).toBe(Status.OOB_RESTART);
  });
});
