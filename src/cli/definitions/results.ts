/** Definitions of `kill-active`, `explain`, `bugs`, `drill`, `run`, `runs`, `show` and `compare`. See command.ts. */
import { Option } from 'commander';
import { SCRIPT_MODES } from '../../base/user-script.js';
import { PROFILES } from '../../config/profile.js';
import type { HalabCommand } from '../../commands/command.js';
import { addKillActiveCommand, NAMESERVICE } from '../../commands/definitions/kill-active.js';
import { addRuntimeOptions, addShapeOptions, KERBEROS_OPTION, OBSERVERS_OPTION, wholeNumber } from './shape.js';
import { property } from '../../commands/values.js';

const RUN = "A run's id or its prefix, a drill's name (its newest run), or latest";

export function addResultCommands(halab: HalabCommand): void {
  addKillActiveCommand(halab);
  addExplainCommand(halab);
  addBugsCommand(halab);
  addDrillCommands(halab);

  addShapeOptions(halab.command('run'))
    .group('clients')
    .summary('Run a command, such as your tests, against a private lab')
    .description(
      'Start a private lab, run a command against it, remove the lab, and exit with the code of the command.',
    )
    .usage('[options] -- <command...>')
    .separatorHint("Put -- between halab's options and the command: halab run [options] -- COMMAND [ARGUMENTS]")
    .argument(
      '<command...>',
      'It finds the lab through HADOOP_CONF_DIR, HALAB_ACTIVE_RPC, HALAB_ACTIVE_WEBHDFS and `halab`',
    )
    .option('--topology <topology>', 'Topology file or configuration directory (default: the default cluster)')
    .addOption(
      new Option(
        '--profile <profile>',
        'The timers of the files, or short ones (default: fast, unless --topology is given)',
      ).choices(PROFILES),
    )
    .option('-D, --define <key=value>', 'Like --set, for Hadoop properties only', property)
    .addOption(new Option('--scripts <mode>', 'Run or stub your scripts').choices(SCRIPT_MODES).default('stub'))
    .addOption(
      new Option('--allow-other-users', "Let every user of this machine connect to the lab's ports").conflicts('drill'),
    )
    .option('--dir <dir>', "Keep the lab's data and logs in this directory")
    .addOption(
      new Option('--start-timeout <seconds>', 'Time limit for starting the lab').default('120').conflicts('drill'),
    )
    .option('--drill <name...>', 'Repeat the command during each drill; `clients` is the set for HDFS clients')
    .option('--skip <drill...>', 'With --drill: leave these drills out')
    .option('--expect-fail <drill...>', 'With --drill: drills that the client is known to fail')
    .option(
      '--timeout <seconds>',
      'With --drill: time limit for one run of the command (default: 60, more with long timers)',
    )
    .option('--json', 'With --drill: print the results as JSON')
    .option('--junit <file>', 'With --drill: also write the results as JUnit XML')
    .completes({
      '--drill': ['drill', { words: ['clients', 'kerberos'] }],
      '--skip': 'drill',
      '--expect-fail': 'drill',
      command: 'file',
    })
    .commonOptions('--topology', '--set', '--hadoop', '--drill')
    .example('halab run -- npm test', 'Run your tests against a fresh cluster')
    .example('halab run --rpc-ports 8020,8030 -- go test ./...', 'Serve tests that expect localhost:8020')
    .example('halab run --drill clients -- ./upload.sh', 'Test a client during each failure that clients see')
    .runs(async () => (await import('../commands/run.js')).runCommand);

  halab
    .command('runs')
    .group('drills')
    .summary('List the recorded runs')
    .description("List the lab's recorded runs, newest first, with their drill, verdict and longest outage.")
    .option('--all', 'Also list the runs of other and wiped labs')
    .option('--remove <run...>', 'Delete these runs')
    .completes({ '--remove': 'run' })
    .jsonOption()
    .labOptions()
    .example('halab runs', 'List the runs')
    .example('halab runs --remove latest', 'Delete the newest run')
    .runs(async () => (await import('../commands/runs.js')).runs);

  halab
    .command('show')
    .group('drills')
    .summary('Show a recorded run, or write a report of it')
    .description('Show the verdict of a recorded run, what happened and why, or write a report of it.')
    .argument('[runs...]', `${RUN} (the default)`)
    .option('--verbose', 'Also print the steps, passed expectations and lesson')
    .option('--entries', 'Print every recorded entry, one JSON object per line')
    .addOption(
      new Option(
        '--outages',
        "List the lab's outages, or those of the named run; also with --json or --html",
      ).conflicts(['verbose', 'entries', 'junit', 'markdown', 'drill']),
    )
    .option('--junit <file>', 'Write JUnit XML for all the runs; - is standard output')
    .option('--markdown <file>', 'Write a Markdown report')
    .option('--html <file>', 'Write a self-contained HTML report with a timeline')
    .option('--drill <file>', 'Write the random faults of the run as a drill that replays them')
    .completes({ runs: 'run' })
    .jsonOption()
    .labOptions()
    .commonOptions('--outages', '--html', '--verbose')
    .example('halab show', 'Show the newest run')
    .example('halab show --outages', 'List every outage of the lab, with its causes')
    .example('halab show kill-active --html report.html', 'Write a report of the newest kill-active run')
    .runs(async () => (await import('../commands/show.js')).show);

  halab
    .command('compare')
    .group('drills')
    .summary('Compare two recorded runs')
    .description('Compare the phases, outage, client errors and expectations of two recorded runs.')
    .argument('<a>', RUN)
    .argument('<b>', 'The run to compare it with')
    .option('--verbose', 'Also print the values that are equal')
    .completes({ a: 'run', b: 'run' })
    .jsonOption()
    .labOptions()
    .example('halab compare kill-active latest', 'Compare the newest kill-active run with the newest run')
    .runs(async () => (await import('../commands/compare.js')).compare);
}

