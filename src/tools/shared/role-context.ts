/**
 * Where a role runs: in a lab, as its environment says (HALAB_…, written by cluster/process/environment.ts), or alone
 * on this machine. Knows what every role's start has in common: the Host, the configuration, which NameNode this is.
 */
import { existsSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { hasCode, LabError } from '../../base/errors.js';
import { showOnlySymptoms } from '../../base/symptoms.js';
import type { ScriptPolicy } from '../../base/user-script.js';
import { labCredentials } from '../../cluster/kerberos/token-process.js';
import { KERBEROS_SETTINGS } from '../../cluster/plan/kerberos.js';
import { namesOf, SHARED_ADDRESS, sharedHosts, storedHosts } from '../../cluster/plan/shared-address.js';
import { Boundary } from '../../cluster/sandbox/boundary.js';
import { confinedNet } from '../../cluster/sandbox/confined-net.js';
import { readHostsFile } from '../../cluster/state/hosts-file.js';
import { labExec, machineExec } from '../../cluster/sandbox/lab-exec.js';
import { hostSetup } from '../../config/package-root.js';
import { labGuard } from '../../cluster/state/other-users.js';
import { processScripts } from '../../cluster/state/script-choice.js';
import { isByHand, isKerberized, isUnsolved, logFile, stateDir } from '../../cluster/state/state-dir.js';
import { clientUser, surroundings, userName } from '../../cluster/plan/surroundings.js';
import { isProfile, type Profile } from '../../config/profile.js';
import { createLiveHost, LOG_LEVELS, type LiveHost, type LogLevel } from '../../host/live/index.js';
import { standardErrorLog } from '../../host/live/sink.js';
import type { HaNeed } from '../../config/hadoop/ha-required.js';
import type { CommandLine, LoadedConfiguration } from '../../config/hadoop/load.js';
import type { NameNodeAddress } from '../../config/hadoop/nameservice.js';
import { notice } from './terminal.js';
import { hadoopOnHost } from './host-files.js';

/** What a command line and an environment say of where and how a command runs. */
export interface Invocation {
  readonly env?: NodeJS.ProcessEnv;
  /** The subcommand of `hdfs`, whose HDFS_..._OPTS count. */
  readonly command?: string;
  /** `--config DIR`; otherwise HADOOP_CONF_DIR. */
  readonly confDir?: string;
  /** Hadoop's generic options: `-D`, `-conf`, `-fs`, `-jt`. */
  readonly commandLine?: CommandLine;
  /** `--loglevel` */
  readonly logLevel?: string;
}

export interface RoleContext {
  /** Given in a lab; otherwise the role names itself. */
  readonly id: string | undefined;
  /** The lab host's name. Undefined for an outside client too. */
  readonly hostName: string | undefined;
  /** The lab host whose files apply, and which `localhost` means. An outside client has one too. */
  readonly confHost: { readonly name: string; readonly address: string | undefined } | undefined;
  /** Given to a NameNode or ZKFC of a lab with several. */
  readonly nameservice: string | undefined;
  /** The cluster's id, for a namespace that is formatted beside others. */
  readonly clusterId: string | undefined;
  /** How many DataNodes its process is to be. */
  readonly dataNodes: number;
  /** What to listen on where the configuration says 0.0.0.0. */
  readonly address: string | undefined;
  readonly root: string | undefined;
  readonly hosts: ReadonlyMap<string, string> | undefined;
  readonly eventsFile: string | undefined;
  /** Where it learns what is broken on purpose. */
  readonly faultsFile: string | undefined;
  readonly profile: Profile;
  readonly confDir: string;
  readonly command: string | undefined;
  readonly commandLine: CommandLine;
  readonly logLevel: string | undefined;
  readonly env: NodeJS.ProcessEnv;
  /** Whether the user's scripts may run. */
  readonly scripts: ScriptPolicy;
  /** In a lab: the addresses that it may use. */
  readonly boundary: Boundary | undefined;
}

export function roleContext(invocation: Invocation = {}): RoleContext {
  const { env = process.env, command, commandLine = {} } = invocation;
  const set = (name: string): string | undefined =>
    env[name] === undefined || env[name] === '' ? undefined : env[name];
  if (isUnsolved(set('HALAB_DIR'))) showOnlySymptoms();
  const profile = set('HALAB_PROFILE') ?? 'production';
  if (!isProfile(profile))
    throw new LabError('USAGE', `HALAB_PROFILE=${profile} is not a profile`, {
      remedy: 'unset it, or use production or fast',
    });
  const hostsFile = set('HALAB_HOSTS');
  const boundary = hostsFile === undefined ? undefined : boundaryOf(hostsFile, set('HALAB_ADDRESS'), set('HALAB_HOST'));
  const settings = Object.entries(JSON.parse(set('HALAB_SETTINGS') ?? '{}') as Record<string, string>);
  const name = set('HALAB_HOST');
  const confHost = name === undefined ? undefined : { name, address: set('HALAB_ADDRESS') };
  const isOutside = set('HALAB_OUTSIDE') !== undefined;
  return {
    id: set('HALAB_ID'),
    hostName: isOutside ? undefined : name,
    confHost,
    nameservice: set('HALAB_NS'),
    clusterId: set('HALAB_CLUSTER_ID'),
    dataNodes: Number(set('HALAB_DATANODES') ?? 1),
    address: isOutside ? undefined : set('HALAB_ADDRESS'),
    root: set('HALAB_ROOT'),
    profile,
    hosts: hostsFile === undefined ? undefined : readHostsFile(hostsFile),
    eventsFile: set('HALAB_EVENTS'),
    faultsFile: set('HALAB_FAULTS'),
    env,
    scripts: processScripts(env, warnOnce),
    boundary,
    command,
    commandLine:
      settings.length === 0
        ? commandLine
        : { ...commandLine, properties: [...settings, ...(commandLine.properties ?? [])] },
    logLevel: invocation.logLevel ?? set('HALAB_LOG_LEVEL'),
    confDir:
      invocation.confDir ??
      set('HADOOP_CONF_DIR') ??
      (set('HADOOP_HOME') === undefined ? '/etc/hadoop/conf' : join(set('HADOOP_HOME')!, 'etc', 'hadoop')),
  };
}

const boundaries = new Map<string, Boundary>();

/** One for the process, so that it knows every configuration that the process has read. */
function boundaryOf(hostsFile: string, address: string | undefined, hostName: string | undefined): Boundary {
  const key = `${address} ${hostName} ${hostsFile}`;
  let hosts: ReadonlyMap<string, string> = new Map();
  // A process can outlive its lab's directory.
  const read = (): ReadonlyMap<string, string> => {
    if (existsSync(hostsFile)) hosts = readHostsFile(hostsFile);
    return hosts;
  };
  const dir = dirname(hostsFile);
  const shared = address === SHARED_ADDRESS ? sharedHosts(dir, storedHosts(dir), hostName) : undefined;
  if (!boundaries.has(key)) {
    const ownNames = handBuiltNames(dir, hostName);
    boundaries.set(key, new Boundary({ hosts: read, address, typed: process.argv.slice(2), shared, ownNames }));
  }
  return boundaries.get(key)!;
}

/** The names of a host, if its lab is built by hand. */
function handBuiltNames(dir: string | undefined, hostName: string | undefined): readonly string[] | undefined {
  const host = isByHand(dir) ? storedHosts(dir)().find(({ name }) => name === hostName) : undefined;
  return host && namesOf(host);
}

const warned = new Set<string>();

/** On standard error, which is a role's log. The configuration is read before there is a Host. */
function warnOnce(text: string): void {
  if (!warned.has(text)) notice(`halab: ${text}`);
  warned.add(text);
}

/** What Hadoop logs as INFO is left out. */
export const isQuiet = ({ logLevel }: RoleContext): boolean => logLevel === 'warn' || logLevel === 'error';

/** hadoop.log.dir, as Hadoop's scripts find it; a lab has its own. */
export async function logDirectory({ confDir, command, env, scripts }: RoleContext): Promise<string> {
  const lab = env['HALAB_DIR'];
  if (lab !== undefined) return stateDir(lab).logsDir;
  return (await surroundings(confDir, command, env, scripts)).properties['hadoop.log.dir'] ?? tmpdir();
}

interface HostOptions {
  readonly quiet?: boolean;
  /** Every address comes from the user, so none is refused as outside the lab. */
  readonly reachesAnyHost?: boolean;
}

/** The Host a role runs on; its log goes to standard error, which a supervisor points at the role's log file. */
export function hostFor(context: RoleContext, id: string, options: HostOptions = {}): LiveHost {
  const level = context.logLevel;
  // A log that can take no more (its disk is full, its reader gone) loses lines, not the role.
  if (process.stderr.listenerCount('error') === 0) process.stderr.on('error', () => {});
  const lab = context.env['HALAB_DIR'];
  const role = context.env['HALAB_ID'];
  const logStream = lab && role ? standardErrorLog(logFile(lab, role)) : process.stderr;
  const host: LiveHost = createLiveHost({
    id,
    guard: lab ? labGuard(lab, (text) => host.log.warn(text)) : undefined,
    address: context.address,
    localhost: context.confHost?.address,
    root: context.root,
    hosts: context.hosts,
    eventsFile: context.eventsFile,
    env: forScripts(context.env),
    faults: context.faultsFile === undefined ? undefined : { file: context.faultsFile, host: context.hostName },
    // A client says nothing of itself unless it is asked for every detail.
    ...(options.quiet === true && level !== 'debug' ? {} : { logStream }),
    ...(level !== undefined && (LOG_LEVELS as readonly string[]).includes(level)
      ? { logLevel: level as LogLevel }
      : {}),
  });
  const { boundary, env } = context;
  const warn = options.quiet === true ? warnOnce : (text: string) => host.log.warn(text);
  if (boundary === undefined)
    return Object.freeze<LiveHost>({ ...host, exec: machineExec(host.exec, processScripts(env, warn)) });
  if (options.reachesAnyHost === true)
    return Object.freeze<LiveHost>({ ...host, net: confinedNet(host.net, boundary.forAnyHost(), warn) });
  return Object.freeze<LiveHost>({
    ...host,
    net: confinedNet(host.net, boundary, warn),
    exec: labExec(host.exec, processScripts(env, warn), env),
    credentials: isKerberized(lab) ? labCredentials(lab) : undefined,
  });
}

/** What fences may have been started in a lab's shell, whose lines mean other things: a script is none of them. */
function forScripts(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  const { BASH_ENV, ...others } = env;
  return BASH_ENV === hostSetup ? others : env;
}

export async function hadoopConfiguration(context: RoleContext): Promise<LoadedConfiguration> {
  const { readHadoop } = await import('../../cluster/plan/hadoop-conf.js');
  const { dir, ...ofHost } = await hadoopOnHost(context.env, context.confDir, context.scripts);
  const line = context.env['HALAB_CLIENT_RELEASE'];
  const defaults = line ? (await import('../../cluster/plan/client-release.js')).clientDefaultsOf(line) : undefined;
  const conf = await readHadoop(dir, {
    ...context,
    ...ofHost,
    defaults,
    inLab: context.env['HALAB_DIR'] !== undefined,
  });
  context.boundary?.addConfiguration(() =>
    [...conf.settings().keys()].map((key) => ({
      where: `${conf.sourceOf(key)}: ${key}`,
      value: conf.entries().get(key) ?? '',
    })),
  );
  return conf;
}

/** The same with the security settings of a Kerberized lab's daemons, which halab's own code does not read. */
export async function daemonConfiguration(context: RoleContext): Promise<LoadedConfiguration> {
  const conf = await hadoopConfiguration(context);
  return isKerberized(context.env['HALAB_DIR']) ? conf.amended(new Map(KERBEROS_SETTINGS), 'the lab', []) : conf;
}

/** The NameNode of the configuration that this host is, by its rpc-address. Throws LabError `BAD_CONFIG`. */
export async function ownNameNode(
  context: RoleContext,
  conf: LoadedConfiguration,
  haNeed?: HaNeed,
): Promise<NameNodeAddress> {
  // `-fs` and `-D` may say all that is needed.
  if (conf.files.length === 0 && conf.settings().size === 0)
    throw (await import('../../config/hadoop/copies.js')).withoutFiles(conf.dir);
  try {
    return await findOwnNameNode(context, conf);
  } catch (error) {
    if (haNeed === undefined || !hasCode(error, 'BAD_CONFIG')) throw error;
    throw (await import('../../config/hadoop/ha-required.js')).withoutRequiredHa(conf, haNeed, error);
  }
}

async function findOwnNameNode(context: RoleContext, conf: LoadedConfiguration): Promise<NameNodeAddress> {
  const names = await import('../../config/hadoop/nameservice.js');
  const isHere = await whatIsHere(context, conf);
  const id = context.nameservice ?? names.localNameservice(conf, isHere);
  // A host that is built by hand has its own files. As in Hadoop, the key without a suffix wins over the address.
  const given = isByHand(context.env.HALAB_DIR) ? conf.get('dfs.ha.namenode.id') : undefined;
  if (given) return names.localNameNode(conf, id, isHere, given);
  // The hosts of a lab share one directory: dfs.ha.namenode.id in it is that of the host it was copied from.
  const here = context.hostName === undefined ? [] : names.nameNodesOf(conf, id).filter(({ rpc }) => isHere(rpc.host));
  return here.length === 1 ? here[0]! : names.localNameNode(conf, id, isHere);
}

/** Whether a name of the configuration's NameNodes is this host's. */
async function whatIsHere(
  { hostName, address, hosts, env }: RoleContext,
  conf: LoadedConfiguration,
): Promise<(host: string) => boolean> {
  const { nameNodesOf, ownNameserviceIds, sameHost } = await import('../../config/hadoop/nameservice.js');
  // Hosts that share an address differ only in their names.
  const names = address === SHARED_ADDRESS ? handBuiltNames(env.HALAB_DIR, hostName) : undefined;
  if (names !== undefined) return (host) => names.includes(host.toLowerCase()) || sameHost(host, 'localhost');
  if (hostName !== undefined)
    return (host) =>
      sameHost(host, hostName) ||
      (address !== undefined && (host === address || hosts?.get(host.toLowerCase()) === address));
  const local = await localNames(
    ownNameserviceIds(conf)
      .flatMap((id) => nameNodesOf(conf, id))
      .map(({ rpc }) => rpc.host),
  );
  return (host) => local.has(host);
}

/** Those that are this machine's. */
export async function localNames(names: readonly string[]): Promise<ReadonlySet<string>> {
  const mine = new Set(
    Object.values(networkInterfaces()).flatMap((list) => (list ?? []).map((entry) => entry.address)),
  );
  const { lookup } = await import('node:dns/promises');
  const local = new Set<string>();
  for (const name of names) {
    const found = await lookup(name, { all: true }).catch(() => []);
    if (found.some(({ address }) => address.startsWith('127.') || mine.has(address))) local.add(name);
  }
  return local;
}

export { clientUser, userName };
