/** A copy of this checkout in which tools may change the sources. It shares the installed packages. */
import { cpSync, mkdirSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '..');

/** The top-level names in `except` stay as they are in `copy`. */
export function copyCheckout(copy, except = []) {
  mkdirSync(copy, { recursive: true });
  for (const name of readdirSync(root)) {
    if (['.git', '.cache', 'dist', ...except].includes(name)) continue;
    rmSync(join(copy, name), { recursive: true, force: true });
    if (name === 'node_modules') symlinkSync(join(root, name), join(copy, name));
    else cpSync(join(root, name), join(copy, name), { recursive: true, verbatimSymlinks: true });
  }
}
