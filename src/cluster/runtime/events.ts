/**
 * All events of a lab, merged in time order: what the files hold, then what is added. Files that appear later are
 * found; a line that is not whole yet waits for its rest. Reading the files is all it does, so it also works on a lab
 * that is down. The events of Apache's daemons come from their logs.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { mappedRoles } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import { orElse } from '../../base/or-else.js';
import { mapOfPlan, type Plan } from '../plan/plan.js';
import { parseEvent } from '../process/lab-events.js';
import { LineTail } from '../state/line-tail.js';
import { eventsFile, stateDir } from '../state/state-dir.js';
import { runtimeOf } from './select.js';

export interface TailOptions {
  /** Only what is stamped at or after this, milliseconds since 1970. */
  readonly sinceMs?: number;
  /** How often the files are looked at. */
  readonly pollMs?: number;
  /** How long an event waits for earlier ones of slower writers before it is handed out. */
  readonly settleMs?: number;
  readonly signal?: AbortSignal;
}

type EventReader = () => readonly StampedEvent[];

/** Follows the logs from which events are translated: those of all roles, or of the ones in `ids`. */
export function followLoggedEvents(dir: string, plan: Plan, ids?: readonly string[]): EventReader {
  const map = mapOfPlan(plan);
  const readers = mappedRoles(map)
    .filter(({ id }) => ids?.includes(id) ?? true)
    .flatMap((role) => runtimeOf(role).followLog?.(dir, map, role) ?? []);
  return () => readers.flatMap((read) => read());
}

/** Whoever opened the lab has checked its format. */
function storedPlan(labDir: string): Plan | undefined {
  return orElse(() => JSON.parse(readFileSync(stateDir(labDir).labFile, 'utf8')) as Plan, undefined);
}

/** Returns a function that reads the new events of one role. */
export function roleEventReader(dir: string, plan: Plan, id: string): EventReader {
  const logged = followLoggedEvents(dir, plan, [id]);
  const reported = new LineTail(eventsFile(dir, id));
  return () => [...reported.read().flatMap((line) => parseEvent(line) ?? []), ...logged()];
}

/** EventFiles returns a lab's events in time order, each of them once. */
export class EventFiles {
  readonly #labDir: string;
  readonly #dir: string;
  #logged: EventReader | undefined;
  readonly #tails = new Map<string, LineTail>();
  #heldBack: readonly StampedEvent[] = [];

  constructor(labDir: string) {
    this.#labDir = labDir;
    this.#dir = stateDir(labDir).eventsDir;
  }

  /** An event that occurs during the call is left for the next one: its cause may be in a file that was read before. */
  read(sinceMs = 0): StampedEvent[] {
    const fromMs = Date.now();
    const events = [...this.#heldBack, ...this.#readFiles(sinceMs)].sort((a, b) => a.wallMs - b.wallMs);
    const toMs = Date.now();
    const isTooNew = ({ wallMs }: StampedEvent): boolean => wallMs > fromMs && wallMs <= toMs;
    this.#heldBack = events.filter(isTooNew);
    return events.filter((event) => !isTooNew(event));
  }

  #readFiles(sinceMs: number): StampedEvent[] {
    let names: string[] = [];
    try {
      names = readdirSync(this.#dir)
        .filter((name) => name.endsWith('.ndjson'))
        .sort();
    } catch {
      // No events yet.
    }
    const out: StampedEvent[] = [];
    for (const name of names) {
      let tail = this.#tails.get(name);
      if (tail === undefined) this.#tails.set(name, (tail = new LineTail(join(this.#dir, name))));
      out.push(...tail.read().flatMap((line) => parseEvent(line) ?? []));
    }
    return out.concat(this.#readLogs()).filter((event) => event.wallMs >= sinceMs);
  }

  /** The lab may not have been created yet. */
  #readLogs(): readonly StampedEvent[] {
    const plan = this.#logged === undefined ? storedPlan(this.#labDir) : undefined;
    if (plan !== undefined) this.#logged = followLoggedEvents(this.#labDir, plan);
    return this.#logged?.() ?? [];
  }
}

/** What the files hold now, in time order. */
export function readEvents(labDir: string, sinceMs = 0): StampedEvent[] {
  return new EventFiles(labDir).read(sinceMs);
}

/** What the files hold, then what is added, until the signal is aborted. */
export async function* tailEvents(labDir: string, options: TailOptions = {}): AsyncGenerator<StampedEvent, void, void> {
  const { sinceMs = 0, pollMs = 100, settleMs = 50, signal } = options;
  const files = new EventFiles(labDir);
  let waiting: StampedEvent[] = [];
  while (signal?.aborted !== true) {
    // Before the reading, however long that takes: what was written by then is in whichever file is read first.
    const until = Date.now() - settleMs;
    waiting = [...waiting, ...files.read(sinceMs)].sort((a, b) => a.wallMs - b.wallMs);
    let ready = waiting.findIndex((event) => event.wallMs > until);
    if (ready < 0) ready = waiting.length;
    for (const event of waiting.slice(0, ready)) yield event;
    waiting = waiting.slice(ready);
    await sleep(pollMs, undefined, { ...(signal === undefined ? {} : { signal }) }).catch(() => {});
  }
}
