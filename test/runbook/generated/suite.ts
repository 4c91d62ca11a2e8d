/** Declares the tests of generated cases. */
import { expect, test } from 'vitest';
import { LIMIT_MS } from '../clusters.js';
import { residentGetconf } from '../resident-commands.js';
import { CASES, caseWith } from './cases.js';
import { runCase } from './run-case.js';

export const MAIN_PATHS = [
  caseWith('rebuild-standby', 'an observer'),
  caseWith('rolling-restart', 'another JournalNode dies between two steps'),
];

/** Each factor must have happened. */
export function expectHappened({ factors }, seen) {
  if (factors.some(({ interrupts }) => interrupts)) expect(seen.interruptions).toBeGreaterThan(0);
  if (factors.some(({ before }) => before)) expect(seen.injected).toBe(true);
}

/** A runbook that always refused would hold the invariant too, so each case also says whether it must complete. */
export async function expectInvariant(given, options) {
  const programs = options?.programs ?? (await residentGetconf());
  const { violation, outcomes, disagreements, seen } = await runCase(given, { ...options, programs });
  expect(violation).toBeUndefined();
  expect(outcomes[0]).toMatch(given.stops ? /^(step \d+|refused)/ : /^completed$/);
  expect(disagreements).toEqual([]);
  if (!given.stops) expectHappened(given, seen);
}

export function testCases(cases, run = expectInvariant) {
  test.for(cases.map((each) => [each.name, each]))('%s', { timeout: LIMIT_MS }, ([, given]) => run(given));
}

/** Each has a test file. A runbook belongs to the first that matches its id. */
const SUBJECTS = {
  formats: /formatted/,
  journals: /journal|segment/,
  standbys: /standby|edits-gap|checkpoints/,
  restarts: /restart|address|add-/,
  failovers: /./,
};

const subjectOf = ({ id }) => Object.keys(SUBJECTS).find((subject) => SUBJECTS[subject].test(id));

export const variationsOf = (subject) =>
  CASES.filter((each) => subjectOf(each) === subject && !MAIN_PATHS.includes(each));
