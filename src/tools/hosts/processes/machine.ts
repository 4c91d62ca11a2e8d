/** The machine's own process table and programs, behind the lab's substitutes. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { LabError } from '../../../base/errors.js';
import { orElse } from '../../../base/or-else.js';
import { inspect } from '../../../cluster/process/inspector.js';
import { machinePs } from '../../../cluster/process/processes.js';
import { machinePath } from '../../../cluster/sandbox/ssh-path.js';
import { procStat } from '../../../host/live/proc-stat.js';

export interface MachineProcess {
  readonly pid: number;
  readonly ppid: number;
  readonly uid: number;
  /** Greater for a process that started later. */
  readonly started: number;
  /** The name of the executable. */
  readonly name: string;
  readonly command: string;
}

export const programOf = (command: string): string => basename(command.replace(/ .*/s, ''));

let table: readonly MachineProcess[] | undefined;

/** The processes that `processFacts` counts as alive. It is read once, so that one command sees one state. */
export function machineProcesses(): readonly MachineProcess[] {
  table ??= process.platform === 'linux' ? readdirSync('/proc').flatMap(fromProc) : fromPs();
  return table;
}

function fromProc(pid: string): readonly MachineProcess[] {
  const stat = /^\d+$/.test(pid) ? procStat(Number(pid)) : undefined;
  if (stat === undefined || stat.over) return [];
  return orElse(() => {
    const command = readFileSync(`/proc/${pid}/cmdline`, 'utf8')
      .replace(/\0$/, '')
      .replace(/[\0\n]/g, ' ');
    const { uid } = statSync(`/proc/${pid}`);
    return [{ pid: Number(pid), ppid: stat.ppid, uid, started: Number(stat.startTicks), name: stat.name, command }];
  }, []);
}

function fromPs(): readonly MachineProcess[] {
  const columns = ['pid', 'ppid', 'uid', 'stat', 'lstart', 'command'].flatMap((name) => ['-o', `${name}=`]);
  const stdout = machinePs(['-Aww', ...columns]);
  return [...stdout.matchAll(/^ *(\d+) +(\d+) +(-?\d+) +[^Z ]\S* +(\w+ \w+ +\d+ \S+ \d+) +(.*)$/gm)]
    .map(([, pid, ppid, uid, start = '', command = '']) => ({
      pid: Number(pid),
      ppid: Number(ppid),
      uid: Number(uid),
      started: Date.parse(start),
      name: programOf(command),
      command,
    }))
    .filter(({ ppid, name }) => ppid !== process.pid || name !== 'ps');
}

export interface MachineOutput {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs the machine's program of this name. Throws LabError `SHELL_FAILED` if there is none. */
export function runMachineProgram(name: string, args: readonly string[]): MachineOutput {
  const file = [...machinePath(process.env), '/bin', '/usr/bin', '/usr/sbin']
    .map((directory) => join(directory, name))
    .find((path) => existsSync(path) && !existsSync(join(path, '..', '..', 'host.bash')));
  if (file === undefined)
    throw new LabError('SHELL_FAILED', `this machine has no ${name}`, { remedy: 'Install it, or use pgrep or jps.' });
  const inspected = name === 'ps' ? undefined : inspect(file, args);
  if (inspected !== undefined) return inspected;
  const { status, stdout, stderr } = spawnSync(file, args, { encoding: 'utf8', argv0: name, maxBuffer: 2 ** 28 });
  return { status: status ?? 1, stdout, stderr };
}
