/**
 * All events of a lab, merged in time order: what the files hold, then what is added. Files that appear later are
 * found; a line that is not whole yet waits for its rest. Reading the files is all it does, so it also works on a lab
 * that is down. The events of Apache's daemons come from their logs.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { mappedRoles } from '../../base/cluster-map.js';
import { widened } from '../../base/event-json.js';
import type { StampedEvent } from '../../base/events.js';
import { mapOfPlan, type Plan } from '../plan/plan.js';
import { LineTail } from '../state/line-tail.js';
import { eventsFile, stateDir } from '../state/state-dir.js';
import { ApacheEvents } from './apache/events.js';

export interface TailOptions {
  /** Only what is stamped at or after this, milliseconds since 1970. */
  readonly sinceMs?: number;
  /** How often the files are looked at. */
  readonly pollMs?: number;
  /** How long an event waits for earlier ones of slower writers before it is handed out. */
  readonly settleMs?: number;
  readonly signal?: AbortSignal;
}

/** One line as an event; undefined for anything else. */
export function parseEvent(line: string): StampedEvent | undefined {
  if (line === '') return undefined;
  try {
    const value = JSON.parse(line, widened) as { type?: unknown; wallMs?: unknown; role?: unknown };
    return typeof value.type === 'string' && typeof value.wallMs === 'number' && typeof value.role === 'string'
      ? (value as StampedEvent)
      : undefined;
  } catch {
    return undefined; // the last line of a process that was killed while it wrote
  }
}

/** A follower for each role that is one of Apache's daemons, or only for those in `ids`. */
export function followApacheRoles(dir: string, plan: Plan, ids?: readonly string[]): readonly ApacheEvents[] {
  const map = mapOfPlan(plan);
  return mappedRoles(map)
    .filter(({ id, runtime }) => runtime !== undefined && (ids?.includes(id) ?? true))
    .map((role) => new ApacheEvents(dir, map, role));
}

/** Whoever opened the lab has checked its format. */
function storedPlan(labDir: string): Plan | undefined {
  try {
    return JSON.parse(readFileSync(stateDir(labDir).labFile, 'utf8')) as Plan;
  } catch {
    return undefined;
  }
}

/** Returns a function that reads the new events of one role. */
export function roleEventReader(dir: string, plan: Plan, id: string): () => readonly StampedEvent[] {
  const [apache] = followApacheRoles(dir, plan, [id]);
  const own = new LineTail(eventsFile(dir, id));
  return () => apache?.read() ?? own.read().flatMap((line) => parseEvent(line) ?? []);
}

/** EventFiles returns a lab's events in time order, each of them once. */
export class EventFiles {
  readonly #labDir: string;
  readonly #dir: string;
  #apache: readonly ApacheEvents[] | undefined;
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
    return out.concat(...this.#apacheRoles().map((role) => role.read())).filter((event) => event.wallMs >= sinceMs);
  }

  /** The lab may not have been created yet. */
  #apacheRoles(): readonly ApacheEvents[] {
    if (this.#apache !== undefined) return this.#apache;
    const plan = storedPlan(this.#labDir);
    if (plan !== undefined) this.#apache = followApacheRoles(this.#labDir, plan);
    return this.#apache ?? [];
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
