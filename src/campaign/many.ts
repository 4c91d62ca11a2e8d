/** A campaign: many seeds of one or more scenarios, on as many threads as wanted. */
import { runOnThreads, simThread, type Runner } from './sim-thread.js';
import { runSeed } from './campaign.js';
import type { SeedOptions, SeedResult } from './campaign.js';
import type { ScenarioName } from './scenario.js';
import { SCENARIOS } from './scenarios.js';
import type { Job } from './worker.js';

export { reportRejection } from './campaign.js';

/** One part of a campaign: the seeds whose rest by `of` is `index`. */
export interface Shard {
  readonly index: number;
  readonly of: number;
}

export interface CampaignOptions extends SeedOptions {
  readonly scenarios: readonly ScenarioName[];
  readonly firstSeed: number;
  readonly lastSeed: number;
  readonly shard?: Shard | undefined;
  /** Worker threads. With 1, the seeds run in order. */
  readonly jobs: number;
  readonly onResult: (result: TimedResult) => void;
}

export type TimedResult = SeedResult & {
  /** In real time. */
  readonly tookMs: number;
};

/** The seeds of a campaign, or of one of its shards, in order. */
export function* seedsOf(firstSeed: number, lastSeed: number, shard: Shard = { index: 0, of: 1 }): Generator<number> {
  const first = firstSeed + ((shard.index - (firstSeed % shard.of) + shard.of) % shard.of);
  for (let seed = first; seed <= lastSeed; seed += shard.of) yield seed;
}

function* jobsOf({ scenarios, firstSeed, lastSeed, shard, stopEarly = false }: CampaignOptions): Generator<Job> {
  for (const seed of seedsOf(firstSeed, lastSeed, shard))
    for (const scenario of scenarios) yield { scenario, seed, options: { stopEarly } };
}

export async function runTimed(scenario: ScenarioName, seed: number, options: SeedOptions): Promise<TimedResult> {
  const beganMs = performance.now();
  const result = await runSeed(SCENARIOS[scenario], seed, options);
  return { ...result, tookMs: Math.round(performance.now() - beganMs) };
}

/** Results come in the order in which runs end. Rejects with what a worker died of. */
export function runCampaign(options: CampaignOptions): Promise<void> {
  const { scenarios, jobs } = options;
  const withHdfs = scenarios.filter((name) => SCENARIOS[name].runsHdfs);
  const groups = jobs <= 1 ? [scenarios] : [scenarios.filter((name) => !withHdfs.includes(name)), withHdfs];
  return runJobs(
    groups.map((group) => jobsOf({ ...options, scenarios: group })),
    jobs,
    options.onResult,
  );
}

/** The same for runs that somebody else has thought out. `groups`: see runOnThreads. */
export function runJobs<J extends Job>(
  groups: readonly Iterable<J>[],
  threads: number,
  onResult: (result: TimedResult, job: J) => void,
): Promise<void> {
  const begin = (): Runner<J, TimedResult> => simThread(new URL('./worker.js', import.meta.url));
  return runOnThreads(groups, Math.max(1, threads), begin, onResult);
}
