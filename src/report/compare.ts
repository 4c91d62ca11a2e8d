/** Two runs side by side: what the second one does differently, with its sign; percent where there is a whole. */
import { durationText } from '../base/duration.js';
import type { ExpectationResult, RunResult } from './result.js';
import { PHASES } from '../account/failover.js';
import { PHASE_WORDS } from './words.js';
import { pairExpectations } from './pair-expectations.js';
import { lostCount, outageText, verdictWord } from './outcome.js';

export interface Compared {
  readonly what: string;
  readonly a: string;
  readonly b: string;
  /** `+120 ms`, `-3`; empty where both are the same, or nothing can be said. */
  readonly difference: string;
  /** `+18 %`; empty where the first is nothing. */
  readonly percent: string;
}

export function compareRuns(a: RunResult, b: RunResult): readonly Compared[] {
  const rows: Compared[] = [
    words('verdict', verdictWord(a), verdictWord(b)),
    words('drill', a.drill, b.drill),
    words('mode', modeOf(a), modeOf(b)),
    words('profile', a.profile, b.profile),
    length('duration', a.durationMs, b.durationMs),
    a.client?.outageOpen === true || b.client?.outageOpen === true
      ? incomparable('longest outage', a.client && outageText(a.client), b.client && outageText(b.client))
      : length('longest outage', a.client?.longestOutageMs, b.client?.longestOutageMs),
    count('acknowledged', a.client?.acknowledged, b.client?.acknowledged),
    count('tried again', a.client?.retried, b.client?.retried),
    count('failed', a.client?.failed, b.client?.failed),
    count('lost', a.client && lostCount(a.client), b.client && lostCount(b.client)),
    count('failovers', a.failovers.length, b.failovers.length),
    count('broken promises', a.violations.length, b.violations.length),
  ];
  for (let n = 0; n < Math.max(a.failovers.length, b.failovers.length); n++) {
    const [first, second] = [a.failovers[n]?.times, b.failovers[n]?.times];
    rows.push(length(`failover ${n + 1}`, first?.totalMs, second?.totalMs));
    for (const phase of PHASES)
      rows.push(length(`  ${PHASE_WORDS[phase].name}`, first?.phases[phase], second?.phases[phase]));
  }
  for (const pair of pairExpectations(a, b)) rows.push(words(`expected: ${pair.text}`, heldOf(pair.a), heldOf(pair.b)));
  rows.push(
    count('acknowledged by HDFS', a.client?.hdfs?.acknowledged, b.client?.hdfs?.acknowledged),
    count('acknowledged by ZooKeeper', a.client?.zooKeeper?.acknowledged, b.client?.zooKeeper?.acknowledged),
  );
  return rows.filter((row) => row.a !== NOTHING || row.b !== NOTHING);
}

const NOTHING = '-';

function modeOf({ mode, seed }: RunResult): string {
  return seed === undefined ? mode : `${mode}, seed ${seed}`;
}

function heldOf(expectation: ExpectationResult | undefined): string {
  if (expectation === undefined) return NOTHING;
  return expectation.held ? 'held' : 'not held';
}

const words = (what: string, a: string, b: string): Compared => ({
  what,
  a,
  b,
  difference: a === b ? '' : 'differs',
  percent: '',
});

const incomparable = (what: string, a = NOTHING, b = NOTHING): Compared => ({ ...words(what, a, b), difference: '' });

const length = (what: string, a: number | undefined, b: number | undefined): Compared =>
  compared(what, a, b, durationText);

const count = (what: string, a: number | undefined, b: number | undefined): Compared => compared(what, a, b, String);

function compared(
  what: string,
  a: number | undefined,
  b: number | undefined,
  text: (value: number) => string,
): Compared {
  const [first, second] = [a, b].map((value) => (value === undefined ? undefined : Math.round(value)));
  const by = first === undefined || second === undefined ? 0 : second - first;
  const sign = by > 0 ? '+' : '-';
  return {
    what,
    a: first === undefined ? NOTHING : text(first),
    b: second === undefined ? NOTHING : text(second),
    difference: by === 0 ? '' : `${sign}${text(Math.abs(by))}`,
    percent: by === 0 || first === 0 ? '' : `${sign}${Math.round((Math.abs(by) / first!) * 100)} %`,
  };
}
