/** The cache from which readers tail an open segment. */
import { expect, it } from 'vitest';
import { EditsCache } from '../../../src/journal/state/edits-cache.js';
import { encodeSegmentHeader } from '../../../src/wire/edits/segment/header.js';
import { ops } from '../quorum-fixture.js';

const OP_BYTES = ops(1n, 1).length;

/** A batch is its first txid, its number of transactions, and optionally its layout version. */
function cacheOf(capacityOps, ...batches) {
  const cache = new EditsCache(capacityOps * OP_BYTES);
  for (const [first, count, layoutVersion = -66] of batches)
    cache.store(ops(first, count), first, first + BigInt(count - 1), layoutVersion);
  return cache;
}

const edits = (first, count, layoutVersion = -66) => ({
  count,
  editLog: Buffer.concat([encodeSegmentHeader(layoutVersion), ops(first, count)]),
});

it('returns exactly the requested range, wherever it begins and ends within batches', () => {
  const cache = cacheOf(7, [1n, 3], [4n, 1], [5n, 3]);
  for (let since = 1; since <= 7; since++) {
    expect(cache.missing(BigInt(since))).toBeUndefined();
    for (const max of [1, 2, 3, 5, 8]) {
      const { count, editLog } = cache.retrieve(BigInt(since), max);
      const expected = edits(BigInt(since), Math.min(max, 8 - since));
      expect([count, editLog.toString('hex')]).toEqual([expected.count, expected.editLog.toString('hex')]);
    }
  }
});

it('returns no header if it has no transaction to return', () => {
  const cache = cacheOf(9, [1n, 3]);
  expect([cache.retrieve(4n, 5), cache.retrieve(1n, 0)]).toEqual(Array(2).fill({ count: 0, editLog: Buffer.alloc(0) }));
});

it('evicts the oldest batches, and names the setting that would keep them', () => {
  const cache = cacheOf(5, [1n, 2], [3n, 2], [5n, 1], [6n, 1], [7n, 3]);
  expect(cache.retrieve(5n, 9)).toEqual(edits(5n, 5));
  expect(cache.missing(1n)).toBe(4);
  expect(() => cache.retrieve(1n, 9)).toThrow(
    expect.objectContaining({
      refusal: {
        className: 'org.apache.hadoop.hdfs.qjournal.server.JournaledEditsCache$CacheMissException',
        message:
          'Oldest txn ID available in the cache is 5, but requested txns starting at 1. The cache size ' +
          '(dfs.journalnode.edit-cache-size.bytes) may need to be increased to hold more transactions (currently ' +
          `${5 * OP_BYTES} bytes containing 5 transactions)`,
      },
    }),
  );
});

it('keeps a batch that fills it', () => {
  const cache = cacheOf(3, [1n, 1], [2n, 3]);
  expect(cache.retrieve(2n, 9)).toEqual(edits(2n, 3));
  expect(() => cache.retrieve(1n, 9)).toThrow('Oldest txn ID available in the cache is 2');
});

it('is empty after a batch that exceeds it', () => {
  const cache = cacheOf(3, [1n, 1], [2n, 4]);
  expect(cache.missing(1n)).toBe(0);
  expect(() => cache.retrieve(1n, 9)).toThrow(
    'Cache is empty; either it was never written to or the last write overflowed the cache capacity.',
  );
});

it.each([
  ['a gap', 5n, -66],
  ['transactions that are written again', 3n, -66],
  ['a change of the layout version', 4n, -67],
])('starts again after %s', (_, first, layoutVersion) => {
  const cache = cacheOf(9, [1n, 2], [3n, 1], [first, 2, layoutVersion]);
  expect(cache.retrieve(first, 9)).toEqual(edits(first, 2, layoutVersion));
  expect(() => cache.retrieve(2n, 9)).toThrow(`Cache started at txn ID ${first} but requested txns starting at 2.`);
});
