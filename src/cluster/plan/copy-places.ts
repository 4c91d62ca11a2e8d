/**
 * With --set or a drill, a lab reads a generated copy of the user's files. The copy records where each of its lines
 * came from, so that messages cite the place that the user can edit.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';

export const PLACES_FILE = '.places';

/** Each is an absolute path, or `PATH: line N`. An original can also be `--set` or a profile. */
export type Places = readonly (readonly [inCopy: string, original: string])[];

export type Cite = (text: string) => string;

export function recordPlaces(copy: string, places: Places): void {
  writeFileSync(join(copy, PLACES_FILE), JSON.stringify(places));
}

const escaped = (text: string): string => text.replace(/[^\w/ :-]/g, '\\$&');

/** `topology` is a topology file or a directory. Unless it is a generated copy, texts stay as they are. */
export function citingOriginals(topology: string): Cite {
  const file = join(topology.endsWith('/topology.yaml') ? dirname(topology) : topology, PLACES_FILE);
  const places = orElse(() => new Map(JSON.parse(readFileSync(file, 'utf8')) as Places), new Map<string, string>());
  const paths = [...places.keys()].filter((place) => !/: line \d+$/.test(place));
  if (paths.length === 0) return (text) => text;
  const pattern = new RegExp(`(${paths.map(escaped).join('|')})(: line \\d+)?(?![\\w/-]|\\.\\w)`, 'g');
  // A line without an entry has kept its number.
  return (text) =>
    text.replace(pattern, (place, path: string, line = '') => places.get(place) ?? `${places.get(path)}${line}`);
}

/** The same error, with `cite` applied to its texts. */
export function reworded(error: unknown, cite: Cite): unknown {
  if (!(error instanceof LabError) || cite(String(error)) === String(error)) return error;
  const { code, message, remedy, data } = error;
  return new LabError(code, cite(message), { ...(remedy && { remedy: cite(remedy) }), data, cause: error });
}
