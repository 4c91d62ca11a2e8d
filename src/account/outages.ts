/** Follows the outages of a nameservice beside its account: when they begin and end, and what caused them. */
import { SLOW_CALL_MS } from '../base/timer-report.js';
import { charged, type Interval } from './charges.js';
import { NAMED_MS, type Outage } from './outage.js';
import { causeText, names, withParts, type Named } from './parts.js';
import { stageOf } from './progress.js';
import { affectsPath, inForce, SAME_COMMAND_MS, since } from './reach.js';
import { slowersOf, stallOf, type Stall } from './stall.js';
import { activeZkfcOf, factsOf, memberOf, partsOf, type Account, type Disturbance } from './state.js';
import type { Cause } from './takeover.js';
import { CLIENT } from './world.js';

export interface Outages {
  /** Oldest first. */
  readonly ended: readonly Outage[];
  readonly open?: Open | undefined;
  /** The latest one as it was when it ended, even if it was too short to count. */
  readonly closed?: Open | undefined;
  /** The number of older outages that were dropped from `ended`. */
  readonly dropped?: number | undefined;
}

interface Open extends Outage {
  /** The time of its latest entry, and the end of its latest interval. */
  readonly latestMs: number;
  readonly chargedMs: number;
  /** Charging is most of a fold's work, and a short outage names no fault. It is put off until the outage is long. */
  readonly uncharged: readonly Interval[];
  /** So far, only slow calls have shown it. */
  readonly isSlow: boolean;
  /** The latest stall was a slow write. */
  readonly isWrite: boolean;
  /** No fault stopped the writes directly, so its cause is that of the failover. */
  readonly isOfFailover: boolean;
  /** The writer's longest wait that has ended during it. A write can be reported before the event that allowed it. */
  readonly gap?: Outage['measured'];
}

export const NO_OUTAGES: Outages = { ended: [] };

/** Unless a fault or a transition stopped the writes, a shorter wait is no outage. */
const LONG_MS = 2000;
const KEPT_OUTAGES = 10_000;
const KEPT_TAKEOVERS = 4;
/** An acknowledgement that was sent before a fault can arrive this long after it. */
const IN_FLIGHT_MS = 1000;
/** Most entries come in bursts. A shorter interval between two of them counts as part of the next one. */
const BURST_MS = 20;
/** Two outages that are at most this far apart count as one. */
const MOMENT_MS = 50;

/** `after` is the account that the entry at `atMs` has made of `before`. */
export function foldOutages(outages: Outages, before: Account, after: Account, atMs: number): Outages {
  if (before === after) return outages;
  // In this order, the stall of `before` is still remembered from the previous step.
  const [earlier, stall] = [stallOf(before), stallOf(after)];
  if (outages.open === undefined) {
    const from = before.active;
    const isNew = stall !== undefined && from !== undefined && earlier === undefined;
    if (!isNew) return outages;
    const next = withBeginning(outages, from, stall, atMs);
    return { ...next, open: followed(next.open, after, stall, atMs) };
  }
  const open = followed(chargedUntil(outages.open, before, atMs), after, stall, atMs);
  return stall === undefined ? withEnd(outages, open, after.active) : { ...outages, open };
}

/** The outage that is under way, with the time since the last entry. */
export function openOutageOf({ open }: Outages, account: Account, nowMs: number): Outage | undefined {
  if (open === undefined || (open.isSlow && nowMs - open.beganMs < LONG_MS)) return undefined;
  return { ...chargedUntil(open, account, nowMs), stage: stageOf(account) };
}

type Charging = Pick<Open, 'latestMs' | 'chargedMs' | 'charges' | 'uncharged'>;

const newCharges = (atMs: number): Charging => ({ latestMs: atMs, chargedMs: atMs, charges: [], uncharged: [] });

function chargedUntil(open: Open, account: Account, toMs: number): Open {
  if (toMs - open.chargedMs < BURST_MS) return toMs > open.latestMs ? { ...open, latestMs: toMs } : open;
  const uncharged = [...open.uncharged, { account, fromMs: open.chargedMs, toMs }];
  if (toMs - open.beganMs < NAMED_MS) return { ...open, ...newCharges(toMs), uncharged };
  const charges = uncharged.reduce((all, interval) => charged(all, interval, open.cause), open.charges);
  return { ...open, ...newCharges(toMs), charges };
}

