/** What events reveal about each ZKFC: its health monitor, its elector, and its fencing attempts. */
import type { HealthState, StampedEvent } from '../../base/events.js';
import { withEntry, withLast } from './collections.js';

const MAX_ATTEMPTS = 24;

export type ElectorStep =
  | 'out'
  | 'joining'
  | 'standby'
  | 'locked'
  | 'fencing'
  | 'activating'
  | 'active'
  /** It has lost its connection or its lock, and does not know who is active. */
  | 'neutral'
  /** Its fencing or activation failed. */
  | 'retrying';

export interface ControllerFacts {
  readonly health?: { readonly state: HealthState; readonly sinceMs: number } | undefined;
  readonly elector?: { readonly step: ElectorStep; readonly sinceMs: number } | undefined;
  readonly session?: { readonly id: bigint; readonly state: 'connected' | 'disconnected' | 'expired' | 'closed' };
  /** The lock outlives a ZKFC that is killed, until its session expires. */
  readonly lock?: { readonly session: bigint; readonly sinceMs: number } | undefined;
  /** Its last change to the breadcrumb. `nameNode` is undefined if it deleted the znode. */
  readonly breadcrumb?: { readonly nameNode: string | undefined; readonly wallMs: number };
  /** The fencing that it is running, which can outlast its session. `target` is a NameNode's id in its nameservice. */
  readonly fence?: { readonly target: string; readonly sinceMs: number } | undefined;
  /** Why its last attempt to become active failed. Cleared by the next success. */
  readonly failure?: { readonly reason: string; readonly wallMs: number } | undefined;
}

export interface FencingAttempt {
  readonly role: string;
  readonly target: string;
  /** Undefined if a recording holds only the failure of all methods. */
  readonly method: string | undefined;
  readonly succeeded: boolean;
  /** Undefined in recordings that have no FencingAttempted events. */
  readonly output: string | undefined;
  readonly wallMs: number;
  /** When the fencing that this attempt belongs to started. */
  readonly fencingMs: number;
}

export interface ZkfcFacts {
  /** By role. */
  readonly controllers: ReadonlyMap<string, ControllerFacts>;
  /** Oldest first. */
  readonly attempts: readonly FencingAttempt[];
}

export const NO_ZKFC_FACTS: ZkfcFacts = { controllers: new Map(), attempts: [] };

/** `ended` is the role whose process the event ends. */
export function foldZkfc(facts: ZkfcFacts, event: StampedEvent, ended: string | undefined): ZkfcFacts {
  const gone = facts.controllers.get(ended ?? '');
  if (ended !== undefined && gone !== undefined)
    return withController(facts, ended, {
      health: undefined,
      elector: undefined,
      fence: undefined,
      ...disconnected(gone),
    });
  if (event.type === 'SessionExpired' || event.type === 'SessionClosed') {
    for (const [role, { session, lock }] of facts.controllers) {
      if (session?.id !== event.session) continue;
      const state = event.type === 'SessionExpired' || session.state === 'expired' ? 'expired' : 'closed';
      return withController(facts, role, {
        session: { id: session.id, state },
        lock: lock?.session === session.id ? undefined : lock,
      });
    }
    return facts;
  }
  const before = facts.controllers.get(event.role) ?? {};
  const news = controllerNews(before, event);
  const attempt = attemptOf(facts, before, event);
  const next = news === undefined ? facts : withController(facts, event.role, news);
  return attempt === undefined ? next : { ...next, attempts: withLast(next.attempts, attempt, MAX_ATTEMPTS) };
}

function withController(facts: ZkfcFacts, role: string, news: ControllerFacts): ZkfcFacts {
  return { ...facts, controllers: withEntry(facts.controllers, role, { ...facts.controllers.get(role), ...news }) };
}

/** The ZKFC's client is closed. Only a ZooKeeper quorum can end the session, so it may stay open. */
const disconnected = ({ session }: ControllerFacts): ControllerFacts =>
  session?.state === 'connected' ? { session: { id: session.id, state: 'disconnected' } } : {};

function controllerNews(before: ControllerFacts, event: StampedEvent): ControllerFacts | undefined {
  const { wallMs } = event;
  const step = before.elector?.step;
  const enter = (next: ElectorStep): ControllerFacts => ({ elector: { step: next, sinceMs: wallMs } });
  switch (event.type) {
    case 'HealthChanged':
      return { health: { state: event.to, sinceMs: wallMs } };
    case 'ElectionJoined':
      return enter('joining');
    case 'ElectionLeft':
      return { ...enter('out'), ...disconnected(before) };
    case 'StandbyRequested':
      return before.lock === undefined && step !== 'out' ? enter('standby') : undefined;
    case 'LockCreated':
      return {
        ...enter('locked'),
        fence: undefined,
        lock: { session: event.session, sinceMs: wallMs },
        session: { id: event.session, state: 'connected' },
      };
    case 'LockLost':
      return { lock: undefined, ...(step === 'out' || step === 'retrying' ? {} : enter('neutral')) };
    case 'ZooKeeperSessionChanged': {
      const session = { id: event.session, state: event.to };
      if (event.to !== 'connected') return { session, ...(step === 'out' ? {} : enter('neutral')) };
      return { session, ...(step === 'retrying' ? enter('joining') : {}) };
    }
    case 'FencingStarted':
      return { ...enter('fencing'), fence: { target: event.target, sinceMs: wallMs } };
    case 'ActiveFenced':
      return { fence: undefined };
    case 'ActivationRequested':
      return { ...enter('activating'), fence: undefined };
    case 'TimerStarted':
      return event.timer === 'activation' ? enter('activating') : undefined;
    case 'TimerEnded':
      // ActivationFailed follows at once if the activation failed, and TimerStarted if it is still connecting.
      return event.timer === 'activation' ? { ...enter('active'), failure: undefined } : undefined;
    case 'FencingFailed':
    case 'ActivationFailed':
      return {
        ...enter('retrying'),
        ...disconnected(before),
        fence: undefined,
        failure: { reason: event.reason, wallMs },
      };
    case 'BreadcrumbWritten':
      return { breadcrumb: { nameNode: event.nameNode, wallMs } };
    case 'BreadcrumbDeleted':
      return { breadcrumb: { nameNode: undefined, wallMs } };
    default:
      return undefined;
  }
}

function attemptOf(facts: ZkfcFacts, { elector }: ControllerFacts, event: StampedEvent): FencingAttempt | undefined {
  if (event.type !== 'FencingAttempted' && event.type !== 'ActiveFenced' && event.type !== 'FencingFailed')
    return undefined;
  const { role, target, wallMs } = event;
  const about = { role, target, wallMs, fencingMs: elector?.step === 'fencing' ? elector.sinceMs : wallMs };
  if (event.type === 'FencingAttempted')
    return { ...about, method: event.method, succeeded: event.succeeded, output: event.output };
  // Older recordings have only the outcome of the whole fencing.
  if (facts.attempts.some((attempt) => attempt.role === role && attempt.fencingMs === about.fencingMs))
    return undefined;
  return event.type === 'ActiveFenced'
    ? { ...about, method: event.method, succeeded: true, output: undefined }
    : { ...about, method: undefined, succeeded: false, output: event.reason };
}
