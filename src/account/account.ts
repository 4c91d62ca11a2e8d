/**
 * The account of a nameservice's failovers: a pure fold over events, faults, observed states and acknowledged writes.
 * Reports, the dashboard, `predict` and `explain` all read it.
 */
import type { LoggedStep, StampedEvent } from '../base/events.js';
import { rolesOf, type ClusterState } from '../observe/cluster-state.js';
import { ensembleConfigOf } from '../observe/voting.js';
import type { Entry } from '../recorder/entry.js';
import { withEndReported, withFault, withStepSeen } from './disturbances.js';
import {
  activationRequested,
  attemptFailed,
  begin,
  checkRestored,
  demoted,
  fencingRan,
  fencingStarted,
  lockCreated,
  lockGivenUp,
  lockLost,
  promoted,
  promotionForced,
  promotionStarted,
  recovered,
  sessionConnected,
  sessionEnded,
  sessionExpired,
  standbyRequested,
} from './phases.js';
import { powerLost, powerRestored, processEnded, processRuns, processStalled } from './processes.js';
import { withRepairWait } from './repairs.js';
import { endRequested, withLockKept } from './requests.js';
import { activeZkfcOf, factsOf, memberOf, withFacts, type Account, type Injected } from './state.js';
import { endPhase } from './takeover.js';
import { bookForActive, checkEnsemble, endTimer, startTimer } from './waits.js';

export { newAccount } from './state.js';

export function foldEntry(account: Account, entry: Entry): Account {
  const { role, wallMs } = entry;
  switch (entry.kind) {
    case 'event':
      return foldEvent(account, { ...entry.event, role, wallMs });
    case 'fault':
      return concluded(account, withFault(account, entry.fault, entry.phase, wallMs), wallMs);
    case 'state':
      return concluded(account, foldState(account, entry), wallMs);
    default:
      return account;
  }
}

export function foldEvent(account: Account, event: StampedEvent): Account {
  const next =
    foldProcessEvent(account, event) ?? (memberOf(account, event.role) ? foldRoleEvent(account, event) : account);
  return concluded(account, next, event.wallMs);
}

const concluded = (before: Account, after: Account, atMs: number): Account =>
  checkRestored(withRepairWait(before, after, atMs), atMs);

export type Observation = Pick<ClusterState, 'active' | 'lockHolder'> & Partial<Pick<ClusterState, 'hosts'>>;

/** Fills in the active NameNode, the lock and ZooKeeper's voters from a probe, if no event has shown them. */
export function foldObservation(account: Account, { active, lockHolder, hosts = [] }: Observation): Account {
  const known = withFirstVoters(account, hosts);
  const next = active === undefined ? known : withFirstActive(known, active);
  const zkfc = memberOf(account, lockHolder?.id)?.zkfc;
  return zkfc === undefined || lockHolder?.id !== next.active ? next : withFirstLock(next, zkfc, lockHolder?.session);
}

/** Records an HDFS write. `by` is the NameNode that acknowledged it, if that is known. */
export function foldWrite(account: Account, by: string | undefined, atMs: number): Account {
  const { last, running } = account;
  if (last === undefined || last.servedMs !== undefined || running !== undefined) return account;
  if ((by ?? last.to) !== last.to || atMs < last.promotedMs) return account;
  const { phases, ledger } = endPhase(last, 'serve', atMs);
  return { ...account, last: { ...last, phases, ledger, servedMs: atMs }, settledMs: atMs };
}

function withFirstVoters(account: Account, hosts: ClusterState['hosts']): Account {
  if (account.voters !== undefined) return account;
  const config = ensembleConfigOf(rolesOf({ hosts }).filter(({ kind }) => kind === 'zookeeper'));
  return config === undefined ? account : { ...account, voters: config.voters, groups: config.groups };
}

function withFirstActive(account: Account, active: string): Account {
  if (account.active !== undefined || account.running !== undefined) return account;
  return { ...withFacts(account, active, { isActive: true }), active };
}

function withFirstLock(account: Account, zkfc: string, session = ''): Account {
  if (account.lock?.session !== undefined || account.running !== undefined) return account;
  const digits = /^(?:0x)?([0-9a-f]+)$/i.exec(session)?.[1];
  return {
    ...account,
    lock: { zkfc, session: digits === undefined ? undefined : BigInt.asIntN(64, BigInt(`0x${digits}`)) },
  };
}

