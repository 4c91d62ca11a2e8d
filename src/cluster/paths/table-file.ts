/**
 * Stores each host's table of paths as the variables that lab/host/paths.bash reads. The file begins with two comments
 * that have its storage and its shared directories as JSON. Release 0.7.0 wrote only the first.
 */
import { mkdirSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import { containerOfHost } from '../plan/containers.js';
import type { Described } from '../plan/draft.js';
import type { Lab, PlannedHost } from '../plan/plan.js';
import { hostLogFile } from '../process/installations.js';
import { underShortLock } from '../state/short-lock.js';
import { hostHome, logFile } from '../state/state-dir.js';
import { replaceFile } from '../state/state-file.js';
import { parentsOf } from './parents.js';
import { outermost, pathTable, type PathTable } from './table.js';

const FILE_NAME = 'paths.bash';

function tableText(lab: Lab, host: PlannedHost, { storage, aliases, mounted, shared }: PathTable): string {
  const spared = [...storage, ...mounted.map(({ source }) => source)];
  const home = hostHome(lab.dir, host.name);
  const variables: Record<string, string | readonly string[]> = {
    home,
    real_lab: realpathSync(lab.dir),
    hosts: `/${lab.plan.hosts.map(({ name }) => name).join('/')}/`,
    storage: spared,
    // Those of them that are the sources of mounts, each with its place.
    volumes: mounted.flatMap(({ source, place }) => [source, place]),
    // A link to one of these directories is resolved to the name that it has here.
    known: [...new Set([...spared, lab.dir, ...spared.flatMap(parentsOf), ...shared])],
    around: [...shared, lab.dir].map((path) => `:${path}/`).join(''),
    aliases: aliases.flatMap(({ path, target }) => [path, join(home, target)]),
    // Bind mounts, with the innermost first.
    mounts: (containerOfHost(lab.plan, host.name)?.service?.mounts ?? [])
      .filter(([source]) => source.startsWith('/'))
      .toSorted(([, a], [, b]) => b.length - a.length)
      .flatMap(([source, target]) => [target, source]),
    logs: host.roles.flatMap((role) => [hostLogFile(lab, role), logFile(lab.dir, role.id)]),
  };
  const lines = Object.entries(variables).map(
    ([name, value]) =>
      `_halab_${name}=${typeof value === 'string' ? shellWord(value) : `(${value.map(shellWord).join(' ')})`}\n`,
  );
  return `# ${JSON.stringify(storage)}\n# ${JSON.stringify(shared)}\n${lines.join('')}`;
}

const firstHome = ({ dir, plan }: Lab): string => hostHome(dir, plan.hosts[0]?.name ?? '');

/** From the files of all hosts, including those that the plan no longer has. */
function stored(lab: Lab, field: 'storage' | 'shared'): readonly string[] {
  const homes = dirname(firstHome(lab));
  return orElse(() => readdirSync(homes), []).flatMap((host) =>
    orElse(() => {
      const [storage = '', shared = ''] = readFileSync(join(homes, host, FILE_NAME), 'utf8').split('\n', 2);
      return (JSON.parse({ storage, shared }[field].slice(1)) as string[]).filter((path) => /^\/./.test(path));
    }, []),
  );
}

/** It only adds storage: an open shell may have resolved the files in another environment, or before an edit. */
export async function refreshPathTables(lab: Lab, described?: Described): Promise<PathTable> {
  const resolved = await pathTable(lab, described, stored(lab, 'shared'));
  const merged = (): PathTable => ({
    ...resolved,
    storage: outermost([...resolved.storage, ...stored(lab, 'storage')]),
  });
  if (outdatedFiles(lab, merged()).length > 0)
    underShortLock(join(firstHome(lab), FILE_NAME), () => writePathTables(lab, merged()));
  return merged();
}

const outdatedFiles = (lab: Lab, table: PathTable): readonly (readonly [file: string, text: string])[] =>
  lab.plan.hosts
    .map((host) => [join(hostHome(lab.dir, host.name), FILE_NAME), tableText(lab, host, table)] as const)
    .filter(([file, text]) => orElse(() => readFileSync(file, 'utf8'), '') !== text);

/** Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function writePathTables(lab: Lab, table: PathTable): void {
  for (const [file, text] of outdatedFiles(lab, table)) {
    mkdirSync(dirname(file), { recursive: true });
    replaceFile(file, text);
  }
}
