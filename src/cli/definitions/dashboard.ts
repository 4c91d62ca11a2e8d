/** Definitions of `dash` and `start-here`. command.ts explains the methods. */
import { Option } from 'commander';
import { LabError } from '../../base/errors.js';
import { PROFILES } from '../../config/profile.js';
import { clusterOption, selectsCluster } from '../../commands/definitions/cluster.js';
import type { Dispatch, HalabCommand } from '../../commands/command.js';
import { addClusterOptions, wholeNumber } from './shape.js';

const SIM_FLAGS = ['seed', 'profile', 'namenodes', 'datanodes', 'observers', 'manualFailover', 'set'];

async function runDash(topology: string | undefined, options: object): Promise<number | undefined> {
  if ('svg' in options)
    (await import('../../explain/output/destinations.js')).checkDestinations({ svg: String(options.svg) });
  if ('sim' in options) return (await import('../commands/dash-sim.js')).dashSim(topology, options as never);
  const flag = SIM_FLAGS.find((name) => name in options)?.replace('manualFailover', 'manual-failover');
  if (topology !== undefined || flag !== undefined)
    throw new LabError('USAGE', `${flag === undefined ? topology : `--${flag}`} applies only to a simulation.`, {
      remedy: 'Add --sim, or start a lab with `halab up`.',
    });
  if (selectsCluster(options)) await (await import('../commands/dash-cluster.js')).dashCluster(options as never);
  else await (await import('../commands/dash.js')).dash(options as never);
  return undefined;
}

export function addDashboardCommands(halab: HalabCommand, dispatch: Dispatch): void {
  const dash = halab
    .command('dash')
    .group('watch')
    .summary('Open the terminal dashboard')
    .description('Open the terminal dashboard. Without a terminal, print one line for each change.')
    .argument('[topology]', 'With --sim: a topology file or configuration directory, as for `halab up`')
    .option('--lines', 'Print lines even on a terminal')
    .option('--once', 'Print the current state as lines and exit')
    .option('--svg <file>', 'Write a picture of the dashboard and exit')
    .option('--replay <run>', 'Replay a recorded run (its id, or latest)')
    .option('--speed <times>', 'Speed of a replay or a simulation: 4 is four times real time (default: 1)')
    .addOption(clusterOption())
    .option(
      '--ns <nameservice>',
      'With --cluster or --sim: the nameservice (default: that of fs.defaultFS, or the first)',
    )
    .option('--interval <duration>', 'With --cluster: time between polls, at least 1s (default: 2s)')
    .addOption(
      new Option('--sim', 'Simulate a cluster in virtual time; --profile, --set and others shape it').conflicts([
        'name',
        'dir',
        'replay',
        'cluster',
        'interval',
      ]),
    )
    .option('--seed <n>', 'With --sim: the seed that determines every delay (default: 1)', wholeNumber)
    .addOption(new Option('--profile <profile>', "Apache's timers, or short ones").choices(PROFILES));
  addClusterOptions(dash)
    .completes({ '--replay': 'run' })
    .labOptions()
    .setOptionValue('dispatch', dispatch)
    .commonOptions('--sim', '--replay', '--cluster', '--name')
    .example('halab dash', 'Watch the running lab')
    .example('halab dash --replay latest --speed 4', 'Replay the newest recorded run')
    .example('halab dash --cluster /etc/hadoop/conf', 'Watch a real cluster, read-only')
    .example('halab dash --sim', 'Break a simulated cluster, with pause, slow motion and rewind')
    .runs(async () => runDash);

  halab
    .command('start-here')
    .group('lab')
    .summary('Start a lab and open the dashboard (what `npm start` runs)')
    .description('Start a lab and open the dashboard. `npm start` runs this command.')
    .scriptsOption()
    .labOptions({ otherwise: 'book' })
    .setOptionValue('dispatch', dispatch)
    .example('halab start-here', 'Start the default lab and watch it')
    .runs(async () => (await import('../commands/start-here.js')).startHere);
}
