/** `predict`: failure times and findings from configuration files. */
import { availableParallelism } from 'node:os';
import { FAILURE_NAMES } from '../predict/failure-name.js';
import { predict as runPrediction } from '../predict/predict.js';
import type { Report } from '../predict/prediction.js';
import { workerThread } from '../predict/runs.js';
import type { PredictOptions } from './run-types.js';
import { checkChoice, wholeNumber } from './arguments.js';

/** `source` is a topology file or a configuration directory. */
export async function predict(source: string, options: PredictOptions = {}): Promise<Report> {
  const { failures = FAILURE_NAMES, runs = 20, seed = 1, jobs = availableParallelism() } = options;
  for (const name of failures) checkChoice('failure', name, FAILURE_NAMES);
  return runPrediction({
    ...options,
    source,
    failures,
    runs: wholeNumber('runs', runs, 0, 'runs'),
    seed: wholeNumber('seed', seed, 0),
    threads: wholeNumber('jobs', jobs, 1, 'jobs'),
    begin: workerThread,
  });
}
