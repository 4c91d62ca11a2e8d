/** How much longer a failover can take with a cluster's timers than with those that a default time limit assumes. */
import { orElse } from '../base/or-else.js';
import {
  CONNECT_RETRY_INTERVAL,
  CONNECT_TIMEOUT,
  GRACEFUL_FENCE_TIMEOUT,
  HEALTH_TIMEOUT,
  JOURNAL_TIMEOUT,
  SESSION_TIMEOUT,
  SSH_TIMEOUT,
  THREAD_DUMP_TIMEOUT,
} from '../base/timer-keys.js';
import type { Configuration } from './hadoop/contract.js';
import { CORE_DEFAULTS } from './hadoop/gen/core-default.js';
import { HDFS_DEFAULTS } from './hadoop/gen/hdfs-default.js';
import { OVERLAYS, type Profile } from './profile.js';

/** A failover can wait for each of these once. */
const TIMERS = [
  SESSION_TIMEOUT,
  HEALTH_TIMEOUT,
  THREAD_DUMP_TIMEOUT,
  GRACEFUL_FENCE_TIMEOUT,
  SSH_TIMEOUT,
  JOURNAL_TIMEOUT,
  'ha.health-monitor.check-interval.ms',
  'ha.health-monitor.sleep-after-disconnect.ms',
];
const FENCE_RETRIES = 'ha.failover-controller.graceful-fence.connection.retries';

/** The keys that `timerAllowanceMs` counts. */
export const FAILOVER_TIMERS: readonly string[] = [...TIMERS, FENCE_RETRIES, CONNECT_TIMEOUT, CONNECT_RETRY_INTERVAL];

/** A role that returns can wait for each of these once. */
const RETURN_TIMERS = [
  'dfs.ha.log-roll.period',
  'dfs.ha.tail-edits.period',
  'dfs.heartbeat.interval',
  'dfs.namenode.safemode.extension',
];

/** Some sites disable a timeout with a huge value, and a run must still end. */
const MAX_ALLOWANCE_MS = 900_000;

/** The time to add to a limit that was chosen for the timers of `assumed`. It is 0 if no timer is longer. */
export function timerAllowanceMs(conf: Configuration, assumed: Profile): number {
  const before = (key: string): number =>
    Number(OVERLAYS[assumed].hadoop[key] ?? CORE_DEFAULTS[key] ?? HDFS_DEFAULTS[key]);
  // A role that reads an invalid value reports it.
  const now = (key: string): number =>
    orElse(() => (key === FENCE_RETRIES ? conf.getInt(key) : conf.getTimeMs(key)), before(key));
  const waitsOf = (value: (key: string) => number): readonly number[] => [
    ...TIMERS.map(value),
    (value(FENCE_RETRIES) + 1) * (value(CONNECT_TIMEOUT) + value(CONNECT_RETRY_INTERVAL)),
  ];
  const assumedMs = waitsOf(before);
  const extraMs = waitsOf(now).reduce((sum, ms, index) => sum + Math.max(0, ms - (assumedMs[index] ?? ms)), 0);
  return Math.min(extraMs, MAX_ALLOWANCE_MS);
}

/** The default limit of a wait for a NameNode that accepts writes: one minute with the timers of the fast profile. */
export const writableLimitMs = (conf: Configuration): number => 60_000 + timerAllowanceMs(conf, 'fast');

/** The allowance over the fast profile for a failover, and for the return of the roles that failed. */
export function recoveryAllowanceMs(conf: Configuration): number {
  const returnMs = RETURN_TIMERS.reduce(
    (sum, key) =>
      sum +
      Math.max(
        0,
        orElse(() => conf.getTimeMs(key), 0),
      ),
    0,
  );
  return Math.min(timerAllowanceMs(conf, 'fast') + returnMs, MAX_ALLOWANCE_MS);
}

/** A copy that was ordered to a dead DataNode is ordered again after this timeout, which is checked that often. */
export const repairAllowanceMs = (conf: Configuration): number =>
  Math.min(2000 * orElse(() => conf.getInt('dfs.namenode.reconstruction.pending.timeout-sec'), 0), MAX_ALLOWANCE_MS);
