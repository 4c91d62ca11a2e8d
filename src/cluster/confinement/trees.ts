/** Which paths a confined program may change: the trees that are writable, without those that are spared. */
import { lstatSync, readdirSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { isWithin } from '../directory/ownership.js';

/** The paths have no links in their directories. */
export interface Trees {
  readonly writable: readonly string[];
  /** They exist, and never change, even below a writable one. */
  readonly spared: readonly string[];
}

/** A path in a directory that the user cannot enter counts as missing. */
const isPresent = (path: string): boolean => orElse(() => lstatSync(path), undefined) !== undefined;

/** Resolves the links in the part of an absolute path that exists. */
export function realPath(path: string): string {
  return orElse(() => realpathSync.native(path), undefined) ?? join(realPath(dirname(path)), basename(path));
}

/** An existing path with all that it stands for: itself if it is a link, its target, and the targets of its entries. */
export function withTargets(path: string): readonly string[] {
  if (!isPresent(path)) return [];
  const links = orElse(() => readdirSync(path, { withFileTypes: true }), []).filter((entry) => entry.isSymbolicLink());
  const targets = [path, ...links.map(({ name }) => join(path, name))].map(realPath).filter(isPresent);
  return [join(realPath(dirname(path)), basename(path)), ...targets];
}

/**
 * The paths that need a rule. A rule covers a whole tree, so a directory above a spared path gets none, and its other
 * entries get their own. No entry can then be added to that directory, or removed from it.
 */
export function grantedPaths({ writable, spared }: Trees): readonly string[] {
  const granted = (path: string): readonly string[] => {
    if (spared.some((each) => isWithin(each, path))) return [];
    if (!spared.some((each) => isWithin(path, each))) return [path];
    return orElse(() => readdirSync(path), [])
      .map((name) => join(path, name))
      .filter((entry) => !hasOtherNames(entry))
      .flatMap(granted);
  };
  return writable.flatMap(granted);
}

/** A rule for a file applies under each of its hard links, one of which may be spared. */
function hasOtherNames(path: string): boolean {
  const stats = orElse(() => lstatSync(path), undefined);
  return stats?.isFile() === true && stats.nlink > 1;
}

export type Obstacle =
  | { readonly kind: 'outside' }
  | { readonly kind: 'spared'; readonly spared: string }
  /** The entries of `directory` would change, and it is above a spared path. */
  | { readonly kind: 'beside'; readonly directory: string; readonly spared: string };

export type Change = 'write' | 'remove';

/** Why the file at this absolute path cannot be changed. Undefined if the rules allow it. */
export function obstacleTo({ writable, spared }: Trees, path: string, change: Change = 'write'): Obstacle | undefined {
  const real = change === 'write' ? realPath(path) : join(realPath(dirname(path)), basename(path));
  const within = spared.find((each) => isWithin(each, real));
  if (within !== undefined) return { kind: 'spared', spared: within };
  const directory = existingPart(change === 'write' ? real : dirname(real));
  if (!writable.some((each) => isWithin(each, directory))) return { kind: 'outside' };
  const below = spared.find((each) => isWithin(directory, each));
  return below === undefined ? undefined : { kind: 'beside', directory, spared: below };
}

export const existingPart = (path: string): string => (isPresent(path) ? path : existingPart(dirname(path)));
