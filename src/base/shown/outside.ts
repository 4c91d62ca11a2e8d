/** What may be shown of the text of an OutsideCommand event. */
import type { OutsideOutcome } from '../user-script.js';
import { shownCommand } from './command.js';

/** A configured script has its kind before it, and may have its file and line after it. */
const SCRIPT =
  /^(fence command |(?:topology|ssh) script |script |environment file |)(.*?)( \([^()]*\blines? \d[^()]*\))?$/s;

export function shownOutside(text: string, outcome: OutsideOutcome): string {
  // halab words this text itself, from the names of files.
  if (outcome === 'trashed') return text;
  const [, kind = '', command = '', source = ''] = SCRIPT.exec(text) ?? [];
  return kind + shownCommand(command) + source;
}
