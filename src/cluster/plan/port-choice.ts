/** Which ports a lab avoids when it chooses its own. */
import { readFileSync } from 'node:fs';

/** Common services listen up to this port, and browsers and `fetch` refuse to connect to some of those ports. */
const LAST_SERVICE_PORT = 10_080;
/** The ephemeral ports of macOS. */
const IANA_RANGE = [49_152, 65_535] as const;

/**
 * Returns a test for ports that are free now but may be unusable later. The kernel gives an ephemeral port to any
 * outgoing connection on the machine, and a server cannot bind it until that connection has left TIME_WAIT.
 */
export function unreliablePorts(): (port: number) => boolean {
  const range = ephemeralRange();
  return (port) => port <= LAST_SERVICE_PORT || isEphemeral(port, range);
}

export function isEphemeral(port: number, [first, last]: readonly [number, number] = ephemeralRange()): boolean {
  return port >= first && port <= last;
}

export function ephemeralRange(): readonly [number, number] {
  try {
    const [, first, last] = /(\d+)\s+(\d+)/.exec(readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8')) ?? [];
    return first === undefined ? IANA_RANGE : [Number(first), Number(last)];
  } catch {
    return IANA_RANGE;
  }
}
