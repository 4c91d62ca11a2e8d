/** The one translation from a path on a lab host to a path on this machine. */
import { join, posix } from 'node:path';

/**
 * Where `path` of the host with this `root` is stored. A relative path starts at the root, and `..` stops there, as it
 * does at `/`. Without a root, which means outside a lab, the path is unchanged.
 */
export function belowRoot(root: string | undefined, path: string): string {
  return root === undefined || root === '' ? path : join(root, posix.join('/', path));
}
