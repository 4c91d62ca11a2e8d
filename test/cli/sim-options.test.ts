import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { simOptions, withAliases, type SimOptions } from '../../src/cli/sim/options.js';
import { halab } from '../tools/said.js';

const parsed = (line: string) => withAliases(simOptions().parse(line.split(' '), { from: 'user' }).opts<SimOptions>());

test.each([
  ['--seed 3 --log', [3, undefined, true]],
  ['--seeds 3..3 --log', [3, undefined, true]],
  ['--seeds 3..4 --log', [undefined, { first: 3, last: 4 }, undefined]],
  ['--seed 9 --seeds 3..4', [undefined, { first: 3, last: 4 }, undefined]],
  ['--log', [undefined, undefined, undefined]],
])('sim %s means what it meant in the first release', (line, expected) => {
  const { seed, seeds, trace } = parsed(line);
  expect([seed, seeds, trace]).toEqual(expected);
});

test('--jobs 0 means one thread', () => {
  expect(parsed('--jobs 0').jobs).toBe(1);
});

test.each([
  ['--runs 1000000000', 'runs'],
  ['--seeds 1..1000000000', 'runs'],
  ['--jobs 100000', 'threads'],
  ['--runs 1 --shard 0/999999', 'shards'],
])('sim %s is refused, naming the limit', async (line, limit) => {
  const { code, err } = await halab('sim', ...line.split(' '));
  expect([code, err]).toEqual([2, expect.stringContaining(`exceeds the limit on ${limit}`)]);
});

test('a directory or a broken alias instead of a file gives no stack trace', async () => {
  const dir = mkdtempSync(join(tmpdir(), 'halab-sim-'));
  writeFileSync(join(dir, 'faults'), '- *nothing\n');
  for (const [words, problem] of [
    [['merge', dir], 'is a directory, not a file'],
    [['--seed', '1', '--scenario', 'qjm', '--faults', dir], 'is a directory, not a file'],
    [['--seed', '1', '--scenario', 'qjm', '--faults', join(dir, 'faults')], 'line 1: the alias *nothing has no anchor'],
  ] as const) {
    const { code, err } = await halab('sim', ...words);
    expect([code, err]).toEqual([1, expect.stringContaining(problem)]);
    expect(err).not.toMatch(/^\s+at /m);
  }
});
