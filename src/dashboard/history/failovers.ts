/**
 * The failovers of one nameservice. One begins when the active NameNode is no longer stable. It ends when a NameNode
 * becomes active, and is forgotten if the old active recovers first.
 */
import { controllerOf, type ClusterMap } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import { describeFault } from '../../base/fault-text.js';
import type { Entry } from '../../recorder/entry.js';
import { type FailoverTimes } from '../../account/failover.js';
import { failoverTimes } from '../../account/stopwatch.js';
import { rolesOfKind } from '../protocol/roles.js';
import { isStable, isStopped, lockHolderOf, servingOf, type Moment } from './service.js';

export interface Setback {
  readonly event: Extract<StampedEvent, { type: 'FencingFailed' | 'ActivationFailed' }>;
  readonly count: number;
}

export interface Failover {
  readonly from: string;
  readonly beganMs: number;
  readonly cause: string;
  /** The cause is only a symptom, such as a failed health check. The fault itself may be reported a moment later. */
  readonly isCauseInferred: boolean;
  readonly lockSession: bigint | undefined;
  /** The first event of each kind from each role, which is all that the stopwatch reads. */
  readonly events: readonly StampedEvent[];
  /** The last failed attempt to take over, unless a later attempt has got further. */
  readonly setback?: Setback | undefined;
  readonly activated?: { readonly to: string; readonly atMs: number };
  /** The first write that the new active acknowledged, and the time since the write before it. */
  readonly served?: { readonly atMs: number; readonly waitedMs: number | undefined };
}

export interface Failovers {
  /** The active NameNode and its ZKFC's session, while it is stable. */
  readonly stable?: { readonly id: string; readonly session: string | undefined } | undefined;
  readonly running?: Failover | undefined;
  readonly last?: Failover | undefined;
  readonly lastAckMs?: number | undefined;
}

/** A fault that is reported within this time of its first symptom replaces the symptom as the cause. */
const CAUSE_LAG_MS = 1000;
/** A write that comes later than this after the promotion says nothing about the failover. */
const FIRST_WRITE_MS = 20_000;

/** `moment` includes the entry. `entry` is undefined after a probe. */
export function trackFailovers(
  before: Failovers,
  moment: Moment,
  nameservice: string,
  entry: Entry | undefined,
  atMs: number,
): Failovers {
  if (isStopped(moment)) return {};
  const stableId = isStable(moment, nameservice) ? servingOf(moment, nameservice)?.id : undefined;
  if (stableId !== undefined && !isActivation(entry)) {
    const stable = { id: stableId, session: lockHolderOf(moment, nameservice)?.session };
    return { ...before, running: undefined, stable };
  }
  let { running } = before;
  if (before.stable !== undefined && before.stable.id !== stableId) {
    const { id, session } = before.stable;
    const lockSession = session ? BigInt.asIntN(64, BigInt(session)) : undefined;
    running = { from: id, beganMs: atMs, lockSession, events: [], ...causeOf(entry, id, moment) };
  } else if (running?.isCauseInferred && Math.abs(atMs - running.beganMs) < CAUSE_LAG_MS) {
    const cause = causeOf(entry, running.from, moment);
    const hasDied = entry?.kind === 'event' && entry.event.type === 'RoleGone';
    if ((hasDied || !cause.isCauseInferred) && concerns(entry, running.from))
      running = { ...running, ...cause, beganMs: Math.min(atMs, running.beganMs) };
  }
  if (running !== undefined && entry?.kind === 'event')
    running = withEvent(running, { ...entry.event, role: entry.role, wallMs: atMs }, moment, nameservice);
  const isOwn = rolesOfKind(moment.status, 'namenode', nameservice).some(({ id }) => id === entry?.role);
  if (running !== undefined && entry !== undefined && isOwn && isActivation(entry)) {
    const last = { ...running, activated: { to: entry.role, atMs } };
    return trackFailovers({ last, lastAckMs: before.lastAckMs }, moment, nameservice, undefined, atMs);
  }
  if (running === undefined && isActivation(entry)) return trackFailovers(before, moment, nameservice, undefined, atMs);
  return { ...before, running, stable: undefined };
}

/** Records a write that `by` acknowledged. `tookMs` is 0 if it is not known. */
export function trackWrite(before: Failovers, by: string | undefined, atMs: number, tookMs: number): Failovers {
  const { last, lastAckMs } = before;
  const { to, atMs: activeAtMs = 0 } = last?.activated ?? {};
  if (last === undefined || last.served !== undefined || (by ?? to) !== to || atMs < activeAtMs - 1)
    return { ...before, lastAckMs: atMs };
  const isMeasured = lastAckMs !== undefined && atMs - activeAtMs < FIRST_WRITE_MS;
  const served = isMeasured
    ? { atMs, waitedMs: Math.min(atMs - lastAckMs, tookMs || Infinity) }
    : { atMs: activeAtMs, waitedMs: undefined };
  return { ...before, lastAckMs: atMs, last: { ...last, served } };
}

