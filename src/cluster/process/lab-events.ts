/** A lab's event files: one for each role, and `lab` for the supervisor's own events (launched, killed, paused). */
import { widened } from '../../base/event-json.js';
import { WIDE_FIELDS, type LabEvent, type StampedEvent } from '../../base/events.js';
import type { OnDamage } from '../../base/file-damage.js';
import { summarizedEvents } from '../../host/live/event-summary.js';
import { parseRecord, RecordTail, type RecordOf } from '../../host/live/record-tail.js';
import { rotateIfFull } from '../../host/live/rotation.js';
import { storedSummary, summarize } from '../../host/live/summary.js';
import { eventsFile } from '../state/state-dir.js';

export { writeLabEvent } from '../state/write-event.js';

/** JSON.parse with a reviver would take three times as long. */
export const eventOf: RecordOf<StampedEvent> = (value) => {
  if (typeof value['type'] !== 'string' || typeof value['wallMs'] !== 'number' || typeof value['role'] !== 'string')
    return undefined;
  for (const key in value) if (key in WIDE_FIELDS) value[key] = widened(key, value[key]);
  return value as StampedEvent;
};

/** One line as an event; undefined for anything else. */
export const parseEvent = (line: string): StampedEvent | undefined => parseRecord(line, eventOf);

export const parseEvents = (lines: readonly string[]): readonly StampedEvent[] =>
  lines.flatMap((line) => parseEvent(line) ?? []);

export type EventReader = () => readonly StampedEvent[];

/**
 * Follows one event file. The first call returns all events from `sinceMs` on that the file still holds, and possibly
 * some earlier ones. Without `sinceMs`, it returns the summary: the last events of each kind, however old.
 */
export function followEventFile(path: string, sinceMs?: number, onDamage?: OnDamage): EventReader {
  let tail: RecordTail<StampedEvent> | undefined;
  return () => {
    if (tail !== undefined) return tail.read();
    if (sinceMs === undefined) {
      const summary = summarize(summarizedEvents(path, onDamage));
      tail = new RecordTail(summary.tail, eventOf);
      return tail.recordsIn([...summary.lines, ...tail.lines.read()]);
    }
    tail = new RecordTail(path, eventOf, onDamage);
    return tail.recordsIn(tail.lines.readLast(([first = '']) => (parseEvent(first)?.wallMs ?? Infinity) < sinceMs));
  };
}

/** Follows the events of one type. It needs no current summary, so it is fast on an earlier release's long file. */
export function followEventsOfType(path: string, type: LabEvent['type'], onDamage?: OnDamage): EventReader {
  let tail: RecordTail<StampedEvent> | undefined;
  return () => {
    const stored =
      tail === undefined ? storedSummary(summarizedEvents(path, onDamage)) : { lines: [], tail: tail.lines };
    tail ??= new RecordTail(stored.tail, eventOf);
    return tail.recordsIn([...stored.lines, ...tail.lines.readMatching(type)]).filter((event) => event.type === type);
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
