/**
 * Each single call and each pair of calls between writers and JournalNodes fails once, before or after the node has
 * done it, and all that a quorum journal promises holds: what TestQJMWithFaults and TestEpochsAreUnique look for in
 * Hadoop. Here each twelfth pair, in the order of sending; all of them, in twenty orders of arrival each:
 * `HALAB_ORDERS=20 npx vitest run test/journal/failed-calls`.
 */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../src/base/prng.js';
import { tell, type FailedCall, type Way } from './failed-calls.js';
import { NODES } from './calls.js';

const WAYS: readonly Way[] = ['before', 'after'];
const ORDERS_OF_SINGLES = 2;
const asked = process.env['HALAB_ORDERS'];
const ORDERS_OF_PAIRS = Number(asked ?? 1);
const ONE_PAIR_IN = asked === undefined ? 12 : 1;

const plain = tell([]);

/** Those of the first two writers, and some more: what fails is followed by others. */
const all: readonly FailedCall[] = NODES.flatMap((_, node) =>
  Array.from({ length: plain.unsoundCalls[node]! + 3 }, (_none, nth) => WAYS.map((way) => ({ node, nth, way }))).flat(),
);

/** Several orders of arrival; the first is that of sending. */
function broken(failures: readonly FailedCall[], orders: number): string[] {
  const found: string[] = [];
  for (let seed = 0; seed < orders; seed++) {
    const { violations, failed } = tell(failures, seed === 0 ? undefined : new SeededRandom(seed));
    for (const violation of violations) found.push(`${JSON.stringify(failures)} ${seed}: ${failed}: ${violation}`);
  }
  return found;
}

test('without failures the story is whole', () => {
  expect(plain.violations).toEqual([]);
  expect(plain.failed).toEqual([]);
  expect(Math.min(...plain.unsoundCalls)).toBeGreaterThan(17);
});

test('each single call fails, in some orders of arrival', { timeout: 60_000 }, () => {
  expect(all.flatMap((one) => broken([one], ORDERS_OF_SINGLES))).toEqual([]);
});

test('each kind of call fails in some story, before and after', () => {
  const kinds = new Set(all.flatMap((one) => tell([one]).failed.map((text) => text.replace(/ at .*/, ''))));
  for (const method of ['newEpoch', 'prepareRecovery', 'acceptRecovery', 'finalizeLogSegment', 'startLogSegment'])
    for (const way of WAYS) expect(kinds).toContain(`${method} ${way}`);
  for (const way of WAYS) expect(kinds).toContain(`journal ${way}`);
});

test('pairs of calls fail', { timeout: 3_600_000 }, () => {
  const found: string[] = [];
  for (let i = 0; i < all.length; i++)
    for (let j = i + 1; j < all.length; j++) {
      if ((i + j) % ONE_PAIR_IN !== 0) continue;
      const pair = [all[i]!, all[j]!];
      if (pair[0]!.node === pair[1]!.node && pair[0]!.nth === pair[1]!.nth) continue;
      found.push(...broken(pair, ORDERS_OF_PAIRS));
    }
  expect(found.slice(0, 20)).toEqual([]);
});
