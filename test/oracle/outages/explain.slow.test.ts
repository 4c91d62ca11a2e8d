/** `explain` on the logs of runs with overlapping faults has the panel's phases, or says that it cannot tell. */
import { expect, test } from 'vitest';
import { seedsOf, trialsOf } from '../seeds.js';
import { judgeExplain, recordRun } from './explain.js';

const SEEDS = seedsOf(1, 12);
const trials = trialsOf(async (seed) => judgeExplain(await recordRun(seed)));

test.each(SEEDS)("explain has the panel's phases: seed %i", async (seed) => {
  expect((await trials.of(seed)).flatMap(({ differences }) => differences)).toEqual([]);
});

test('with all logs, it can tell the phases of most failovers', async () => {
  const failovers = (await trials.all(SEEDS)).flat();
  expect(failovers.length).toBeGreaterThan(SEEDS.length / 2);
  expect(failovers.filter(({ unknownPhases }) => unknownPhases.length > 0).length).toBeLessThan(failovers.length / 5);
});
