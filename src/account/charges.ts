/** Charges the time of an outage to the faults that were awaited, from one entry to the next. */
import {
  culpritsOf,
  ensembleCulprits,
  isUnfitBy,
  reconnectionCulprits,
  startBlockersOf,
  undetectedBy,
} from './culprits.js';
import type { Phase } from './failover.js';
import { traced, type Origins } from './origins.js';
import type { Culprit, Outage, Share } from './outage.js';
import { progressOf } from './progress.js';
import { lockSilentSince, reasonsFor } from './reach.js';
import { membersOf, partsOf, type Account, type Disturbance } from './state.js';
import { isPast } from './takeover.js';
import { blockingTimer } from './waits.js';
import { lacksJournal, stallOf } from './write-path.js';

export interface Charges {
  readonly shares: readonly Share[];
  /** The time until which they have been made. */
  readonly chargedMs: number;
  /** The faults of the latest attempt. A ZKFC pauses after one that has failed. */
  readonly attempted: readonly Culprit[];
}

export const newCharges = (chargedMs: number): Charges => ({ shares: [], chargedMs, attempted: [] });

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

export function charged<T extends Outage & Charges>(outage: T, origins: Origins, step: Step): T {
  const { before: account, atMs } = step;
  const ms = atMs - outage.chargedMs;
  const progress = progressOf(account);
  const phase: Phase | undefined = progress?.phase ?? (outage.takeovers.length > 0 ? 'serve' : undefined);
  const direct = decisive(account, traced(origins, culpritsOf(account, progress)));
  const faults = direct.flatMap((each) => partsOf(account, each));
  const further = traced(origins, startBlockersOf(account, faults));
  const current = [...direct, ...further.filter(({ text }) => direct.every((each) => each.text !== text))];
  const isOther = ({ text }: Culprit): boolean => current.every((each) => each.text !== text);
  const isRetrying = account.lock === undefined && account.timers.some(({ timer }) => timer === 'rejoin-election');
  const awaited = isRetrying ? [...current, ...outage.attempted.filter(isOther)] : current;
  const late = overdueOf(step, outage.beganMs).flatMap(([some, overdueMs]) =>
    traced(origins, some)
      .filter(isOther)
      .map((each) => ({ ...each, phase, ms: overdueMs })),
  );
  const blockedMs = atMs - Math.max(outage.chargedMs, outage.beganMs + detectMsOf(account));
  const blockers = blockedMs > 0 ? traced(origins, reconnectionCulprits(account)).filter(isOther) : [];
  const shares = [
    ...blockers.map((each) => ({ ...each, phase, ms: blockedMs })),
    ...(ms > 0 ? awaited : []).map((each) => ({ ...each, phase, ms })),
    ...late,
  ].reduce(withShare, outage.shares);
  return {
    ...outage,
    shares: withoutFencing(withoutCovered(withPhaseRevised(shares, step), awaited, step), step),
    chargedMs: Math.max(atMs, outage.chargedMs),
    attempted: ms > 0 && !isRetrying ? current : outage.attempted,
  };
}

/** While the journal is awaited and no NameNode could write to it, nothing else makes a difference. */
function decisive(account: Account, culprits: readonly Culprit[]): readonly Culprit[] {
  const faults = culprits.flatMap((each) => partsOf(account, each)).filter(({ endedMs }) => endedMs === undefined);
  const journal = reasonsFor(faults, (some) => isJournalLost(account, some));
  return journal.length === 0 ? culprits : culprits.filter(({ text }) => journal.some((each) => each.text === text));
}

const isJournalLost = (account: Account, some: readonly Disturbance[]): boolean =>
  membersOf(account, 'namenode').every((each) => lacksJournal(account, each, some));

