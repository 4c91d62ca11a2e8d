/**
 * The directory at the front of a lab shell's PATH. Each system program has a link there to lab/host-program.bash,
 * which applies the host's rule for paths, and the commands that find processes have links to the lab's substitutes.
 */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { basename, delimiter, join } from 'node:path';
import { crc32OfText } from '../../base/crc32.js';
import { orElse } from '../../base/or-else.js';
import { packageRoot } from '../../config/package-root.js';
import { diskError } from '../../host/live/errors.js';
import type { Lab } from '../plan/plan.js';
import { hostHome } from '../state/state-dir.js';

export const hostScriptsDir = join(packageRoot, 'lab');

/** They return or signal processes. src/tools/hosts/processes implements them. */
export const PROCESS_COMMANDS = ['fuser', 'killall', 'lsof', 'netstat', 'pgrep', 'pidof', 'pkill', 'ps', 'ss'] as const;
export type ProcessCommand = (typeof PROCESS_COMMANDS)[number];

/** These get a link wherever they are installed. */
const WRAPPED = ['rsync', 'scp'];
const ENGINES = ['docker', 'docker-compose', 'nerdctl', 'podman', 'podman-compose'];
const REMOTE_CLIENTS = ['autossh', 'kubectl', 'rsh', 'sftp', 'slogin', 'ssh-keyscan', 'systemd-run'];
/** They act on a host's roles. lab/host/machine.bash also lists them. */
export const SERVICE_COMMANDS = ['halt', 'poweroff', 'reboot', 'service', 'shutdown', 'supervisorctl', 'systemctl'];
const SUBSTITUTED = [
  ...PROCESS_COMMANDS,
  ...ENGINES,
  ...REMOTE_CLIENTS,
  ...SERVICE_COMMANDS,
  'getent',
  'ping',
  'runuser',
  'ssh',
  'su',
  'sudo',
];

/** They can leave the lab (tools/hosts/lab-exit.ts). Others, such as pdsh, git and Ansible, call ssh from the PATH. */
export const EXIT_COMMANDS: readonly string[] = ['ssh', ...WRAPPED, ...ENGINES, ...REMOTE_CLIENTS];

/**
 * Tools that control power, virtual machines or clouds. They have no counterpart in a lab, so every use leaves it.
 * These always get a link, because a script may add their directory to the PATH.
 */
const INFRASTRUCTURE_TOOLS = [
  ...'fence_ipmilan ilorest ipmipower ipmitool pcs powerman racadm redfishtool snmpset stonith_admin'.split(' '),
  ...'govc incus lxc qm vagrant VBoxManage virsh'.split(' '),
  ...'aliyun aws az doctl gcloud hcloud ibmcloud oci openstack tccli'.split(' '),
  ...'helm oc pulumi terraform tofu'.split(' '),
];
/** These get a link if they are in the PATH. */
const INFRASTRUCTURE_PATTERN = new RegExp(
  `^(${[
    '(fence_|ipmi|bmc-|redfish|vmware-|virt-)[\\w.-]*',
    'amttool|conman|crm|etherwake|hponcfg|idracadm7?|rpower|stonith|upscmd|wakeonlan|wsman',
    'esxcli|multipass|pct|pvesh|vboxmanage|vim-cmd|vmrun|xe|xl',
    'eksctl|gsutil|kops|linode-cli|nova|scw|vultr-cli',
  ].join('|')})$`,
);

export const isInfrastructureTool = (name: string): boolean =>
  INFRASTRUCTURE_TOOLS.includes(name) || INFRASTRUCTURE_PATTERN.test(name);

const SYSTEM_DIRECTORIES = ['/bin', '/usr/bin', '/sbin', '/usr/sbin'];

/** They run a command with the PATH that they get. */
const LAUNCHERS = 'chrt env flock ionice make nice nohup setsid stdbuf taskset time timeout xargs'.split(' ');

/** The other system programs that no PATH may replace. */
const GUARDED = [
  // They can delete or overwrite storage.
  ...'chmod chown cp dd find install ln mv patch rm rmdir sed shred tee truncate unlink'.split(' '),
  ...'bzip2 cpio gunzip gzip pax tar unzip xz zip'.split(' '),
  // They can change the machine (lab/host/machine.bash).
  ...['date', 'ifconfig', 'ip', 'route', 'sysctl'],
  // They run commands, ssh among them. A script may also run what `which` prints.
  ...['ansible', 'ansible-playbook', 'git', 'pdsh', 'sh', 'which'],
];

export const YARN_COMMANDS = ['mapred', 'mr-jobhistory-daemon.sh', 'yarn', 'yarn-daemon.sh', 'yarn-daemons.sh'];

/** The arguments of these are not their files, and may be paths in HDFS or ZooKeeper. */
const NOT_WRAPPED = [
  // They run a command, which has its own link.
  new RegExp(`^(${LAUNCHERS.join('|')}|screen|script|strace|tmux|watch)$`),
  // They run code.
  /^((ba|c|da|fi|k|tc|z)sh|go|java.*|mvn|node.*|np[mx]|perl.*|pip.*|py.*|ruby.*)$/,
  // They treat a path as text.
  /^(basename|dirname|echo|expr|false|printf|pwd|true)$/,
];

