/**
 * Loopback addresses for the hosts of a lab: each host gets one of its own in 127.0.0.0/8, from a range that the lab's
 * name decides and that is checked to be free, so that several labs stand side by side and every host keeps the
 * production ports. Where the system has only 127.0.0.1 (macOS without aliases), all hosts share it and ports are
 * shifted.
 */
import { connect, createServer } from 'node:net';
import { LabError } from '../../base/errors.js';
import { checkLimit } from '../../base/limits.js';
import type { Draft } from './draft.js';
import { addressAfter, fixedPortsOf } from './fixed-endpoints.js';
import type { FixedEndpoints } from './shape.js';
import { hostOf, type Plan, type PlannedHost, type PlannedRole } from './plan.js';
import { isEphemeral, unreliablePorts } from './port-choice.js';
import { portOn, shifted } from './port-shift.js';
import { release, reserve } from './reservation.js';

export type PortVerdict = 'free' | 'in-use' | 'no-address' | 'forbidden';

/** Tries to listen, and lets go at once. */
export function checkPort(address: string, port: number): Promise<PortVerdict> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', (error: NodeJS.ErrnoException) => {
      resolve(error.code === 'EADDRNOTAVAIL' ? 'no-address' : error.code === 'EACCES' ? 'forbidden' : 'in-use');
    });
    server.listen({ host: address, port, exclusive: true }, () => server.close(() => resolve('free')));
  });
}

/** Somebody listens there. */
export function accepts(address: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: address, port }, () => {
      socket.destroy();
      resolve(true);
    });
    socket.on('error', () => resolve(false));
  });
}

/** Ranges tried before giving up; each is one 127.x.y.0/24. */
const RANGES = 32;
/** A range is reserved on its first address, at one of the 256 UDP ports from here on. */
const MARKER_PORTS = 20_000;
/** Shift between the ports of two hosts that share an address; another one where some distance of ports is met. */
const SHIFT = 101;
/** The first host's shift is one of this many multiples of 100. */
const LAYOUTS = 400;

/** FNV-1a: only has to spread names. */
function hash(text: string): number {
  let value = 0x811c9dc5;
  for (const byte of Buffer.from(text)) value = Math.imul(value ^ byte, 0x01000193) >>> 0;
  return value;
}

type Seat = Pick<PlannedHost, 'address' | 'portShift'>;
/** All hosts, those that are new where `find` puts them: each with a number that no other has. */
type Place = (find: (number: number, wanted: string | undefined) => Seat) => readonly PlannedHost[];

export interface AllotOptions {
  readonly oneAddress?: boolean;
  /** For a new lab. */
  readonly endpoints?: FixedEndpoints | undefined;
  /** Hosts that have theirs already, and keep it. */
  readonly before?: readonly PlannedHost[];
}

/**
 * Gives every host an address. Rejects LabError `ADDRESS_IN_USE` naming address and port where an address asked for in
 * the topology has a port in use, or no range is free.
 */
