/** The options of `halab sim`, and which of them go together. */
import { availableParallelism } from 'node:os';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { HalabCommand } from '../../commands/command.js';
import { readInputFile } from '../../config/input-file.js';
import type { Shard } from '../../campaign/many.js';
import { SCENARIO_NAMES, type ScenarioName } from '../../campaign/scenario.js';
import { parseStrikes, type Strike } from '../../campaign/strikes.js';

export interface SimOptions {
  readonly seed?: number;
  readonly seeds?: { readonly first: number; readonly last: number };
  readonly runs?: number;
  readonly firstSeed: number;
  readonly shard?: Shard;
  readonly scenario: ScenarioName | 'all';
  readonly json?: true;
  readonly trace?: true;
  readonly log?: true;
  readonly report?: string;
  readonly faults?: readonly Strike[];
  readonly systematic?: true;
  readonly shrink: boolean;
  readonly stopEarly?: true;
  readonly jobs: number;
}

export function simOptions(): Command {
  return new HalabCommand('halab sim', () => {})
    .commonOptions('--scenario', '--runs', '--seed', '--trace', '--report')
    .description(
      "Runs simulated clusters of the lab's own roles, in virtual time, under faults drawn from seeds, and checks " +
        'their invariants. The same seed gives the same run. `halab sim merge FILE...` adds up the results of shards.',
    )
    .addOption(new Option('--runs <n>', 'Number of seeds').argParser(wholeNumber).conflicts(['seed', 'seeds']))
    .option('--first-seed <n>', 'First seed', wholeNumber, 1)
    .addOption(new Option('--seed <n>', 'Run one seed').argParser(wholeNumber))
    .option('--seeds <a..b>', 'Range of seeds (default: 1..20); overrides --seed', seedRange)
    .option('--shard <i/n>', 'Run only the seeds whose remainder modulo n is i', shardOf)
    .addOption(
      new Option(
        '--scenario <name>',
        'zk: an ensemble and clients; reconfig: one whose voters change; ' +
          'readonly: one that serves reads without a quorum; qjm: JournalNodes and writers; ' +
          'ha: the whole cluster; data: the same with files, whose writers and DataNodes fail; ' +
          'recipes: clients with locks, queues and the like',
      )
        .choices([...SCENARIO_NAMES, 'all'])
        .default('all'),
    )
    .option('--json', 'Print one JSON object per run')
    .option('--trace', 'With --seed: print every event')
    .option('--log', 'Like --trace, but ignored with more than one seed')
    .option('--report <file>', 'With --seed and --scenario: write an HTML report')
    .option('--faults <file>', 'With --seed: inject these faults instead of random ones', strikesIn)
    .option('--systematic', 'Inject a 2 s fault at each step of a failover (zk, ha)')
    .option('--no-shrink', 'Do not minimize the faults of the first failing seed')
    .option('--stop-early', 'End a run at its first violation')
    .option('--jobs <n>', 'Number of threads; 0 means 1', wholeNumber, availableParallelism())
    .exitOverride();
}

/** Resolves the spellings that the first release accepted: `--log`, `--jobs 0`, and `--seed` beside `--seeds`. */
export function withAliases({ seed, seeds, log, ...others }: SimOptions): SimOptions {
  const options = { ...others, jobs: Math.max(1, others.jobs) };
  const isTracedRange = log === true && seeds !== undefined && seeds.first === seeds.last;
  if (seeds !== undefined && !isTracedRange) return { ...options, seeds };
  const only = seeds?.first ?? seed;
  return only === undefined ? options : { ...options, seed: only, ...(log === true ? { trace: true } : {}) };
}

/** What cannot go together, in words. */
export function contradiction(options: SimOptions): string | undefined {
  const one = options.seed !== undefined && options.scenario !== 'all';
  if (options.trace && options.seed === undefined) return '--trace requires --seed';
  if (options.report !== undefined && !one) return '--report requires --seed and --scenario';
  if (options.faults !== undefined && !one) return '--faults requires --seed and --scenario';
  if (options.shard !== undefined && options.seed !== undefined) return '--shard cannot be used with a single seed';
  if (options.systematic && ['reconfig', 'readonly', 'recipes'].includes(options.scenario))
    return '--systematic supports only the scenarios zk and ha';
  if (options.systematic && options.scenario === 'qjm')
    return '--systematic does not support the scenario qjm; use zk or ha';
  if (options.systematic && (options.runs !== undefined || options.seeds !== undefined || options.shard !== undefined))
    return '--systematic runs a single seed; specify it with --seed';
  return undefined;
}

function wholeNumber(text: string): number {
  if (!/^\d{1,15}$/.test(text)) throw new InvalidArgumentError('Expected a whole number.');
  return Number(text);
}

function seedRange(text: string): { first: number; last: number } {
  const match = /^(\d{1,15})\.\.(\d{1,15})$/.exec(text);
  if (match === null || Number(match[2]) < Number(match[1]))
    throw new InvalidArgumentError('Expected a range such as 1..200.');
  return { first: Number(match[1]), last: Number(match[2]) };
}

function shardOf(text: string): Shard {
  const match = /^(\d{1,6})\/(\d{1,6})$/.exec(text);
  if (match === null || Number(match[1]) >= Number(match[2]))
    throw new InvalidArgumentError('Expected a shard such as 0/8, 1/8, ... 7/8.');
  return { index: Number(match[1]), of: Number(match[2]) };
}

function strikesIn(file: string): readonly Strike[] {
  return parseStrikes(readInputFile(file, { limit: 'yamlBytes', allowPipe: true }).toString('utf8'), file);
}
