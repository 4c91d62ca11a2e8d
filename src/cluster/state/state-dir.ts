/**
 * Where a lab keeps what it needs to know: one directory, laid out as below. Nothing else knows these names.
 *
 *   lab.json   the plan: hosts, addresses, roles, whose configuration (written when the lab is made)
 *   owned.json what the lab has created here (ownership.ts)        scripts.json  whether the user's scripts run
 *   hosts      address and names of each host, as /etc/hosts has them
 *   m1/ …      one root a host: what roles keep at absolute paths (/root/hdfs/namenode) lies below it
 *   conf/      m1/zoo.cfg … where the user's own files do not do: no zoo.cfg, or hosts that share an address
 *   homes/     m1/hadoop, m1/zookeeper: what `halab shell` calls $HADOOP_HOME and $ZOOKEEPER_HOME
 *              m1/.commands-*: the links at the front of a shell's PATH, for all hosts
 *              m1/paths.bash: the host's table of paths, from which only a wipe removes a storage directory
 *              m1/.conf: the records of what the lab has copied into the host's configuration directories
 *              .tmp: temporary files of confined shells
 *              .by-hand: present if the hosts' own files define the cluster
 *              m1/jvm/nn1: the configuration and start script of a role that is one of Apache's daemons
 *   logs/      nn1.log …        pids/  nn1.pid, nn1.gate …        events/  nn1.ndjson …
 *              nn1.log.1 and nn1.ndjson.1 are rotated files; nn1.ndjson.summary has the older events that matter
 *              events/faults.jsonl: when each fault began and ended
 *   lock       held while one command changes the lab        bashrc  of `halab shell`
 *   faults/    in-force.json: what is broken on purpose now; every process of the lab watches the directory
 *   runs/      recordings of drills, of a lab that lies outside the state home
 *   drill/     the files of a drill's cluster        .client/  configuration for the clients of a private lab
 *   .kerberos/ the keys, keytabs and ticket caches of a Kerberized lab
 */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { belowRoot } from '../../base/below-root.js';
import { LabError } from '../../base/errors.js';

/** Beside the roots of hosts. */
const NAMES = {
  plan: 'lab.json',
  owned: 'owned.json',
  scripts: 'scripts.json',
  hosts: 'hosts',
  conf: 'conf',
  homes: 'homes',
  logs: 'logs',
  pids: 'pids',
  events: 'events',
  lock: 'lock',
  shell: 'bashrc',
  faults: 'faults',
  runs: 'runs',
  drill: 'drill',
  client: '.client',
  kerberos: '.kerberos',
} as const;

const KERBEROS_NAMES = {
  keys: 'keys.json',
  config: 'krb5.conf',
  clientKeytab: 'client.key',
  /** The KDC keeps it current. */
  ticketCache: 'client.ccache',
  /** For the user's programs in the lab shell. */
  shellCache: 'shell.ccache',
  /** These two belong to halab's own clients (kerberos/token-process.ts). */
  tokenScript: 'tokens.sh',
  serviceTickets: 'service-tickets',
} as const;

const FILES: readonly string[] = [NAMES.plan, NAMES.scripts, NAMES.hosts, NAMES.lock, NAMES.shell];

/** The plain files that a lab writes at the top of its directory, apart from its record. */
export const labFiles = (dir: string): readonly string[] => FILES.map((name) => join(dir, name));
export const isFileOfLab = (name: string): boolean => name === NAMES.owned || FILES.includes(name);
export const isNameOfLab = (name: string): boolean => Object.values<string>(NAMES).includes(name);
/** The temporary names under which the lock and the JSON files are written. */
export const isScratchName = (name: string): boolean =>
  /^(lock\.\d+\.\d+(\.stale)?|(hosts|(lab|owned|scripts)\.json)(\.\d+)?\.new)$/.test(name);

