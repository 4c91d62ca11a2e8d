/**
 * Finds the configured timers that account for the phases of a failover. A phase is attributed to the timers that can
 * run in it and whose sum matches its length.
 */
import type { StampedEvent } from '../base/events.js';
import type { Configuration } from '../config/hadoop/contract.js';
import { PHASES, type Phase, type Failover, type PhaseWait } from '../account/failover.js';

export const HEALTH_TIMEOUT = 'ha.health-monitor.rpc-timeout.ms';
export const THREAD_DUMP_TIMEOUT = 'dfs.ha.zkfc.nn.http.timeout.ms';
export const JOURNAL_TIMEOUT = 'dfs.qjournal.write-txns.timeout.ms';
export const CONNECT_RETRY_INTERVAL = 'ipc.client.connect.retry.interval';
export const SSH_TIMEOUT = 'dfs.ha.fencing.ssh.connect-timeout';
export const CONNECT_TIMEOUT = 'ipc.client.connect.timeout';
const FENCE_RETRIES = 'ha.failover-controller.graceful-fence.connection.retries';
export const SESSION_TIMEOUT = 'ha.zookeeper.session-timeout.ms';

/** The timers that can run in each phase, in the order in which they run. */
const TIMERS: Readonly<Partial<Record<Phase, readonly string[]>>> = {
  detect: [HEALTH_TIMEOUT, JOURNAL_TIMEOUT, THREAD_DUMP_TIMEOUT],
  fence: [CONNECT_TIMEOUT, 'ha.failover-controller.graceful-fence.rpc-timeout.ms', SSH_TIMEOUT],
  recover: [
    'dfs.qjournal.new-epoch.timeout.ms',
    'dfs.qjournal.prepare-recovery.timeout.ms',
    'dfs.qjournal.accept-recovery.timeout.ms',
  ],
};

/** A phase may exceed its timers by this fraction plus SLACK_MS. */
const SLACK = 0.15;
const SLACK_MS = 250;
/** Shorter timers cannot be told from ordinary work. */
const SHORTEST_MS = 100;

export interface WaitFacts {
  /** The events between the fault and the first write after it. */
  readonly events: readonly StampedEvent[];
  readonly conf: Configuration;
  /** Where a key's value comes from. */
  readonly whence: (key: string) => string;
}

export function waitsOf({ from, times }: Failover, { events, conf, whence }: WaitFacts): readonly PhaseWait[] {
  const retries = conf.get(FENCE_RETRIES) === undefined ? 0 : conf.getInt(FENCE_RETRIES);
  const timers = (phase: Phase, keys: readonly string[]): readonly PhaseWait[] =>
    keys
      .filter((key) => conf.get(key) !== undefined)
      .map((key) => ({
        phase,
        key,
        valueMs: conf.getTimeMs(key),
        count: key === CONNECT_RETRY_INTERVAL ? retries : key === CONNECT_TIMEOUT ? retries + 1 : 1,
        source: whence(key),
      }));
  const hasExpired = events.some(({ type }) => type === 'SessionExpired');
  const hasExited = events.some(
    (event) =>
      (event.type === 'RoleKilled' && event.target === from && event.cause !== 'power') ||
      (event.type === 'RoleStopped' && event.role === from),
  );
  return PHASES.flatMap((phase) => {
    const lengthMs = times.phases[phase];
    if (lengthMs === undefined) return [];
    if (phase === 'expire') return hasExpired ? timers(phase, [SESSION_TIMEOUT]) : [];
    const matching = bestMatch(timers(phase, TIMERS[phase] ?? []), lengthMs);
    if (phase !== 'fence') return matching;
    // A closed port refuses each attempt at once, so only the pauses between the attempts take time.
    const refused = timers(phase, [CONNECT_RETRY_INTERVAL]);
    const isRefused = hasExited ? covers(lengthMs, sumMs(refused)) : isNear(lengthMs, sumMs(refused));
    return matching.length === 0 && isRefused ? refused : matching;
  });
}

const sumMs = (waits: readonly PhaseWait[]): number =>
  waits.reduce((sum, { valueMs, count }) => sum + valueMs * count, 0);

const covers = (lengthMs: number, timersMs: number): boolean => timersMs >= SHORTEST_MS && lengthMs >= timersMs * 0.95;

const isNear = (lengthMs: number, timersMs: number): boolean =>
  covers(lengthMs, timersMs) && lengthMs <= timersMs * (1 + SLACK) + SLACK_MS;

/** The subset whose sum is closest to the length. Of two that are about as close, the earlier timers win. */
function bestMatch(timers: readonly PhaseWait[], lengthMs: number): readonly PhaseWait[] {
  let best: readonly PhaseWait[] = [];
  let bestOffMs = Infinity;
  for (let chosen = 1; chosen < 1 << timers.length; chosen++) {
    const subset = timers.filter((_, index) => (chosen & (1 << index)) !== 0);
    const offMs = Math.abs(lengthMs - sumMs(subset));
    if (isNear(lengthMs, sumMs(subset)) && offMs < bestOffMs - SLACK_MS / 5) [best, bestOffMs] = [subset, offMs];
  }
  return best;
}