function addExplainCommand(halab: HalabCommand): void {
  halab
    .command('explain')
    .group('failover')
    .summary("Diagnose failovers from a real cluster's logs")
    .description(
      'Read the logs of NameNodes, ZKFCs, JournalNodes and ZooKeeper servers, and report for each incident its ' +
        'trigger, what delayed the takeover, and what to change. It runs nothing and connects to nothing.',
    )
    .argument('[paths...]', 'Log files, directories, .gz, .tar.gz or .zip; - is standard input')
    .option('--since <time>', "Only incidents from this time on the logs' clock: '2024-01-31 12:00'")
    .option('--until <time>', 'Only incidents up to this time')
    .option('--incident <n>', 'Only the incident with this number')
    .option('--conf <dir>', "The cluster's configuration: cite each key's line, and predict the time")
    .option('--redact', 'Replace host names, addresses, users and paths in every output')
    .option('--verbose', 'Also print all evidence, the merged timeline and the list of logs')
    .option('--markdown <file>', 'Write a post-mortem draft; - is standard output')
    .option('--html <file>', 'Write it as a self-contained page with a timeline')
    .option('--record', 'Record the incident for `halab dash --replay`')
    .option('--drill <file>', 'Write a drill of the incident, and test it in the simulator')
    .completes({ paths: 'file', '--conf': 'directory' })
    .jsonOption()
    .commonOptions('--conf', '--since', '--redact', '--html', '--verbose')
    .example('halab explain logs/ --conf /etc/hadoop/conf', 'Explain the incidents in a directory of logs')
    .example('halab explain -', 'Paste a few lines')
    .example('halab explain logs.tar.gz --redact --html report.html', 'Write a report to share')
    .example('halab explain logs/ --drill incident.yaml', 'Reproduce the incident in the lab')
    .runs(async () => (await import('../commands/explain.js')).explainCommand);
}

function addBugsCommand(halab: HalabCommand): void {
  halab
    .command('bugs')
    .group('failover')
    .summary("List and reproduce failover bugs of Apache's releases")
    .description(
      'List the known failover bugs of Hadoop and ZooKeeper, describe one, or reproduce it. With --reproduce, which ' +
        'needs Java, the exit code is 0 only if the bug is absent and the cluster behaves correctly.',
    )
    .argument('[id]', 'A bug, such as HDFS-16689')
    .option('--hadoop <version|dir>', 'The release or installation of Hadoop to look up or to run')
    .option('--zookeeper <version|dir>', 'The release or installation of ZooKeeper to look up or to run')
    .option('--reproduce', "Run the bug's drill in a temporary lab (default: on an affected release)")
    .option('--workaround', 'With --reproduce: apply the workaround')
    .option('--dir <dir>', "With --reproduce: keep the lab's data and logs in this directory")
    .option('--verbose', "Also print a bug's evidence and the steps of its drill")
    .completes({ id: 'bug' })
    .jsonOption()
    .commonOptions('--hadoop', '--zookeeper', '--reproduce')
    .example('halab bugs --hadoop 3.3.6', 'List the bugs, with their status in this release')
    .example('halab bugs HDFS-16689', 'Describe one')
    .example('halab bugs HDFS-16689 --reproduce --hadoop /opt/hadoop', 'Test your installation for it')
    .runs(async () => (await import('../commands/bugs.js')).bugsCommand);
}

