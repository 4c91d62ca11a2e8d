/**
 * How many sessions may begin, or go on, in a while: each takes tokens from a bucket that fills with time. Where the
 * bucket keeps running dry, some are turned away by chance. Mirrors
 * org.apache.zookeeper.server.BlueThrottle.
 */
import type { ConnectionThrottleConfig } from '../../config/throttle-config.js';
import type { Clock } from '../../host/host.js';
import type { Random } from '../../base/prng.js';

export class ConnectionThrottle {
  readonly #config: ConnectionThrottleConfig;
  readonly #clock: Pick<Clock, 'nowMs'>;
  readonly #random: Random;
  #tokens: number;
  #filledMs: number;
  #judgedMs: number;
  /** The part of those who come that is turned away. */
  #dropped = 0;

  constructor(config: ConnectionThrottleConfig, clock: Pick<Clock, 'nowMs'>, random: Random) {
    this.#config = config;
    this.#clock = clock;
    this.#random = random;
    this.#tokens = config.tokens;
    this.#filledMs = this.#judgedMs = clock.nowMs();
  }

  get droppedShare(): number {
    return this.#dropped;
  }

  /** `isNew`: the session has yet to be made, which costs more than to take one up. */
  admits(isNew: boolean): boolean {
    const { tokens, fillTimeMs, fillCount, freezeTimeMs, weights } = this.#config;
    if (tokens === 0) return true;
    const nowMs = this.#clock.nowMs();
    const sinceMs = nowMs - this.#filledMs;
    if (sinceMs > fillTimeMs) {
      this.#tokens = Math.min(tokens, this.#tokens + Math.floor((sinceMs * fillCount) / fillTimeMs));
      this.#filledMs = nowMs;
    }
    if (freezeTimeMs !== -1 && this.#isUnlucky(nowMs)) return false;
    const price = weights === undefined ? 1 : isNew ? weights.created : weights.renewed;
    if (this.#tokens < price) return false;
    this.#tokens -= price;
    return true;
  }

  #isUnlucky(nowMs: number): boolean {
    const { tokens, freezeTimeMs, dropIncrease, dropDecrease, decreaseRatio } = this.#config;
    if (nowMs - this.#judgedMs > freezeTimeMs) {
      const taken = tokens - this.#tokens;
      if (taken === tokens) this.#dropped = Math.min(1, this.#dropped + dropIncrease);
      else if (taken <= Math.round(tokens * decreaseRatio)) this.#dropped = Math.max(0, this.#dropped - dropDecrease);
      this.#judgedMs = nowMs;
    }
    return this.#random.unit() < this.#dropped;
  }
}
