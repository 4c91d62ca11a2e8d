/** Events as NDJSON, one a line, stamped. */
import { narrowed } from '../../base/event-json.js';
import type { LabEvent } from '../../base/events.js';
import { printableLine } from '../../base/printable.js';

export function eventLine(event: LabEvent, wallMs: number, role: string): string {
  return printableLine(JSON.stringify({ wallMs, role, ...event }, narrowed));
}
