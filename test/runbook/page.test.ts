/** The page is short, and it and the script have the commands of the JSON. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodesOf } from '../../src/base/shell-syntax.js';
import { PLAIN_STYLE } from '../../src/report/text-page.js';
import { RUNBOOKS_DIRECTORY } from '../../src/runbook/file.js';
import { CONFIRMATION } from '../../src/runbook/idioms.js';
import { runbookPage } from '../../src/runbook/page.js';
import { commandsOf, numberedSteps, pageSteps } from '../../src/runbook/runbook.js';
import { stagesOf } from '../../src/runbook/script/stages.js';
import { runbookText } from '../../src/runbook/text.js';
import { PROCEDURES, scriptOf } from './scripts.js';

const pageOf = (runbook) => runbookPage(runbook, PLAIN_STYLE);
const wordsIn = (text) => text.match(/\S+/g);
const spaced = (text) => wordsIn(text).join(' ');
const median = (numbers) => numbers.toSorted((a, b) => a - b)[numbers.length >> 1];

/** The first of `parts` that does not come after the previous one in `text`, ignoring white space. */
function firstMissing(text, parts) {
  const whole = spaced(text);
  let from = 0;
  return parts.find((part) => {
    from = whole.indexOf(spaced(part), from) + 1;
    return from === 0;
  });
}

test('apart from its commands, the median page has at most 315 words, and no page more than 900', () => {
  const words = PROCEDURES.map((each) => wordsIn(pageOf(each).replace(/^ {5}[^#].*/gm, '')).length);
  expect(median(words)).toBeLessThanOrEqual(315);
  expect(Math.max(...words)).toBeLessThanOrEqual(900);
  expect(median(PROCEDURES.map((each) => pageSteps(each).length))).toBeLessThanOrEqual(8);
});

test.for(PROCEDURES)('$title: the page and --full ask before a command that discards data', (runbook) => {
  for (const text of [pageOf(runbook), runbookText(runbook, PLAIN_STYLE)]) {
    const discarding = [...text.matchAll(/^(.*)\n +hdfs .*-rollingUpgrade (rollback|finalize)$/gm)];
    expect(discarding.map(([, before]) => before.trim())).toEqual(/upgrade/.test(runbook.id) ? [CONFIRMATION] : []);
  }
});

test.for(PROCEDURES)('$title: the page leads with the script, and has each change in order', (runbook) => {
  const page = pageOf(runbook);
  expect(page.split('\n').slice(0, 5).join('\n')).toMatch(/lack most of its guards.*--script.*bash \S+\.sh/s);
  const shown = pageSteps(runbook)
    .flatMap(({ parts }) => parts)
    .flatMap(({ step }) => commandsOf(step).flatMap(({ shows }) => shows ?? []));
  expect(firstMissing(page, shown)).toBeUndefined();
  expect(page).toMatch(
    /upgrade|formatted-journal/.test(runbook.id) ? /^Point of no return: Step \d/m : /^Point of no return: None/m,
  );
});

test.for(PROCEDURES)('$title: the script has every step but the checks of typed values', (runbook) => {
  const steps = numberedSteps(runbook).filter(({ step }) => !step.byHand);
  const commands = steps.flatMap(({ step }) => commandsOf(step).filter(({ consent, byHand }) => !consent && !byHand));
  const script = scriptOf(runbook);
  const whole = spaced(script);
  expect(commands.filter(({ command }) => !whole.includes(spaced(command)))).toEqual([]);
  expect(script.slice(0, 500)).toMatch(/EXPERIMENTAL.*Cloudera Manager/s);
  const staged = stagesOf(runbook).flat();
  const isPrecondition = ({ section }) => section === 'preconditions';
  const numbers = (all) => all.map(({ number }) => number);
  expect(numbers(staged).toSorted((a, b) => a - b)).toEqual(numbers(steps));
  expect(numbers(staged.slice(steps.filter(isPrecondition).length))).toEqual(
    numbers(steps.filter((each) => !isPrecondition(each))),
  );
});

const ENGINE = readdirSync(join(RUNBOOKS_DIRECTORY, 'script')).map((name) =>
  readFileSync(join(RUNBOOKS_DIRECTORY, 'script', name), 'utf8'),
);

test.for(PROCEDURES)('$title: the script has the whole engine, unchanged', (runbook) => {
  const script = scriptOf(runbook);
  expect(ENGINE.filter((part) => !script.includes(part))).toEqual([]);
});

test("the engine has no bare return, which in a trap yields the script's exit status", () => {
  const returns = nodesOf(ENGINE.join('\n')).filter(({ type, name }) => type === 'Command' && name?.value === 'return');
  expect(new Set(returns.map(({ suffix }) => suffix.length))).toEqual(new Set([1]));
});
