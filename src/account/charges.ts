/** Charges the time of an outage to the faults that were awaited, from one entry to the next. */
import {
  culpritsOf,
  disablesAll,
  ensembleCulprits,
  isUnfitBy,
  needlessExpiryOf,
  reconnectionCulprits,
  startBlockersOf,
  undetectedBy,
} from './culprits.js';
import type { Phase } from './failover.js';
import { traced, type Origins } from './origins.js';
import type { Culprit, Outage, Share } from './outage.js';
import { progressOf } from './progress.js';
import { lockSilentSince, reasonsFor, SAME_COMMAND_MS } from './reach.js';
import { factsOf, memberOf, membersOf, partsOf, type Account, type Disturbance } from './state.js';
import { isPast } from './takeover.js';
import { blockingTimer } from './waits.js';
import { lacksJournal, stallOf } from './write-path.js';

/** A share, with the time at which it last grew. */
interface Charge extends Share {
  readonly untilMs: number;
}

export interface Charges {
  readonly shares: readonly Charge[];
  /** The time until which they have been made. */
  readonly chargedMs: number;
  /** The faults of the latest attempt. A ZKFC pauses after one that has failed. */
  readonly attempted: readonly Culprit[];
  /** The faults that have kept the active NameNode itself from serving. */
  readonly blockers: readonly string[];
}

export const newCharges = (chargedMs: number): Charges => ({ shares: [], chargedMs, attempted: [], blockers: [] });

/** The entry at `atMs` has turned `before` into `after`. */
export interface Step {
  readonly before: Account;
  readonly after: Account;
  readonly atMs: number;
  /** Nothing is charged after it. */
  readonly isLast: boolean;
}

/** Hadoop's defaults, for timeouts that no event has shown. */
const [SESSION_MS, HEALTH_MS, THREAD_DUMP_MS, FENCE_MS] = [10_000, 45_000, 20_000, 5000];
/** The times of two runs without a fault differ by this much. */
const SLACK_MS = 500;

/** How long a ZKFC needs to give up on a NameNode that does not answer. */
const detectMsOf = ({ timeouts }: Account): number =>
  (timeouts?.healthTimeoutMs ?? HEALTH_MS) + (timeouts?.threadDumpTimeoutMs ?? THREAD_DUMP_MS);

const without = (culprits: readonly Culprit[], others: readonly Culprit[]): readonly Culprit[] =>
  culprits.filter(({ text }) => others.every((each) => each.text !== text));

export function charged<T extends Outage & Charges>(outage: T, origins: Origins, step: Step): T {
  const { before: account, atMs } = step;
  const ms = atMs - outage.chargedMs;
  const progress = progressOf(account);
  const phase: Phase | undefined = progress?.phase ?? (outage.takeovers.length > 0 ? 'serve' : undefined);
  // Once the first fault is over, the outage lasts only because of what else has happened to the old active.
  const isCauseOver = outage.takeovers.length === 0 && partsOf(account, outage.cause).some(({ endedMs }) => endedMs);
  const reasons = stallOf(account)?.reasons ?? [];
  const own = isCauseOver
    ? [...reasons.filter(({ kind }) => kind === 'down'), ...needlessExpiryOf(account, detectMsOf(account))]
    : [];
  const blockers = [...new Set([...outage.blockers, ...reasons.map(({ text }) => text)])];
  const found = [...culpritsOf(account, progress, reasons), ...own];
  const direct = decisive(account, traced(origins, found));
  // A role whose loss has only caused an abort need not start again.
  const faults = found.filter(({ text }) => direct.some((each) => each.text === text));
  const current = [...direct, ...without(traced(origins, startBlockersOf(account, faults)), direct)];
  const isRetrying = account.lock === undefined && account.timers.some(({ timer }) => timer === 'rejoin-election');
  const awaited = isRetrying ? [...current, ...without(outage.attempted, current)] : current;
  const sharesOf = (culprits: readonly Culprit[], ms: number): readonly Charge[] =>
    ms > 0 ? culprits.map((each) => ({ ...each, phase, ms, untilMs: atMs })) : [];
  const late = overdueOf(step, outage).flatMap(([some, overdueMs]) =>
    sharesOf(without(traced(origins, some), current), overdueMs),
  );
  const all = [...sharesOf(awaited, ms), ...late, ...wastedShares(step)].reduce(withShare, outage.shares);
  const shares = withoutSafeMode(withoutCovered(withPhaseRevised(all, step), awaited, step), step);
  return {
    ...outage,
    shares: outage.takeovers.length === 0 ? withoutFencing(shares, blockers, step) : shares,
    blockers,
    chargedMs: Math.max(atMs, outage.chargedMs),
    attempted: ms > 0 && !isRetrying ? current : outage.attempted,
  };
}

