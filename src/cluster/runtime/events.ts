/**
 * All events of a lab, merged in time order: what the files hold, then what is added. Files that appear later are
 * found; a line that is not whole yet waits for its rest. Reading the files is all it does, so it also works on a lab
 * that is down. The events of Apache's daemons come from their logs.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type EventOrder, eventOrder } from '../../base/event-order.js';
import { mappedRoles } from '../../base/cluster-map.js';
import type { StampedEvent } from '../../base/events.js';
import type { OnDamage } from '../../base/file-damage.js';
import { orElse } from '../../base/or-else.js';
import { summarizedEvents } from '../../host/live/event-summary.js';
import { unreadable } from '../../host/live/line-tail.js';
import { storedSummary, summarizeInSteps, type Summarized } from '../../host/live/summary.js';
import { mapOfPlan, rolesOfPlan, type Plan } from '../plan/plan.js';
import { type EventReader, followEventFile } from '../process/lab-events.js';
import { eventsFile, stateDir } from '../state/state-dir.js';
import { runtimeOf } from './select.js';

export interface TailOptions {
  /** As for `EventFiles`, in milliseconds since 1970. */
  readonly sinceMs?: number;
  /** How often the files are looked at. */
  readonly pollMs?: number;
  /** How long an event waits for earlier ones of slower writers before it is handed out. */
  readonly settleMs?: number;
  readonly signal?: AbortSignal;
  readonly onDamage?: OnDamage | undefined;
}

/** Follows the logs from which events are translated: those of all roles, or of the ones in `ids`. */
export function followLoggedEvents(
  dir: string,
  plan: Plan,
  ids?: readonly string[],
  sinceMs?: number,
  onDamage?: OnDamage,
): EventReader {
  const map = mapOfPlan(plan);
  const readers = mappedRoles(map)
    .filter(({ id }) => ids?.includes(id) ?? true)
    .flatMap((role) => runtimeOf(role).followLog?.(dir, map, role, sinceMs, onDamage) ?? []);
  return () => readers.flatMap((read) => read());
}

/** Whoever opened the lab has checked its format. */
function storedPlan(labDir: string): Plan | undefined {
  return orElse(() => JSON.parse(readFileSync(stateDir(labDir).labFile, 'utf8')) as Plan, undefined);
}

/** Returns a function that reads the new events of one role. `sinceMs` is as for `followEventFile`. */
export function roleEventReader(dir: string, plan: Plan, id: string, sinceMs?: number): EventReader {
  const logged = followLoggedEvents(dir, plan, [id], sinceMs);
  const reported = followEventFile(eventsFile(dir, id), sinceMs);
  return () => [...reported(), ...logged()];
}

interface EventFilesOptions {
  /** All events from this time on. Without it, older events are thinned out to the last ones of each kind. */
  readonly sinceMs?: number | undefined;
  /** Of a file with a long summary, or a long part without one, only the end is read. */
  readonly skipsBacklog?: boolean;
  readonly onDamage?: OnDamage | undefined;
}

/** The event files that a lab has now, in the order of their names. */
export function eventFilesOf(labDir: string, onDamage?: OnDamage): readonly string[] {
  const { eventsDir } = stateDir(labDir);
  try {
    // For a moment during a rotation, only the rotated file exists.
    const names = readdirSync(eventsDir).flatMap((name) => /^(.*\.ndjson)(\.1)?$/.exec(name)?.[1] ?? []);
    return [...new Set(names)].sort().map((name) => join(eventsDir, name));
  } catch (error) {
    const damage = unreadable(eventsDir, error);
    if (damage !== undefined) onDamage?.(damage);
    return [];
  }
}

/** Reading more than this would delay a dashboard's first frame. */
const [BACKLOG_BYTES, BACKLOG_LINES] = [64 * 1024, 200];

