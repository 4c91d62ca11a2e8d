/** The account of several failovers in a row, in a report and in the dashboard's panel. */
import { expect, test } from 'vitest';
import * as account from '../../src/account/account.js';
import { runDrill } from '../../src/drill/runner/run.js';
import { complaintsAbout } from './account-judge.js';
import { complaintsAboutSequence, runSequence } from './account-sequence.js';
import { productionSeeds, seedsOf, trialsOf } from './seeds.js';

/**
 * Reports of the same millisecond, an end that is reported during the fence, probes that events overtake, a ZKFC
 * that is refused before its session has ended, one that reconnects as it ends, and a step that wakes the writer just
 * after its longest wait.
 */
const HARD_SEEDS = process.env.ORACLE_SEEDS
  ? []
  : [11, 15, 25, 360330, 417699, 530020, 763491, 791589, 870196, 880014, 880082, 880220, 950964];
const seeds = [...seedsOf(1, 5), ...productionSeeds(1), ...HARD_SEEDS];

const trials = trialsOf(async (seed) => {
  const run = await runSequence(seed, runDrill);
  // The report and the dashboard both put late events in the order of their times.
  const entries = run.entries.toSorted((a, b) => a.wallMs - b.wallMs);
  const judged = { ...run, entries, hasLateCauses: true };
  return {
    complaints: [...complaintsAboutSequence(run), ...complaintsAbout(judged, account)],
    faults: run.episodes.map(({ cause, length }) => `${cause} (${length})`),
    failovers: run.result.failovers.length,
  };
});

test.for(seeds)('each failover has the cause and the time of its own fault: seed %i', async (seed) => {
  const { complaints, faults } = await trials.of(seed);
  expect(complaints, faults.join('; ')).toEqual([]);
});

test('a sequence has several failovers', async () => {
  const failovers = (await trials.all(seeds)).reduce((sum, each) => sum + each.failovers, 0);
  if (process.env.ORACLE_SEEDS) console.info({ failovers });
  expect(failovers).toBeGreaterThan(3 * seeds.length);
});
