/** One timer for many deadlines. Whoever is woken looks what is due, and sets it for the next. */
import type { Clock, Timer } from './host.js';

export class Alarm {
  readonly #clock: Clock;
  readonly #ring: (dueMs: number) => void;
  #timer: Timer | undefined;
  #dueMs = Infinity;

  /** `ring` is told when it was due, by the monotonic clock. */
  constructor(clock: Clock, ring: (dueMs: number) => void) {
    this.#clock = clock;
    this.#ring = ring;
  }

  /** It rings at `dueMs`, or earlier if it is set for earlier: a deadline that has gone since only costs a wake-up. */
  ringBy(dueMs: number): void {
    if (dueMs >= this.#dueMs) return;
    this.#timer?.cancel();
    this.#dueMs = dueMs;
    this.#timer = this.#clock.after(Math.max(0, dueMs - this.#clock.nowMs()), () => {
      this.#dueMs = Infinity;
      this.#ring(dueMs);
    });
  }

  /** For good. */
  stop(): void {
    this.#timer?.cancel();
    this.#dueMs = -Infinity;
  }
}
