/**
 * `hdfs [OPTIONS] COMMAND …`, as Hadoop's script: the daemons and the tools that the lab has, in a lab's shell or alone
 * with plain configuration. Each command is loaded when it is asked for. What the script itself understands is
 * hdfs-script.ts, what every tool understands generic-options.ts.
 */
import { CLIENT_COMMANDS } from '../../base/client-commands.js';
import { LabError, exitCodeOf } from '../../base/errors.js';
import { HADOOP_VERSION } from '../../base/versions.js';
import { forOutsideAdmin } from '../../config/hadoop/outside-client.js';
import { liveDisk } from '../../host/live/disk.js';
import type { DaemonKind } from '../daemon/daemon.js';
import { enterDefaultLab, hadoopTargets, noLabHint } from '../shared/default-lab.js';
import { enterLab } from '../shared/enter-lab.js';
import { runOwnWrapper } from './own-wrapper.js';
import { thisMachine } from './haadmin/this-machine.js';
import { GENERAL_OPTIONS, GENERIC_USAGE, asksForHelp, genericOptions } from '../shared/generic-options.js';
import { TOOLS } from './hdfs-tools.js';
import { ScriptFault, scriptOptions, shownLevel, toldBy, type DaemonMode } from './hdfs-script.js';
import { onceOnly } from '../daemon/once-only.js';
import {
  clientUser,
  daemonConfiguration,
  hadoopConfiguration,
  hostFor,
  isQuiet,
  roleContext,
  userName,
  type Invocation,
  type RoleContext,
} from '../shared/role-context.js';
import { notice, print, report, writeErr, writeOut } from '../shared/terminal.js';

const USAGE = `Usage: hdfs [OPTIONS] SUBCOMMAND [SUBCOMMAND OPTIONS]

  OPTIONS is none or any of:

--buildpaths                       attempt to add class files from build tree
--config dir                       Hadoop config directory
--daemon (start|status|stop)       operate on a daemon
--debug                            turn on shell script debug mode
--help                             usage information
--hostnames list[,of,host,names]   hosts to use in worker mode
--hosts filename                   list of hosts to use in worker mode
--loglevel level                   set the log4j level for this command
--workers                          turn on worker mode

  SUBCOMMAND is one of:

    Admin Commands:

cacheadmin           configure the HDFS cache
crypto               configure HDFS encryption zones
debug                run a Debug Admin to execute HDFS debug commands
dfsadmin             run a DFS admin client
ec                   run a HDFS ErasureCoding CLI
fsck                 run a DFS filesystem checking utility
haadmin              run a DFS HA admin client
jmxget               get JMX exported values from NameNode or DataNode.
oev                  apply the offline edits viewer to an edits file
oiv                  apply the offline fsimage viewer to an fsimage
storagepolicies      list/get/set/satisfyStoragePolicy block storage policies

    Client Commands:

classpath            prints the class path needed to get the hadoop jar and the required libraries
dfs                  run a filesystem command on the file system
envvars              display computed Hadoop environment variables
fetchdt              fetch a delegation token from the NameNode
getconf              get config values from configuration
groups               get the groups which users belong to
lsSnapshottableDir   list all snapshottable dirs owned by the current user
snapshotDiff         diff two snapshots of a directory or diff the current directory contents with a snapshot
version              print the version

    Daemon Commands:

datanode             run a DFS datanode
journalnode          run the DFS journalnode
namenode             run the DFS namenode
secondarynamenode    run the DFS secondary namenode
zkfc                 run the ZK Failover Controller daemon

SUBCOMMAND may print help when invoked w/o parameters or with -h.
`;

const DAEMON_KINDS = ['namenode', 'datanode', 'journalnode', 'secondarynamenode', 'zkfc'] satisfies DaemonKind[];
const DAEMONS: readonly string[] = DAEMON_KINDS;
/** The clients, and the tools that work either on local files or on a cluster. */
const CONNECTING: readonly string[] = [...CLIENT_COMMANDS, 'debug', 'jmxget'];
const COMMANDS: readonly string[] = [
  'haadmin',
  'dfsadmin',
  'dfs',
  'getconf',
  'version',
  ...DAEMONS,
  ...Object.keys(TOOLS),
];

/** Of Hadoop's script, and not of the lab: why, and what to do. */
const ABSENT: Readonly<Record<string, readonly [why: string, remedy: string]>> = {
  ...Object.fromEntries(
    ['balancer', 'mover'].map((name) => [
      name,
      ['not included in halab', "Run Apache's tool with the configuration that `halab conf DIR` writes."] as const,
    ]),
  ),
  diskbalancer: ['halab does not balance the disks of a DataNode', 'Add the disk, then write the files again.'],
  dfsrouter: [
    'halab does not support router-based federation',
    "Mount the nameservices in the client's configuration with ViewFs.",
  ],
  dfsrouteradmin: [
    'halab does not support router-based federation',
    "Mount the nameservices in the client's configuration with ViewFs.",
  ],
  httpfs: ['not included in halab', "Use WebHDFS on the NameNodes' HTTP ports."],
  nfs3: ['not included in halab', 'Copy files with `hdfs dfs -get` and `hdfs dfs -put`.'],
  portmap: ['not included in halab, which has no NFS gateway', 'Copy files with `hdfs dfs -get` and `hdfs dfs -put`.'],
  oiv_legacy: ['images from before Hadoop 2.4 are not supported', 'Use `hdfs oiv` for later images.'],
  sps: [
    'halab does not move blocks to satisfy a storage policy',
    'A new policy applies to blocks that are written afterwards.',
  ],
};

