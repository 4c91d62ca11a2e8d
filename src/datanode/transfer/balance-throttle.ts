/**
 * How much of a DataNode the balancer may take: so many moves at once, so many bytes a second. Mirrors
 * DataXceiverServer.BlockBalanceThrottler and DataTransferThrottler.
 */
import { sleep, type Clock } from '../../host/host.js';

export class BalanceThrottle {
  readonly #clock: Clock;
  maxMoves: number;
  bandwidth: number;
  #moves = 0;
  /** When all that was let through would have gone at the bandwidth. */
  #freeAtMs = 0;

  constructor(clock: Clock, bandwidth: number, maxMoves: number) {
    this.#clock = clock;
    this.bandwidth = bandwidth;
    this.maxMoves = maxMoves;
  }

  /** False: too many are under way. */
  acquire(): boolean {
    if (this.#moves >= this.maxMoves) return false;
    this.#moves += 1;
    return true;
  }

  release(): void {
    this.#moves -= 1;
  }

  /** Resolves when the next bytes may go. */
  pass(bytes: number): Promise<void> {
    const nowMs = this.#clock.nowMs();
    const waitMs = this.#freeAtMs - nowMs;
    this.#freeAtMs = Math.max(this.#freeAtMs, nowMs) + (bytes / this.bandwidth) * 1000;
    return waitMs <= 0 ? Promise.resolve() : sleep(this.#clock, waitMs);
  }
}