export const isPathComponent = (name: string): boolean => !/^\.{0,2}$/.test(name) && !/[/\0]/.test(name);

/** A host name or role id as part of a path. names.ts refuses bad ones first; this also covers an edited lab.json. */
function component(name: string): string {
  if (isPathComponent(name)) return name;
  throw new LabError('BAD_LAB', `"${name}" cannot be a file name in a lab`, { remedy: 'Use a name without "/".' });
}

export interface StateDir {
  readonly dir: string;
  readonly labFile: string;
  readonly hostsFile: string;
  readonly eventsDir: string;
  readonly pidsDir: string;
  readonly logsDir: string;
  /** Held while one command changes the lab. */
  readonly lockFile: string;
}

/** A command asks for the same one dozens of times. */
let lastStateDir: StateDir | undefined;

export function stateDir(dir: string): StateDir {
  if (dir === lastStateDir?.dir) return lastStateDir;
  const absolute = resolve(dir);
  lastStateDir = {
    dir: absolute,
    labFile: join(absolute, NAMES.plan),
    hostsFile: join(absolute, NAMES.hosts),
    eventsDir: join(absolute, NAMES.events),
    pidsDir: join(absolute, NAMES.pids),
    logsDir: join(absolute, NAMES.logs),
    lockFile: join(absolute, NAMES.lock),
  };
  return lastStateDir;
}

/** What the lab writes for a host in place of the user's files. */
export const hostConf = (dir: string, host: string): string => join(dir, NAMES.conf, component(host));
/** Where a shell on the host finds its installations (installations.ts). */
export const hostHome = (dir: string, host: string): string => join(dir, NAMES.homes, component(host));
export const CONF_KINDS = ['hadoop', 'zookeeper'] as const;
export type ConfKind = (typeof CONF_KINDS)[number];
/** One of the two configuration directories of a host of the lab in `dir`. */
export interface ConfPlace {
  readonly dir: string;
  readonly host: string;
  readonly kind: ConfKind;
}
/** HADOOP_CONF_DIR or ZOOCFGDIR in a shell on the host (conf-copies.ts). */
export const confCopyDir = ({ dir, host, kind }: ConfPlace): string =>
  join(hostHome(dir, host), kind, kind === 'hadoop' ? 'etc/hadoop' : 'conf');
/** What the lab has copied into that directory. */
export const confRecordFile = ({ dir, host, kind }: ConfPlace): string =>
  join(hostHome(dir, host), '.conf', `${kind}.json`);
/** Present if the role has read its host's own settings (host-conf/in-use.ts). */
export const ownSettingsFile = (dir: string, host: string, id: string): string =>
  join(hostHome(dir, host), '.conf', `role-${component(id)}.json`);
/** The settings with which the host's daemon of this kind was last started (by-hand/cluster-keys.ts). */
export const startedSettingsFile = (dir: string, host: string, kind: string): string =>
  join(hostHome(dir, host), '.conf', `started-${kind}.json`);
/** The myid file that the lab last wrote for a server (first-use.ts). */
export const myIdRecordFile = (dir: string, host: string, id: string): string =>
  join(hostHome(dir, host), '.conf', `myid-${component(id)}.json`);
export const temporaryDir = (dir: string): string => join(dir, NAMES.homes, '.tmp');
export const byHandFile = (dir: string): string => join(dir, NAMES.homes, '.by-hand');
/** Whether the plan has `byHand`, for a process that knows only the lab's directory. */
export const isByHand = (dir: string | undefined): dir is string => !!dir && existsSync(byHandFile(dir));
/** Exists from when a lesson has broken the cluster until the learner has repaired it (base/symptoms.ts). */
export const unsolvedFile = (dir: string): string => join(dir, NAMES.homes, '.unsolved');
export const isUnsolved = (dir: string | undefined): boolean => !!dir && existsSync(unsolvedFile(dir));
/** The lab and the host whose own Hadoop directory this is, if that lab is built by hand. */
export function handBuiltPlaceOf(confDir: string): ConfPlace | undefined {
  const home = resolve(confDir, '../../..');
  const place = { dir: resolve(home, '../..'), host: basename(home), kind: 'hadoop' } as const;
  return isPathComponent(place.host) && confCopyDir(place) === confDir && isByHand(place.dir) ? place : undefined;
}
/** What the JVM of a role starts from (runtime/apache/prepare.ts). */
export const jvmDir = (dir: string, host: string, id: string): string =>
  join(hostHome(dir, host), 'jvm', component(id));
