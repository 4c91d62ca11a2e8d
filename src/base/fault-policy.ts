/**
 * What the faults in force mean for one direction of one connection, one disk, one clock. Pure: the live edge, the
 * relay and the simulator ask here, so that the same words mean the same everywhere.
 */
import type { DiskState, LinkState } from './fault-kinds/kind.js';
import { kindOf } from './fault-kinds/kinds.js';
import { covers, involves, isBetween, type Place } from './fault-parties.js';
import type { FaultInForce, HeldState } from './fault.js';
import type { Random } from './prng.js';

export type { DiskState, LinkState, Place };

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

/** The state of the direction from `a` to `b`. */
export function linkState(faults: readonly FaultInForce[], a: Place, b: Place): LinkState {
  let state = SOUND_LINK;
  for (const { fault } of faults) {
    const kind = kindOf(fault);
    if (kind.effect !== 'link' || !('from' in fault)) continue;
    const isOneWay = 'oneWay' in fault && fault.oneWay === true;
    if (isOneWay ? covers(fault.from, fault.to, a, b) : isBetween(fault, a, b)) state = kind.worsenLink(state, fault);
  }
  return state;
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
  return faults.some(({ fault }) => {
    const kind = kindOf(fault);
    return kind.effect === 'refusal' && kind.refuses(fault, a, b, port);
  });
}

/** The faults that make silent what is open between these two at this moment, in either direction. */
export function silencing(faults: readonly FaultInForce[], a: Place, b: Place): readonly FaultInForce[] {
  return faults.filter(({ fault }) => kindOf(fault).effect === 'silence' && isBetween(fault, a, b));
}

/** Whether `asker` cannot resolve the name of the host that `places` are on. */
export function isUnresolved(faults: readonly FaultInForce[], asker: Place, places: readonly Place[]): boolean {
  return faults.some(({ fault }) => {
    const kind = kindOf(fault);
    return kind.effect === 'names' && kind.hides(fault, asker, places);
  });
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
    const kind = kindOf(fault);
    if (kind.effect === 'disk' && involves(fault, place)) state = kind.worsenDisk(state, fault);
  }
  return state;
}

/** By how much the wall clock of this place is off. */
export function clockOffsetMs(faults: readonly FaultInForce[], place: Place): number {
  let offset = 0;
  for (const { fault } of faults) {
    const kind = kindOf(fault);
    if (kind.effect === 'clock' && involves(fault, place)) offset += kind.offsetMs(fault);
  }
  return offset;
}

/** A `hold` fault as the process that it names sees it. */
export interface Hold {
  readonly id: string;
  readonly state: HeldState;
}

export function holdsOn(faults: readonly FaultInForce[], place: Place): readonly Hold[] {
  return faults.flatMap(({ id, fault }) => {
    const kind = kindOf(fault);
    return kind.effect === 'hold' && involves(fault, place) ? [{ id, state: kind.heldState(fault) }] : [];
  });
}

/** Those in force at this moment of the wall clock. */
export function inForceAt(faults: readonly FaultInForce[], wallMs: number): readonly FaultInForce[] {
  return faults.filter(({ untilMs }) => untilMs === undefined || untilMs > wallMs);
}

/** Since when the keytab at this place has not been updated; Infinity if it is current. */
export const staleSinceMs = (faults: readonly FaultInForce[], place: Place): number =>
  Math.min(
    ...faults.map(({ fault, sinceMs }) =>
      kindOf(fault).effect === 'keytab' && involves(fault, place) ? sinceMs : Infinity,
    ),
  );
