/** Quoting for command lines that halab prints for the user to paste, or writes into a script. */
import { printableLine } from './printable.js';

/**
 * `text` as one word of a shell command, quoted only if necessary. Text with control characters takes the `$'...'`
 * form (bash, zsh, ksh), so that the line stays printable.
 */
export function shellWord(text: string): string {
  if (/^[\w@%+:,./-][\w@%+:,./=-]*$/.test(text)) return text;
  if (printableLine(text) === text) return `'${text.replaceAll("'", "'\\''")}'`;
  const pieces = [...text].map((character) => {
    if (character === "'" || character === '\\') return `\\${character}`;
    if (printableLine(character) === character) return character;
    return [...new TextEncoder().encode(character)].map((byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');
  });
  return `$'${pieces.join('')}'`;
}
