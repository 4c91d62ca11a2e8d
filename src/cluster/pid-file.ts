/**
 * Pid files: the pid and nothing else, since Hadoop's and ZooKeeper's scripts and people say `kill $(cat FILE)`.
 * A hidden file beside it has what tells this process from a later one with the same pid, so that a file left over by
 * a dead process is known for what it is.
 */
import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { processFacts, type ProcessFacts } from './processes.js';

export type PidFileState =
  | { readonly kind: 'absent' }
  /** The process that wrote it is alive. */
  | { readonly kind: 'alive'; readonly pid: number; readonly facts: ProcessFacts }
  /** It is gone; `reused` if another process has its pid now. */
  | { readonly kind: 'stale'; readonly pid: number | undefined; readonly reused: boolean };

export function readPidFile(path: string): PidFileState {
  const [pidText] = linesOf(path);
  if (pidText === undefined) return { kind: 'absent' };
  const pid = Number(pidText);
  if (!/^\d+$/.test(pidText) || pid < 1) return { kind: 'stale', pid: undefined, reused: false };
  const facts = processFacts(pid);
  if (facts === undefined) return { kind: 'stale', pid, reused: false };
  const [whose, birth] = linesOf(birthFile(path));
  // Where nothing is known of this pid, other scripts have written it: believe it.
  if (whose === pidText && birth !== undefined && birth !== '' && birth !== facts.birth)
    return { kind: 'stale', pid, reused: true };
  return { kind: 'alive', pid, facts };
}

export function writePidFile(path: string, pid: number): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(birthFile(path), `${pid}\n${processFacts(pid)?.birth ?? ''}\n`);
  writeFileSync(`${path}.new`, `${pid}\n`);
  renameSync(`${path}.new`, path);
}

export function removePidFile(path: string): void {
  for (const file of [path, birthFile(path)]) rmSync(file, { force: true });
}

const birthFile = (path: string): string => join(dirname(path), `.${basename(path)}.birth`);

/** None where it cannot be read. */
function linesOf(path: string): readonly string[] {
  try {
    return readFileSync(path, 'utf8').split('\n');
  } catch {
    return [];
  }
}
