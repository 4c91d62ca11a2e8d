/** The commands that return or signal processes on a lab host. lab/hosts-bin calls this with the command's name. */
import { LabError } from '../../../base/errors.js';
import { whereAmI } from '../../../cluster/here.js';
import type { ProcessCommand } from '../../../cluster/sandbox/system-links.js';
import { Exit, report } from '../../shared/terminal.js';
import { killall, pgrep, pidof, pkill } from './by-name.js';
import { fuser, lsof, netstat, ss, withActualPorts } from './by-port.js';
import { hostProcesses, withoutCallers, type HostProcess } from './host-processes.js';
import { ps } from './ps.js';

type Command = (args: readonly string[], processes: readonly HostProcess[]) => number | Promise<number>;

const COMMANDS: Record<ProcessCommand, Command> = { fuser, killall, lsof, netstat, pgrep, pidof, pkill, ps, ss };

/** As pgrep's. Exit code 1 would claim that no process matches. */
const FATAL = 3;

export async function main([name, ...args]: readonly string[]): Promise<void> {
  const command = name as ProcessCommand;
  try {
    const here = whereAmI();
    if (here === undefined)
      throw new LabError('USAGE', 'HALAB_DIR or HALAB_HOST is not set, so the host is unknown', {
        remedy: 'Run it in `halab shell HOST`, and keep these variables.',
      });
    const processes = hostProcesses(here, process.env);
    process.exitCode = await COMMANDS[command](
      command === 'fuser' || command === 'lsof' || command === 'ss' ? withActualPorts(args, here) : args,
      command === 'ps' ? processes : withoutCallers(processes, process.pid),
    );
  } catch (error) {
    process.exitCode = report(error, command) === Exit.USAGE ? Exit.USAGE : FATAL;
  }
}
