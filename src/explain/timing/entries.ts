/** What the logs of an incident show, in the form in which the failover account receives it from a lab. */
import { accountOfMembers, type Account, type Member } from '../../account/state.js';
import { newTakeover } from '../../account/takeover.js';
import { type EventPlace, inEventOrder } from '../../base/event-order.js';
import type { LabEvent } from '../../base/events.js';
import { expired, hexadecimal } from '../../logs/events/translator.js';
import type { Entry } from '../../recorder/entry.js';
import { byTime, firstFrom, isTimed, messagesOf, named, type Observation, zkfcOf } from '../observation.js';
import { isStart, oldDaemon } from '../rules/conditions.js';
import { isDeposed, isLeading, leaderAt, sessionAt } from '../rules/ensemble.js';
import type { Scene } from '../scene.js';
import { eventsOfRecords, type LoggedEvent } from '../translate.js';
import { expiriesOf } from './expiries.js';

/** What the diagnosis has established. A lab knows it from its faults. */
export interface Period {
  readonly startMs: number;
  /** The record of the promotion, or else the incident's last record. */
  readonly end: Observation;
  /** Present if the lock's session must have expired: its timeout, or 0 if no log shows that. */
  readonly expiredAfterMs: number | undefined;
}

export interface LoggedEntry {
  readonly entry: Entry;
  readonly seen: Observation;
}

const entryOf = (event: LabEvent, seen: Observation, role = seen.daemon.id): LoggedEntry => ({
  entry: { kind: 'event', event, role, wallMs: seen.at },
  seen,
});

/** The old ZKFC's next record of closing a session. It can follow the next ZKFC's lock. */
export function closingSince(scene: Scene, atMs: number): Observation | undefined {
  const zkfc = oldDaemon(scene, 'zkfc');
  return scene.all.find(({ name, daemon, at }) => name === 'session-closed' && daemon === zkfc && at >= atMs);
}

/** The session that held the lock. An excerpt can lack its beginning, or every mention of it. */
function lockSessionOf(scene: Scene, startMs: number): bigint {
  return hexadecimal(scene.session ?? scene.expiry?.values.session ?? closingSince(scene, startMs)?.values.hex);
}

/** The account at the beginning of the incident. */
export function accountAt(scene: Scene, { startMs }: Period): Account {
  const { daemons, from, hadActive, attempt, onset } = scene;
  const nameNodes = new Set([from, ...daemons.map(({ member }) => member)].flatMap((member) => member?.id ?? []));
  const members = [
    ...[...nameNodes].map((id) => ({ id, kind: 'namenode' as const, zkfc: zkfcOf(id) })),
    ...daemons.filter(({ kind }) => kind !== 'namenode').map(({ id, kind }) => ({ id, kind })),
  ].map((member): Member => ({ ...member, host: '', ports: [] }));
  const active = (from ?? onset[0]?.daemon.member)?.id;
  const isLocked = hadActive && startMs < (attempt?.at ?? Infinity);
  return {
    ...accountOfMembers(members, true),
    active,
    lock: isLocked ? { zkfc: zkfcOf(active ?? ''), session: lockSessionOf(scene, startMs) } : undefined,
    leader: leaderAt(daemons, startMs)?.id,
    running: newTakeover(active, { parts: [{ text: 'incident' }], atMs: startMs }, startMs),
  };
}

