/**
 * `halab sim`: the lab's roles in virtual time, under faults drawn from a seed. Every failure is told with the one line
 * that repeats it, event for event; the first one is shrunk to the faults that matter.
 */
import { CommanderError } from 'commander';
import { checkOptionLimit } from '../base/limits.js';
import { reportRejection, runCampaign, runTimed, type TimedResult } from '../campaign/many.js';
import { SCENARIO_NAMES } from '../campaign/scenario.js';
import { SHARD_FORMAT, Tally, type CampaignLine } from '../campaign/summary.js';
import { configureHelp } from '../commands/help.js';
import { progressLine } from './progress-line.js';
import { mergeCommand } from './sim/merge.js';
import { contradiction, simOptions, withAliases, type SimOptions } from './sim/options.js';
import { reportSeed } from './sim/report.js';
import { systematicCommand } from './sim/systematic.js';
import { tellRun, tellShrunk, tellSummary } from './sim/tell.js';
import { Exit, notice, print } from '../tools/shared/terminal.js';

const SHRINK_LIMITS = { runs: 300, ms: 120_000 };

/** Returns the exit code: 0 all held, 1 a violation, 2 wrong usage. */
export async function simCommand(args: readonly string[]): Promise<number> {
  if (args[0] === 'merge') return mergeCommand(args.slice(1));
  const command = simOptions();
  // `halab help --all sim` passes both options on.
  configureHelp(command, args.includes('--all') ? 'all' : 'first page');
  try {
    command.parse([...args], { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return error.exitCode === 0 ? Exit.OK : Exit.USAGE;
  }
  const options = withAliases(command.opts<SimOptions>());
  const wrong = contradiction(options);
  if (wrong !== undefined) {
    notice(`halab sim: ${wrong}`);
    return Exit.USAGE;
  }
  checkOptionLimit('jobs', options.jobs, `--jobs ${options.jobs}`);
  if (options.shard !== undefined)
    checkOptionLimit('shards', options.shard.of, `--shard ${options.shard.index}/${options.shard.of}`);
  process.on('unhandledRejection', reportRejection);
  if (options.systematic) return systematicCommand(options, options.seed ?? options.firstSeed);
  return options.seed === undefined ? many(options) : one(options, options.seed);
}

const scenariosOf = ({ scenario }: SimOptions) => (scenario === 'all' ? SCENARIO_NAMES : [scenario]);

async function one(options: SimOptions, seed: number): Promise<number> {
  let held = true;
  for (const scenario of scenariosOf(options)) {
    const how = {
      stopEarly: options.stopEarly === true,
      strikes: options.faults,
      onLine: options.trace
        ? (nowMs: number, who: string, text: string) =>
            print(`${nowMs.toFixed(3).padStart(11)} ${who.padEnd(7)} ${text}`)
        : undefined,
    };
    const result =
      options.report === undefined
        ? await runTimed(scenario, seed, how)
        : await reportSeed(scenario, seed, options.report, how);
    if (options.json) print(JSON.stringify(result));
    else tellRun(result, options.faults === undefined ? '' : ' with the same --faults');
    if (result.verdict === 'held') continue;
    if (!options.json && options.shrink && held && options.faults === undefined)
      await tellShrunk(result, SHRINK_LIMITS);
    held = false;
  }
  return held ? Exit.OK : Exit.FAILED;
}

async function many(options: SimOptions): Promise<number> {
  const scenarios = scenariosOf(options);
  const { first, last } = options.seeds ?? {
    first: options.firstSeed,
    last: options.firstSeed + (options.runs ?? 20) - 1,
  };
  const given = options.seeds === undefined ? `--runs ${options.runs}` : `--seeds ${first}..${last}`;
  checkOptionLimit('runs', Math.ceil((last - first + 1) / (options.shard?.of ?? 1)), given);
  if (options.json && options.runs !== undefined) {
    const campaign = { scenarios, firstSeed: first, lastSeed: last };
    const shard = options.shard ?? { index: 0, of: 1 };
    print(JSON.stringify({ campaign, shard, format: SHARD_FORMAT } satisfies CampaignLine));
  }
  const startedMs = performance.now();
  const tally = new Tally();
  const { index, of } = options.shard ?? { index: 0, of: 1 };
  const seeds = Math.floor((last - index) / of) - Math.floor((first - 1 - index) / of);
  const line = progressLine();
  await runCampaign({
    scenarios,
    firstSeed: first,
    lastSeed: last,
    shard: options.shard,
    jobs: options.jobs,
    stopEarly: options.stopEarly === true,
    onResult(result: TimedResult) {
      tally.add(result);
      if (options.json) print(JSON.stringify(result));
      else if (result.verdict === 'violated') {
        line.clear();
        tellRun(result);
      }
      const tookMs = performance.now() - startedMs;
      line.show(
        `${tally.runs} of ${seeds * scenarios.length} runs, ${((1000 * tally.runs) / tookMs).toFixed(1)} runs/s, ` +
          `${Math.round(tally.virtualMs / tookMs)} times real time, ${tally.violated.length} violated`,
      );
    },
  });
  line.clear();
  const summary = tally.summary();
  if (!options.json) {
    const [worst] = summary.violated;
    if (worst !== undefined && options.shrink) await tellShrunk(worst, SHRINK_LIMITS);
    tellSummary(summary, performance.now() - startedMs);
  }
  return summary.violated.length === 0 ? Exit.OK : Exit.FAILED;
}
