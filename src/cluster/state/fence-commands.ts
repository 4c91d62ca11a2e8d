/** The private files in which the fence commands of Apache's ZKFC are stored. They are in the JVM's directory. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { LabError } from '../../base/errors.js';
import { REDACTED } from '../../base/shown/forms.js';

export const fenceCommandFile = (standIn: string): string =>
  `fence-${createHash('sha256').update(standIn).digest('hex').slice(0, 16)}`;

/** The command that `word` stands in for, or else `word`. The JVM's directory is the working directory. */
export function fenceCommandOf(word: string): string {
  if (!word.includes(REDACTED)) return word;
  const file = fenceCommandFile(word);
  if (existsSync(file)) return readFileSync(file, 'utf8');
  throw new LabError('BAD_FENCING', `the fence command ${word} is incomplete`, {
    remedy: `Replace ${REDACTED} in dfs.ha.fencing.methods with the real value, and restart the ZKFC.`,
  });
}
