/** An outage is a time in which a nameservice could not acknowledge a write. Times are those of the wall clock. */
import type { Holdup, Phase } from './failover.js';
import type { Cause, Promoted } from './takeover.js';

/** A fault that something waits for. */
export interface Culprit extends Pick<Cause, 'text' | 'disturbanceIds'> {
  /** What it has left behind, if that is what is awaited: `nn2 aborted`. */
  readonly effect?: string | undefined;
}

/** The time that one phase waited for one fault. Faults that block a step only together each have all of its time. */
export interface Share extends Culprit {
  /** Undefined if no failover was under way. */
  readonly phase: Phase | undefined;
  readonly ms: number;
}

export interface Outage {
  readonly beganMs: number;
  /** Undefined while it lasts. */
  readonly endedMs?: number | undefined;
  /** The period in which a writer had no acknowledgement, if one was running. */
  readonly measured?: { readonly fromMs: number; readonly toMs: number } | undefined;
  /** The NameNode that served before it, and the one that served after it. That is undefined if the lab stopped. */
  readonly from: string;
  readonly to?: string | undefined;
  /** What stopped the writes. */
  readonly cause: Cause;
  readonly shares: readonly Share[];
  /** The first and the latest promotions during it. */
  readonly takeovers: readonly Promoted[];
}

export const startOf = ({ measured, beganMs }: Outage): number => measured?.fromMs ?? beganMs;

export const lengthOf = (outage: Outage, nowMs: number): number =>
  Math.max(0, (outage.measured?.toMs ?? outage.endedMs ?? nowMs) - startOf(outage));

/** A fault that cost less than this is not named. The timers of a healthy cluster vary by as much. */
export const NAMED_MS = 700;

/** The faults that prolonged an outage, the longest first, each with its total and the phase that it delayed most. */
export function holdupsOf({ shares, takeovers, endedMs }: Outage): readonly Share[] {
  const longestFirst = (a: Share, b: Share): number => b.ms - a.ms;
  const hasPhases = takeovers.length > 0 || endedMs === undefined;
  const totals = new Map<string, Share>();
  for (const share of shares.toSorted(longestFirst)) {
    const longest = totals.get(share.text) ?? { ...share, phase: hasPhases ? share.phase : undefined, ms: 0 };
    totals.set(share.text, { ...longest, ms: longest.ms + share.ms });
  }
  return [...totals.values()].filter(({ ms }) => ms >= NAMED_MS).sort(longestFirst);
}

/** The stored form of `holdupsOf`. */
export const prolongedBy = (outage: Outage): readonly Holdup[] =>
  holdupsOf(outage).map(({ text, phase = null, ms }) => ({ fault: text, phase, ms: Math.round(ms) }));

/** The cause, and then the other faults that prolonged the outage. */
export function causesOf(outage: Outage): readonly string[] {
  const { text } = outage.cause;
  return [text, ...holdupsOf(outage).flatMap((each) => (text.split(' and ').includes(each.text) ? [] : each.text))];
}
