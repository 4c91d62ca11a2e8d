/** Moves a file of the machine to where its owner can restore it. */
import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmdirSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { staysInside } from '../../cluster/directory/ownership.js';
import { isPresent } from '../../cluster/state/is-present.js';

export class Trash {
  readonly #labDir: string;
  readonly #home: string | undefined;
  /** The directories that replace the user's trash, by their parent. */
  readonly #substitutes = new Map<string, string>();

  constructor(labDir: string, { HOME = '', XDG_DATA_HOME = '' }: NodeJS.ProcessEnv) {
    const data = isAbsolute(XDG_DATA_HOME) ? XDG_DATA_HOME : join(HOME, '.local/share');
    const home = process.platform === 'darwin' ? join(HOME, '.Trash') : join(data, 'Trash');
    this.#labDir = labDir;
    this.#home = isAbsolute(HOME) && existsSync(HOME) ? home : undefined;
  }

  /** Returns its new path. If it throws, nothing has been lost. */
  put(path: string): string {
    return orElse(() => this.#toUsersTrash(path), undefined) ?? this.#besideItself(path);
  }

  /** Throws if the trash is on another volume. */
  #toUsersTrash(path: string): string | undefined {
    const home = this.#home;
    if (home === undefined || [this.#labDir, path].some((each) => staysInside(each, home))) return undefined;
    if (process.platform !== 'darwin') return toDesktopTrash(home, path);
    const target = join(mkdtempSync(join(home, 'halab-')), basename(path));
    renameSync(path, target);
    return target;
  }

  #besideItself(path: string): string {
    const parent = dirname(path);
    const directory = this.#substitutes.get(parent) ?? mkdtempSync(join(parent, '.halab-trash-'));
    const target = join(directory, basename(path));
    try {
      renameSync(path, target);
    } catch (error) {
      // A container's file system cannot rename a directory of its image, and mv then copies it.
      const mayCopy = (error as NodeJS.ErrnoException).code === 'EXDEV';
      if (!mayCopy || spawnSync('/bin/mv', [path, target], { stdio: ['ignore', 'ignore', 'inherit'] }).status !== 0) {
        if (!this.#substitutes.has(parent)) orElse(() => rmdirSync(directory), undefined);
        throw error;
      }
    }
    this.#substitutes.set(parent, directory);
    return target;
  }
}

/** Follows the freedesktop.org specification, in which creating the info file reserves a name. */
function toDesktopTrash(trash: string, path: string): string {
  for (const part of ['files', 'info']) mkdirSync(join(trash, part), { recursive: true, mode: 0o700 });
  const localTime = new Date(Date.now() - new Date().getTimezoneOffset() * 60_000).toISOString().slice(0, 19);
  const text = `[Trash Info]\nPath=${path.split('/').map(encodeURIComponent).join('/')}\nDeletionDate=${localTime}\n`;
  for (let number = 1; ; number++) {
    const name = basename(path) + (number === 1 ? '' : `.${number}`);
    const [target, info] = [join(trash, 'files', name), join(trash, 'info', `${name}.trashinfo`)];
    if (isPresent(target) || isPresent(info)) continue;
    writeFileSync(info, text, { flag: 'wx' });
    try {
      renameSync(path, target);
      return target;
    } catch (error) {
      rmSync(info);
      throw error;
    }
  }
}
