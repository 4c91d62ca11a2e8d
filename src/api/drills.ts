/** The drills that ship with the lab, and those of a user: found by name or by file. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { LabError } from '../base/errors.js';
import { packageRoot } from '../config/package-root.js';
import { yamlNamesIn } from '../config/yaml-names.js';
import type { Drill } from '../drill/file/drill.js';
import { readDrill } from '../drill/file/read.js';
import { nearestWord } from '../base/nearest.js';

export const drillsDir = join(packageRoot, 'lab', 'drills');

const kerberosDir = join(drillsDir, 'kerberos');

/** The names of those that need no Java, sorted. */
export const shippedDrills = (): readonly string[] => yamlNamesIn(drillsDir);
export const kerberosDrills = (): readonly string[] => yamlNamesIn(kerberosDir);
export const allBundledDrills = (): readonly string[] => [...shippedDrills(), ...kerberosDrills()];

/** The failures that matter to an HDFS client. */
const CLIENT_DRILLS: readonly string[] = [
  'kill-active',
  'graceful-failover',
  'freeze-active',
  'lose-host',
  'no-active',
  'namenode-in-startup',
  'safe-mode',
  'unresponsive-active',
  'lost-reply',
  'late-block-reports',
];

const SETS: ReadonlyMap<string, () => readonly string[]> = new Map([
  ['all', shippedDrills],
  ['clients', () => CLIENT_DRILLS],
  ['kerberos', kerberosDrills],
]);

/** Replaces the sets by the names of their drills, and removes duplicates. */
export function expandDrillSets(names: readonly string[]): readonly string[] {
  return [...new Set(names.flatMap((name) => SETS.get(name)?.() ?? name))];
}

const MAX_SUGGESTIONS = 3;

/** A name of a shipped drill, or a file. Throws LabError `BAD_DRILL`, `UNKNOWN_TARGET`. */
export function findDrill(nameOrFile: string): Drill {
  if (/[/\\]|\.ya?ml$/.test(nameOrFile)) return readDrill(nameOrFile);
  const file = [drillsDir, kerberosDir].map((directory) => join(directory, `${nameOrFile}.yaml`)).find(existsSync);
  if (file !== undefined) return readDrill(file);
  const names = [...allBundledDrills(), 'clients', 'kerberos'].filter((name) => name !== nameOrFile);
  const containing = names.filter((name) => `-${name}-`.includes(`-${nameOrFile}-`)).slice(0, MAX_SUGGESTIONS);
  const near = nearestWord(nameOrFile, names) ?? (containing.join(' or ') || undefined);
  throw new LabError(
    'UNKNOWN_TARGET',
    `unknown drill ${nameOrFile}${near === undefined ? '' : `; did you mean ${near}?`}`,
    {
      remedy: 'Run `halab drill list` to list the bundled drills, or specify the path of a drill file.',
    },
  );
}
