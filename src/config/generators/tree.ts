/** A bounded view of a repository's files. It only improves a message, so it ends early instead of failing. */
import { existsSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { entriesOf } from '../hadoop/image-env.js';
import { readInputFile } from '../input-file.js';
import { lenientTextIn } from '../text-file.js';

/** Hadoop's own samples are in `share`. */
const SKIPPED = /^(\..*|node_modules|share|logs?|data)$/;
const MAX_DIRECTORIES = 1000;
const MAX_FILES = 20_000;
const MAX_FILE_BYTES = 256 * 1024;
const MAX_READ_BYTES = 16 * 1024 * 1024;
const MAX_LEVELS_ABOVE = 6;

export const isDirectory = (path: string): boolean => orElse(() => statSync(path).isDirectory(), false);

export const isBelow = (path: string, dir: string): boolean => path.startsWith(dir.endsWith(sep) ? dir : dir + sep);

/** The files directly in `dir`. */
export const filesIn = (dir: string): readonly string[] =>
  entriesOf(dir).flatMap((entry) => (entry.isDirectory() ? [] : join(dir, entry.name)));

/** The directories that contain `path`, from the nearest to the top of its Git repository. */
export function directoriesAbove(path: string): readonly string[] {
  const found: string[] = [];
  for (let at = path; dirname(at) !== at && found.length < MAX_LEVELS_ABOVE && !existsSync(join(at, '.git'));) {
    at = dirname(at);
    found.push(at);
  }
  return found;
}

export class Tree {
  readonly #listed = new Map<string, readonly string[]>();
  readonly #texts = new Map<string, string>();
  #readBytes = 0;

  /** The files below `root`, nearest first. Links to directories are not followed. */
  files(root: string): readonly string[] {
    const known = this.#listed.get(root);
    if (known !== undefined) return known;
    const directories = [root];
    const files: string[] = [];
    for (const directory of directories)
      for (const entry of files.length < MAX_FILES ? entriesOf(directory) : []) {
        const path = join(directory, entry.name);
        if (!entry.isDirectory()) files.push(path);
        else if (!SKIPPED.test(entry.name) && directories.length < MAX_DIRECTORIES) directories.push(path);
      }
    this.#listed.set(root, files.slice(0, MAX_FILES));
    return this.files(root);
  }

  /** Empty for a file that is missing, special or too large. */
  text(file: string): string {
    const text = this.#texts.get(file) ?? orElse(() => this.#read(file), '');
    this.#texts.set(file, text);
    return text;
  }

  #read(file: string): string {
    const { size } = statSync(file);
    if (size > MAX_FILE_BYTES || this.#readBytes + size > MAX_READ_BYTES) return '';
    this.#readBytes += size;
    return lenientTextIn(readInputFile(file));
  }
}
