/** On drawn clusters, `predict`, a drill, `check`, the outages and `explain` agree with independent writers. */
import { expect, test } from 'vitest';
import { isExtended } from '../../extent.js';
import { seedsOf } from '../seeds.js';
import { describeCluster, drawProduction, FIRST_PRODUCTION_SEED, STYLES } from './draw.mjs';
import { drawFailures, FAILURES } from './failures.mjs';
import { trial } from './trial.mjs';
import { VENDORS } from './vendors.mjs';

const seeds = seedsOf(FIRST_PRODUCTION_SEED + 1, FIRST_PRODUCTION_SEED + (isExtended ? 60 : 12));

/** A fence kills a frozen NameNode without a thread dump, and an observer falls back to reading segments. */
const REGRESSIONS = process.env.ORACLE_SEEDS ? [] : [2_000_112, 2_000_162];

test.for([...seeds, ...REGRESSIONS])('every answer is right: seed %i', async (seed) => {
  expect(await trial(seed), `${drawFailures(seed)[1]} on ${describeCluster(drawProduction(seed))}`).toEqual([]);
});

test('the first 100 seeds have every vendor, style and failure, and observers', () => {
  const first = Array.from({ length: 100 }, (_, index) => FIRST_PRODUCTION_SEED + index);
  const clusters = first.map(drawProduction);
  expect(new Set(clusters.map(({ vendor }) => vendor))).toEqual(new Set(Object.keys(VENDORS)));
  expect(new Set(clusters.flatMap(({ styles }) => styles))).toEqual(new Set(STYLES));
  expect(new Set(first.flatMap(drawFailures))).toEqual(new Set(Object.keys(FAILURES)));
  expect(clusters.filter(({ observers }) => observers > 0).length).toBeGreaterThan(10);
});
