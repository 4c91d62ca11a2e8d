/** A file that a tool is given: of this machine, or, on a lab's host, where its zoo.cfg says. */
import { existsSync } from 'node:fs';
import { belowRoot } from '../../../base/below-root.js';

export function onHost(path: string, root = process.env['HALAB_ROOT'] ?? ''): string {
  const there = belowRoot(root, path);
  return root !== '' && !existsSync(path) && existsSync(there) ? there : path;
}