/**
 * Nothing else makes a difference while the journal is awaited and no NameNode could write to it, or while the lock is
 * free and one fault disables every candidate.
 */
function decisive(account: Account, culprits: readonly Culprit[]): readonly Culprit[] {
  const faults = culprits.flatMap((each) => partsOf(account, each)).filter(({ endedMs }) => endedMs === undefined);
  const journal = reasonsFor(faults, (some) => isJournalLost(account, some));
  const total = journal.length > 0 || account.lock ? journal : faults.filter((each) => disablesAll(account, each));
  return total.length === 0 ? culprits : culprits.filter(({ text }) => total.some((each) => each.text === text));
}

const isJournalLost = (account: Account, some: readonly Disturbance[]): boolean =>
  membersOf(account, 'namenode').every((each) => lacksJournal(account, each, some));

/** If the old active has returned, the failover would still have had to fence it. That much delay cost nothing. */
function withoutFencing(
  shares: readonly Charge[],
  blockers: readonly string[],
  { before, after, isLast }: Step,
): readonly Charge[] {
  const { running } = before;
  if (!isLast || before === after || after.last !== before.last || isPast(running, 'elect')) return shares;
  return shares.map((each) =>
    blockers.includes(each.text) || each.phase === undefined ? each : { ...each, ms: Math.max(0, each.ms - FENCE_MS) },
  );
}

/** The extension of safe mode runs beside a failover. If it outlasts the promotion, no delay since its start counts. */
function withoutSafeMode(shares: readonly Charge[], { before, after }: Step): readonly Charge[] {
  const extension = after.timers.find(({ role, timer }) => role === after.active && timer === 'safe-mode');
  if (extension === undefined || after.last?.promotedMs === before.last?.promotedMs) return shares;
  return shares.flatMap((each) => {
    const ms = each.ms - Math.max(0, each.untilMs - extension.startedMs);
    return ms > 0 ? { ...each, ms } : [];
  });
}

/** If the release of the lock was only requested, and the request was lost, the wait since then was for its expiry. */
function withPhaseRevised(shares: readonly Charge[], { before, after }: Step): readonly Charge[] {
  const isRevised =
    before.unconfirmed !== undefined &&
    after.running !== undefined &&
    after.running.release !== before.running?.release;
  if (!isRevised) return shares;
  const revised = shares.map((each): Charge => (each.phase === 'elect' ? { ...each, phase: 'expire' } : each));
  return revised.reduce(withShare, []);
}

function withShare(shares: readonly Charge[], added: Charge): readonly Charge[] {
  const same = shares.find(({ text, phase }) => text === added.text && phase === added.phase);
  if (same === undefined) return [...shares, added];
  return shares.map((each) => (each === same ? { ...added, ms: same.ms + added.ms } : each));
}

