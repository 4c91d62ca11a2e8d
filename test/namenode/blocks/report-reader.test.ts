/** Block reports as bytes: what BlockListAsLongs writes is read, and whatever else comes does no harm. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ReportReader, blockIdOf, readLongs } from '../../../src/namenode/blocks/report-reader.js';
import type { StorageBlockReportProto } from '../../../src/wire/hadoop/gen/datanode-protocol.js';

type Replica = readonly [blockId: bigint, size: number, stamp: number, state: number];

function varint(value: bigint): number[] {
  const bytes: number[] = [];
  for (; value >= 128n; value >>= 7n) bytes.push(Number(value & 127n) | 128);
  return [...bytes, Number(value)];
}

function reportOf(replicas: readonly Replica[]): Buffer {
  return Buffer.from(
    replicas.flatMap(([id, ...numbers]) => [
      ...varint(BigInt.asUintN(64, (id << 1n) ^ (id >> 63n))),
      ...numbers.flatMap((number) => varint(BigInt(number))),
    ]),
  );
}

function read(numberOfBlocks: number, bytes: Buffer, pieces = 3): Replica[] {
  const found: Replica[] = [];
  const half = bytes.length >> 1;
  const report = {
    numberOfBlocks: BigInt(numberOfBlocks),
    blocksBuffers: [bytes.subarray(0, half), bytes.subarray(half)],
  } as StorageBlockReportProto;
  const reader = new ReportReader(report);
  while (reader.read(pieces, (high, low, ...rest) => void found.push([blockIdOf(high, low), ...rest])));
  return found;
}

const replica = fc.tuple(
  fc.bigInt({ min: -(1n << 63n), max: (1n << 63n) - 1n }),
  fc.nat({ max: Number.MAX_SAFE_INTEGER }),
  fc.nat({ max: 2 ** 40 }),
  fc.nat({ max: 4 }),
);

test('what was written is read', async () => {
  await fc.assert(
    fc.property(fc.array(replica), (replicas) => {
      expect(read(replicas.length, reportOf(replicas))).toEqual(replicas);
    }),
  );
});

test('cut short anywhere, or with more blocks than bytes, it is refused', () => {
  const replicas: Replica[] = [
    [1_073_741_825n, 77, 1001, 0],
    [-5n, 2 ** 40, 1002, 1],
  ];
  const bytes = reportOf(replicas);
  for (let end = 0; end < bytes.length; end++) expect(() => read(2, bytes.subarray(0, end))).toThrow('malformed');
  expect(() => read(2 ** 40, bytes)).toThrow('malformed');
});

test('the form of old DataNodes', () => {
  const found: Replica[] = [];
  const longs = [1n, 1n, 5n, 6n, 7n, -1n, -1n, -1n, 8n, 9n, 10n, 1n];
  readLongs(longs, (high, low, ...rest) => void found.push([blockIdOf(high, low), ...rest]));
  expect(found).toEqual([
    [5n, 6, 7, 0],
    [8n, 9, 10, 1],
  ]);
  expect(() => readLongs(longs.slice(1), () => undefined)).toThrow('malformed');
});
