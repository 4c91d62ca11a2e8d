/** The search for caught mutants, against a model of a test file in which the right answer is known. */
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { search, survey } from './search.mjs';

const MUTANTS = 12;

/** A test is the mutants that it reaches, in order. Each fails it, passes, or makes it skip the next one. */
const step = fc.record({ id: fc.nat(MUTANTS - 1), effect: fc.constantFrom('fails', 'passes', 'passes', 'hides') });
const files = fc.array(fc.uniqueArray(step, { selector: ({ id }) => id }), { minLength: 1, maxLength: 5 });

/** `isBroken` lets a test fail for a reason of its own. */
function laneOf(model, isBroken = (_test, _tests) => false) {
  return {
    restart() {},
    async run(_file, { tests, active = [], watched = active }) {
      const passed = [];
      for (const [test, steps] of model.entries()) {
        if (tests?.includes(test) === false) continue;
        const reached = [];
        const failed = () => ({ passed, failure: { test, name: `test ${test}`, message: 'wrong', reached } });
        for (let at = 0; at < steps.length; at++) {
          const { id, effect } = steps[at];
          reached.push(...watched.filter((mutant) => mutant.id === id));
          if (!active.some((mutant) => mutant.id === id)) continue;
          if (effect === 'fails') return failed();
          if (effect === 'hides') at++;
        }
        if (isBroken(test, tests)) return failed();
        passed.push({ test, ms: 1, reached });
      }
      return { passed, mostSteps: 1 };
    },
  };
}

async function searched(lane) {
  const mutants = Array.from({ length: MUTANTS }, (_, id) => ({ id }));
  await search(lane, 'file', await survey(lane, 'file', mutants), mutants);
  return mutants;
}

test('the search catches exactly the mutants that fail a test alone', async () => {
  await fc.assert(
    fc.property(files, async (model) => {
      for (const { id, caughtBy, isReached = false } of await searched(laneOf(model))) {
        const steps = model.flat().filter((each) => each.id === id);
        expect(caughtBy !== undefined).toBe(steps.some(({ effect }) => effect === 'fails'));
        expect(isReached).toBe(steps.length > 0);
      }
    }),
    { numRuns: 100 },
  );
});

test('a test that fails whenever it runs alone catches nothing', async () => {
  const warning = vi.spyOn(console, 'error').mockImplementation(() => {});
  const mutants = await searched(laneOf([[{ id: 0, effect: 'passes' }]], (_test, tests) => tests !== undefined));
  expect(mutants[0].caughtBy).toBeUndefined();
  expect(warning).toHaveBeenCalledOnce();
});

test('a file that fails without a mutant stops the run', async () => {
  await expect(searched(laneOf([[]], () => true))).rejects.toThrow('file fails without a mutant: test 0: wrong');
});
