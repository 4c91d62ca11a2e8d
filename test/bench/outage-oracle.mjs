// Judges the list of outages of this checkout and of OTHER with this checkout's oracle. Each seed is simulated once,
// and its entries are folded by both builds. SEEDS are numbers or ranges, separated by commas. One line for each seed
// is appended to FILE, whose seeds are not repeated, and the totals of that file are printed.
//   node lab/setup.mjs && node test/bench/outage-oracle.mjs SEEDS FILE [OTHER]
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import '../setup/compiled-imports.mjs';
import { V8_FLAGS } from '../setup/v8-flags.ts';

for (const flag of V8_FLAGS) setFlagsFromString(flag);
const { judgeOutages } = await import('../oracle/outages/judge.js');
const { LAB, listedOf, trialOf } = await import('../oracle/outages/run.js');

const [ranges, file, other] = process.argv.slice(2);
const MODULES = [
  'dashboard/history/history',
  'dashboard/history/status',
  'dashboard/history/outages',
  'report/outages',
];
const builds = {};
for (const [name, checkout] of Object.entries({ this: join(import.meta.dirname, '../..'), ...(other && { other }) })) {
  const modules = await Promise.all(MODULES.map((path) => import(resolve(checkout, `dist/${path}.js`))));
  builds[name] = Object.assign({}, ...modules);
}

const rowsOf = () => (existsSync(file) ? readFileSync(file, 'utf8').trim().split('\n').map(JSON.parse) : []);
const done = new Set(rowsOf().map(({ seed }) => seed));
const seeds = ranges.split(',').flatMap((range) => {
  const [first, last = first] = range.split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, index) => first + index);
});
for (const seed of seeds.filter((each) => !done.has(each))) {
  const trial = await trialOf(seed);
  const { map, entries } = trial.run;
  const row = { seed };
  for (const [name, build] of Object.entries(builds)) {
    const start = build.newHistory(map, build.emptyStatus(map, LAB), 1000);
    const listed = listedOf(build.foldEntries(start, entries), trial.run, build);
    row[name] = { ...(await judgeOutages(trial, listed)), causes: listed.map(({ cause }) => cause) };
  }
  appendFileSync(file, `${JSON.stringify(row)}\n`);
}

const KINDS = {
  period: /listed|acknowledged/,
  'exceeds phase': /which took/,
  'not in force': /not in force/,
  'no difference': /changes nothing|no injected fault/,
  unnamed: /unnamed/,
};
const totalsOf = (results) => ({
  seeds: results.length,
  failed: results.filter(({ complaints }) => complaints.length > 0).length,
  ...Object.fromEntries(
    Object.entries(KINDS).map(([kind, pattern]) => [
      kind,
      results.filter(({ complaints }) => complaints.some((text) => pattern.test(text))).length,
    ]),
  ),
  'not judged': results.filter(({ notJudged }) => notJudged.length > 0).length,
  outages: results.flatMap(({ causes }) => causes).length,
  unknown: results.flatMap(({ causes }) => causes).filter((cause) => cause === 'unknown').length,
});
console.table(
  Object.fromEntries(Object.keys(builds).map((name) => [name, totalsOf(rowsOf().map((row) => row[name]))])),
);
