/**
 * Makes a directory that somebody has named, with its parents. Node's own way of doing so never ends where a file
 * system takes none (`/proc`): it goes on asking for a parent that is there.
 */
import { mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { LabError } from '../../base/errors.js';
import { diskError, systemCode } from './errors.js';

/** Throws LabError `DISK_FULL`, `DISK_FAILED` about `path`. */
export function makeDirectory(path: string): void {
  try {
    make(path);
  } catch (error) {
    if (systemCode(error) !== 'ENOENT') throw diskError(error, path);
    throw new LabError('DISK_FAILED', `${path}: cannot create the directory`, { remedy: 'Specify another directory.' });
  }
}

function make(path: string): void {
  const isThere = (): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
  if (isThere()) return;
  const parent = dirname(path);
  if (parent !== path) make(parent);
  try {
    mkdirSync(path);
  } catch (error) {
    // Another process was faster.
    if (!isThere()) throw error;
  }
}
