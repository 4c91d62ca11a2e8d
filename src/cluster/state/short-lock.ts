/** A lock for a few milliseconds of synchronous work, which may begin while another process holds the lab's lock. */
import { mkdirSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/** The holder of an older lock has died. */
const STALE_MS = 10_000;
const POLL_MS = 5;

/** Blocks until no other caller is working on `path`. */
export function underShortLock(path: string, work: () => void): void {
  const lock = `${path}.lock`;
  const release = (): void => rmSync(lock, { recursive: true, force: true });
  mkdirSync(dirname(lock), { recursive: true });
  while (!tryLock(lock)) {
    const takenMs = statSync(lock, { throwIfNoEntry: false })?.mtimeMs ?? Date.now();
    if (Math.abs(Date.now() - takenMs) > STALE_MS) release();
    else Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS);
  }
  try {
    work();
  } finally {
    release();
  }
}

function tryLock(lock: string): boolean {
  try {
    mkdirSync(lock);
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw error;
  }
}