export async function main(argv: readonly string[]): Promise<void> {
  process.exitCode = (await runOwnWrapper('hdfs', argv)) ?? (await hdfs(argv, { ...process.env }));
}

/** Resolves with the exit code, once what is wrong has been told. */
export function hdfs(argv: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  return asScript('hdfs', USAGE, env, () => script(argv, env));
}

/** Runs what a script of Hadoop's does, in the lab that its shell is in. Who asks for nothing it knows gets `usage`. */
export async function asScript(
  name: string,
  usage: string,
  env: NodeJS.ProcessEnv,
  run: () => Promise<number>,
): Promise<number> {
  try {
    await enterLab(env, { isClient: name === 'hdfs' || name === 'hadoop' });
    return await run();
  } catch (error) {
    if (error instanceof ScriptFault) {
      if (error.message !== '') notice(error.message);
      process.stdout.write(usage);
      return error.exitCode;
    }
    report(error, name);
    return exitCodeOf(error);
  }
}

async function script(argv: readonly string[], env: NodeJS.ProcessEnv): Promise<number> {
  const options = scriptOptions(argv, roleContext({ env }).confDir, env);
  const [command, ...words] = options.argv;
  if (command === undefined) throw new ScriptFault('');
  if (Object.hasOwn(ABSENT, command)) {
    const [why, remedy] = ABSENT[command]!;
    throw new LabError('UNSUPPORTED', `${command}: ${why}`, { remedy });
  }
  if (!COMMANDS.includes(command))
    throw new ScriptFault(`ERROR: ${command} is not COMMAND nor fully qualified CLASSNAME.`);
  // A daemon, and what formats its storage, needs a host.
  if (DAEMONS.includes(command)) delete env.HALAB_OUTSIDE;
  if (DAEMONS.includes(command) && (options.daemonMode ?? 'start') === 'start')
    await (await import('../../cluster/here.js')).followHostEdits(env);
  const { confDir } = options;
  const logLevel = shownLevel(options, env);
  const told = toldBy(options);
  if (DAEMONS.includes(command) && options.daemonMode !== undefined && confDir === undefined)
    await enterDefaultLab(env, { product: 'hadoop', scope: 'host' });

  if (options.workers !== undefined) {
    if (!DAEMONS.includes(command) || options.daemonMode === undefined)
      throw new LabError('UNSUPPORTED', `--workers cannot be used with ${command}`, {
        remedy: 'Use it with --daemon start, stop or status.',
      });
    const { onHosts } = await import('./on-hosts.js');
    return onHosts(options.workers, command as DaemonKind, options.daemonMode, words, env, told);
  }
  // A daemon reads its words itself; to another command --daemon means nothing, as with Hadoop's script.
  if (DAEMONS.includes(command) && options.daemonMode !== undefined)
    return daemon(command as DaemonKind, options.daemonMode, words, env, told);
  if (asksForHelp(words)) {
    const usage = await usageOf(command);
    if (usage !== undefined) {
      process.stdout.write(usage);
      return 0;
    }
  }
  const { commandLine, argv: args, fault } = genericOptions(words);
  if (fault !== undefined) {
    notice(`options parsing failed: ${fault}`);
    print(GENERAL_OPTIONS);
  }
  const scope = DAEMONS.includes(command) ? 'host' : 'client';
  const source =
    confDir === undefined && (scope === 'host' || CONNECTING.includes(command))
      ? await enterDefaultLab(env, { product: 'hadoop', scope, targets: await hadoopTargets(commandLine) })
      : 'own';
  const code = await run(command, args, {
    env,
    command,
    commandLine,
    ...(confDir === undefined ? {} : { confDir }),
    ...(logLevel === undefined ? {} : { logLevel }),
  });
  if (code !== 0 && source === 'none' && CLIENT_COMMANDS.includes(command)) notice(noLabHint('hdfs'));
  return code;
}

/** Undefined: it answers for itself. */
async function usageOf(command: string): Promise<string | undefined> {
  switch (command) {
    case 'namenode':
      return `${(await import('../daemon/namenode-options.js')).NAMENODE_USAGE}\n\n${GENERIC_USAGE}`;
    case 'zkfc':
      return `${(await import('../../zkfc/format-zk.js')).ZKFC_USAGE}\n\n${GENERIC_USAGE}`;
    case 'journalnode':
      return `Usage: hdfs journalnode\n\n${GENERIC_USAGE}`;
    case 'datanode':
      return `${(await import('../daemon/datanode-options.js')).DATANODE_USAGE}\n${GENERIC_USAGE}`;
    default:
      return undefined;
  }
}