function addDrillCommands(halab: HalabCommand): void {
  const commands = (): Promise<typeof import('../commands/drill.js')> => import('../commands/drill.js');
  const drill = halab
    .command('drill')
    .group('drills')
    .summary('List, run and write scripted failure scenarios')
    .description('A drill is a YAML file that injects faults into a cluster and checks the outcome.')
    .example('halab drill list', 'List the bundled drills')
    .example('halab drill run kill-active', 'Run one of them');

  drill
    .command('list')
    .description('List the bundled drills')
    .option('--kerberos', 'List those that need a Kerberized lab instead')
    .jsonOption()
    .example('halab drill list', 'List the drills with their titles')
    .runs(async () => (await commands()).listDrills);

  drill
    .command('show')
    .description("Show a drill's steps, expectations and lesson")
    .argument('<drill>', 'Drill name or file')
    .completes({ drill: ['drill', 'file'] })
    .jsonOption()
    .example('halab drill show kill-active', 'Read a drill before you run it')
    .runs(async () => (await commands()).showDrill);

  addRuntimeOptions(drill.command('run'))
    .option(...KERBEROS_OPTION)
    .summary('Run drills in a temporary lab, your lab or the simulator')
    .description('Run drills, each in a temporary lab that is removed afterwards, on your lab, or in the simulator.')
    .argument(
      '<drills...>',
      'Drill names or files, run in order, or a set: all (those that need no Java), clients, kerberos',
    )
    .option('--topology <topology>', 'Run on this configuration directory or topology file, with its own timers')
    .option(...OBSERVERS_OPTION, wholeNumber)
    .option('--sim', 'Run in the simulator, in virtual time')
    .addOption(
      new Option('--existing', 'Run on the running lab, with its own settings, and heal it afterwards').conflicts([
        'sim',
        'topology',
        'observers',
      ]),
    )
    .option('--yes', 'With --existing: do not ask before steps that may destroy data')
    .option('--ns <nameservice>', `${NAMESERVICE}; a temporary lab starts no others`)
    .option('--runs <n>', 'Number of runs; with --sim, of seeds', '1')
    .option('--seed <n>', "First seed of --sim or of a live storm (default: the drill's, otherwise 1 or a random one)")
    .option('--jobs <n>', 'With --sim: number of threads (default: one less than the number of cores)')
    .option('--verbose', 'Also print the steps, passed expectations and lesson')
    .option('--record', 'Record the run (the default for live runs)')
    .option('--no-record', 'Do not record the run')
    .completes({ drills: ['drill', { words: ['all', 'clients', 'kerberos'] }, 'file'] })
    .scriptsOption()
    .confinementOptions()
    .jsonOption()
    .labOptions({
      name: 'With --existing: lab to use',
      dir: 'Keep the lab and the recording in this directory; with --existing, the lab to use',
    })
    .commonOptions('--sim', '--existing', '--topology', '--verbose')
    .example('halab drill run kill-active', 'Run a drill with real processes')
    .example('halab drill run all --sim --topology ./conf', 'Simulate every drill on your files')
    .example('halab drill run kill-active --existing', 'Run it on the lab that is running')
    .example('halab drill run kill-active --hadoop 3.5.0 --zookeeper 3.9.7', "Run it on Apache's own daemons")
    .example('halab drill run kill-active --sim --runs 100', 'Simulate it with 100 seeds')
    .runs(async () => (await commands()).runDrillCommand);

  drill
    .command('new')
    .description('Write a drill template')
    .argument('<file>', 'File to create: NAME.yaml')
    .example('halab drill new my-drill.yaml', 'Start a drill of your own')
    .runs(async () => (await commands()).newDrill);

  drill
    .command('check')
    .description('Validate drill files without running them')
    .argument('<files...>', 'Drill files')
    .jsonOption()
    .example('halab drill check my-drill.yaml', 'Find mistakes in a drill')
    .runs(async () => (await commands()).checkDrills);
}
