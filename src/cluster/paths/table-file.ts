/** Writes each host's table of paths as the variables that lab/host/paths.bash reads. */
import { mkdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { shellWord } from '../../base/shell-word.js';
import type { Described } from '../plan/draft.js';
import { rolesOfPlan, type Lab, type PlannedHost } from '../plan/plan.js';
import { hostLogFile } from '../process/installations.js';
import { hostHome, logFile } from '../state/state-dir.js';
import { replaceFile } from '../state/state-file.js';
import { parentsOf, pathTable, type PathTable } from './table.js';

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
  return lines.join('');
}

export async function refreshPathTables(lab: Lab, described: Described): Promise<PathTable> {
  const table = await pathTable(lab, described);
  writePathTables(lab, table);
  return table;
}

/** Throws LabError `DISK_FULL`, `DISK_FAILED`. */
export function writePathTables(lab: Lab, table: PathTable): void {
  for (const host of lab.plan.hosts) {
    const home = hostHome(lab.dir, host.name);
    const [file, text] = [join(home, 'paths.bash'), tableText(lab, host, table)];
    if (orElse(() => readFileSync(file, 'utf8'), '') === text) continue;
    mkdirSync(home, { recursive: true });
    replaceFile(file, text);
  }
}
