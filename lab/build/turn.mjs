/**
 * Lets one set-up run at a time, so that commands that start together share one build. Two that both take over an
 * abandoned lock only duplicate work, because each has its own staging directories.
 */
import { mkdirSync, readFileSync, rmSync, statSync, utimes, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const POLL_MS = 100;
const RENEW_MS = 1000;
/** A lock that is not renewed belongs to a suspended set-up, or its pid has been reused. */
const EXPIRY_MS = 20_000;

/** Whether a process other than this one has the pid. */
export function isOtherProcess(pid) {
  try {
    return pid !== process.pid && process.kill(pid, 0);
  } catch (error) {
    return error.code === 'EPERM';
  }
}

/** Returns undefined if there is no lock. `pid` is 0 until the holder has written it. */
function readLock(file) {
  try {
    return { pid: Number(readFileSync(file, 'utf8')), ageMs: Math.abs(Date.now() - statSync(file).mtimeMs) };
  } catch (error) {
    if (error.code !== 'ENOENT') throw error;
    return undefined;
  }
}

function tryLock(file) {
  const lock = readLock(file);
  if (lock !== undefined) {
    if (lock.ageMs < EXPIRY_MS && (lock.pid === 0 || isOtherProcess(lock.pid))) return false;
    rmSync(file, { force: true });
  }
  try {
    writeFileSync(file, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
    return false;
  }
}

/** Runs `work` when no other set-up is running. Calls `onWait` once if it has to wait. */
export async function inTurn(root, onWait, work) {
  const file = join(root, '.cache', 'setup.lock');
  mkdirSync(join(root, '.cache'), { recursive: true });
  for (let polls = 0; !tryLock(file); polls++) {
    if (polls === 0) onWait();
    await sleep(POLL_MS);
  }
  const renewal = setInterval(() => utimes(file, new Date(), new Date(), () => {}), RENEW_MS);
  try {
    await work();
  } finally {
    clearInterval(renewal);
    if (readLock(file)?.pid === process.pid) rmSync(file, { force: true });
  }
}