/** EventFiles returns a lab's events in time order, each of them once. */
export class EventFiles {
  readonly #skipped: Summarized[] = [];
  readonly #labDir: string;
  readonly #options: EventFilesOptions;
  #logged: EventReader | undefined;
  readonly #readers = new Map<string, EventReader>();
  #order = eventOrder([]);
  #heldBack: readonly StampedEvent[] = [];

  constructor(labDir: string, options: EventFilesOptions = {}) {
    this.#labDir = labDir;
    this.#options = options;
  }

  get order(): EventOrder {
    return this.#order;
  }

  get hasSkipped(): boolean {
    return this.#skipped.length > 0;
  }

  /** Summarizes the files of which only the end was read, so that the next instance need not skip them. */
  async summarizeSkipped(signal?: AbortSignal): Promise<void> {
    for (const file of this.#skipped) await summarizeInSteps(file, signal);
  }

  /** An event that occurs during the call is left for the next one: its cause may be in a file that was read before. */
  read(): StampedEvent[] {
    const fromMs = Date.now();
    // Reading can change the order, by finding new roles.
    const unordered = [...this.#heldBack, ...this.#readFiles()];
    const events = this.#order(unordered);
    const toMs = Date.now();
    const isTooNew = ({ wallMs }: StampedEvent): boolean => wallMs > fromMs && wallMs <= toMs;
    this.#heldBack = events.filter(isTooNew);
    return events.filter((event) => !isTooNew(event));
  }

  #readFiles(): StampedEvent[] {
    const { sinceMs = 0, onDamage } = this.#options;
    const known = this.#readers.size;
    for (const path of eventFilesOf(this.#labDir, onDamage))
      if (!this.#readers.has(path)) this.#readers.set(path, this.#follow(path));
    if (this.#logged === undefined || this.#readers.size > known) this.#readPlan();
    const readers = [...this.#readers].sort(([a], [b]) => (a < b ? -1 : 1));
    const events = [...readers.flatMap(([, read]) => read()), ...(this.#logged?.() ?? [])];
    return events.filter(({ wallMs }) => wallMs >= sinceMs);
  }

  #follow(path: string): EventReader {
    const { sinceMs, skipsBacklog = false, onDamage } = this.#options;
    const file = summarizedEvents(path, onDamage);
    const { lines, tail } = skipsBacklog ? storedSummary(file) : {};
    if (!lines || !tail || (lines.length <= BACKLOG_LINES && tail.unreadBytes() <= BACKLOG_BYTES))
      return followEventFile(path, sinceMs, onDamage);
    this.#skipped.push(file);
    return followEventFile(path, Infinity, onDamage);
  }

  /** The lab may not have been created yet, and may gain roles. */
  #readPlan(): void {
    const plan = storedPlan(this.#labDir);
    if (plan === undefined) return;
    this.#order = eventOrder(rolesOfPlan(plan));
    this.#logged ??= followLoggedEvents(this.#labDir, plan, undefined, this.#options.sinceMs, this.#options.onDamage);
  }
}

/** What the files hold now, in time order. */
export function readEvents(labDir: string, sinceMs = 0): StampedEvent[] {
  return new EventFiles(labDir, { sinceMs }).read();
}

/** What the files hold, then what is added, until the signal is aborted. */
export async function* tailEvents(labDir: string, options: TailOptions = {}): AsyncGenerator<StampedEvent, void, void> {
  const { sinceMs, pollMs = 100, settleMs = 50, signal, onDamage } = options;
  const files = new EventFiles(labDir, { sinceMs, onDamage });
  let waiting: StampedEvent[] = [];
  while (signal?.aborted !== true) {
    // Before the reading, however long that takes: what was written by then is in whichever file is read first.
    const until = Date.now() - settleMs;
    const added = files.read();
    waiting = files.order([...waiting, ...added]);
    let ready = waiting.findIndex((event) => event.wallMs > until);
    if (ready < 0) ready = waiting.length;
    for (const event of waiting.slice(0, ready)) yield event;
    waiting = waiting.slice(ready);
    await sleep(pollMs, undefined, { ...(signal === undefined ? {} : { signal }) }).catch(() => {});
  }
}
