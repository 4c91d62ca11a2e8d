/** Whether one process can exchange messages with another under the faults in force. Pure. */
import type { Call, Level, LinkEffect, LinkState } from './fault-kinds/kind.js';
import { kindOf } from './fault-kinds/kinds.js';
import { linkState, type Place } from './fault-policy.js';
import type { Fault, FaultInForce } from './fault.js';

export type { Level };

type Faults = readonly FaultInForce[];

/** One end of a link. A client has no host. */
export interface Peer {
  readonly id: string;
  readonly host?: string | undefined;
  readonly uptimeMs?: number | undefined;
}

/** halab's own view from outside the hosts. Unlike a client, it is not affected by the party `client`. */
export const PROBE: Peer = { id: 'probe' };

export interface LinkUse {
  /** The ports of the called process that the caller needs. */
  readonly ports?: readonly number[];
  /** Latency is compared with this. By default the caller waits indefinitely. */
  readonly timeoutMs?: number | undefined;
  /** The caller opens a new connection. Otherwise it may have one that is older than the fault. */
  readonly isNew?: boolean;
  /** The caller resolves the name for every connection, and not just at its start. */
  readonly looksUp?: boolean;
  /** All processes on the called host, because a fault that names one of them hides the host's name. */
  readonly neighbours?: readonly Peer[];
  /** The time of the peers' uptimes. Without it or an uptime, a process counts as older than every fault. */
  readonly nowMs?: number;
}

/** `maybe` depends on chance, on timing, or on whether a connection is older than a fault. */
export type Reach = 'yes' | 'maybe' | 'no';

/** An Obstacle is the effect of one fault on a link. */
export interface Obstacle extends Pick<LinkEffect<Fault>, 'phrase' | 'rank'> {
  readonly cause: FaultInForce;
  readonly level: Level;
}

/** One protocol step makes several round trips or disk calls, and all must fit within its timeout. */
const TRIPS_PER_TIMEOUT = 10;
/** Up to this share of lost packets, retransmission only adds latency. */
const TOLERATED_LOSS = 0.05;
/** The size of an exchange for which a bandwidth limit is converted to latency. */
const EXCHANGE_BYTES = 4096;
/** For callers that do not know the configured timeout. */
export const SHORT_TIMEOUT_MS = 2000;

export const placeOf = ({ id, host }: Peer): Place => ({ role: id, host });

export const latencyLevel = (latencyMs: number, timeoutMs: number): Level =>
  latencyMs * TRIPS_PER_TIMEOUT > timeoutMs ? 'unknown' : 'degraded';

/** Replies count too, so a one-way fault in either direction is an obstacle. */
export function obstaclesOn(faults: Faults, from: Peer, to: Peer, use: LinkUse = {}): Obstacle[] {
  return faults.flatMap((cause) => {
    const { link } = kindOf(cause.fault);
    if (link === 'none') return [];
    const level = link.level(cause.fault, callUnder(cause, faults, from, to, use));
    return level === undefined ? [] : [{ cause, level, phrase: link.phrase, rank: link.rank }];
  });
}

export function reachOf(faults: Faults, from: Peer, to: Peer, use?: LinkUse): Reach {
  const levels = obstaclesOn(faults, from, to, use).map(({ level }) => level);
  return levels.includes('failed') ? 'no' : levels.includes('unknown') ? 'maybe' : 'yes';
}

/** The losses and the latencies of `all` faults add up. */
function callUnder(one: FaultInForce, all: Faults, from: Peer, to: Peer, use: LinkUse): Call {
  const {
    ports = [],
    timeoutMs = Infinity,
    isNew = false,
    looksUp = false,
    neighbours = [to],
    nowMs = -Infinity,
  } = use;
  const [a, b] = [placeOf(from), placeOf(to)];
  const predates = ({ uptimeMs = Infinity }: Peer): boolean => nowMs - uptimeMs < one.sinceMs;
  const both = (): readonly LinkState[] => [linkState(all, a, b), linkState(all, b, a)];
  return {
    caller: a,
    called: b,
    neighbours: neighbours.map(placeOf),
    ports,
    isNew,
    looksUp,
    isCallerOlder: predates(from),
    mayBeConnected: !isNew && predates(from) && predates(to),
    lossLevel: () => (both().some(({ loss }) => loss > TOLERATED_LOSS) ? 'unknown' : 'degraded'),
    latencyLevel: () => latencyLevel(roundTripMs(both()), timeoutMs),
  };
}

function roundTripMs(directions: readonly LinkState[]): number {
  let totalMs = 0;
  for (const { delayMs, jitterMs, bytesPerSecond = Infinity } of directions)
    totalMs += delayMs + jitterMs + (1000 * EXCHANGE_BYTES) / bytesPerSecond;
  return totalMs;
}