export async function allotAddresses(draft: Draft, dir: string, options: AllotOptions = {}): Promise<Plan> {
  const { before = [], endpoints = {} } = options;
  const fixed = fixedPortsOf(draft, endpoints);
  const seed = hash(`${draft.name}:${dir}`);
  const isNew = ({ name }: { readonly name: string }): boolean => !before.some((host) => host.name === name);
  const joining = draft.hosts.filter(isNew);
  checkLimit('hosts', before.length + joining.length, draft.source);
  const place: Place = (find) =>
    draft.hosts.map((host) => {
      const had = before.find(({ name }) => name === host.name);
      const { address, portShift } = had ?? find(before.length + joining.indexOf(host), host.wanted);
      const own = fixed.filter((each) => each.host === host.name).map(({ configured, port }) => [configured, port]);
      const fixedPorts = own.length === 0 ? had?.fixedPorts : Object.fromEntries(own);
      return atAddress({ ...host, ...(fixedPorts && { fixedPorts }) }, address, portShift);
    });
  const sharesOne =
    before.length > 0
      ? before[0]!.portShift !== 0
      : options.oneAddress === true || fixed.length > 0 || (await checkPort('127.64.0.1', 0)) === 'no-address';
  const { address: first } = endpoints;
  if (first !== undefined && sharesOne)
    throw new LabError(
      'USAGE',
      `The first host cannot be at ${first}, because all hosts of this lab share 127.0.0.1.`,
      {
        remedy: 'Fix either the address or the ports. Where 127.0.0.1 is the only loopback address, fix the ports.',
      },
    );
  if (first !== undefined) {
    const hosts = place((index) => ({ address: addressAfter(first, index), portShift: 0 }));
    const needed = hosts.flatMap(({ address, roles }) =>
      roles.flatMap(({ id, ports }) => ports.map((port) => ({ role: id, address, port }))),
    );
    await reserveFixed(dir, needed);
    return { ...strip(draft), hosts };
  }
  if (fixed.length > 0)
    await reserveFixed(
      dir,
      fixed.map(({ role, port }) => ({ role, address: '127.0.0.1', port })),
    );
  if (sharesOne) return { ...strip(draft), hosts: await onOneAddress(draft.name, dir, seed, place, isNew) };
  let last = 0;
  for (let attempt = 0; attempt < RANGES; attempt++) {
    const range = seed + attempt * 7919;
    // 127.64-191: away from what people use by hand.
    const prefix = `127.${64 + (range % 128)}.${(range >>> 8) % 256}`;
    const hosts = place((index, wanted) => ({ address: wanted ?? `${prefix}.${index + 11}`, portShift: 0 }));
    const marker = { host: `${prefix}.1`, port: MARKER_PORTS + ((range >>> 8) % 256) };
    if (before.length === 0 && !(await reserve(dir, [marker]))) continue;
    const taken = await firstTaken(hosts.filter(isNew));
    if (taken === undefined) return { ...strip(draft), hosts };
    if (draft.hosts.some((host) => host.wanted === taken.address))
      throw portInUse(taken.address, taken.port, taken.role);
    last = taken.port;
  }
  // One server on 0.0.0.0 holds its port on every address.
  throw new LabError(
    'ADDRESS_IN_USE',
    `no free range of loopback addresses for lab ${draft.name} after ${RANGES} tries: port ${last} is taken`,
    { remedy: `Find the process with \`ss -ltnp | grep ':${last} '\` (or lsof -i :${last}) and stop it.` },
  );
}

/** Rejects LabError `ADDRESS_IN_USE` naming the first port that a process uses or another lab has reserved. */
async function reserveFixed(
  dir: string,
  needed: readonly { role: string; address: string; port: number }[],
): Promise<void> {
  const endpoints = needed.map(({ address, port }) => ({ host: address, port }));
  const isReserved = await reserve(dir, endpoints);
  for (const { role, address, port } of needed) {
    const isFree =
      (await checkPort(address, port)) !== 'in-use' && (isReserved || (await reserve(dir, [{ host: address, port }])));
    if (isFree) continue;
    await release(dir);
    throw portInUse(address, port, role);
  }
}

function strip(draft: Draft): Omit<Plan, 'hosts'> {
  const { hosts: _hosts, ...rest } = draft;
  return rest;
}

