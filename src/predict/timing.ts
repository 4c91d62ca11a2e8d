/**
 * When the fault of each run is injected. A failover's length depends on where the fault falls between two pings or
 * health checks. The runs of a failure divide that range evenly instead of drawing from it, so three runs give the
 * shortest, the median and the longest wait.
 */
import type { Failure } from './failure.js';

export interface Timing {
  /** The quantile of the wait for the governing timer: 0 is the shortest wait and 1 the longest. */
  readonly quantile: number;
  /** Selects the active NameNode, so that each has its turn. */
  readonly turn: number;
  /** Whether the ZooKeeper leader runs on the active's host, where the cluster allows that. */
  readonly hitsLeader: boolean;
  /** Replaces the random number in a client's back-off. Few runs would otherwise give an arbitrary median. */
  readonly backOff?: number | undefined;
}

/** Runs per failure, unless the user asks for more. */
export const DEFAULT_RUNS = 3;
/** From this many runs on, clients back off at random. */
const MANY_RUNS = 10;
/** The share of host failures that also take the ZooKeeper leader. */
const LEADER_SHARE = 1 / 4;

export function timingOf(failure: Failure['name'], index: number, runs: number): Timing {
  const quantile = runs === 1 ? 0.5 : index / (runs - 1);
  const usual = {
    quantile,
    turn: index,
    hitsLeader: false,
    backOff: runs < MANY_RUNS ? 0.25 + quantile / 2 : undefined,
  };
  if (failure === 'host-killed' || failure === 'host-stopped')
    return { ...usual, hitsLeader: quantile === 1 || ((index + 1) * LEADER_SHARE) % 1 === 0 };
  if (failure !== 'host-dark') return usual;
  // Followers wait syncLimit ticks for a leader that has lost power, so these runs are the slowest.
  const others = 1 - LEADER_SHARE;
  return quantile > others ? { ...usual, hitsLeader: true } : { ...usual, quantile: quantile / others };
}
