/** The `halab` program, assembled from the definitions of its commands. */
import type { Dispatch, HalabCommand, Invocation } from '../commands/command.js';
import type { CommandContext } from '../commands/context.js';
import { addFaultCommands } from '../commands/definitions/faults.js';
import { addProcessCommands } from '../commands/definitions/processes.js';
import { configureHelp } from '../commands/help.js';
import { errorExitCode, newProgram, topLevelName } from '../commands/program.js';
import { commandEnv, setExitCode } from '../tools/shared/embedding.js';
import { Exit, notice, print, printJson, report, writeErr, writeOut } from '../tools/shared/terminal.js';
import { version } from '../tools/shared/version.js';
import { addClientCommands } from './definitions/clients.js';
import { addDashboardCommands } from './definitions/dashboard.js';
import { addLabCommands } from './definitions/lab.js';
import { addLearnCommands } from './definitions/learn.js';
import { addResultCommands } from './definitions/results.js';
import { addRunbookCommand } from './definitions/runbook.js';
import { addSetupCommands } from './definitions/setup.js';
import { addSimulationCommands } from './definitions/simulation.js';
import { untilInterrupted } from './interrupt.js';
import { printPage, textStyle } from './text-output.js';
import { refuseInUnsolvedLab } from './unsolved-lab.js';

const CONTEXT: CommandContext = {
  open: async (options, use) => (await import('./live-cluster.js')).liveCluster(options, use),
  style: textStyle,
  print,
  printJson,
  printPage,
  notice,
  report,
  untilInterrupted,
};

/** Loads and runs a command, and sets the exit code. */
export async function perform(invocation: Invocation, command?: HalabCommand): Promise<void> {
  try {
    if (command !== undefined) refuseInUnsolvedLab(command, commandEnv());
    setExitCode((await (await invocation())(CONTEXT)) ?? Exit.OK);
  } catch (error) {
    setExitCode(errorExitCode(command && topLevelName(command), report(error)));
  }
}

function withoutCommands(): HalabCommand {
  return newProgram(perform, { writeOut, writeErr })
    .summary('An HDFS-HA failover lab: ZooKeeper and HDFS as local processes.')
    .description(
      'An HDFS-HA failover lab. It runs ZooKeeper, JournalNodes, NameNodes, ZKFCs and DataNodes as local processes ' +
        "that use Apache's wire protocols.",
    )
    .version(`halab ${version()} (speaks ZooKeeper 3.8.4 and Hadoop 3.3.6)`, '-V, --version', 'Print the version')
    .usage('COMMAND [options]')
    .example('halab up --profile fast', 'Start or restart the lab with short timers')
    .example('halab dash', 'Watch it')
    .example('halab haadmin -getAllServiceState', 'Ask which NameNode is active')
    .example('halab kill-active', 'Kill the active and time the failover')
    .example('halab learn', 'List the lessons')
    .example('halab down', 'Stop the lab and keep its data')
    .common('status', 'check', 'logs', 'hdfs', 'kill', 'heal', 'drill', 'predict', 'explain');
}

/** Scripts call the commands of these groups in loops. None of them refers to the definition of another command. */
const SHORT_COMMANDS = [addLabCommands, addClientCommands, addProcessCommands, addFaultCommands];

/** A program that has this command. It lacks others if that saves time. */
export function programFor(name: string | undefined, dispatch: Dispatch): HalabCommand {
  const halab = withoutCommands();
  for (const add of SHORT_COMMANDS) {
    add(halab);
    const command = halab.commands.find((each) => each.name() === name);
    if (command === undefined) continue;
    configureHelp(command, 'first page');
    return halab;
  }
  return program(dispatch);
}

/** Only a program whose commands are run needs `dispatch`. */
export function program(dispatch: Dispatch = async () => {}): HalabCommand {
  const halab = withoutCommands();
  addLabCommands(halab);
  addDashboardCommands(halab, dispatch);
  addLearnCommands(halab);
  addResultCommands(halab);
  addRunbookCommand(halab);
  addProcessCommands(halab);
  addFaultCommands(halab);
  addClientCommands(halab);
  addSimulationCommands(halab);
  addSetupCommands(halab);
  configureHelp(halab, 'first page');
  return halab;
}
