/**
 * Directories that nobody may delete or rename unless they are empty, not even the superuser. Mirrors
 * DFSUtil.checkProtectedDescendants.
 */
import type { Configuration } from '../../config/hadoop/contract.js';
import { HadoopError } from './errors.js';
import type { Namespace } from './namespace.js';
import { isExactReserved, isReserved, lastInode, type ResolvedPath } from './path.js';

export interface Guarded {
  /** fs.protected.directories */
  readonly paths: readonly string[];
  /** dfs.protected.subdirectories.enable: nor what is below them. */
  readonly withSubdirectories: boolean;
}

/** What is relative, reserved or has a scheme guards nothing. */
export function guardedFrom(conf: Configuration): Guarded {
  const paths = conf
    .getList('fs.protected.directories')
    .filter((path) => path.startsWith('/'))
    .map(canonical)
    .filter((path) => !isExactReserved(path) && !isReserved(path))
    .sort();
  return { paths, withSubdirectories: conf.getBoolean('dfs.protected.subdirectories.enable') };
}

function canonical(path: string): string {
  const kept: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') kept.pop();
    else if (part !== '' && part !== '.') kept.push(part);
  }
  return `/${kept.join('/')}`;
}

/** `path` is to go, or to be called otherwise. */
export function checkGuarded(ns: Namespace, resolved: ResolvedPath): void {
  const { path } = resolved;
  const { paths, withSubdirectories } = ns.guarded;
  const top = lastInode(resolved);
  if (paths.length === 0 || top?.kind !== 'directory' || top.childCount === 0) return;
  const refuse = (what: string): never => {
    throw new HadoopError('AccessControlException', `Cannot delete/rename ${what}`);
  };
  if (paths.includes(path)) refuse(`non-empty protected directory ${path}`);
  for (const below of paths.filter((each) => each.startsWith(`${path}/`))) {
    const inode = lastInode(ns.resolveUnchecked(below));
    if (inode?.kind === 'directory' && inode.childCount > 0) refuse(`non-empty protected subdirectory ${below}`);
  }
  const above = withSubdirectories ? paths.filter((each) => path.startsWith(`${each}/`)).at(-1) : undefined;
  if (above !== undefined) refuse(`subdirectory under protected subdirectory ${above}`);
}
