/** `simulate`: a campaign of random fault schedules in virtual time. */
import { runCampaign } from '../campaign/many.js';
import { SCENARIO_NAMES } from '../campaign/scenario.js';
import { Tally, type Summary } from '../campaign/summary.js';
import type { SimulateOptions } from './run-types.js';
import { checkChoice, wholeNumber } from './arguments.js';

/** Resolves with the summary, also if invariants were violated. */
export async function simulate(options: SimulateOptions = {}): Promise<Summary> {
  const { scenarios = SCENARIO_NAMES, seed = 1, runs = 20, jobs = 1, onResult } = options;
  for (const name of scenarios) checkChoice('scenario', name, SCENARIO_NAMES);
  const firstSeed = wholeNumber('seed', seed, 0);
  const tally = new Tally();
  await runCampaign({
    scenarios,
    firstSeed,
    lastSeed: firstSeed + wholeNumber('runs', runs, 1, 'runs') - 1,
    jobs: wholeNumber('jobs', jobs, 1, 'jobs'),
    onResult: (result) => {
      tally.add(result);
      onResult?.(result);
    },
  });
  return tally.summary();
}