/** A fault that ends a promotion also costs the time that the attempt had taken until then. */
function wastedShares({ before, after }: Step): readonly Charge[] {
  const known = before.running?.failedPromotions;
  const failed = after.running?.failedPromotions.find((each) => known?.includes(each) === false);
  if (failed === undefined) return [];
  const { phase, candidates, fromMs } = failed;
  const sinceMs = known?.find((each) => each.phase === phase)?.toMs ?? fromMs;
  const endsAttemptOf = (id: string, { role, atMs }: Disturbance): boolean => {
    const zkfc = memberOf(before, id)?.zkfc;
    const { lockLostMs = -Infinity } = factsOf(before, zkfc);
    const wasOver = lockLostMs > sinceMs && atMs > lockLostMs + SAME_COMMAND_MS;
    return role !== undefined && [id, zkfc].includes(role) && atMs > sinceMs && !wasOver;
  };
  const loss = before.disturbances.find((each) => !each.isEffect && candidates.some((id) => endsAttemptOf(id, each)));
  return loss === undefined
    ? []
    : [{ text: loss.text, disturbanceIds: loss.disturbanceIds, phase, ms: loss.atMs - sinceMs, untilMs: loss.atMs }];
}

/** The faults that have made a wait outlast its timeout, and by how much. */
function overdueOf(
  { before, after, atMs, isLast }: Step,
  { beganMs, chargedMs }: Outage & Charges,
): readonly (readonly [readonly Disturbance[], number])[] {
  const { lock, timeouts } = before;
  const detectedMs = beganMs + detectMsOf(before);
  const silentMs = lockSilentSince(before);
  if (lock === undefined || silentMs === undefined)
    return atMs > detectedMs ? [[reconnectionCulprits(before), atMs - Math.max(chargedMs, detectedMs)]] : [];
  // A session's timeout may be known only from its expiry.
  if (!isLast && after.lock?.zkfc === lock.zkfc) return [];
  const sessionMs = lock.expiry ? lock.expiry.toMs - lock.expiry.fromMs : (timeouts?.sessionTimeoutMs ?? SESSION_MS);
  return [
    // Only a working leader expires a session, and a new one starts the timeout again.
    [ensembleCulprits(before, silentMs), atMs - Math.max(beganMs, silentMs + sessionMs)],
    [undetectedBy(before), Math.min(atMs, silentMs + sessionMs) - detectedMs],
  ];
}

/**
 * Without an earlier delay, a failover that waited for a repair would have begun that wait sooner and ended no sooner.
 * That does not hold if the wait would have timed out, or if the failover would have been over before the fault began.
 */
function withoutCovered(shares: readonly Charge[], awaited: readonly Culprit[], step: Step): readonly Charge[] {
  const { before, after, atMs } = step;
  if (before.disturbances === after.disturbances) return shares;
  const faults = awaited.flatMap((each) => partsOf(before, each));
  const repaired = faults.find((each) => each.endedMs === undefined && partsOf(after, each)[0]?.endedMs !== undefined);
  if (repaired === undefined) return shares;
  const totalOf = (text: string): number => shares.reduce((sum, each) => sum + (each.text === text ? each.ms : 0), 0);
  const { startedMs = 0, timeoutMs = 0 } = blockingTimer(before) ?? {};
  const isFinal = isJournalLost(before, faults);
  const hasLimit = timeoutMs > 0 && !isFinal && before.running?.setback?.step !== 'fencing';
  const leftMs = hasLimit ? startedMs + timeoutMs - atMs : Infinity;
  const waitBeganMs = atMs - shares.reduce((ms, each) => (each.text === repaired.text ? each.ms : ms), 0);
  const isCovered = (share: Charge): boolean =>
    awaited.every(({ text }) => text !== share.text) &&
    totalOf(share.text) <= leftMs &&
    repaired.atMs <= waitBeganMs - totalOf(share.text) + SLACK_MS &&
    // A NameNode that this fault has disabled might not have needed the repair.
    (isFinal || !isUnfitBy(before, partsOf(before, share)));
  return shares.filter((each) => !isCovered(each));
}
