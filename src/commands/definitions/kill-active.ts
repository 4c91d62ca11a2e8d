/** Definition of `kill-active`. */
import { Option } from 'commander';
import type { HalabCommand } from '../command.js';

export const NAMESERVICE = 'Nameservice to use in a federated lab';

export function addKillActiveCommand(halab: HalabCommand): void {
  halab
    .command('kill-active')
    .group('failover')
    .summary('Kill the active NameNode under load and time the failover')
    .description(
      'Wait until a failover can work, start writing, and kill the active NameNode or another target. A round ' +
        'passes if HDFS acknowledges a new write and has lost none. The killed processes are then restarted.',
    )
    .addOption(
      new Option('--target <what>', 'What to kill')
        .choices(['active', 'zkfc', 'zk-leader', 'jn', 'host'])
        .default('active'),
    )
    .option('--with <command>', 'Run your own script or bash line in place of the kill')
    .option('--on <host>', 'Where --with runs: a host, an alias or client (default: active)')
    .confinementOptions()
    .option('--verbose', 'Also print the explanation and the steps')
    .option('--rounds <n>', 'Number of rounds', '1')
    .option('--max-outage <duration>', 'Fail, and exit with 1, if the outage of any round is longer')
    .option(
      '--timeout <seconds>',
      'Time limit for becoming ready, for --with, and for a failover (default: 120, more with long timers)',
    )
    .option('--ns <nameservice>', NAMESERVICE)
    .scriptsOption()
    .jsonOption()
    .labOptions()
    .commonOptions('--target', '--with', '--rounds', '--max-outage')
    .example('halab kill-active', 'Time one failover')
    .example('halab kill-active --target zkfc --rounds 3', "Kill the active NameNode's ZKFC, three times")
    .example('halab kill-active --max-outage 30s', 'Fail a CI job if the failover has become slower')
    .example('halab kill-active --with ./kill.sh', 'Test your own script')
    .acts(async () => (await import('../actions/kill-active.js')).killActive);
}
