/** The steps of a failover: what begins it, what ends each phase, and what ends it. */
import { methodText } from '../base/event-text.js';
import { SESSION_TIMEOUT } from '../base/timer-keys.js';
import { causeOf, threatOf } from './cause.js';
import type { FencingRun } from './failover.js';
import { withSpan } from './ledger.js';
import { inForce, isHalted } from './reach.js';
import {
  activeZkfcOf,
  factsOf,
  memberOf,
  membersOf,
  monitoredBy,
  withFacts,
  withRunning,
  type Account,
  type Lock,
} from './state.js';
import {
  endPhase,
  isPast,
  newTakeover,
  withStart,
  type Cause,
  type Setback,
  type Symptom,
  type Takeover,
} from './takeover.js';
import { book } from './waits.js';
import { fails, faultModelOf, lockSilentSince } from './world.js';

/** A takeover that began with `cause`, with the waits since then. */
export function takeoverFrom(account: Account, cause: Cause): Takeover {
  const takeover = newTakeover(account.active, cause, Math.max(cause.effectMs ?? cause.atMs, account.settledMs));
  return { ...takeover, ledger: account.spans.reduce(withSpan, takeover.ledger) };
}

type SymptomKind = Symptom['of'] | NonNullable<Symptom['handover']>;

/** The symptoms that each kind can produce at once. */
const EFFECTS: Partial<Record<SymptomKind, readonly SymptomKind[]>> = {
  abort: ['health', 'request', 'lock'],
  health: ['request'],
  request: ['lock'],
  cede: ['demotion'],
  demotion: ['lock'],
  close: ['acquisition'],
};

/** Within one millisecond, the order of two processes' events is arbitrary, so a symptom can follow its own effect. */
function followsItsEffect({ cause: { guessedFrom: first } }: Takeover, { of, handover, atMs }: Symptom): boolean {
  const effects = EFFECTS[handover ?? of] ?? [];
  return (
    first !== undefined &&
    atMs <= first.atMs + (first.leadMs ?? 0) &&
    effects.some((it) => it === first.of || it === first.handover)
  );
}

export function begin(account: Account, symptom: Symptom): Account {
  const { running } = account;
  const start = (): Takeover => takeoverFrom(account, causeOf(account, symptom));
  if (running === undefined) return { ...account, running: start() };
  return followsItsEffect(running, symptom) ? { ...account, running: withStart(running, start()) } : account;
}

/** A ZKFC that has lost its lock also makes this request, but then the failover has already begun. */
export function standbyRequested(account: Account, atMs: number): Account {
  const { running, lock } = account;
  const request: Symptom = { of: 'request', handover: 'cede', text: 'graceful failover', atMs };
  const isGraceful = threatOf(account) === undefined;
  const begun = (symptom: Symptom, graceful: boolean): Account =>
    withRunning(begin(account, symptom), (each) => ({ ...each, graceful }));
  if (running !== undefined)
    return running.phases.length === 0 && followsItsEffect(running, request) ? begun(request, isGraceful) : account;
  if (lock?.orphanedMs !== undefined && lock.zkfc === activeZkfcOf(account))
    return begin(account, { of: 'lock', text: `${lock.zkfc} lost the lock`, atMs });
  const isForced = lock !== undefined && lock.zkfc !== activeZkfcOf(account);
  return isForced
    ? begun({ ...request, text: `${account.active} was promoted without the lock` }, false)
    : begun(request, isGraceful);
}

/** `target` is the NameNode's id in the configuration, which lacks the prefix of a role in a federated lab. */
export function fencingStarted(account: Account, target: string): Account {
  const id = membersOf(account, 'namenode').find(({ nameNodeId }) => nameNodeId === target)?.id ?? target;
  const isTargetDown = inForce(account).some(({ kind, role }) => kind === 'down' && role === id);
  return withRunning(account, (running) => ({ ...running, graceful: false, isTargetDown }));
}

