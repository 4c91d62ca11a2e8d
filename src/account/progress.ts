/** The present moment of an account: the failover that is running, and what the nameservice is waiting for. */
import { awaitedText } from '../base/event-text.js';
import type { TimerName } from '../base/events.js';
import type { Reach } from '../base/reachability.js';
import { rememberLast } from '../base/remember-last.js';
import { SESSION_TIMEOUT } from '../base/timer-keys.js';
import { all, answerOf, any, atMost } from '../takeover/tree.js';
import { threatOf } from './cause.js';
import { PHASES, type Phase } from './failover.js';
import { takeoverFrom } from './phases.js';
import { inForce, isHalted } from './reach.js';
import { activeZkfcOf, factsOf, membersOf, monitoredBy, type Account, type Member } from './state.js';
import { isPast, type Setback, type Takeover } from './takeover.js';
import { blockingTimer, mayLead } from './waits.js';
import { fails, faultModelOf, lockSilentSince, modelOf, type Need } from './world.js';

export interface Stage {
  readonly takeover: Takeover;
  readonly phase: Phase;
  readonly phaseBeganMs: number;
}

export interface Progress extends Stage {
  /** False if the active NameNode is lost but nothing can replace it without a repair or a command. */
  readonly isUnderWay: boolean;
  /** It is not under way because ZooKeeper has no leader, but the links may still allow an election. */
  readonly mayResume: boolean;
  /** Whether the faults in force let a NameNode take the lock and the journal. Fencing may still fail. */
  readonly chance: Reach;
}

export interface Wait {
  /** A role's timer, a ZooKeeper election, the expiry of the lock's session, or a lock that its holder keeps. */
  readonly kind: TimerName | 'election' | 'session' | 'lock';
  /** The role that runs the timer. For a session, that is the ZooKeeper leader, if it is known. */
  readonly role?: string | undefined;
  /** The role that is awaited, or the ZKFC that holds the lock. */
  readonly target?: string | undefined;
  readonly text: string;
  /** `timeoutMs` is 0 if there is no limit or it is not known. */
  readonly timer?: { readonly startedMs: number; readonly timeoutMs: number; readonly key?: string };
  /** ZooKeeper counts from the last heartbeat, which no event reports. */
  readonly isApproximate?: boolean;
}

/** Undefined while nothing threatens the active NameNode. Before the first symptom, healing the fault withdraws it. */
export function stageOf(account: Account): Stage | undefined {
  const threat = account.running === undefined ? threatOf(account) : undefined;
  const takeover = threat === undefined ? account.running : takeoverFrom(account, threat);
  if (takeover === undefined) return undefined;
  // Without ZKFCs, a failover begins with the promotion.
  const phases = PHASES.slice(account.isAutomatic ? 0 : PHASES.indexOf('recover'));
  const next = phases.find((each) => !isPast(takeover, each)) ?? 'serve';
  const phase = next === 'detect' && lockSilentSince(account) !== undefined ? 'expire' : next;
  return { takeover, phase, phaseBeganMs: takeover.ledger.beganMs };
}

/** Without ZKFCs, only the NameNode that an operator has chosen can take over. */
export const successorsOf = (account: Account, { to }: Takeover): readonly Member[] =>
  membersOf(account, 'namenode').filter(({ id }) =>
    account.isAutomatic ? !factsOf(account, id).isObserver : id === to,
  );

export const hasQuorum = (account: Account): boolean => !fails(faultModelOf(account).ensemble());

