/** An episode with its surroundings, arranged for the rules: who was involved, and which records concern which side. */
import { type Episode, isSerious, mayBeActive } from './episodes.js';
import {
  beganAt,
  between,
  byTime,
  type Daemon,
  differ,
  isTimed,
  lastBefore,
  lengthMs,
  messagesOf,
  type Member,
  MINUTE_MS,
  named,
  type Observation,
} from './observation.js';
import { isDeposed } from './rules/ensemble.js';

export interface Scene {
  readonly episode: Episode;
  readonly daemons: readonly Daemon[];
  readonly from: Member | undefined;
  readonly to: Member | undefined;
  /** Every record from shortly before the episode to shortly after it. */
  readonly all: readonly Observation[];
  /** The records of the failing NameNode and its ZKFC about what began before it lost the lock. */
  readonly onset: readonly Observation[];
  /** The records of the daemons that took over, or should have. */
  readonly takeover: readonly Observation[];
  /** The first alarm that is more than a warning, if there is one. */
  readonly symptom: Observation;
  /** The first step of a takeover. */
  readonly attempt: Observation | undefined;
  /** The id of the session that held the lock, if the log of its ZKFC shows it. */
  readonly session: string | undefined;
  /** ZooKeeper's record of the expiry that took the lock from a ZKFC that had not given it up. */
  readonly expiry: Observation | undefined;
  /** Whether the logs show that an active NameNode was lost, as opposed to a cluster that is starting. */
  readonly hadActive: boolean;
}

/** Records of other daemons that can show the loss of the active, if its own logs have nothing. */
export const showsLossElsewhere = named('session-expiring', 'roll-failed', 'epoch-promised');

const MARGIN_MS = 3 * MINUTE_MS;
const SLACK_MS = 2500;

export function scenesOf(
  episodes: readonly Episode[],
  timeline: readonly Observation[],
  daemons: readonly Daemon[],
): readonly Scene[] {
  const longestPauseMs = timeline.filter(named('pause')).reduce((most, seen) => Math.max(most, lengthMs(seen)), 0);
  return episodes.map((episode, index) => {
    const previous = episodes[index - 1];
    const after = previous?.alarms.at(-1);
    const before = episodes[index + 1]?.alarms[0];
    const fromMs =
      beganAt(episode.alarms.find(({ pattern }) => pattern.alarm !== 'warning') ?? episode.alarms[0]) - MARGIN_MS;
    const toMs = (episode.alarms.at(-1)?.at ?? 0) + MARGIN_MS;
    const explained = new Set(previous?.aftermath.filter((seen) => isTimed(seen) && seen.pattern.alarm !== undefined));
    const near = between(timeline, fromMs, toMs + longestPauseMs).filter(
      (seen) =>
        (seen.at <= toMs || (seen.name === 'pause' && beganAt(seen) <= toMs)) &&
        !explained.has(seen) &&
        // Without timestamps, a NameNode's lines cannot be ordered against a ZKFC's.
        ((!isTimed(seen) && seen.daemon.kind === 'namenode') ||
          ((after === undefined || byTime(seen, after) > 0) && (before === undefined || byTime(seen, before) < 0))),
    );
    return sceneOf(episode, [...new Set([...near, ...episode.aftermath])].sort(byTime), daemons);
  });
}

