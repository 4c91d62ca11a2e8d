/**
 * `hadoop [OPTIONS] COMMAND …`, as Hadoop's script: older pages write `hadoop fs`, `hadoop namenode` and `hadoop
 * dfsadmin` for what is `hdfs dfs`, `hdfs namenode` and `hdfs dfsadmin` today. All that the lab has is behind `hdfs`.
 */
import { LabError } from '../../base/errors.js';
import { enterDefaultLab } from '../shared/default-lab.js';
import { genericOptions } from '../shared/generic-options.js';
import { asScript, hdfs } from './hdfs.js';
import { ScriptFault, scriptOptions } from './hdfs-script.js';
import { roleContext } from '../shared/role-context.js';
import { notice } from '../shared/terminal.js';
import { hostFiles } from '../shared/host-files.js';
import { runOwnWrapper } from './own-wrapper.js';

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

const ONLY_HDFS = 'halab provides only HDFS and ZooKeeper, and cannot run jobs';
const NO_JAVA = "halab uses neither Java nor Hadoop's native libraries";
const NO_KERBEROS = [
  "halab has none of Hadoop's Kerberos tools",
  "Run Apache's hadoop on a lab with --kerberos, after `halab conf DIR`.",
] as const;
/** Of Hadoop's script, and not of the lab: why, and what to do. */
const ABSENT = new Map<string, readonly [why: string, remedy: string]>([
  ['archive', [ONLY_HDFS, "Run Apache's hadoop with the configuration that `halab conf DIR` writes."]],
  ['checknative', [NO_JAVA, "Use Apache's client to read compressed or erasure-coded files."]],
  [
    'credential',
    ['halab has no credential store', 'Store the password in a file and refer to it as `@/path/to/file`.'],
  ],
  ['distch', [ONLY_HDFS, 'Use `hadoop fs -chown -R` or `hadoop fs -chmod -R`.']],
  ['distcp', [ONLY_HDFS, 'Use `hadoop fs -cp hdfs://FROM/PATH hdfs://TO/PATH` to copy between clusters.']],
  ['dtutil', NO_KERBEROS],
  ['jar', [ONLY_HDFS, "Run Apache's hadoop with the configuration that `halab conf DIR` writes."]],
  ['jnipath', [NO_JAVA, 'A lab does not need this command.']],
  ['kdiag', NO_KERBEROS],
  ['kerbname', NO_KERBEROS],
  ['key', ['halab has no key provider and cannot write encrypted files', "Use Apache's client with a KMS."]],
  ['trace', ['halab does not support tracing', '`halab runs` lists the recorded runs.']],
]);

export async function main(argv: readonly string[]): Promise<void> {
  process.exitCode = (await runOwnWrapper('hadoop', argv)) ?? (await hadoop(argv, { ...process.env }));
}

/** Resolves with the exit code, once what is wrong has been told. */
export function hadoop(argv: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  return asScript('hadoop', USAGE, env, () => script(argv, env));
}

async function script(argv: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  const { argv: typed, confDir } = scriptOptions(argv, roleContext({ env }).confDir, env);
  const [command, ...words] = typed;
  if (command === undefined) throw new ScriptFault('');
  const absent = ABSENT.get(command);
  if (absent !== undefined) throw new LabError('UNSUPPORTED', `${command}: ${absent[0]}`, { remedy: absent[1] });
  if (command === 'daemonlog') {
    const [{ daemonLog }, { clientWorld }] = await Promise.all([import('./daemon-log.js'), import('./hdfs-tools.js')]);
    const { commandLine, argv: args } = genericOptions(words);
    if (confDir === undefined) {
      const targets = args.filter((_word, at) => /^-[gs]etlevel$/.test(args[at - 1] ?? ''));
      await enterDefaultLab(env, { product: 'hadoop', scope: 'client', targets });
    }
    const invocation = { env, command, commandLine, ...(confDir === undefined ? {} : { confDir }) };
    return daemonLog(args, await clientWorld(invocation, 'client-daemonlog'));
  }
  if (command === 'conftest') {
    const { dir, own } = await hostFiles(env, 'hadoop', confDir ?? roleContext({ env }).confDir);
    return (await import('./conf-test.js')).confTest(genericOptions(words).argv, own?.dir ?? dir);
  }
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
