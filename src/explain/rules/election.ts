/** Why no standby took the free lock: conditions on the ensemble, and on the standbys' ZKFCs. */
import {
  between,
  type Daemon,
  lastBefore,
  lengthMs,
  logsAfter,
  MINUTE_MS,
  named,
  type Observation,
} from '../observation.js';
import type { Scene } from '../scene.js';
import { REACTION_MS } from '../standings.js';
import { sessionTimeoutOf } from '../timing/expiries.js';
import { isStart, isStop, oldDaemon, standbyDaemons } from './conditions.js';
import { quorumOutages, sessionAt, TICK_MS } from './ensemble.js';
import { forcedPromotion } from './interventions.js';
import { type Condition, some } from './rule.js';

const MIN_DISCONNECTION_MS = 5000;

const firstStep = ({ episode }: Scene): Observation | undefined =>
  episode.alarms.find(named('lock-won', 'should-fence', 'activating', 'promotion-started'));

/** A forced promotion wins no election, so whatever kept the ZKFCs from one can outlast it. */
function firstWin(scene: Scene): Observation | undefined {
  const step = firstStep(scene);
  return step && forcedPromotion(scene)?.includes(step) ? undefined : step;
}

/** When the lock was given up, or else when the failure first showed. */
const releaseOf = ({ onset, expiry, symptom }: Scene): Observation =>
  onset.find(named('election-quit')) ?? expiry ?? symptom;

/** The ensemble had no quorum between the failure and the election. */
export const quorumLost: Condition = (scene) => {
  const won = firstWin(scene);
  const standbys = standbyDaemons(scene, 'zkfc');
  // A new leader grants every session a full timeout, also that of a ZKFC that died during the outage.
  const graceMs = scene.onset.some(named('election-quit')) ? 0 : (sessionTimeoutOf(scene) ?? 0) + 2 * TICK_MS;
  const dueMs = Math.min(releaseOf(scene).at + REACTION_MS, firstStep(scene)?.at ?? Infinity);
  const outage = quorumOutages(scene.daemons).findLast(
    ({ startMs, endMs, witnesses }) =>
      (won === undefined ? startMs < dueMs : endMs <= won.at + 1000) &&
      // The old active's host may have been cut off together with a server.
      (standbys.length === 0 || witnesses.some(({ daemon }) => standbys.includes(daemon))) &&
      endMs >= Math.min(scene.symptom.at, (won?.at ?? Infinity) - graceMs),
  );
  return outage && some([...outage.witnesses, outage.end]);
};

/** Why a standby's ZKFC was not in the election. */
type Absence =
  'host' | 'stopped' | 'killed' | 'silent' | 'namenode' | 'unhealthy' | 'frozen' | 'expired' | 'disconnected';

interface Absent {
  readonly kind: Absence;
  readonly records: readonly (Observation | undefined)[];
}

const isReturn = named('healthy', 'connected');
const isVote = named('election-lost', 'activated');

/** ZooKeeper's record of the expiry of the session that a ZKFC had at this time. */
function expiryOf(zkfc: Daemon, at: number, untilMs: number, { daemons }: Scene): Observation | undefined {
  const established = sessionAt(zkfc, at);
  if (established === undefined) return undefined;
  const isIt = (seen: Observation): boolean =>
    seen === established || (seen.name === 'session-expiring' && seen.values.session === established.values.session);
  return daemons
    .filter(({ kind }) => kind === 'zookeeper')
    .flatMap(({ observations }) => lastBefore(observations, untilMs, (it) => isIt(it) || it.at < established.at) ?? [])
    .find(isIt);
}

/**
 * A ZKFC logs each lost election. If it returns and wins at once, or never returns, then the lock was free while it
 * was away. So the records since its last lost election show the obstacle.
 */