function sceneOf(episode: Episode, all: readonly Observation[], daemons: readonly Daemon[]): Scene {
  const { alarms, promotion, active } = episode;
  const attempt = alarms.find(({ pattern, standing }) => pattern.alarm === 'takeover' || standing === 'promoting');
  // A later attempt can fence a standby whose own promotion failed.
  const retry = alarms.find(named('promotion-started', 'activating'));
  const fenced = all.find(
    ({ target, daemon, at }) =>
      target !== undefined &&
      target !== daemon.member &&
      (at <= (retry?.at ?? Infinity) || target !== retry?.daemon.member),
  )?.target;
  const losses = [...alarms, ...episode.aftermath].filter(
    (seen) =>
      isSerious(seen) &&
      mayBeActive(seen) &&
      seen.daemon.member !== undefined &&
      !differ(seen.daemon.member, active ?? fenced),
  );
  const loss = losses.find((seen) => alarms.includes(seen));
  const isColdStart = attempt?.standing === 'starting' && active === undefined && loss === undefined;
  const isLoss = (seen: Observation): boolean =>
    seen.standing === 'active' || seen.pattern.alarm === 'loss' || seen.name === 'epoch-refused';
  const lost = losses.find(isLoss)?.daemon.member;
  const unnoticed = showsLossElsewhere(alarms[0]) ? active : undefined;
  // If a daemon of the active fails to start, then its silent end came first.
  const restarted = all.find(
    ({ daemon, pattern, standing, at }) =>
      daemon.member === active && pattern.enters === 'starting' && standing === 'active' && at <= alarms[0].at,
  )?.daemon.member;
  const from = (attempt && !isColdStart ? (fenced ?? active) : undefined) ?? lost ?? unnoticed ?? restarted;
  const hadActive = from !== undefined || (!isColdStart && showsPredecessor(all, attempt));
  const symptom =
    (unnoticed && alarms[0]) ??
    [hadActive ? loss : alarms.find(isSerious), attempt].filter((seen) => seen !== undefined).sort(byTime)[0] ??
    alarms.find(isSerious) ??
    alarms[0];

  const isOld = (seen: Observation): boolean =>
    seen.daemon.member !== undefined &&
    seen.standing !== 'promoting' &&
    (seen.daemon.member === from || (!differ(seen.daemon.member, from) && mayBeActive(seen)));
  const cutoff = alarms.find(named('lock-won', 'should-fence', 'promotion-started'));
  const restart = all.find((seen) => isOld(seen) && seen.pattern.enters === 'starting' && byTime(seen, symptom) > 0);
  const isOnset = (seen: Observation): boolean =>
    isOld(seen) &&
    seen.standing !== 'starting' &&
    (!isTimed(cutoff ?? restart) || beganAt(seen) <= Math.min(cutoff?.at ?? Infinity, restart?.at ?? Infinity));
  const untilPromotion = all.filter(({ at }) => at <= (promotion?.at ?? Infinity));
  const onset = hadActive ? all.filter(isOnset) : untilPromotion;
  const takeover = untilPromotion.filter(
    (seen) =>
      seen.daemon.member !== undefined &&
      seen.at >= symptom.at &&
      (seen.standing === 'promoting' || differ(seen.daemon.member, from)),
  );
  const to = promotion?.daemon.member;
  const zkfc = daemons.find(({ kind, member }) => kind === 'zkfc' && member === from);
  const session = lockSessionOf(zkfc, symptom);
  return {
    episode,
    daemons,
    from,
    to,
    all,
    onset,
    takeover,
    symptom,
    attempt,
    hadActive,
    session,
    expiry: expiryOf(
      all.filter((seen) => seen.name !== 'session-expiring' || !isDeposed(seen, daemons)),
      onset,
      zkfc,
      session,
    ),
  };
}

/** Whether a takeover whose other side is not in the logs replaced an active NameNode. */
function showsPredecessor(all: readonly Observation[], attempt: Observation | undefined): boolean {
  if (attempt === undefined || all.some(({ name, values }) => name === 'epoch-started' && values.epoch === '1'))
    return false;
  if (
    all.some(
      named(
        'should-fence',
        'graceful-failed',
        'graceful-succeeded',
        'fence-started',
        'fence-succeeded',
        'fence-failed',
        'method-failed',
        'cede-asked',
      ),
    )
  )
    return true;
  if (attempt.name === 'lock-won') return attempt.standing === 'standby';
  const hasJustStarted = all.some(
    (seen) => seen.daemon === attempt.daemon && seen.standing === 'starting' && attempt.at - seen.at < MINUTE_MS / 2,
  );
  return (
    !hasJustStarted &&
    all.some(named('standby-stopped', 'writing')) &&
    !all.some(named('no-breadcrumb', 'own-breadcrumb'))
  );
}

/** The session in which the ZKFC last won the lock. An excerpt can lack that election. */
function lockSessionOf(zkfc: Daemon | undefined, symptom: Observation): string | undefined {
  if (zkfc === undefined) return undefined;
  const won = lastBefore(messagesOf(zkfc, 'lock-won'), symptom.at);
  return lastBefore(messagesOf(zkfc, 'session-established'), (won ?? symptom).at + 1)?.values.session;
}

/** An ensemble expires other clients' sessions too, so the id or at least the moment must fit. */
function expiryOf(
  all: readonly Observation[],
  onset: readonly Observation[],
  zkfc: Daemon | undefined,
  session: string | undefined,
): Observation | undefined {
  const won = all.find(named('lock-won', 'promotion-started'));
  const untilMs = Math.min((won?.at ?? Infinity) + 1000, onset.find(named('yielded', 'election-quit'))?.at ?? Infinity);
  const expiries = all.filter(({ name, at }) => name === 'session-expiring' && at < untilMs);
  if (session !== undefined) return expiries.findLast(({ values }) => values.session === session);
  if (onset.some(named('yielded', 'election-quit'))) return undefined;
  const mentioned = new Set(all.flatMap(({ daemon, values }) => (daemon === zkfc && values.session) || []));
  return (
    expiries.findLast(({ values }) => mentioned.has(values.session ?? '')) ??
    expiries.findLast(({ at }) => won !== undefined && won.at - at < SLACK_MS)
  );
}
