/** The random choices of one seed. Each `stream` is independent of the others. */
import { SeededRandom } from '../../dist/base/prng.js';

export function diceOf(seed, stream) {
  const random = new SeededRandom(seed, stream);
  const pick = (values) => values[random.below(values.length)];
  return {
    below: (bound) => random.below(bound),
    chance: (share) => random.unit() < share,
    pick,
    shuffle: (values) =>
      values
        .map((value) => [random.unit(), value])
        .sort(([a], [b]) => a - b)
        .map(([, value]) => value),
    /** The name of a table's entry that passes the test, by weight. */
    name: (table, test) =>
      pick(Object.entries(table).flatMap(([name, it]) => (test(it) ? Array(it.weight ?? 1).fill(name) : []))),
  };
}
