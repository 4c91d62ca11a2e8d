/**
 * The reply to a completion script. Its first line is `file`, `directory` or `none`: the paths that the shell should
 * complete. Each further line is a candidate in the shell's own format.
 */
import { homedir } from 'node:os';
import { printableLine } from '../../base/printable.js';
import { splitLine } from '../../base/split-line.js';
import { commandEnv } from '../../tools/shared/embedding.js';
import { completion } from './complete.js';
import type { Candidate } from '../../commands/completion/values.js';

/**
 * zsh and fish pass the words after `halab`. bash splits words at `:` and `=` too, so it passes the line up to the
 * cursor, and then the end of the last word that a candidate will replace.
 */
export function completionReply(shell: string | undefined, request: readonly string[]): string {
  const words = shell === 'bash' ? splitLine(request[0] ?? '').slice(1) : request;
  const partial = words.at(-1) ?? '';
  const expanded = words.slice(0, -1).map((word) => word.replace(/^~(?=\/)/, homedir));
  const { candidates, paths } = completion([...expanded, partial], { env: commandEnv() });
  const format = ({ word, description }: Candidate): string => {
    if (shell === 'bash') return word.slice(Math.max(0, partial.length - (request[1] ?? partial).length));
    const [value, separator] = shell === 'zsh' ? [word.replaceAll(':', '\\:'), ':'] : [word, '\t'];
    return description === undefined ? value : `${value}${separator}${printableLine(description)}`;
  };
  return [paths ?? 'none', ...candidates.map(format)].join('\n');
}
