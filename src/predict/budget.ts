/** A budget for the time without writes, and the verdict on a prediction. */
import { durationMs } from '../base/duration.js';
import { LabError } from '../base/errors.js';
import { FAILURE_NAMES, type FailureName } from './failure-name.js';
import { failureOf } from './failure.js';
import type { Finding } from './finding.js';
import { isWithin, type Wait } from './wait.js';

/** The longest allowed outage of each failure that is judged, in milliseconds. */
export type Budget = ReadonlyMap<FailureName, number>;

export interface Judged {
  readonly failure: FailureName;
  readonly budgetMs: number;
  /** False also if the failure could not be simulated, or if a measured outage is longer. */
  readonly isMet: boolean;
}

export interface Verdict {
  /** Whether every judged failure is within its budget, and no finding is an error. */
  readonly isMet: boolean;
  readonly failures: readonly Judged[];
}

const usage = (entry: string, problem: string, remedy: string): LabError =>
  new LabError('USAGE', `--max-outage ${entry}: ${problem}`, { remedy });

/**
 * Each entry is `30s` or `FAILURE=30s`. `chosen` are the failures that the user selected, if any. Without a name of its
 * own, a failure that no timer can end is not judged. Throws LabError `USAGE`.
 */
export function parseBudget(entries: readonly string[], chosen: readonly FailureName[] | undefined): Budget {
  const given = new Map<string, number>();
  for (const entry of entries) {
    const [, name = '', time = ''] = /^(?:(.+?)=)?(.*)$/s.exec(entry) ?? [];
    if (name !== '' && !FAILURE_NAMES.some((known) => known === name))
      throw usage(entry, `unknown failure ${name}`, `Use one of ${FAILURE_NAMES.join(', ')}.`);
    if (name !== '' && chosen?.some((known) => known === name) === false)
      throw usage(entry, `${name} is not among the selected failures`, `Add --failure ${name}.`);
    if (given.has(name))
      throw usage(entry, `${name || 'the general budget'} is specified twice`, 'Remove one, or write FAILURE=TIME.');
    given.set(name, durationMs(time, name === '' ? '--max-outage' : `--max-outage for ${name}:`));
  }
  return new Map(
    (chosen ?? FAILURE_NAMES).flatMap((failure) => {
      const isGeneral = chosen !== undefined || failureOf(failure).measured !== 'end';
      const ms = given.get(failure) ?? (isGeneral ? given.get('') : undefined);
      return ms === undefined ? [] : [[failure, ms] as const];
    }),
  );
}

interface Row {
  readonly failure: FailureName;
  readonly withoutWrites: Wait;
  readonly measured?: Wait | undefined;
}

export function judge(budget: Budget, rows: readonly Row[], findings: readonly Finding[]): Verdict {
  const failures = [...budget].map(([failure, budgetMs]): Judged => {
    const row = rows.find((each) => each.failure === failure);
    const waits = row === undefined ? [] : [row.withoutWrites, row.measured ?? row.withoutWrites];
    return { failure, budgetMs, isMet: row !== undefined && waits.every((wait) => isWithin(wait, budgetMs)) };
  });
  const hasError = findings.some(({ severity }) => severity === 'error');
  return { isMet: !hasError && failures.length > 0 && failures.every(({ isMet }) => isMet), failures };
}