function absencesOf(zkfc: Daemon, scene: Scene): readonly Absent[] {
  const won = firstWin(scene);
  const release = releaseOf(scene);
  const isWinner = won?.daemon.member === zkfc.member;
  // If the winner's log shows no return just before, then it was there or the log has a gap.
  if (won && isWinner) {
    // A log that ends before the win must show that the return followed the release.
    const sinceMs = Math.max(won.at - REACTION_MS, logsAfter(zkfc, won.at - 1000) ? -Infinity : release.at);
    if (!between(zkfc.observations, sinceMs, won.at).some(isReturn)) return [];
  }
  const untilMs = firstStep(scene)?.at ?? Math.max(release.at + REACTION_MS, scene.all.at(-1)?.at ?? 0);
  const vote = lastBefore(zkfc.observations, won?.at ?? Math.min(untilMs, release.at + REACTION_MS), isVote);
  const since = between(zkfc.observations, vote?.at ?? release.at - 10 * MINUTE_MS, untilMs);
  const early = since.filter(({ at }) => at <= (isWinner ? untilMs : release.at + REACTION_MS));
  const nameNode = scene.daemons.find(({ kind, member }) => kind === 'namenode' && member === zkfc.member);
  const absences: Absent[] = [];

  const restart = vote && since.find(isStart);
  const stop = early.findLast(isStop);
  const before = early.filter(({ at }) => at < (restart?.at ?? Infinity));
  const quit = before.findLast(named('election-quit'));
  if (quit !== undefined && (isWinner || !since.some(({ name, at }) => name === 'healthy' && at > quit.at))) {
    const check = before.findLast((seen) => named('health-failed', 'health-refused')(seen) && seen.at <= quit.at);
    const isGone = check?.failure === 'refused' || check?.failure === 'closed';
    const exit = nameNode && between(nameNode.observations, vote?.at ?? quit.at - MINUTE_MS, untilMs).find(isStop);
    const kind = isGone && (vote ?? exit) ? 'namenode' : 'unhealthy';
    const reason = before.find(({ name, record }) => name === 'no-resources' && record === check?.record);
    absences.push({ kind, records: [exit, check, reason, quit] });
  }
  if (stop !== undefined && (isWinner || !since.some((seen) => isStart(seen) && seen.at > stop.at)))
    absences.push({ kind: 'stopped', records: [stop, restart] });
  else if (restart !== undefined && isWinner) {
    const own = between(nameNode?.observations ?? [], vote?.at ?? 0, untilMs);
    const boot = quit === undefined && !own.some(isStop) ? own.findLast(isStart) : undefined;
    const isReboot = boot !== undefined && Math.abs(boot.at - restart.at) < MINUTE_MS;
    absences.push({ kind: isReboot ? 'host' : 'killed', records: [vote, restart, isReboot ? boot : undefined] });
  }

  const lost = before.findLast(named('disconnected'));
  const back = lost && since.find((seen) => seen.name === 'connected' && seen.at >= lost.at);
  const timeoutMs = Number(sessionAt(zkfc, lost?.at ?? 0)?.values.timeout ?? 0);
  const awayMs = (back?.at ?? untilMs) - (lost?.at ?? Infinity);
  if (lost !== undefined && (isWinner || back === undefined) && awayMs > Math.max(MIN_DISCONNECTION_MS, timeoutMs)) {
    const expiry = expiryOf(zkfc, lost.at, untilMs, scene) ?? since.find(named('session-rejected'));
    if (!quorumLost(scene)?.includes(lost))
      absences.push({ kind: expiry ? 'expired' : 'disconnected', records: [lost, expiry, back] });
  }
  const frozen = isWinner && absences.length === 0 ? freezeIn(before, scene) : undefined;
  if (frozen !== undefined) absences.push({ kind: 'frozen', records: frozen });
  if (absences.length > 0 || isWinner || vote?.name !== 'election-lost' || lost !== undefined) return absences;
  if (since.some((seen) => isStart(seen) || named('connected', 'session-silent')(seen))) return [];

  // An idle ZKFC logs nothing. ZooKeeper's log shows whether it ran, and without that its silence must do.
  const expiry = expiryOf(zkfc, vote.at, untilMs, scene);
  const isFree = release.name === 'election-quit' || release.name === 'session-expiring';
  const hasWaited = (firstStep(scene)?.at ?? Infinity) - release.at > REACTION_MS;
  const goesOn = scene.daemons.some((daemon) => logsAfter(daemon, release.at + REACTION_MS));
  const isSilent = isFree && hasWaited && goesOn && !scene.daemons.some(({ kind }) => kind === 'zookeeper');
  return expiry || isSilent ? [{ kind: 'silent', records: [vote, expiry, release] }] : [];
}

/** A running ZKFC notices a silent server before its session expires. This one noticed late, and then won at once. */
function freezeIn(records: readonly Observation[], scene: Scene): Absent['records'] | undefined {
  const expired = records.findLast(named('session-expired', 'session-rejected'));
  const lost = records.findLast(({ name, at }) => name === 'disconnected' && at <= (expired?.at ?? -Infinity));
  if (expired === undefined || lost === undefined || quorumLost(scene)) return undefined;
  const timeoutMs = Number(sessionAt(lost.daemon, lost.at - 1)?.values.timeout ?? REACTION_MS);
  const silence = records.findLast(
    (seen) => seen.name === 'session-silent' && lengthMs(seen) > Math.max(MIN_DISCONNECTION_MS, timeoutMs),
  );
  const expiry = expiryOf(lost.daemon, lost.at - 1, lost.at - MIN_DISCONNECTION_MS, scene);
  const release = releaseOf(scene);
  const wasLate = silence ?? (expiry?.name === 'session-expiring' ? expiry : undefined);
  return wasLate || lost.at - release.at > REACTION_MS ? [wasLate, lost, expired] : undefined;
}

/** A slow promotion can outlast its ZKFC's lock. A ZKFC that returned before its end has kept no failover waiting. */
function returnedBeforeTerm(zkfc: Daemon, won: Observation, scene: Scene): boolean {
  const term = lastBefore(oldDaemon(scene, 'namenode')?.observations ?? [], won.at, named('writing'));
  const back = lastBefore(zkfc.observations, won.at + 1, isReturn);
  return term !== undefined && back !== undefined && back.at < term.at;
}

const known = new WeakMap<Scene, readonly Absent[]>();

/** The winner was the first to return. Without a winner, every standby must have been away. */
function absencesIn(scene: Scene): readonly Absent[] {
  const zkfcs = standbyDaemons(scene, 'zkfc');
  const won = firstWin(scene);
  const winner = zkfcs.find(({ member }) => member === won?.daemon.member);
  if (!scene.hadActive) return [];
  if (won && winner) return returnedBeforeTerm(winner, won, scene) ? [] : absencesOf(winner, scene);
  if (won !== undefined && won.daemon.member !== scene.from) return [];
  const each = zkfcs.map((zkfc) => absencesOf(zkfc, scene));
  const isComplete = zkfcs.length >= standbyDaemons(scene, 'namenode').length;
  return isComplete && each.every(({ length }) => length > 0) ? each.flat() : [];
}

export const standbyAbsent =
  (...kinds: readonly Absence[]): Condition =>
  (scene) => {
    const absences = known.get(scene) ?? absencesIn(scene);
    known.set(scene, absences);
    return some(absences.filter(({ kind }) => kinds.includes(kind)).flatMap(({ records }) => records));
  };
