/**
 * DrillClock is the time in which a drill's schedule counts: `at`, `plus`, `for`, `wait` and `within`. On a cluster
 * with longer timers than the drill was written for, it stops while an expectation is overdue. Faults then last until
 * their effect is seen, and everything in the drill keeps its order.
 */
import type { Clock, Timer } from '../../host/host.js';

export class DrillClock {
  readonly #clock: Clock;
  readonly #budgetMs: number;
  #leftMs: number;
  #earlierStopsMs = 0;
  #stop: { readonly sinceMs: number; readonly timer: Timer; readonly holders: Set<object> } | undefined;
  #waiting: (() => void)[] = [];

  /** `budgetMs` is the longest time for which the clock stands still after one step. With 0 it never stops. */
  constructor(clock: Clock, budgetMs: number) {
    this.#clock = clock;
    this.#budgetMs = budgetMs;
    this.#leftMs = budgetMs;
  }

  get canStop(): boolean {
    return this.#budgetMs > 0;
  }

  /** The time for which it has stood still so far. */
  get stoppedMs(): number {
    return this.#earlierStopsMs + (this.#stop === undefined ? 0 : this.#clock.nowMs() - this.#stop.sinceMs);
  }

  /** As `stoppedMs`, if the present stop lasts as long as it may. */
  get mostStoppedMs(): number {
    return this.#earlierStopsMs + (this.#stop === undefined ? 0 : this.#leftMs);
  }

  /** A step has begun. */
  renewBudget(): void {
    if (this.#stop === undefined) this.#leftMs = this.#budgetMs;
  }

  /** Stops the clock until every caller has called the returned function. Undefined if the budget is used up. */
  hold(): (() => void) | undefined {
    if (this.#leftMs <= 0) return undefined;
    this.#stop ??= {
      sinceMs: this.#clock.nowMs(),
      timer: this.#clock.after(this.#leftMs, () => this.#resume(true)),
      holders: new Set(),
    };
    const [stop, holder] = [this.#stop, {}];
    stop.holders.add(holder);
    return () => {
      stop.holders.delete(holder);
      if (stop === this.#stop && stop.holders.size === 0) this.#resume(false);
    };
  }

  #resume(isExhausted: boolean): void {
    const lengthMs = this.stoppedMs - this.#earlierStopsMs;
    this.#stop?.timer.cancel();
    this.#stop = undefined;
    this.#earlierStopsMs += lengthMs;
    this.#leftMs = isExhausted ? 0 : this.#leftMs - lengthMs;
    for (const check of this.#waiting.splice(0)) check();
  }

  after(delayMs: number, callback: () => void): Timer {
    let countedMs = this.stoppedMs;
    let isCancelled = false;
    const arm = (ms: number): Timer =>
      this.#clock.after(ms, () => {
        const leftMs = this.stoppedMs - countedMs;
        const again = (): void => {
          countedMs = this.stoppedMs;
          if (!isCancelled) timer = arm(leftMs);
        };
        if (this.#stop !== undefined) this.#waiting.push(again);
        else if (leftMs > 0) again();
        else callback();
      });
    let timer = arm(delayMs);
    return {
      cancel(): void {
        isCancelled = true;
        timer.cancel();
      },
    };
  }

  /** Resolves at once if `ms` is not positive. */
  pause(ms: number): Promise<void> {
    return ms <= 0 ? Promise.resolve() : new Promise((resolve) => void this.after(ms, resolve));
  }
}
