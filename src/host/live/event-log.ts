/** Events as NDJSON, one a line, stamped. */
import { narrowed } from '../../base/event-json.js';
import type { LabEvent } from '../../base/events.js';
import { printableLine } from '../../base/printable.js';
import { summarizedEvents } from './event-summary.js';
import { fileAppender } from './sink.js';
import { summarize } from './summary.js';

export function eventLine(event: LabEvent, wallMs: number, role: string): string {
  return printableLine(JSON.stringify({ wallMs, role, ...event }, narrowed));
}

/** The file is summarized before each rotation, so that the last events of each kind survive. */
export const eventAppender = (path: string): ((text: string) => void) =>
  fileAppender(path, { beforeRotation: () => summarize(summarizedEvents(path)) });
