/**
 * The directory at the front of a lab shell's PATH. Each system program has a link there to lab/host-program.bash,
 * which applies the host's rule for paths, and the commands that find processes have links to the lab's substitutes.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { basename, delimiter, join } from 'node:path';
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
/** They act on a host's roles. lab/host/machine.bash has the same list. */
export const SERVICE_COMMANDS = ['halt', 'poweroff', 'reboot', 'service', 'shutdown', 'supervisorctl', 'systemctl'];
const SUBSTITUTED = [
  ...PROCESS_COMMANDS,
  ...ENGINES,
  ...REMOTE_CLIENTS,
  ...SERVICE_COMMANDS,
  'ping',
  'runuser',
  'su',
  'sudo',
  'wget',
];

/** They can leave the lab (tools/hosts/lab-exit.ts). Others, such as pdsh, git and Ansible, call ssh from the PATH. */
export const EXIT_COMMANDS: readonly string[] = ['ssh', ...WRAPPED, ...ENGINES, ...REMOTE_CLIENTS];

const SYSTEM_DIRECTORIES = ['/bin', '/usr/bin', '/sbin', '/usr/sbin'];

/** The arguments of these are not their files, and may be paths in HDFS or ZooKeeper. */
const NOT_WRAPPED = [
  // They run a command, which has its own link.
  /^(chrt|env|flock|ionice|make|nice|nohup|screen|script|setsid|stdbuf|strace|taskset|time|timeout|tmux|watch|xargs)$/,
  // They run code.
  /^((ba|c|da|fi|k|tc|z)sh|go|java.*|mvn|node.*|np[mx]|perl.*|pip.*|py.*|ruby.*)$/,
  // They treat a path as text.
  /^(basename|dirname|echo|expr|false|printf|pwd|true)$/,
];

/** lab/host-program.bash also recognizes the directory by this. */
const PREFIX = '.commands-';

export const isSystemLinksDir = (directory: string): boolean => basename(directory).startsWith(PREFIX);

function linksFor(directories: readonly string[]): ReadonlyMap<string, string> {
  const namesIn = (directory: string): readonly string[] => orElse(() => readdirSync(directory), []);
  const own = new Set(['bin', 'hosts-bin'].flatMap((name) => namesIn(join(hostScriptsDir, name))));
  const programs = directories
    .flatMap(namesIn)
    .filter((name) => !own.has(name) && !NOT_WRAPPED.some((pattern) => pattern.test(name)));
  return new Map([
    ...[...programs, ...WRAPPED].map((name) => [name, join(hostScriptsDir, 'host-program.bash')] as const),
    ...SUBSTITUTED.map((name) => [name, join(hostScriptsDir, 'hosts-bin', name)] as const),
  ]);
}

/** Creates the directory unless the lab has one for this installation and these programs, and returns its path. */
export function systemLinksDir(lab: Lab, path = ''): string {
  const directories = SYSTEM_DIRECTORIES.filter((directory) => path.split(delimiter).includes(directory));
  const versions = [...directories, join(hostScriptsDir, 'hosts-bin')].map((directory) => [
    directory,
    statSync(directory, { throwIfNoEntry: false })?.mtimeMs,
  ]);
  const home = hostHome(lab.dir, lab.plan.hosts[0]?.name ?? '');
  const digest = createHash('sha256').update([versions, WRAPPED, SUBSTITUTED, NOT_WRAPPED].join()).digest('hex');
  const commands = join(home, PREFIX + digest.slice(0, 8));
  if (existsSync(commands)) return commands;
  let draft: string | undefined;
  try {
    mkdirSync(home, { recursive: true });
    draft = mkdtempSync(`${commands}.`);
    for (const [name, target] of linksFor(directories)) symlinkSync(target, join(draft, name));
    renameSync(draft, commands);
  } catch (error) {
    if (draft !== undefined) rmSync(draft, { recursive: true, force: true });
    // Another shell may have been faster.
    if (!existsSync(commands)) throw diskError(error, commands);
  }
  return commands;
}
