/** `predict`: failure times and findings from configuration files. */
import { availableParallelism } from 'node:os';
import { LabError } from '../base/errors.js';
import { asText } from '../cluster/plan/shape.js';
import { withNextStep } from '../config/generators/next-step.js';
import { parseBudget } from '../predict/budget.js';
import { FAILURE_NAMES } from '../predict/failure-name.js';
import { predict as runPrediction, type PredictListener } from '../predict/predict.js';
import type { Report } from '../predict/prediction.js';
import { workerThread } from '../predict/runs.js';
import { DEFAULT_RUNS } from '../predict/timing.js';
import { withStepInFindings } from './predict-step.js';
import type { PredictOptions } from './run-types.js';
import { checkChoice, wholeNumber } from './arguments.js';

const FACTORS: Readonly<Record<string, number>> = { '': 1, k: 1e3, m: 1e6, g: 1e9, b: 1e9 };
const MAX_QUANTITY = 1e11;

/** Reads `2500`, `2.5k` or `80M`. Throws LabError `USAGE` naming `option`. */
export function quantity(option: string, given: number | string = 0): number {
  const [, digits, unit = ''] = /^(\d+(?:\.\d+)?(?:e\d+)?)([kmgb]?)$/i.exec(String(given).trim()) ?? [];
  const value = Number(digits) * (FACTORS[unit.toLowerCase()] ?? Number.NaN);
  if (value <= MAX_QUANTITY) return value;
  throw new LabError('USAGE', `${option} ${given}: expected a number from 0 to 100G`, {
    remedy: 'Write it without separators, for example 2500, 2.5k or 80M.',
  });
}

/** Throws LabError `USAGE` for options that contradict each other. */
function checkCombination({ maxOutage, measure, vary, runs = DEFAULT_RUNS }: PredictOptions): void {
  const option = maxOutage !== undefined ? '--max-outage' : measure === true ? '--measure' : undefined;
  if (option === undefined) return;
  const refuse = (problem: string, remedy: string): never => {
    throw new LabError('USAGE', `${option} ${problem}`, { remedy });
  };
  if (vary !== undefined) refuse('cannot be combined with --vary', 'Try one value with --set KEY=VALUE.');
  if (Number(runs) === 0) refuse('needs simulated runs', 'Remove --findings.');
  if (Number(runs) === 1 && maxOutage !== undefined)
    refuse('needs the slowest run, and a single run is the median', 'Use --runs 2 or more.');
}

/** `source` is a topology file or a configuration directory. */
export async function predict(source: string, options: PredictOptions & PredictListener = {}): Promise<Report> {
  const { failures = FAILURE_NAMES, runs = DEFAULT_RUNS, seed = 1, jobs = availableParallelism() } = options;
  for (const name of failures) checkChoice('failure', name, FAILURE_NAMES);
  checkCombination(options);
  const { maxOutage } = options;
  const measure = async (predicted: Report): Promise<Report> =>
    (await import('./predict-live.js')).withMeasurements(predicted, options);
  const report = await runPrediction({
    ...options,
    onFindings: (head) => options.onFindings?.(withStepInFindings(head)),
    source,
    failures: [...new Set(failures)],
    keys: { hadoop: asText(options.config), zoo: asText(options.zoo) },
    budget: maxOutage === undefined ? undefined : parseBudget([maxOutage].flat(), options.failures),
    measure: options.measure === true ? measure : undefined,
    namespaceSize: Math.round(quantity('namespaceSize', options.namespaceSize)),
    editRate: quantity('editRate', options.editRate),
    runs: wholeNumber('runs', runs, 0, 'runs'),
    seed: wholeNumber('seed', seed, 0),
    threads: wholeNumber('jobs', jobs, 1, 'jobs'),
    env: process.env,
    begin: workerThread,
  }).catch((error: unknown) => Promise.reject(withNextStep(error, source)));
  return withStepInFindings(report);
}
