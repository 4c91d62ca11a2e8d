/**
 * node_modules and dist are made in .cache and then moved into place. An interrupted set-up therefore changes neither,
 * and a running lab finds both complete.
 */
import { cpSync, lstatSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { isOtherProcess } from './turn.mjs';

/** Earlier releases also left an `.old` directory. */
const STAGED = /^(?:dist|packages)-(\d+)(?:\.old)?$/;

const remove = (path) => rmSync(path, { recursive: true, force: true });

/** Calls `use` with an empty directory, and removes whatever is left of it. */
export async function withStaging(root, name, use) {
  const directory = join(root, '.cache', `${name}-${process.pid}`);
  mkdirSync(directory, { recursive: true });
  try {
    await use(directory);
  } finally {
    remove(directory);
  }
}

/** Removes the directories of set-ups that were killed. */
export function removeLeftovers(root) {
  for (const name of readdirSync(join(root, '.cache'))) {
    const pid = STAGED.exec(name)?.[1];
    if (pid === undefined || isOtherProcess(Number(pid))) continue;
    try {
      remove(join(root, '.cache', name));
    } catch {
      // Its npm may still be writing there. The next set-up tries again.
    }
  }
}

export function moveIntoPlace(staged, target) {
  const old = `${staged}.old`;
  try {
    if (lstatSync(target, { throwIfNoEntry: false }) !== undefined) renameSync(target, old);
    renameSync(staged, target);
  } catch (error) {
    // A mount point cannot be renamed, nor can a directory that came with a container's image.
    if (error.code !== 'EBUSY' && error.code !== 'EXDEV') throw error;
    replaceContents(staged, target);
  }
  remove(old);
}

/** The records that mark a directory as complete begin with a dot, so they are removed first and copied last. */
function replaceContents(staged, target) {
  mkdirSync(target, { recursive: true });
  for (const name of readdirSync(target).sort()) remove(join(target, name));
  for (const name of readdirSync(staged).sort().reverse())
    cpSync(join(staged, name), join(target, name), {
      recursive: true,
      verbatimSymlinks: true,
      preserveTimestamps: true,
    });
}
