/**
 * `hadoop [OPTIONS] COMMAND …`, as Hadoop's script: older pages write `hadoop fs`, `hadoop namenode` and `hadoop
 * dfsadmin` for what is `hdfs dfs`, `hdfs namenode` and `hdfs dfsadmin` today. All that the lab has is behind `hdfs`.
 */
import { LabError } from '../../base/errors.js';
import { genericOptions } from '../shared/generic-options.js';
import { asScript, hdfs } from './hdfs.js';
import { ScriptFault, scriptOptions } from './hdfs-script.js';
import { roleContext } from '../shared/role-context.js';
import { notice } from '../shared/terminal.js';

const USAGE = `Usage: hadoop [OPTIONS] SUBCOMMAND [SUBCOMMAND OPTIONS]

  OPTIONS is none or any of:

--config dir                       Hadoop config directory
--debug                            turn on shell script debug mode
--help                             usage information
--loglevel level                   set the log4j level for this command

  SUBCOMMAND is one of:

    Admin Commands:

daemonlog     get/set the log level for each daemon

    Client Commands:

classpath     prints the class path needed to get the Hadoop jar and the required libraries
conftest      validate configuration XML files
envvars       display computed Hadoop environment variables
fs            run a generic filesystem user client
version       print the version

SUBCOMMAND may print help when invoked w/o parameters or with -h.
`;

const CURRENT = ['classpath', 'conftest', 'daemonlog', 'envvars', 'fs', 'version'];
/** Those that moved to `hdfs` long ago; Hadoop's script says so, and runs them. */
const MOVED = [
  ...['balancer', 'datanode', 'dfs', 'dfsadmin', 'dfsgroups', 'fetchdt', 'fsck', 'namenode', 'nfs3', 'oiv', 'portmap'],
  'secondarynamenode',
];
/** Those with another name behind `hdfs`. */
const RENAMED = new Map(Object.entries({ fs: 'dfs', dfsgroups: 'groups' }));

const ONLY_HDFS = 'the lab has HDFS and ZooKeeper, and nothing that runs jobs';
const NO_JAVA = 'there is no Java in the lab, and none of its libraries';
const NO_KERBEROS = 'the lab has no Kerberos';
/** Of Hadoop's script, and not of the lab: why, and what to do. */
const ABSENT = new Map<string, readonly [why: string, remedy: string]>([
  ['archive', [ONLY_HDFS, "Hadoop's own reaches the lab with what `halab conf DIR` writes"]],
  ['checknative', [NO_JAVA, 'what is compressed or striped is read by Hadoop itself']],
  ['credential', ['the lab keeps no passwords', 'write them into files that a value names (`@/path/to/file`)']],
  ['distch', [ONLY_HDFS, '`hadoop fs -chown -R` and `-chmod -R`']],
  ['distcp', [ONLY_HDFS, '`hadoop fs -cp hdfs://FROM/PATH hdfs://TO/PATH` copies between two clusters']],
  ['dtutil', ['without Kerberos there are no delegation tokens', 'none is needed']],
  ['jar', [ONLY_HDFS, "Hadoop's own reaches the lab with what `halab conf DIR` writes"]],
  ['jnipath', [NO_JAVA, 'none is needed']],
  ['kdiag', [NO_KERBEROS, 'HADOOP_USER_NAME says who you are']],
  ['kerbname', [NO_KERBEROS, 'HADOOP_USER_NAME says who you are']],
  ['key', ['the lab keeps no keys, and writes no encrypted files', "Hadoop's own client does both, with a KMS"]],
  ['trace', ['the lab traces no calls', '`halab runs` lists what was recorded']],
]);

export async function main(argv: readonly string[]): Promise<void> {
  process.exitCode = await hadoop(argv, { ...process.env });
}

/** Resolves with the exit code, once what is wrong has been told. */
export function hadoop(argv: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  return asScript('hadoop', USAGE, env, () => script(argv, env));
}

async function script(argv: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  const { argv: typed, confDir } = scriptOptions(argv, roleContext({ env }).confDir);
  const [command, ...words] = typed;
  if (command === undefined) throw new ScriptFault('');
  const absent = ABSENT.get(command);
  if (absent !== undefined) throw new LabError('UNSUPPORTED', `${command}: ${absent[0]}`, { remedy: absent[1] });
  if (command === 'daemonlog') {
    const [{ daemonLog }, { clientWorld }] = await Promise.all([import('./daemon-log.js'), import('./hdfs-tools.js')]);
    const { commandLine, argv: args } = genericOptions(words);
    const invocation = { env, command, commandLine, ...(confDir === undefined ? {} : { confDir }) };
    return daemonLog(args, await clientWorld(invocation, 'client-daemonlog'));
  }
  if (command === 'conftest')
    return (await import('./conf-test.js')).confTest(
      genericOptions(words).argv,
      confDir ?? roleContext({ env }).confDir,
    );
  const hasMoved = MOVED.includes(command);
  if (!hasMoved && !CURRENT.includes(command))
    throw new ScriptFault(`ERROR: ${command} is not COMMAND nor fully qualified CLASSNAME.`);
  const now = RENAMED.get(command) ?? command;
  if (hasMoved) {
    notice(`WARNING: Use of this script to execute ${command} is deprecated.`);
    notice(`WARNING: Attempting to execute replacement "hdfs ${now}" instead.\n`);
  }
  return await hdfs([...argv.slice(0, argv.length - typed.length), now, ...words], env);
}
