/** Lists a directory of bundled files, such as the drills. */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';

/** The names of its YAML files, sorted and without the extension. */
export const yamlNamesIn = (directory: string): readonly string[] =>
  readdirSync(directory)
    .filter((name) => name.endsWith('.yaml'))
    .map((name) => basename(name, '.yaml'))
    .sort();