export const hostRoot = (dir: string, host: string): string => join(dir, component(host));
/** Where a path of the host's configuration is stored. */
export const hostPath = (dir: string, host: string, ...path: readonly string[]): string =>
  belowRoot(hostRoot(dir, host), join(...path));
export const pidFile = (dir: string, id: string): string => join(dir, NAMES.pids, `${component(id)}.pid`);
/** Holds the pid that was last copied to the role's host (process/role-pid-files.ts). */
export const pidCopiedFile = (dir: string, id: string): string => `${pidFile(dir, id)}.copied`;
/** Exists while a role has been started and has no pid file yet (process/unrecorded.ts). */
export const launchMarkFile = (dir: string, id: string): string => `${pidFile(dir, id)}.launching`;
/** What a process waits at before it begins (gate.ts). */
export const gateFile = (dir: string, id: string): string => join(dir, NAMES.pids, `${component(id)}.gate`);
/** What `docker` or `poweroff` has done to a container (container-state.ts). */
export const containerFile = (dir: string, name: string, part: 'state' | 'networks' | 'policy'): string =>
  join(dir, NAMES.pids, `${component(name)}.${part}.json`);
/** Held for a whole run of `kill-active` or a drill (process/lab-lock.ts). */
export const runLockFile = (dir: string): string => join(dir, NAMES.pids, 'run.lock');
/** What is broken on purpose (base/fault-file.ts). */
export const faultHistoryFile = (dir: string): string => join(dir, NAMES.events, 'faults.jsonl');
export const outageLogFile = (dir: string): string => join(dir, NAMES.events, 'outages.jsonl');
export const outageCacheFile = (dir: string): string => join(dir, NAMES.events, 'outages.cache');
export const faultsFile = (dir: string): string => join(dir, NAMES.faults, 'in-force.json');
/** Present if other accounts may connect to the lab's ports (other-users.ts). */
export const otherUsersFile = (dir: string): string => join(dir, NAMES.pids, '.allow-other-users');
/** The lab and the role that a pid file belongs to; undefined for a pid file outside a lab. */
export function roleOfPidFile(path: string): { readonly dir: string; readonly id: string } | undefined {
  const role = { dir: dirname(dirname(path)), id: basename(path, '.pid') };
  return basename(dirname(path)) === NAMES.pids && existsSync(stateDir(role.dir).eventsDir) ? role : undefined;
}
export const ownedFile = (dir: string): string => join(dir, NAMES.owned);
/** Recordings of a lab outside the state home. */
export const ownRunsDir = (dir: string): string => join(dir, NAMES.runs);
/** The decision about the user's scripts (script-choice.ts). */
export const scriptsFile = (dir: string): string => join(dir, NAMES.scripts);
/** The configuration and commands for clients outside the lab (api/client-environment.ts). */
export const clientDir = (dir: string): string => join(dir, NAMES.client);
/** The files of a Kerberized lab's realm. */
export function kerberosFiles(dir: string): Readonly<Record<keyof typeof KERBEROS_NAMES | 'dir', string>> {
  const realm = join(dir, NAMES.kerberos);
  const paths = Object.entries(KERBEROS_NAMES).map(([key, name]) => [key, join(realm, name)]);
  return { dir: realm, ...Object.fromEntries(paths) };
}
/** The KDC's keytab is its database. */
export const keytabFile = (dir: string, id: string): string => join(dir, NAMES.kerberos, `${component(id)}.keytab`);
/** For a process that knows only the lab's directory. */
export const isKerberized = (dir: string | undefined): dir is string => !!dir && existsSync(kerberosFiles(dir).keys);
/** The files of a drill's cluster. */
export const drillDir = (dir: string): string => join(dir, NAMES.drill);
/** In `drillDir`: the path of the topology that its files were written from. */
export const ORIGIN_FILE = '.origin';
/** In `jvmDir`: the settings with which the daemon was last launched (logs/events/translator.ts). */
export const LAUNCH_SETTINGS = 'launch-settings.json';
export const shellFile = (dir: string): string => join(dir, NAMES.shell);
export const logFile = (dir: string, id: string): string => join(dir, NAMES.logs, `${component(id)}.log`);
/** The output of the last of Apache's tools that formatted or bootstrapped for a role. */
export const setupLogFile = (dir: string, id: string): string => logFile(dir, `${id}.setup`);
/** The summary (host/live/summary.ts) of the log of one of Apache's daemons. */
export const logSummaryFile = (dir: string, id: string): string =>
  join(dir, NAMES.events, `${component(id)}.log.summary`);
