/**
 * When a writer writes again: at its pace while something happens, and seldom while nothing does, for in virtual time
 * nine writes of ten would cost what they cost and tell nothing. A rest is no outage: nobody wanted to write.
 */
import type { Clock } from '../host/host.js';

export interface PaceOptions {
  /** Between two writes of a lane. */
  readonly pauseMs: number;
  /** The same once nothing has happened for long; without it, writes go on at their pace. */
  readonly calmMs?: number | undefined;
  /** How many write in turns with their pauses. */
  readonly lanes: number;
}

/** A pause is at most this part of the time since something happened: its effects are seen as exactly as that. */
const PART = 1 / 4;

export class Pace {
  /** When a rest of all lanes ended, wall clock. */
  readonly restedMs: number[] = [];
  readonly #clock: Clock;
  readonly #options: PaceOptions;
  readonly #resting = new Set<() => void>();
  #pausing = 0;
  #stirredMs = -Infinity;
  /** When the latest pause began, on the wall clock. */
  #pausedMs = -Infinity;

  constructor(clock: Clock, options: PaceOptions) {
    this.#clock = clock;
    this.#options = options;
  }

  /** Something happens: whoever rests goes on at once. */
  stir(): void {
    this.#stirredMs = this.#clock.nowMs();
    for (const goOn of [...this.#resting]) goOn();
  }

  /** Resolves when the next write is due. `served`: the last one was; who was refused still wants to write. */
  next(served: boolean): Promise<void> {
    const { lanes, pauseMs, calmMs = pauseMs } = this.#options;
    const waitMs = Math.max(pauseMs, Math.min(calmMs, PART * (this.#clock.nowMs() - this.#stirredMs)));
    if (served) this.#pausing++;
    this.#pausedMs = this.#clock.wallMs();
    return new Promise((resolve) => {
      const goOn = (): void => {
        timer.cancel();
        const atMs = this.#clock.wallMs();
        // A rest that ends in the millisecond of the last write would seem to cover the wait for that write.
        if (this.#resting.delete(goOn) && this.#pausing === lanes && atMs > this.#pausedMs) this.restedMs.push(atMs);
        if (served) this.#pausing--;
        resolve();
      };
      const timer = this.#clock.after(waitMs, goOn);
      if (waitMs > pauseMs) this.#resting.add(goOn);
    });
  }
}
