/**
 * fuser, lsof, netstat and ss for a lab host. The machine's own program answers, without the processes of other hosts,
 * which listen on the same ports.
 */
import type { Here } from '../../../cluster/here.js';
import { portsByName } from '../../../cluster/plan/shared-address.js';
import { notice, writeErr, writeOut } from '../../shared/terminal.js';
import type { HostProcess } from './host-processes.js';
import { runMachineProgram } from './machine.js';
import { readStrictOptions, signalAll, takeSignal } from './selection.js';

type Command = (args: readonly string[], processes: readonly HostProcess[]) => number;

/** `9000/tcp`, `:9000`, `-iTCP:9000`, `tcp@m1:9000`, and the operand of `fuser -n tcp`. */
const PORT = /(?<=:)\d+\b|^\d+(?=\/tcp$)/g;

/** Where hosts share an address, replaces the host's configured ports with those on which its roles listen. */
export function withActualPorts(args: readonly string[], { lab, host }: Here): readonly string[] {
  if (host.portShift === 0) return args;
  const ports = portsByName(lab.dir, host);
  const actual = (port: string): string => String(ports.get(Number(port)) ?? port);
  const hasBarePorts = args.some((word) => /^(-\w*n|--namespace=)?tcp$/.test(word));
  return args.map((word) => (hasBarePorts && /^\d+$/.test(word) ? actual(word) : word.replace(PORT, actual)));
}

/** The fuser of macOS knows no ports. Neither program signals anything here, and both print only pids. */
function usersOf(operand: string, space: string | undefined): readonly string[] {
  const [, port, protocol = space] = /^(\d+)(?:\/(tcp|udp))?$/.exec(operand) ?? [];
  const ofPort = [`-i${protocol}:${port}`, ...(protocol === 'tcp' ? ['-sTCP:LISTEN'] : [])];
  const { stdout } =
    process.platform === 'linux'
      ? runMachineProgram('fuser', [...(space === undefined ? [] : ['-n', space]), operand])
      : runMachineProgram('lsof', ['-nPt', ...(port && protocol ? ofPort : ['--', operand])]);
  return stdout.match(/\d+/g) ?? [];
}

export const fuser: Command = (args, processes) => {
  const { signal = 'KILL', rest } = takeSignal(args);
  const { values, operands } = readStrictOptions(rest, 'kill,k namespace,n= silent,s user,u verbose,v ipv4,4');
  let status = 1;
  for (const operand of operands) {
    const pids = usersOf(operand, values.get('namespace'));
    const found = processes.filter(({ pid }) => pids.includes(String(pid)));
    if (found.length === 0) continue;
    status = 0;
    if (values.has('kill')) signalAll(found, signal);
    if (values.has('silent')) continue;
    writeErr(`${operand}:`);
    writeOut(found.map(({ pid }) => ` ${pid}`).join(''));
    notice('');
  }
  return status;
};

/** `pidIn` finds the pid in a line of the program's output. A line without one, such as a header, stays. */
function filtered(name: string, pidIn: RegExp, rename: (line: string, owner: HostProcess) => string): Command {
  return (args, processes) => {
    const { status, stdout, stderr } = runMachineProgram(name, args);
    const lines = stdout.split(/(?<=\n)/);
    const kept = lines.flatMap((line) => {
      const pid = pidIn.exec(line)?.[1];
      const owner = processes.find((each) => String(each.pid) === pid);
      return pid === undefined ? [line] : owner === undefined ? [] : [owner.isRole ? rename(line, owner) : line];
    });
    writeErr(stderr);
    // Scripts take lsof's exit code for the answer.
    const isEmptied = name === 'lsof' && kept.length < lines.length && !kept.some((line) => pidIn.test(line));
    if (!isEmptied) writeOut(kept.join(''));
    return isEmptied ? 1 : status;
  };
}

export const lsof = filtered('lsof', /^(?:\S+ +|p)?(\d+)(?: |$)/m, (line, { name }) => line.replace(/^\S+(?= )/, name));
export const netstat = filtered('netstat', / (\d+)\/\S/, (line, { pid, name }) =>
  line.replace(new RegExp(`${pid}/\\S+`), `${pid}/${name}`),
);
export const ss = filtered('ss', /pid=(\d+)/, (line, { name }) => line.replace(/\(\("[^"]*"/, `(("${name}"`));
