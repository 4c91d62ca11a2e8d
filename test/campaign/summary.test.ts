/** The results of a campaign's shards, added up; and what is missing, told. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { seedsOf, type TimedResult } from '../../src/campaign/many.js';
import { mergeShards, Tally } from '../../src/campaign/summary.js';
import { halab } from '../tools/said.js';

const result = (seed: number, more: Partial<TimedResult> = {}): TimedResult => ({
  scenario: 'ha',
  seed,
  verdict: 'held',
  violations: [],
  eventLogDigest: 'd',
  virtualMs: 1000,
  events: 10,
  faults: 1,
  seen: {},
  notes: [],
  tookMs: seed,
  ...more,
});

const head = (index: number, of = 3, lastSeed = 10): string =>
  JSON.stringify({ campaign: { scenarios: ['ha'], firstSeed: 1, lastSeed }, shard: { index, of } });
const file = (index: number, seeds: readonly number[]): { name: string; text: string } => ({
  name: `shard${index}`,
  text: `${[head(index), ...seeds.map((seed) => JSON.stringify(result(seed)))].join('\n')}\n`,
});

test('shards part the seeds: each is in one', () => {
  expect([...seedsOf(1, 7)]).toEqual([1, 2, 3, 4, 5, 6, 7]);
  const parts = [0, 1, 2].map((index) => [...seedsOf(5, 14, { index, of: 3 })]);
  expect(parts).toEqual([
    [6, 9, 12],
    [7, 10, 13],
    [5, 8, 11, 14],
  ]);
});

test('all shards: nothing is missing', () => {
  const merged = mergeShards([file(0, [3, 6, 9]), file(1, [1, 4, 7, 10]), file(2, [2, 5, 8])]);
  expect(merged).toMatchObject({ runs: 10, virtualMs: 10_000, missingShards: [], missingRuns: 0, violated: [] });
  expect(merged.slowest.map(({ seed }) => seed)).toEqual([10, 9, 8, 7, 6]);
});

test('the list of the slowest runs wraps between words', async () => {
  vi.stubEnv('COLUMNS', '40');
  onTestFinished(() => void vi.unstubAllEnvs());
  const path = join(mkdtempSync(join(tmpdir(), 'halab-sim-')), 'shard0');
  writeFileSync(path, file(0, [3, 6, 9]).text);
  const { out } = await halab('sim', 'merge', path);
  expect(out).toContain('\nslowest: ha 9 (9 ms), ha 6 (6 ms), ha 3\n         (3 ms)\n');
});

test('a missing shard, and a shard that was killed in the middle of a line', () => {
  const cut = file(1, [1, 4, 7, 10]);
  const merged = mergeShards([file(0, [3, 6, 9]), { ...cut, text: cut.text.slice(0, -20) }]);
  expect(merged).toMatchObject({ runs: 6, missingShards: [2], missingRuns: 1 });
});

test('a shard that was begun again counts once', () => {
  expect(mergeShards([file(0, [3, 6]), file(0, [3, 6, 9])])).toMatchObject({ runs: 3, missingRuns: 0 });
});

test('files that do not belong together, or are none, are refused by name', () => {
  expect(() => mergeShards([file(0, [3]), { name: 'b', text: head(1, 3, 11) }])).toThrow(
    'b: belongs to a different campaign than shard0',
  );
  expect(() => mergeShards([{ name: 'c', text: `${JSON.stringify(result(1))}\n` }])).toThrow('c: does not begin');
  expect(() => mergeShards([{ name: 'd', text: `${head(0)}\nnonsense\n` }])).toThrow(
    'd: line 2 is not a result: nonsense',
  );
  expect(() => mergeShards([{ name: 'e', text: '' }])).toThrow('e: contains no campaign');
});

test('violations are told by seed, and no more than a few slow runs are kept', () => {
  const tally = new Tally();
  for (const seed of [9, 2, 5])
    tally.add(result(seed, { verdict: 'violated', violations: [{ check: 'C', atMs: 1, message: 'm' }] }));
  for (let seed = 20; seed < 40; seed++) tally.add(result(seed));
  const { violated, slowest, runs } = tally.summary();
  expect(violated.map(({ seed }) => seed)).toEqual([2, 5, 9]);
  expect(slowest.map(({ seed }) => seed)).toEqual([39, 38, 37, 36, 35]);
  expect(runs).toBe(23);
});

test('results in a newer format are refused as newer, whatever their shape', () => {
  expect(() => mergeShards([{ name: 'f', text: '{"format":2,"plan":[]}\n' }])).toThrow(
    expect.objectContaining({ code: 'NEWER_FORMAT', data: { file: 'f', found: 2, supported: 1 } }),
  );
});

test('JSON of the wrong shape is refused with its line', () => {
  for (const text of ['{"campaign":1}', '{"campaign":null}', head(3), head(0, 1e9)])
    expect(() => mergeShards([{ name: 'g', text }])).toThrow('g: line 1 does not describe a campaign');
  for (const line of ['{}', '[]', JSON.stringify(result(3, { verdict: 'violated' }))])
    expect(() => mergeShards([{ name: 'h', text: `${head(0)}\n${line}\n` }])).toThrow('h: line 2 is not the result');
});

test('missing runs are counted without enumerating the seeds', () => {
  expect(mergeShards([{ name: 'i', text: head(1, 4, 4e14) }]).missingRuns).toBe(1e14);
});
