// A vitest reporter for .ci/run: what passed and failed goes as JSON to the file that CI_REPORT names. A failure is told
// in some 40 lines: its test, the command that runs this test alone, the message, and where two values differ.
import { writeFileSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';

const MESSAGE_LINES = 12;
/** Enough for a terminal screen of 24 rows and its pattern. */
const DIFF_LINES = 28;
/** A long line keeps this many characters of each end. */
const WIDTH = 400;

const linesOf = (text) =>
  stripVTControlCharacters(text)
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => (line.length > 2 * WIDTH ? `${line.slice(0, WIDTH)}...${line.slice(-WIDTH)}` : line));

/** A log says most where it begins and where it ends. */
function cut(lines, most) {
  const left = lines.length - most;
  const head = Math.ceil((most * 2) / 3);
  return left <= 0 ? lines : [...lines.slice(0, head), `(${left} lines left out)`, ...lines.slice(head + left)];
}

/** The lines that differ, each with what stands beside it. */
function differing(diff) {
  const lines = linesOf(diff);
  // Values of different types, such as a pattern and a text, are printed whole and without marks.
  if (lines.some((line) => line.startsWith('+ Received:'))) return lines;
  const differs = (line = '') => /^([-+]|Expected:|Received:)/.test(line);
  return lines.filter((line, i) => [line, lines[i - 1], lines[i + 1]].some(differs));
}

function told({ name = 'Error', message = '', stack = '', diff = '' }) {
  const at = linesOf(stack).find((line) => /^ +at .*\/test\//.test(line));
  const said = cut(linesOf(`${name}: ${message}`), MESSAGE_LINES);
  return [...said, ...(at === undefined ? [] : [at]), ...cut(differing(diff), DIFF_LINES)];
}

/** Of the test and all around it, as `-t` wants them. */
const nameOf = (task) => (task.type === 'module' ? '' : `${nameOf(task.parent)} ${task.name}`.trim());

function failure(module, task, errors) {
  const file = module.relativeModuleId;
  const only = task === module ? '' : ` -t '${nameOf(task).replace(/[^\w ,:/-]/g, '.')}'`;
  return [
    `FAILED ${file}${task === module ? '' : ` > ${task.fullName}`}`,
    `  alone: npx vitest run ${file}${only}`,
    ...cut(errors.flatMap(told), MESSAGE_LINES + DIFF_LINES + 1),
  ].join('\n');
}

function secondsOf(module) {
  const { collectDuration, duration } = module.diagnostic();
  return (collectDuration + duration) / 1000;
}

export default class Failures {
  onTestRunEnd(modules, unhandled) {
    let passed = 0;
    const skipped = [];
    const failures = unhandled.map((error) => ['FAILED outside of a test', ...told(error)].join('\n'));
    for (const module of modules) {
      // A file that does not load, or whose hooks fail, may hold no failed test, but failed all the same.
      const suites = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors());
      if (suites.length > 0) failures.push(failure(module, module, suites));
      for (const test of module.children.allTests()) {
        const { state, errors = [], note } = test.result();
        if (state === 'passed') passed++;
        // A failed hook skips the tests below it, and is reported itself.
        if ((state === 'skipped' || state === 'pending') && suites.length === 0)
          skipped.push({ file: module.relativeModuleId, name: test.fullName, note });
        if (state === 'failed') failures.push(failure(module, test, errors));
      }
    }
    const seconds = Object.fromEntries(modules.map((module) => [module.relativeModuleId, secondsOf(module)]));
    writeFileSync(process.env.CI_REPORT, JSON.stringify({ passed, skipped, failures, seconds }));
  }
}
