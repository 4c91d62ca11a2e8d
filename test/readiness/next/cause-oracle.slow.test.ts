/**
 * A cause is something whose repair helps. Repairing what the headline names removes its finding, and each named cause
 * matters. One fault takes one command. Where the step is to wait, waiting removes the finding.
 */
import { afterAll, expect, test } from 'vitest';
import { isExtended } from '../../extent.js';
import { productionSeeds, seedsOf } from '../../oracle/seeds.js';
import { causeTrial } from './cause-trial.js';

/** Seeds that once failed. */
const REGRESSIONS = [
  8, 9, 13, 19, 29, 32, 38, 39, 71, 112, 140, 157, 224, 298, 81059, 111916, 111967, 165577, 165610, 168322, 168355,
  175661, 187325, 205142, 213025, 249226, 260207, 271471, 281485, 319043, 319088, 319298, 330047, 330160, 330242,
  330247, 389280, 433472, 475456, 475501, 481633, 485539, 494699, 499807, 527075, 527114, 527116, 537056, 537104,
  537159, 537173, 613868, 649321, 649333, 665437, 679115, 684110, 728890, 750067, 780043, 780107, 780242, 836710,
  862655, 870040, 870098, 883189, 926969, 943739, 87194, 536470, 445183, 50741, 322969, 870775, 731189, 731192, 343085,
  600193, 600221, 702277, 702308, 194497, 194549, 533478, 281872, 470321, 2000308, 2000351,
];

const seeds = new Set([
  ...seedsOf(1, isExtended ? 100 : 3),
  ...productionSeeds(3),
  ...(process.env.ORACLE_SEEDS ? [] : REGRESSIONS),
]);
const counts = {};

test.for([...seeds])('seed %i', async (seed) => {
  const result = await causeTrial(seed);
  for (const rule of result.judged) counts[rule] = (counts[rule] ?? 0) + 1;
  expect(result.errors, JSON.stringify(result)).toEqual([]);
});

afterAll(() => {
  if (process.env.ORACLE_SEEDS) console.info('cases judged by each rule:', counts);
});
