import { FIRST_PRODUCTION_SEED } from './production/draw.mjs';

/**
 * The seeds of generated tests. `npm run test:seeds` finds each file that calls `seedsOf`, sets ORACLE_SEEDS=FROM-TO,
 * and runs the tests whose names end in "seed N".
 */
export function seedsOf(from, to) {
  const [first, last = first] = process.env.ORACLE_SEEDS?.split('-').map(Number) ?? [from, to];
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
}

/** The first seeds of production clusters. `npm run test:seeds` draws more for each file that calls this. */
export const productionSeeds = (count) =>
  process.env.ORACLE_SEEDS ? [] : seedsOf(FIRST_PRODUCTION_SEED + 1, FIRST_PRODUCTION_SEED + count);

/** Runs each seed once, for its own test and for those that judge all seeds together. */
export function trialsOf(run) {
  const results = new Map();
  const of = (seed) => results.get(seed) ?? results.set(seed, run(seed)).get(seed);
  async function all(seeds) {
    const found = [];
    for (const seed of seeds) found.push(await of(seed));
    return found;
  }
  return { of, all };
}

/** How often each value occurs. */
export function tally(values) {
  const counts = {};
  for (const value of values) counts[value] = (counts[value] ?? 0) + 1;
  return counts;
}
