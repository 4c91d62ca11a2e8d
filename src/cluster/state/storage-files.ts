/** Reads directories that may be missing or damaged, as after a wipe. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';

export const namesIn = (directory: string): readonly string[] => orElse(() => readdirSync(directory).sort(), []);

/** A property in the VERSION file of a storage directory. Throws if that file exists but cannot be read. */
export function versionField(directory: string, name: string): string | undefined {
  const file = join(directory, 'current', 'VERSION');
  return existsSync(file) ? new RegExp(`^${name}=(.+)$`, 'm').exec(readFileSync(file, 'utf8'))?.[1] : undefined;
}
