/**
 * The rule for processes on a lab host. A host has its roles, and every process that has inherited the host's name in
 * its environment. A process that has cleared its environment is on its parent's host.
 */
import type { Here } from '../../../cluster/here.js';
import { readPidFile } from '../../../cluster/process/pid-file.js';
import { labEnvironments, type LabVariables } from '../../../cluster/process/process-environment.js';
import { isOfLab } from '../../../cluster/process/strays.js';
import { pidFile } from '../../../cluster/state/state-dir.js';
import { daemonCommandLine } from './daemon-names.js';
import { machineProcesses, programOf, type MachineProcess } from './machine.js';

export interface HostProcess extends MachineProcess {
  /** A role has the name and the command line of Apache's daemon, whichever runtime runs it. */
  readonly isRole: boolean;
}

/** How the lab's substitutes, such as ssh and ps itself, are started. */
const SUBSTITUTE = /^\S*node \S.*?\/run\.[cm]js lab-(?:docker |ps |scp |service |(?=ssh ))/;

function asTyped(process: MachineProcess): HostProcess {
  const command = process.command.replace(SUBSTITUTE, '');
  const name = command === process.command ? process.name : programOf(command);
  return { ...process, name, command, isRole: false };
}

/** In ascending order of pids. `env` is the caller's environment. */
export function hostProcesses({ lab, host }: Here, env: NodeJS.ProcessEnv): readonly HostProcess[] {
  const roles = new Map(
    host.roles.flatMap((role) => {
      const found = readPidFile(pidFile(lab.dir, role.id));
      return found.kind === 'alive' ? [[found.pid, role.kind] as const] : [];
    }),
  );
  const all = new Map(machineProcesses().map((each) => [each.pid, each]));
  // A kernel thread has no command.
  const own = machineProcesses().filter(({ uid, command }) => uid === process.getuid?.() && command !== '');
  const environments = labEnvironments(own.map(({ pid }) => pid));
  const namesHost = (variables: LabVariables): boolean =>
    isOfLab(variables, lab.dir) &&
    variables.HALAB_HOST === host.name &&
    variables.HALAB_POWERED_OFF === undefined &&
    // An outside client only borrows the host's files.
    (!variables.HALAB_OUTSIDE || !!env.HALAB_OUTSIDE);
  const isOnHost = (each: MachineProcess | undefined): boolean => {
    if (each === undefined) return false;
    const variables = environments.get(each.pid);
    return variables === undefined ? each.ppid !== each.pid && isOnHost(all.get(each.ppid)) : namesHost(variables);
  };
  return [...all.values()]
    .sort((a, b) => a.pid - b.pid)
    .flatMap((each): HostProcess[] => {
      const kind = roles.get(each.pid);
      // A daemon is a child of init on a real host, although the process that started the lab may still be its parent.
      const ppid = isOnHost(all.get(each.ppid)) ? each.ppid : 1;
      if (kind !== undefined) return [{ ...each, ppid, name: 'java', command: daemonCommandLine(kind), isRole: true }];
      return isOnHost(each) ? [asTyped(each)] : [];
    });
}

/**
 * Without the process `pid`, its ancestors and their subshells. The lab's ssh and shell have the caller's command among
 * their arguments, so they would match its pattern. macOS's pgrep also omits its ancestors.
 */
export function withoutCallers(processes: readonly HostProcess[], pid: number): readonly HostProcess[] {
  const all = new Map(machineProcesses().map((each) => [each.pid, each]));
  const callers = new Map<number, string>();
  for (let at = all.get(pid); at !== undefined && !callers.has(at.pid); at = all.get(at.ppid))
    callers.set(at.pid, at.command);
  const isCaller = ({ pid, ppid, command }: HostProcess): boolean => callers.has(pid) || callers.get(ppid) === command;
  // A fence script may look for the ZKFC that runs it.
  return processes.filter((each) => each.isRole || !isCaller(each));
}
