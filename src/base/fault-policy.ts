/**
 * What the faults in force mean for one direction of one connection, one disk, one clock. Pure: the live edge, the
 * relay and the simulator ask here, so that the same words mean the same everywhere.
 */
import type { Fault, FaultInForce, HeldState, Party } from './fault.js';
import type { Random } from './prng.js';

/** Somebody on the network. A client or probe outside all hosts has an id of its own and no host. */
export interface Place {
  readonly role: string;
  readonly host: string | undefined;
}

export interface LinkState {
  /** Nothing gets through in this direction. */
  readonly cut: boolean;
  readonly delayMs: number;
  readonly jitterMs: number;
  /** 0..1 */
  readonly loss: number;
  readonly bytesPerSecond: number | undefined;
}

export interface DiskState {
  readonly failure: 'full' | 'readOnly' | undefined;
  readonly failingSync: boolean;
  readonly delayMs: number;
  readonly jitterMs: number;
  readonly unsyncedLost: boolean;
}

export const SOUND_LINK: LinkState = Object.freeze({
  cut: false,
  delayMs: 0,
  jitterMs: 0,
  loss: 0,
  bytesPerSecond: undefined,
});

export const SOUND_DISK: DiskState = Object.freeze({
  failure: undefined,
  failingSync: false,
  delayMs: 0,
  jitterMs: 0,
  unsyncedLost: false,
});

/** How a list of parties names somebody: by role, by host, as one of all, or not at all. */
function namedBy(parties: readonly Party[], { role, host }: Place): 'role' | 'host' | 'all' | undefined {
  if (parties.includes(role)) return 'role';
  if (host !== undefined && parties.includes(host)) return 'host';
  return parties.includes('*') ? 'all' : undefined;
}

/** A fault between hosts does not part what shares a host; one that names a role does. */
export function covers(from: readonly Party[], to: readonly Party[], a: Place, b: Place): boolean {
  const first = namedBy(from, a);
  const second = namedBy(to, b);
  if (first === undefined || second === undefined || a.role === b.role) return false;
  return a.host === undefined || a.host !== b.host || first === 'role' || second === 'role';
}

/** The state of the direction from `a` to `b`. */
export function linkState(faults: readonly FaultInForce[], a: Place, b: Place): LinkState {
  let state = SOUND_LINK;
  for (const { fault } of faults) {
    if (!('from' in fault) || fault.type === 'refuse' || fault.type === 'halfOpen' || fault.type === 'unresolved')
      continue;
    const there = covers(fault.from, fault.to, a, b);
    if (!there && (fault.oneWay === true || !covers(fault.from, fault.to, b, a))) continue;
    state = worse(state, fault);
  }
  return state;
}

type Shaping = Extract<Fault, { type: 'cut' | 'delay' | 'loss' | 'bandwidth' }>;

function worse(state: LinkState, fault: Shaping): LinkState {
  switch (fault.type) {
    case 'cut':
      return { ...state, cut: true };
    case 'delay':
      return {
        ...state,
        delayMs: state.delayMs + fault.delayMs,
        jitterMs: state.jitterMs + (fault.jitterMs ?? 0),
      };
    case 'loss':
      return { ...state, loss: 1 - (1 - state.loss) * (1 - fault.chance) };
    case 'bandwidth':
      return { ...state, bytesPerSecond: Math.min(state.bytesPerSecond ?? Infinity, fault.bytesPerSecond) };
  }
}

/** TCP's first retransmission; each further one waits twice as long. */
const RETRANSMIT_MS = 200;
const LAST_RETRANSMIT_MS = 60_000;

/** By how much one piece is late: delay, jitter, and what was lost and sent again. */
export function latenessMs({ delayMs, jitterMs, loss }: LinkState, random: Random): number {
  let late = jitterMs === 0 ? delayMs : delayMs + jitterMs * random.unit();
  if (loss > 0)
    for (let wait = RETRANSMIT_MS; wait < LAST_RETRANSMIT_MS && random.unit() < loss; wait *= 2) late += wait;
  return late;
}

