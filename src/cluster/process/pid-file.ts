/**
 * Pid files: the pid and nothing else, since Hadoop's and ZooKeeper's scripts and people say `kill $(cat FILE)`.
 * A hidden file beside it has what tells this process from a later one with the same pid, so that a file left over by
 * a dead process is known for what it is.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { labEnvironmentOf } from './process-environment.js';
import { processFacts, type ProcessFacts } from './processes.js';
import { roleOfPidFile } from '../state/state-dir.js';
import { isOfLab } from './strays.js';

export type PidFileState =
  | { readonly kind: 'absent' }
  /** The process that wrote it is alive. */
  | { readonly kind: 'alive'; readonly pid: number; readonly facts: ProcessFacts }
  /** It is gone; `reused` if another process has its pid now. */
  | { readonly kind: 'stale'; readonly pid: number | undefined; readonly reused: boolean };

/** A process that started this long after its pid file was written is another one. Start times are coarse. */
const CLOCK_SLACK_MS = 2000;

export function readPidFile(path: string): PidFileState {
  // The first release wrote the start time on the second line of the pid file itself.
  const [pidText, oldBirth = ''] = linesOf(path);
  if (pidText === undefined) return { kind: 'absent' };
  const pid = Number(pidText);
  if (!/^\d+$/.test(pidText) || pid < 1) return { kind: 'stale', pid: undefined, reused: false };
  const facts = processFacts(pid);
  if (facts === undefined) return { kind: 'stale', pid, reused: false };
  const [whose, newBirth = '', scope] = linesOf(birthFile(path));
  const birth = whose === pidText ? newBirth : oldBirth;
  const isProven = (birth === facts.birth && scope === scopeOf(path)) || isProvenOtherwise(path, pid, facts, birth);
  return isProven ? { kind: 'alive', pid, facts } : { kind: 'stale', pid, reused: true };
}

/** For a pid file that an earlier release or one of Apache's scripts wrote, or that was copied from another lab. */
function isProvenOtherwise(path: string, pid: number, facts: ProcessFacts, birth: string): boolean {
  const role = roleOfPidFile(path);
  if (role !== undefined) {
    const env = labEnvironmentOf(pid);
    if (!isOfLab(env, role.dir)) return false;
    if (env?.HALAB_ID !== undefined) return env.HALAB_ID === role.id;
  }
  if (birth !== '') return birth === facts.birth;
  const writtenMs = statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return Date.now() - (facts.uptimeMs ?? 0) <= writtenMs + CLOCK_SLACK_MS;
}

let bootId: string | undefined;

/** Start times are unique only within one boot, and a copy of a lab does not own the original's processes. */
function scopeOf(path: string): string {
  bootId ??= linesOf('/proc/sys/kernel/random/boot_id')[0] ?? '';
  return `${bootId} ${statSync(dirname(path), { throwIfNoEntry: false })?.ino}`;
}

export function writePidFile(path: string, pid: number): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(birthFile(path), `${pid}\n${processFacts(pid)?.birth ?? ''}\n${scopeOf(path)}\n`);
  writeFileSync(`${path}.new`, `${pid}\n`);
  renameSync(`${path}.new`, path);
}

export function removePidFile(path: string): void {
  for (const file of [path, birthFile(path)]) rmSync(file, { force: true });
}

const birthFile = (path: string): string => join(dirname(path), `.${basename(path)}.birth`);

/** None where it cannot be read. */
function linesOf(path: string): readonly string[] {
  return orElse(() => readFileSync(path, 'utf8').split('\n'), []);
}
