/** Opens a read-only watcher of a real cluster, and polls it for a readiness verdict. */
import { controllerOf, type ClusterMap } from '../base/cluster-map.js';
import { rolesOf, type RoleState } from '../observe/cluster-state.js';
import { CACHE_LIMIT_MS } from '../observe/watch/health-checks.js';
import { userName } from '../cluster/plan/surroundings.js';
import { discover, type Start } from '../observe/watch/discovery.js';
import { readWatchTarget, type WatchTarget } from '../observe/watch/target.js';
import { ClusterWatcher, type WatchedStatus } from '../observe/watch/watcher.js';
import { sleep } from '../host/host.js';
import { createLiveHost } from '../host/live/index.js';
import { assessReadiness } from '../readiness/assess.js';
import { nextReadLimitMs } from '../readiness/tailing.js';
import { decidingLinks } from '../readiness/text.js';
import { labAt } from './watched-lab.js';

export const CLUSTER_POLL_MS = 1500;
/** How long to wait for a late heartbeat, or for the health checks of a ZKFC that does not answer to stop. */
const DOUBT_LIMIT_MS = 35_000;
/** A read shows in Hadoop's metrics when their cache expires, after 10 s by default. */
const READ_SHOWN_MS = 12_000;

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

export interface EvidenceWait {
  readonly timeoutMs: number;
  /** Wait until a read that hangs has timed out, and not only for one tail period. */
  readonly isStrict?: boolean | undefined;
  readonly onSampling?: () => void;
  readonly onTailing?: (leftMs: number) => void;
}

/**
 * Samples the cluster, and polls on until each standby has read from the JournalNodes, or the verdict no longer
 * depends on that. Waiting reveals no other link. The limit counts from the first poll, which is the baseline.
 */
export async function awaitEvidence(watcher: ClusterWatcher, wait: EvidenceWait): Promise<WatchedStatus> {
  const { timeoutMs, isStrict, onSampling, onTailing } = wait;
  const { clock, target } = watcher;
  let startMs = clock.nowMs();
  let status = await sampleCluster(watcher, timeoutMs, () => {
    startMs = clock.nowMs();
    onSampling?.();
  });
  const isUnseen = (): boolean =>
    decidingLinks(assessReadiness(target.map, status)).some(({ id }) => id === 'journal-quorum');
  const standbys = rolesOf(status).filter(({ tailing }) => tailing);
  const deadlineMs = startMs + Math.max(...standbys.map(isStrict === true ? nextReadLimitMs : oneReadMs));
  const mayReveal = (): boolean => clock.nowMs() < deadlineMs && isUnseen();
  if (mayReveal()) onTailing?.(deadlineMs - clock.nowMs());
  while (mayReveal()) {
    await sleep(clock, CLUSTER_POLL_MS);
    status = await sampleCluster(watcher, timeoutMs, () => {});
  }
  return status;
}

const oneReadMs = ({ config }: RoleState): number => (config?.namenode?.tailPeriodMs ?? 0) + READ_SHOWN_MS;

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
