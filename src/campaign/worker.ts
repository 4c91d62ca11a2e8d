/** A worker thread of a campaign: runs the seeds it is given, one at a time. */
import { parentPort } from 'node:worker_threads';
import type { SeedOptions } from './campaign.js';
import { reportRejection, runTimed } from './many.js';
import type { ScenarioName } from './scenario.js';
import { serveJobs } from './serve-jobs.js';

export interface Job {
  readonly scenario: ScenarioName;
  readonly seed: number;
  readonly options: SeedOptions;
}

if (parentPort !== null) process.on('unhandledRejection', reportRejection);
serveJobs(({ scenario, seed, options }: Job) => runTimed(scenario, seed, options));
