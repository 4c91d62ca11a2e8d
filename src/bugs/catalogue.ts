/** The known bugs, which are the files in lab/bugs. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../base/errors.js';
import { nearestWord } from '../base/nearest.js';
import { packageRoot } from '../config/package-root.js';
import { compareVersions } from '../config/runtimes.js';
import { yamlNamesIn } from '../config/yaml-names.js';
import type { Bug, BugWithDrill } from './bug.js';
import { parseBug, parseWithoutDrill } from './file.js';

const DIRECTORY = join(packageRoot, 'lab', 'bugs');

let entries: readonly Bug[] | undefined;

export const bugIds = (): readonly string[] => yamlNamesIn(DIRECTORY).toSorted(compareVersions);

function read<T>(id: string, parse: (source: string, file: string) => T): T {
  const file = join(DIRECTORY, `${id}.yaml`);
  return parse(readFileSync(file, 'utf8'), file);
}

export function knownBugs(): readonly Bug[] {
  entries ??= bugIds().map((id) => read(id, parseWithoutDrill));
  return entries;
}

/** Ignores case. Throws LabError `UNKNOWN_TARGET`. */
export function findBug(given: string): BugWithDrill {
  const ids = bugIds();
  const id = ids.find((each) => each.toLowerCase() === given.toLowerCase());
  if (id !== undefined) return read(id, parseBug);
  const near = ids.find((each) => each.endsWith(`-${given}`)) ?? nearestWord(given, ids);
  throw new LabError('UNKNOWN_TARGET', `${given} is not in the catalogue${near ? `; did you mean ${near}?` : ''}`, {
    remedy: 'Run `halab bugs` to list the bugs that halab can reproduce.',
  });
}
