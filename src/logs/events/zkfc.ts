/** The events in the log of one of Apache's ZKFCs. */
import { describeEvent } from '../../base/event-text.js';
import { UNKNOWN, type HealthState, type LabEvent, type LoggedStep } from '../../base/events.js';
import { ACTIVATION_TIMEOUT, CONNECT_TIMEOUT, HEALTH_TIMEOUT, THREAD_DUMP_TIMEOUT } from '../../base/timer-keys.js';
import { fencing } from './fencing.js';
import {
  exceptionOf,
  expired,
  hexadecimal,
  type Daemon,
  type LoggedName,
  type Translate,
  type Translator,
} from './translator.js';

export const ZKFC: Translator = {
  loggers: `HealthMonitor ActiveStandbyElector ZKFailoverController FailoverController NodeFencer
    SshFenceByTcpPort ClientCnxn ZooKeeper Client`.split(/\s+/),
  start(daemon): Translate {
    const parts = [health(daemon), fencing(daemon), activation(daemon), election(daemon)];
    return (logged) => parts.flatMap((part) => part(logged));
  },
};

const HEALTH: Readonly<Partial<Record<LoggedName, HealthState>>> = {
  'healthy': 'SERVICE_HEALTHY',
  'unhealthy': 'SERVICE_UNHEALTHY',
  'not-responding': 'SERVICE_NOT_RESPONDING',
  'monitor-failed': 'HEALTH_MONITOR_FAILED',
};

function health({ role, timeoutsMs, isExcerpt }: Daemon): Translate {
  const target = role.nameNodeId ?? '';
  let state: HealthState = 'INITIALIZING';

  return ({ name, values, failure, others }) => {
    const to = HEALTH[name];
    if (to !== undefined) {
      const from = state;
      state = to;
      if (!isExcerpt) return [{ type: 'HealthChanged', from, to }];
      return from === to ? [] : [{ type: 'StepLogged', step: 'HealthChanged', text: `health state is ${to}` }];
    }
    switch (name) {
      case 'health-failed': {
        const key = failure === 'timeout' ? HEALTH_TIMEOUT : failure === 'unreachable' ? CONNECT_TIMEOUT : undefined;
        if (key === undefined || (key === CONNECT_TIMEOUT && values.ms === undefined)) return [];
        return expired({ timer: 'health-check', target, key, timeoutMs: Number(values.ms ?? timeoutsMs?.[key] ?? 0) });
      }
      case 'local-service': {
        if (!others.some((other) => other.name === 'unhealthy' || other.name === 'not-responding')) return [];
        const [key, timeoutMs = 0] = [THREAD_DUMP_TIMEOUT, timeoutsMs?.[THREAD_DUMP_TIMEOUT]];
        // A timeout of 0 disables the request.
        if (timeoutsMs?.[key] === 0) return [];
        return [{ type: 'TimerStarted', timer: 'thread-dump', target, key, timeoutMs, elapsedMs: 0 }];
      }
      case 'thread-dump':
      case 'thread-dump-failed': {
        const hasExpired = name === 'thread-dump-failed' && failure === 'timeout';
        return [{ type: 'TimerEnded', timer: 'thread-dump', target, expired: hasExpired }];
      }
      default:
        return [];
    }
  };
}

function activation({ role, timeoutsMs }: Daemon): Translate {
  const target = role.nameNodeId ?? '';
  const timeoutMs = timeoutsMs?.[ACTIVATION_TIMEOUT] ?? 0;

  return (logged) => {
    switch (logged.name) {
      case 'activating':
        return [
          { type: 'BreadcrumbWritten', nameNode: target },
          { type: 'ActivationRequested', target },
          { type: 'TimerStarted', timer: 'activation', target, key: ACTIVATION_TIMEOUT, timeoutMs, elapsedMs: 0 },
        ];
      case 'activated':
        return [{ type: 'TimerEnded', timer: 'activation', target }];
      case 'activation-failed': {
        const failed: LabEvent = { type: 'ActivationFailed', target, reason: exceptionOf(logged) };
        if (logged.failure !== 'timeout') return [{ type: 'TimerEnded', timer: 'activation', target }, failed];
        const waitedMs = Number(logged.values.ms ?? timeoutMs);
        return [...expired({ timer: 'activation', target, key: ACTIVATION_TIMEOUT, timeoutMs: waitedMs }), failed];
      }
      default:
        return [];
    }
  };
}

