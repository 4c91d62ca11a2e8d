/** `simulate`: a campaign of random fault schedules in virtual time. */
import { LabError } from '../base/errors.js';
import { runCampaign } from '../campaign/many.js';
import { SCENARIO_NAMES } from '../campaign/scenario.js';
import { Tally, type Summary } from '../campaign/summary.js';
import type { SimulateOptions } from './run-types.js';
import { wholeNumber } from './whole-number.js';

/** Resolves with the summary, also if invariants were violated. */
export async function simulate(options: SimulateOptions = {}): Promise<Summary> {
  const { scenarios = SCENARIO_NAMES, seed = 1, runs = 20, jobs = 1, onResult } = options;
  const unknown = scenarios.find((name) => !SCENARIO_NAMES.includes(name));
  if (unknown !== undefined)
    throw new LabError('USAGE', `Unknown scenario ${unknown}.`, { remedy: `Use ${SCENARIO_NAMES.join(', ')}.` });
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
