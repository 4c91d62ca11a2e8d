/** Records a command that left the lab or was kept from it, as an event for the reports. */
import { printableLine } from '../../base/printable.js';
import type { OutsideOutcome } from '../../base/user-script.js';
import { writeLabEvent } from './write-event.js';

const MAX_LENGTH = 400;
const BEFORE_SECRET = [
  '--(?:password|secret|token) ',
  String.raw`(?:pass|secret|token)\w*=`,
  String.raw`\b(?:login|sshpass|ipmitool)\b.*? -p ?`,
];
const SECRET = new RegExp(`(${BEFORE_SECRET.join('|')})(?:'[^']*'|[^ ']+)`, 'gi');

/** Hides the values that a command line marks as secrets, because reports are shared. */
export const withoutSecrets = (line: string): string => line.replace(SECRET, '$1***');

export function recordOutside(dir: string, line: string, outcome: OutsideOutcome): void {
  const text = printableLine(withoutSecrets(line));
  const command = text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}...` : text;
  writeLabEvent({ dir }, { type: 'OutsideCommand', command, outcome });
}
