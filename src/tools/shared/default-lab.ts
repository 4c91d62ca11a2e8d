/** Client commands use the default lab when it is running and the user has given no configuration of their own. */
import { existsSync } from 'node:fs';
import { placeOf } from '../../cluster/state/state-dir.js';
import type { CommandLine } from '../../config/hadoop/load.js';
import { enterLab } from './enter-lab.js';

/** `own`: the user's configuration or lab applies. `none`: there is neither that nor a running default lab. */
export type ConfigurationSource = 'own' | 'lab' | 'none';

export const NO_LAB_HINT =
  'halab: No configuration was given and the default lab is not running. Start it with `halab up`, set ' +
  'HADOOP_CONF_DIR, or select another lab with `halab hdfs --name NAME ...`.';

/** The commands of `hdfs` that use the running lab. Those that format or open a role's storage never do. */
export const CLIENT_COMMANDS: readonly string[] = [
  'haadmin',
  'dfs',
  'dfsadmin',
  'fsck',
  'getconf',
  'groups',
  'lsSnapshottableDir',
  'snapshotDiff',
];

const SYSTEM_CONF_DIR = '/etc/hadoop/conf';
const CLUSTER_KEY = /^(fs\.default(FS|\.name)$|dfs\.nameservices$|dfs\.namenode\.(service)?rpc-address)/;

const isSet = (env: NodeJS.ProcessEnv, name: string): boolean => (env[name] ?? '') !== '';

/** Whether the environment, the machine or Hadoop's generic options name a cluster. */
export function hasHadoopConfiguration(
  env: NodeJS.ProcessEnv,
  { files = [], fs, properties = [] }: CommandLine,
): boolean {
  return (
    isSet(env, 'HADOOP_CONF_DIR') ||
    isSet(env, 'HADOOP_HOME') ||
    existsSync(SYSTEM_CONF_DIR) ||
    files.length > 0 ||
    fs !== undefined ||
    properties.some(([key]) => CLUSTER_KEY.test(key))
  );
}

/** Changes `env` to that of the default lab's first host, unless a lab is selected already or it is not running. */
export async function enterDefaultLab(env: NodeJS.ProcessEnv): Promise<ConfigurationSource> {
  if (isSet(env, 'HALAB_DIR') || isSet(env, 'HALAB_HOST')) return 'own';
  const { dir } = placeOf({}, env);
  const { knownLabs } = await import('../../cluster/registry.js');
  if (!knownLabs(env).some((lab) => lab.dir === dir && lab.processes > 0)) return 'none';
  env.HALAB_DIR = dir;
  await enterLab(env);
  return 'lab';
}
