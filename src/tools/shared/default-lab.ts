/**
 * While a lab runs, Hadoop's and ZooKeeper's commands act on it, unless their command line names another cluster. The
 * environment does not count, because an administrator's shell always names the production cluster.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { SHARED_ADDRESS } from '../../cluster/plan/shared-address.js';
import { readHostsFile } from '../../cluster/state/hosts-file.js';
import { labCommand } from '../../cluster/state/lab-command.js';
import { stateDir } from '../../cluster/state/state-dir.js';
import type { CommandLine } from '../../config/hadoop/load.js';
import { enterLab } from './enter-lab.js';
import { notice } from './terminal.js';

/** `own`: the user's configuration or lab applies. `none`: there is neither that nor a lab to fall back on. */
export type ConfigurationSource = 'own' | 'lab' | 'none';

/** A command that was given no configuration directory. */
export interface PlainCommand {
  readonly product: keyof typeof PRODUCTS;
  /** `host`: it acts on one host's daemon or storage, and no host can be implied. */
  readonly scope: 'client' | 'cluster' | 'host';
  /** The URIs, endpoints and nameservices with which its command line names a cluster. */
  readonly targets?: readonly string[];
  /** The option that names another cluster. Default: `--config DIR`. */
  readonly option?: string;
}

const PRODUCTS = {
  hadoop: { variables: { HADOOP_CONF_DIR: '', HADOOP_HOME: 'etc/hadoop' }, file: 'hdfs-site.xml' },
  zookeeper: { variables: { ZOOCFGDIR: '' }, file: 'zoo.cfg' },
} as const;
const SYSTEM_CONF_DIR = '/etc/hadoop/conf';
const CLUSTER_KEY = /^(fs\.default(FS|\.name)$|dfs\.nameservices$|dfs\.namenode\.(service)?rpc-address)/;

/** The `targets` in Hadoop's generic options. A `-conf` file that defines a cluster is one as a whole. */
export async function hadoopTargets({ files = [], fs, properties = [] }: CommandLine): Promise<readonly string[]> {
  const values = properties.flatMap(([key, value]) => (CLUSTER_KEY.test(key) ? value.split(',') : []));
  const targets = fs === undefined ? values : [fs, ...values];
  if (files.length === 0) return targets;
  const [{ readPropertyFile }, { DISK }] = await Promise.all([
    import('../../config/hadoop/xml.js'),
    import('../../config/input-file.js'),
  ]);
  const definesCluster = (file: string): boolean =>
    orElse(() => readPropertyFile(DISK, file), []).some(({ name }) => CLUSTER_KEY.test(name));
  return [...targets, ...files.filter(definesCluster).map((file) => `file://${file}`)];
}

/**
 * Changes `env` to that of the running lab, unless a lab is selected already or the command names another cluster.
 * Rejects LabError `USAGE` if a lab runs, but it is not clear which lab or host is meant.
 */
export async function enterDefaultLab(env: NodeJS.ProcessEnv, command: PlainCommand): Promise<ConfigurationSource> {
  if (env.HALAB_DIR || env.HALAB_HOST) return 'own';
  const { product, scope, targets = [], option = '--config DIR' } = command;
  const { isLabRunning, runningLabs, selectLab } = await import('../../cluster/registry.js');
  const { place, others } = selectLab({}, env);
  const isImplied = others.length === 0 && isLabRunning(place.dir, env);
  const labs = isImplied ? [place.dir] : others;
  const ambient = ambientConfiguration(env, product);
  if (labs.length === 0) return ambient === undefined && targets.length === 0 ? 'none' : 'own';
  if (targets.length > 0 && !(await areOfOneLab(targets, labs))) return 'own';
  if (scope === 'client' && ambient !== undefined && hasAddressOf(ambient.file, runningLabs(env))) return 'own';

  if (!isImplied || scope === 'host') throw notImplied(env, command, labs, option);
  const lab = `halab: Using the running lab ${basename(place.dir)}`;
  // A script that runs several commands sets HALAB_ANNOUNCED after the first.
  if (!env.HALAB_ANNOUNCED) {
    if (ambient !== undefined) notice(`${lab}, not ${ambient.source}. For another cluster, specify ${option}.`);
    else if (targets[0] !== undefined) notice(`${lab}, which has ${nameIn(targets[0])}.`);
  }
  env.HALAB_DIR = place.dir;
  delete env.HADOOP_CONF_DIR;
  await enterLab(env, { isClient: scope === 'client' });
  return 'lab';
}

