/**
 * The failover stopwatch: from a lab's events, when each phase of a takeover ended. Pure. A phase that left no event (a
 * host that died cannot say what it detected) is counted into the next one that did.
 */
import type { StampedEvent } from '../base/events.js';
import { PHASES, type FailoverTimes, type Phase } from './failover.js';

export interface FailoverFacts {
  /** When the fault struck, wall clock. */
  readonly faultAtMs: number;
  /** When the first write issued after it was acknowledged. */
  readonly servedAtMs: number;
  /** The NameNode that was active. */
  readonly from: string;
  /** The one that took over. */
  readonly to: string;
  /** ZKFC ids of both. */
  readonly fromZkfc: string;
  readonly toZkfc: string;
  /** Session that held the lock before. */
  readonly lockSession: bigint | undefined;
}

export function failoverTimes(events: readonly StampedEvent[], facts: FailoverFacts): FailoverTimes {
  const after = events.filter((event) => event.wallMs >= facts.faultAtMs && event.wallMs <= facts.servedAtMs);
  const first = (match: (event: StampedEvent) => boolean): number | undefined => after.find(match)?.wallMs;
  const hasLeft = (event: StampedEvent): boolean =>
    event.role === facts.fromZkfc && (event.type === 'LockLost' || event.type === 'ElectionLeft');
  const unhealthy = first(
    (event) => event.role === facts.fromZkfc && event.type === 'HealthChanged' && event.to !== 'SERVICE_HEALTHY',
  );
  const left = first(hasLeft);
  // The lock's session is over: closed by its owner, or expired by the ensemble.
  const expire = first(
    (event) =>
      (event.type === 'SessionExpired' || event.type === 'SessionClosed') && event.session === facts.lockSession,
  );
  const elect = first((event) => event.role === facts.toZkfc && event.type === 'LockCreated');
  const ends: Readonly<Record<Phase, number | undefined>> = {
    // Detection lasts until the ZKFC leaves the election, so it includes the wait for the NameNode's thread dump.
    detect: left !== undefined && left <= (expire ?? elect ?? Infinity) ? left : earliest(unhealthy, left),
    expire,
    elect,
    fence: first((event) => event.role === facts.toZkfc && event.type === 'ActivationRequested'),
    recover: first((event) => event.role === facts.to && event.type === 'SegmentsRecovered'),
    catchUp: first((event) => event.role === facts.to && event.type === 'EditsCaughtUp'),
    serve: facts.servedAtMs,
  };
  const phases = {} as Record<Phase, number | undefined>;
  let at = facts.faultAtMs;
  for (const phase of PHASES) {
    const end = ends[phase];
    phases[phase] = end === undefined ? undefined : Math.max(0, end - at);
    if (end !== undefined) at = Math.max(at, end);
  }
  return { totalMs: facts.servedAtMs - facts.faultAtMs, phases };
}

const earliest = (a: number | undefined, b: number | undefined): number | undefined =>
  a === undefined || b === undefined ? (a ?? b) : Math.min(a, b);
