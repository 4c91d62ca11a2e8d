/** Definitions of `status` and `check`. */
import { Option } from 'commander';
import { LabError } from '../../base/errors.js';
import type { HalabCommand, Load } from '../command.js';
import { clusterOption, selectsCluster } from './cluster.js';

const TIMEOUT = 'Time limit for each process to respond (default: 1000; with --cluster, 5000)';
const WAIT =
  'First wait until an active NameNode acknowledges a write, and exit with 1 if none does ' +
  '(default: 60, more with long timers)';
const DRY_RUN = 'With --cluster: list the addresses without contacting them';

/** `real` has the implementations for `--cluster`, which a simulation refuses. */
export function addStatusCommands(halab: HalabCommand, real?: Record<'status' | 'check', Load>): void {
  halab
    .command('status')
    .group('watch')
    .summary('Show the active NameNode and the state of every process')
    .description('Show the active NameNode, the holder of the election lock, and the state of every process.')
    .option('--wait [seconds]', WAIT)
    .option('--timeout <ms>', TIMEOUT)
    .addOption(clusterOption())
    .option('--ns <nameservice>', 'With --cluster: nameservice to read (default: that of fs.defaultFS)')
    .option('--dry-run', DRY_RUN)
    .option('--single-poll', 'With --cluster: do not wait for the second sample that the verdict needs')
    .jsonOption()
    .labOptions()
    .commonOptions('--wait', '--cluster', '--json', '--name')
    .example('halab status', 'Show the state of the lab')
    .example('halab status --wait', 'After a fault, wait until HDFS accepts writes again')
    .example('halab status --json', 'Print it for a script')
    .example('halab status --cluster /etc/hadoop/conf', 'Show the state of a real cluster, read-only')
    .acts(async (options) => {
      if ('wait' in options && 'cluster' in options)
        throw new LabError('USAGE', '--wait makes a write, and halab never writes to a real cluster.', {
          remedy: 'To wait without writing, use `halab check --cluster DIR --wait SECONDS`.',
        });
      return selectsCluster(options) && real ? real.status(options) : (await import('../actions/status.js')).status;
    });

  halab
    .command('check')
    .group('watch')
    .summary('Check whether a failover would work now')
    .description('Check whether HDFS would come back if the active NameNode died now.')
    .option('--wait <seconds>', 'Wait up to this long for the verdict to become ready')
    .option('--timeout <ms>', TIMEOUT)
    .addOption(clusterOption())
    .option('--ns <nameservice>', 'Nameservice to check (default: all; with --cluster, that of fs.defaultFS)')
    .option('--strict', 'With --cluster: wait longer for the links, and report unknown if fencing depends on sshfence')
    .option('--dry-run', DRY_RUN)
    .option('--verbose', 'Also print the consequences and remedies, and what was not verified')
    .addOption(new Option('--prometheus', "Print the result in Prometheus's text format").conflicts('json'))
    .jsonOption()
    .labOptions()
    .note(
      [
        'Exit codes:',
        '  0  ready',
        '  1  at-risk: a failover works, but slowly or without redundancy',
        '  2  not-ready',
        '  3  unknown, or wrong usage',
      ].join('\n'),
    )
    .commonOptions('--wait', '--cluster', '--verbose')
    .example('halab check', 'Print the verdict, its causes and the next step')
    .example('halab check --wait 60', 'After a restart, wait until the standby can take over')
    .example('halab check --cluster /etc/hadoop/conf', 'Check a real cluster, read-only')
    .example('halab check --cluster http://nn1:9870', 'Find its daemons through one NameNode')
    .acts(async (options) =>
      'cluster' in options && real ? real.check(options) : (await import('../actions/check.js')).check,
    );
}
