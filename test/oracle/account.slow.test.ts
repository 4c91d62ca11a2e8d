/** The account of a failover against the simulator's truth. ORACLE_SEEDS=FROM-TO selects other seeds. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import * as account from '../../src/account/account.js';
import { runDrill } from '../../src/drill/runner/run.js';
import { endRuns, mutated } from '../sim/compiled.js';
import { complaintsAbout } from './account-judge.js';
import { ACCOUNT_MUTANTS } from './account-mutants.js';
import { runCase } from './account-run.js';
import { DEFAULT_SHAPE, weightedSeeds } from './cases.js';
import { productionSeeds, seedsOf, trialsOf } from './seeds.js';

/**
 * Unrelated steps and faults beside the cause, very brief service, a promotion as the run ends, the retry of a
 * write whose reply was lost, weights, a cause in two parts, two series of connection attempts to one NameNode, a
 * lone write, and a step just after the first symptom.
 */
const HARD_SEEDS = process.env.ORACLE_SEEDS
  ? []
  : [
      60316, 80343, 80638, 80787, 80880, 120040, 120282, 120951, 130197, 130693, 255018, 377144, 1143199, 986604, 88163,
      285180, 81752, 470160, 829264, 790165,
    ];
const seeds = [...seedsOf(1, 40), ...productionSeeds(4), ...HARD_SEEDS, ...weightedSeeds()];
const sum = (numbers) => numbers.reduce((total, each) => total + each, 0);

const trials = trialsOf(async (seed) => {
  const run = await runCase(seed, runDrill);
  const faults = [...run.background, ...run.result.steps.map(({ text }) => text)];
  return { complaints: [...complaintsAbout(run, account)], faults, failovers: run.result.failovers };
});

test.for(seeds)('no statement about a failover is false: seed %i', async (seed) => {
  const { complaints, faults } = await trials.of(seed);
  expect(complaints, faults.join('; ')).toEqual([]);
});

test('most cases have a failover, and little of its time is unexplained', async () => {
  const failovers = (await trials.all(seeds)).flatMap((each) => each.failovers);
  const counts = {
    seeds: seeds.length,
    failovers: failovers.length,
    withoutWrite: failovers.filter(({ writeAcknowledged }) => !writeAcknowledged).length,
    timers: failovers.flatMap(({ waits }) => waits).length,
    fencingMethods: failovers.flatMap(({ fencing }) => fencing).length,
    unexplainedShare:
      sum(failovers.flatMap(({ unexplainedMs }) => Object.values(unexplainedMs))) /
      sum(failovers.map(({ times }) => times.totalMs)),
  };
  if (process.env.ORACLE_SEEDS) console.info(counts);
  expect(counts.failovers).toBeGreaterThan(seeds.length / 2);
  expect(counts.unexplainedShare).toBeLessThan(0.15);
});

afterAll(endRuns);

test.each(ACCOUNT_MUTANTS)('the oracle catches a mutant: $name', async (mutant) => {
  const options = {
    shape: { ...DEFAULT_SHAPE, profile: 'fast', settings: mutant.settings ?? {} },
    steps: mutant.steps,
  };
  expect([...complaintsAbout(await runCase(1, runDrill, options), account)]).toEqual([]);
  const directory = mutated(mutant);
  const runner = await import(join(directory, 'drill/runner/run.js'));
  const fold = join(directory, 'account/account.js');
  const complaints = complaintsAbout(
    await runCase(1, runner.runDrill, options),
    existsSync(fold) ? await import(fold) : account,
  );
  expect([...complaints].join('\n')).toMatch(mutant.caughtBy);
});
