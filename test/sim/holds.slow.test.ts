/**
 * Each scenario holds its checks over a range of seeds, there was something to hold them against, and one seed is one
 * run. More seeds are a campaign's business: `halab sim --runs 1000`.
 */
import { createHash } from 'node:crypto';
import { afterAll, describe, expect, test } from 'vitest';
import { contradiction, simOptions, type SimOptions } from '../../src/cli/sim/options.js';
import type { SeedResult } from '../../src/campaign/campaign.js';
import type { ScenarioName } from '../../src/campaign/scenario.js';
import { isMutationRun } from '../extent.js';
import { dist, endRuns, failures, runSeedOf, simulate } from './compiled.js';

afterAll(endRuns);

/** One run of each; it is repeated in the end. */
const REPEATED_SEED = 2;
/**
 * A hash of each scenario's event logs over its seeds below. Replace one only for an intended change of a protocol or
 * a scenario, and note in the changelog that its seeds give other runs.
 */
const RUNS_OF_RELEASE = {
  zk: '79e9dd9b5d08',
  reconfig: '70c8659d533f',
  readonly: '00239ca6a4ad',
  qjm: '1193d8d7a345',
  ha: '42fbf5b61aa4',
  data: '399d52924f8d',
  recipes: '5b4143f0d4d2',
};
const scenarios: ScenarioName[] = [];

/** `leastMeans`: how many events of a type a run has on the average, at least. */
function holds(scenario: ScenarioName, seeds: number, leastMeans: Readonly<Record<string, number>>): void {
  scenarios.push(scenario);
  test(`${scenario}, ${seeds} seeds`, { timeout: 1_200_000 }, async () => {
    const results: SeedResult[] = [];
    for (let seed = 1; seed <= seeds; seed++) results.push(await runSeedOf(dist, { scenario }, seed));
    expect(failures(results)).toEqual([]);
    const digests = results.map(({ eventLogDigest }) => eventLogDigest).join();
    // Another digest shows that a mutant differs, not that it is wrong.
    if (!isMutationRun)
      expect(createHash('sha256').update(digests).digest('hex').slice(0, 12)).toBe(RUNS_OF_RELEASE[scenario]);
    const mean = (count: (result: SeedResult) => number): number =>
      results.reduce((sum, result) => sum + count(result), 0) / seeds;
    expect(mean(({ faults }) => faults)).toBeGreaterThan(5);
    expect(mean(({ events }) => events)).toBeGreaterThan(3000);
    for (const [type, least] of Object.entries(leastMeans))
      expect(
        mean(({ seen }) => seen[type] ?? 0),
        type,
      ).toBeGreaterThan(least);
  });
}

describe('kills, restarts, delays and partitions: the checks hold', () => {
  // Ensembles of three or five voters, some with an observer.
  holds('zk', 6, { LeaderEstablished: 2, SessionExpired: 1 });
  // Five servers, of which now these, now those have a vote.
  holds('reconfig', 3, { LeaderEstablished: 2, EnsembleChanged: 20 });
  // Servers that serve reads without a quorum, and sessions that only one of them knows.
  holds('readonly', 3, { LeaderEstablished: 3 });
  // JournalNodes and two writers who take the journal from each other.
  holds('qjm', 8, { WriterEpochEstablished: 5, RecoveryAccepted: 5, SegmentFetched: 1 });
  // The whole cluster, where both others happen, too. One activation is the start and one is the judgement's.
  holds('ha', 10, { BecameActive: 3.5, LeaderEstablished: 1.5, ActiveFenced: 1 });
  // The same with files in every run, whose writers die, and take them from each other.
  holds('data', 3, { BecameActive: 2, ActiveAcknowledged: 5 });
  // Locks, elections, queues and the like, some at a time.
  holds('recipes', 3, { SessionExpired: 1 });
});

test('the command line repeats a run in a process of its own, event for event, and says so', {
  timeout: 600_000,
}, async () => {
  const output = await simulate(dist, ['--seed', String(REPEATED_SEED)]);
  const said = new RegExp(
    `^passed: (\\w+), seed ${REPEATED_SEED}: \\d+ faults in \\d+ s of virtual time, (\\d+) steps; .*event log (\\w+)$`,
    'gm',
  );
  const runs = [...output.matchAll(said)].map(([, scenario, steps, log]) => [scenario, `${log} after ${steps} steps`]);
  const expected = [];
  for (const scenario of scenarios) {
    const { eventLogDigest, events } = await runSeedOf(dist, { scenario }, REPEATED_SEED);
    expected.push([scenario, `${eventLogDigest} after ${events} steps`]);
  }
  expect(runs).toEqual(expected);
});

test('what does not go together is refused', async () => {
  const parsed = (...args: string[]) =>
    simOptions()
      .configureOutput({ writeErr() {} })
      .parse(args, { from: 'user' });
  expect(() => parsed('--seeds', '5')).toThrow(/a range such as 1\.\.200/);
  expect(() => parsed('--shard', '3/3', '--runs', '9')).toThrow(/a shard such as 0\/8/);
  expect(contradiction(parsed('--trace').opts<SimOptions>())).toMatch(/requires --seed/);
});
