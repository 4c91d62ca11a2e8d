/** The loss of ZooKeeper's leader, from which the ensemble recovered by an election. */
import { between, type Daemon, firstFrom, lastBefore, named, type Observation } from '../observation.js';
import type { Scene } from '../scene.js';
import { shortHost } from '../sources/names.js';
import { isDeposed, isLeading, leaderAt, MIN_OUTAGE_MS, tickFor } from './ensemble.js';
import { type Condition, type Rule, some } from './rule.js';

/** A new leader starts to track sessions within this time of its election. */
const SYNC_MS = 1000;
/** With the usual syncLimit, followers notice a silent leader within this time of their clients. */
const SYNC_LIMIT_MS = 15_000;
/** A shorter wait for the lock is no obstacle. */
const MIN_WAIT_MS = 2000;
/** A ZKFC that has connected takes a free lock within this time. */
const WIN_MS = 1000;

/** The election, or the start of a standalone server, that restarted the timeout of the lock's session. */
export function restartOfTimeout(scene: Scene, expiryMs: number, timeoutMs: number): Observation | undefined {
  const near = between(scene.all, expiryMs - timeoutMs - tickFor(timeoutMs) - SYNC_MS, expiryMs);
  const restart =
    near.findLast(isLeading) ??
    near.find((seen) => named('zk-elected', 'zk-standalone')(seen) && seen.at <= expiryMs - timeoutMs);
  // A ZKFC that had its session with the new leader fell silent only afterwards.
  const hasResumed = near.some(
    ({ name, at, values }) =>
      name === 'session-established' && values.session === scene.session && at >= (restart?.at ?? Infinity),
  );
  return hasResumed ? undefined : restart;
}

/** How a server noticed that it had no leader, and the election. */
const recordsOf = (election: Observation, { all }: Scene): readonly Observation[] => {
  const own = all.filter(({ daemon, at }) => daemon === election.daemon && at <= election.at);
  return [own.findLast(named('zk-peer-lost')) ?? own.findLast(named('zk-looking')), election].flatMap((it) => it ?? []);
};

/** The session that held the lock outlived the leader, and had to expire under the new one. */
export const leaderLost: Condition = (scene) => {
  const { all, session, episode } = scene;
  const wonMs = episode.alarms.find(named('lock-won', 'promotion-started'))?.at ?? Infinity;
  const expiries = all.filter((seen) => seen.name === 'session-expiring' && !isDeposed(seen, scene.daemons));
  const expiry = scene.expiry ?? expiries.findLast(({ at, values }) => values.session === session && at <= wonMs);
  if (expiry === undefined || !scene.hadActive) return undefined;
  const election = restartOfTimeout(scene, expiry.at, Number(expiry.values.timeout ?? 0));
  return election?.daemon === expiry.daemon && isLeading(election)
    ? [...recordsOf(election, scene), expiry]
    : undefined;
};

/** The lock was given up, and a standby took it as soon as it had connected to the new leader's ensemble. */
export const electionAwaited: Condition = (scene) => {
  const released = scene.expiry ?? scene.onset.find(named('yielded'));
  const won = scene.episode.alarms.find(named('lock-won'));
  if (released === undefined || won === undefined) return undefined;
  const election = between(scene.all, released.at + MIN_WAIT_MS, won.at).findLast(isLeading);
  const back = election && firstFrom(won.daemon.observations, election.at, named('connected'));
  if (election === undefined || back === undefined || won.at - back.at > WIN_MS) return undefined;
  return some([...recordsOf(election, scene), back]);
};

/**
 * The election shows the loss of one server only if it followed that loss at once. Otherwise the ensemble may have had
 * no quorum, which incomplete logs cannot prove.
 */
export const prompt =
  (condition: Condition): Condition =>
  (scene) => {
    const records = condition(scene);
    const [lost, election] = [records?.find(named('zk-peer-lost')), records?.find(isLeading)];
    if (lost === undefined || election === undefined || election.at - lost.at > MIN_OUTAGE_MS) return undefined;
    const waitedLong = (daemon: Daemon): boolean => {
      const last = lastBefore(
        daemon.observations,
        lost.at,
        named('zk-looking', 'zk-elected', 'disconnected', 'connected'),
      );
      if (last?.name === 'zk-looking') return lost.at - last.at > MIN_OUTAGE_MS;
      return last?.name === 'disconnected' && daemon.member !== scene.from && lost.at - last.at > SYNC_LIMIT_MS;
    };
    return scene.daemons.some(waitedLong) ? undefined : records;
  };

/** Whether the loss of the leader belongs to the trigger: it took the active's host or session with it. */
export function includesLeader(trigger: Rule<string> | undefined, scene: Scene): boolean {
  if (trigger?.name !== 'host-lost') return trigger?.variant === 'ensemble';
  const election = (leaderLost(scene) ?? electionAwaited(scene))?.find(isLeading);
  const former = leaderAt(scene.daemons, election?.at ?? 0)?.host;
  const host = scene.from?.host;
  return former === undefined || host === undefined || shortHost(former) === shortHost(host);
}
