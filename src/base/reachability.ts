/** Whether one process can exchange messages with another under the faults in force. Pure. */
import { unreachable } from './errors.js';
import { isRefused, isUnresolved, linkState, silencing, SOUND_LINK, type Place } from './fault-policy.js';
import type { FaultInForce } from './fault.js';

type Faults = readonly FaultInForce[];

/** One end of a link. A client has no host. */
export interface Peer {
  readonly id: string;
  readonly host?: string | undefined;
  readonly uptimeMs?: number | undefined;
}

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

/** `degraded`: it works, with a delay. `unknown`: the evidence does not show whether it works. */
export type Level = 'degraded' | 'unknown' | 'failed';

/** `maybe` depends on chance, on timing, or on whether a connection is older than a fault. */
export type Reach = 'yes' | 'maybe' | 'no';

/** An Obstacle is the effect of one fault on a link. */
export interface Obstacle {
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
    const level = levelOf(cause, faults, from, to, use);
    return level === undefined ? [] : [{ cause, level }];
  });
}

export function reachOf(faults: Faults, from: Peer, to: Peer, use?: LinkUse): Reach {
  const levels = obstaclesOn(faults, from, to, use).map(({ level }) => level);
  return levels.includes('failed') ? 'no' : levels.includes('unknown') ? 'maybe' : 'yes';
}

/** The losses and the latencies of `all` faults add up. */
function levelOf(one: FaultInForce, all: Faults, from: Peer, to: Peer, use: LinkUse): Level | undefined {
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
  const mayBeConnected = !isNew && predates(from) && predates(to);
  switch (one.fault.type) {
    case 'cut':
    case 'loss':
    case 'delay':
    case 'bandwidth': {
      if (linkState([one], a, b) === SOUND_LINK && linkState([one], b, a) === SOUND_LINK) return undefined;
      if (one.fault.type === 'cut') return 'failed';
      const both = [linkState(all, a, b), linkState(all, b, a)];
      if (one.fault.type === 'loss') return both.some(({ loss }) => loss > TOLERATED_LOSS) ? 'unknown' : 'degraded';
      let roundTripMs = 0;
      for (const { delayMs, jitterMs, bytesPerSecond = Infinity } of both)
        roundTripMs += delayMs + jitterMs + (1000 * EXCHANGE_BYTES) / bytesPerSecond;
      return latencyLevel(roundTripMs, timeoutMs);
    }
    case 'refuse':
      if (!ports.some((port) => isRefused([one], a, b, port))) return undefined;
      return mayBeConnected ? 'unknown' : 'failed';
    case 'halfOpen':
      return mayBeConnected && silencing([one], a, b).length > 0 ? 'unknown' : undefined;
    case 'unresolved':
      if (to.host === undefined || !isUnresolved([one], a, neighbours.map(placeOf))) return undefined;
      if (!predates(from) || (looksUp && isNew)) return 'failed';
      return looksUp ? 'unknown' : undefined;
    case 'slowDisk':
    case 'fullDisk':
    case 'readOnlyDisk':
    case 'failingSync':
    case 'unsyncedLost':
    case 'clock':
    case 'hold':
    case 'staleKeytab':
      return undefined;
    default:
      return unreachable(one.fault);
  }
}
