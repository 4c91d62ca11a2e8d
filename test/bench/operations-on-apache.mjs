// Runs generated operations on halab's roles and on Apache's daemons, and prints where they differ.
//   npm run test:operations -- RESULTS [SEED...]
// RESULTS/SEED/ keeps each run's result and logs. A run that has a result is not repeated, so it can be resumed.
// A seed such as 7 draws stops, starts and commands, and one such as net-7 draws network faults.
//   --new N                    also run N random seeds of the first kind
//   --only halab|apache|none   run only on this runtime; `none` only compares
//   --again                    repeat the runs
//   --record                   store Apache's results in test/oracle/operations/apache, for the simulated test
import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { differencesOf, OTHER_LEADER } from '../oracle/operations/compare.mjs';
import { isSeed } from '../oracle/operations/seeds.mjs';
import { KeptRuns, root, usage } from './kept-runs.mjs';

const RUNTIMES = { halab: [], apache: ['--hadoop', '3.3.6', '--zookeeper', '3.8.4'] };

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    new: { type: 'string', default: '0' },
    only: { type: 'string' },
    again: { type: 'boolean' },
    record: { type: 'boolean' },
  },
});
const [resultsDir, ...named] = positionals;
const seeds = [...named, ...Array.from({ length: Number(options.new) }, () => `${randomInt(10_000, 1_000_000)}`)];
if (resultsDir === undefined) usage('Specify a directory for the results.');
if (seeds.length === 0 || !seeds.every(isSeed)) usage('Specify seeds such as 7 or net-7, or --new N.');
if (![...Object.keys(RUNTIMES), 'none', undefined].includes(options.only))
  usage('--only must be halab, apache or none.');

/** Only the client that fails over repeats a write. Its paths end in wLANE-N. */
const isOfFailoverClient = (line) => /^\S+\/w\d+-\d+ /.test(line);

/** A run on Apache is valid if its only flaw is the loss of repeated writes, which the outcomes do not count. */
function isValid({ verdict, violations, steps, client }, runtime) {
  if (verdict !== 'failed' || runtime !== 'apache') return verdict === 'passed';
  const lostOnlyRepeated = client.lostCount > 0 && client.lost.filter(isOfFailoverClient).length === client.lostCount;
  return lostOnlyRepeated && violations.length === 0 && steps.every(({ error }) => error === undefined);
}

const runs = new KeptRuns(resultsDir, { ...options, program: 'test/oracle/operations/run-live.mjs' });
const total = { operations: 0, failovers: 0, differences: 0 };
for (const seed of seeds) {
  const [own, apache] = Object.entries(RUNTIMES).map(([runtime, releases]) => {
    if (runtime === (options.only ?? runtime)) runs.run(seed, runtime, [seed, ...releases]);
    const result = runs.stored(seed, runtime);
    if (result !== undefined && !isValid(result, runtime)) {
      console.log(`seed ${seed} on ${runtime}: ${result.verdict}: ${result.error ?? join(resultsDir, seed)}`);
      process.exitCode = 1;
    }
    return result;
  });
  if (options.record && apache !== undefined && isValid(apache, 'apache')) {
    const lines = apache.operations.map((each, at) => `${JSON.stringify({ ...each, apache: apache.outcomes[at] })}\n`);
    writeFileSync(join(root, `test/oracle/operations/apache/${seed}.ndjson`), lines.join(''));
  }
  if (own?.outcomes === undefined || apache?.outcomes === undefined) continue;
  const differences = differencesOf(apache.operations, own.outcomes, apache.outcomes);
  for (const difference of differences) console.log(`seed ${seed}, operation ${difference}`);
  if (differences.some((line) => !line.endsWith(OTHER_LEADER))) process.exitCode = 1;
  total.operations += apache.operations.length;
  total.failovers += apache.outcomes.filter(({ isFailover }) => isFailover).length;
  total.differences += differences.length;
}
console.log(
  `${total.operations} operations, ${total.failovers} with a failover on Apache, ${total.differences} differ`,
);