function renamed<T extends Named>(account: Account, culprit: T): T {
  const parts = partsOf(account, culprit);
  const isRenamed = parts.length === culprit.disturbanceIds?.length && !parts.every((each) => names(culprit, each));
  return isRenamed ? withParts(culprit, parts) : culprit;
}

/** Ends the open outage where it stands, because nothing more will be observed of it. */
export function withoutOpenOutage(outages: Outages): Outages {
  const { open } = outages;
  const { ended, dropped } = open === undefined ? outages : withEnd(outages, open, undefined);
  return { ...NO_OUTAGES, ended, dropped };
}

function appended(outages: Outages, outage: Outage): Outages {
  const { ended, dropped = 0 } = outages;
  if (ended.length < KEPT_OUTAGES) return { ...outages, ended: [...ended, outage] };
  return { ...outages, ended: [...ended.slice(1), outage], dropped: dropped + 1 };
}

function withEnd(outages: Outages, open: Open, to: string | undefined): Outages {
  const { beganMs, latestMs: endedMs, from, cause, charges, takeovers, isSlow } = open;
  if (isSlow && endedMs - beganMs < LONG_MS) return { ...outages, open: undefined, closed: open };
  const outage = { beganMs, endedMs, from, to, cause, charges, takeovers };
  const next = { ...appended(outages, outage), open: undefined, closed: { ...open, gap: undefined } };
  const { gap } = open;
  const isEnd = gap !== undefined && to !== undefined && endedMs - gap.toMs <= MOMENT_MS;
  return isEnd ? withMeasured(next, outage, gap.fromMs, gap.toMs) : next;
}

/** `last` is the last outage that has ended. */
function withMeasured(outages: Outages, last: Outage, fromMs: number, toMs: number): Outages {
  const { ended } = outages;
  const measured = { fromMs: Math.max(Math.min(fromMs, last.beganMs), ended.at(-2)?.endedMs ?? -Infinity), toMs };
  return { ...outages, ended: ended.with(-1, { ...last, measured }) };
}

function causeFrom(faults: readonly Disturbance[], atMs: number, symptom?: string): Cause {
  const last = faults.at(-1);
  if (last === undefined) return { parts: [{ text: symptom ?? 'unknown' }], atMs, isSymptom: true };
  return withParts({ atMs: last.atMs, step: last.step }, faults);
}

/** The cause of a failover without the faults that were healed before the outage began, if anything remains. */
function unhealed(account: Account, cause: Cause | undefined, beganMs: number): Cause | undefined {
  if (cause?.disturbanceIds === undefined || cause.isSymptom) return cause;
  const faults = partsOf(account, cause).filter(({ endedMs = Infinity }) => endedMs >= beganMs);
  return faults.length === 0 ? undefined : withParts(cause, faults);
}

/** What the active NameNode shows of a fault that has left no event. */
function symptomOf(account: Account): string | undefined {
  const { active, timers } = account;
  const { isActive, isSuperseded, isInSafeMode, isKeptSafe } = factsOf(account, active);
  const end = inForce(account).find(({ role }) => role === active);
  if (!isActive) return end?.isEffect ? causeText(end) : `${active} left the active state`;
  if (isSuperseded) return `${active} lost the journal to a newer epoch`;
  if (isInSafeMode) return `${active} ${isKeptSafe ? 'was put in' : 'entered'} safe mode`;
  if (timers.some(({ role, timer }) => role === active && timer === 'journal-quorum'))
    return `${active} had no answer from a JournalNode majority`;
  const isChecked = timers.some(({ role, timer }) => role === activeZkfcOf(account) && timer === 'health-check');
  return isChecked ? `${active} stopped answering` : undefined;
}

function withBeginning(outages: Outages, from: string, stall: Stall, atMs: number): Outages & { readonly open: Open } {
  const { ended, closed } = outages;
  const { slowSinceMs, isWrite = false } = stall;
  const beganMs = Math.max(slowSinceMs ?? atMs, closed?.latestMs ?? -Infinity);
  // No write has shown that it recovered from a slow roll, and the next one is not reported until it is slow too.
  const apartMs = closed?.isSlow && !closed.isWrite ? SLOW_CALL_MS : MOMENT_MS;
  if (closed !== undefined && beganMs - closed.latestMs <= apartMs && !(closed.isWrite && isWrite))
    return { ...outages, open: closed, ended: ended.at(-1)?.beganMs === closed.beganMs ? ended.slice(0, -1) : ended };
  const start = { beganMs, from, cause: causeFrom([], beganMs), takeovers: [], ...newCharges(beganMs) };
  return { ...outages, open: { ...start, isSlow: slowSinceMs !== undefined, isWrite, isOfFailover: true } };
}

