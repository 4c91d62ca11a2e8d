/** Whether another process has a file open: from /proc where there is one, and elsewhere from lsof. */
import { spawnSync } from 'node:child_process';
import { type BigIntStats, existsSync, readdirSync, statSync } from 'node:fs';
import { systemCode } from './errors.js';

export type FileIdentity = Pick<BigIntStats, 'dev' | 'ino'>;

/** In a lab's shell, `lsof` on the PATH is the lab's substitute. */
const LSOF = ['/usr/sbin/lsof', '/usr/bin/lsof', '/usr/local/sbin/lsof'];

const UNLESS_CLOSED = { bigint: true, throwIfNoEntry: false } as const;

export const isSameFile = (a: FileIdentity, b: FileIdentity | undefined): boolean =>
  a.ino === b?.ino && a.dev === b.dev;

/** Undefined if nothing is there, or if it cannot be examined. */
export function identityAt(path: string): FileIdentity | undefined {
  try {
    return statSync(path, { bigint: true });
  } catch {
    return undefined;
  }
}

/** Undefined if the system does not show the files of this process, as to another user or a confined shell. */
export function hasFileOpen(pid: number, file: FileIdentity): boolean | undefined {
  try {
    process.kill(pid, 0);
  } catch (error) {
    return systemCode(error) === 'EPERM' ? undefined : false;
  }
  return existsSync('/proc/self/fd') ? fromProc(pid, file) : fromLsof(pid, file);
}

function fromProc(pid: number, file: FileIdentity): boolean | undefined {
  try {
    const fds = readdirSync(`/proc/${pid}/fd`);
    // The main thread has exited, but others may still be writing.
    if (fds.length === 0) return undefined;
    // Landlock lists the descriptors, but refuses to follow them.
    return fds.some((fd) => isSameFile(file, statSync(`/proc/${pid}/fd/${fd}`, UNLESS_CLOSED)));
  } catch (error) {
    return systemCode(error) === 'ENOENT' ? false : undefined;
  }
}

function fromLsof(pid: number, { ino }: FileIdentity): boolean | undefined {
  const lsof = LSOF.find((path) => existsSync(path));
  if (lsof === undefined) return undefined;
  // -n and -P avoid name lookups. `-F i` prints a line with the inode of each file.
  const { stdout, status } = spawnSync(lsof, ['-nPw', '-F', 'i', '-p', String(pid)], {
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
  });
  // It exits with 1 for a process that has ended.
  return status === 0 || status === 1 ? stdout.split('\n').includes(`i${ino}`) : undefined;
}
