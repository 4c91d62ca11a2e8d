/** `mv` of one of the user's files into the lab, which may be wiped. Only a copy is moved (lab/host/copies.bash). */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, renameSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { orElse } from '../../../base/or-else.js';
import { printableLine } from '../../../base/printable.js';
import { isPresent } from '../../../cluster/state/is-present.js';
import { notice } from '../../shared/terminal.js';

const run = (file: string, args: readonly string[]): number =>
  spawnSync(file, args, { argv0: basename(file), stdio: 'inherit' }).status ?? 1;

/** If a directory kept its name, the script's next backup would land inside it. Returns the name that it has now. */
function setAside(source: string): string {
  if (statSync(source, { throwIfNoEntry: false })?.isDirectory() !== true) return source;
  let number = 1;
  while (isPresent(`${source}.kept-${number}`)) number++;
  renameSync(source, `${source}.kept-${number}`);
  return `${source}.kept-${number}`;
}

/** `mv` is the machine's program, and `home` the host's directory in the lab. */
export function moveCopy([mv = '', home = '', word = '', target = '', ...options]: readonly string[]): number {
  const source = word.replace(/(?<=.)\/$/, '');
  const scratch = mkdtempSync(join(home, 'moving.'));
  const copy = join(scratch, basename(source));
  try {
    const status = run('/bin/cp', ['-pPR', '--', source, `${scratch}/`]) || run(mv, [...options, copy, target]);
    if (status === 0 && !isPresent(copy)) {
      const kept = orElse(() => setAside(source), source);
      notice(printableLine(`mv: the lab got a copy; your original is kept as ${kept}`));
    }
    return status;
  } finally {
    orElse(() => rmSync(scratch, { recursive: true }), undefined);
  }
}
