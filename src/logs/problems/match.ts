/** Finds the known problems and the milestones in one log record, and words what a row proves. */
import { type Failure, findFailure } from '../messages/failures.js';
import { type Match, matcherOf } from '../messages/match.js';
import { expressionOf, fragmentOf, tolerant, type Values, type Wordings } from '../messages/pattern.js';
import { rootExceptionOf } from '../quote.js';
import type { LogRecord } from '../record.js';
import type { KnownProblem } from './known-problem.js';
import { MILESTONES } from './milestones.js';
import type { Candidate } from './reason.js';
import { KNOWN_PROBLEMS } from './table.js';

export type Hit = Match<string, Wordings>;

export interface Matched {
  readonly milestones: readonly Hit[];
  /** In the order of the table. */
  readonly known: readonly (Candidate & { readonly hit: Hit })[];
}

const MAX_REASON_CHARS = 200;

const FAILURE_TEXTS: Readonly<Partial<Record<Failure, string>>> = {
  'unknown-host': 'unknown host',
  'kerberos': 'Kerberos authentication failed',
  'unreachable': 'the host is unreachable',
  'timeout': 'no answer',
  'refused': 'connection refused',
  'closed': 'connection closed',
};

const match = matcherOf<string, Wordings>(
  Object.fromEntries(
    [...Object.entries(MILESTONES), ...KNOWN_PROBLEMS.entries()].map(([name, row]) => [
      name,
      { text: row.text, nested: true },
    ]),
  ),
);

export function matchProblems(record: LogRecord): Matched {
  const hits = match(record);
  const known = hits
    .flatMap((hit) => {
      const row = KNOWN_PROBLEMS[Number(hit.name)];
      return row === undefined || row.requires?.test(record.message) === false
        ? []
        : { row, hit: withDetails(row, hit), position: lastPositionOf(row, hit) };
    })
    .sort((a, b) => Number(a.hit.name) - Number(b.hit.name));
  return { milestones: hits.filter(({ name }) => name in MILESTONES), known };
}

const wordings = new Map<KnownProblem, readonly { readonly whole: RegExp; readonly fragment: RegExp }[]>();

/** The matcher reports only the first of a row's adjacent occurrences, but an exception repeats its cause's text. */
function lastPositionOf(row: KnownProblem, { record: { message } }: Hit): number {
  const expressions =
    wordings.get(row) ??
    row.text.map((text) => ({
      whole: new RegExp(expressionOf(text), 'g'),
      fragment: new RegExp(tolerant(fragmentOf(text))),
    }));
  wordings.set(row, expressions);
  const positions = expressions.flatMap(({ whole, fragment }) =>
    [...message.matchAll(whole)].slice(-1).map(({ 0: text, index }) => index + text.search(fragment)),
  );
  return Math.max(0, ...positions);
}

const details = new Map<KnownProblem, readonly RegExp[]>();

/** The whole record is searched, because an outer exception often has the address or path. */
function withDetails(row: KnownProblem, hit: Hit): Hit {
  const expressions = details.get(row) ?? (row.details ?? []).map((text) => new RegExp(expressionOf(text)));
  details.set(row, expressions);
  const found = expressions.map((expression) => expression.exec(hit.record.message)).filter((each) => each !== null);
  const values: Values = Object.assign({}, ...found.map(({ groups }) => groups).reverse(), hit.values);
  return { ...hit, values, positions: [...hit.positions, ...found.map(({ index }) => index)] };
}

/** The row's summary, with the values of this record. */
export const summaryOf = (row: KnownProblem, hit: Hit): string => filled(row.summary, valuesOf(row, hit));

/** The values that the row's summary names. */
export function valuesOf(row: KnownProblem, { record: { message }, values }: Hit): Record<string, string | undefined> {
  const reason = rootExceptionOf(message)?.text.replace(/^(?:[a-z]\w*\.)+/, '');
  const failure = findFailure(message)?.kind;
  const all: Record<string, string | undefined> = {
    ...values,
    reason:
      reason && reason.length > MAX_REASON_CHARS ? reason.slice(0, MAX_REASON_CHARS).replace(/\S*$/, '[...]') : reason,
    failure: failure && FAILURE_TEXTS[failure],
  };
  return Object.fromEntries(row.summary.matchAll(/\{(\w+)\}/g).map(([, name = '']) => [name, all[name]]));
}

/** Fills in `{name}`, and `[text|fallback]`, whose text is left out if it lacks a value. */
function filled(template: string, values: Readonly<Record<string, string | undefined>>): string {
  return template.replace(/\[([^\]|]*)\|?([^\]]*)\]|\{(\w+)\}/g, (_, part: string, fallback: string, name?: string) => {
    if (name !== undefined) return values[name]?.replaceAll('\n', '').replace(/(?:\.+|:)?\s*$/, '') ?? 'unknown';
    const isComplete = [...part.matchAll(/\{(\w+)\}/g)].every(([, each = '']) => values[each]);
    return isComplete ? filled(part, values) : fallback;
  });
}
