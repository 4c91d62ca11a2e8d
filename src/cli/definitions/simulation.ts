/** Definitions of `predict`, `sim`, `export` and `recipe`. command.ts explains the methods. */
import { Argument, InvalidArgumentError, Option } from 'commander';
import { SCENARIO_NAMES } from '../../campaign/scenario.js';
import { FAILURE_NAMES, type FailureName } from '../../predict/failure-name.js';
import { DEFAULT_RUNS } from '../../predict/timing.js';
import type { HalabCommand } from '../../commands/command.js';
import { count, property } from '../../commands/values.js';

function failures(name: string, before: readonly FailureName[] = []): readonly FailureName[] {
  const found = FAILURE_NAMES.find((known) => known === name);
  if (found === undefined) throw new InvalidArgumentError(`Allowed choices are ${FAILURE_NAMES.join(', ')}.`);
  return [...before, found];
}

export function addSimulationCommands(halab: HalabCommand): void {
  halab
    .command('predict')
    .group('simulation')
    .summary('Predict the outages of your configuration, and shorten them')
    .description(
      'Read configuration files and predict how long each kind of failure stops writes, and what to fix. With a ' +
        'budget, it finds the timers that meet it, and what they cost. Only --measure starts labs.',
    )
    .argument('<topology>', 'Topology file, or a Hadoop configuration directory with or without a zoo.cfg')
    .option(
      '--max-outage <budget>',
      'Exit with 1 if an outage is longer, such as 30s or host-dark=1m, or a finding is an error; can be repeated',
      (entry: string, before: readonly string[] = []) => [...before, entry],
    )
    .option('--set <key=value>', 'Override a Hadoop property or a key of zoo.cfg; can be repeated', property)
    .option('--html <file>', 'Write a report as a self-contained page')
    .option('--markdown <file>', 'Write it as Markdown; - is standard output')
    .option('--junit <file>', 'Write the verdict of --max-outage as JUnit XML')
    .option('--measure', "Also run each failure in a private lab, on Apache's daemons with --hadoop and --zookeeper")
    .option('--findings', 'Print only the configuration findings, without simulating')
    .option('--verbose', 'Also print the phases of each failure, and the details of each finding')
    .option('--failure <name...>', `Simulate only these failures: ${FAILURE_NAMES.join(', ')}`, failures)
    .option('--hadoop <version>', "Use this release's defaults (default: 3.3.6), and list its known bugs")
    .option('--zookeeper <version>', 'List the known bugs of this ZooKeeper release')
    .option('--namespace-size <n>', 'Number of files and directories, such as 80M (default: a small namespace)')
    .option('--edit-rate <n>', 'Edit log transactions per second, such as 5k (default: idle)')
    .option('--runs <n>', "Simulated runs per failure, spread evenly over its timer's phases", String(DEFAULT_RUNS))
    .option('--seed <n>', 'Seed of the first run', '1')
    .option('--vary <key=a..b[:steps]>', 'Compare several values of a key (also KEY=a,b,c)')
    .option('--svg <file>', 'Write a chart of the results of --vary')
    .option('--ns <nameservice>', 'Nameservice that fails in a federated cluster (default: the first)')
    .option('--strict', 'Exit with 1 if a finding is an error, or a lab refuses the files')
    .option('--jobs <n>', 'Number of threads (default: one per core)')
    .addOption(
      new Option('--profile <profile>', 'The timers of the files, or short ones').choices(['production', 'fast']),
    )
    .completes({ '--failure': { words: FAILURE_NAMES } })
    .jsonOption()
    .commonOptions('--max-outage', '--set', '--findings', '--html', '--verbose')
    .example('halab predict /etc/hadoop/conf', 'Predict every kind of failure')
    .example('halab predict conf --hadoop 3.4 --namespace-size 80M --edit-rate 5k', 'A large, busy cluster')
    .example('halab predict conf --findings --hadoop 3.3.6 --zookeeper 3.9.3', 'Also list the known bugs')
    .example('halab predict /etc/hadoop/conf --max-outage 30s --html report.html', 'Find the timers for a budget')
    .runs(async () => (await import('../commands/predict.js')).predictCommand);

  // Its options and its help are in ../sim/options.ts.
  halab
    .command('sim')
    .group('simulation')
    .description('Run random fault schedules in the simulator')
    .allowUnknownOption()
    .helpOption(false)
    .argument('[args...]')
    .example('halab sim --scenario ha --runs 100', 'Simulate the whole cluster with 100 seeds')
    .runs(async () => (await import('../commands/sim.js')).sim);

  halab
    .command('export')
    .group('simulation')
    .summary('Print a Kubernetes Job for a simulation campaign')
    .description('Print a Kubernetes Job that runs a simulation campaign in shards, and how to merge their results.')
    .addArgument(new Argument('<what>', 'Output format').choices(['kubernetes']))
    .option('--runs <n>', 'Total number of seeds', count, 10_000)
    .option('--first-seed <n>', 'First seed', count, 1)
    .option('--shards <n>', 'Number of pods, each with one CPU', count, 8)
    .addOption(
      new Option('--scenario <name>', 'Scenario, as for `halab sim`')
        .choices([...SCENARIO_NAMES, 'all'])
        .default('all'),
    )
    .option('--image <image>', 'Container image with halab on its PATH', 'halab:latest')
    .option('--job-name <name>', 'Name of the Job', 'halab-sim')
    .option('--claim <name>', "PersistentVolumeClaim for the results (default: the pods' logs)")
    .example('halab export kubernetes --runs 100000 --shards 32', 'Spread 100,000 seeds over 32 pods')
    .runs(async () => (await import('../commands/export.js')).exportCommand);

  halab
    .command('recipe')
    .group('clients')
    .summary('Run a ZooKeeper recipe, such as a lock or an election')
    .description('Run a ZooKeeper recipe (lock, election, queue and others) with several clients and report its cost.')
    .argument('[name]', 'Recipe to run (default: list the recipes)')
    .option('--clients <n>', 'Number of clients', count, 4)
    .option('--for <duration>', 'Duration, such as 3s or 500ms', '3s')
    .option('--sim', 'Use a simulated ensemble; no lab is needed')
    .option('--seed <n>', 'With --sim: the seed that determines every delay', count, 1)
    .option('--client <n>', 'Run only this client, until Ctrl-C', count)
    .completes({ name: 'recipe' })
    .jsonOption()
    .labOptions()
    .commonOptions('--clients', '--for', '--sim')
    .example('halab recipe', 'List the recipes')
    .example('halab recipe lock --clients 8 --sim', 'Let eight simulated clients compete for a lock')
    .runs(async () => (await import('../commands/recipe.js')).recipe);
}
