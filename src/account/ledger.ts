/** A ledger adds up what one phase waited for. Its size is bounded, however long the phase lasts. */

/** A wait that is over. Times are those of the wall clock. */
export interface Span {
  readonly fromMs: number;
  readonly toMs: number;
  /** What was awaited, for a wait in which no configured timer expired. */
  readonly text: string;
  /** `valueMs` is 0 if the evidence does not show it. */
  readonly expired?: { readonly key: string; readonly valueMs: number } | undefined;
}

export interface ExpiredTimer {
  readonly key: string;
  readonly valueMs: number;
  readonly count: number;
  readonly waitedMs: number;
}

export interface Delay {
  readonly text: string;
  readonly ms: number;
}

type Interval = readonly [fromMs: number, toMs: number];

export interface Ledger {
  readonly beganMs: number;
  readonly waits: readonly ExpiredTimer[];
  readonly delays: readonly Delay[];
  /** The length of the union of all spans. */
  readonly explainedMs: number;
  /** The end of the last span. */
  readonly lastMs: number;
  /** The latest periods before `lastMs` that no span covers. */
  readonly gaps: readonly Interval[];
}

const KEPT_GAPS = 32;

export function newLedger(beganMs: number): Ledger {
  return { beganMs, waits: [], delays: [], explainedMs: 0, lastMs: beganMs, gaps: [] };
}

const lengthOf = (intervals: readonly Interval[]): number => intervals.reduce((sum, [from, to]) => sum + to - from, 0);

/** A delay counts only for the time that no earlier span explains. */
export function withSpan(ledger: Ledger, { fromMs, toMs, text, expired }: Span): Ledger {
  if (toMs < ledger.beganMs) return ledger;
  const lastMs = Math.max(ledger.lastMs, toMs);
  const open: readonly Interval[] = [...ledger.gaps, [ledger.lastMs, lastMs]];
  const gaps = open
    .flatMap(([from, to]): Interval[] => [
      [from, Math.min(to, fromMs)],
      [Math.max(from, toMs), to],
    ])
    .filter(([from, to]) => to > from);
  const ms = lengthOf(open) - lengthOf(gaps);
  const next = { ...ledger, lastMs, gaps: gaps.slice(-KEPT_GAPS), explainedMs: ledger.explainedMs + ms };
  if (expired === undefined) {
    const known = ledger.delays.find((delay) => delay.text === text);
    return ms < 1 ? ledger : { ...next, delays: replaced(ledger.delays, known, { text, ms: (known?.ms ?? 0) + ms }) };
  }
  const known = ledger.waits.find(({ key, valueMs }) => key === expired.key && valueMs === expired.valueMs);
  const waitedMs = (known?.waitedMs ?? 0) + toMs - Math.max(fromMs, ledger.beganMs);
  return { ...next, waits: replaced(ledger.waits, known, { ...expired, count: (known?.count ?? 0) + 1, waitedMs }) };
}

function replaced<T>(items: readonly T[], old: T | undefined, item: T): readonly T[] {
  return old === undefined ? [...items, item] : items.map((each) => (each === old ? item : each));
}
