/** The ports of a host that shares its address with others. */
import type { PlannedHost } from './plan.js';

type Shift = Pick<PlannedHost, 'portShift' | 'fixedPorts'>;

const FIRST = 1024;
const SPAN = 65_535 - FIRST;

/** Where a port of the configuration is on this host. */
export function portOn({ portShift, fixedPorts }: Shift, port: number): number {
  return fixedPorts?.[port] ?? shifted(port, portShift);
}

/** A port moved by a host's shift, kept below 65536. */
export function shifted(port: number, shift: number): number {
  return shift === 0 ? port : FIRST + ((port + shift - FIRST) % SPAN);
}

/** The inverse of `portOn`. */
export function configuredPorts(host: Shift, port: number): readonly number[] {
  const fixed = Object.keys(host.fixedPorts ?? {}).map(Number);
  return [...fixed, port - host.portShift, port - host.portShift + SPAN].filter(
    (each) => each > 0 && each <= 65_535 && portOn(host, each) === port,
  );
}
