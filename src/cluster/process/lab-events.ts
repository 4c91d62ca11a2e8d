/** A lab's event files: one for each role, and `lab` for the supervisor's own events (launched, killed, paused). */
import { widened } from '../../base/event-json.js';
import type { LabEvent, StampedEvent } from '../../base/events.js';
import { summarizedEvents } from '../../host/live/event-summary.js';
import { LineTail } from '../../host/live/line-tail.js';
import { rotateIfFull } from '../../host/live/rotation.js';
import { storedSummary, summarize } from '../../host/live/summary.js';
import { eventsFile } from '../state/state-dir.js';

export { writeLabEvent } from '../state/write-event.js';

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

export const parseEvents = (lines: readonly string[]): readonly StampedEvent[] =>
  lines.flatMap((line) => parseEvent(line) ?? []);

export type EventReader = () => readonly StampedEvent[];

/**
 * Follows one event file. The first call returns all events from `sinceMs` on that the file still holds, and possibly
 * some earlier ones. Without `sinceMs`, it returns the summary: the last events of each kind, however old.
 */
export function followEventFile(path: string, sinceMs?: number): EventReader {
  let tail: LineTail | undefined;
  return () => {
    if (tail !== undefined) return parseEvents(tail.read());
    if (sinceMs === undefined) {
      const summary = summarize(summarizedEvents(path));
      tail = summary.tail;
      return parseEvents([...summary.lines, ...tail.read()]);
    }
    tail = new LineTail(path);
    return parseEvents(tail.readLast(([first = '']) => (parseEvent(first)?.wallMs ?? Infinity) < sinceMs));
  };
}

/** Follows the events of one type. It needs no current summary, so it is fast on an earlier release's long file. */
export function followEventsOfType(path: string, type: LabEvent['type']): EventReader {
  let tail: LineTail | undefined;
  return () => {
    const stored = tail === undefined ? storedSummary(summarizedEvents(path)) : { lines: [], tail };
    tail = stored.tail;
    return parseEvents([...stored.lines, ...tail.readMatching(type)]).filter((event) => event.type === type);
  };
}

/** The last events of each kind. */
export const readEventFile = (labDir: string, id: string): readonly StampedEvent[] =>
  followEventFile(eventsFile(labDir, id))();

/** Many processes append to the lab's own file, so only the holder of the lab's lock rotates it. */
export function rotateLabEvents(labDir: string): void {
  const path = eventsFile(labDir, 'lab');
  rotateIfFull(path, () => summarize(summarizedEvents(path)));
}
