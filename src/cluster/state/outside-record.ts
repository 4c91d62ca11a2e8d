/** Records a command that left the lab or was kept from it, as an event for the reports. */
import { printableLine } from '../../base/printable.js';
import { shownOutside } from '../../base/shown/outside.js';
import type { OutsideOutcome } from '../../base/user-script.js';
import { writeLabEvent } from './write-event.js';

const MAX_LENGTH = 400;

export function recordOutside(dir: string, line: string, outcome: OutsideOutcome): void {
  const text = printableLine(shownOutside(line, outcome));
  const command = text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}...` : text;
  writeLabEvent({ dir }, { type: 'OutsideCommand', command, outcome });
}
