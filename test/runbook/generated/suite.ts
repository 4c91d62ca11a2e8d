/** Declares the tests of generated cases. */
import { expect, test } from 'vitest';
import { isExtended } from '../../extent.js';
import { LIMIT_MS } from '../clusters.js';
import { CASES, caseWith } from './cases.js';
import { runCase } from './run-case.js';

const IN_GATE = [
  caseWith('rebuild-standby', 'an observer'),
  caseWith('rolling-restart', 'another JournalNode dies between two steps'),
];

/** Each factor must have happened. */
export function expectHappened({ factors }, seen) {
  if (factors.some(({ interrupts }) => interrupts)) expect(seen.interruptions).toBeGreaterThan(0);
  if (factors.some(({ before }) => before)) expect(seen.injected).toBe(true);
}

/** A runbook that always refused would hold the invariant too, so each case also says whether it must complete. */
export function testCases(cases, options = () => ({})) {
  test.for(cases.map((each) => [each.name, each]))('%s', { timeout: LIMIT_MS }, async ([, given]) => {
    const { violation, outcomes, disagreements, seen } = await runCase(given, options());
    expect(violation).toBeUndefined();
    expect(outcomes[0]).toMatch(given.stops ? /^(step \d+|refused)/ : /^completed$/);
    expect(disagreements).toEqual([]);
    if (!given.stops) expectHappened(given, seen);
  });
}

/** Test files run in parallel, so the cases are divided between two. */
export const half = (which) => (isExtended ? CASES : IN_GATE).filter((_, index) => index % 2 === which);
