/**
 * Infers the results of a ZKFC's health checks from its NameNode's RPC counters. Hadoop caches them, for 10 s by
 * default, so an unchanged value means something only once another counter shows that the cache was refreshed.
 */
import type { RoleState } from '../cluster-state.js';
import type { Bean } from './web-client.js';

type Inferred = Pick<RoleState, 'health' | 'healthChecks' | 'hasUnchangedCounters'>;

interface Sample {
  readonly passed: number;
  readonly failed: number;
  readonly calls: number;
  readonly atMs: number;
}

const SAMPLING: Inferred = { healthChecks: 'sampling' };
/** Counters that are all unchanged for this long are no evidence. It covers the common period of 60 s. */
export const CACHE_LIMIT_MS = 70_000;

export class HealthChecks {
  #last: Sample | undefined;
  /** When the present numbers of checks, and of all calls, were first seen. */
  #checksSinceMs = 0;
  #callsSinceMs = 0;
  #inferred = SAMPLING;

  /** `beans` are the RpcDetailedActivity beans of all ports. `intervalMs` is the ZKFC's pause between two checks. */
  add(beans: readonly Bean[], atMs: number, intervalMs: number): Inferred {
    const last = this.#last;
    const now = sampleOf(beans, atMs);
    this.#last = beans.length === 0 ? undefined : now;
    if (beans.length === 0) return {};
    if (last === undefined || now.calls < last.calls) {
      [this.#inferred, this.#checksSinceMs, this.#callsSinceMs] = [SAMPLING, atMs, atMs];
    } else if (now.passed > last.passed || now.failed > last.failed) {
      const isMixed = now.passed > last.passed && now.failed > last.failed;
      const health = now.passed > last.passed ? 'healthy' : 'unhealthy';
      this.#inferred = isMixed ? SAMPLING : { healthChecks: 'running', health };
      [this.#checksSinceMs, this.#callsSinceMs] = [atMs, atMs];
    } else if (now.calls > last.calls) {
      // The values were computed after the previous sample, but possibly long before this one.
      if (last.atMs - this.#checksSinceMs >= 3 * intervalMs + 2000) this.#inferred = { healthChecks: 'stalled' };
      this.#callsSinceMs = atMs;
    }
    return atMs - this.#callsSinceMs > CACHE_LIMIT_MS ? { hasUnchangedCounters: true } : this.#inferred;
  }

  /** Call it when a poll fails: the next sample may come from another process. */
  reset(): void {
    this.#last = undefined;
  }
}

function sampleOf(beans: readonly Bean[], atMs: number): Sample {
  const sum = (pattern: RegExp): number =>
    beans
      .flatMap((bean) => Object.entries(bean))
      .reduce((total, [name, value]) => total + (pattern.test(name) && typeof value === 'number' ? value : 0), 0);
  const [passed, failed] = [sum(/^MonitorHealthNumOps$/), sum(/^HealthCheckFailedExceptionNumOps$/)];
  return { passed, failed, calls: sum(/NumOps$/), atMs };
}