/** If the old active has returned, the failover would still have had to fence it. That much delay cost nothing. */
function withoutFencing(shares: readonly Share[], { before, after, isLast }: Step): readonly Share[] {
  const { running } = before;
  if (!isLast || before === after || after.last !== before.last || isPast(running, 'elect')) return shares;
  const own = stallOf(before)?.reasons.map(({ text }) => text) ?? [];
  return shares.map((each) =>
    own.includes(each.text) || each.phase === undefined ? each : { ...each, ms: Math.max(0, each.ms - FENCE_MS) },
  );
}

/** If the release of the lock was only requested, and the request was lost, the wait since then was for its expiry. */
function withPhaseRevised(shares: readonly Share[], { before, after }: Step): readonly Share[] {
  const isRevised =
    before.unconfirmed !== undefined &&
    after.running !== undefined &&
    after.running.release !== before.running?.release;
  if (!isRevised) return shares;
  const revised = shares.map((each): Share => (each.phase === 'elect' ? { ...each, phase: 'expire' } : each));
  return revised.reduce(withShare, []);
}

function withShare(shares: readonly Share[], added: Share): readonly Share[] {
  const same = shares.find(({ text, phase }) => text === added.text && phase === added.phase);
  if (same === undefined) return [...shares, added];
  return shares.map((each) => (each === same ? { ...added, ms: same.ms + added.ms } : each));
}

/**
 * Once the wait for a silent session is over: the faults that made it longer than it had to be, and by how much. Only a
 * working leader expires a session, and a new one starts the timeout again. A working ZKFC might have left sooner.
 */
function overdueOf(
  { before, after, atMs, isLast }: Step,
  beganMs: number,
): readonly (readonly [readonly Disturbance[], number])[] {
  const { lock, timeouts } = before;
  const silentMs = lockSilentSince(before);
  if (lock === undefined || silentMs === undefined || (!isLast && after.lock?.zkfc === lock.zkfc)) return [];
  const sessionMs = lock.expiry ? lock.expiry.toMs - lock.expiry.fromMs : (timeouts?.sessionTimeoutMs ?? SESSION_MS);
  const waits = [
    [ensembleCulprits(before, silentMs), atMs - Math.max(beganMs, silentMs + sessionMs)],
    [undetectedBy(before), Math.min(atMs, silentMs + sessionMs) - beganMs - detectMsOf(before)],
  ] as const;
  return waits.filter(([, ms]) => ms > 0);
}

/**
 * Without an earlier delay, a failover that waited for a repair would have begun that wait sooner and ended no sooner.
 * That does not hold if the wait would have timed out, or if the failover would have been over before the fault began.
 */
function withoutCovered(shares: readonly Share[], awaited: readonly Culprit[], step: Step): readonly Share[] {
  const { before, after, atMs } = step;
  if (before.disturbances === after.disturbances) return shares;
  const faults = awaited.flatMap((each) => partsOf(before, each));
  const repaired = faults.find((each) => each.endedMs === undefined && partsOf(after, each)[0]?.endedMs !== undefined);
  if (repaired === undefined) return shares;
  const totalOf = (text: string): number => shares.reduce((sum, each) => sum + (each.text === text ? each.ms : 0), 0);
  const { startedMs = 0, timeoutMs = 0 } = blockingTimer(before) ?? {};
  const isFinal = isJournalLost(before, faults);
  const hasLimit = timeoutMs > 0 && !isFinal && after.repairWaits === before.repairWaits;
  const leftMs = hasLimit ? startedMs + timeoutMs - atMs : Infinity;
  const waitBeganMs = atMs - shares.reduce((ms, each) => (each.text === repaired.text ? each.ms : ms), 0);
  const isCovered = (share: Share): boolean =>
    awaited.every(({ text }) => text !== share.text) &&
    totalOf(share.text) <= leftMs &&
    repaired.atMs <= waitBeganMs - totalOf(share.text) + SLACK_MS &&
    // A NameNode that this fault has disabled might not have needed the repair.
    (isFinal || !isUnfitBy(before, partsOf(before, share)));
  return shares.filter((each) => !isCovered(each));
}
