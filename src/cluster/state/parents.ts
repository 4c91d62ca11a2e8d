/** The directories above an absolute path. */
import { dirname } from 'node:path';

/** From the top down, without the root. */
export function parentsOf(path: string): readonly string[] {
  return dirname(path) === '/' ? [] : [...parentsOf(dirname(path)), dirname(path)];
}