/** The states are those of report/seen-states.ts. */
function foldState(
  account: Account,
  { role, state, position, wallMs: atMs }: Extract<Entry, { kind: 'state' }>,
): Account {
  if (memberOf(account, role) === undefined) return account;
  if (state === 'paused' || state === 'silent') return processStalled(account, role, state, atMs);
  if (state === 'dead' || state === 'stopped')
    return processEnded(account, role, { verb: state === 'dead' ? 'died' : state, target: role }, atMs);
  const next = processRuns(account, role, atMs);
  switch (state) {
    case 'active':
      return next.running === undefined ? withFirstActive(next, role) : promoted(next, role, atMs);
    case 'holds lock':
      return withFirstLock(next, role, position?.session);
    case 'leader':
      return checkEnsemble(withFacts({ ...next, leader: role }, role, { isLooking: false }), atMs);
    case 'looking':
    case 'follower':
    case 'standalone':
      return checkEnsemble(withFacts(next, role, { isLooking: state === 'looking' }), atMs);
    default:
      return next;
  }
}

function foldProcessEvent(account: Account, event: StampedEvent): Account | undefined {
  const { role, wallMs: atMs } = event;
  switch (event.type) {
    case 'RoleKilled': {
      const host = event.cause === 'power' ? memberOf(account, event.target)?.host : undefined;
      const injected: Injected =
        host === undefined
          ? { verb: 'killed', target: event.host ?? event.target }
          : { verb: 'lost power', target: host };
      return processEnded(withEndReported(account, event.target, injected, atMs), event.target, injected, atMs);
    }
    case 'RoleGone': {
      const { target } = event;
      if (memberOf(account, target)) return processEnded(account, target, { verb: 'died', target }, atMs);
      return powerLost(account, target, atMs);
    }
    case 'RoleStopped': {
      if (event.code !== 0) return processEnded(account, role, { verb: 'aborted', target: role }, atMs);
      const stop = { verb: 'stopped', target: role } as const;
      return processEnded(withEndReported(account, role, stop, atMs), role, stop, atMs);
    }
    case 'RolePaused':
      return processStalled(account, event.target, 'paused', atMs, event.host);
    case 'RoleResumed':
      return processRuns(withStepSeen(account), event.target, atMs);
    case 'RoleLaunched':
      return withFacts(powerRestored(withStepSeen(account), event.target, atMs), event.target, { launchedMs: atMs });
    case 'RoleStarted': {
      const { voters, groups } = event.config?.zookeeper ?? account;
      return processRuns({ ...account, voters, groups, timeouts: event.config?.zkfc ?? account.timeouts }, role, atMs);
    }
    case 'EnsembleChanged':
      return { ...account, voters: event.voters, groups: event.groups };
    default:
      return undefined;
  }
}

