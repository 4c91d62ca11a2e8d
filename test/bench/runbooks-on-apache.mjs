// Rehearses the runbooks on halab's roles and on Apache's daemons, and prints a Markdown table of the outcomes.
//   node lab/setup.mjs && node test/bench/runbooks-on-apache.mjs RESULTS [RUNBOOK...] > table.md
// RESULTS/RUNBOOK/ keeps each run's result and logs. A run that has a result is not repeated, so it can be resumed.
//   --only halab|3.3.6|3.4.3|none   run only on this runtime; `none` only prints the table
//   --again                         repeat the runs of the runbooks that are named
//   --minutes N                     start no run after N minutes
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { cell, KeptRuns, root, seconds, usage } from './kept-runs.mjs';

const RUNTIMES = {
  'halab': [],
  '3.3.6': ['--hadoop', '3.3.6', '--zookeeper', '3.8.4'],
  '3.4.3': ['--hadoop', '3.4.3', '--zookeeper', '3.9.7'],
};

const { values: options, positionals } = parseArgs({
  allowPositionals: true,
  options: { only: { type: 'string' }, again: { type: 'boolean' }, minutes: { type: 'string' } },
});
const [resultsDir, ...named] = positionals;
const runtimes = Object.keys(RUNTIMES);
// The runbooks for upgrades need two releases.
const ids = readdirSync(join(root, 'lab/runbooks'))
  .flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? [])
  .filter((id) => !id.endsWith('-upgrade'));
const unknown = named.find((id) => !ids.includes(id));
if (resultsDir === undefined) usage('Specify a directory for the results.');
if (unknown !== undefined) usage(`${unknown} is not a runbook.`);
if (![...runtimes, 'none', undefined].includes(options.only)) usage(`--only must be ${runtimes.join(', ')} or none.`);
if (options.again && named.length === 0) usage('--again needs the ids of runbooks.');

const runs = new KeptRuns(resultsDir, options);
for (const id of named.length > 0 ? named : ids) {
  // The small cluster has one ZooKeeper server and one DataNode, which saves four JVMs.
  const topology = id === 'resync-zookeeper' ? [] : [join(root, 'test/runbook/small')];
  for (const runtime of runtimes.filter((each) => each === (options.only ?? each)))
    runs.run(id, runtime, ['runbook', id, '--rehearse', ...topology, ...RUNTIMES[runtime]]);
}

const outcome = (result) =>
  result?.verdict === 'passed' ? `passed in ${seconds(result.drill.durationMs)}` : (result?.verdict ?? 'no result');
console.log(`| Runbook | ${runtimes.join(' | ')} |\n|---|${'---|'.repeat(runtimes.length)}`);
for (const id of ids) console.log(`| ${[id, ...runtimes.map((each) => outcome(runs.stored(id, each)))].join(' | ')} |`);
console.log();
for (const id of ids)
  for (const runtime of runtimes) {
    const { reason, error = reason } = runs.stored(id, runtime) ?? {};
    if (error !== undefined) console.log(`- ${id} on ${runtime}: ${cell(error.replaceAll('\n', ' '))}`);
  }
