/** The permissions of a file that is written from the user's configuration files. */
import { closeSync, fchmodSync, fstatSync, openSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';

/** For a lab's own copies, which only its user's processes read. */
export const PRIVATE = { mode: 0o600 } as const;

/** Replaces `path` with a file that no account can read unless it can read all of `originals`. */
export function writeCopy(path: string, text: string, originals: readonly string[]): void {
  // An account that has the old file open must not see the new text.
  rmSync(path, { force: true });
  const descriptor = openSync(path, 'wx', PRIVATE.mode);
  try {
    const [directory, { gid }] = [realpathSync(dirname(path)), fstatSync(descriptor)];
    const readers = originals.reduce((bits, original) => bits & readersOf(original, directory, gid), 0o044);
    writeFileSync(descriptor, text);
    fchmodSync(descriptor, PRIVATE.mode | readers);
  } finally {
    closeSync(descriptor);
  }
}

/** The read bits for group and others, as they apply to a file of the group `gid` in `directory`. */
function readersOf(original: string, directory: string, gid: number): number {
  if (statSync(original, { throwIfNoEntry: false }) === undefined) return 0;
  const bitsOf = (path: string, shift: number): number => {
    const stats = statSync(path);
    const bits = (stats.mode << shift) & 0o044;
    return stats.gid === gid || bits === 0o044 ? bits : 0;
  };
  const file = realpathSync(original);
  let bits = bitsOf(file, 0);
  // A directory that contains both protects both. Any other may be all that protects the original.
  for (let parent = dirname(file); relative(parent, directory).startsWith('..'); parent = dirname(parent))
    bits &= bitsOf(parent, 2);
  return bits;
}
