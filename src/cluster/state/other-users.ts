/** Whether other accounts may connect to a lab's ports. They may only while a marker file exists. */
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { AccountGuard } from '../../host/live/account-guard.js';
import { diskError } from '../../host/live/errors.js';
import { otherUsersFile } from './state-dir.js';

export const allowsOtherUsers = (dir: string): boolean => existsSync(otherUsersFile(dir));

/** It applies to new connections at once. Undefined keeps the stored choice. Throws LabError `DISK_FAILED`. */
export function saveOtherUsers(dir: string, isAllowed: boolean | undefined): void {
  if (isAllowed === undefined) return;
  const file = otherUsersFile(dir);
  try {
    mkdirSync(dirname(file), { recursive: true });
    if (isAllowed) writeFileSync(file, '');
    else rmSync(file, { force: true });
  } catch (error) {
    throw diskError(error, file);
  }
}

/** For every listener that leads into the lab in `dir`. */
export const labGuard = (dir: string, warn: (text: string) => void): AccountGuard =>
  new AccountGuard({ allowsOthers: () => allowsOtherUsers(dir), warn });
