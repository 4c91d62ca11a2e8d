/**
 * Lock files that behave like a kernel lock, which Node lacks. The file names a process, and the lock is held while
 * that process has this very file open. A copy of the file or a reused pid therefore holds nothing. Apache's daemons
 * also write their pid into in_use.lock and keep it open.
 */
import { closeSync, fstatSync, linkSync, openSync, readFileSync, realpathSync } from 'node:fs';
import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { systemCode } from './errors.js';
import { type FileIdentity, hasFileOpen, identityAt, isSameFile } from './open-files.js';
import { procStat } from './proc-stat.js';

/** The locks that this process holds, each with its release. It also opens the files of others, to read them. */
const held = new Map<FileIdentity, () => void>();
let counter = 0;

/** Clock ticks after boot when the process started; undefined where there is no /proc, or no such process. */
export function processStartTicks(pid: number): string | undefined {
  return procStat(pid)?.startTicks;
}

/** The process is there, and is the one that started then. */
export function isAlive(pid: number, startTicks: string | undefined): boolean {
  try {
    process.kill(pid, 0);
  } catch (error) {
    if (systemCode(error) !== 'EPERM') return false;
  }
  const stat = procStat(pid);
  if (stat === undefined) return true;
  if (stat.over) return false;
  return startTicks === undefined || stat.startTicks === startTicks;
}

/**
 * `at` is where the file lies on this machine, in a directory that is there; `shown` is the role's name for it. Two
 * names of one directory are one lock. `purpose` is one line that another taker gets in the error's data. Rejects
 * LOCKED; other failures as Node's errors.
 */
export async function takeLock(at: string, shown: string, purpose?: string): Promise<{ release(): Promise<void> }> {
  const path = join(realpathSync(dirname(at)), basename(at));
  const own = `${path}.${process.pid}.${++counter}`;
  const fd = openSync(own, 'w');
  const file = fstatSync(fd, { bigint: true });
  // Releases up to 0.5 read the pid and the start time, and write no third word.
  const lines = [`${process.pid}@${hostname()} ${processStartTicks(process.pid) ?? '-'} open ${file.ino}`, purpose];
  try {
    writeFileSync(fd, `${lines.join('\n').trimEnd()}\n`);
    acquire(own, path, shown);
  } catch (error) {
    closeSync(fd);
    throw error;
  } finally {
    rmSync(own, { force: true });
  }
  const release = (): void => {
    if (!held.delete(file)) return;
    // The directory may have been replaced, and the new one locked.
    if (isSameFile(file, identityAt(path))) orElse(() => rmSync(path), undefined);
    closeSync(fd);
  };
  held.set(file, release);
  return { release: async () => release() };
}

/** Removes the lock files of a process that is about to exit, as Java's deleteOnExit does. */
export function releaseAllLocks(): void {
  for (const release of held.values()) release();
}

function acquire(own: string, path: string, shown: string): void {
  for (let attempt = 0; attempt < 10; attempt++) {
    try {
      // link, unlike open, makes the file appear with its content.
      linkSync(own, path);
      return;
    } catch (error) {
      if (systemCode(error) !== 'EEXIST') throw error;
    }
    try {
      removeUnlessHeld(path, shown, `${own}.stale`);
    } catch (error) {
      // Its holder has released it, or another process has taken it over.
      if (!['ENOENT', 'EEXIST'].includes(systemCode(error) ?? '')) throw error;
    }
  }
  throw new LabError('LOCKED', `${shown}: other processes keep acquiring the lock`, {
    remedy: 'start one process at a time on this directory',
  });
}

function removeUnlessHeld(path: string, shown: string, aside: string): void {
  // While the file is open here, no new one can get its inode.
  const fd = openSync(path, 'r');
  try {
    const file = fstatSync(fd, { bigint: true });
    const [first = '', purpose] = readFileSync(fd, 'utf8').split('\n');
    const pid = holderOf(first, file);
    if (pid !== undefined)
      throw new LabError('LOCKED', `${shown}: held by process ${pid}`, {
        remedy: `stop process ${pid} first, or give this one a directory of its own`,
        data: { path: shown, pid, ...(purpose && { purpose }) },
      });
    if (!isSameFile(file, identityAt(path))) return;
    // Moved aside rather than removed, so that a process that was second can put back the first one's file.
    renameSync(path, aside);
    if (!isSameFile(file, identityAt(aside))) linkSync(aside, path);
  } finally {
    rmSync(aside, { force: true });
    closeSync(fd);
  }
}

function holderOf(line: string, file: FileIdentity & { readonly uid: bigint }): number | undefined {
  const [, digits, startTicks, rest] = /^([1-9]\d{0,8})(?!\d)\S*(?: (\d+))?(.*)/.exec(line) ?? [];
  if (digits === undefined) return undefined;
  const pid = Number(digits);
  if (pid === process.pid) return [...held.keys()].some((each) => isSameFile(each, file)) ? pid : undefined;
  // Where the open files are hidden, only the recorded inode identifies a copy.
  const isCopy = (/ open (\d+)$/.exec(line)?.[1] ?? `${file.ino}`) !== `${file.ino}`;
  const isOpen = hasFileOpen(pid, file) ?? (isCopy ? false : undefined);
  // Releases up to 0.5 close the file, so only their start time identifies them.
  const isOlder = rest === '' && startTicks !== undefined && startTicks === processStartTicks(pid);
  const isUnknown = isOpen === undefined && (isOwnProcess(pid) || Number(file.uid) !== process.getuid?.());
  return isOpen === true || ((isOlder || isUnknown) && isAlive(pid, startTicks)) ? pid : undefined;
}

/** A process of another user cannot have created a file that belongs to this one. */
const isOwnProcess = (pid: number): boolean => orElse(() => process.kill(pid, 0), false);
