/** On drawn clusters, the advice for half of the worst outage holds, or says truly why there is none. */
import { expect, test } from 'vitest';
import { isExtended } from '../../extent.js';
import { seedsOf } from '../seeds.js';
import { tryAdvice } from './advice.mjs';
import { describeCluster, drawProduction, FIRST_PRODUCTION_SEED } from './draw.mjs';

const seeds = seedsOf(FIRST_PRODUCTION_SEED + 601, FIRST_PRODUCTION_SEED + (isExtended ? 610 : 601));

test.for(seeds)('the advice and its price are right: seed %i', { timeout: 600_000 }, async (seed) => {
  expect((await tryAdvice(seed)).problems, describeCluster(drawProduction(seed))).toEqual([]);
});
