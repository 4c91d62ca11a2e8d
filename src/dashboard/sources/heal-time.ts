/** When a fault was healed. The fault file does not record it, and a suspended dashboard reads that file late. */
import type { StampedEvent } from '../../base/events.js';
import type { FaultInForce } from '../../base/fault.js';

/**
 * The time of the first change after version `known` of the file, other than those that injected the faults in `begun`.
 * Infinity if no role has reported one.
 */
export function firstHealMs(events: readonly StampedEvent[], known: number, begun: readonly FaultInForce[]): number {
  const applied = new Map<number, number>();
  for (const event of events)
    if (event.type === 'FaultsApplied' && event.version > known)
      applied.set(event.version, Math.min(event.wallMs, applied.get(event.version) ?? Infinity));
  const changes = [...applied.values()].sort((a, b) => a - b);
  const injections = begun.map(({ sinceMs }) => changes.find((atMs) => atMs >= sinceMs));
  return changes.find((atMs) => !injections.includes(atMs)) ?? Infinity;
}
