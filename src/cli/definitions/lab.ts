/** Definitions of the commands that start, stop and inspect a lab. command.ts explains the methods. */
import { Option } from 'commander';
import { PROFILES } from '../../config/profile.js';
import { addStatusCommands } from '../../commands/definitions/status.js';
import type { HalabCommand } from '../../commands/command.js';
import { addShapeOptions } from './shape.js';
import { count } from '../../commands/values.js';

export function addLabCommands(halab: HalabCommand): void {
  addShapeOptions(halab.command('up'))
    .group('lab')
    .summary('Start a lab and wait for an active NameNode')
    .description(
      'Start a lab and wait until a NameNode is active. A new lab is formatted first. An existing lab keeps its ' +
        'data: paused processes are resumed, and those that are not running are started. It also keeps its profile ' +
        'and its --set values until you specify others, and a running lab is then restarted.',
    )
    .argument(
      '[topology]',
      'Topology or Compose file, or a directory with the site files, zoo.cfg, or both (default: three hosts ' +
        'with two NameNodes)',
    )
    .addOption(new Option('--wait <for>', 'What to wait for').choices(['active', 'started']).default('active'))
    .addOption(new Option('--profile <profile>', "Apache's timers, or short ones").choices(PROFILES))
    .addOption(
      new Option('--reset', "Remove the --set values of earlier starts, and the hosts' own files").conflicts(
        'foreground',
      ),
    )
    .addOption(
      new Option(
        '--blank',
        'Create hosts with unpacked software, to build the cluster by hand; start nothing',
      ).conflicts('foreground'),
    )
    .option('--hosts <hosts>', 'Names of the blank hosts (default: m1,m2,m3)', (text) => text.split(/\s*,\s*/))
    .option('--timeout <seconds>', "Time limit for starting (default: 60; with Apache's daemons, 180)")
    .option('--one-address', 'Put all hosts on 127.0.0.1, with different ports')
    .option('--allow-other-users', "Let every user of this machine connect to the lab's ports; the lab remembers it")
    .option('--no-allow-other-users', 'On Linux, admit only your account and root (the default for a new lab)')
    .addOption(
      new Option('--compose <file>', 'Compose file that names the hosts; can be repeated (default: the nearest one)')
        .argParser((file, before: readonly string[] | false | undefined) => [...(before || []), file])
        .conflicts('foreground'),
    )
    .option('--no-compose', 'Do not look for a Compose file')
    .option('--foreground', 'Keep running, and stop the lab when standard input closes or the parent process exits')
    .scriptsOption()
    .jsonOption()
    .labOptions({ otherwise: 'book' })
    .commonOptions('--profile', '--set', '--hadoop', '--blank', '--name')
    .example('halab up', 'Start the default lab')
    .example('halab up --profile fast --set dfs.replication=2', 'Change its timers and a key, and keep its data')
    .example(
      'halab up --namenodes 3 --observers 1 --name big',
      'Start a second lab with three NameNodes and an observer',
    )
    .example(
      'halab up --hadoop 3.5.0 --zookeeper 3.9.7 --name apache',
      "Run Apache's own daemons; needs Java and Maven",
    )
    .example('halab up /etc/hadoop/conf --name prod', 'Start a second lab from your own configuration')
    .example('halab up --blank --hosts node1,node2,node3 --name blank', 'Create hosts on which to follow a tutorial')
    .runs(async () => (await import('../commands/up.js')).up);

  halab
    .command('down')
    .group('lab')
    .summary('Stop a lab')
    .description('Stop all processes of a lab. Its data is kept unless you specify --wipe.')
    .option(
      '--wipe',
      "Also delete the lab's data, logs and recorded runs. Metadata that you supplied goes to the trash",
    )
    .option('--all', 'Stop every lab that `halab list` shows')
    .jsonOption()
    .labOptions()
    .example('halab down', 'Stop the lab and keep its data')
    .example('halab down --all --wipe', 'Stop and delete every lab')
    .runs(async () => (await import('../commands/down.js')).down);

  halab
    .command('list')
    .group('lab')
    .description('List your labs and whether they are running')
    .jsonOption()
    .example('halab list', 'Show the name, state and directory of each lab')
    .runs(async () => (await import('../commands/list.js')).list);

  addStatusCommands(halab, {
    status: async () => (await import('../commands/status-cluster.js')).statusCluster,
    check: async () => (await import('../commands/check-cluster.js')).checkCluster,
  });

  halab
    .command('logs')
    .group('watch')
    .description('Print or follow the logs of roles, merged in time order')
    .argument('[targets...]', 'Roles (nn1), hosts (m1) or aliases (active) (default: every role)')
    .option('-f, --follow', 'Keep printing new lines, until Ctrl-C')
    .option('-n, --lines <n>', 'Number of existing lines to print', count, 50)
    .addOption(
      new Option('--level <level>', 'Lowest level to print')
        .choices(['debug', 'info', 'warn', 'error'])
        .default('debug'),
    )
    .option('--json', 'Print one JSON object per line')
    .labOptions()
    .commonOptions('--follow', '--lines', '--level')
    .example('halab logs zkfc -f', 'Follow the ZKFCs during a failover')
    .example('halab logs --level warn', 'Show the latest warnings and errors of all roles')
    .runs(async () => (await import('../commands/logs.js')).logs);
}
