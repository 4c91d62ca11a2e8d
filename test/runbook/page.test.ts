/** The page is short, and it and the script have the commands of the JSON. */
import { expect, test } from 'vitest';
import { PLAIN_STYLE } from '../../src/report/text-page.js';
import { runbookPage } from '../../src/runbook/page.js';
import { commandsOf, numberedSteps, pageSteps } from '../../src/runbook/runbook.js';
import { stagesOf } from '../../src/runbook/script/stages.js';
import { PROCEDURES, scriptOf } from './scripts.js';

const pageOf = (runbook) => runbookPage(runbook, PLAIN_STYLE);
const wordsIn = (text) => text.match(/\S+/g);
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

/** The first of `parts` that does not come after the previous one in `text`, ignoring white space. */
function firstMissing(text, parts) {
  const whole = wordsIn(text).join(' ');
  let from = 0;
  return parts.find((part) => {
    from = whole.indexOf(wordsIn(part).join(' '), from) + 1;
    return from === 0;
  });
}

test('the median page has at most 400 words and 8 steps, and the longest 900 words', () => {
  const words = PROCEDURES.map((each) => wordsIn(pageOf(each)).length);
  expect(median(words)).toBeLessThanOrEqual(400);
  expect(Math.max(...words)).toBeLessThanOrEqual(900);
  expect(median(PROCEDURES.map((each) => pageSteps(each).length))).toBeLessThanOrEqual(8);
});

test.for(PROCEDURES)('$title: the page leads with the script, and has each change in order', (runbook) => {
  const page = pageOf(runbook);
  expect(page.split('\n').slice(0, 5).join('\n')).toMatch(/have no guards.*--script.*bash \S+\.sh/s);
  const shown = numberedSteps(runbook).flatMap(({ step }) => commandsOf(step).flatMap(({ shows }) => shows ?? []));
  expect(firstMissing(page, shown)).toBeUndefined();
  expect(page).toMatch(/upgrade/.test(runbook.id) ? /^Point of no return: Step \d/m : /^Point of no return: None/m);
});

test.for(PROCEDURES)('$title: the script has every step but the checks of typed values', (runbook) => {
  const steps = numberedSteps(runbook).filter(({ step }) => !step.byHand);
  const commands = steps.flatMap(({ step }) => commandsOf(step).filter(({ consent }) => !consent));
  expect(
    firstMissing(
      scriptOf(runbook),
      commands.map(({ command }) => command),
    ),
  ).toBeUndefined();
  const staged = stagesOf(runbook).flat();
  const isPrecondition = ({ section }) => section === 'preconditions';
  const numbers = (all) => all.map(({ number }) => number);
  expect(numbers(staged).toSorted((a, b) => a - b)).toEqual(numbers(steps));
  expect(numbers(staged.slice(steps.filter(isPrecondition).length))).toEqual(
    numbers(steps.filter((each) => !isPrecondition(each))),
  );
});
