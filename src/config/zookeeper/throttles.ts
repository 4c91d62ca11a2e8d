/**
 * How much at a time a server takes from clients and observers. Mirrors how BlueThrottle, RequestThrottler,
 * ZooKeeperServer, LearnerMaster and Observer read it.
 */
import { parseNumber } from '../hadoop/values.js';
import { javaTrim } from '../properties.js';
import { THROTTLE_DEFAULTS } from '../throttle-config.js';
import type { ConnectionThrottleConfig, RequestThrottleConfig, Throttles } from '../throttle-config.js';
import type { Settings } from './settings.js';

export function throttlesOf(settings: Settings): Throttles {
  const usual = THROTTLE_DEFAULTS.observerThrottle;
  const delayMs = settings.long('zookeeper.flushDelay', 0);
  return {
    connectionThrottle: connectionThrottleOf(settings),
    requestThrottle: requestThrottleOf(settings),
    flush: {
      delayMs,
      pollMs: settings.long('zookeeper.maxWriteQueuePollTime', Math.trunc(delayMs / 3)),
      batchTxns: settings.integer('zookeeper.maxBatchSize', THROTTLE_DEFAULTS.flush.batchTxns),
    },
    observerThrottle: {
      snapSyncs: syncsOf(settings, 'zookeeper.leader.maxConcurrentSnapSyncs', usual.snapSyncs),
      diffSyncs: syncsOf(settings, 'zookeeper.leader.maxConcurrentDiffSyncs', usual.diffSyncs),
      reconnectDelayMs: settings.long('zookeeper.observer.reconnectDelayMs', usual.reconnectDelayMs),
      electionDelayMs: settings.long('zookeeper.observer.election.DelayMs', usual.electionDelayMs),
    },
  };
}

/** Apache's server starts with fewer than one, and fails each time it is elected. */
function syncsOf(settings: Settings, name: string, usual: number): number {
  const count = settings.integer(name, usual);
  if (count > 0) return count;
  throw settings.refusal(name, `${count} is not positive`, `write 1 or more; ${usual} is usual`);
}

function requestThrottleOf(settings: Settings): RequestThrottleConfig {
  const usual = THROTTLE_DEFAULTS.requestThrottle;
  const positive = (name: string, otherwise: number): number => {
    const value = settings.integer(name, otherwise);
    return value > 0 ? value : otherwise;
  };
  return {
    outstandingLimit: settings.integer('zookeeper.globalOutstandingLimit', usual.outstandingLimit),
    maxRequests: settings.integer('zookeeper.request_throttle_max_requests', usual.maxRequests),
    stallMs: positive('zookeeper.request_throttle_stall_time', usual.stallMs),
    dropsStale: settings.flag('zookeeper.request_throttle_drop_stale', usual.dropsStale),
    staleWhenClosed: settings.flag('zookeeper.request_stale_connection_check', usual.staleWhenClosed),
    staleWhenTimedOut: settings.flag('zookeeper.request_stale_latency_check', usual.staleWhenTimedOut),
    opWaitMs: settings.integer('zookeeper.throttled_op_wait_time', usual.opWaitMs),
    largeThresholdBytes: positive('zookeeper.largeRequestThreshold', usual.largeThresholdBytes),
    largeMaxBytes: positive('zookeeper.largeRequestMaxBytes', usual.largeMaxBytes),
  };
}

function connectionThrottleOf(settings: Settings): ConnectionThrottleConfig {
  const name = (key: string): string => `zookeeper.connection_throttle_${key}`;
  const fraction = (key: string, usual: number): number => {
    const text = settings.get(name(key));
    if (text === undefined) return usual;
    const value = parseNumber(javaTrim(text), 'decimal');
    if (value !== undefined) return value;
    throw settings.refusal(name(key), `"${text}" is not a number`, 'write a fraction, for example 0.02');
  };
  const weight = (key: string, usual: number, least: number): number => {
    const value = settings.integer(name(`${key}_session_weight`), usual);
    return value <= 0 ? usual : Math.max(value, least);
  };
  const local = weight('local', 1, 1);
  const weights = settings.flag(name('weight_enabled'), false)
    ? { created: weight('global', 3, local), renewed: weight('renew', 2, local) }
    : undefined;
  // Where sessions have weights, tokens are counted in new ones.
  const unit = weights?.created ?? 1;
  return {
    tokens: unit * settings.integer(name('tokens'), 0),
    fillTimeMs: settings.integer(name('fill_time'), 1),
    fillCount: unit * settings.integer(name('fill_count'), 1),
    freezeTimeMs: settings.integer(name('freeze_time'), -1),
    dropIncrease: fraction('drop_increase', 0.02),
    dropDecrease: fraction('drop_decrease', 0.002),
    decreaseRatio: fraction('decrease_ratio', 0),
    weights,
  };
}
