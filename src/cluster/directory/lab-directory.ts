/**
 * A lab's directory is the lab's own: one is made only where nobody keeps anything else, and what somebody has put
 * there since stays when the lab is removed. ownership.ts keeps the record.
 */
import { chmodSync, existsSync, rmdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { LabError } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import { makeDirectory } from '../../host/live/make-directory.js';
import { entriesIn, STORAGE_ENTRY } from './old-lab.js';
import {
  type Given,
  hasRecord,
  isOccupied,
  isWithin,
  own,
  ownDirectory,
  ownedPaths,
  staysInside,
} from './ownership.js';
import {
  drillDir,
  faultsFile,
  isScratchName,
  labFiles,
  ownedFile,
  ownRunsDir,
  stateDir,
  temporaryDir,
} from '../state/state-dir.js';

/** What file systems, file managers and Git leave in an otherwise empty directory. */
const HARMLESS = /^(lost\+found|\.DS_Store|\.gitignore|\.gitkeep|\.keep)$/;
const STICKY = 0o1000;

/** Whether a lab was made there, whatever has become of its plan: other programs have a lab.json, too. */
export function isLabDirectory(dir: string): boolean {
  return ownedPaths(dir) !== undefined;
}

/** Throws LabError `BAD_LAB` if the directory holds anything but a lab's own files, recordings and these `roots`. */
export function checkVacant(dir: string, roots: readonly string[]): void {
  if (((statSync(dir, { throwIfNoEntry: false })?.mode ?? 0) & STICKY) !== 0)
    throw notVacant(dir, 'is shared between users');
  const other = foreignEntries(dir).find((name) => !roots.includes(join(dir, name)));
  if (other !== undefined) throw notVacant(dir, `contains files that are not part of a lab, such as ${other}`);
}

function notVacant(dir: string, problem: string): LabError {
  return new LabError('BAD_LAB', `${dir} ${problem}`, {
    remedy: `A lab needs its own directory. Use --dir ${shellWord(join(dir, 'lab'))}`,
  });
}

function foreignEntries(dir: string): readonly string[] {
  const owned = ownedPaths(dir);
  const tops = new Set(owned?.map((path) => relative(dir, path).split(sep)[0]));
  const isRecordings = (path: string): boolean =>
    path === ownRunsDir(dir) && recordingsIn(dir).length === entriesIn(path).length;
  return entriesIn(dir)
    .map(({ name }) => name)
    .filter((name) => !tops.has(name) && !HARMLESS.test(name) && !isRecordings(join(dir, name)))
    .filter(
      (name) =>
        isOccupied(join(dir, name)) &&
        !isScratchName(name) &&
        !(owned !== undefined && join(dir, name) === ownedFile(dir)),
    );
}

/** Recordings identify themselves; they can be made before there is a lab. */
function recordingsIn(dir: string): readonly string[] {
  return entriesIn(ownRunsDir(dir))
    .map(({ name }) => join(ownRunsDir(dir), name))
    .filter((path) => existsSync(join(path, 'run.json')));
}

/**
 * Throws LabError `BAD_LAB` unless everything below a host's `root` is a copy of metadata in one of the host's
 * `storageDirs`. Links are refused, because the lab would write to the original.
 */
export function checkGiven(dir: string, root: string, storageDirs: readonly string[]): void {
  const isMetadata = (path: string): boolean =>
    storageDirs.some((storage) => STORAGE_ENTRY.test(relative(storage, path).split(sep)[0]!));
  const check = (path: string, isDirectory: boolean, isLink: boolean): void => {
    const name = relative(dir, path);
    if (isLink)
      throw new LabError('BAD_LAB', `${path} is a symbolic link, and the lab would change what it points to`, {
        remedy: 'Copy the metadata into the lab instead (cp -RL).',
      });
    if (!isDirectory && !isMetadata(path))
      throw new LabError('BAD_LAB', `${dir} contains files that are not part of a lab, such as ${name}`, {
        remedy:
          `A lab needs its own directory. Use --dir ${shellWord(join(dir, 'lab'))}` +
          (storageDirs.length === 0 ? '' : `\n  Metadata for this host belongs in ${storageDirs.join(', ')}.`),
      });
    if (!isDirectory) return;
    for (const entry of entriesIn(path))
      if (!HARMLESS.test(entry.name)) check(join(path, entry.name), entry.isDirectory(), entry.isSymbolicLink());
  };
  const entry = entriesIn(dir).find(({ name }) => join(dir, name) === root);
  if (entry !== undefined) check(root, entry.isDirectory(), entry.isSymbolicLink());
}

/**
 * Creates the directory, private to its owner, and records the lab's standard files, `more`, and the `given` metadata.
 * A lab without a record gets one. The caller has checked that a new lab's directory is vacant.
 */
export function claimDirectory(dir: string, more: readonly string[], given?: Given): void {
  const { eventsDir, pidsDir, logsDir } = stateDir(dir);
  const directories = [eventsDir, pidsDir, logsDir, dirname(faultsFile(dir))];
  makeDirectory(dir);
  const isFirst = !hasRecord(dir);
  own(dir, [...labFiles(dir), ...directories, ...more], given);
  if (isFirst && foreignEntries(dir).length === 0) makePrivate(dir);
  for (const directory of directories) makeDirectory(directory);
}

/** Creates and returns the directory for the lab's own copy of its configuration. Throws LabError `BAD_LAB`. */
export function claimFilesDirectory(dir: string, roots: readonly string[] = []): string {
  if (!isLabDirectory(dir)) checkVacant(dir, roots);
  claimDirectory(dir, []);
  ownDirectory(dir, drillDir(dir));
  return drillDir(dir);
}

function makePrivate(dir: string): void {
  try {
    chmodSync(dir, 0o700);
  } catch {
    // A mounted volume may belong to another user or have no modes; then its owner has decided who may read it.
  }
}

/** Removes what the lab has there, and the directory if nothing else is in it. Returns the names of what stays. */
export function removeLab(dir: string): readonly string[] {
  const owned = ownedPaths(dir);
  if (owned === undefined) return entriesIn(dir).map(({ name }) => name);
  const scratch = entriesIn(dir).flatMap(({ name }) => (isScratchName(name) ? [join(dir, name)] : []));
  const paths = [...owned, temporaryDir(dir), ...recordingsIn(dir), ...scratch].filter((path) =>
    staysInside(dir, dirname(path)),
  );
  // The record goes last, so that an interrupted wipe can be repeated.
  for (const path of [...paths, ownedFile(dir)]) rmSync(path, { recursive: true, force: true, maxRetries: 3 });
  const parents = new Set([ownRunsDir(dir), dir]);
  for (const path of paths)
    for (let at = dirname(path); isWithin(dir, at) && at !== dir; at = dirname(at)) parents.add(at);
  for (const path of [...parents].sort((a, b) => b.length - a.length))
    try {
      rmdirSync(path);
    } catch {
      // Not there, not empty, or a link or a disk of its own: it may stay.
    }
  return entriesIn(dir).map(({ name }) => name);
}