/** Takes over what the account has learnt: promotions, the cause, and new names of disturbances. */
function followed(open: Open, account: Account, stall: Stall | undefined, atMs: number): Open {
  const { last, running } = account;
  const earlier = open.takeovers.filter(({ promotedMs }) => promotedMs !== last?.promotedMs);
  const takeovers = last !== undefined && last.promotedMs >= open.beganMs ? [...earlier, last] : earlier;
  // The signals of one command arrive one by one.
  const isNew =
    takeovers.length === 0 && (atMs - open.beganMs <= SAME_COMMAND_MS || (open.isSlow && open.isOfFailover));
  const faults = isNew ? (stall?.reasons ?? []).filter(({ isEffect }) => !isEffect) : [];
  const isOfFailover = open.isOfFailover && faults.length === 0;
  const symptom = isNew && isOfFailover && stall !== undefined ? symptomOf(account) : undefined;
  const own = faults.length > 0 || symptom !== undefined ? causeFrom(faults, atMs, symptom) : open.cause;
  const inherited = isOfFailover ? unhealed(account, (takeovers[0] ?? running)?.cause, open.beganMs) : undefined;
  return {
    ...open,
    takeovers: takeovers.length > KEPT_TAKEOVERS ? takeovers.toSpliced(1, 1) : takeovers,
    cause: inherited ?? renamed(account, own),
    charges: open.charges.map((each) => renamed(account, each)),
    isOfFailover,
    isWrite: stall === undefined ? open.isWrite : stall.isWrite === true,
    isSlow: open.isSlow && (stall === undefined || stall.slowSinceMs !== undefined),
  };
}

/** Whether events show that no write can be durable. Hadoop then acknowledges a repeated mkdirs from memory. */
export function isFromMemory({ open }: Outages, account: Account, atMs: number, by = open?.from): boolean {
  if (open === undefined || open.isSlow || open.takeovers.length > 0) return false;
  const active = memberOf(account, open.from);
  if (active && since(account, open.beganMs).some((each) => each.fault && affectsPath(each, CLIENT, [active])))
    return false;
  // The first write of the next active can be dated before its promotion.
  return by === open.from && atMs - open.beganMs > IN_FLIGHT_MS;
}

/** Gives the last outage the final form of its failover, which ends with the first write. */
export function withServed(outages: Outages, { last }: Account): Outages {
  const outage = outages.ended.at(-1);
  if (last === undefined || outage?.takeovers.at(-1)?.promotedMs !== last.promotedMs) return outages;
  return { ...outages, ended: outages.ended.with(-1, { ...outage, takeovers: outage.takeovers.with(-1, last) }) };
}

/** Records that a writer had no acknowledgement from `fromMs` to `toMs`. */
export function withWriterGap(outages: Outages, account: Account, fromMs: number, toMs: number): Outages {
  const { ended, open } = outages;
  // The call that was slow has not kept the writer waiting.
  if (open?.isSlow && toMs - open.beganMs < LONG_MS)
    return { ...outages, open: { ...open, beganMs: toMs, ...newCharges(toMs) } };
  if (open !== undefined) {
    const isLongest = open.gap === undefined || toMs - fromMs > open.gap.toMs - open.gap.fromMs;
    return isLongest ? { ...outages, open: { ...open, gap: { fromMs, toMs } } } : outages;
  }
  const last = ended.at(-1);
  if (last?.endedMs !== undefined && last.measured === undefined && fromMs <= last.endedMs && last.endedMs <= toMs)
    return withMeasured(outages, last, fromMs, toMs);
  const active = memberOf(account, account.active);
  if (toMs - fromMs < LONG_MS || active === undefined) return outages;
  // The write can return only after the fault that held it up has ended.
  const present = slowersOf(account, active, inForce(account));
  const slowers = present.length > 0 ? present : slowersOf(account, active, since(account, fromMs));
  // Before its first write to a new active, the writer tries the other NameNodes, and may wait for a frozen one.
  const isFirst = account.last !== undefined && account.last.servedMs === undefined;
  if (isFirst && slowers.length === 0) return outages;
  const cause = causeFrom(slowers, fromMs);
  const outage = { beganMs: fromMs, endedMs: toMs, measured: { fromMs, toMs }, cause, charges: [], takeovers: [] };
  return appended(outages, { ...outage, from: active.id, to: active.id });
}