export const eventsFile = (dir: string, id: string): string => join(dir, NAMES.events, `${component(id)}.ndjson`);

/** `$XDG_STATE_HOME/halab`, by default `~/.local/state/halab`: one directory a lab. */
export function stateHome(env: NodeJS.ProcessEnv = process.env): string {
  const base = env['XDG_STATE_HOME'];
  return join(
    base !== undefined && base.startsWith('/') ? base : join(env['HOME'] || homedir(), '.local', 'state'),
    'halab',
  );
}

/** `$XDG_CACHE_HOME/halab`, by default `~/.cache/halab`. */
export function cacheHome({ XDG_CACHE_HOME: base = '', HOME }: NodeJS.ProcessEnv): string {
  return join(base.startsWith('/') ? base : join(HOME || homedir(), '.cache'), 'halab');
}

/**
 * Where runs of drills are recorded: beside the labs of the state home, so that they outlive their lab; below a lab
 * that has a directory of its own elsewhere.
 */
export function runsDir(place: Pick<LabPlace, 'dir'>, env: NodeJS.ProcessEnv = process.env): string {
  const home = stateHome(env);
  return join(dirname(place.dir) === home ? home : place.dir, NAMES.runs);
}

export interface LabPlace {
  readonly dir: string;
  /** Undefined where only a directory was named. */
  readonly name: string | undefined;
  /** Default: this process's. */
  readonly env?: NodeJS.ProcessEnv | undefined;
}

/** Which lab is meant: `--dir`, else `--name`, else the shell's own (HALAB_DIR), else the one called `book`. */
export function placeOf(
  options: { dir?: string | undefined; name?: string | undefined },
  env: NodeJS.ProcessEnv = process.env,
): LabPlace {
  if (options.name !== undefined && !/^[A-Za-z0-9][A-Za-z0-9_.-]{0,62}$/.test(options.name)) {
    throw new LabError('USAGE', `"${options.name}" is not a valid lab name`, {
      remedy: 'use letters, digits, ., _ and -',
    });
  }
  if (options.name === NAMES.runs)
    throw new LabError('USAGE', `"${NAMES.runs}" is not a valid lab name: it is reserved for recordings`, {
      remedy: 'Choose another name.',
    });
  if (options.dir !== undefined) return { dir: resolve(options.dir), name: options.name };
  if (options.name !== undefined) return { dir: join(stateHome(env), options.name), name: options.name };
  if (env['HALAB_DIR'] !== undefined && env['HALAB_DIR'] !== '') return { dir: env['HALAB_DIR'], name: undefined };
  return { dir: join(stateHome(env), 'book'), name: undefined };
}
