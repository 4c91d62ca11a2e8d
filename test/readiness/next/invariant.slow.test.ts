/**
 * Following the printed step, and only that, repairs a broken cluster. It ends ready and with its acknowledged data, or
 * halab says that a person must decide, which it may do only if the disks show that data is at stake.
 */
import { expect, test } from 'vitest';
import { isExtended } from '../../extent.js';
import { productionSeeds, seedsOf, trialsOf } from '../../oracle/seeds.js';
import { trial } from './trial.js';

/** Seeds that once failed, each for another reason. */
const REGRESSIONS = [
  3, 50, 67, 81, 87, 108, 156, 163, 329, 350, 371, 431, 476, 617, 665, 757, 887, 148208, 158238, 232361, 287919, 309518,
  379532, 504950, 564179, 606323, 638297, 641875, 656831, 669317, 701531, 703538, 910223, 922430, 930029, 930176,
  942623, 955268, 329946, 294638, 903758, 903920, 969323, 569593, 489695, 370805, 853022, 260075,
];

const seeds = [...new Set([...seedsOf(1, isExtended ? 200 : 18), ...REGRESSIONS, ...productionSeeds(8)])];
const trials = trialsOf(trial);

test.for(seeds)('seed %i', async (seed) => {
  const result = await trials.of(seed);
  const expected = result.outcome === 'person' ? { isExplicit: true } : { outcome: 'ready' };
  expect(result, JSON.stringify(result, null, 2)).toMatchObject(expected);
});

test('most cases need several steps, and few need a person', async ({ annotate }) => {
  const all = await trials.all(seeds);
  const decisions = all.filter(({ outcome }) => outcome === 'person');
  const stakes = decisions.map(({ stake }) => stake).sort();
  await annotate(`a person decided ${decisions.length} of ${all.length} cases: ${stakes.join(', ')}`);
  expect(all.filter(({ trail }) => trail.length > 1).length).toBeGreaterThan(all.length / 3);
  expect(decisions.length).toBeGreaterThan(0);
  expect(decisions.length).toBeLessThan(all.length / 5);
});
