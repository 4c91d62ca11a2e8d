/** What happened in a phase. Results keep the names of `PHASES`, but captions must also fit a graceful failover. */
import type { Failover, Phase } from './failover.js';

/**
 * `demote` and `release` are the phases `detect` and `expire` of a graceful failover. `leave` is any other `detect`
 * phase without a failed health check. `announce` is a `fence` phase in which the new ZKFC only wrote its breadcrumb.
 * `retry` is the part of a phase that went to promotions which failed.
 */
export type Step = Phase | 'demote' | 'release' | 'leave' | 'announce' | 'retry';

/** A Takeover or a stored Failover. */
export type Course = Pick<Failover, 'graceful' | 'leftHealthy' | 'fencing'>;

/** Until the `fence` phase has ended, a first fencing method may be running or still to come. */
export function stepOf({ graceful = false, leftHealthy, fencing }: Course, phase: Phase, hasEnded = true): Step {
  if (phase === 'fence') return graceful || (hasEnded && fencing?.length === 0) ? 'announce' : phase;
  if (!graceful) return phase === 'detect' && leftHealthy ? 'leave' : phase;
  return phase === 'detect' ? 'demote' : phase === 'expire' ? 'release' : phase;
}
