/** The bounded search for a misspelt word agrees with the plain definition of the edit distance. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nearestWord } from '../../src/base/nearest.js';

function distance(a: string, b: string) {
  const table = Array.from({ length: a.length + 1 }, (_, i) => Array.from({ length: b.length + 1 }, (_, j) => i + j));
  for (let i = 1; i <= a.length; i++)
    for (let j = 1; j <= b.length; j++) {
      const swap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1] ? table[i - 2][j - 2] + 1 : i + j;
      const replace = table[i - 1][j - 1] + (a[i - 1] === b[j - 1] ? 0 : 1);
      table[i][j] = Math.min(table[i - 1][j] + 1, table[i][j - 1] + 1, replace, swap);
    }
  return table[a.length][b.length];
}

test('nearestWord returns the first of the closest words within the bound', async () => {
  const word = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 9 });
  await fc.assert(
    fc.property(word, fc.array(word, { maxLength: 4 }), fc.nat(5), (typed, allowed, most) => {
      const near = allowed.filter((each) => distance(typed, each) <= most);
      expect(nearestWord(typed, allowed, most)).toBe(near.sort((a, b) => distance(typed, a) - distance(typed, b))[0]);
    }),
    { seed: 1, numRuns: 3000 },
  );
});
