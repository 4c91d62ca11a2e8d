/** The commands in a host's `$HADOOP_HOME/bin` and the like. Tutorials edit them, so they are the host's own files. */
import { lstatSync, mkdirSync, readdirSync, unlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import { staysInside } from '../directory/ownership.js';
import { replaceFile } from '../state/state-file.js';

/** Adds a script for each command of `bin` that `directory` lacks. Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function writeLaunchers(labDir: string, directory: string, bin: string): void {
  if (!staysInside(labDir, dirname(directory))) return;
  // Releases up to 0.7 had a link to the installation here. Another shell may be replacing it too.
  if (lstatSync(directory, { throwIfNoEntry: false })?.isSymbolicLink()) orElse(() => unlinkSync(directory), undefined);
  mkdirSync(directory, { recursive: true });
  const skipped = ['package.json', ...readdirSync(directory)];
  for (const name of readdirSync(bin).filter((each) => !skipped.includes(each))) {
    // The variable keeps an edited script working after the installation has moved.
    const text = `#!/bin/sh\n[ -n "$HALAB_BIN" ] || HALAB_BIN=${shellWord(bin)}\nexec "$HALAB_BIN/${name}" "$@"\n`;
    replaceFile(join(directory, name), text, 0o777);
  }
}
