/**
 * Moves a file of the machine to where its owner can restore it. That is the user's trash wherever possible, because a
 * script may search or remove any directory that it has emptied.
 */
import { spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { staysInside } from './ownership.js';
import { parentsOf } from '../state/parents.js';
import { isPresent } from '../state/is-present.js';

/** The mode bit of temporary directories. */
export const STICKY = 0o1000;
/** More than this is not copied to another volume, which would be slow and could fill it. */
const MAX_COPIED_BYTES = 2 ** 30;

/** A reserved name in a trash. */
interface Slot {
  readonly target: string;
  release(): void;
}

interface Stored {
  readonly target: string;
  readonly isCopy: boolean;
}

/** Returns the file's new path. If it throws, nothing has been lost. */
export function moveToTrash(path: string, labDir: string, env: NodeJS.ProcessEnv): string {
  // This changes nothing, but fails before anything is copied if Landlock denies the removal.
  fs.renameSync(path, path);
  const { target, isCopy } =
    orElse(() => storeForUser(path, labDir, env), undefined) ??
    // A container's file system cannot rename a directory of its image, so this may need a copy too.
    store(path, desktopSlot(volumeTrash(path), path), Infinity);
  if (isCopy && !succeeds('/bin/rm', '-rf', path))
    throw new LabError('SHELL_FAILED', `it was copied to ${target}, but not all of it can be removed`);
  return target;
}

/** Undefined without a home directory. */
export function userTrash({ HOME = '', XDG_DATA_HOME = '' }: NodeJS.ProcessEnv): string | undefined {
  if (!isAbsolute(HOME) || !fs.existsSync(HOME)) return undefined;
  if (process.platform === 'darwin') return join(HOME, '.Trash');
  return join(isAbsolute(XDG_DATA_HOME) ? XDG_DATA_HOME : join(HOME, '.local/share'), 'Trash');
}

function storeForUser(path: string, labDir: string, env: NodeJS.ProcessEnv): Stored | undefined {
  const trash = userTrash(env);
  const isMac = process.platform === 'darwin';
  if (trash === undefined || [labDir, path].some((each) => staysInside(each, trash))) return undefined;
  return store(path, (isMac ? finderSlot : desktopSlot)(trash, path), MAX_COPIED_BYTES);
}

/**
 * `.Trash-UID` in the highest directory of the file's volume that the user can write to. The root and the temporary
 * directories are the second choice, and the file's own directory is the last.
 */
function volumeTrash(path: string): string {
  const [parent, uid] = [dirname(path), process.getuid?.() ?? 0];
  const trashIn = (directory: string): string => join(directory, `.Trash-${uid}`);
  const isUsable = (directory: string): boolean => {
    // access(2) does not know what Landlock denies.
    fs.rmdirSync(fs.mkdtempSync(join(directory, '.halab-')));
    const trash = fs.lstatSync(trashIn(directory), { throwIfNoEntry: false });
    const isOwn = trash === undefined || (trash.isDirectory() && trash.uid === uid);
    return isOwn && trashIn(directory) !== path && fs.statSync(directory).dev === fs.statSync(parent).dev;
  };
  const above = ['/', ...parentsOf(parent)].filter((directory) => orElse(() => isUsable(directory), false));
  const unshared = above.find((directory) => directory !== '/' && (fs.statSync(directory).mode & STICKY) === 0);
  const chosen = unshared ?? above.at(-1) ?? (isUsable(parent) ? parent : undefined);
  if (chosen === undefined) throw new LabError('SHELL_FAILED', 'its volume has no other place for it');
  return trashIn(chosen);
}

/** Renames the file, or else copies it and leaves the original. */
function store(path: string, { target, release }: Slot, maxCopiedBytes: number): Stored {
  try {
    fs.renameSync(path, target);
  } catch (error) {
    const mayCopy = (error as NodeJS.ErrnoException).code === 'EXDEV' && sizeOf(path) <= maxCopiedBytes;
    if (mayCopy && succeeds('/bin/cp', '-a', path, target)) return { target, isCopy: true };
    if (mayCopy) succeeds('/bin/rm', '-rf', target);
    release();
    throw error;
  }
  return { target, isCopy: false };
}

const succeeds = (file: string, ...args: readonly string[]): boolean =>
  spawnSync(file, args, { stdio: ['ignore', 'ignore', 'inherit'] }).status === 0;

function sizeOf(path: string): number {
  return orElse(() => {
    const stats = fs.lstatSync(path);
    const names = stats.isDirectory() ? fs.readdirSync(path) : [];
    return names.reduce((sum, name) => sum + sizeOf(join(path, name)), stats.size);
  }, 0);
}

function finderSlot(trash: string, path: string): Slot {
  const directory = fs.mkdtempSync(join(trash, 'halab-'));
  return { target: join(directory, basename(path)), release: () => fs.rmdirSync(directory) };
}

/** Follows the freedesktop.org specification, in which creating the info file reserves a name. */
function desktopSlot(trash: string, path: string): Slot {
  for (const part of ['files', 'info']) fs.mkdirSync(join(trash, part), { recursive: true, mode: 0o700 });
  const localTime = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
  const text = `[Trash Info]\nPath=${path.split('/').map(encodeURIComponent).join('/')}\nDeletionDate=${localTime}\n`;
  // With its suffixes, the name must fit into 255 bytes.
  const stem = Buffer.from(basename(path)).toString('utf8', 0, 230);
  for (let number = 1; ; number++) {
    const name = stem + (number === 1 ? '' : `.${number}`);
    const [target, info] = [join(trash, 'files', name), join(trash, 'info', `${name}.trashinfo`)];
    if (isPresent(target) || isPresent(info)) continue;
    try {
      fs.writeFileSync(info, text, { flag: 'wx' });
      return { target, release: () => fs.rmSync(info) };
    } catch (error) {
      // Another rm may have been faster.
      if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
    }
  }
}
