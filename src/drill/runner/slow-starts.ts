/** The time that a drill spends starting slow processes, such as JVMs. No timer of the cluster governs it. */
import { type ClusterMap, mappedRoles } from '../../base/cluster-map.js';
import { traitsOf } from '../../cluster/plan/runtime-traits.js';

export class SlowStarts {
  readonly #map: ClusterMap;
  readonly #nowMs: () => number;
  /** They do not overlap. The last one may still be open. */
  readonly #periods: { readonly fromMs: number; toMs: number }[] = [];
  #running = 0;

  constructor(map: ClusterMap, nowMs: () => number) {
    this.#map = map;
    this.#nowMs = nowMs;
  }

  /** Measures `work`, which starts these roles or hosts, if one of them starts slowly. */
  measure<T>(targets: readonly string[], work: Promise<T>): Promise<T> {
    const isSlow = mappedRoles(this.#map).some(
      (role) => traitsOf(role).startsSlowly && (targets.includes(role.id) || targets.includes(role.host)),
    );
    if (!isSlow) return work;
    if (this.#running++ === 0) this.#periods.push({ fromMs: this.#nowMs(), toMs: Infinity });
    return work.finally(() => {
      const last = this.#periods.at(-1);
      if (--this.#running === 0 && last !== undefined) last.toMs = this.#nowMs();
    });
  }

  /** How much of the time from `sinceMs` until now such a role was starting. */
  spentSince(sinceMs: number): number {
    const nowMs = this.#nowMs();
    return this.#periods.reduce(
      (sum, { fromMs, toMs }) => sum + Math.max(0, Math.min(toMs, nowMs) - Math.max(fromMs, sinceMs)),
      0,
    );
  }
}
