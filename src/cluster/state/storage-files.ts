/** Reads directories that may be missing or damaged, as after a wipe. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';

export const namesIn = (directory: string): readonly string[] => orElse(() => readdirSync(directory).sort(), []);

/** A property in the VERSION file of a storage directory. */
export function versionField(directory: string, name: string): string | undefined {
  const text = orElse(() => readFileSync(join(directory, 'current', 'VERSION'), 'utf8'), '');
  return new RegExp(`^${name}=(.+)$`, 'm').exec(text)?.[1];
}
