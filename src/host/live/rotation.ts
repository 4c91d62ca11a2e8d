/**
 * The rotation of event files and logs: a full file is renamed to `NAME.1`, which replaces the previous one. Apache's
 * daemons are configured to do the same, and line-tail.ts follows both.
 */
import { fstatSync, ftruncateSync, renameSync, statSync } from 'node:fs';
import { orElse } from '../../base/or-else.js';

export const ROTATION_BYTES = 8 * 1024 * 1024;

const STDERR = 2;

export const rotatedFile = (path: string): string => `${path}.1`;

/** Whether this process's standard error is the file. */
export function isStandardError(path: string): boolean {
  return orElse(() => {
    const [file, own] = [statSync(path), fstatSync(STDERR)];
    return file.ino === own.ino && file.dev === own.dev;
  }, false);
}

/** Returns whether it has rotated the file. Only one process at a time may do that. */
export function rotateIfFull(path: string, beforeRotation?: () => void): boolean {
  return orElse(() => {
    if ((statSync(path, { throwIfNoEntry: false })?.size ?? 0) < ROTATION_BYTES) return false;
    beforeRotation?.();
    const rotated = rotatedFile(path);
    // Node cannot reopen standard error, where V8 reports a crash, so that file must keep a name.
    if (isStandardError(rotated)) {
      ftruncateSync(STDERR);
      renameSync(rotated, `${path.replace(/\.log$/, '')}.out`);
    }
    renameSync(path, rotated);
    return true;
  }, false);
}
