/** `explain` on the logs of runs with overlapping faults has the panel's phases, or says that it cannot tell. */
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { DEFAULT_SHAPE } from '../cases.js';
import { productionSeeds, seedsOf, trialsOf } from '../seeds.js';
import { drawCase } from './draw.js';
import { judgeExplain, recordRun } from './explain.js';

/** Each of these once showed a wrong phase or start, or no incident. */
const REGRESSIONS = process.env.ORACLE_SEEDS
  ? []
  : [
      16, 33, 84, 91, 106, 297, 347, 478, 25_852, 62_944, 110_941, 117_934, 186_535, 186_599, 186_690, 247_617, 271_687,
      345_950, 357_856, 359_786, 376_689, 411_310, 472_562, 580_197, 592_101, 654_921, 697_333, 700_158, 714_705,
      719_166, 744_064, 752_625, 776_451, 788_710, 835_151, 839_293, 900_092, 900_185, 923_517, 569_187, 980_601,
      476_357, 552_003, 666_040, 370_949,
    ];
const SAMPLE = seedsOf(1, 10);
const trials = trialsOf(async (seed) => judgeExplain(await recordRun(seed)));

test.each([...SAMPLE, ...REGRESSIONS, ...productionSeeds(3)])(
  "explain has the panel's phases: seed %i",
  async (seed) => {
    expect((await trials.of(seed)).flatMap(({ differences }) => differences)).toEqual([]);
  },
);

/**
 * The lock moves, no promotion succeeds, and the old active returns, wins the lock and aborts without a write. That
 * return is no recovery. The simulator's events are the truth here.
 */
describe.each([432_040, 592_164, 868_926])('an old active that returns in vain, in the run %i', (seed) => {
  const runs = trialsOf(recordRun);

  test('explain has the phases of the first attempt', async () => {
    const { logs, entries, faultsMs } = await runs.of(seed);
    const [{ startMs, phases, unknownPhases }] = (await explain(logs)).incidents;
    expect(unknownPhases).toBeUndefined();
    const steps = { elect: 'LockCreated', fence: 'ActivationRequested', catchUp: 'BecameActive' };
    for (const [phase, type] of Object.entries(steps)) {
      const until = phases.slice(0, phases.findIndex((each) => each.phase === phase) + 1);
      const endMs = until.reduce((atMs, { durationMs }) => atMs + durationMs, startMs);
      const { wallMs } = entries.find((entry) => entry.event?.type === type && entry.wallMs > faultsMs[0]);
      expect(Math.abs(endMs - wallMs), phase).toBeLessThanOrEqual(1);
    }
  });

  test('the panel has them too', async () => {
    expect((await judgeExplain(await runs.of(seed))).flatMap(({ differences }) => differences)).toEqual([]);
  });
});

const cut = (from, to) => ({ fault: { type: 'cut', from: [from], to: [to] }, atMs: 10 });
test.for([
  [
    'is cut off as its NameNode dies',
    [cut('active-zkfc', 'zookeeper'), { verb: 'kill', targets: ['active'], atMs: 20 }],
  ],
  [
    'is cut off before its NameNode stops',
    [cut('active-zkfc', 'zookeeper'), { verb: 'stop', targets: ['active'], atMs: 900 }],
  ],
])('a ZKFC that %s has logged phases', async ([, faults]) => {
  const run = await recordRun(1, { drawn: { shape: DEFAULT_SHAPE, repairMs: 40_000, faults } });
  expect(await judgeExplain(run)).toEqual([{ differences: [], unknownPhases: [] }]);
  const [{ phases, notes }] = (await explain(run.logs)).incidents;
  expect(phases.find(({ phase }) => phase === 'expire').durationMs).toBeGreaterThan(3000);
  expect(notes.join()).toContain('could not close its session');
});

test.each([
  ['cannot close its session without a leader', 16],
  ['is cut off with its host', 62_944],
  ['quits while its elector waits for the NameNode', 478],
  ["quits after an isolated leader's expiry", 839_293],
])('the phases are known if the ZKFC %s', async (_, seed) => {
  expect((await trials.of(seed))[0]).toEqual({ differences: [], unknownPhases: [] });
});

test('a failed promotion is its own step', async () => {
  const faults = [
    { verb: 'pause', targets: ['standby'], atMs: 10 },
    { verb: 'kill', targets: ['active'], atMs: 500, untilMs: 5000 },
  ];
  const run = await recordRun(1, { drawn: { shape: DEFAULT_SHAPE, repairMs: 90_000, faults } });
  expect((await judgeExplain(run))[0]).toEqual({ differences: [], unknownPhases: [] });
  const explanation = await explain(run.logs);
  expect(explanation.incidents[0].failedPromotions).toMatchObject([{ phase: 'recover', daemons: ['nn2'] }]);
  expect(explanationText(explanation)).toMatch(
    /^ {2}failed +6\d(\.\d)? s .*\n +nn2 did not become active\n[\s\S]*? {2}recover +\d+ ms/m,
  );
});

test.for([
  ['zookeeper-majority', 1400],
  ['zookeeper-majority', 300],
  ['zookeeper', 1400],
  ['zookeeper', 300],
])('a pause of %s does not move the start of a cut that follows after %i ms', async ([target, laterMs]) => {
  const faults = [
    { verb: 'pause', targets: [target], atMs: 3700, untilMs: 9200 },
    { fault: { type: 'fullDisk', on: ['jn2'] }, atMs: 3800 },
    { fault: { type: 'cut', from: ['active-host'], to: ['other-hosts'] }, atMs: 3700 + laterMs },
  ];
  const run = await recordRun(980_601, { drawn: { shape: DEFAULT_SHAPE, repairMs: 90_000, faults } });
  expect(await judgeExplain(run)).toMatchObject([{ differences: [] }]);
});

test.for([4800, 5300, 6000])('a ZKFC that changed servers and is cut off at %i ms has not exited', async (atMs) => {
  const faults = [
    { fault: { type: 'cut', from: ['leader'], to: ['*'] }, atMs: 1000 },
    { fault: { type: 'cut', from: ['active-zkfc'], to: ['zookeeper'] }, atMs },
  ];
  const run = await recordRun(476_357, { drawn: { ...drawCase(476_357), faults } });
  expect(await judgeExplain(run)).toMatchObject([{ differences: [] }]);
});

test('with all logs, it can tell the phases of most failovers', async () => {
  const failovers = (await trials.all(SAMPLE)).flat();
  expect(failovers.length).toBeGreaterThan(SAMPLE.length / 2);
  expect(failovers.filter(({ unknownPhases }) => unknownPhases.length > 0).length).toBeLessThan(failovers.length / 5);
});
