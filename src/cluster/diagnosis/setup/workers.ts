/** The rules for the list of hosts on which start-dfs.sh starts DataNodes. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { nearestSpelling } from '../../../base/nearest.js';
import { orElse } from '../../../base/or-else.js';
import { shellWord } from '../../../base/shell-word.js';
import { firstStrayIn, withoutStrays } from '../../../config/stray-characters.js';
import type { HostFiles } from '../../by-hand/files.js';
import { hostNamed, hostReached } from '../../by-hand/follow.js';
import { namesIn, workersOn } from '../../by-hand/workers.js';
import { hostOf, type Lab, type Plan, rolesOfPlan } from '../../plan/plan.js';
import { confCopyDir } from '../../state/state-dir.js';
import { type Flaw, listOf } from './flaw.js';

const OF_WORKERS = { file: 'workers', readers: ['datanode'] } as const;

const hostsAmong = (plan: Plan, names: readonly string[]): readonly string[] => [
  ...new Set(names.flatMap((name) => hostNamed(plan, name)?.name ?? [])),
];

const dataNodeHosts = (plan: Plan): readonly string[] =>
  rolesOfPlan(plan).flatMap(({ kind, host }) => (kind === 'datanode' ? host : []));

/** A list that fails to name these hosts matters until their DataNodes have been started in another way. */
const effectOn = (plan: Plan, hosts: readonly string[]): 'pending' | 'harmless' =>
  hosts.every((host) => dataNodeHosts(plan).includes(host)) ? 'harmless' : 'pending';

/** Hosts that are listed in a file which Hadoop 3 does not read: `slaves` beside `workers`, or a misspelling. */
function unreadLists({ dir, plan }: Lab, { host, workers }: HostFiles, all: readonly HostFiles[]): readonly Flaw[] {
  const confDir = confCopyDir({ dir, host, kind: 'hadoop' });
  const listed = hostsAmong(
    plan,
    all.flatMap((files) => files.workers),
  );
  return orElse(() => readdirSync(confDir), []).flatMap((name): Flaw | [] => {
    if (name === 'workers' || nearestSpelling(name, ['workers', 'worker', 'slaves']) === undefined) return [];
    const hosts = hostsAmong(plan, namesIn(join(confDir, name)) ?? []).filter((each) => !listed.includes(each));
    if (hosts.length === 0) return [];
    const rest = { ...OF_WORKERS, host, effect: effectOn(plan, hosts), condition: 'setting-ignored' };
    const text = `it does not list ${listOf(hosts)}; Hadoop 3 reads workers, not ${name}`;
    if (workers.some((each) => each !== 'localhost')) return { ...rest, text, fix: `add ${listOf(hosts)}` };
    const line = `cp "$HADOOP_CONF_DIR"/${shellWord(name)} "$HADOOP_CONF_DIR"/workers`;
    return { ...rest, text, fix: `Copy ${name} to workers`, typed: [{ host, line }] };
  });
}

/** Why a word that consists of host names is not taken for them, and the repair. */
function separatorIn(name: string): readonly [reason: string, fix: string] {
  const stray = firstStrayIn(name);
  if (name.includes('\r')) return ['it has Windows line endings', 'remove the carriage return from each line'];
  return [`it contains ${stray?.name ?? 'a comma or a semicolon'}`, 'write one host on each line, and nothing else'];
}

/** Words that ssh cannot resolve. */
function unknownNames({ plan }: Lab, { host, workers }: HostFiles): readonly Flaw[] {
  const rest = { ...OF_WORKERS, host, condition: 'name-resolution' };
  return workers
    .filter((name) => hostReached(plan, hostOf(plan, host), name) === undefined)
    .map((name): Flaw => {
      const meant = hostsAmong(plan, withoutStrays(name).split(/[\s,;]+/));
      if (meant.length === 0) return { ...rest, text: `${name} is not a host`, effect: 'harmless' };
      const [text, fix] = separatorIn(name);
      return { ...rest, text, fix, effect: effectOn(plan, meant) };
    });
}

/** start-dfs.sh passes host names for all other daemons, and the script refuses to have both. */
function variableFlaws(lab: Lab, host: string): readonly Flaw[] {
  const { variable } = workersOn(lab, host);
  if (variable === undefined) return [];
  const text = `with ${variable}, Hadoop 3's start-dfs.sh starts only DataNodes; list them in workers instead`;
  const fix = `remove ${variable}`;
  return [{ ...OF_WORKERS, host, file: 'hadoop-env.sh', text, fix, effect: 'harmless', condition: 'config-drift' }];
}

/** DataNodes that were started by hand, and that start-dfs.sh and stop-dfs.sh would miss. */
function unlistedWorkers({ plan }: Lab, all: readonly HostFiles[]): readonly Flaw[] {
  const listed = all.flatMap(({ workers }) => hostsAmong(plan, workers));
  const hosts = dataNodeHosts(plan).filter((host) => !listed.includes(host));
  if (hosts.length === 0 || plan.hosts.length === 1) return [];
  const text = `it does not list ${listOf(hosts)}, which start-dfs.sh needs`;
  const rest = { file: 'workers', text, fix: `add ${listOf(hosts)}`, condition: 'config-drift' };
  return all.map(({ host }) => ({ ...rest, host, effect: 'harmless' }));
}

export function workersFlaws(lab: Lab, all: readonly HostFiles[]): readonly Flaw[] {
  const ofLists = all.flatMap((files) => [...unreadLists(lab, files, all), ...unknownNames(lab, files)]);
  const isExplained = ofLists.some(({ fix }) => fix !== undefined);
  return [
    ...ofLists,
    ...(isExplained ? [] : unlistedWorkers(lab, all)),
    ...all.flatMap(({ host }) => variableFlaws(lab, host)),
  ];
}
