/** Tests the readiness verdict against what the simulated cluster does when its active NameNode is killed. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { assessReadiness } from '../../src/readiness/assess.js';
import { readinessLine } from '../../src/readiness/text.js';
import { waitForReadiness } from '../../src/readiness/wait.js';
import { isExtended } from '../extent.js';
import { endRuns, mutated } from '../sim/compiled.js';
import { inCase, weightedSeeds } from './cases.js';
import { brokePromise, isFalseAlarm, trial } from './readiness-trial.js';
import { productionSeeds, seedsOf, tally, trialsOf } from './seeds.js';
import { LIMIT_MS } from './takeover.js';
import { FIRST_WEIGHTED_SEED } from './voting.js';

/** Takeovers that a fence, a stuck ZKFC or an earlier fault prevents, and waits that do not end by themselves. */
const HARD_SEEDS = [147, 50295, 50578, 50834, 70320, 90791, 90963, 110929, 260868, 275526, 610126];

const SEEDS = seedsOf(1, isExtended ? 250 : 100);
const WEIGHTED_SEEDS = weightedSeeds(6, 7);

const trials = trialsOf((seed) => trial(seed, assessReadiness));
const verdicts = async () => tally((await trials.all(SEEDS)).map(({ verdict }) => verdict));
const described = ({ seed, faults, verdict, tookMs }) =>
  `seed ${seed}: ${faults.join('; ')}: ${verdict}, write after ${tookMs} ms`;

const advisesWaiting = ({ verdict, findings }) =>
  verdict === 'not-ready' && findings.every(({ severity, transient }) => transient || severity !== verdict);
const isWaiting = ({ map, state }) => advisesWaiting(assessReadiness(map, state));

afterAll(endRuns);

test.for([...new Set([...SEEDS, ...HARD_SEEDS, ...WEIGHTED_SEEDS, ...productionSeeds(8)])])(
  'a takeover follows at-risk, a prompt one follows ready, and an advised wait ends: seed %i',
  async (seed) => {
    const result = await trials.of(seed);
    expect(brokePromise(result), described(result)).toBe(false);
    const { verdict, findings, unverified } = assessReadiness(result.map, result.state);
    // The verdict is the tree's value, and the findings must explain it.
    expect(findings.some(({ severity }) => severity === 'not-ready')).toBe(verdict === 'not-ready');
    if (verdict !== 'not-ready') expect(unverified.some(({ decisive }) => decisive)).toBe(verdict === 'unknown');
    if (!isWaiting(result)) return;
    await inCase(seed, async ({ arena, injectFaults }) => {
      await injectFaults();
      const last = await waitForReadiness(arena, { limitMs: LIMIT_MS, until: (now) => !advisesWaiting(now) });
      expect(advisesWaiting(last), `${described(result)}, still ${readinessLine(last)}`).toBe(false);
    });
  },
);

test('some cases advise waiting', async () => {
  expect((await trials.all([...SEEDS, ...HARD_SEEDS])).some(isWaiting)).toBe(true);
});

test('at most 5 % of not-ready are followed by a prompt takeover', async () => {
  const alarms = (await trials.all(SEEDS)).filter(isFalseAlarm).map(described);
  const counts = await verdicts();
  if (process.env.ORACLE_SEEDS) console.info(counts, `${alarms.length} false alarms`);
  expect(alarms.length, alarms.join('\n')).toBeLessThanOrEqual(0.05 * counts['not-ready']);
});

test('at most 5 % are unknown, and every other verdict occurs in at least a tenth', async () => {
  const counts = await verdicts();
  expect(counts.unknown ?? 0).toBeLessThanOrEqual(0.05 * SEEDS.length);
  // A case with groups always loses a server, so it is never ready.
  const isWeighted = SEEDS.every((seed) => seed >= FIRST_WEIGHTED_SEED);
  for (const verdict of [...(isWeighted ? [] : ['ready']), 'at-risk', 'not-ready'])
    expect(counts[verdict], verdict).toBeGreaterThanOrEqual(0.1 * SEEDS.length);
});

test('with groups and weights, no verdict is unknown or a false alarm', async () => {
  const weighted = await trials.all(WEIGHTED_SEEDS);
  expect(weighted.filter((each) => each.verdict === 'unknown' || isFalseAlarm(each)).map(described)).toEqual([]);
});

test.each([
  ['safe mode', 'readiness/safe-mode', 'if (!safeMode)', 'if (true)'],
  ['a missing standby', 'takeover/requirements', '[it], running(it), is(', '[it], is('],
  ["the standby's ZKFC", 'takeover/requirements', 'running(zkfc), checks, joined', 'joined'],
  ['a fencing command that fails', 'readiness/fencing', 'if (!method.succeeds)', 'if (false)'],
])('the oracle catches a model that ignores %s', async (_, file, find, replace) => {
  const directory = mutated({ file: `${file}.ts`, find, replace });
  const { assessReadiness: mutant } = await import(pathToFileURL(join(directory, 'readiness/assess.js')).href);
  for (const { seed, map, state, verdict } of await trials.all([...SEEDS, ...HARD_SEEDS]))
    if (mutant(map, state).verdict !== verdict && brokePromise(await trial(seed, mutant))) return;
  expect.fail('no seed exposed the mutant');
});
