/** An outage is a time in which a nameservice could not acknowledge a write. Times are those of the wall clock. */
import type { Holdup, Phase } from './failover.js';
import { causeText, distinctParts, names, partText, type Named } from './parts.js';
import type { Stage } from './progress.js';
import type { Cause, Period, Promoted } from './takeover.js';

/** A fault that something waits for. */
export interface Culprit extends Named {
  /** What it has left behind, if that is what is awaited: `nn2 aborted`. */
  readonly effect?: string | undefined;
}

/** In this period, the takeover could not advance with the fault in force, and could have without it. */
export interface Charge extends Culprit, Period {}

/** The time that one phase waited for one fault. Faults that block a step only together each have all of its time. */
export interface Share extends Culprit {
  /** Undefined outside the phases of the outage's last failover. */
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
  readonly charges: readonly Charge[];
  /** What an observer has stored. It replaces the charges. */
  readonly shares?: readonly Share[] | undefined;
  /** The failover that is running, while the outage lasts. */
  readonly stage?: Stage | undefined;
  /** The first and the latest promotions during it. */
  readonly takeovers: readonly Promoted[];
}

export const startOf = ({ measured, beganMs }: Outage): number => measured?.fromMs ?? beganMs;

export const lengthOf = (outage: Outage, nowMs: number): number =>
  Math.max(0, (outage.measured?.toMs ?? outage.endedMs ?? nowMs) - startOf(outage));

/** A fault that cost less than this is not named. The timers of a healthy cluster vary by as much. */
export const NAMED_MS = 700;

/** The phases of the last failover, after all the time before it. */
function phasesOf({ stage, takeovers }: Outage): readonly (Period & Pick<Share, 'phase'>)[] {
  const takeover = stage?.takeover ?? takeovers.at(-1);
  const before = { phase: undefined, fromMs: -Infinity, toMs: takeover?.beganMs ?? Infinity };
  if (takeover === undefined) return [before];
  const ended = takeover.phases.map(({ phase, beganMs, endedMs }) => ({ phase, fromMs: beganMs, toMs: endedMs }));
  const open = { phase: stage?.phase ?? 'serve', fromMs: takeover.ledger.beganMs, toMs: Infinity };
  return [before, ...ended, ...(takeover.servedMs === undefined ? [open] : [])];
}

/** The faults that prolonged an outage, once for each phase, and the longest first. */
export function holdupsOf(outage: Outage): readonly Share[] {
  if (outage.shares !== undefined || outage.charges.length === 0) return outage.shares ?? [];
  const shares: Share[] = [];
  for (const { phase, ...period } of phasesOf(outage))
    for (const { fromMs, toMs, ...culprit } of outage.charges) {
      const ms = Math.min(toMs, period.toMs) - Math.max(fromMs, period.fromMs);
      const at = shares.findIndex((each) => each.phase === phase && names(each, culprit));
      if (ms > 0) shares[at < 0 ? shares.length : at] = { ...culprit, phase, ms: ms + (shares[at]?.ms ?? 0) };
    }
  return shares.filter(({ ms }) => ms >= NAMED_MS).sort((a, b) => b.ms - a.ms);
}

/** The stored form of `holdupsOf`. */
export const prolongedBy = (outage: Outage): readonly Holdup[] =>
  holdupsOf(outage).map((each) => ({ fault: causeText(each), phase: each.phase ?? null, ms: Math.round(each.ms) }));

/** The cause, and then the other faults that prolonged the outage. */
export function causesOf(outage: Outage): readonly string[] {
  const others = holdupsOf(outage).filter((each) => !names(outage.cause, each));
  return [causeText(outage.cause), ...distinctParts(others).map(partText)];
}
