/** A live lab's events and fault changes as entries, read from its files as soon as they change. */
import { watch, type FSWatcher } from 'node:fs';
import { dirname } from 'node:path';
import type { LiveArena } from '../../arena/live.js';
import { isProgressEvent, type StampedEvent } from '../../base/events.js';
import type { FaultInForce } from '../../base/fault.js';
import type { OnDamage } from '../../base/file-damage.js';
import { orElse } from '../../base/or-else.js';
import { FaultHistory } from '../../cluster/state/fault-history.js';
import { rolesOfPlan } from '../../cluster/plan/plan.js';
import { isObservedByLog } from '../../cluster/plan/runtime-traits.js';
import { EventFiles } from '../../cluster/runtime/events.js';
import { faultsFile, stateDir } from '../../cluster/state/state-dir.js';
import type { Entry } from '../../recorder/entry.js';
import { entryOfEvent } from '../history/history.js';

/** Folding more entries than this would delay the first frame. */
const FIRST_ENTRIES = 300;

function lastOfEachKind(events: readonly StampedEvent[]): readonly StampedEvent[] {
  const kindOf = (event: StampedEvent): string =>
    `${event.role} ${event.type} ${'target' in event ? event.target : ''}`;
  const states = events.filter((event) => !isProgressEvent(event));
  return [...new Map(states.map((event) => [kindOf(event), event])).values()];
}

/** The lab's directory may be removed or damaged while it is read. */
export class LabEntries {
  readonly #arena: LiveArena;
  readonly #events: EventFiles;
  readonly #history: FaultHistory;
  readonly #onDamage: OnDamage | undefined;
  #faults: readonly FaultInForce[] = [];
  #mayThin: boolean;
  #isThinned = false;

  /** With `skipsBacklog`, the first read of a lab with many events returns only enough to show the roles' states. */
  constructor(arena: LiveArena, skipsBacklog = false, onDamage?: OnDamage) {
    this.#onDamage = onDamage;
    this.#arena = arena;
    this.#events = new EventFiles(arena.lab.dir, { skipsBacklog, onDamage });
    this.#mayThin = skipsBacklog;
    this.#history = new FaultHistory(arena.lab, 'recent', onDamage);
  }

  get isPartial(): boolean {
    return this.#isThinned;
  }

  /** Summarizes the files that were skipped, and returns entries that start again from the beginning. */
  async completed(signal: AbortSignal): Promise<LabEntries> {
    await this.#events.summarizeSkipped(signal).catch(() => {});
    return new LabEntries(this.#arena, false, this.#onDamage);
  }

  /** Returns how to stop. Where the file system reports no changes, the caller's polling still finds them. */
  watch(onChange: () => void): () => void {
    const { dir: labDir, plan } = this.#arena.lab;
    const { eventsDir, logsDir } = stateDir(labDir);
    const dirs = [
      eventsDir,
      dirname(faultsFile(labDir)),
      ...(rolesOfPlan(plan).some(isObservedByLog) ? [logsDir] : []),
    ];
    const watchers = dirs.map((dir) =>
      orElse<FSWatcher | undefined>(() => watch(dir, onChange).on('error', () => {}), undefined),
    );
    return () => {
      for (const watcher of watchers) watcher?.close();
    };
  }

  /** What is new since the last call, in no particular order. */
  read(): Entry[] {
    const events = orElse(() => this.#events.read(), []);
    this.#faults = orElse(() => this.#arena.faults(), this.#faults);
    const changes = this.#history.read(this.#faults);
    const thins = this.#mayThin && (this.#events.hasSkipped || events.length + changes.length > FIRST_ENTRIES);
    this.#mayThin = false;
    if (!thins) return [...changes, ...events.map(entryOfEvent)];
    this.#isThinned = true;
    const inForce = changes.filter(
      (each) => each.kind === 'fault' && this.#faults.some(({ sinceMs }) => sinceMs === each.fault.sinceMs),
    );
    return [...inForce, ...lastOfEachKind(events).map(entryOfEvent)];
  }
}
