/**
 * Reports a quorum call that is taking long, as the 'journal-quorum' timer. One timer samples the writer's oldest
 * outstanding call, so a write costs no timer of its own.
 */
import { JOURNAL_CALL_TIMEOUTS } from '../../base/timer-keys.js';
import { SLOW_CALL_MS, TimerReport, afterExactly } from '../../base/timer-report.js';
import type { Host, Timer } from '../../host/host.js';
import type { AwaitedCall } from './state/types.js';

export class SlowCallReport {
  readonly #host: Host;
  readonly #journalId: string;
  readonly #awaited: () => AwaitedCall | undefined;
  readonly #report: TimerReport;
  #sample: Timer | undefined;
  #reported: AwaitedCall | undefined;

  constructor(host: Host, journalId: string, awaited: () => AwaitedCall | undefined) {
    this.#host = host;
    this.#journalId = journalId;
    this.#awaited = awaited;
    this.#report = new TimerReport(host, 'journal-quorum');
  }

  /** Call this whenever the awaited call may have changed. */
  update(): void {
    if (this.#sample !== undefined) return;
    const awaited = this.#awaited();
    if (awaited !== undefined && awaited.call === this.#reported?.call && awaited.sinceMs === this.#reported.sinceMs)
      return;
    this.stop();
    if (awaited === undefined) return;
    const { call, sinceMs, timeoutMs } = awaited;
    const leftMs = sinceMs + SLOW_CALL_MS - this.#host.clock.nowMs();
    if (leftMs >= 1) {
      this.#sample = afterExactly(this.#host, leftMs, () => {
        this.#sample = undefined;
        this.update();
      });
      return;
    }
    this.#reported = awaited;
    this.#report.start({ target: this.#journalId, timeoutMs, key: JOURNAL_CALL_TIMEOUTS[call], call }, sinceMs);
  }

  stop(expired = false): void {
    this.#sample?.cancel();
    this.#sample = undefined;
    this.#reported = undefined;
    this.#report.end(expired);
  }
}
