/**
 * What a role's process is told through its environment, and what a shell on a lab's host sees. One place writes it,
 * one place (tools/shared/role-context.ts) reads it; outside a lab none of it is set and everything is the machine's
 * own.
 */
import { basename, delimiter, dirname, join } from 'node:path';
import { shellWord } from '../../base/shell-word.js';
import { clientReleaseOf } from '../plan/client-release.js';
import { citingOriginals } from '../plan/copy-places.js';
import { installationsOn } from './installations.js';
import type { Lab } from '../plan/plan.js';
import { hostSetup, packageRoot } from '../../config/package-root.js';
import { envOf, hostOf, type PlannedRole } from '../plan/plan.js';
import { kerberosEnvironment } from '../plan/kerberos.js';
import { noProxyVariables } from '../plan/no-proxy.js';
import { hostsCommandsDir, machinePath, pathBetweenHosts } from '../sandbox/ssh-path.js';
import { EXIT_COMMANDS, hostScriptsDir, systemLinksDir } from '../sandbox/system-links.js';
import {
  CONF_KINDS,
  confCopyDir,
  eventsFile,
  faultsFile,
  hostConf,
  hostHome,
  hostPath,
  hostRoot,
  kerberosFiles,
  stateDir,
  stateHome,
  type ConfKind,
  type ConfPlace,
} from '../state/state-dir.js';
import { userName } from '../plan/surroundings.js';
import { refreshCopies, type Followed } from '../state/conf-copies.js';

/**
 * Added to a host's environment, it makes a client command an outside client: it uses that host's files, but its
 * connections do not come from there.
 */
export const OUTSIDE_MARK = { HALAB_OUTSIDE: '1' } as const;

/** A drill's step that runs on no host. Its `ps -p` also finds the user's own programs. */
export const CLIENT_STEP_MARK = { HALAB_CLIENT_STEP: '1' } as const;

/** For everything that runs on a host of a lab. */
export function hostEnvironment(lab: Lab, hostName: string): Record<string, string> {
  const host = hostOf(lab.plan, hostName);
  const zooFile = zooFileOf(lab, hostName);
  return {
    HALAB_DIR: lab.dir,
    HALAB_HOST: host.name,
    // A fence script of an outside haadmin can start processes.
    HALAB_OUTSIDE: '',
    // Only the lab's ssh sets it, and a daemon that ssh starts does not keep it.
    HALAB_REMOTE: '',
    HALAB_ADDRESS: host.address,
    HALAB_ROOT: hostRoot(lab.dir, host.name),
    HALAB_HOSTS: stateDir(lab.dir).hostsFile,
    HALAB_FAULTS: faultsFile(lab.dir),
    HALAB_PROFILE: lab.plan.profile,
    HALAB_CLIENT_RELEASE: clientReleaseOf(lab.plan) ?? '',
    HADOOP_CONF_DIR: hadoopDirOf(lab, hostName),
    ZOOCFGDIR: dirname(zooFile),
    ZOOCFG: basename(zooFile),
  };
}

/** For a role's process. */
export function roleEnvironment(lab: Lab, role: PlannedRole): Record<string, string> {
  return {
    ...hostEnvironment(lab, role.host),
    HALAB_ID: role.id,
    HALAB_CONTAINER: '',
    HALAB_CLIENT_RELEASE: '',
    HALAB_EVENTS: eventsFile(lab.dir, role.id),
    // Its host may have a NameNode of each nameservice.
    ...(role.nameNodeId === undefined || role.nameservices === undefined ? {} : { HALAB_NS: role.nameservices[0]! }),
    ...(role.settings === undefined ? {} : { HALAB_SETTINGS: JSON.stringify(role.settings) }),
    ...(role.count === undefined ? {} : { HALAB_DATANODES: String(role.count) }),
    ...(role.kind === 'zkfc' ? commandsOn(lab, role.host, envOf(lab)) : {}),
  };
}

/** What a line finds there, typed into a shell or run to fence. */
function commandsOn(lab: Lab, hostName: string, env: NodeJS.ProcessEnv, isInside = true): Record<string, string> {
  return {
    ...installationsOn(lab, hostName, commandsDir, isInside),
    PATH: [...new Set([commandsDir, ...pathBetweenHosts(env).split(delimiter)])].join(delimiter),
    HOSTNAME: hostName,
    ...noProxyVariables(lab.plan, env),
  };
}

/**
 * For a shell on a host of the lab, and for its commands: what Hadoop's scripts and ours look at.
 * `isInside`: it was entered with ssh or `docker exec`, so its localhost does not have the published ports.
 */