/** The configuration that Apache's command would use. */
function ambientConfiguration(
  env: NodeJS.ProcessEnv,
  product: PlainCommand['product'],
): { readonly source: string; readonly file: string } | undefined {
  const { variables, file } = PRODUCTS[product];
  for (const [name, below] of Object.entries(variables))
    if (env[name]) return { source: `${name}=${env[name]}`, file: join(env[name], below, file) };
  if (product !== 'hadoop' || !existsSync(SYSTEM_CONF_DIR)) return undefined;
  return { source: SYSTEM_CONF_DIR, file: join(SYSTEM_CONF_DIR, file) };
}

/** The host or nameservice in `[hdfs://]name[:port][/path]`. Empty for any other file system. */
const nameIn = (target: string): string =>
  /^(?:(?:web)?hdfs:\/\/)?([^:/]+)(?::\d+)?(?:\/|$)/.exec(target.trim().toLowerCase())?.[1] ?? '';

/** The machine's own servers may listen on the shared address too. */
const ownHostsOf = (dir: string): readonly (readonly [name: string, address: string])[] =>
  [...orElse(() => readHostsFile(stateDir(dir).hostsFile), new Map<string, string>())].filter(
    ([name]) => name !== 'localhost' && name !== SHARED_ADDRESS,
  );

/** A lab has the names of the cluster whose files it was made from, and outside it they resolve to that cluster. */
async function areOfOneLab(targets: readonly string[], labs: readonly string[]): Promise<boolean> {
  const [{ openLab }, { mappedServices }] = await Promise.all([
    import('../../cluster/lab.js'),
    import('../../base/cluster-map.js'),
  ]);
  return labs.some((dir) => {
    const services = orElse(() => mappedServices(openLab({ dir, name: undefined }).plan), []);
    const hosts = ownHostsOf(dir).map(([name]) => name);
    const names = [...hosts, ...services.flatMap(({ nameservice }) => nameservice?.toLowerCase() || [])];
    return targets.every((target) => names.includes(nameIn(target)));
  });
}

/** True for the files that `halab conf` has written for one of these labs. */
function hasAddressOf(file: string, labs: readonly string[]): boolean {
  const text = orElse(() => readFileSync(file, 'utf8'), '');
  return labs.flatMap(ownHostsOf).some(([, address]) => address !== SHARED_ADDRESS && text.includes(`${address}:`));
}

function notImplied(
  env: NodeJS.ProcessEnv,
  { product, scope }: PlainCommand,
  labs: readonly string[],
  option: string,
): LabError {
  const commandFor = (dir: string): string => {
    if (scope !== 'client') return labCommand({ dir, env }, 'shell');
    return product === 'hadoop' ? labCommand({ dir, env }, 'hdfs') : `${labCommand({ dir, env }, 'shell')} -c zkCli.sh`;
  };
  const message =
    scope === 'host'
      ? 'a lab is running, and this command acts on one host'
      : 'the default lab is not running, but another lab is';
  const use = scope === 'client' ? 'Select a lab' : "Run it in a lab's shell";
  return new LabError('USAGE', message, {
    remedy: [`${use}, or specify ${option} for another cluster:`, ...labs.map(commandFor)].join('\n  '),
  });
}

/** The remedy when `program` failed with neither a configuration nor a running lab. */
export function noLabHint(program: 'hdfs' | 'zkCli.sh'): string {
  const own = program === 'hdfs' ? 'set HADOOP_CONF_DIR' : 'specify -server';
  return `halab: No lab is running. Start one with \`halab up\`, or ${own}.`;
}
