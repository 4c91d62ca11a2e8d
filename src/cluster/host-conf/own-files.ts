/** A host's own files, as readers of configuration need them. */
import { join, relative } from 'node:path';
import { SAME_LINE, type Files } from '../../config/files.js';
import { DISK } from '../../config/input-file.js';
import { ownFileNames } from '../state/conf-copies.js';
import { confCopyDir, type ConfKind, type ConfPlace } from '../state/state-dir.js';

export interface OwnFiles {
  /** The host's configuration directory. */
  readonly dir: string;
  /** Those that were changed, added or deleted there. */
  readonly names: readonly string[];
  /** `dir`, if an environment file is among them. */
  readonly envDir: string | undefined;
}

const ENV_FILES: Readonly<Record<ConfKind, readonly string[]>> = {
  hadoop: ['hadoop-env.sh'],
  zookeeper: ['zookeeper-env.sh', 'java.env'],
};

/** Undefined if the host follows all of the lab's files. */
export function ownFilesAt(place: ConfPlace): OwnFiles | undefined {
  const [dir, names] = [confCopyDir(place), ownFileNames(place)];
  if (names.length === 0) return undefined;
  return { dir, names, envDir: ENV_FILES[place.kind].some((name) => names.includes(name)) ? dir : undefined };
}

/** The disk, with the host's own files in place of those in `base`. Messages cite the file that was read. */
export function filesOver(base: string, { dir, names }: OwnFiles): Files {
  const actual = (file: string): string => {
    const name = relative(base, file);
    return names.includes(name) ? join(dir, name) : file;
  };
  return {
    has: (file) => DISK.has(actual(file)),
    read: (file, options) => DISK.read(actual(file), options),
    originOf: (file) => ({ file: actual(file), lineOf: SAME_LINE }),
  };
}