async function run(command: string, args: readonly string[], invocation: Invocation): Promise<number> {
  const tool = TOOLS[command];
  if (tool !== undefined) return tool(args, invocation);
  switch (command) {
    case 'haadmin':
      return haadmin(args, invocation);
    case 'dfsadmin':
      return dfsadmin(args, roleContext(invocation));
    case 'getconf':
      return (await import('./getconf.js')).getconf(await daemonConfiguration(roleContext(invocation)), args, {
        out: print,
        err: notice,
      });
    case 'dfs':
      return (await import('./fs-shell.js')).fsShell(args, roleContext(invocation));
    case 'version':
      // Scripts read the first line, to know what they may ask for.
      print(`Hadoop ${HADOOP_VERSION}`);
      print(`Implemented by halab ${(await import('../shared/version.js')).version()}, which is not an Apache program`);
      return 0;
    case 'namenode':
    case 'datanode':
    case 'secondarynamenode':
    case 'zkfc': {
      const { refuseBesideDaemon, runRuntimeTool } = await import('../daemon/runtime-tool.js');
      if (command === 'zkfc') refuseBesideDaemon(command, invocation);
      const byRuntime = await runRuntimeTool(command, args, invocation);
      const code = byRuntime ?? (args.length === 0 ? undefined : await onceOnly(command, args, invocation));
      if (code !== undefined) return code;
      break;
    }
    default:
    // A JournalNode passes over words that it does not know, as Hadoop's does.
  }
  return (await import('../daemon/foreground.js')).foreground(command as DaemonKind, args, invocation);
}

async function daemon(
  kind: DaemonKind,
  mode: DaemonMode,
  args: readonly string[],
  env: NodeJS.ProcessEnv,
  told: Readonly<Record<string, string>>,
): Promise<number> {
  const [{ daemonEnvironment, daemonOf, notRunning }, { doDaemon }, { whereAmIWith }] = await Promise.all([
    import('../daemon/daemon.js'),
    import('./on-hosts.js'),
    import('../../cluster/here.js'),
  ]);
  const here = await whereAmIWith(kind, env);
  const found = daemonOf(kind, args, here, await daemonEnvironment(here, env, told), told);
  if (found === undefined) {
    const { host, lab } = here!;
    if (mode === 'status') {
      for (const line of notRunning(kind).out) print(line);
      return notRunning(kind).code;
    }
    throw new LabError('UNKNOWN_TARGET', `${host.name} has no ${kind} in lab ${lab.plan.name}`, {
      remedy:
        'Hosts with this role: ' +
        `${lab.plan.hosts
          .filter((other) => other.roles.some((role) => role.kind === kind))
          .map((other) => other.name)
          .join(', ')}`,
    });
  }
  const spoken = await doDaemon(found, mode);
  for (const line of spoken.out) print(line);
  for (const line of spoken.error) notice(line);
  return spoken.code;
}

async function adminConfiguration(context: RoleContext): ReturnType<typeof hadoopConfiguration> {
  const conf = await hadoopConfiguration(context);
  return context.hostName === context.confHost?.name ? conf : forOutsideAdmin(conf);
}

async function dfsadmin(args: readonly string[], context: RoleContext): Promise<number> {
  const [{ runDfsadmin }, { hostname }] = await Promise.all([import('./dfsadmin/dfsadmin.js'), import('node:os')]);
  const { onHost } = await import('../shared/on-host.js');
  const localOutput = (typed: string) => ({ disk: liveDisk({}), path: onHost(typed, 'write', context.env) });
  return runDfsadmin(args, {
    localOutput: context.env.HALAB_SCRIPTS ? localOutput : undefined,
    host: hostFor(context, 'client-dfsadmin', { quiet: true }),
    conf: await adminConfiguration(context),
    ...clientUser(),
    localName: `${context.hostName ?? hostname()}/${context.address ?? '127.0.0.1'}`,
    out: print,
    err: notice,
    logLevel: context.logLevel,
  });
}

async function haadmin(args: readonly string[], invocation: Invocation): Promise<number> {
  const [{ runHaadmin }, { pathBetweenHosts }, { typedLines }] = await Promise.all([
    import('./haadmin/haadmin.js'),
    import('../../cluster/process/environment.js'),
    import('../shared/typed-lines.js'),
  ]);
  const plain = roleContext(invocation);
  // Fencing by hand reaches the lab's hosts, as the ZKFC's does.
  const context =
    plain.confHost === undefined
      ? plain
      : roleContext({ ...invocation, env: { ...plain.env, PATH: pathBetweenHosts(plain.env) } });
  return runHaadmin(
    hostFor(context, 'haadmin', { quiet: true }),
    await adminConfiguration(context),
    args,
    {
      out: (text) => void writeOut(text),
      err: writeErr,
      // Opening the standard input takes time, and few commands ask a question.
      get lines() {
        return typedLines();
      },
    },
    {
      user: userName(),
      hostName: plain.hostName,
      confHost: plain.confHost?.name,
      quiet: isQuiet(plain),
      machine: thisMachine(),
    },
  );
}