/** A ZKFC gave up the lock. That ends detection only if it can still tell ZooKeeper. */
export function lockGivenUp(account: Account, zkfc: string, atMs: number): Account {
  if (zkfc !== activeZkfcOf(account)) return account;
  const { hasFailedCheck = false } = factsOf(account, zkfc);
  const isForced = account.lock !== undefined && account.lock.zkfc !== zkfc;
  const next = begin(
    account,
    isForced
      ? { of: 'request', text: `${account.active} was promoted without the lock`, atMs }
      : { of: hasFailedCheck ? 'health' : 'session', text: `${zkfc} lost the lock`, atMs },
  );
  if (lockSilentSince(account) !== undefined || isPast(next.running, 'detect')) return next;
  return withRunning(next, (running) => ({ ...endPhase(running, 'detect', atMs), leftHealthy: !hasFailedCheck }));
}

/** ZooKeeper refuses a session as soon as it is closing, which can be this long before the commit. */
const CLOSING_MS = 50;

/** The event also names the lock's session, which a probe may have failed to read. */
export function lockLost(account: Account, zkfc: string, session: bigint, atMs: number): Account {
  const { lock, unlockedMs } = account;
  if (zkfc !== activeZkfcOf(account)) return account;
  const symptom: Symptom = { of: lock?.expiry ? 'session' : 'lock', text: `${zkfc} lost the lock`, atMs };
  const isClosing = symptom.of === 'lock' && factsOf(account, zkfc).refusedSession === session;
  const begun = begin(account, isClosing ? { ...symptom, leadMs: CLOSING_MS } : symptom);
  // If a repeated promotion fails, the ZKFC closes its session before it reports that it has left the election.
  const isGivenUp =
    factsOf(account, zkfc).hasFailedCheck && !lock?.expiry && account.running?.setback?.step === 'promotion';
  const next = isGivenUp ? lockGivenUp(begun, zkfc, atMs) : begun;
  const isUnknown = lock?.session === undefined && unlockedMs === undefined && !isPast(next.running, 'expire');
  return isUnknown ? { ...next, lock: { zkfc, session } } : next;
}

/** A ZKFC that connects with a new session has abandoned the lock of its old one. */
export function sessionConnected(account: Account, zkfc: string, session: bigint | undefined, atMs: number): Account {
  const { lock } = account;
  if (lock === undefined) return account;
  if (session === lock.session) return { ...account, lock: { ...lock, expiry: undefined } };
  const isAbandoned = zkfc === lock.zkfc && session !== undefined && lock.session !== undefined;
  return isAbandoned ? { ...account, lock: { orphanedMs: atMs, ...lock } } : account;
}

export interface SessionEnd {
  readonly role: string;
  readonly wallMs: number;
  /** Absent if the source has established that it is the lock's session. */
  readonly session?: bigint;
  readonly timeoutMs?: number;
  readonly tickMs?: number;
}

export function sessionExpired(
  account: Account,
  { role, wallMs, session, timeoutMs, tickMs = 0 }: SessionEnd,
): Account {
  const { lock, leader = role } = account;
  if (lock === undefined || role !== leader || !ownsLock(lock, session, lockSilentSince(account) !== undefined))
    return account;
  // Logs and older recordings show neither the timeout nor the commit.
  if (timeoutMs === undefined) return lockReleased(account, lock, wallMs, true);
  const expired = { key: SESSION_TIMEOUT, valueMs: timeoutMs };
  const expiry = { fromMs: wallMs - timeoutMs - tickMs, toMs: wallMs, text: SESSION_TIMEOUT, expired };
  return { ...account, lock: { ...lock, session, expiry } };
}

export function sessionEnded(account: Account, { wallMs, session }: SessionEnd): Account {
  const { lock, running } = account;
  // The new lock was reported first.
  if (running !== undefined && session !== undefined && session === lock?.former?.session)
    return begin(account, { ...releaseOf(lock.former.zkfc, false, wallMs), handover: 'close' });
  return lock && ownsLock(lock, session, isPast(running, 'detect')) ? lockReleased(account, lock, wallMs) : account;
}