async function onOneAddress(
  name: string,
  dir: string,
  seed: number,
  place: Place,
  isNew: (host: PlannedHost) => boolean,
): Promise<readonly PlannedHost[]> {
  const isUnreliable = unreliablePorts();
  const layoutOf = (attempt: number): { hosts: readonly PlannedHost[]; all: number[]; unreliable: number } => {
    const base = 100 * (10 + ((seed + attempt * 13) % LAYOUTS));
    const hosts = place((index) => ({
      address: '127.0.0.1',
      // Never 0, which means that the host has an address of its own.
      portShift: (base + index * (SHIFT + 2 * (attempt % RANGES))) % 40_000 || 40_000,
    }));
    const all = hosts.flatMap((host) => host.roles.flatMap((role) => role.ports));
    return { hosts, all, unreliable: all.filter(isUnreliable).length };
  };
  // Without a new host, every layout is the same.
  const count = layoutOf(0).hosts.some(isNew) ? LAYOUTS : 1;
  const layouts = Array.from({ length: count }, (_, attempt) => layoutOf(attempt));
  for (const { hosts, all } of layouts.sort((a, b) => a.unreliable - b.unreliable)) {
    const endpoints = all.map((port) => ({ host: '127.0.0.1', port }));
    if (hosts.every(isNew) && !(await reserve(dir, endpoints))) continue;
    if (new Set(all).size === all.length && (await firstTaken(hosts.filter(isNew))) === undefined) return hosts;
  }
  throw new LabError('ADDRESS_IN_USE', `no free ports on 127.0.0.1 for lab ${name}`, {
    remedy: 'stop other labs (halab down)',
  });
}

/** A host of a draft at its address, with the ports that it has there. */
function atAddress(host: Draft['hosts'][number], address: string, portShift: number): PlannedHost {
  const moved = (port: number): number => portOn({ ...host, portShift }, port);
  const roles = host.roles.map((role) => ({
    ...role,
    ports: role.ports.map(moved),
    ...(role.httpPort === undefined ? {} : { httpPort: moved(role.httpPort) }),
    ...(role.settings === undefined ? {} : { settings: shiftedIn(role.settings, portShift) }),
  }));
  const { wanted: _wanted, ...rest } = host;
  return { ...rest, address, portShift, roles };
}

/** Where a role is to listen is among its settings. */
function shiftedIn(settings: Readonly<Record<string, string>>, portShift: number): Record<string, string> {
  const moved = (value: string): string =>
    value.replace(
      /^(0\.0\.0\.0:)(\d+)$/,
      (_whole, host: string, port: string) => host + shifted(Number(port), portShift),
    );
  return Object.fromEntries(Object.entries(settings).map(([key, value]) => [key, moved(value)]));
}

async function firstTaken(
  hosts: readonly PlannedHost[],
): Promise<{ address: string; port: number; role: string } | undefined> {
  const checks = hosts.flatMap((host) =>
    host.roles.flatMap((role) => role.ports.map((port) => ({ address: host.address, port, role: role.id }))),
  );
  const verdicts = await Promise.all(checks.map((check) => checkPort(check.address, check.port)));
  return checks[verdicts.findIndex((verdict) => verdict !== 'free')];
}

const EPHEMERAL_REMEDY =
  '. If nothing listens there, an outgoing connection may have this ephemeral port, ' +
  'until about a minute after it closes.';

/** Rejects LabError `ADDRESS_IN_USE` or `PORT_FORBIDDEN` unless the role can open all of its ports. */
export async function checkPortsOf(plan: Plan, { id, host, ports }: PlannedRole): Promise<void> {
  const { address } = hostOf(plan, host);
  for (const port of ports) {
    const verdict = await checkPort(address, port);
    if (verdict === 'in-use') throw portInUse(address, port, id);
    if (verdict === 'forbidden')
      throw new LabError('PORT_FORBIDDEN', `${id} needs ${address}:${port}, which only root may open`, {
        remedy: 'use a port above 1023',
      });
  }
}

export function portInUse(address: string, port: number, role: string): LabError {
  return new LabError('ADDRESS_IN_USE', `${role} needs ${address}:${port}, which is in use by another process`, {
    remedy:
      `find it with \`ss -ltnp | grep ':${port} '\` (or lsof -i :${port}) and stop it, or choose ` +
      `another address or port${isEphemeral(port) ? EPHEMERAL_REMEDY : ''}`,
    data: { address, port, role },
  });
}
