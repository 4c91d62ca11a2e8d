// Pastes the advice for half of a drawn cluster's worst outage into its files, and measures the failures that missed
// that budget on Apache's daemons. It measures times, so run nothing beside it.
//   node test/bench/advice-on-apache.mjs SEED...
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { adviceXml } from '../../dist/predict/output/words.js';
import { withAdvice } from '../oracle/production/advice.mjs';
import { RELEASES } from '../oracle/production/compare.mjs';
import { root, seconds } from './kept-runs.mjs';

for (const seed of process.argv.slice(2).map(Number))
  await withAdvice(seed, RELEASES.hadoop, ({ copyWith, budgetMs }, { advice, budget }) => {
    if (!advice.isPossible) return console.log(`${seed}: no advice meets ${seconds(budgetMs)}`);
    // A pause that is survived lasts as long on any runtime.
    const failures = budget.failures.flatMap(({ failure, isMet }) => (isMet || failure === 'gc-pause' ? [] : failure));
    const args = ['--hadoop', RELEASES.hadoop, '--zookeeper', RELEASES.zookeeper, '--failure', ...failures];
    const words = ['predict', copyWith(adviceXml(advice)), '--measure', '--json', ...args];
    const { stdout, stderr } = spawnSync(join(root, 'lab/bin/halab'), words, { encoding: 'utf8' });
    const { predicted } = JSON.parse(stdout);
    if (predicted === undefined) throw new Error(stdout + stderr);
    for (const { failure, withoutWrites, measured, measureError } of predicted) {
      const isClose = measured.kind === 'ends' && measured.ms <= budgetMs + Math.max(4000, budgetMs / 4);
      if (!isClose) process.exitCode = 1;
      console.log(
        `${seed} ${failure}: budget ${seconds(budgetMs)}, predicted ${seconds(withoutWrites.ms)}, measured ` +
          `${measureError ?? seconds(measured.ms)}${isClose ? '' : ' MISSED'}`,
      );
    }
  });