/** Older recordings do not name the lock's session. There, it is the first that ends while that `isExpected`. */
function ownsLock(lock: Lock, session: bigint | undefined, isExpected: boolean): boolean {
  return session === undefined || (lock.session === undefined ? isExpected : lock.session === session);
}

const releaseOf = (zkfc: string, hasExpired: boolean, atMs: number): Symptom => ({
  of: hasExpired ? 'session' : 'request',
  text: `the ZooKeeper session of ${zkfc} ${hasExpired ? 'expired' : 'was closed'}`,
  atMs,
});

function lockReleased(
  account: Account,
  { zkfc, expiry }: Lock,
  atMs: number,
  hasExpired: boolean = expiry !== undefined,
): Account {
  const stoppedZkfc = hasExpired ? avoidableWait(account, atMs) : undefined;
  const begun = begin(account, releaseOf(zkfc, hasExpired, atMs));
  const next = { ...(expiry === undefined ? begun : book(begun, expiry)), lock: undefined, unlockedMs: atMs };
  return withRunning(next, (running) =>
    isPast(running, 'expire')
      ? running
      : { ...endPhase(running, 'expire', atMs), release: hasExpired ? 'expired' : 'closed', stoppedZkfc },
  );
}

/** The wait for a stopped ZKFC's session, if a failover to an undisturbed standby would have avoided it. */
function avoidableWait(account: Account, atMs: number): Takeover['stoppedZkfc'] {
  const { lock, running, disturbances } = account;
  if (!lock?.isStopped || running?.vacantMs === undefined || lock.zkfc !== activeZkfcOf(account)) return undefined;
  const since = disturbances.filter(({ endedMs = Infinity }) => endedMs > running.beganMs);
  const hadStandby = membersOf(account, 'namenode').some(
    ({ id, zkfc }) => !factsOf(account, id).isObserver && !isHalted(since, id) && !isHalted(since, zkfc),
  );
  const waitedMs = Math.round(atMs - Math.max(running.vacantMs, lock.orphanedMs ?? 0, lock.expiry?.fromMs ?? 0));
  return hadStandby && waitedMs > 0 ? { id: lock.zkfc, waitedMs } : undefined;
}

export function lockCreated(account: Account, zkfc: string, session: bigint | undefined, atMs: number): Account {
  const to = monitoredBy(account, zkfc);
  let next = begin(account, { of: 'session', handover: 'acquisition', text: `${zkfc} acquired the lock`, atMs });
  // A live lab can deliver the end of the old session after its consequence.
  if (account.lock?.session !== undefined) next = lockReleased(next, account.lock, atMs);
  const { joinedMs = -Infinity } = factsOf(account, zkfc);
  const fromMs = account.unlockedMs ?? atMs;
  if (joinedMs > fromMs) next = book(next, { fromMs, toMs: joinedMs, text: `${zkfc} had not joined the election` });
  const former =
    account.lock && !account.lock.expiry ? { zkfc: account.lock.zkfc, session: account.lock.session } : undefined;
  return withRunning({ ...next, lock: { zkfc, session, former }, unlockedMs: undefined }, (running) => ({
    ...endPhase(withAbandoned(running), 'elect', atMs),
    to,
  }));
}

/** The lock has been taken again. An attempt that could not fence has not come to a promotion. */
function withAbandoned(running: Takeover): Takeover {
  const { to, abandoned = [], setback } = running;
  if (to === undefined || !isPast(running, 'elect') || (setback?.step === 'fencing' && !isPast(running, 'fence')))
    return running;
  return { ...running, abandoned: [...new Set([...abandoned, to])] };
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
  const to = monitoredBy(account, zkfc);
  // After a reconnection, the old ZKFC repeats this request under the lock that it never lost.
  const isRepeat = zkfc === activeZkfcOf(account) && zkfc === account.lock?.zkfc && !isPast(account.running, 'elect');
  // A late request of its earlier attempt can have promoted the NameNode while the ZKFC was still fencing.
  const hasFenced = account.running?.fencing.some(({ by }) => by === zkfc);
  return withRunning(account, (running) => ({
    ...(isRepeat && !hasFenced ? running : endPhase(running, 'fence', atMs)),
    to,
    breadcrumb: to,
    setback: running.setback?.step === 'fencing' ? undefined : running.setback,
  }));
}

