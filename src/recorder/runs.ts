/** The runs of a directory: listed, found by a part of their name, read, removed. Listing opens no store. */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { hasCode, LabError, messageOf } from '../base/errors.js';
import { openStoreCopy } from '../host/live/store-copy.js';
import { entryOf } from './codec.js';
import type { Entry } from './entry.js';
import { entriesDir } from './recording.js';
import { bytesOf, isBeingWritten, removeDirectory, RUN_ID } from './retention.js';
import { damaged, readRunFile, type RunFile } from './run-file.js';
import { OlderSecrets } from './older-secrets.js';

/** `unfinished`: its process ended before the run did. */
type ReadableState = 'running' | 'finished' | 'unfinished';

interface Listed {
  readonly id: string;
  readonly dir: string;
  readonly bytes: number;
}

export type ListedRun =
  | (Listed & { readonly state: ReadableState; readonly file: RunFile })
  | (Listed & { readonly state: 'damaged'; readonly damage: string })
  | (Listed & { readonly state: 'newer'; readonly refusal: LabError });

export interface RecordedRun {
  readonly file: RunFile;
  readonly state: ReadableState;
  /**
   * In the order of time. Throws LabError `CORRUPT` once it has given what is there, if something is missing; `LOCKED`
   * while the run goes on.
   */
  entries(): AsyncIterable<Entry>;
}