/** A connect from `a` to this port of `b` is refused. */
export function isRefused(faults: readonly FaultInForce[], a: Place, b: Place, port: number): boolean {
  return faults.some(
    ({ fault }) =>
      fault.type === 'refuse' &&
      (fault.port === undefined || fault.port === port) &&
      covers(fault.from, fault.to, a, b),
  );
}

/** The faults that make silent what is open between these two at this moment, in either direction. */
export function silencing(faults: readonly FaultInForce[], a: Place, b: Place): readonly FaultInForce[] {
  return faults.filter(
    ({ fault }) =>
      fault.type === 'halfOpen' && (covers(fault.from, fault.to, a, b) || covers(fault.from, fault.to, b, a)),
  );
}

/** Whether `asker` cannot resolve the name of the host that `places` are on. */
export function isUnresolved(faults: readonly FaultInForce[], asker: Place, places: readonly Place[]): boolean {
  return faults.some(
    ({ fault }) =>
      fault.type === 'unresolved' &&
      namedBy(fault.from, asker) !== undefined &&
      places.some((place) => place.host !== asker.host && namedBy(fault.to, place) !== undefined),
  );
}

/**
 * The faults that apply to a name that a process resolved once, at its start: those that were in force then and still
 * are.
 */
export function inForceSince(
  faults: readonly FaultInForce[],
  atStart: readonly FaultInForce[],
): readonly FaultInForce[] {
  return faults.filter(({ id }) => atStart.some((fault) => fault.id === id));
}

export function diskState(faults: readonly FaultInForce[], place: Place): DiskState {
  let state = SOUND_DISK;
  for (const { fault } of faults) {
    if (!('on' in fault) || fault.type === 'clock' || namedBy(fault.on, place) === undefined) continue;
    switch (fault.type) {
      case 'slowDisk':
        state = {
          ...state,
          delayMs: state.delayMs + fault.delayMs,
          jitterMs: state.jitterMs + (fault.jitterMs ?? 0),
        };
        break;
      case 'fullDisk':
        state = { ...state, failure: 'full' };
        break;
      case 'readOnlyDisk':
        state = { ...state, failure: 'readOnly' };
        break;
      case 'failingSync':
        state = { ...state, failingSync: true };
        break;
      case 'unsyncedLost':
        state = { ...state, unsyncedLost: true };
        break;
    }
  }
  return state;
}

/** By how much the wall clock of this place is off. */
export function clockOffsetMs(faults: readonly FaultInForce[], place: Place): number {
  let offset = 0;
  for (const { fault } of faults)
    if (fault.type === 'clock' && namedBy(fault.on, place) !== undefined) offset += fault.byMs;
  return offset;
}

/** A `hold` fault as the process that it names sees it. */
export interface Hold {
  readonly id: string;
  readonly state: HeldState;
}

export function holdsOn(faults: readonly FaultInForce[], place: Place): readonly Hold[] {
  return faults.flatMap(({ id, fault }) =>
    fault.type === 'hold' && namedBy(fault.on, place) !== undefined ? [{ id, state: fault.state }] : [],
  );
}

/** Those in force at this moment of the wall clock. */
export function inForceAt(faults: readonly FaultInForce[], wallMs: number): readonly FaultInForce[] {
  return faults.filter(({ untilMs }) => untilMs === undefined || untilMs > wallMs);
}

/** Since when the keytab at this place has not been updated; Infinity if it is current. */
export const staleSinceMs = (faults: readonly FaultInForce[], place: Place): number =>
  Math.min(
    ...faults.map(({ fault, sinceMs }) =>
      fault.type === 'staleKeytab' && namedBy(fault.on, place) ? sinceMs : Infinity,
    ),
  );
