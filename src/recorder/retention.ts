/**
 * How much a directory of runs holds: the oldest go first, and never one that is being written. Runs that did not pass
 * go last, as long as they are no more than half: a live one cannot be had again.
 */
import { readdirSync, statSync } from 'node:fs';
import { readdir, rename, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { hasCode } from '../base/errors.js';
import { isAlive } from '../host/live/lock-file.js';
import { readRunFile, type RunFile } from './run-file.js';

export interface Retention {
  /** So many runs at most … */
  readonly runs: number;
  /** … of so many bytes together. The newest stays, however large. */
  readonly bytes: number;
}

export const RETENTION: Retention = { runs: 50, bytes: 500 * 1024 * 1024 };

/** What openRecording names its directories; anything else in there is not ours to touch. */
export const RUN_ID = /^\d{8}-\d{6}-[A-Za-z0-9_.-]+$/;

const REMOVED = '.removed-';
/** A directory without `run.json` is one whose writer has just begun, or died of it. */
const BEGINNING_MS = 60 * 60 * 1000;

/** It was not closed, and the process that began it is there still. */
export function isBeingWritten(file: RunFile): boolean {
  return file.entries === undefined && isAlive(file.writer.pid, file.writer.startTicks);
}

export function bytesOf(dir: string): number {
  let sum = 0;
  try {
    for (const entry of readdirSync(dir, { withFileTypes: true, recursive: true })) {
      if (entry.isFile()) sum += statSync(join(entry.parentPath, entry.name), { throwIfNoEntry: false })?.size ?? 0;
    }
  } catch {
    // Removed meanwhile, or not readable: it weighs nothing then.
  }
  return sum;
}

/** Whole or not at all: it is renamed before it is removed. */
export async function removeDirectory(runsDir: string, id: string): Promise<void> {
  const away = join(runsDir, `${REMOVED}${id}`);
  await rename(join(runsDir, id), away);
  await rm(away, { recursive: true, force: true });
}

/** Brings the directory within its bounds. What cannot be removed stays, and is no reason to fail. */
export async function prune(runsDir: string, retention: Retention): Promise<void> {
  const names = await readdir(runsDir).catch(() => []);
  for (const name of names)
    if (name.startsWith(REMOVED)) await rm(join(runsDir, name), { recursive: true, force: true }).catch(() => {});
  const kept: { id: string; atMs: number; bytes: number; busy: boolean; failed: boolean }[] = [];
  for (const id of names) {
    if (!RUN_ID.test(id)) continue;
    const dir = join(runsDir, id);
    let file: RunFile | undefined;
    let damaged = false;
    try {
      file = readRunFile(dir);
    } catch (error) {
      // Only the release that wrote it can tell whether it is finished, or worth keeping.
      if (hasCode(error, 'NEWER_FORMAT')) continue;
      damaged = true;
    }
    const madeMs = file?.recordedAtMs ?? (await stat(dir).catch(() => undefined))?.mtimeMs ?? Date.now();
    if (file === undefined && !damaged) {
      if (Date.now() - madeMs > BEGINNING_MS) await removeDirectory(runsDir, id).catch(() => {});
      continue;
    }
    const failed = (file?.result?.verdict ?? 'passed') !== 'passed';
    kept.push({ id, atMs: madeMs, bytes: bytesOf(dir), busy: file !== undefined && isBeingWritten(file), failed });
  }
  kept.sort((a, b) => a.atMs - b.atMs || (a.id < b.id ? -1 : 1));
  let count = kept.length;
  let bytes = kept.reduce((sum, run) => sum + run.bytes, 0);
  const older = kept.slice(0, -1);
  const spared = older.filter(({ failed }) => failed).slice(-Math.ceil(retention.runs / 2));
  for (const run of [...older.filter((run) => !spared.includes(run)), ...spared]) {
    if (count <= retention.runs && bytes <= retention.bytes) return;
    if (run.busy) continue;
    await removeDirectory(runsDir, run.id).catch(() => {});
    count--;
    bytes -= run.bytes;
  }
}
