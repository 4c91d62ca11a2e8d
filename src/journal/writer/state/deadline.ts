/**
 * How long an answer of the quorum may take, and what the log says of the waiting. A pause of this process itself does
 * not count: where the timer itself is late, the nodes had no chance to be heard. Mirrors QuorumCall#waitFor.
 */
import type { Remark } from './types.js';

/** A timer this much (of the time-out) late means that this process stood still, not the nodes. */
const PAUSE_SHARE = 0.3;
/** Who has waited for this much of the time-out says so, each second; later as a warning. */
const WORD_SHARE = 0.3;
const WARNING_SHARE = 0.7;
const WORD_INTERVAL_MS = 1000;

export class Deadline {
  readonly timeoutMs: number;
  readonly sinceMs: number;
  #endMs: number;
  #wordMs: number;

  constructor(timeoutMs: number, nowMs: number) {
    this.timeoutMs = timeoutMs;
    this.sinceMs = nowMs;
    this.#endMs = nowMs + timeoutMs;
    this.#wordMs = nowMs + timeoutMs * WORD_SHARE;
  }

  /** When to look again. */
  get lookMs(): number {
    return Math.min(this.#wordMs, this.#endMs);
  }

  /** What a timer finds that was due at `dueMs`. `waitingFor`: for what, and who has answered. */
  look(nowMs: number, dueMs: number, waitingFor: () => string): { isOver: boolean; remarks: readonly Remark[] } {
    const remarks: Remark[] = [];
    const { timeoutMs } = this;
    const pauseMs = nowMs - dueMs;
    if (pauseMs > timeoutMs * PAUSE_SHARE) {
      this.#endMs += pauseMs;
      const message =
        'Pause detected while waiting for QuorumCall response; increasing timeout threshold by pause time of ' +
        `${Math.round(pauseMs)} ms.`;
      remarks.push({ level: 'info', message });
    }
    const isOver = nowMs >= this.#endMs;
    if (!isOver && nowMs >= this.#wordMs) {
      const waitedMs = nowMs - this.sinceMs;
      const message = `Waited ${Math.round(waitedMs)} ms (timeout=${timeoutMs} ms) for a response for ${waitingFor()}`;
      remarks.push({ level: waitedMs > timeoutMs * WARNING_SHARE ? 'warn' : 'info', message });
      this.#wordMs = nowMs + WORD_INTERVAL_MS;
    }
    return { isOver, remarks };
  }
}