export function shellEnvironment(lab: Lab, hostName: string, isInside = false): NodeJS.ProcessEnv {
  // In POSIX mode, bash would read no BASH_ENV.
  const { HALAB_ID: _id, HALAB_EVENTS: _events, POSIXLY_CORRECT: _posix, ...rest } = envOf(lab);
  const { config, clientKeytab: keytab, shellCache: ticketCache } = kerberosFiles(lab.dir);
  const { HALAB_REMOTE: remote, ...onHost } = hostEnvironment(lab, hostName);
  const { PATH = '', ...commands } = commandsOn(lab, hostName, rest, isInside);
  const links = systemLinksDir(lab, PATH);
  const home = hostHome(lab.dir, hostOf(lab.plan, hostName).name);
  const startPath = rest['HALAB_START_PATH'] || machinePath(rest).join(delimiter);
  refreshConfiguration(lab, hostName);
  const own = {
    ...onHost,
    ...commands,
    HADOOP_CONF_DIR: confCopyDir(confPlace(lab, hostName, 'hadoop')),
    ZOOCFGDIR: confCopyDir(confPlace(lab, hostName, 'zookeeper')),
    HADOOP_LOG_DIR: join(home, 'hadoop', 'logs'),
    ZOO_LOG_DIR: join(home, 'zookeeper', 'logs'),
    PATH: PATH.split(delimiter).toSpliced(1, 0, links).join(delimiter),
    HALAB_COMMANDS: links,
    HALAB_SCRIPTS: hostScriptsDir,
    HALAB_NODE: process.execPath,
    HALAB_EXIT_COMMANDS: EXIT_COMMANDS.join(' '),
    ...(lab.plan.kerberos && kerberosEnvironment({ config, keytab, ticketCache }, rest)),
    ...blankEnvironment(lab, hostName),
  };
  return {
    ...rest,
    HALAB_REMOTE: remote,
    HALAB_BLANK: '',
    HOME: rest['HOME'] ?? hostRoot(lab.dir, hostName),
    ...own,
    HALAB_CLIENT_STEP: '',
    HALAB_FIRST: '',
    HALAB_START_PATH: startPath,
    HALAB_SHELL_SINCE: String(Date.now()),
    HALAB_RESTORE: restoreCommand(own, startPath),
    BASH_ENV: hostSetup,
    // A first bash whose input is a socket, as a program's child has, takes itself for ssh's and reads no BASH_ENV.
    SHLVL: String(Number(rest['SHLVL']) || 1),
    HALAB_PROMPT: `${userName(envOf(lab))}@${hostName}`,
  };
}

/** A blank host has a disk of its own: every change is the host's, as it is over ssh, and so is the home directory. */
function blankEnvironment(lab: Lab, hostName: string): Record<string, string> {
  const home = lab.plan.byHand?.home;
  if (home === undefined) return {};
  const { name } = hostOf(lab.plan, hostName);
  const XDG_STATE_HOME = dirname(stateHome(envOf(lab)));
  return { HALAB_BLANK: '1', HALAB_REMOTE: name, HOME: hostPath(lab.dir, name, home), XDG_STATE_HOME };
}

/** The command that lab/host/profiles.bash runs after a profile. The PATH has a rule of its own. */
function restoreCommand({ PATH: _path, ...variables }: Record<string, string>, startPath: string): string {
  // Without the quotes, these would look like variables of their own in the output of `ps e`.
  const assignments = Object.entries(variables).map(([name, value]) => `"${name}"=${shellWord(value)}`);
  // What a profile adds to the PATH is part of the machine, and not a script's own wrapper.
  return `export ${assignments.join(' ')} "HALAB_START_PATH"=${shellWord(startPath)}:"\${PATH-}"`;
}

/**
 * The user's own files. Written when the lab was made: where hosts share an address, files with shifted ports; where
 * there are several copies, what they say together.
 */
export function hadoopDirOf(lab: Lab, hostName: string): string {
  const { name, portShift } = hostOf(lab.plan, hostName);
  if (lab.plan.byHand) return confCopyDir(confPlace(lab, name, 'hadoop'));
  return portShift === 0 && lab.plan.hasCopies !== true ? lab.plan.hadoopDir : hostConf(lab.dir, name);
}

/** `sid`: whose, where the host has several servers; else that of the first. */
export function zooFileOf(lab: Lab, hostName: string, sid?: number): string {
  const { name, portShift, zooFile, roles } = hostOf(lab.plan, hostName);
  if (lab.plan.byHand) return join(confCopyDir(confPlace(lab, name, 'zookeeper')), 'zoo.cfg');
  const servers = roles.filter(({ kind }) => kind === 'zookeeper');
  const server = servers.find((role) => role.sid === sid) ?? servers[0];
  const users = server?.zooFile ?? zooFile;
  if (portShift === 0 && users !== undefined) return users;
  return join(hostConf(lab.dir, name), servers.length > 1 ? `zoo${server!.sid}.cfg` : 'zoo.cfg');
}

export function confPlace({ dir, plan }: Lab, hostName: string, kind: ConfKind): ConfPlace {
  return { dir, host: hostOf(plan, hostName).name, kind };
}

/** The originals of the files in one of a host's configuration directories. */
export function followedOn(lab: Lab, hostName: string, kind: ConfKind): Followed {
  const [zooFile, dir] = [zooFileOf(lab, hostName), hadoopDirOf(lab, hostName)];
  if (kind === 'zookeeper') return { dirs: [dirname(zooFile)], names: [basename(zooFile)] };
  // The directories that the lab writes have only a part of the user's files.
  const { source, hadoopDir } = lab.plan;
  const others = new Set([hadoopDir, citingOriginals(source)(hadoopDir)].filter((each) => each !== dir));
  return { dirs: [dir, ...others], names: [] };
}

/** Creates or updates the copies in both of a host's configuration directories. */
export function refreshConfiguration(lab: Lab, hostName: string): void {
  if (lab.plan.byHand) return;
  for (const kind of CONF_KINDS) refreshCopies(confPlace(lab, hostName, kind), followedOn(lab, hostName, kind));
}

export { hostsCommandsDir, pathBetweenHosts };

/** lab/bin: the commands by the names their users know. */
export const commandsDir = join(packageRoot, 'lab', 'bin');
