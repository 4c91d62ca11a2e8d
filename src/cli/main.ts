/**
 * `halab`: one program, one file a command. Only the command asked for is loaded. Exit codes: 0, 1 failed, 2 wrong
 * usage.
 */
import { Argument, Command, CommanderError, InvalidArgumentError, Option } from 'commander';
import { SCRIPT_MODES } from '../base/user-script.js';
import { PROFILES } from '../config/profile.js';
import { FAILURE_NAMES, type FailureName } from '../predict/failure-name.js';
import { SCENARIO_NAMES } from '../campaign/scenario.js';
import type { ActOptions } from './commands/act.js';
import { addFaultCommands, TARGETS } from './fault-commands.js';
import { Exit, report, withEscapedOutput } from '../tools/shared/terminal.js';
import { version } from '../tools/shared/version.js';

/** Runs a command's function; its number is the exit code. */
function run<A extends unknown[]>(
  load: () => Promise<(...args: A) => Promise<number | void>>,
): (...args: A) => Promise<void> {
  return async (...args) => {
    try {
      process.exitCode = (await (await load())(...args)) ?? Exit.OK;
    } catch (error) {
      process.exitCode = report(error);
    }
  };
}

function placed(command: Command): Command {
  return command
    .option('--name <name>', "which lab (default: the shell's own, else book)")
    .option('--dir <dir>', "where the lab's state lies (default: below the user's state directory)");
}

const json = (command: Command): Command => command.option('--json', 'print JSON');

const scripted = (command: Command): Command =>
  command.addOption(
    new Option(
      '--scripts <mode>',
      'run or stub your fence, topology and *-env.sh scripts (default: ask; without a terminal, run)',
    ).choices(SCRIPT_MODES),
  );

function milliseconds(text: string): string {
  const value = Number(text);
  if (!(value >= 0 && value < 2 ** 31)) throw new InvalidArgumentError('It is not a number of milliseconds.');
  return text;
}

function failures(name: string, before: readonly FailureName[] = []): readonly FailureName[] {
  const found = FAILURE_NAMES.find((known) => known === name);
  if (found === undefined) throw new InvalidArgumentError(`There is ${FAILURE_NAMES.join(', ')}.`);
  return [...before, found];
}

function count(text: string): number {
  if (!/^[1-9]\d{0,8}$/.test(text)) throw new InvalidArgumentError('It is not a whole number above 0.');
  return Number(text);
}

function property(text: string, before: Readonly<Record<string, string>> = {}): Record<string, string> {
  const [, key, value] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  if (key === undefined) throw new InvalidArgumentError('Expected KEY=VALUE.');
  return { ...before, [key]: value! };
}

