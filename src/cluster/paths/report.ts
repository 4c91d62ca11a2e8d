/** `halab shell --paths`, and the warnings with which a shell begins. */
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { LIMITS } from '../../base/limits.js';
import { printableLine } from '../../base/printable.js';
import { table } from '../../base/table.js';
import { unlessInvalid } from '../host-conf/describe-host.js';
import { describeFiles } from '../plan/draft.js';
import type { Lab } from '../plan/plan.js';
import { selectionOf } from '../plan/select-files.js';
import { followedOn } from '../process/environment.js';
import { COPY_LIMIT, selectFiles } from '../state/conf-files.js';
import { labScripts } from '../state/script-choice.js';
import { refreshPathTables } from './table-file.js';
import { parentsOf } from '../state/parents.js';
import { HOME_DIRECTORIES, type PathTable } from './table.js';
import { CONF_KINDS, hostHome, hostPath } from '../state/state-dir.js';

export function pathsText(dir: string, host: string, { storage, aliases, mounted }: PathTable): string {
  const inRoot = (path: string, kind: string): string[] => [path, kind, relative(dir, hostPath(dir, host, path))];
  const inHome = (target: string): string => relative(dir, join(hostHome(dir, host), target));
  const parents = new Set(storage.flatMap((path) => parentsOf(path).find((parent) => !existsSync(parent)) ?? []));
  const rows = [
    ...[...parents, ...storage].sort().map((path) => inRoot(path, parents.has(path) ? 'parent' : 'storage')),
    ...mounted.map(({ source, place }) => [source, 'mounted storage', relative(dir, place)]),
    ...Object.entries(HOME_DIRECTORIES).map(([name, { kind, target }]) => [`$${name}`, kind, inHome(target)]),
    ...aliases.map(({ path, kind, target }) => [path, existsSync(path) ? 'over ssh only' : kind, inHome(target)]),
  ];
  return [
    table([[`PATH ON ${host}`, 'KIND', 'STORED IN THE LAB AS'], ...rows]),
    '',
    `The lab is in ${printableLine(dir)}.`,
    "Your other files are the machine's. Over ssh, every change is the host's.",
  ].join('\n');
}

/** Refreshes the hosts' tables for a lab whose files have not been read, if those files load. */
export async function refreshPaths(lab: Lab): Promise<void> {
  const { dir, plan, env } = lab;
  if (plan.byHand) return void (await refreshPathTables(lab));
  const overrides = { profile: plan.profile, scripts: labScripts(dir), env, isKerberized: plan.kerberos !== undefined };
  const described = await describeFiles(plan.source, { ...overrides, selected: selectionOf(plan) }).catch(
    unlessInvalid,
  );
  if (described) await refreshPathTables(lab, described);
}

const NAMED_AT_ENTRY = 5;

/** Names the user's files that the hosts get no copies of. */
export function leftOutWarning(lab: Lab, most = NAMED_AT_ENTRY): string | undefined {
  if (lab.plan.byHand) return undefined;
  const dirs = new Map(
    CONF_KINDS.toReversed().map((kind) => [followedOn(lab, lab.plan.hosts[0]?.name ?? '', kind).dirs.at(-1), kind]),
  );
  const names = [...dirs].flatMap(([dir = '', kind]) => selectFiles(dir, kind).leftOut);
  if (names.length === 0) return undefined;
  const more = names.length > most ? ` and ${names.length - most} more (see \`halab shell --paths\`)` : '';
  return (
    `the hosts' configuration directories lack ${printableLine(names.slice(0, most).join(', '))}${more}.\n` +
    `  They hold up to ${COPY_LIMIT.entries} readable files and ${COPY_LIMIT.mebibytes} MiB, ` +
    `and no file above ${LIMITS.fileBytes.max / 2 ** 20} MiB.`
  );
}
