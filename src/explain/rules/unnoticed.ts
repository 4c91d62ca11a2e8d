/** Corrections to the episodes: an election that changes nothing, and a failure that no ZKFC reacted to. */
import type { Episode } from '../episodes.js';
import { byTime, type Daemon, differ, firstFrom, isTimed, logsAfter, named, type Observation } from '../observation.js';
import { showsLossElsewhere } from '../scene.js';
import { isStart, isStop, mentionsHost } from './conditions.js';
import { sessionAt } from './ensemble.js';

const isElectionStep = named(
  'lock-won',
  'breadcrumb',
  'own-breadcrumb',
  'activating',
  'activated',
  'activation-failed',
  'election-abandoned',
);

/** After each reconnection, the ZKFC that holds the lock wins it again. That neither begins nor ends an episode. */
export function dropRepeatedElections(daemons: readonly Daemon[]): void {
  for (const zkfc of daemons.filter(({ kind }) => kind === 'zkfc')) {
    const repeatedSteps: Observation[] = [];
    zkfc.repeatedSteps = repeatedSteps;
    let isRepeating = false;
    zkfc.observations = zkfc.observations.filter((seen, index, observations) => {
      if (seen.name === 'lock-won')
        isRepeating =
          seen.standing === 'active' &&
          !observations.slice(index, index + 3).some(named('should-fence', 'no-breadcrumb'));
      if (!isRepeating) return true;
      if (seen.standing === 'promoting') seen.standing = 'active';
      if (isStart(seen) || named('activated', 'election-lost')(seen)) isRepeating = false;
      if (isElectionStep(seen)) repeatedSteps.push(seen);
      return !isElectionStep(seen);
    });
  }
}

/** A host that is cut off notices that within this time. */
const SILENCE_MS = 2000;

/**
 * If the active's host vanishes while no standby can take over, no ZKFC logs anything. Then the logs end with the
 * expiry of its session or a standby that cannot reach it. If the standby's logs are missing, a new epoch follows.
 */
export function withUnnoticedLoss(episodes: readonly Episode[], timeline: readonly Observation[]): readonly Episode[] {
  const count = episodes.findLastIndex(({ promotion }) => promotion !== undefined) + 1;
  const promotion = episodes[count - 1]?.promotion;
  const active = promotion?.daemon.member;
  if (promotion === undefined || active?.host === undefined || !isTimed(promotion)) return episodes;
  // A standby that fails to start afterwards has an episode of its own, and is the obstacle.
  const alarms = episodes.slice(count).flatMap((episode) => episode.alarms);
  if (alarms.some(({ daemon, pattern }) => daemon.member === active || pattern.alarm === 'takeover')) return episodes;
  const later = timeline.filter(({ at }) => at > promotion.at);
  const own = new Set(timeline.map(({ daemon }) => daemon).filter(({ member }) => member === active));
  const zkfc = [...own].find(({ kind }) => kind === 'zkfc');
  const session = zkfc && sessionAt(zkfc, Infinity)?.values.session;
  const epoch = Number(
    timeline.findLast(({ name, at }) => name === 'epoch-promised' && at <= promotion.at)?.values.epoch,
  );
  // A log that only ends earlier than the others is no failure.
  const servedMs = later.findLast(named('segment-finalized'))?.at ?? promotion.at;
  function isSign({ name, daemon, values, failure, record, at }: Observation): boolean {
    if (name === 'session-expiring') return session !== undefined && values.session === session;
    if (name === 'epoch-promised') return Number(values.epoch) > epoch;
    const isRefused = failure === 'unreachable' || failure === 'refused';
    return isRefused && at > servedMs && differ(daemon.member, active) && mentionsHost(record.message, active);
  }
  const isSilent = (daemon: Daemon, at: number): boolean => {
    const next = firstFrom(daemon.observations, at);
    return next === undefined ? !logsAfter(daemon, at) : isStart(next);
  };
  const [first, ...others] = later.filter(
    (seen) =>
      showsLossElsewhere(seen) && isSign(seen) && [...own].every((daemon) => isSilent(daemon, seen.at - SILENCE_MS)),
  );
  if (first === undefined || later.some((seen) => own.has(seen.daemon) && isStop(seen) && seen.at < first.at))
    return episodes;
  const before = episodes.filter((episode, index) => index < count || episode.alarms[0].at < first.at);
  const rest = [...others.slice(0, 20), ...episodes.slice(before.length).flatMap((episode) => episode.alarms)];
  return [...before, { alarms: [first, ...rest.sort(byTime)], active, aftermath: [] }];
}
