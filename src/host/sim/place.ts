/**
 * Where a process is, as faults name it, and what those in force mean for its disk and its clock. One for each role on
 * each machine, whichever process of it runs.
 */
import { clockOffsetMs, diskState, holdsOn, SOUND_DISK, type DiskState, type Place } from '../../base/fault-policy.js';
import type { FaultInForce } from '../../base/fault.js';
import { SimHolds } from './holds.js';

export class SimPlace implements Place {
  readonly role: string;
  readonly host: string;
  disk: DiskState = SOUND_DISK;
  clockOffsetMs = 0;
  readonly holds = new SimHolds();

  constructor(role: string, host: string) {
    this.role = role;
    this.host = host;
  }

  obey(faults: readonly FaultInForce[]): void {
    this.disk = diskState(faults, this);
    this.clockOffsetMs = clockOffsetMs(faults, this);
    this.holds.update(holdsOn(faults, this));
  }
}

/** All places, made as they are asked for. */
export class Places {
  readonly #places = new Map<string, SimPlace>();
  #faults: readonly FaultInForce[] = [];

  of(role: string, host: string): SimPlace {
    const key = `${role}@${host}`;
    let place = this.#places.get(key);
    if (place === undefined) {
      this.#places.set(key, (place = new SimPlace(role, host)));
      place.obey(this.#faults);
    }
    return place;
  }

  /** The host itself, and every role that has run on it. */
  on(host: string): readonly Place[] {
    return [{ role: '', host }, ...[...this.#places.values()].filter((place) => place.host === host)];
  }

  get isApplyingHolds(): boolean {
    return [...this.#places.values()].some(({ holds }) => holds.isApplying);
  }

  /** These are in force from now on. */
  obey(faults: readonly FaultInForce[]): void {
    this.#faults = faults;
    for (const place of this.#places.values()) place.obey(faults);
  }
}
