import { resolve } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isWithin } from '../../src/cluster/directory/ownership.js';

const path = fc
  .tuple(
    fc.constantFrom('/', '/', ''),
    fc.array(fc.constantFrom('a', 'a', 'ab', '..a', '.', '..', ''), { maxLength: 4 }),
  )
  .map(([root, names]) => root + names.join('/'));

const namesOf = (each) => resolve(each).split('/').filter(Boolean);

test("a path is within a directory if it begins with all of that directory's names", async () => {
  await fc.assert(
    fc.property(path, path, (parent, child) => {
      expect(isWithin(parent, child)).toBe(namesOf(parent).every((name, at) => namesOf(child)[at] === name));
    }),
    { numRuns: 2000 },
  );
});
