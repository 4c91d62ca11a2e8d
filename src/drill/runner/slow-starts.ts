/** The time that a drill spends starting JVMs. It depends on the machine, not on any timer of the cluster. */
import { type ClusterMap, mappedRoles } from '../../base/cluster-map.js';

export class JvmStarts {
  readonly #map: ClusterMap;
  readonly #nowMs: () => number;
  /** They do not overlap. The last one may still be open. */
  readonly #periods: { readonly fromMs: number; toMs: number }[] = [];
  #running = 0;

  constructor(map: ClusterMap, nowMs: () => number) {
    this.#map = map;
    this.#nowMs = nowMs;
  }

  /** Measures `work`, which starts these roles or hosts, if one of them is a JVM. */
  measure<T>(targets: readonly string[], work: Promise<T>): Promise<T> {
    const isJvm = mappedRoles(this.#map).some(
      ({ id, host, runtime }) => runtime !== undefined && (targets.includes(id) || targets.includes(host)),
    );
    if (!isJvm) return work;
    if (this.#running++ === 0) this.#periods.push({ fromMs: this.#nowMs(), toMs: Infinity });
    return work.finally(() => {
      const last = this.#periods.at(-1);
      if (--this.#running === 0 && last !== undefined) last.toMs = this.#nowMs();
    });
  }

  /** How much of the time from `sinceMs` until now a JVM was starting. */
  spentSince(sinceMs: number): number {
    const nowMs = this.#nowMs();
    return this.#periods.reduce(
      (sum, { fromMs, toMs }) => sum + Math.max(0, Math.min(toMs, nowMs) - Math.max(fromMs, sinceMs)),
      0,
    );
  }
}