export const progressOf = rememberLast((account: Account): Progress | undefined => {
  const at = stageOf(account);
  if (at === undefined) return undefined;
  const { takeover } = at;
  const { election, running, promotion } = modelOf(account);
  // An attempt that is running can succeed although its ZKFC could not win another election.
  const turnOf = (each: Member): Need =>
    each.id === takeover.to && blockingTimer(account) !== undefined
      ? all('turn', [each], running(each), atMost('unknown', election(each)))
      : election(each);
  const candidates = successorsOf(account, takeover).filter((each) => !fails(turnOf(each)));
  if (candidates.length === 0) return { ...at, isUnderWay: false, mayResume: false, chance: 'no' };
  const reliable = candidates.filter((each) => answerOf(turnOf(each)) === 'yes');
  // Unreliable links count only while the ensemble has a leader, which shows that they work.
  const mayResume = account.leaderlessMs !== undefined && reliable.length === 0;
  const holder = account.lock && monitoredBy(account, account.lock.zkfc);
  const isTrying = holder !== undefined && takeover.to === holder && holder !== takeover.from;
  if (!isTrying && !mayResume && reliable.some(({ id }) => id === takeover.from) && mayStayActive(account, takeover))
    return { ...at, isUnderWay: false, mayResume, chance: 'maybe' };
  const attempts = candidates.map((each) => all('attempt', [each], turnOf(each), promotion(each)));
  const answer = answerOf(any('successor', [], ...attempts));
  // If an election takes long, the ZKFCs give up and abort.
  const chance = answer === 'yes' && needsElection(account) ? 'maybe' : answer;
  const isLost = factsOf(account, takeover.from).isActive !== true || isHalted(inForce(account), takeover.from);
  const isContested = isLost && candidates.some(({ zkfc }) => !factsOf(account, zkfc).hasLeft);
  const isUnderWay = !mayResume && (reliable.length > 0 || isTrying || isContested || chance === 'no');
  return { ...at, isUnderWay, mayResume, chance };
});

/** The followers of a leader that is frozen or cut off notice that only after a timeout. */
function needsElection(account: Account): boolean {
  const { leader, leaderlessMs } = account;
  return leaderlessMs !== undefined || (leader !== undefined && !mayLead(account, leader));
}

/** The old active is healthy and has not been asked to cede, so its ZKFC may win the lock back. */
const mayStayActive = (account: Account, { from, graceful }: Takeover): boolean =>
  !graceful && factsOf(account, from).isActive === true && !factsOf(account, activeZkfcOf(account)).hasFailedCheck;

/** `sessionTimeoutOf` gives the negotiated timeout of the lock's session, which may predate the account. */
export function waitOf(
  account: Account,
  sessionTimeoutOf: (session: bigint | undefined) => number | undefined = () => undefined,
): Wait | undefined {
  const timer = blockingTimer(account);
  if (timer !== undefined) {
    const { role, target } = timer;
    return { kind: timer.timer, role, target, text: `${role} is waiting for ${awaitedText(timer)}`, timer };
  }
  const { lock, leader, leaderSinceMs = -Infinity } = account;
  const progress = progressOf(account);
  if (progress === undefined || !account.isAutomatic || !hasQuorum(account)) return undefined;
  if (needsElection(account)) return { kind: 'election', text: 'Waiting for ZooKeeper to elect a leader' };
  if (lock === undefined) return undefined;
  const silentMs = lockSilentSince(account);
  // A ZKFC that has joined again has a new session, and the lock belongs to its old one.
  const { hasLeft, joinedMs = -Infinity } = factsOf(account, lock.zkfc);
  const text =
    hasLeft || joinedMs > progress.takeover.beganMs
      ? `Waiting for ZooKeeper to end the session of ${lock.zkfc}`
      : `${lock.zkfc} still holds the lock`;
  if (silentMs === undefined)
    return isPast(progress.takeover, 'expire') ? undefined : { kind: 'lock', target: lock.zkfc, text };
  // A new leader starts the timeout of every session again.
  const startedMs = Math.max(silentMs, leaderSinceMs);
  return {
    kind: 'session',
    role: leader,
    target: lock.zkfc,
    text: `Waiting for the ZooKeeper session of ${lock.zkfc} to expire`,
    timer: { startedMs, timeoutMs: sessionTimeoutOf(lock.session) ?? 0, key: SESSION_TIMEOUT },
    isApproximate: true,
  };
}

/**
 * A frozen NameNode that was active. Its kernel still accepts connections, so a client without an RPC timeout, which is
 * the default of Hadoop 3.3.6, waits for it until the process resumes or ends.
 */
export function frozenActiveOf(account: Account): string | undefined {
  const paused = inForce(account).flatMap(({ kind, role }) => (kind === 'paused' ? role : []));
  return membersOf(account, 'namenode').find(({ id }) => paused.includes(id) && factsOf(account, id).isActive)?.id;
}

export function setbackText({ step, target, reason, count }: Setback): string {
  const often = count === 1 ? 'once' : `${count} times`;
  return `${step === 'fencing' ? 'Fencing' : 'Promotion'} of ${target} failed ${often}: ${reason}`;
}
