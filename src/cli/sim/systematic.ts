/** `halab sim --systematic`: faults at every step of a failover, and what they came to. */
import { writeFileSync } from 'node:fs';
import { runJobs } from '../../campaign/many.js';
import { describeBlow, formatStrikes } from '../../campaign/strikes.js';
import { Tally } from '../../campaign/summary.js';
import { trialsOf, type SystematicScenario, type Trial } from '../../campaign/systematic.js';
import { progressLine } from '../progress-line.js';
import { Exit, notice, print } from '../../tools/shared/terminal.js';
import type { SimOptions } from './options.js';
import { repeatLine, tellSummary } from './tell.js';

/** Returns the exit code. */
export async function systematicCommand(options: SimOptions, seed: number): Promise<number> {
  const scenarios: readonly SystematicScenario[] =
    options.scenario === 'zk' || options.scenario === 'ha' ? [options.scenario] : ['zk', 'ha'];
  const startedMs = performance.now();
  const tally = new Tally();
  const line = progressLine();
  let complete = true;
  for (const scenario of scenarios) {
    const trials = await trialsOf(scenario, seed);
    if (trials.length === 0) {
      notice(`halab sim: ${scenario}, seed ${seed}: there is no leader when the faults begin; try another seed`);
      complete = false;
    }
    await runJobs([trials], options.jobs, (result, trial) => {
      tally.add(result);
      if (options.json) print(JSON.stringify({ ...result, trial: trial.text }));
      else if (result.verdict === 'violated') {
        line.clear();
        tellTrial(trial, result.violations[0]!.check, result.violations[0]!.message);
      }
      line.show(`${scenario}: ${tally.runs} of ${trials.length} runs, ${tally.violated.length} violated`);
    });
  }
  line.clear();
  if (!options.json) tellSummary(tally.summary(), performance.now() - startedMs);
  return complete && tally.violated.length === 0 ? Exit.OK : Exit.FAILED;
}

let files = 0;

function tellTrial(trial: Trial, check: string, message: string): void {
  const { scenario, seed, options } = trial;
  const file = `halab-sim-${scenario}-${seed}-step${++files}.json`;
  writeFileSync(file, formatStrikes(options.strikes ?? []));
  print(`  ${trial.text}: ${message}`);
  for (const strike of options.strikes ?? [])
    print(`  ${strike.atMs.toFixed(3).padStart(10)} ms  ${describeBlow(strike)}`);
  print(`violated: ${check}; repeat it: ${repeatLine({ scenario, seed })} --faults ${file}`);
}