/** The stopwatch's phases up to the first write, the promotion, or `nowMs`, whichever is known. */
export function timesOf(failover: Failover, map: ClusterMap, to: string | undefined, nowMs: number): FailoverTimes {
  const { from, beganMs, lockSession, events, served, activated } = failover;
  const zkfc = (nameNode: string | undefined): string => controllerOf(map, nameNode)?.id ?? '';
  return failoverTimes(events, {
    faultAtMs: beganMs,
    servedAtMs: Math.max(served?.atMs ?? activated?.atMs ?? nowMs, beganMs),
    from,
    to: to ?? '',
    fromZkfc: zkfc(from),
    toZkfc: zkfc(to),
    lockSession,
  });
}

const isActivation = (entry: Entry | undefined): boolean =>
  entry?.kind === 'event' && entry.event.type === 'HaStateChanged' && entry.event.to === 'ACTIVE';

function concerns(entry: Entry | undefined, nameNode: string): boolean {
  if (entry?.kind !== 'event') return entry?.kind === 'fault';
  // After a symptom, this request is a consequence and not a graceful failover.
  if (entry.event.type === 'StandbyRequested') return false;
  return ('target' in entry.event ? entry.event.target : entry.role) === nameNode;
}

function causeOf(
  entry: Entry | undefined,
  active: string,
  { status }: Moment,
): Pick<Failover, 'cause' | 'isCauseInferred'> {
  const known = (cause: string): ReturnType<typeof causeOf> => ({ cause, isCauseInferred: false });
  const inferred = (cause: string): ReturnType<typeof causeOf> => ({ cause, isCauseInferred: true });
  if (entry?.kind === 'fault' && entry.phase === 'begun') return known(describeFault(entry.fault.fault));
  if (entry?.kind === 'state')
    return inferred(`${entry.role} ${{ dead: 'died', silent: 'stopped answering' }[entry.state] ?? entry.state}`);
  if (entry?.kind !== 'event') return inferred(`${active} or its ZKFC failed`);
  const { event, role } = entry;
  switch (event.type) {
    case 'RoleKilled':
      return known(`${event.target} killed`);
    case 'RoleGone':
      return status.hosts.some(({ name }) => name === event.target)
        ? known(`${event.target} went down`)
        : inferred(`${event.target} died`);
    case 'RolePaused':
      return known(`${event.target} paused`);
    case 'RoleStopped':
      return known(`${role} ${event.code === 0 ? 'stopped' : 'aborted'}`);
    case 'StandbyRequested':
      return known('graceful failover');
    case 'HaStateChanged':
      return inferred(event.to === 'ACTIVE' ? `${role} was promoted` : `${role} left the active state`);
    case 'HealthChanged':
      return inferred(`${active} failed its health check`);
    case 'LockCreated':
      return inferred(`${active} lost the lock`);
    case 'LockLost':
    case 'ElectionLeft':
      return inferred(`${role} lost the lock`);
    default:
      return inferred(`${active} or its ZKFC failed`);
  }
}

function withEvent(failover: Failover, event: StampedEvent, { status }: Moment, nameservice: string): Failover {
  const isSessionEnd = event.type === 'SessionExpired' || event.type === 'SessionClosed';
  const actors = [...rolesOfKind(status, 'zkfc', nameservice), ...rolesOfKind(status, 'namenode', nameservice)];
  if (isSessionEnd ? event.session !== failover.lockSession : !actors.some(({ id }) => id === event.role))
    return failover;
  const isRepeat = failover.events.some((earlier) => earlier.type === event.type && kindOf(earlier) === kindOf(event));
  return {
    ...failover,
    events: isRepeat ? failover.events : [...failover.events, event],
    setback: setbackAfter(failover.setback, event),
  };
}

const kindOf = (event: StampedEvent): string =>
  [event.role, event.type, 'to' in event ? event.to : '', 'timer' in event ? event.timer : ''].join(' ');

function setbackAfter(setback: Setback | undefined, event: StampedEvent): Setback | undefined {
  if (event.type === 'FencingFailed' || event.type === 'ActivationFailed')
    return { event, count: setback?.event.type === event.type ? setback.count + 1 : 1 };
  return event.type === 'ActiveFenced' && setback?.event.type === 'FencingFailed' ? undefined : setback;
}