function program(): Command {
  const halab = new Command('halab')
    .description(
      'An HDFS-HA failover lab: ZooKeeper, JournalNodes, NameNodes and ZKFCs as local processes that speak ' +
        "Apache's wire",
    )
    .version(`halab ${version()} (speaks ZooKeeper 3.8.4 and Hadoop 3.3.6)`)
    .exitOverride()
    .showHelpAfterError('(halab --help shows what there is)')
    .helpCommand('help [command]', 'show help for a command');

  scripted(json(placed(halab.command('up'))))
    .description('start a lab: format on first use, wait until one NameNode is active')
    .argument(
      '[topology]',
      "topology YAML, or a directory with the files of Hadoop, ZooKeeper or both (default: the book's cluster)",
    )
    .addOption(new Option('--wait <for>', 'what to wait for').choices(['active', 'started']).default('active'))
    .addOption(new Option('--profile <profile>', "timers: Apache's, or short ones").choices(['production', 'fast']))
    .option('--timeout <seconds>', 'give up after', '60')
    .option('--one-address', 'put all hosts on 127.0.0.1 and shift their ports')
    .option('--foreground', 'keep running, and stop the lab when standard input closes or the parent process ends')
    .action(run(async () => (await import('./commands/up.js')).up));

  halab
    .command('run')
    .description('run a command against a private lab, clean up, and exit with its code')
    .usage('[options] -- <command...>')
    .argument('<command...>', 'it finds the lab through HADOOP_CONF_DIR, HALAB_NAMENODES, HALAB_WEBHDFS and `halab`')
    .option('--topology <topology>', 'topology file or configuration directory (default: the default cluster)')
    .addOption(new Option('--profile <profile>', "Apache's timers, or short ones (default: fast)").choices(PROFILES))
    .option('-D, --define <key=value>', 'override a Hadoop property; can be repeated', property)
    .addOption(new Option('--scripts <mode>', 'run or stub your scripts').choices(SCRIPT_MODES).default('stub'))
    .option('--dir <dir>', "keep the lab's data and logs in this directory")
    .addOption(
      new Option('--start-timeout <seconds>', 'how long the lab may take to start').default('120').conflicts('drill'),
    )
    .option('--drill <name...>', 'repeat the command during each drill; `clients` is the set for HDFS clients')
    .option('--timeout <seconds>', 'with --drill: time limit for one run of the command (default: 60)')
    .option('--json', 'with --drill: print the results as JSON')
    .option('--junit <file>', 'with --drill: also write the results as JUnit XML')
    .action(run(async () => (await import('./commands/run.js')).runCommand));

  json(placed(halab.command('down')))
    .description('stop all processes of a lab')
    .option('--wipe', 'remove its state too: everything it holds is gone')
    .option('--all', 'every lab that `halab list` shows')
    .action(run(async () => (await import('./commands/down.js')).down));

  json(halab.command('list'))
    .description('list your labs and whether they are running')
    .action(run(async () => (await import('./commands/list.js')).list));

  json(placed(halab.command('status')))
    .description('who is active, who holds the lock, what each process does')
    .option('--timeout <ms>', 'how long a role may take to answer', milliseconds, '1000')
    .action(run(async () => (await import('./commands/status.js')).status));

  // Listed for help only: `main` passes their arguments on unparsed.
  placed(halab.command('haadmin'))
    .description('run `hdfs haadmin` against the lab, for example: halab haadmin -getAllServiceState')
    .argument('[arguments...]');
  placed(halab.command('hdfs'))
    .description('run `hdfs` against the lab, for example: halab hdfs dfs -ls /')
    .argument('[arguments...]');

  placed(halab.command('dash'))
    .description('the terminal dashboard; lines where there is no terminal')
    .option('--lines', 'print lines even on a terminal')
    .option('--once', 'one look, then leave (lines)')
    .option('--svg <file>', 'write a picture of it instead')
    .option('--replay <run>', 'a recorded run on the same screens (its id, or latest); space pauses, arrows step')
    .option('--speed <times>', 'how fast: 4 is four times life (default: 1)')
    .action(run(async () => (await import('./commands/dash.js')).dash));

  scripted(placed(halab.command('shell')))
    .description('a shell on a host of the lab, with hdfs, zkServer.sh, zkCli.sh, start-dfs.sh, jps; starts nothing')
    .argument('[host]', 'which host (default: the first)')
    .argument('[command...]', 'run this instead of an interactive shell (after --)')
    .option('-c, --command <line>', 'run this line instead of an interactive shell')
    .option('--topology <topology>', 'for a lab that is not there yet')
    .addOption(new Option('--profile <profile>', 'for a lab that is not there yet').choices(['production', 'fast']))
    .option('--one-address', 'for a lab that is not there yet: all hosts on 127.0.0.1')
    .action(run(async () => (await import('../tools/hosts/shell.js')).shell));

  json(placed(halab.command('conf')))
    .description(
      "write core-site.xml, hdfs-site.xml, zoo.cfg and log4j.properties with which Apache's own programs reach the lab",
    )
    .argument('<directory>', 'where to')
    .action(run(async () => (await import('./commands/conf.js')).conf));

  const signals: readonly (readonly [string, string])[] = [
    ['kill', 'kill processes with SIGKILL, as a crash does'],
    ['pause', 'freeze processes with SIGSTOP'],
    ['resume', 'let frozen processes go on (SIGCONT)'],
    ['stop', 'stop processes in order (SIGTERM)'],
    ['start', 'start processes that do not run'],
    ['restart', 'stop, then start'],
  ];
  for (const [verb, description] of signals) {
    const command = json(placed(halab.command(verb)))
      .description(description)
      .argument('<targets...>', TARGETS)
      .action(
        run(async () => {
          const { act } = await import('./commands/act.js');
          return (targets: string[], options: ActOptions) => act(verb as Parameters<typeof act>[0], targets, options);
        }),
      );
    if (verb === 'kill' || verb === 'pause')
      command.option(
        '--for <time>',
        `stay, and ${verb === 'kill' ? 'start' : 'resume'} them after it (20s), or at Ctrl-C`,
      );
    if (verb === 'kill')
      command.option('--power-loss', 'of whole hosts: nobody hears of them any more, what was not synced is lost');
  }
  addFaultCommands(halab, { run, placed, json });

  json(placed(halab.command('kill-active')))
    .description(
      'write, kill the active NameNode (or something else), wait for the takeover, check that nothing was lost',
    )
    .addOption(
      new Option('--target <what>', 'what to kill')
        .choices(['active', 'zkfc', 'zk-leader', 'jn', 'host'])
        .default('active'),
    )
    .option('--rounds <n>', 'how many times', '1')
    .option('--timeout <seconds>', 'how long a takeover may take', '120')
    .option('--ns <nameservice>', 'of several')
    .action(run(async () => (await import('./commands/kill-active.js')).killActive));

  json(placed(halab.command('runs')))
    .description('the recorded runs, newest first: drill, verdict, longest outage')
    .option('--remove <run...>', 'remove these instead')
    .action(run(async () => (await import('./commands/runs.js')).runs));

  json(placed(halab.command('show')))
    .description('a recorded run: its verdict, what happened and why; or a report of it')
    .argument('[runs...]', "ids, beginnings of ids, a drill's name (its newest run), or latest (the default)")
    .option('--entries', 'print everything that was recorded instead, one JSON object a line')
    .option('--junit <file>', 'write JUnit XML (of several runs into one file); - is the standard output')
    .option('--markdown <file>', 'write Markdown')
    .option('--html <file>', 'write one self-contained page with the timeline drawn')
    .action(run(async () => (await import('./commands/show.js')).show));

  json(placed(halab.command('compare')))
    .description('two recorded runs side by side: phases, outage, what clients saw, what was expected')
    .argument('<a>', 'as for show')
    .argument('<b>')
    .action(run(async () => (await import('./commands/compare.js')).compare));

  addDrillCommands(halab);

  json(halab.command('predict'))
    .description(
      'from configuration files: how long each kind of failure will take, which key governs it, and what to mend ' +
        'before production finds it; starts nothing',
    )
    .argument('<topology>', 'topology YAML, or a Hadoop configuration directory, with or without a zoo.cfg')
    .option('--findings', 'what there is to find fault with, without simulated runs')
    .option('--failure <name...>', `of these alone: ${FAILURE_NAMES.join(', ')}`, failures)
    .option('--runs <n>', 'simulated runs of each failure', '20')
    .option('--seed <n>', 'of the first run', '1')
    .option('--vary <key=a..b[:steps]>', 'let a key take several values (KEY=a,b,c too), and compare')
    .option('--svg <file>', 'draw what --vary found')
    .option('--ns <nameservice>', 'of several: the one that fails (default: the first)')
    .option('--strict', 'exit 1 where a finding is an error')
    .option('--jobs <n>', 'threads (default: one a core)')
    .addOption(
      new Option('--profile <profile>', "timers: the files' own, or short ones").choices(['production', 'fast']),
    )
    .action(run(async () => (await import('./commands/predict.js')).predictCommand));

  json(placed(halab.command('recipe')))
    .description('ZooKeeper recipes (locks, elections, queues, ...) played by several clients, and what they cost')
    .argument('[name]', 'which one (default: list them)')
    .option('--clients <n>', 'how many', count, 4)
    .option('--for <time>', 'for how long (3s, 500ms)', '3s')
    .option('--sim', 'in a simulated ensemble, in virtual time: needs no lab')
    .option('--seed <n>', 'with --sim: decides every delay', count, 1)
    .option('--client <n>', 'be this one of them alone, in this terminal, until Ctrl-C', count)
    .action(run(async () => (await import('./commands/recipe.js')).recipe));

  halab
    .command('sim')
    .description('the same roles in virtual time: campaigns of simulated failures (halab sim --help)')
    .allowUnknownOption()
    .helpOption(false)
    .argument('[args...]')
    .action(run(async () => (await import('./commands/sim.js')).sim));

  halab
    .command('export')
    .description(
      'a campaign of the simulator for a cluster of machines, as YAML: its Job, and how to merge the results',
    )
    .addArgument(new Argument('<what>').choices(['kubernetes']))
    .option('--runs <n>', 'seeds in all', count, 10_000)
    .option('--first-seed <n>', 'the first of them', count, 1)
    .option('--shards <n>', 'pods, each with a processor', count, 8)
    .addOption(new Option('--scenario <name>', 'as for sim').choices([...SCENARIO_NAMES, 'all']).default('all'))
    .option('--image <image>', 'an image with halab on its PATH', 'halab:latest')
    .option('--job-name <name>', 'of the Job', 'halab-sim')
    .option('--claim <name>', 'a PersistentVolumeClaim for the results (default: they are the logs)')
    .action(run(async () => (await import('./commands/export.js')).exportCommand));

  scripted(placed(halab.command('start-here')))
    .description('up, then the dashboard: what `npm start` does')
    .action(run(async () => (await import('./commands/start-here.js')).startHere));

  return halab.hook('preAction', (_, command) => refuseEmpty(command));
}

