/**
 * The record of what a lab has created in its directory. A recorded directory belongs to the lab with everything in it.
 * Nothing else is ever overwritten or deleted. supplied.ts saves the user's data in such a directory from a wipe.
 */
import { lstatSync, mkdirSync, realpathSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, sep } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { entriesIn, ownedByOldLab } from './old-lab.js';
import { isPresent } from '../state/is-present.js';
import { ownedFile } from '../state/state-dir.js';
import { readStateFile, writeStateFile } from '../state/state-file.js';

const VERSION = 1;

/** An absolute path other than the root, without `.`, `..` or an empty part. */
const NORMAL_PATH = /^(?:\/(?!\.\.?(?:\/|$))[^/]+)+$/;

export const isWithin = (parent: string, path: string): boolean => {
  // `relative` is slow, and a command asks this hundreds of times.
  if (NORMAL_PATH.test(parent) && NORMAL_PATH.test(path)) return `${path}/`.startsWith(`${parent}/`);
  const way = relative(parent, path);
  return way !== '..' && !way.startsWith(`..${sep}`) && !isAbsolute(way);
};

/** Whether anything but an empty directory is there. */
export function isOccupied(path: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats !== undefined && (!stats.isDirectory() || entriesIn(path).length > 0);
}

/** Whether the lab in `dir` has a record. Throws LabError `NEWER_FORMAT`. */
export const hasRecord = (dir: string): boolean => recorded(dir) !== undefined;

/** Absolute paths. Undefined if `dir` is not a lab's directory. Throws LabError `NEWER_FORMAT`. */
export function ownedPaths(dir: string): readonly string[] | undefined {
  return recorded(dir) ?? ownedByOldLab(dir);
}

function recorded(dir: string): readonly string[] | undefined {
  return pathsIn(dir, readStateFile(ownedFile(dir), VERSION)?.paths);
}

function pathsIn(dir: string, paths: unknown): readonly string[] | undefined {
  if (!Array.isArray(paths)) return undefined;
  return paths.map((path) => join(dir, String(path))).filter((path) => isWithin(dir, path) && !isWithin(path, dir));
}

/** What tells the user's data from the lab's. */
export interface Origins {
  /** When the lab was created. Infinity if that was not recorded, so that all its data may be older. */
  readonly createdMs: number;
  /** The storage directories that had data when their host joined the lab. */
  readonly given: readonly string[];
}

/** Throws LabError `NEWER_FORMAT`. */
export function originsOf(dir: string): Origins {
  const { createdMs, given } = readStateFile(ownedFile(dir), VERSION) ?? {};
  return { createdMs: typeof createdMs === 'number' ? createdMs : Infinity, given: pathsIn(dir, given) ?? [] };
}

/** The roots of hosts that the user has prepared, and the storage directories with data in them. */
export interface Given {
  readonly roots: readonly string[];
  readonly storage: readonly string[];
}

/**
 * Records those of `paths` that are absent or empty, and all of `given`. Call it before creating them. Returns those of
 * `paths` that exist and are not the lab's.
 */
export function own(dir: string, paths: readonly string[], given?: Given): readonly string[] {
  const stored = recorded(dir);
  const before = stored ?? ownedByOldLab(dir);
  const known = new Set([...(before ?? []), ...(given?.roots ?? [])]);
  const foreign = new Set(paths.filter((path) => !known.has(path) && isOccupied(path)));
  const after = new Set([...known, ...paths.filter((path) => !foreign.has(path))]);
  if (after.size !== stored?.length) {
    const origins = before === undefined ? { createdMs: Date.now(), given: [] } : originsOf(dir);
    const names = (all: readonly string[]): readonly string[] => all.map((path) => relative(dir, path));
    writeStateFile(ownedFile(dir), {
      version: VERSION,
      paths: names([...after]),
      ...(Number.isFinite(origins.createdMs) && { createdMs: origins.createdMs }),
      given: names([...origins.given, ...(given?.storage ?? [])]),
    });
  }
  return [...foreign];
}

/** Records and creates directories. Throws LabError `BAD_LAB` if the user has one of such a name. */
export function ownDirectory(dir: string, ...paths: readonly string[]): void {
  const [foreign] = own(dir, paths);
  if (foreign !== undefined)
    throw new LabError('BAD_LAB', `${foreign} was not created by the lab, which needs that name for its own files`, {
      remedy: 'Move it out of the lab directory.',
    });
  for (const path of paths) mkdirSync(path, { recursive: true });
}

/** Whether `path` is in a recorded directory, and no symbolic link leads it out of the lab. */
export function isOwned(dir: string, path: string): boolean {
  return (ownedPaths(dir) ?? []).some((owned) => isWithin(owned, path)) && staysInside(dir, path);
}

/** Whether `path`, which need not exist, is inside `dir` once symbolic links are followed. */
export function staysInside(dir: string, path: string): boolean {
  let existing = path;
  while (!isPresent(existing)) existing = dirname(existing);
  // realpath fails for a link whose target is missing.
  return orElse(() => isWithin(realpathSync(dir), realpathSync(existing)), false);
}
