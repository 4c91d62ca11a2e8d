/** The values that a placeholder in a usage line stands for, unless its command says otherwise with `completes`. */
import type { ValueSource } from '../command.js';

export const PLACEHOLDERS: ReadonlyMap<string, ValueSource> = new Map([
  ['target', 'target'],
  ['targets', 'target'],
  ['party', 'party'],
  ['host', 'host'],
  ['hosts', 'host'],
  ['role', 'role'],
  ['nameservice', 'nameservice'],
  ['run', 'run'],
  ['file', 'file'],
  ['files', 'file'],
  ['topology', 'file'],
  ['dir', 'directory'],
  ['directory', 'directory'],
]);