export function entriesOf(scene: Scene, period: Period, session: bigint | undefined): readonly LoggedEntry[] {
  const { startMs, end } = period;
  const all = scene.all.filter(isTimed);
  const earlier = scene.daemons.flatMap((daemon) => sessionAt(daemon, (all[0]?.at ?? 0) - 1) ?? []);
  const events = eventsOfRecords([...earlier, ...all]);
  // A NameNode can still abort its promotion after it has started its services, so only the last one counts.
  const steps = withoutUncommitted(events, scene, session)
    .filter(({ event }) => !('timer' in event) && !('step' in event && event.step === 'BecameActive'))
    .map(({ event, seen }) => ({ event, seen: event.type === 'ElectionLeft' ? givingUpOf(seen) : seen }));
  const promotion: LabEvent = { type: 'StepLogged', step: 'BecameActive', text: 'is ACTIVE' };
  const entries = [
    // A log shows that a timer ran only once it has expired.
    ...expiriesOf(events).flatMap(({ timer, key, valueMs, seen }) =>
      expired({ timer, key, target: '', timeoutMs: valueMs }).map((event) => entryOf(event, seen)),
    ),
    ...all.filter(isLeading).map((seen): LoggedEntry => {
      return { entry: { kind: 'state', role: seen.daemon.id, wallMs: seen.at, state: 'leader', detail: '' }, seen };
    }),
    ...steps.map(({ event, seen }) => entryOf(event, seen)),
    ...(session === undefined ? [] : impliedRequest(scene, session, startMs)),
    ...(scene.to === undefined ? [] : [entryOf(promotion, end, scene.to.id)]),
  ].filter(({ seen }) => seen.at >= startMs && seen.at <= end.at);
  return inEventOrder(entries, placeOf);
}

const placeOf = ({ entry, seen: { at, daemon } }: LoggedEntry): EventPlace => ({
  wallMs: at,
  role: daemon.id,
  kind: daemon.kind,
  event: entry.kind === 'event' ? entry.event : undefined,
});

/** An idle elector yields within this time of its ZKFC's decision to quit. */
const YIELD_MS = 100;

/** The record with which a ZKFC that has decided to quit gives up the lock. Its elector can be blocked until then. */
function givingUpOf(quit: Observation): Observation {
  const { observations, repeatedSteps = [] } = quit.daemon;
  const yielded = firstFrom(observations, quit.at, (seen) => seen.name === 'yielded' || isStart(seen));
  if (yielded?.name !== 'yielded') return quit;
  // However short the wait was, a blocked elector first logs the end of what it was doing.
  if (yielded.at - quit.at <= YIELD_MS && yielded.record.line <= quit.record.line + 1) return quit;
  // If that failed, it closes its session before it yields.
  const isAbandoning = (seen: Observation): boolean => seen.name === 'election-abandoned' && byTime(seen, quit) > 0;
  const abandoned = [observations, repeatedSteps].flatMap((own) => firstFrom(own, quit.at, isAbandoning) ?? []);
  return [yielded, ...abandoned].sort(byTime)[0] ?? yielded;
}

/** If a leader had to expire the lock's session, then no earlier request to end it was committed. */
function withoutUncommitted(
  events: readonly LoggedEvent[],
  { daemons, attempt }: Scene,
  session: bigint | undefined,
): readonly LoggedEvent[] {
  const endsSession = ({ event, seen }: LoggedEvent): boolean =>
    seen.daemon.kind === 'zookeeper' && 'session' in event && event.session === session;
  const expiry = events.findLast(
    (each) =>
      each.event.type === 'SessionExpired' &&
      endsSession(each) &&
      each.seen.at <= (attempt?.at ?? Infinity) &&
      !isDeposed(each.seen, daemons),
  );
  return events.filter((each) => !endsSession(each) || each.seen.at >= (expiry?.seen.at ?? -Infinity));
}

/** A standalone server logs no request to end a session, and an excerpt can lack it. Its reason then dates it. */
function impliedRequest({ all, onset, daemons }: Scene, session: bigint, startMs: number): readonly LoggedEntry[] {
  const last = all
    .filter(named('session-expiring', 'session-closing'))
    .findLast(({ values }) => hexadecimal(values.session) === session);
  if (last?.name === 'session-expiring')
    return [entryOf({ type: 'EphemeralsDeleted', session, isRequest: true }, last)];
  const isStandalone = daemons.some((daemon) => messagesOf(daemon, 'zk-standalone').length > 0);
  const yielded = onset.find(({ name, at }) => name === 'yielded' && at >= startMs);
  return last === undefined && isStandalone && yielded !== undefined
    ? [entryOf({ type: 'SessionClosed', session, isRequest: true }, yielded)]
    : [];
}
