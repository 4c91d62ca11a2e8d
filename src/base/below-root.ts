/** The one translation from a path on a lab host to a path on this machine. */

/**
 * Where `path` of the host with this `root` is stored. A relative path starts at the root, and `..` stops there, as it
 * does at `/`. Without a root, which means outside a lab, the path is unchanged.
 */
export function belowRoot(root: string | undefined, path: string): string {
  if (root === undefined || root === '') return path;
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  // The root itself keeps its slash, so that a suffix such as `.tmp` names a file inside it.
  return `${root}/${names.join('/')}`;
}
