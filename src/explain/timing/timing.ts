/** The times, timers and merged timeline of an incident. */
import { SESSION_TIMEOUT } from '../../base/timer-keys.js';
import { findFailure } from '../../logs/messages/failures.js';
import type { Diagnosis, Incident } from '../incident.js';
import {
  byTime,
  differ,
  evidenceOf,
  firstFrom,
  groupBy,
  isTimed,
  MINUTE_MS,
  named,
  type Observation,
} from '../observation.js';
import { uncitedPauses } from '../pauses.js';
import { rootExceptionOf } from '../../logs/quote.js';
import { forcedTakeover } from '../rules/interventions.js';
import type { Verdict } from '../rules/rule.js';
import type { Scene } from '../scene.js';
import { eventsOfRecords } from '../translate.js';
import { phasesOf } from './phases.js';
import { startOf } from './start.js';
import { expiriesOf, fencingOf, sessionTimeoutOf } from './expiries.js';

const EXPIRY_TRIGGERS: readonly (Diagnosis | undefined)[] = ['zkfc-lost', 'zk-session-lost', 'host-lost'];

type Times = 'startMs' | 'endMs' | 'durationMs' | 'startUncertaintyMs';
type Timing = Pick<
  Incident,
  Times | 'phases' | 'unknownPhases' | 'failedPromotions' | 'timers' | 'evidence' | 'failure' | 'fencing' | 'notes'
>;

export function timingOf(scene: Scene, trigger: Verdict<Diagnosis> | undefined, cited: readonly Observation[]): Timing {
  const { promotion, alarms } = scene.episode;
  const sessionMs = sessionTimeoutOf(scene);
  const hasExpired =
    scene.expiry !== undefined || (EXPIRY_TRIGGERS.includes(trigger?.rule.name) && !scene.onset.some(named('yielded')));
  const takeover = eventsOfRecords(scene.takeover);
  const fencing = fencingOf(takeover);
  const waits = [eventsOfRecords(scene.onset), takeover].flatMap(expiriesOf);
  const timers = Object.fromEntries(
    [{ key: SESSION_TIMEOUT, valueMs: sessionMs }, ...waits].flatMap(({ key, valueMs }) =>
      valueMs ? [[key, valueMs]] : [],
    ),
  );
  const start = startOf(scene, trigger?.evidence ?? [], hasExpired ? sessionMs : undefined);
  // A ZKFC confirms a forced promotion whenever it next wins an election.
  const forced = promotion && forcedTakeover(scene) && alarms.findLast(named('writing'));
  const end = servingOf(scene) ?? forced ?? promotion ?? alarms.at(-1) ?? scene.symptom;
  const hasTimes = scene.all.some(isTimed) && (promotion === undefined || (isTimed(end) && isTimed(scene.symptom)));
  const { marks, ...phases } = hasTimes
    ? phasesOf(scene, { startMs: start.at, end, expiredAfterMs: hasExpired ? (sessionMs ?? 0) : undefined })
    : { marks: [], phases: [] };
  const failed = failureOf(scene);
  const failure = failed.map(evidenceOf)[0] ?? null;
  const period = { startMs: start.at, earliestMs: start.at - (start.uncertaintyMs ?? 0), endMs: end.at };
  const pauses = uncitedPauses(scene, cited, hasTimes ? period : undefined);
  const shown = [...cited, ...failed, ...marks, end, ...pauses.map(({ seen }) => seen)];
  const evidence = timelineOf(scene, shown, start.at, end.at).map(evidenceOf);
  const pauseNotes = pauses.map(({ note }) => note);
  if (!hasTimes) {
    const notes = [...pauseNotes, 'Timestamps are missing, so no times are reported.'];
    return {
      startMs: null,
      endMs: null,
      durationMs: null,
      startUncertaintyMs: null,
      phases: [],
      timers,
      evidence,
      failure,
      fencing,
      notes,
    };
  }
  return {
    startMs: start.at,
    endMs: end.at,
    durationMs: promotion === undefined ? null : end.at - start.at,
    startUncertaintyMs: start.uncertaintyMs,
    ...phases,
    timers,
    evidence,
    failure,
    fencing,
    notes: [
      ...pauseNotes,
      ...(start.note === undefined ? [] : [start.note]),
      ...(leftInVain(phases.phases) ? [LEFT_IN_VAIN] : []),
    ],
  };
}

