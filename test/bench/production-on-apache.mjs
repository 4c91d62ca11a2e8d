// Runs drawn production clusters on Apache's daemons, each with a kill and one other failure, and prints where
// halab's outcome, `predict` or `explain` differs. It measures times, so run nothing beside it.
//   npm run test:production -- RESULTS SEED...
// RESULTS/SEED/ keeps each run's result and logs. A run that has a result is not repeated, so it can be resumed.
//   --again    repeat the runs
//   --record   store the results and logs in test/oracle/production/apache, for the simulated test
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { gzipSync } from 'node:zlib';
import { scrub, trim } from '../apache/incidents/trim.ts';
import { compareWithApache, RELEASES } from '../oracle/production/compare.mjs';
import { FIRST_PRODUCTION_SEED } from '../oracle/production/draw.mjs';
import { KeptRuns, root, seconds, usage } from './kept-runs.mjs';

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { again: { type: 'boolean' }, record: { type: 'boolean' } },
});
const [resultsDir, ...seeds] = positionals;
if (seeds.length === 0 || !seeds.every((seed) => seed >= FIRST_PRODUCTION_SEED))
  usage(`Specify a directory for the results, and seeds from ${FIRST_PRODUCTION_SEED} on.`);

function logsOf(seed) {
  const dir = join(resultsDir, seed, 'apache/logs');
  return readdirSync(dir)
    .filter((name) => /^[^.]+\.log$/.test(name))
    .map((name) => ({ name, text: readFileSync(join(dir, name), 'utf8') }));
}

function record(seed, outcomes, logs) {
  const neutral = (text) => scrub(text.replaceAll(resolve(resultsDir, seed), '/data'), 'lab-machine');
  const kept = logs.map(({ name, text }) => ({ name, text: trim(neutral(text)) }));
  const bytes = gzipSync(JSON.stringify({ outcomes, logs: kept }), { level: 9 });
  writeFileSync(join(root, `test/oracle/production/apache/${seed}.json.gz`), bytes);
}

const runs = new KeptRuns(resultsDir, { ...options, program: 'test/oracle/production/run-live.mjs' });
let failed = 0;
for (const seed of seeds)
  runs.run(seed, 'apache', [seed, '--hadoop', RELEASES.hadoop, '--zookeeper', RELEASES.zookeeper]);
for (const seed of seeds) {
  const { outcomes, error } = runs.stored(seed, 'apache');
  const logs = outcomes && logsOf(seed);
  const { times = [], differences = [error] } = outcomes
    ? await compareWithApache(Number(seed), { outcomes, logs })
    : {};
  if (options.record && outcomes) record(seed, outcomes, logs);
  const text = (ms) => (ms === null ? 'no end' : seconds(ms));
  for (const { failure, ms, medianMs } of times)
    console.log(`${seed} ${failure}: ${text(ms)}, predicted median ${text(medianMs)}`);
  for (const difference of differences) console.log(`${seed} DIFFERS: ${difference}`);
  if (differences.length > 0) failed++;
}
console.log(`${seeds.length} clusters, ${failed} differ`);
process.exitCode = failed === 0 ? 0 : 1;
