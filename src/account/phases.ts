/** The steps of a failover: what begins it, what ends each phase, and what ends it. */
import { methodText } from '../base/event-text.js';
import { SESSION_TIMEOUT } from '../base/timer-keys.js';
import { causeOf, threatOf, type Symptom } from './cause.js';
import type { FencingRun, Phase } from './failover.js';
import { withSpan } from './ledger.js';
import { lockSilentSince, quorumOf } from './reach.js';
import { activeZkfcOf, factsOf, withFacts, withRunning, type Account } from './state.js';
import { endPhase, isPast, newTakeover, type Cause, type Setback, type Takeover } from './takeover.js';
import { book } from './waits.js';

/** A takeover that began with `cause`, with the waits since then. */
export function takeoverFrom(account: Account, cause: Cause): Takeover {
  const takeover = newTakeover(account.active, cause, Math.max(cause.atMs, account.settledMs));
  return { ...takeover, ledger: account.spans.reduce(withSpan, takeover.ledger) };
}

export function begin(account: Account, symptom: Symptom): Account {
  return account.running === undefined
    ? { ...account, running: takeoverFrom(account, causeOf(account, symptom)) }
    : account;
}

const ended = (account: Account, phase: Phase, atMs: number): Account =>
  withRunning(account, (running) => endPhase(running, phase, atMs));

/** A ZKFC gave up the lock. That ends detection only if it can still tell ZooKeeper. */
export function lockGivenUp(account: Account, zkfc: string, atMs: number): Account {
  if (zkfc !== activeZkfcOf(account)) return account;
  const next = begin(account, { of: 'request', text: `${zkfc} lost the lock`, atMs });
  return lockSilentSince(account) === undefined ? ended(next, 'detect', atMs) : next;
}

export interface SessionEnd {
  readonly role: string;
  readonly wallMs: number;
  /** Absent if the source has established that it is the lock's session. */
  readonly session?: bigint;
  readonly timeoutMs?: number;
  readonly tickMs?: number;
}

export function sessionEnded(account: Account, end: SessionEnd, how: 'expired' | 'closed'): Account {
  const { lock } = account;
  if (lock === undefined || !endsLock(account, end, how)) return account;
  const { wallMs: atMs, timeoutMs, tickMs = 0 } = end;
  const text = `the ZooKeeper session of ${lock.zkfc} ${how === 'expired' ? 'expired' : 'was closed'}`;
  let next = begin(account, { of: how === 'expired' ? 'session' : 'request', text, atMs });
  if (timeoutMs !== undefined) {
    const expired = { key: SESSION_TIMEOUT, valueMs: timeoutMs };
    next = book(next, { fromMs: atMs - timeoutMs - tickMs, toMs: atMs, text, expired });
  }
  return withRunning({ ...next, lock: undefined, unlockedMs: atMs }, (running) =>
    isPast(running, 'expire') ? running : { ...endPhase(running, 'expire', atMs), release: how },
  );
}

function endsLock(account: Account, { role, session }: SessionEnd, how: 'expired' | 'closed'): boolean {
  if (session === undefined) return true;
  // A leader that has lost its followers still expires sessions, but cannot commit that.
  const canCommit = (): boolean => role === (account.leader ?? role) && quorumOf(account).some(({ id }) => id === role);
  if (account.lock?.session !== undefined) return session === account.lock.session && (how === 'closed' || canCommit());
  // Older recordings do not name the lock's session.
  return how === 'closed' ? isPast(account.running, 'detect') : lockSilentSince(account) !== undefined && canCommit();
}

export function lockCreated(account: Account, zkfc: string, session: bigint | undefined, atMs: number): Account {
  const to = account.members.find((member) => member.zkfc === zkfc)?.id;
  let next = begin(account, { of: 'request', text: `${zkfc} acquired the lock`, atMs });
  // Another server can report the end of the old session after the watch has already fired.
  if (account.lock?.session !== undefined) next = ended(next, 'expire', atMs);
  const { joinedMs = -Infinity } = factsOf(account, zkfc);
  const fromMs = account.unlockedMs ?? atMs;
  if (joinedMs > fromMs) next = book(next, { fromMs, toMs: joinedMs, text: `${zkfc} had not joined the election` });
  return withRunning({ ...next, lock: { zkfc, session }, unlockedMs: undefined }, (running) => ({
    ...endPhase(running, 'elect', atMs),
    to,
  }));
}

export function fencingRan(account: Account, run: Pick<FencingRun, 'by' | 'target' | 'method' | 'succeeded'>): Account {
  const { by, target, succeeded } = run;
  const method = methodText(run.method);
  const timedOut = !succeeded && factsOf(account, by).hasTimedOut === true;
  return withRunning(withFacts(account, by, { hasTimedOut: false }), (running) => {
    const same = running.fencing.find(
      (each) =>
        each.by === by &&
        each.target === target &&
        each.method === method &&
        each.succeeded === succeeded &&
        each.timedOut === timedOut,
    );
    const counted = { by, target, method, succeeded, timedOut, count: (same?.count ?? 0) + 1 };
    return { ...running, fencing: [...running.fencing.filter((each) => each !== same), counted] };
  });
}

export function attemptFailed(account: Account, failure: Omit<Setback, 'count'>): Account {
  return withRunning(account, (running) => {
    const count = running.setback?.step === failure.step ? running.setback.count + 1 : 1;
    return { ...running, setback: { ...failure, count } };
  });
}

export function activationRequested(account: Account, zkfc: string, atMs: number): Account {
  const to = account.members.find((member) => member.zkfc === zkfc)?.id;
  return withRunning(account, (running) => ({
    ...endPhase(running, 'fence', atMs),
    to,
    setback: running.setback?.step === 'fencing' ? undefined : running.setback,
  }));
}

const promotionOf = (nameNode: string, atMs: number): Symptom => ({
  of: 'request',
  text: `${nameNode} was promoted`,
  atMs,
});

export function recovered(account: Account, to: string, atMs: number): Account {
  return withRunning(begin(account, promotionOf(to, atMs)), (running) => ({
    ...endPhase(running, 'recover', atMs),
    to,
  }));
}

export function promoted(account: Account, to: string, atMs: number): Account {
  if (factsOf(account, to).isActive) return account;
  const running = account.running ?? takeoverFrom(account, causeOf(account, promotionOf(to, atMs)));
  const last = { ...endPhase(running, 'catchUp', atMs), to, promotedMs: atMs, setback: undefined };
  return { ...settled(withFacts(account, to, { isActive: true }), atMs), active: to, last };
}

export function demoted(account: Account, nameNode: string, atMs: number): Account {
  const next = withFacts(account, nameNode, { isActive: false });
  return nameNode === account.active
    ? begin(next, { of: 'request', text: `${nameNode} left the active state`, atMs })
    : next;
}

/** Drops the failover if the old active never stopped being active and its ZKFC has the lock again. */
export function checkRestored(account: Account, atMs: number): Account {
  const { running, active, lock } = account;
  if (running === undefined || running.to !== active || !factsOf(account, active).isActive) return account;
  return lock !== undefined && lock.orphanedMs === undefined && threatOf(account) === undefined
    ? settled(account, atMs)
    : account;
}

function settled(account: Account, atMs: number): Account {
  const injection = account.injection && { ...account.injection, isSeen: true };
  return { ...account, running: undefined, spans: [], settledMs: atMs, injection };
}