/** Joining the election is not logged, so it is reported with its outcome. */
function election({ role, isExcerpt }: Daemon): Translate {
  const nameNode = role.nameNodeId ?? '';
  let session = UNKNOWN;
  let lastExpired: bigint | undefined;
  let hasLock = false;
  let hasJoined = isExcerpt === true;
  let wasDisconnected = false;
  let reason: string | undefined;
  let deletingMs: number | undefined;
  const join = (): readonly LabEvent[] => {
    const isNew = !hasJoined && !isExcerpt;
    hasJoined = true;
    return isNew ? [{ type: 'ElectionJoined' }] : [];
  };
  /** An excerpt can lack the record with the session's id. */
  const orStep = (step: LoggedStep, event: LabEvent): LabEvent =>
    isExcerpt && session === UNKNOWN ? { type: 'StepLogged', step, text: describeEvent(event).text } : event;
  const loseLock = (why: string): readonly LabEvent[] => {
    if (!hasLock) return [];
    hasLock = false;
    return [{ type: 'LockLost', session, reason: why }];
  };

  return ({ name, values, others, atMs }) => {
    switch (name) {
      case 'session-established':
        session = hexadecimal(values.session);
        return [{ type: 'ZooKeeperSessionChanged', to: 'connected', session }];
      case 'disconnected':
        wasDisconnected = true;
        return [orStep('SessionDisconnected', { type: 'ZooKeeperSessionChanged', to: 'disconnected', session })];
      // An elector that has left the election ignores the expiry, and only its client logs it.
      case 'session-rejected':
      case 'session-expired': {
        const isKnown = lastExpired === session;
        lastExpired = session;
        const change = orStep('SessionRejected', { type: 'ZooKeeperSessionChanged', to: 'expired', session });
        return [...(isKnown ? [] : [change]), ...(name === 'session-expired' ? loseLock('session expired') : [])];
      }
      case 'lock-won': {
        // The elector repeats this message when it finds its own lock after a reconnection.
        const isKept = hasLock && wasDisconnected;
        wasDisconnected = false;
        if (isKept) return [];
        const lost = isExcerpt ? [] : loseLock('the lock was deleted');
        hasLock = true;
        lastExpired = undefined;
        return [...join(), ...lost, orStep('LockCreated', { type: 'LockCreated', session })];
      }
      case 'election-lost':
        return [...join(), ...loseLock('another session owns it'), { type: 'StandbyRequested', target: nameNode }];
      case 'election-abandoned':
        return loseLock('session closed');
      case 'cede-requested':
        reason = 'asked to cede the active role';
        return [{ type: 'StandbyRequested', target: nameNode }];
      case 'local-service':
        if (others.some((other) => other.name === 'state-mismatch')) reason = 'the NameNode changed its state';
        return [];
      case 'election-quit':
      case 'yielded': {
        if (name === 'election-quit') reason = 'the NameNode is not healthy';
        const left: readonly LabEvent[] = hasJoined ? [{ type: 'ElectionLeft', reason: reason ?? 'it yielded' }] : [];
        hasJoined = false;
        reason = undefined;
        return [...left, ...loseLock('session closed')];
      }
      case 'breadcrumb-deleting':
      case 'breadcrumb-kept':
        deletingMs = name === 'breadcrumb-deleting' ? atMs : undefined;
        return [];
      case 'session-closed': {
        // Only a failed deletion is logged, so it has succeeded if the session closes without that message.
        const wallMs = deletingMs;
        deletingMs = undefined;
        return wallMs === undefined ? [] : [{ type: 'BreadcrumbDeleted', nameNode, wallMs }];
      }
      default:
        return [];
    }
  };
}
