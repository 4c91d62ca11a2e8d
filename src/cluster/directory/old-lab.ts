/**
 * Migration for labs that have no record of their files (ownership.ts). Such a lab may share `logs/` or a host's
 * directory with the user's files, so what it owns is recognized by content.
 */
import { readdirSync, readFileSync, type Dirent } from 'node:fs';
import { dirname, join } from 'node:path';
import { rolesOfPlan, type Plan } from '../plan/plan.js';
import {
  drillDir,
  faultsFile,
  hostConf,
  hostHome,
  hostRoot,
  isPathComponent,
  labFiles,
  stateDir,
} from '../state/state-dir.js';
import { checkStoredPlan } from '../plan/stored-plan.js';

/** What Hadoop and ZooKeeper keep directly in a storage directory. */
export const STORAGE_ENTRY =
  /^(current|previous(\.checkpoint)?|\w+\.tmp|in_use\.lock|edits\.sync|version-2|myid|initialize|\w+_server\.pid)$/;

/** The paths that the lab in `dir` has created. Undefined if there is no lab. */
export function ownedByOldLab(dir: string): readonly string[] | undefined {
  const { pidsDir, eventsDir, logsDir } = stateDir(dir);
  const plan = planIn(dir);
  const faultsDir = dirname(faultsFile(dir));
  const present = entriesIn(dir).map(({ name }) => join(dir, name));
  const hosts = (plan?.hosts.map(({ name }) => name) ?? hostsIn(dir)).filter(isPathComponent);
  if (plan === undefined && !(hosts.length > 0 && [pidsDir, eventsDir].every((path) => present.includes(path))))
    return undefined;
  const ids = new Set([
    ...(plan === undefined ? [] : rolesOfPlan(plan).map(({ id }) => id)),
    ...entriesIn(eventsDir).map(({ name }) => name.replace(/\.ndjson$/, '')),
  ]);
  const isLog = (name: string): boolean => ids.has(name.replace(/^hdfs-audit-/, '').replace(/\.log(\.1)?$/, ''));
  const rendered = plan?.hosts.filter(
    ({ name, portShift, zooFile }) =>
      hosts.includes(name) &&
      !plan.hadoopDir.startsWith(dirname(hostConf(dir, name))) &&
      (portShift !== 0 || plan.hasCopies === true || zooFile === undefined),
  );
  return [
    ...labFiles(dir),
    ...matching(logsDir, isLog),
    ...matching(pidsDir, (name) => /\.(pid|gate)(\.birth|\.copied|\.new)?$|^run\.lock/.test(name)),
    ...matching(eventsDir, (name) => /\.((ndjson|jsonl)(\.1)?|(ndjson|log)\.summary)$|^outages\.cache$/.test(name)),
    ...matching(faultsDir, (name) => name.startsWith('in-force.json')),
    ...(plan?.source.startsWith(drillDir(dir)) === true ? [drillDir(dir)] : []),
    ...(rendered ?? []).map(({ name }) => hostConf(dir, name)),
    ...hosts.flatMap((host) => [hostHome(dir, host), ...storageBelow(hostRoot(dir, host))]),
  ];
}

/** The directory itself if all its entries match, otherwise those that do. */
function matching(directory: string, matches: (name: string) => boolean): readonly string[] {
  const names = entriesIn(directory).map(({ name }) => name);
  return names.every(matches) ? [directory] : names.filter(matches).map((name) => join(directory, name));
}

/** The directory itself if it holds nothing but storage directories, otherwise those. */
function storageBelow(directory: string): readonly string[] {
  const entries = entriesIn(directory);
  const found = entries.map((entry) => {
    const path = join(directory, entry.name);
    // ZooKeeper's dynamic reconfiguration writes its files to the host's disk.
    if (STORAGE_ENTRY.test(entry.name) || /\.cfg\.(dynamic|bak)/.test(entry.name)) return [path];
    return entry.isDirectory() ? storageBelow(path) : [];
  });
  const isWhole = entries.every(({ name }, index) => found[index]?.[0] === join(directory, name));
  return isWhole ? [directory] : found.flat();
}

function planIn(dir: string): Plan | undefined {
  try {
    const plan = JSON.parse(readFileSync(stateDir(dir).labFile, 'utf8')) as Plan;
    checkStoredPlan(plan);
    return plan.version === 1 && rolesOfPlan(plan).length > 0 ? plan : undefined;
  } catch {
    return undefined;
  }
}

function hostsIn(dir: string): readonly string[] {
  try {
    const lines = readFileSync(stateDir(dir).hostsFile, 'utf8').split('\n');
    return lines.flatMap((line) => /^127[\d.]+\t(\S+)/.exec(line)?.[1] ?? []);
  } catch {
    return [];
  }
}

/** Empty if there is no such directory. */
export function entriesIn(directory: string): readonly Dirent[] {
  try {
    return readdirSync(directory, { withFileTypes: true });
  } catch (error) {
    if (['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '')) return [];
    throw error;
  }
}
