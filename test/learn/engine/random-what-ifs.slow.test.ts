/** Seeded chains of what-ifs on every simulated lesson. */
import { expect, test } from 'vitest';
import { SeededRandom } from '../../../src/base/prng.js';
import { runLesson } from '../../../src/learn/engine/run.js';
import { whatIfChoices, withWhatIf } from '../../../src/learn/engine/what-if.js';
import { isExtended } from '../../extent.js';
import { seedsOf } from '../../oracle/seeds.js';
import { checkEnding, observedRun } from './ending-oracle.js';
import { bundled, SIMULATED } from './lesson-fixture.js';

/** A seed also selects the lesson. */
const SEEDS = seedsOf(SIMULATED.length, (isExtended ? 4 : 2) * SIMULATED.length - 1);
const CHAIN = 3;

/** Draws the type first, because there are many more links to cut than messages to drop. */
function randomWhatIf(run, random) {
  const pick = (list) => list[random.below(list.length)];
  const first = run.branchStep ?? 0;
  // Half of the later what-ifs follow the previous one at once, while its messages are still in flight.
  const isAtOnce = run.branchStep !== undefined && random.below(2) === 0;
  const step = isAtOnce ? first : first + random.below(run.steps.length - first);
  const choices = whatIfChoices(run, step).map(({ whatIf }) => whatIf);
  const type = pick([...new Set(choices.map((choice) => choice.type))]);
  return pick(choices.filter((choice) => choice.type === type));
}

test.for(SEEDS)('a lesson survives random what-ifs, and reports their endings truthfully: seed %i', async (seed) => {
  const lesson = await bundled(SIMULATED[seed % SIMULATED.length]);
  const random = new SeededRandom(seed);
  let previous = await runLesson(lesson);
  for (let depth = 0; depth < CHAIN; depth++) {
    const whatIfs = withWhatIf(previous, randomWhatIf(previous, random));
    const replay = `${lesson.id} ${JSON.stringify(whatIfs)}`;
    const observed = await observedRun(lesson, whatIfs);
    const { run } = observed;
    expect(run.violations, replay).toEqual([]);
    expect(run.whatIfs, replay).toEqual(whatIfs);
    expect(run.steps.slice(0, run.branchStep), replay).toEqual(previous.steps.slice(0, run.branchStep));
    expect(run.steps.at(-1).text.en, replay).toContain('none was violated');
    for (const { text } of run.steps.slice(run.branchStep)) {
      expect(text.zh, replay).toMatch(/\p{Script=Han}/u);
      expect(text.en + text.zh, replay).not.toMatch(/undefined|NaN|\[object/);
    }
    await checkEnding(observed, replay);
    previous = run;
  }
});