/** Newest first; none where the directory is not there. */
export function listRuns(runsDir: string): readonly ListedRun[] {
  let names: string[];
  try {
    names = readdirSync(runsDir);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
  const found: { run: ListedRun; atMs: number }[] = [];
  for (const id of names) {
    if (!RUN_ID.test(id)) continue;
    const dir = join(runsDir, id);
    const listed = { id, dir, bytes: bytesOf(dir) };
    try {
      const hasEntries = existsSync(entriesDir(dir));
      const file = readRunFile(dir);
      if (file === undefined && hasEntries && existsSync(dir)) throw damaged(dir, 'its run.json is missing', dir);
      // One that begins at this very moment.
      if (file === undefined) continue;
      found.push({ run: { ...listed, state: stateOf(file), file: shownFile(file) }, atMs: file.recordedAtMs });
    } catch (error) {
      const run: ListedRun = hasCode(error, 'NEWER_FORMAT')
        ? { ...listed, state: 'newer', refusal: error }
        : { ...listed, state: 'damaged', damage: messageOf(error) };
      found.push({ run, atMs: timeOfId(id) });
    }
  }
  return found.sort((a, b) => b.atMs - a.atMs || (a.run.id < b.run.id ? 1 : -1)).map(({ run }) => run);
}

/** How many of the newest runs a watcher looks at: it looks often. */
const WATCHED = 5;

/** The newest run against this lab: the one that goes on, or the last one. Damaged ones are passed over. */
export function newestRunOf(runsDir: string, lab: string): { file: RunFile; state: ListedRun['state'] } | undefined {
  let names: string[];
  try {
    names = readdirSync(runsDir);
  } catch {
    return undefined;
  }
  // Their names begin with their time.
  const newest = names
    .filter((name) => RUN_ID.test(name))
    .sort()
    .slice(-WATCHED);
  for (const id of newest.reverse()) {
    try {
      const file = readRunFile(join(runsDir, id));
      if (file?.lab === lab) return { file: shownFile(file), state: stateOf(file) };
    } catch {
      // `halab runs` tells of it.
    }
  }
  return undefined;
}

const shownFile = (file: RunFile): RunFile => (file.hidesSecrets ? file : new OlderSecrets(file).file());

function stateOf(file: RunFile): ReadableState {
  if (file.result !== undefined) return 'finished';
  return isBeingWritten(file) ? 'running' : 'unfinished';
}

function timeOfId(id: string): number {
  const [, year, month, day, hour, minute, second] = /^(\d{4})(\d\d)(\d\d)-(\d\d)(\d\d)(\d\d)/.exec(id)!.map(Number);
  return Date.UTC(year!, month! - 1, day, hour, minute, second);
}

/**
 * The run meant: its id, the beginning of one, a drill's name (its newest run), or `latest`. The last two consider
 * only the runs that pass `isOfLab`. Throws LabError `UNKNOWN_TARGET`.
 */
export function findRun(runsDir: string, name: string, isOfLab: (run: ListedRun) => boolean = () => true): ListedRun {
  const runs = listRuns(runsDir);
  const exact = runs.find(({ id }) => id === name);
  if (exact !== undefined) return exact;
  const named = runs.filter((run) => name === 'latest' || ('file' in run && run.file.meta.drill === name));
  const newest = named.find(isOfLab);
  if (newest !== undefined) return newest;
  if (named.length > 0)
    throw new LabError('UNKNOWN_TARGET', `no run "${name}" of this lab`, {
      remedy: 'Other or wiped labs have one. List them with `halab runs --all`, and specify its id.',
    });
  const begun = name === '' ? [] : runs.filter(({ id }) => id.startsWith(name));
  if (begun.length === 1) return begun[0]!;
  if (begun.length > 1) {
    throw new LabError('UNKNOWN_TARGET', `${begun.length} runs start with "${name}"`, {
      remedy:
        'Specify a longer prefix: ' +
        `${begun
          .slice(0, 4)
          .map(({ id }) => id)
          .join(', ')}${begun.length > 4 ? ', …' : ''}`,
    });
  }
  throw new LabError('UNKNOWN_TARGET', `no run "${name}" in ${runsDir}`, {
    remedy:
      runs.length === 0
        ? 'nothing is recorded there yet; run a drill or `halab kill-active` to make a recording'
        : '`halab runs` lists the recordings; `latest` names the newest',
  });
}

/** Throws LabError `CORRUPT` or `NEWER_FORMAT` for one whose `run.json` cannot be read. */
export function readRun(runsDir: string, name: string): RecordedRun {
  const found = findRun(runsDir, name);
  if (found.state === 'newer') throw found.refusal;
  if (found.state === 'damaged') {
    readRunFile(found.dir);
    throw damaged(found.dir, found.damage, found.dir);
  }
  const { file, state, dir } = found;
  return { file, state, entries: () => entriesOf(dir, file, state) };
}

async function* entriesOf(dir: string, file: RunFile, state: ReadableState): AsyncIterable<Entry> {
  const path = entriesDir(dir);
  if (state === 'running') {
    throw new LabError('LOCKED', `${path}: in use by another process, ${file.writer.pid}`, {
      remedy: 'the run is still in progress; wait until it ends',
    });
  }
  const told = (error: unknown): never => {
    throw hasCode(error, 'CORRUPT') ? damaged(path, messageOf(error), dir, error) : error;
  };
  const store = await openStoreCopy(path).catch((error: unknown) => {
    // If the whole run is gone, it was removed meanwhile and is not damaged.
    if (hasCode(error, 'NOT_FOUND') && existsSync(dir)) throw damaged(path, 'its entries are missing', dir, error);
    return told(error);
  });
  const older = file.hidesSecrets ? undefined : new OlderSecrets(readRunFile(dir) ?? file);
  let count = 0;
  try {
    for await (const [, value] of store.entries({})) {
      const entry = entryOf(value);
      yield older?.entry(entry) ?? entry;
      count++;
    }
  } catch (error) {
    told(error);
  } finally {
    await store.close();
  }
  if (file.entries !== undefined && count < file.entries)
    throw damaged(path, `only ${count} of its ${file.entries} entries were found`, dir);
}

/** Rejects LabError `UNKNOWN_TARGET`; `LOCKED` while it is being written. */
export async function removeRun(runsDir: string, name: string): Promise<string> {
  const found = findRun(runsDir, name);
  if (found.state === 'running') {
    throw new LabError('LOCKED', `${found.id} is being written by process ${found.file.writer.pid}`, {
      remedy: 'wait until the run has ended',
    });
  }
  await removeDirectory(runsDir, found.id);
  return found.id;
}
