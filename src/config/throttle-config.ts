/**
 * How much at a time a ZooKeeper server takes from clients and from observers: a part of QuorumPeerConfig, with the
 * defaults of 3.8.4. zookeeper/throttles.ts reads it from a user's files.
 */

/** `zookeeper.connection_throttle_*`: server/connection-throttle.ts says how it works. */
export interface ConnectionThrottleConfig {
  /** 0: no throttle. */
  readonly tokens: number;
  /** In so many milliseconds come `fillCount` tokens. */
  readonly fillTimeMs: number;
  readonly fillCount: number;
  /** How often the chance to be turned away is thought over; -1: there is none. */
  readonly freezeTimeMs: number;
  readonly dropIncrease: number;
  readonly dropDecrease: number;
  readonly decreaseRatio: number;
  /** Tokens for a session that is made, and for one that is taken up; undefined: one each. */
  readonly weights: { readonly created: number; readonly renewed: number } | undefined;
}

/** server/request-throttler.ts says how it works. All names begin with `zookeeper.`. */
export interface RequestThrottleConfig {
  /** `globalOutstandingLimit`: with more requests than this, who waits for an answer is not read from. */
  readonly outstandingLimit: number;
  /** `request_throttle_max_requests`: so many are carried out at a time, and the others queue; 0: no limit. */
  readonly maxRequests: number;
  /** `request_throttle_stall_time`: how often the first of a queue that stands still is looked at. */
  readonly stallMs: number;
  /** `request_throttle_drop_stale`: a stale request is dropped, and its connection closed. */
  readonly dropsStale: boolean;
  /** `request_stale_connection_check`: it is stale when its connection is closed. */
  readonly staleWhenClosed: boolean;
  /** `request_stale_latency_check`: and when it has queued for longer than its session's time-out. */
  readonly staleWhenTimedOut: boolean;
  /** `throttled_op_wait_time`: one that has queued for longer is answered THROTTLEDOP; 0: none is. */
  readonly opWaitMs: number;
  /** `largeRequestThreshold`: a longer one is large. */
  readonly largeThresholdBytes: number;
  /** `largeRequestMaxBytes`: of all large ones that are not answered; who brings more is hung up on. */
  readonly largeMaxBytes: number;
}

/** Observers may be many, and must not all come at once. */
export interface ObserverThrottleConfig {
  /** `leader.maxConcurrentSnapSyncs`: while so many learners get a snapshot, no observer gets one. */
  readonly snapSyncs: number;
  /** `leader.maxConcurrentDiffSyncs`: the same of DIFF and TRUNC. */
  readonly diffSyncs: number;
  /** `observer.reconnectDelayMs`: it waits a random part of this before it connects to its leader. */
  readonly reconnectDelayMs: number;
  /** `observer.election.DelayMs`: and of this before it asks who leads, when it has lost its leader. */
  readonly electionDelayMs: number;
}

/** How transactions are gathered for one sync of the log. */
export interface FlushConfig {
  /** `flushDelay`: for so long behind a sync the next one may wait for more; 0: it never does. */
  readonly delayMs: number;
  /** `maxWriteQueuePollTime`: it waits no longer when nothing has come for so long. */
  readonly pollMs: number;
  /** `maxBatchSize`: nor when it has so many; 0: any number. */
  readonly batchTxns: number;
}

export interface Throttles {
  readonly flush: FlushConfig;
  readonly connectionThrottle: ConnectionThrottleConfig;
  readonly requestThrottle: RequestThrottleConfig;
  readonly observerThrottle: ObserverThrottleConfig;
}

export const THROTTLE_DEFAULTS: Throttles = Object.freeze({
  connectionThrottle: Object.freeze({
    tokens: 0,
    fillTimeMs: 1,
    fillCount: 1,
    freezeTimeMs: -1,
    dropIncrease: 0.02,
    dropDecrease: 0.002,
    decreaseRatio: 0,
    weights: undefined,
  }),
  requestThrottle: Object.freeze({
    outstandingLimit: 1000,
    maxRequests: 0,
    stallMs: 100,
    dropsStale: true,
    staleWhenClosed: true,
    staleWhenTimedOut: false,
    opWaitMs: 0,
    largeThresholdBytes: Number.POSITIVE_INFINITY,
    largeMaxBytes: 100 * 1024 * 1024,
  }),
  flush: Object.freeze({ delayMs: 0, pollMs: 0, batchTxns: 1000 }),
  observerThrottle: Object.freeze({ snapSyncs: 10, diffSyncs: 100, reconnectDelayMs: 0, electionDelayMs: 200 }),
});
