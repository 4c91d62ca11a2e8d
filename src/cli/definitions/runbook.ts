/** The definition of `runbook`. command.ts explains the methods. */
import { Option } from 'commander';
import { RUNBOOK_GOALS } from '../../base/runbooks.js';
import type { HalabCommand } from '../../commands/command.js';
import { clusterOption } from '../../commands/definitions/cluster.js';
import { addRuntimeOptions } from './shape.js';

export function addRunbookCommand(halab: HalabCommand): void {
  const command = halab
    .command('runbook')
    .group('failover')
    .summary('Print a repair procedure, write it as a script, or rehearse it')
    .description(
      'List the runbooks or print one. With --cluster, --script writes a bash script that checks and runs each step ' +
        'on your hosts. --cluster alone fills the page in, and exits with 1 if a precondition is false. A rehearsal ' +
        'causes the problem in a private lab and runs the script there. halab runs nothing on a real cluster.',
    )
    .argument('[id]', 'Runbook to print (default: list the runbooks)')
    .argument('[topology]', 'With --rehearse: configuration directory or topology file (default: the default cluster)')
    .addOption(new Option('--full', 'Print every check and command').conflicts(['script', 'ansible']))
    .addOption(
      new Option('--script [file]', 'With --cluster: write the script (default: ID.sh, or into a pipe)').conflicts(
        'json',
      ),
    )
    .addOption(
      new Option(
        '--ansible [dir]',
        'With --cluster: write the script, a playbook and an inventory (default: ID)',
      ).conflicts(['json', 'script']),
    )
    .option('--downgrade', 'With rolling-upgrade: the way back that keeps every write')
    .option('--rehearse', 'Run the runbook in a private lab, and prove that no write is lost')
    .addOption(
      clusterOption('its configuration directory').conflicts(['rehearse', 'hadoop', 'to', 'zookeeper', 'scripts']),
    )
    .option(
      '--var <name=value>',
      'With --cluster: set a variable, or a setting of the script (repeatable)',
      (one, all: readonly string[] = []) => [...all, one],
    );
  addRuntimeOptions(command)
    .option('--to <version|dir>', 'The newer Hadoop release, to rehearse an upgrade or a way back')
    .option('--ns <nameservice>', 'Nameservice to use, in a federated cluster')
    .option('--dir <dir>', "Keep the rehearsal's data and logs in this directory")
    .scriptsOption()
    .jsonOption()
    .completes({
      'id': { words: Object.keys(RUNBOOK_GOALS) },
      '--to': ['hadoop', 'directory'],
      '--script': 'file',
      '--ansible': 'directory',
    })
    .commonOptions('--cluster', '--script', '--rehearse')
    .example('halab runbook', 'List the runbooks')
    .example('halab runbook rebuild-standby', 'Print one')
    .example('halab runbook rebuild-standby --cluster /etc/hadoop/conf --script', 'Write its script')
    .example('halab runbook rolling-restart --rehearse /etc/hadoop/conf', 'Rehearse it with your configuration')
    .example('halab runbook rolling-upgrade --rehearse --hadoop 3.4.3 --to 3.5.0', 'Rehearse an upgrade')
    .runs(async () => (await import('../commands/runbook.js')).runbookCommand);
}