const LEFT_IN_VAIN =
  'The ZKFC left the election, but could not close its session. The session timeout may have begun before that.';

const leftInVain = (phases: Incident['phases']): boolean =>
  phases.some(({ phase }) => phase === 'detect') &&
  phases.some(({ phase, waits }) => phase === 'expire' && waits.some(({ key }) => key === SESSION_TIMEOUT));

/** The record from which a live lab also reports BecameActive. */
function servingOf({ all, to, attempt, episode }: Scene): Observation | undefined {
  const since = episode.alarms.findLast(named('promotion-started', 'writing')) ?? attempt;
  if (to === undefined || since === undefined) return undefined;
  const isServing = (seen: Observation): boolean =>
    seen.name === 'services-started' && isTimed(seen) && seen.at >= since.at && !differ(seen.daemon.member, to);
  // The next incident can begin before this promotion is complete.
  const { observations } = since.daemon;
  const next = firstFrom(
    observations,
    since.at,
    (seen) => isServing(seen) || (seen.at > since.at && endsPromotion(seen)),
  );
  return all.find(isServing) ?? (since.name === 'writing' && next && isServing(next) ? next : undefined);
}

const endsPromotion = ({ name, pattern }: Observation): boolean =>
  name === 'promotion-started' || pattern.enters === 'starting';

const endsAttempt = named(
  'journal-failed',
  'transition-aborted',
  'activation-failed',
  'election-abandoned',
  'zkfc-fatal',
);
/** A NameNode, its ZKFC and the elector report one failure within this time. */
const SAME_FAILURE_MS = 1500;

/** The first report of the last failed attempt has the original exception. The others wrap it or see only the exit. */
function failureOf({ all, attempt, episode: { promotion } }: Scene): readonly Observation[] {
  const every = all.filter(
    (seen) =>
      endsAttempt(seen) &&
      (seen.standing === 'promoting' || (seen.name === 'transition-aborted' && seen.standing !== 'active')) &&
      seen.at >= (attempt ?? seen).at &&
      seen.at <= (promotion?.at ?? Infinity),
  );
  // After a NameNode has aborted, its ZKFC's further attempts only find no process.
  const hasAborted = every.some(({ daemon }) => daemon.kind === 'namenode');
  const foundNoProcess = ({ daemon, record }: Observation): boolean =>
    daemon.kind === 'zkfc' && ['refused', 'closed'].includes(findFailure(record.message)?.kind ?? '');
  const reports = every.filter((seen) => !hasAborted || !foundNoProcess(seen));
  const last = reports.filter(({ at }) => at >= (reports.at(-1)?.at ?? 0) - SAME_FAILURE_MS);
  const explained = last.filter(({ record }) => rootExceptionOf(record.message) !== undefined);
  const own = explained.filter(({ daemon }) => daemon.kind === 'namenode');
  return [...own, ...explained, ...last].slice(0, 1);
}

/** The cited records, and the first and last of every other message of each daemon. */
function timelineOf(
  scene: Scene,
  cited: readonly Observation[],
  startMs: number,
  endMs: number,
): readonly Observation[] {
  const { all, expiry, episode, onset } = scene;
  const isRelevant = (seen: Observation): boolean => {
    if (named('session-expiring', 'session-dropped', 'session-closing')(seen)) return seen === expiry;
    if (seen.name === 'session-closed') return onset.includes(seen) && seen.at >= startMs;
    return seen.pattern.meaning !== undefined && seen.at >= startMs && seen.at <= endMs;
  };
  const late = episode.aftermath.filter(
    (seen) => named('standby-started', 'exited')(seen) && seen.at - endMs < MINUTE_MS,
  );
  const groups = groupBy([...all.filter(isRelevant), ...late], ({ name, daemon }) => `${daemon.id} ${name}`);
  const ends = [...groups.values()].flatMap((group) =>
    group.filter((seen, index) => index === 0 || (index === group.length - 1 && seen.at - (group[0]?.at ?? 0) > 500)),
  );
  return [...new Set([...cited, ...ends])].sort(byTime);
}
