/**
 * Stores each host's table of paths as the variables that lab/host/paths.bash reads. The file begins with comments
 * that have its storage, shared directories, mounted storage and ports as JSON. Earlier releases wrote fewer of them.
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
import { parentsOf } from '../state/parents.js';
import { outermost, pathTable, type PathTable } from './table.js';

const FILE_NAME = 'paths.bash';

function tableText(lab: Lab, host: PlannedHost, { storage, aliases, mounted, shared, ports }: PathTable): string {
  const sources = mounted.map(({ source }) => source);
  const spared = [...storage, ...sources];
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
  const comments = [storage, shared, sources, ports].map((list) => `# ${JSON.stringify(list)}\n`);
  return [...comments, ...lines].join('');
}

const firstHome = ({ dir, plan }: Lab): string => hostHome(dir, plan.hosts[0]?.name ?? '');

const COMMENTS = ['storage', 'shared', 'sources', 'ports'] as const;
type Stored = Readonly<Record<'storage' | 'shared' | 'sources', readonly string[]> & { ports: readonly number[] }>;

/** From the files of all hosts, including those that the plan no longer has. */
function stored(lab: Lab): Stored {
  const homes = dirname(firstHome(lab));
  const files = orElse(() => readdirSync(homes), []).map((host) =>
    orElse(() => readFileSync(join(homes, host, FILE_NAME), 'utf8').split('\n', COMMENTS.length), []),
  );
  const listed = (field: keyof Stored): readonly unknown[] => [
    ...new Set(files.flatMap((lines) => orElse(() => JSON.parse(lines[COMMENTS.indexOf(field)]?.slice(1) ?? ''), []))),
  ];
  const paths = (field: keyof Stored): readonly string[] =>
    listed(field)
      .map(String)
      .filter((path) => /^\/./.test(path));
  return {
    storage: paths('storage'),
    shared: paths('shared'),
    sources: paths('sources'),
    ports: listed('ports').map(Number),
  };
}

/** The machine's paths that the lab's files name as storage, and their ports, as of the last refresh. */
export function storedForConfinement(lab: Lab): Pick<Stored, 'storage' | 'ports'> {
  const { storage, sources, ports } = stored(lab);
  return { storage: [...storage, ...sources], ports };
}

/** It only adds storage: an open shell may have resolved the files in another environment, or before an edit. */
export async function refreshPathTables(lab: Lab, described?: Described): Promise<PathTable> {
  const resolved = await pathTable(lab, described, stored(lab).shared);
  const merged = (): PathTable => ({
    ...resolved,
    storage: outermost([...resolved.storage, ...stored(lab).storage]),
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