function foldRoleEvent(account: Account, event: StampedEvent): Account {
  const { role, wallMs: atMs } = event;
  const { active } = account;
  switch (event.type) {
    case 'TimerStarted':
      return startTimer(account, { ...event, startedMs: atMs - event.elapsedMs });
    case 'TimerEnded': {
      const timer = account.timers.find((each) => each.role === role && each.timer === event.timer);
      return timer === undefined ? account : endTimer(account, timer, atMs, event.expired === true);
    }
    case 'LookingStarted':
      return checkEnsemble(withFacts(account, role, { isLooking: true }), atMs);
    case 'LeaderEstablished':
      return checkEnsemble(
        withFacts({ ...account, leader: role, leaderSinceMs: atMs }, role, { isLooking: false }),
        atMs,
      );
    case 'FollowingEstablished':
      return checkEnsemble(withFacts(account, role, { isLooking: false }), atMs);
    case 'SessionExpired':
      return sessionExpired(withLockKept(account, event), event);
    case 'SessionClosed':
    case 'EphemeralsDeleted':
      return event.isRequest ? endRequested(account, event) : sessionEnded(account, event);
    case 'ZooKeeperSessionChanged': {
      if (event.to === 'disconnected') return withFacts(account, role, { disconnectedMs: atMs });
      if (event.to === 'expired') return withFacts(account, role, { refusedSession: event.session });
      if (event.to !== 'connected') return account;
      const next = withFacts(account, role, { connectedMs: atMs, disconnectedMs: undefined });
      return sessionConnected(withLockKept(next, event), role, event.session, atMs);
    }
    case 'SegmentStarted':
      return { ...account, segmentMs: atMs };
    case 'HealthChanged': {
      const isUnanswered = event.to === 'SERVICE_NOT_RESPONDING';
      if (event.to === 'SERVICE_HEALTHY') return withFacts(account, role, { isUnanswered });
      // A ZKFC that never joined the election will not report leaving it.
      const isOutside = factsOf(account, role).joinedMs === undefined && account.lock?.zkfc !== role;
      const next = withFacts(account, role, {
        hasFailedCheck: true,
        isUnanswered,
        ...(isOutside && { hasLeft: true }),
      });
      if (role !== activeZkfcOf(account)) return next;
      const isKeptSafe = event.to === 'SERVICE_UNHEALTHY' && factsOf(account, active).isKeptSafe === true;
      const text = `${active} ${isKeptSafe ? 'was put in safe mode' : 'failed its health check'}`;
      return begin(next, { of: 'health', text, atMs });
    }
    case 'StandbyRequested':
      return role === activeZkfcOf(account) ? standbyRequested(account, atMs) : account;
    case 'FencingStarted':
      return fencingStarted(withFacts(account, role, { fencingMs: atMs }), event.target);
    case 'ActiveFenced':
      return withFacts(account, role, { fencingMs: undefined });
    case 'ReplyLost':
      return withFacts(account, role, { hasLostReply: true });
    case 'ElectionJoined':
      return withFacts(account, role, { hasLeft: false, hasFailedCheck: false, joinedMs: atMs });
    case 'ElectionLeft':
      return lockGivenUp(withFacts(account, role, { hasLeft: true }), role, atMs);
    case 'LockLost':
      return lockLost(account, role, event.session, atMs);
    case 'LockCreated':
      return lockCreated(
        withFacts(account, role, { isPromoting: false, answeredMs: undefined }),
        role,
        event.session,
        atMs,
      );
    case 'FencingAttempted':
      return fencingRan(account, { ...event, by: role });
    case 'FencingFailed':
    case 'ActivationFailed': {
      const { target, reason } = event;
      const next = withFacts(account, role, { fencingMs: undefined });
      return attemptFailed(next, { step: event.type === 'FencingFailed' ? 'fencing' : 'promotion', target, reason });
    }
    case 'ActivationRequested':
      return activationRequested(withFacts(account, role, { isPromoting: true, answeredMs: undefined }), role, atMs);
    case 'PromotionStarted': {
      const next = withFacts(account, role, { isPromotionOpen: true });
      return promotionStarted(event.isForced ? promotionForced(next, atMs) : next, role, atMs);
    }
    case 'WriterEpochEstablished':
      return active === undefined ? account : withFacts(account, active, { isSuperseded: role !== active });
    case 'HaStateChanged':
      if (event.to === 'ACTIVE') return promoted(account, role, atMs);
      return demoted(withFacts(account, role, { isObserver: event.to === 'OBSERVER' }), role, atMs);
    case 'SegmentsRecovered':
    case 'BecameActive':
      return foldStep(account, event.type, role, atMs);
    case 'StepLogged':
      return foldStep(account, event.step, role, atMs);
    case 'SafeModeEntered':
      return withFacts(account, role, { isInSafeMode: true, safeModeMs: atMs, isKeptSafe: event.reason === 'manual' });
    case 'SafeModeLeft': {
      const fromMs = account.facts.get(role)?.safeModeMs ?? -Infinity;
      const next = withFacts(account, role, { isInSafeMode: false, isKeptSafe: false });
      return role === active ? bookForActive(next, { fromMs, toMs: atMs, text: `${role} was in safe mode` }) : next;
    }
    default:
      return account;
  }
}

function foldStep(account: Account, step: LoggedStep, role: string, wallMs: number): Account {
  switch (step) {
    case 'SessionExpired':
      return sessionExpired(account, { role, wallMs });
    case 'SessionClosed':
      return sessionEnded(account, { role, wallMs });
    case 'LockCreated':
      return lockCreated(account, role, undefined, wallMs);
    case 'SegmentsRecovered':
      return recovered(account, role, wallMs);
    case 'BecameActive':
      return promoted(account, role, wallMs);
    case 'BecameStandby':
      return demoted(account, role, wallMs);
    default:
      return account;
  }
}
