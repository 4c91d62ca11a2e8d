/** A lab's event files: one for each role, and `lab` for the supervisor's own events (launched, killed, paused). */
import { appendFileSync } from 'node:fs';
import { widened } from '../../base/event-json.js';
import type { LabEvent, StampedEvent } from '../../base/events.js';
import type { Lab } from '../plan/plan.js';
import { LineTail } from '../state/line-tail.js';
import { eventsFile } from '../state/state-dir.js';

/** A full disk loses the event. `role` is set for an event that the lab reports in place of a role. */
export function writeLabEvent(lab: Lab, event: LabEvent, role = 'lab'): void {
  try {
    appendFileSync(eventsFile(lab.dir, 'lab'), `${JSON.stringify({ wallMs: Date.now(), role, ...event })}\n`);
  } catch {
    // What was done is done; who did it says so.
  }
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

export const readEventFile = (labDir: string, id: string): readonly StampedEvent[] =>
  new LineTail(eventsFile(labDir, id)).read().flatMap((line) => parseEvent(line) ?? []);
