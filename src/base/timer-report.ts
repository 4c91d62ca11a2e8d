/** Reports the timeout that a role is waiting for, as TimerStarted and TimerEnded events. It never affects the wait. */
import type { LabEvent, TimerName } from './events.js';
import type { DriverClock } from './machine.js';

interface Cancellable {
  cancel(): void;
}

/** The part of a Host that a report needs. */
export interface ReportingHost {
  readonly clock: {
    nowMs(): number;
    after(delayMs: number, callback: () => void): Cancellable;
    afterExactly?(delayMs: number, callback: () => void): Cancellable;
  };
  emit(event: LabEvent): void;
}

/** What is awaited, and for how long at most. */
export type Wait = Omit<Extract<LabEvent, { type: 'TimerStarted' }>, 'type' | 'timer' | 'elapsedMs'>;

/** Routine calls are reported only once they have been outstanding this long, so a healthy cluster emits nothing. */
export const SLOW_CALL_MS = 300;

/** Sets a timer that leaves a simulated run unchanged. */
export function afterExactly({ clock }: ReportingHost, delayMs: number, callback: () => void): Cancellable {
  return clock.afterExactly?.(delayMs, callback) ?? clock.after(delayMs, callback);
}

/** TimerReport reports one wait at a time. */
export class TimerReport {
  readonly #host: ReportingHost;
  readonly #timer: TimerName;
  readonly #quietMs: number;
  #pending: Cancellable | undefined;
  /** Reports the wait that is still within its quiet time. */
  #report: (() => void) | undefined;
  /** The target of the wait that has been reported and has not ended. */
  #reported: string | undefined;

  /** A wait that ends within `quietMs` is not reported, unless it expires. */
  constructor(host: ReportingHost, timer: TimerName, quietMs = 0) {
    this.#host = host;
    this.#timer = timer;
    this.#quietMs = quietMs;
  }

  /** Ends the previous wait and starts this one. `sinceMs` is its start by the monotonic clock. */
  start(wait: Wait, sinceMs: number = this.#host.clock.nowMs()): void {
    this.end();
    const report = (): void => {
      this.#report = undefined;
      this.#reported = wait.target;
      const elapsedMs = Math.round(this.#host.clock.nowMs() - sinceMs);
      this.#host.emit({ type: 'TimerStarted', timer: this.#timer, ...wait, elapsedMs });
    };
    this.#report = report;
    if (this.#quietMs === 0) report();
    else this.#pending = afterExactly(this.#host, this.#quietMs, report);
  }

  /** `expired` means that the timer ran to its end. */
  end(expired = false): void {
    if (expired) this.#report?.();
    this.#report = undefined;
    this.#pending?.cancel();
    this.#pending = undefined;
    const target = this.#reported;
    this.#reported = undefined;
    if (target !== undefined)
      this.#host.emit({ type: 'TimerEnded', timer: this.#timer, target, ...(expired && { expired }) });
  }

  /** Reports `wait` until `work` settles, and returns `work` itself. `hasExpired` receives its value or error. */
  during<T>(wait: Wait, work: Promise<T>, hasExpired: (outcome: unknown) => boolean): Promise<T> {
    this.start(wait);
    const end = (outcome: unknown): void => this.end(hasExpired(outcome));
    work.then(end, end);
    return work;
  }

  /** Returns a clock for a state machine's driver that reports the machine's timer `name`. */
  clockFor(name: string, target: string): DriverClock {
    const { clock } = this.#host;
    return {
      nowMs: () => clock.nowMs(),
      after: (delayMs, callback, timer) => {
        if (timer !== name) return clock.after(delayMs, callback);
        this.start({ target, timeoutMs: Math.round(delayMs) });
        const running = clock.after(delayMs, () => {
          this.end(true);
          callback();
        });
        return {
          cancel: () => {
            running.cancel();
            this.end();
          },
        };
      },
    };
  }
}
