/** Prints why the confinement denies a write. lab/host/denied.bash finds the paths. */
import { resolve } from 'node:path';
import { explainDenial } from '../../../cluster/confinement/denials.js';
import { notice } from '../../shared/terminal.js';

export function printDenial(paths: readonly string[]): number {
  const denial = explainDenial(
    process.env,
    paths.map((path) => resolve(path)),
  );
  if (denial !== undefined) notice(denial);
  return 0;
}
