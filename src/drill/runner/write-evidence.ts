/** WriteEvidence follows the operations of one writer and decides whether it is being served. */
import { withTimeout } from '../../base/abort.js';
import type { Clock } from '../../host/host.js';
import type { OperationFact } from '../../recorder/entry.js';

const LEAST_WAIT_MS = 1000;

export class WriteEvidence {
  readonly #clock: Clock;
  readonly #pauseMs: number;
  readonly #waiting = new Set<(issuedAtMs: number, by: string | undefined) => void>();
  /** The duration of the latest write that needed no retry. */
  #latencyMs = 0;

  /** `pauseMs` is the longest time for which the writer may issue no write. */
  constructor(clock: Clock, pauseMs: number) {
    this.#clock = clock;
    this.#pauseMs = pauseMs;
  }

  add({ outcome, retries, tookMs, by }: OperationFact, wallMs: number): void {
    if (outcome !== 'acknowledged') return;
    if (retries === 0) this.#latencyMs = tookMs;
    for (const notify of this.#waiting) notify(wallMs - tookMs, by);
  }

  /**
   * Resolves when a server other than `except` has acknowledged a write that was issued after this call. A write that
   * is already in flight proves nothing, because its reply may have been sent before the fault.
   */
  nextWrite(except?: string): Promise<true> {
    const sinceMs = this.#clock.wallMs();
    return new Promise((resolve) => {
      const notify = (issuedAtMs: number, by: string | undefined): void => {
        if (issuedAtMs <= sinceMs || (except !== undefined && by === except)) return;
        this.#waiting.delete(notify);
        resolve(true);
      };
      this.#waiting.add(notify);
    });
  }

  /** Whether a new write is acknowledged now. A slow cluster gets time for the write in flight and the next one. */
  async isServed(): Promise<boolean> {
    const timeoutMs = LEAST_WAIT_MS + 3 * (this.#pauseMs + this.#latencyMs);
    return (await withTimeout(this.#clock, timeoutMs, this.nextWrite())) ?? false;
  }
}