/** What is empty comes of a variable that is not set: `--dir "$LAB"` would mean the current directory. */
function refuseEmpty(command: Command): void {
  const values = command.optsWithGlobals();
  const options = [command, command.parent!].flatMap((one) => one.options);
  const option = options.find((one) => one.long !== '--command' && values[one.attributeName()] === '');
  const argument = command.registeredArguments.find((_, index) => command.processedArgs[index] === '');
  if (option !== undefined) command.error(`error: option '${option.flags}' is empty`);
  if (argument !== undefined) command.error(`error: argument '${argument.name()}' is empty`);
}

function addDrillCommands(halab: Command): void {
  const drill = halab.command('drill').description('break a cluster as a file says, and judge what comes of it');
  const commands = (): Promise<typeof import('./commands/drill.js')> => import('./commands/drill.js');
  json(drill.command('list'))
    .description('the drills that there are')
    .action(run(async () => (await commands()).listDrills));
  json(drill.command('show'))
    .description('what a drill does, what it expects and what it teaches')
    .argument('<drill>', 'name, or file')
    .action(run(async () => (await commands()).showDrill));
  scripted(json(placed(drill.command('run'))))
    .description('run a drill in a lab of its own, which is taken down afterwards; or in virtual time')
    .argument('<drills...>', 'names or files, one after the other; all: every bundled drill; clients: the client set')
    .option('--sim', 'in virtual time: the same drill, over seeds')
    .option('--ns <nameservice>', 'of several: the one that the drill is about, which then runs alone')
    .option('--runs <n>', 'how often; with --sim: over how many seeds', '1')
    .option('--seed <n>', "with --sim: the (first) seed (default: the drill's, else 1)")
    .option('--jobs <n>', 'with --sim: threads (default: one less than there are cores)')
    .option('--record', 'record it (a live run is recorded anyway)')
    .option('--no-record', 'do not record it')
    .action(run(async () => (await commands()).runDrillCommand));
  drill
    .command('new')
    .description('write a drill to begin with')
    .argument('<file>', 'where to: NAME.yaml')
    .action(run(async () => (await commands()).newDrill));
  json(drill.command('check'))
    .description('check drill files without running them')
    .argument('<files...>', 'drill files')
    .action(run(async () => (await commands()).checkDrills));
}

/** Returns the exit code, unless the command goes on (a dashboard). */
export async function main(argv: readonly string[]): Promise<void> {
  const [first, ...rest] = argv;
  if ((first === 'hdfs' || first === 'haadmin') && rest[0] !== '--help')
    return run(async () => (await import('./commands/hdfs.js')).hdfsInLab)(first, rest);
  const halab = program();
  for (const command of halab.commands) command.exitOverride();
  try {
    await withEscapedOutput(() => halab.parseAsync([...argv], { from: 'user' }));
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // Commander has printed help or the fault already.
    process.exitCode = error.exitCode === 0 ? Exit.OK : Exit.USAGE;
  }
}
