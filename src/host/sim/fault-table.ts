/**
 * What is broken in a simulated world at the moment, in the lab's one vocabulary, and who is told when that changes:
 * links, places, and the streams that a half-open connection makes silent. What a fault means is fault-policy's word.
 */
import { kindOf } from '../../base/fault-kinds/kinds.js';
import { isRefused, silencing, type Place } from '../../base/fault-policy.js';
import type { Fault, FaultInForce } from '../../base/fault.js';
import type { Kernel } from './kernel.js';
import type { Links } from './links.js';
import type { Places } from './place.js';
import type { SimStream } from './stream.js';

export interface FaultChange {
  readonly phase: 'begun' | 'ended';
  readonly fault: FaultInForce;
}

export interface FaultTableParts {
  readonly kernel: Kernel;
  readonly links: Links;
  readonly places: Places;
  wallMs(): number;
  /** Every stream of every machine. */
  streams(): Iterable<SimStream>;
  onChange(change: FaultChange): void;
}

export class FaultTable {
  readonly #parts: FaultTableParts;
  #inForce: readonly FaultInForce[] = [];
  /** Fault -> what it has made silent. */
  readonly #silenced = new Map<string, readonly SimStream[]>();
  #count = 0;

  constructor(parts: FaultTableParts) {
    this.#parts = parts;
  }

  get inForce(): readonly FaultInForce[] {
    return this.#inForce;
  }

  refuses(from: Place, to: Place, port: number): boolean {
    return this.#inForce.length > 0 && isRefused(this.#inForce, from, to, port);
  }

  inflict(fault: Fault, forMs?: number): FaultInForce {
    const sinceMs = this.#parts.wallMs();
    const entry: FaultInForce = {
      id: `f${++this.#count}`,
      fault,
      sinceMs,
      ...(forMs === undefined ? {} : { untilMs: Math.ceil(sinceMs + forMs) }),
    };
    if (kindOf(fault).effect === 'silence') this.#silence(entry);
    this.#become([...this.#inForce, entry]);
    this.#parts.onChange({ phase: 'begun', fault: entry });
    if (forMs !== undefined) this.#parts.kernel.schedule(forMs, () => this.heal([entry.id]));
    return entry;
  }

  /** Those of these ids that are in force; without ids all. */
  heal(ids?: readonly string[]): void {
    const over = this.#inForce.filter(({ id }) => ids === undefined || ids.includes(id));
    if (over.length === 0) return;
    this.#become(this.#inForce.filter((entry) => !over.includes(entry)));
    for (const fault of over) {
      for (const stream of this.#silenced.get(fault.id) ?? []) stream.endSilence();
      this.#silenced.delete(fault.id);
      this.#parts.onChange({ phase: 'ended', fault });
    }
  }

  #become(faults: readonly FaultInForce[]): void {
    this.#inForce = faults;
    this.#parts.places.obey(faults);
    this.#parts.links.obey(faults);
  }

  #silence(entry: FaultInForce): void {
    const streams: SimStream[] = [];
    for (const stream of this.#parts.streams()) {
      const { ends } = stream;
      if (ends !== undefined && silencing([entry], ends.here, ends.there).length > 0) streams.push(stream);
    }
    for (const stream of streams) stream.silence();
    this.#silenced.set(entry.id, streams);
  }
}
