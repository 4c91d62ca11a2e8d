/** Client commands use the running lab when the user has given no configuration of their own. */
import { existsSync } from 'node:fs';
import type { CommandLine } from '../../config/hadoop/load.js';
import { enterLab } from './enter-lab.js';
import { labCommand } from '../../cluster/state/lab-command.js';

/** `own`: the user's configuration or lab applies. `none`: there is neither that nor a lab to fall back on. */
export type ConfigurationSource = 'own' | 'lab' | 'none';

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

/** Changes `env` to that of a client of the implied lab, unless a lab is selected already or none is implied. */
export async function enterDefaultLab(env: NodeJS.ProcessEnv): Promise<ConfigurationSource> {
  if (isSet(env, 'HALAB_DIR') || isSet(env, 'HALAB_HOST')) return 'own';
  const { isLabRunning, selectLab } = await import('../../cluster/registry.js');
  const { dir } = selectLab({}, env).place;
  if (!isLabRunning(dir, env)) return 'none';
  env.HALAB_DIR = dir;
  await enterLab(env, { isClient: true });
  return 'lab';
}

/** The remedy when `program` failed with neither a configuration nor an implied lab. */
export async function noLabHint(program: 'hdfs' | 'zkCli.sh', env: NodeJS.ProcessEnv): Promise<string> {
  const own = program === 'hdfs' ? 'set HADOOP_CONF_DIR' : 'specify -server';
  const running = (await import('../../cluster/registry.js')).runningLabs(env);
  if (running.length === 0) return `halab: No lab is running. Start one with \`halab up\`, or ${own}.`;
  const commandFor = (dir: string): string =>
    program === 'hdfs' ? labCommand({ dir, env }, 'hdfs') : `${labCommand({ dir, env }, 'shell')} -c zkCli.sh`;
  return [
    `halab: The default lab is not running. Start it with \`halab up\`, ${own}, or select a running lab:`,
    ...running.map((dir) => `  ${commandFor(dir)}`),
  ].join('\n');
}