/** lab/host-program.bash recognizes the directory by its prefix, and lab/host/watch.bash by its last character. */
const [PREFIX, SUFFIX] = ['.commands-', '+'];
/** A bash adds it to its PATH when it needs to, because these links slow every launch. */
const LAUNCHERS_DIRECTORY = `${PREFIX}launchers${SUFFIX}`;

export const isSystemLinksDir = (directory: string): boolean => basename(directory).startsWith(PREFIX);

/** The targets are relative to `hostScriptsDir`. */
type Links = readonly (readonly [name: string, target: string])[];

const namesIn = (directory: string): readonly string[] => orElse(() => readdirSync(directory), []);
const wrapped = (names: readonly string[]): Links => names.map((name) => [name, 'host-program.bash']);

/** Bash runs no other program of these names, whatever the PATH is. */
function guardedLinks(installed: ReadonlySet<string>): Links {
  const isInstalled = (name: string): boolean => installed.has(name);
  const tools = new Set([...INFRASTRUCTURE_TOOLS, ...installed.values().filter(isInfrastructureTool)]);
  const own = (directory: string, names: readonly string[]): Links =>
    names.map((name) => [name, `${directory}/${name}`]);
  const commands = namesIn(join(hostScriptsDir, 'bin')).filter((name) => name !== 'package.json');
  return [
    ...wrapped([...GUARDED.filter(isInstalled), ...WRAPPED]),
    ...['wget'].filter(isInstalled).map((name) => [name, 'hosts-bin/lab-wget'] as const),
    ...own('hosts-bin', SUBSTITUTED),
    ...[...tools].map((name) => [name, 'hosts-bin/sftp'] as const),
    ...own('bin', commands),
    ...YARN_COMMANDS.map((name) => [name, 'hosts-bin/yarn'] as const),
  ];
}

function systemLinks(directories: readonly string[]): Links {
  const own = new Set(['bin', 'hosts-bin'].flatMap((name) => namesIn(join(hostScriptsDir, name))));
  const isWrapped = (name: string): boolean => !own.has(name) && !NOT_WRAPPED.some((pattern) => pattern.test(name));
  return wrapped(directories.flatMap(namesIn).filter(isWrapped));
}

/** Creates the directory unless the lab has one for this installation and these programs, and returns its path. */
export function systemLinksDir(lab: Lab, path = ''): string {
  const entries = [...new Set(path.split(delimiter))].filter((entry) => !isSystemLinksDir(entry));
  const directories = SYSTEM_DIRECTORIES.filter((directory) => entries.includes(directory));
  const versions = [...directories, join(hostScriptsDir, 'hosts-bin')].map((directory) => [
    directory,
    statSync(directory, { throwIfNoEntry: false })?.mtimeMs,
  ]);
  const installed = new Set(entries.flatMap((directory) => namesIn(directory || '.')));
  const [guarded, launchers] = [guardedLinks(installed), wrapped(LAUNCHERS.filter((name) => installed.has(name)))];
  const home = hostHome(lab.dir, lab.plan.hosts[0]?.name ?? '');
  const checksum = crc32OfText([versions, guarded, launchers, NOT_WRAPPED].join());
  const commands = join(home, PREFIX + checksum.toString(16).padStart(8, '0') + SUFFIX);
  if (existsSync(commands)) return commands;
  let draft: string | undefined;
  try {
    mkdirSync(home, { recursive: true });
    draft = mkdtempSync(`${commands}.`);
    for (const [name, target] of new Map([...systemLinks(directories), ...guarded]))
      symlinkSync(`${hostScriptsDir}/${target}`, `${draft}/${name}`);
    mkdirSync(join(draft, LAUNCHERS_DIRECTORY));
    for (const [name, target] of launchers)
      symlinkSync(`${hostScriptsDir}/${target}`, join(draft, LAUNCHERS_DIRECTORY, name));
    const lines = [guarded, launchers].map((links) => `${links.map(([name]) => `/${name}:`).join('')}\n`);
    writeFileSync(join(draft, '.guarded'), lines.join(''));
    renameSync(draft, commands);
  } catch (error) {
    if (draft !== undefined) rmSync(draft, { recursive: true, force: true });
    // Another shell may have been faster.
    if (!existsSync(commands)) throw diskError(error, commands);
  }
  return commands;
}

/** The variables with which a lab's bash prefers these directories to the lab's programs. It links them in `parent`. */
export function preferredDirectories(parent: string, directories: readonly string[], path = ''): NodeJS.ProcessEnv {
  const links = directories.map((directory, at) => {
    const link = join(parent, `${at}${SUFFIX}`);
    rmSync(link, { force: true });
    symlinkSync(directory, link);
    return link + delimiter;
  });
  return { HALAB_FIRST: links.join(''), PATH: links.join('') + path };
}
