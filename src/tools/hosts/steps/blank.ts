/** What a blank host's shell does with a line before and after it runs (lab/host/blank.bash). */
import { readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { whereAmI } from '../../../cluster/here.js';
import { notice } from '../../shared/terminal.js';
import { withBlankRedirections } from '../redirections.js';

/** Prints the input with the host's files in its redirections. `cwd` is the working directory. */
export function printRedirected([cwd = '']: readonly string[]): number {
  const text = readFileSync(0, 'utf8');
  // A plain name is the machine's file if the working directory is, or may become, one of the machine's.
  const isAll = !`${cwd}/`.startsWith(`${process.env.HALAB_DIR}/`) || /\b(cd|pushd|popd)\b/.test(text);
  process.stdout.write(withBlankRedirections(text, isAll));
  return 0;
}

/** A widely copied course defines this script in an earlier chapter. */
export function explainXsync([given = 'PATH']: readonly string[]): number {
  const here = whereAmI();
  const others = here?.lab.plan.hosts.flatMap(({ name }) => (name === here.host.name ? [] : name)) ?? [];
  const path = given.replace(/\/$/, '').replace(/^(?!\/)/, '$$PWD/');
  notice(`  Type: for h in ${others.join(' ')}; do scp -r ${path} $h:${dirname(path).replace(/\/?$/, '/')}; done`);
  return 0;
}
