/** Opens a read-only watcher of a real cluster, and polls it for a readiness verdict. */
import { controllerOf, type ClusterMap } from '../base/cluster-map.js';
import { rolesOf } from '../observe/cluster-state.js';
import { CACHE_LIMIT_MS } from '../observe/watch/health-checks.js';
import { userName } from '../cluster/plan/surroundings.js';
import { discover, type Start } from '../observe/watch/discovery.js';
import { readWatchTarget, type WatchTarget } from '../observe/watch/target.js';
import { ClusterWatcher, type WatchedStatus } from '../observe/watch/watcher.js';
import { sleep } from '../host/host.js';
import { createLiveHost } from '../host/live/index.js';
import { assessReadiness } from '../readiness/assess.js';
import { nextReadLimitMs } from '../readiness/tailing.js';
import { qualifyingLinks } from '../readiness/text.js';
import { labAt } from './watched-lab.js';

export const CLUSTER_POLL_MS = 1500;
/** How long to wait for a late heartbeat, or for the health checks of a ZKFC that does not answer to stop. */
const DOUBT_LIMIT_MS = 35_000;

/** Reads the configuration in `dir` and connects to nothing yet. Throws as `readWatchTarget` does. */
export function watchCluster(dir: string, env: NodeJS.ProcessEnv, nameservice?: string): ClusterWatcher {
  return watchTarget(readWatchTarget(dir, env, nameservice), env);
}

export const watchTarget = (target: WatchTarget, env: NodeJS.ProcessEnv): ClusterWatcher =>
  new ClusterWatcher(target, createLiveHost({ id: 'watcher', env }), userName(env));

/** Asks the NameNodes for the addresses that `start` lacks. Rejects as `discover` does. */
export async function discoverCluster(start: Start, timeoutMs: number): Promise<ClusterWatcher> {
  const { env } = start;
  const host = createLiveHost({ id: 'watcher', env });
  return watchTarget(await discover(start, { host, user: userName(env), timeoutMs, labAt }), env);
}

/** Polls until the health checks have been sampled and no heartbeat is in doubt, or until that has taken too long. */
export async function sampleCluster(
  watcher: ClusterWatcher,
  timeoutMs: number,
  onWait: (first: WatchedStatus) => void,
): Promise<WatchedStatus> {
  const { clock } = watcher;
  let status = await watcher.poll(timeoutMs);
  // A daemon's first answer on /jmx is its slowest. The second poll awaits the same request.
  if (status.endpoints.some(({ unavailable }) => unavailable === 'slow')) status = await watcher.poll(timeoutMs);
  const startMs = clock.nowMs();
  const isIncomplete = (): boolean => needsSample(watcher.target.map, status, clock.nowMs() - startMs);
  if (isIncomplete()) onWait(status);
  while (isIncomplete()) {
    await sleep(clock, CLUSTER_POLL_MS);
    status = await watcher.poll(timeoutMs);
  }
  return status;
}

/** Polls on until each standby's next read from the JournalNodes, unless the verdict does not depend on it. */
export async function awaitTailing(
  watcher: ClusterWatcher,
  timeoutMs: number,
  sampled: WatchedStatus,
  onWait: (limitMs: number) => void,
): Promise<WatchedStatus> {
  const { clock, target } = watcher;
  const limitMs = Math.max(
    ...rolesOf(sampled)
      .filter(({ tailing }) => tailing)
      .map(nextReadLimitMs),
  );
  const deadlineMs = clock.nowMs() + limitMs;
  const isUnseen = (status: WatchedStatus): boolean =>
    qualifyingLinks(assessReadiness(target.map, status)).some(({ id }) => id === 'journal-quorum');
  let status = sampled;
  if (isUnseen(status)) onWait(limitMs);
  while (isUnseen(status) && clock.nowMs() < deadlineMs) {
    await sleep(clock, CLUSTER_POLL_MS);
    status = await sampleCluster(watcher, timeoutMs, () => {});
  }
  return status;
}

function needsSample(map: ClusterMap, status: WatchedStatus, waitedMs: number): boolean {
  const roles = rolesOf(status);
  const mayDoubt = waitedMs < DOUBT_LIMIT_MS;
  return roles.some(({ id, healthChecks, missedHeartbeats }) => {
    if (mayDoubt && missedHeartbeats !== undefined && missedHeartbeats.late > missedHeartbeats.silent) return true;
    const zkfc = roles.find((role) => role.id === controllerOf(map, id)?.id);
    if (zkfc === undefined || zkfc.state === 'dead') return false;
    // The first refresh of the cache can come too early to decide anything.
    if (healthChecks === 'sampling') return waitedMs < 2 * CACHE_LIMIT_MS;
    // Cached counters may still rise after the ZKFC has frozen.
    return mayDoubt && healthChecks === 'running' && zkfc.unavailable === 'slow';
  });
}
