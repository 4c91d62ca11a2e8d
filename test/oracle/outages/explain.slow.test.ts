/** `explain` on the logs of runs with overlapping faults has the panel's phases, or says that it cannot tell. */
import { expect, test } from 'vitest';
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
      345_950, 357_856, 359_786, 376_689, 411_310, 432_040, 472_562, 580_197, 592_101, 592_164, 654_921, 697_333,
      700_158, 714_705, 719_166, 744_064, 752_625, 776_451, 788_710, 835_151, 839_293, 868_926, 900_092, 900_185,
      923_517, 569_187, 980_601, 476_357, 552_003, 666_040, 370_949,
    ];
const SAMPLE = seedsOf(1, 10);
const trials = trialsOf(async (seed) => judgeExplain(await recordRun(seed)));

test.each([...SAMPLE, ...REGRESSIONS, ...productionSeeds(3)])(
  "explain has the panel's phases: seed %i",
  async (seed) => {
    expect((await trials.of(seed)).flatMap(({ differences }) => differences)).toEqual([]);
  },
);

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
