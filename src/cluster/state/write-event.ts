/** Appends to the lab's own event file, which process/lab-events.ts reads. */
import { appendFileSync } from 'node:fs';
import type { LabEvent } from '../../base/events.js';
import { eventsFile } from './state-dir.js';

/** A full disk loses the event. `role` is set for an event that the lab reports in place of a role. */
export function writeLabEvent(lab: { readonly dir: string }, event: LabEvent, role = 'lab'): void {
  try {
    appendFileSync(eventsFile(lab.dir, 'lab'), `${JSON.stringify({ wallMs: Date.now(), role, ...event })}\n`);
  } catch {
    // The action has happened, and its caller reports it.
  }
}
