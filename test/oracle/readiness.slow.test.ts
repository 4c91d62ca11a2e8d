/** Tests the readiness verdict against what the simulated cluster does when its active NameNode is killed. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { assessReadiness } from '../../src/readiness/assess.js';
import { readinessLine } from '../../src/readiness/text.js';
import { waitForReadiness } from '../../src/readiness/wait.js';
import { isExtended } from '../extent.js';
import { endRuns, mutated } from '../sim/compiled.js';
import { inCase, seedsOf, weightedSeeds } from './cases.js';
import { brokePromise, isFalseAlarm, trial } from './readiness-trial.js';
import { LIMIT_MS } from './takeover.js';
import { FIRST_WEIGHTED_SEED } from './voting.js';

/** Takeovers that a fence, a stuck ZKFC or an earlier fault prevents, and waits that do not end by themselves. */
const HARD_SEEDS = [147, 50295, 50578, 50834, 70320, 90791, 90963, 110929];

const trials = [];
const hardTrials = [];
const weightedTrials = [];
const withVerdict = (wanted) => trials.filter(({ verdict }) => verdict === wanted);
const described = ({ seed, faults, verdict, tookMs }) =>
  `seed ${seed}: ${faults.join('; ')}: ${verdict}, write after ${tookMs} ms`;

beforeAll(async () => {
  for (const seed of seedsOf(1, isExtended ? 250 : 100)) trials.push(await trial(seed, assessReadiness));
  for (const seed of HARD_SEEDS) hardTrials.push(await trial(seed, assessReadiness));
  for (const seed of weightedSeeds(6, 7)) weightedTrials.push(await trial(seed, assessReadiness));
  const counts = ['ready', 'at-risk', 'not-ready', 'unknown'].map(
    (verdict) => `${withVerdict(verdict).length} ${verdict}`,
  );
  console.info(
    `${counts.join(', ')}; ${trials.filter(brokePromise).length} broken promises, ` +
      `${trials.filter(isFalseAlarm).length} false alarms`,
  );
}, 3_600_000);

afterAll(endRuns);

test('at-risk is always followed by a takeover, and ready by a prompt one', () => {
  expect([...trials, ...hardTrials, ...weightedTrials].filter(brokePromise).map(described)).toEqual([]);
});

test('at most 5 % of not-ready are followed by a prompt takeover', () => {
  const alarms = trials.filter(isFalseAlarm).map(described);
  expect(alarms.length, alarms.join('\n')).toBeLessThanOrEqual(0.05 * withVerdict('not-ready').length);
});

test('at most 5 % are unknown, and every other verdict occurs in at least a tenth', () => {
  expect(withVerdict('unknown').length).toBeLessThanOrEqual(0.05 * trials.length);
  // A case with groups always loses a server, so it is never ready.
  const isWeighted = trials.every(({ seed }) => seed >= FIRST_WEIGHTED_SEED);
  for (const verdict of [...(isWeighted ? [] : ['ready']), 'at-risk', 'not-ready'])
    expect(withVerdict(verdict).length, verdict).toBeGreaterThanOrEqual(0.1 * trials.length);
});

test('with groups and weights, no verdict is unknown or a false alarm', () => {
  expect(weightedTrials.filter((each) => each.verdict === 'unknown' || isFalseAlarm(each)).map(described)).toEqual([]);
});

test('when the advice is to wait, waiting ends it', { timeout: 3_600_000 }, async () => {
  const advisesWaiting = ({ verdict, findings }) =>
    verdict === 'not-ready' && findings.every(({ severity, transient }) => transient || severity !== verdict);
  const waiting = [...trials, ...hardTrials].filter(({ map, state }) => advisesWaiting(assessReadiness(map, state)));
  expect(waiting.length).toBeGreaterThan(0);
  for (const each of waiting)
    await inCase(each.seed, async ({ arena, injectFaults }) => {
      await injectFaults();
      const last = await waitForReadiness(arena, {
        limitMs: LIMIT_MS,
        until: (readiness) => !advisesWaiting(readiness),
      });
      expect.soft(advisesWaiting(last), `${described(each)}, still ${readinessLine(last)}`).toBe(false);
    });
});

test.each([
  ['safe mode', 'safe-mode', 'if (!safeMode)', 'if (true)'],
  ['a missing standby', 'succession', "concernOf('no-standby', absences,", "((..._) => [])('no-standby', absences,"],
  ["the standby's ZKFC", 'standby', "concernOf('standby-zkfc', [control],", "concernOf('standby-zkfc', [],"],
  ['a fencing command that fails', 'fencing', 'if (!method.succeeds)', 'if (false)'],
])('the oracle catches a model that ignores %s', async (_, file, find, replace) => {
  const directory = mutated({ file: `readiness/${file}.ts`, find, replace });
  const { assessReadiness: mutant } = await import(pathToFileURL(join(directory, 'readiness/assess.js')).href);
  for (const { seed, map, state, verdict } of [...trials, ...hardTrials])
    if (mutant(map, state).verdict !== verdict && brokePromise(await trial(seed, mutant))) return;
  expect.fail('no seed exposed the mutant');
});
