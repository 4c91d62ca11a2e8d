import { expect, test } from 'vitest';
import { balanced, LongestFirst } from './longest-first.js';

test('shards have every file once, and about the same work', () => {
  expect(balanced([90, 50, 40, 30, 30, 20, 10], 3, Number)).toEqual([[90], [50, 30, 10], [40, 30, 20]]);
});

const RECORD = { gate: { a: 30, b: 20, c: 10, d: 5 }, full: { a: 10, b: 20, c: 90, e: 25 } };

test.each([
  ['gate', 'aebcd', ['acd', 'eb']],
  ['full', 'cebad', ['c', 'ebad']],
  ['test', 'cebad', ['c', 'ebad']],
])('the mode %s orders and shards by its own durations, or else by the other record', async (mode, order, shards) => {
  const files = [...'edcba'].map((name) => ({
    moduleId: `/checkout/${name}`,
    project: { config: { env: { TESTS_MODE: mode } } },
  }));
  // Vitest's own `mode` is always `test` here.
  const sequencer = (index) =>
    new LongestFirst({ config: { root: '/checkout', mode: 'test', shard: { index, count: 2 } } }, RECORD);
  const names = (sorted) => sorted.map(({ moduleId }) => moduleId.at(-1)).join('');
  expect(names(await sequencer(1).sort(files))).toBe(order);
  expect([names(await sequencer(1).shard(files)), names(await sequencer(2).shard(files))]).toEqual(shards);
});
