/** Definitions of the commands that run Apache's tools against a lab. command.ts explains the methods. */
import { Option } from 'commander';
import { PROFILES } from '../../config/profile.js';
import type { HalabCommand } from '../../commands/command.js';

export function addClientCommands(halab: HalabCommand): void {
  // `haadmin` and `hdfs` have no action: `main` passes their arguments on unparsed.
  halab
    .command('haadmin')
    .group('failover')
    .summary('Run `hdfs haadmin`: query states, fail over gracefully')
    .description('Run `hdfs haadmin` against the lab, regardless of HADOOP_CONF_DIR. --name and --dir must come first.')
    .argument('[arguments...]', 'Arguments of `hdfs haadmin`; -help lists them')
    .allowUnknownOption()
    .labOptions()
    .example('halab haadmin -getAllServiceState', 'Show which NameNode is active')
    .example('halab haadmin -failover nn1 nn2', 'Fail over gracefully from nn1 to nn2');

  halab
    .command('hdfs')
    .group('clients')
    .summary('Run `hdfs` against the lab: dfs, dfsadmin, fsck and others')
    .description('Run `hdfs` against the lab, regardless of HADOOP_CONF_DIR. --name and --dir must come first.')
    .argument('[arguments...]', 'Arguments of `hdfs`; without any, it lists its subcommands')
    .allowUnknownOption()
    .labOptions()
    .example('halab hdfs dfs -ls /', 'List the root directory')
    .example('halab hdfs dfsadmin -report', 'Show the DataNodes');

  halab
    .command('shell')
    .group('clients')
    .summary('Open a shell on a host of the lab')
    .description(
      'Open a shell on a host of the lab, with hdfs, zkServer.sh, zkCli.sh, start-dfs.sh and jps on its PATH. ' +
        'No process of the lab is started.',
    )
    .argument('[host]', 'Host to use (default: the first)')
    .argument('[command...]', 'Command to run instead of an interactive shell, after --')
    .option('-c, --command <line>', 'Command line to run instead of an interactive shell')
    .addOption(new Option('--paths', "Print which directories are the host's, and exit").conflicts('command'))
    .option('--topology <topology>', 'For a new lab: topology file or configuration directory')
    .addOption(
      new Option('--profile <profile>', "For a new or stopped lab: Apache's timers, or short ones").choices(PROFILES),
    )
    .option('--one-address', 'For a new lab: put all hosts on 127.0.0.1')
    .scriptsOption()
    .confinementOptions()
    .labOptions({ otherwise: 'book' })
    .commonOptions('--command', '--paths', '--name')
    .example('halab shell m2', 'Open a shell on m2')
    .example('halab shell m1 -- jps', 'List the processes of m1')
    .runs(async () => (await import('../commands/shell.js')).labShell);

  halab
    .command('conf')
    .group('clients')
    .summary("Write configuration for Apache's clients and Prometheus")
    .description(
      "Write the core-site.xml, hdfs-site.xml, zoo.cfg and log4j.properties that Apache's own programs need to " +
        'connect to the lab, and a prometheus.yml that scrapes it.',
    )
    .argument('<directory>', 'Directory to write them to')
    .jsonOption()
    .labOptions()
    .example('halab conf ./lab-conf', 'Write a directory to use as HADOOP_CONF_DIR')
    .runs(async () => (await import('../commands/conf.js')).conf);

  halab
    .command('relay')
    .group('faults')
    .summary("Apply the lab's network faults to an Apache process")
    .description(
      "Relay the connections of an Apache process that replaces a role of the lab, so that the lab's network " +
        'faults apply to it.',
    )
    .argument('<role>', 'The role that the Apache process replaces')
    .argument('<routes...>', 'LISTEN=TO: the address to listen on and the address to forward to')
    .example('halab relay zk1 127.0.1.9:2888=m2:2888', "Relay zk1's connection to the quorum port of m2")
    .jsonOption()
    .labOptions()
    .runs(async () => (await import('../commands/relay.js')).relay);
}