const MANUAL_WAIT = 'waiting for a manual transition';

const promotionOf = (nameNode: string, atMs: number): Symptom => ({
  of: 'request',
  text: `${nameNode} was promoted`,
  atMs,
});

/** The time until a forced promotion belongs to the step that did not complete, and not to the recovery. */
export function promotionForced(account: Account, atMs: number): Account {
  const span = { fromMs: account.running?.ledger.beganMs ?? atMs, toMs: atMs, text: MANUAL_WAIT };
  return withRunning(book(account, span), (running) =>
    endPhase(running, isPast(running, 'elect') ? 'fence' : 'elect', atMs),
  );
}

/** Without ZKFCs, nothing happens until an operator requests the transition. */
export function promotionStarted(account: Account, to: string, atMs: number): Account {
  if (account.isAutomatic || account.running === undefined || account.running.to !== undefined) return account;
  const span = { fromMs: account.running.beganMs, toMs: atMs, text: MANUAL_WAIT };
  return withRunning(book(account, span), (running) => ({ ...running, to }));
}

export function recovered(account: Account, to: string, atMs: number): Account {
  return withRunning(begin(account, promotionOf(to, atMs)), (running) => ({
    ...endPhase(running, 'recover', atMs),
    to,
  }));
}

export function promoted(account: Account, to: string, atMs: number): Account {
  if (factsOf(account, to).isActive) return account;
  const running = account.running ?? takeoverFrom(account, causeOf(account, promotionOf(to, atMs)));
  const { repairWaits } = account;
  const last = { ...endPhase(running, 'catchUp', atMs), to, promotedMs: atMs, setback: undefined, repairWaits };
  const next = withFacts(account, to, { isActive: true, isSuperseded: false, isPromotionOpen: false });
  return { ...settled(next, atMs), active: to, last };
}

export function demoted(account: Account, nameNode: string, atMs: number): Account {
  const next = withFacts(account, nameNode, { isActive: false });
  const demotion: Symptom = { of: 'request', handover: 'demotion', text: `${nameNode} left the active state`, atMs };
  return nameNode === account.active ? vacated(begin(next, demotion), atMs) : next;
}

export const vacated = (account: Account, vacantMs: number): Account =>
  withRunning(account, (running) => ({ vacantMs, ...running }));

/** Drops the failover if the old active never stopped being active and its ZKFC has the lock again. */
export function checkRestored(account: Account, atMs: number): Account {
  const { running, active, lock } = account;
  if (running === undefined || running.to !== active || !factsOf(account, active).isActive) return account;
  if (factsOf(account, lock?.zkfc).hasFailedCheck) return account;
  if (lock === undefined || lock.orphanedMs !== undefined || threatOf(account) !== undefined) return account;
  const nameNode = memberOf(account, active);
  const hasMoved = running.abandoned !== undefined || running.failedPromotions.length > 0;
  if (nameNode === undefined || (!hasMoved && !fails(faultModelOf(account).journalOf(nameNode))))
    return settled(account, atMs);
  // Without a journal, or after a rival's attempt, it may abort before it answers its ZKFC.
  // One timer of that call can follow another at once.
  const { answeredMs = Infinity } = factsOf(account, lock.zkfc);
  return answeredMs < atMs ? settled(account, answeredMs) : account;
}

function settled(account: Account, atMs: number): Account {
  const injection = account.injection && { ...account.injection, isSeen: true };
  return { ...account, running: undefined, spans: [], repairWaits: undefined, settledMs: atMs, injection };
}
