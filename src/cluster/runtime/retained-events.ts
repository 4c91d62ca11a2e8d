/** All events that a lab's files still hold, merged in time order. Only a piece of each file is in memory at a time. */
import { eventOrder } from '../../base/event-order.js';
import type { StampedEvent } from '../../base/events.js';
import type { OnDamage } from '../../base/file-damage.js';
import { partitionPoint } from '../../base/partition-point.js';
import { summarizedEvents } from '../../host/live/event-summary.js';
import { LineTail, PIECE_BYTES, type Cursor } from '../../host/live/line-tail.js';
import { RecordTail } from '../../host/live/record-tail.js';
import { storedSummary } from '../../host/live/summary.js';
import { rolesOfPlan, type Lab } from '../plan/plan.js';
import { isObservedByLog } from '../plan/runtime-traits.js';
import { eventOf, parseEvents } from '../process/lab-events.js';
import { reportMissingLogs } from '../process/logs.js';
import { eventFilesOf, followLoggedEvents } from './events.js';
import { lostEvents, noLaunches, noteLaunches, type Launches } from './lost-events.js';

/** Where a later reader can continue. Plain data. */
export interface Position {
  /** The events until this time have been returned. */
  readonly untilMs: number;
  /** By event file. No later event comes before them. */
  readonly cursors: Map<string, readonly Cursor[]>;
  /** By event file: how far it had been read. */
  readonly seen: Map<string, readonly Cursor[]>;
  readonly launches: Launches;
}

interface Options {
  readonly from?: Position | undefined;
  /** The time for which `position` is wanted. */
  readonly settledMs: number;
  /** It is called while the batches are read. After the last one, all damage has been reported. */
  readonly onDamage: OnDamage;
}

export interface RetainedEvents {
  /** Set if rotation has removed events: the time from which all are there. Earlier ones come from the summaries. */
  readonly sinceMs: number | undefined;
  /** No event of a batch is earlier than those of the batches before it. */
  readonly batches: Iterable<readonly StampedEvent[]>;
  /** Valid once the batches have reached `settledMs`. */
  readonly position: Position;
}

interface Source {
  /** Read and not yet returned. */
  events: StampedEvent[];
  /** Returns the next piece, or undefined at the end. */
  readonly more: () => readonly StampedEvent[] | undefined;
  /** When the rotated events end, if there are any. */
  readonly sinceMs: number | undefined;
}

/** Several processes append to the lab's own file, so a line can be this much older than the one before it. */
const DISORDER_MS = 1000;

/** Whether each file still has what was read of it. It may have been rotated once. */
export const isStillValid = ({ seen }: Position): boolean =>
  [...seen].every(([path, stored]) => {
    const tail = new LineTail(path, stored);
    tail.unreadBytes();
    const last = stored.findLast(({ offset }) => offset > 0);
    return last === undefined || tail.cursors.some(({ fingerprint }) => fingerprint === last.fingerprint);
  });

/** `first` is the oldest event that rotation has kept. */
function rotatedPart(summarized: readonly StampedEvent[], first: StampedEvent | undefined): Omit<Source, 'more'> {
  const events = summarized.filter(({ wallMs }) => wallMs < (first?.wallMs ?? Infinity));
  return { events, sinceMs: events.length > 0 ? first?.wallMs : undefined };
}

/** The next events of a file, or undefined at its end. */
function nextPiece(tail: RecordTail<StampedEvent>): readonly StampedEvent[] | undefined {
  for (;;) {
    const lines = tail.lines.read(PIECE_BYTES);
    const events = tail.recordsIn(lines);
    if (events.length > 0) return events;
    if (lines.length === 0) return undefined;
  }
}

function fileSource(path: string, { untilMs, cursors, seen }: Position, onDamage: OnDamage): Source {
  const summarized = parseEvents(storedSummary(summarizedEvents(path)).lines);
  const first = nextPiece(new RecordTail(path, eventOf, onDamage))?.[0];
  if (first === undefined && summarized.length > 0) onDamage({ path, kind: 'missing', detail: 'has lost its events' });
  const tail = new RecordTail(new LineTail(path, cursors.get(path), onDamage), eventOf);
  let isSettled = true;
  const more = (): readonly StampedEvent[] | undefined => {
    const events = nextPiece(tail);
    isSettled &&= events?.every(({ wallMs }) => wallMs <= untilMs) ?? false;
    seen.set(path, tail.lines.cursors);
    if (isSettled) cursors.set(path, tail.lines.cursors);
    return events;
  };
  return { ...rotatedPart(summarized, first), more };
}

function logSource({ dir, plan }: Lab, id: string, onDamage: OnDamage): Source {
  const read = (sinceMs?: number): readonly StampedEvent[] => followLoggedEvents(dir, plan, [id], sinceMs, onDamage)();
  const retained = read(0);
  const { events, sinceMs } = rotatedPart(read(), retained[0]);
  return { events: events.concat(retained), sinceMs, more: () => undefined };
}

export function retainedEvents(lab: Lab, { from, settledMs, onDamage }: Options): RetainedEvents {
  const position: Position = {
    untilMs: settledMs,
    cursors: new Map(from?.cursors),
    seen: new Map(),
    launches: from?.launches ?? noLaunches(),
  };
  const logged = rolesOfPlan(lab.plan).flatMap((role) => (isObservedByLog(role) ? role.id : []));
  reportMissingLogs(lab, logged, onDamage);
  const sources = [
    ...eventFilesOf(lab.dir, onDamage).map((path) => fileSource(path, position, onDamage)),
    ...logged.map((id) => logSource(lab, id, onDamage)),
  ];
  const cuts = sources.flatMap(({ sinceMs }) => sinceMs ?? []);
  function* batches(): Generator<readonly StampedEvent[]> {
    for (const all of merged(lab, sources)) {
      const events = from === undefined ? all : all.filter(({ wallMs }) => wallMs > from.untilMs);
      for (const event of events) noteLaunches(position.launches, event);
      yield events;
    }
    for (const damage of lostEvents(lab, position.launches)) onDamage(damage);
  }
  return { sinceMs: cuts.length === 0 ? undefined : Math.max(...cuts), batches: batches(), position };
}

/** It always reads on in the file that is furthest behind. */
function* merged({ plan }: Lab, sources: readonly Source[]): Generator<readonly StampedEvent[]> {
  const order = eventOrder(rolesOfPlan(plan));
  const readUntilMs = new Map(sources.map((each) => [each, -Infinity]));
  while (readUntilMs.size > 0) {
    const [behind] = [...readUntilMs].reduce((least, each) => (each[1] < least[1] ? each : least));
    const more = behind.more();
    behind.events = order(behind.events.concat(more ?? []));
    if (more === undefined) readUntilMs.delete(behind);
    else readUntilMs.set(behind, more.at(-1)?.wallMs ?? -Infinity);
    const completeMs = Math.min(...readUntilMs.values()) - DISORDER_MS;
    const isComplete = ({ wallMs }: StampedEvent): boolean => wallMs < completeMs;
    const parts = sources.map(({ events }) => events.splice(0, partitionPoint(events, isComplete)));
    yield order(([] as StampedEvent[]).concat(...parts));
  }
}
