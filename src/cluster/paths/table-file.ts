/** Writes each host's table of paths as the variables that lab/host/paths.bash reads. */
import { mkdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import type { Described } from '../plan/draft.js';
import { envOf, rolesOfPlan, type Lab, type PlannedHost } from '../plan/plan.js';
import { hostLogFile } from '../process/installations.js';
import { hostHome, logFile } from '../state/state-dir.js';
import { replaceFile } from '../state/state-file.js';
import { parentsOf, pathTable, type PathTable } from './table.js';

const FILE_NAME = 'paths.bash';

function tableText(lab: Lab, host: PlannedHost, { storage, aliases, shared }: PathTable): string {
  const home = hostHome(lab.dir, host.name);
  const variables: Record<string, string | readonly string[]> = {
    home,
    real_lab: realpathSync(lab.dir),
    hosts: `/${lab.plan.hosts.map(({ name }) => name).join('/')}/`,
    storage,
    // A link to one of these directories is resolved to the name that it has here.
    known: [...new Set([...storage, lab.dir, ...storage.flatMap(parentsOf), ...shared])],
    around: [...shared, lab.dir].map((path) => `:${path}/`).join(''),
    aliases: aliases.flatMap(({ path, target }) => [path, join(home, target)]),
    logs: host.roles.flatMap((role) => [hostLogFile(lab, role), logFile(lab.dir, role.id)]),
    other_roles: rolesOfPlan(lab.plan).flatMap((role) => (role.host === host.name ? [] : role.id)),
  };
  const lines = Object.entries(variables).map(
    ([name, value]) =>
      `_halab_${name}=${typeof value === 'string' ? shellWord(value) : `(${value.map(shellWord).join(' ')})`}\n`,
  );
  return `# ${JSON.stringify(storage)}\n${lines.join('')}`;
}

/**
 * The storage in the table of the lab shell that runs this command, from that file's first line. Such a shell has
 * replaced HADOOP_HOME and other variables that a configured path may use, so it can add storage but never remove any.
 */
function storageOfCaller(lab: Lab): readonly string[] {
  const { HALAB_DIR: dir, HALAB_HOST: host } = envOf(lab);
  if (dir !== lab.dir || !host) return [];
  return orElse(() => {
    const text = readFileSync(join(hostHome(dir, host), FILE_NAME), 'utf8');
    return JSON.parse(text.slice(1, text.indexOf('\n'))) as string[];
  }, []);
}

export async function refreshPathTables(lab: Lab, described: Described): Promise<PathTable> {
  const table = await pathTable(lab, described, storageOfCaller(lab));
  writePathTables(lab, table);
  return table;
}

/** Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function writePathTables(lab: Lab, table: PathTable): void {
  for (const host of lab.plan.hosts) {
    const home = hostHome(lab.dir, host.name);
    const [file, text] = [join(home, FILE_NAME), tableText(lab, host, table)];
    if (orElse(() => readFileSync(file, 'utf8'), '') === text) continue;
    mkdirSync(home, { recursive: true });
    replaceFile(file, text);
  }
}
