/**
 * hadoop-env.sh of a configuration directory (config/env-files.ts reads it). What it exports is seen by `${env.NAME}`
 * in values; of what it sets without exporting, only the variables below count.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { STUB_SCRIPTS, type ScriptPolicy } from '../../base/user-script.js';
import { afterEnvFiles } from '../../config/env-files.js';

/** Variables whose flags end up on the command line of Hadoop's JVMs, besides those of a command (optionsOf). */
const OPTIONS = ['HADOOP_OPTS', 'HADOOP_CLIENT_OPTS'];
/** Where a daemon's files are, what they are called, and how long its end may take. */
const PLACES = ['HADOOP_PID_DIR', 'HADOOP_LOG_DIR', 'HADOOP_IDENT_STRING', 'HADOOP_STOP_TIMEOUT'];
const DAEMONS = ['namenode', 'journalnode', 'zkfc', 'datanode'];

/**
 * The variables that hold flags for the JVM of a command, in the order in which they come: `HDFS_NAMENODE_OPTS`, or by
 * its old name `HADOOP_NAMENODE_OPTS`. Without a command, for what speaks for a whole lab, those of all daemons.
 * Mirrors hadoop_subcommand_opts and hadoop_add_client_opts.
 */
export function jvmFlagsOf(command: string | undefined, env: NodeJS.ProcessEnv): readonly (string | undefined)[] {
  const of = (name: string): string | undefined =>
    env[`HDFS_${name.toUpperCase()}_OPTS`] ?? env[`HADOOP_${name.toUpperCase()}_OPTS`];
  if (command === undefined) return [env['HADOOP_OPTS'], ...DAEMONS.map(of)];
  const own = of(command);
  return DAEMONS.includes(command) ? [env['HADOOP_OPTS'], own] : [env['HADOOP_OPTS'], env['HADOOP_CLIENT_OPTS'], own];
}

/** The environment as it is behind the file. Rejects LabError `BAD_CONFIG`. */
export async function withHadoopEnv(
  confDir: string,
  env: NodeJS.ProcessEnv,
  scripts: ScriptPolicy = STUB_SCRIPTS,
): Promise<NodeJS.ProcessEnv> {
  const file = join(confDir, 'hadoop-env.sh');
  if (!existsSync(file)) return env;
  const kept = [
    ...OPTIONS,
    ...PLACES,
    'HDFS_AUDIT_LOGGER',
    ...DAEMONS.flatMap((name) => [`HDFS_${name.toUpperCase()}_OPTS`, `HADOOP_${name.toUpperCase()}_OPTS`]),
  ];
  return afterEnvFiles([file], kept, { ...env, HADOOP_CONF_DIR: confDir }, scripts);
}
