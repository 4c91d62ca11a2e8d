/** The rounds of one `kill-active --rounds N`, as every report summarizes them. */
import { durationText } from '../base/duration.js';
import { percentile } from '../base/percentile.js';
import type { RoundRow } from '../recorder/run-file.js';
import { failureText, isUninterrupted, lostCount, outageText, STILL_OPEN } from './outcome.js';
import type { ClientView, RunResult } from './result.js';
import { handoverText, plural } from './words.js';

export interface Spread {
  readonly median: number;
  readonly least: number;
  readonly most: number;
}

export interface Series {
  /** `incomplete`: no round failed, but not all of them ran. */
  readonly verdict: 'passed' | 'failed' | 'incomplete';
  /** The number of rounds that were requested. */
  readonly planned: number;
  /** Of the outages that ended. Null if none did. */
  readonly outageMs: Spread | null;
  readonly rounds: readonly RoundRow[];
}

export function spreadOf(values: readonly number[]): Spread | null {
  if (values.length === 0) return null;
  const sorted = values.toSorted((a, b) => a - b);
  return { median: Math.round(percentile(sorted, 0.5)), least: percentile(sorted, 0), most: percentile(sorted, 1) };
}

/** `from` is the NameNode that was active before the round. */
export function rowOf(run: RunResult & { readonly client: ClientView }, from: string): RoundRow {
  const { id, client, failovers, verdict } = run;
  const unmet = run.expectations.flatMap(({ held, text, detail }) =>
    held ? [] : ` Expected that ${text}: ${detail}.`,
  );
  const failure = run.error ?? failureText(run)?.concat(...unmet);
  return {
    id,
    passed: verdict === 'passed',
    ...(failure !== undefined && { failure }),
    from,
    to: failovers.at(-1)?.to ?? from,
    longestOutageMs: client.longestOutageMs,
    outageOpen: client.outageOpen === true,
    uninterrupted: isUninterrupted(client),
    acknowledged: client.hdfs?.acknowledged ?? 0,
    lost: lostCount(client) ?? null,
  };
}

export function seriesOf(rounds: readonly RoundRow[], planned: number): Series {
  const unlessFailed = rounds.length < planned ? 'incomplete' : 'passed';
  return {
    verdict: rounds.every(({ passed }) => passed) ? unlessFailed : 'failed',
    planned,
    outageMs: spreadOf(rounds.flatMap((round) => (round.outageOpen ? [] : round.longestOutageMs))),
    rounds,
  };
}

export const countText = ({ rounds, planned }: Series): string =>
  rounds.length < planned ? `${rounds.length} of ${plural(planned, 'round')}` : plural(planned, 'round');

interface SeriesFigures {
  readonly name: string;
  readonly value: string;
  /** `name` and `value` together. */
  readonly figure: string;
  readonly range?: string;
}

const named = (name: string, value: string): SeriesFigures => ({ name, value, figure: `${name} ${value}` });

/** A median is not given if an outage is still open, since it could be wrong. */
export function seriesFigures({ rounds, outageMs }: Series): SeriesFigures {
  if (outageMs === null || rounds.some(({ outageOpen }) => outageOpen)) return named('Outage', STILL_OPEN);
  const name = rounds.every(({ uninterrupted }) => uninterrupted) ? 'No write failed, median pause' : 'Median outage';
  return {
    ...named(name, durationText(outageMs.median)),
    range: `${durationText(outageMs.least)} to ${durationText(outageMs.most)}`,
  };
}

/** Such as `Median outage 1.2 s in 3 rounds, 1.1 s to 1.9 s`. */
export function seriesSentence(series: Series): string {
  const { figure, range } = seriesFigures(series);
  return `${figure} in ${countText(series)}${range === undefined ? '' : `, ${range}`}`;
}

export const ROUND_COLUMNS = ['active', 'outage', 'writes', 'lost', 'run'] as const;

export const roundCells = (round: RoundRow): readonly string[] => [
  round.to === round.from ? round.from : handoverText(round),
  outageText(round),
  String(round.acknowledged),
  String(round.lost ?? 'unknown'),
  round.id,
];

/** A row for each round, with its number and result before `ROUND_COLUMNS`. */
export const numberedCells = ({ rounds }: Series): readonly (readonly string[])[] =>
  rounds.map((round, index) => [String(index + 1), round.passed ? 'passed' : 'failed', ...roundCells(round)]);

export const NUMBERED_COLUMNS = ['round', 'result', ...ROUND_COLUMNS] as const;

export const failureLines = ({ rounds }: Series): readonly string[] =>
  rounds.flatMap(({ failure }, index) => (failure === undefined ? [] : `Round ${index + 1}: ${failure}`));

/** The heading of the one round that a report has in full. */
export const detailHeading = ({ round }: RunResult): string => `Round ${round?.number ?? 1} in detail`;
