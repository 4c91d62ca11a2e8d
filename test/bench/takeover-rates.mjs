/**
 * Measures what grows in a takeover of Apache's NameNode, and prints the table RATES of src/predict/scale.ts. It runs
 * one JVM for at most three minutes, and needs the jars that `halab up --hadoop VERSION` has fetched.
 *
 *   node test/bench/takeover-rates.mjs [VERSION]
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import { directoryOf, jarsIn } from '../../dist/cluster/runtime/apache/release.js';

const [version = '3.3.6'] = process.argv.slice(2);
const FILES_PER_ROUND = 300_000;
const ROUNDS = 10;
/** No round starts after this time. */
const LIMIT_SECONDS = 130;
const ADDRESS = `127.77.${process.pid % 250}.1`;

const work = mkdtempSync(join(tmpdir(), 'halab-rates-'));
const takeovers = [];
try {
  for (const name of ['hdfs', 'static']) mkdirSync(join(work, 'webapps', name), { recursive: true });
  mkdirSync(join(work, 'shared'));
  writeFileSync(
    join(work, 'log4j.properties'),
    'log4j.rootLogger=ERROR,out\nlog4j.appender.out=org.apache.log4j.ConsoleAppender\n' +
      'log4j.appender.out.target=System.err\nlog4j.appender.out.layout=org.apache.log4j.SimpleLayout\n',
  );
  const classPath = [work, ...jarsIn('hadoop', directoryOf({ product: 'hadoop', version }, process.env))];
  const options = ['-Xms6g', '-Xmx6g', '-XX:+UseParallelGC', '--add-opens', 'java.base/java.lang=ALL-UNNAMED'];
  const program = [join(import.meta.dirname, 'TakeoverRates.java'), work, ADDRESS];
  const args = [...options, '-cp', classPath.join(delimiter), ...program, FILES_PER_ROUND, ROUNDS, LIMIT_SECONDS];
  for await (const line of execa('java', args.map(String), { stderr: 'inherit' })) {
    if (!line.startsWith('{')) continue;
    console.error(line);
    takeovers.push(JSON.parse(line));
  }
} finally {
  rmSync(work, { recursive: true, force: true });
}

// In its first round the JVM still compiles the code that a long-running standby has compiled.
const warm = takeovers.filter(({ round }) => round > 0);
if (warm.length === 0) throw new Error('the machine is too slow or too busy: only one round finished');
const idle = takeovers.filter(({ edits }) => edits < 100);
const idleMs = (round) => Math.min(...idle.filter((each) => each.round === round).map(({ ms }) => ms));
const replays = warm.filter(({ edits }) => edits >= 100);
const maxNames = warm.at(-1).names;

function row(values, measuredUpTo) {
  const sorted = values.toSorted((a, b) => a - b);
  const median = (sorted[(sorted.length - 1) >> 1] + sorted[sorted.length >> 1]) / 2;
  const [least, typical, most] = [sorted[0], median, sorted.at(-1)].map(Math.round);
  return `{ least: ${least}, typical: ${typical}, most: ${most}, measuredUpTo: ${measuredUpTo} }`;
}

const perEdit = replays.map(({ round, edits, ms }) => (1e6 * (ms - idleMs(round))) / edits);
// The growth since the first round leaves out the fixed cost of a transition.
const [{ names: firstNames }] = takeovers;
const perName = idle
  .filter(({ round, names }) => round > 0 && names >= maxNames / 2)
  .map(({ names, ms }) => (1e6 * Math.max(0, ms - idleMs(0))) / (names - firstNames));
console.log(`const RATES = {
  measuredOn: 'Hadoop ${version}, ${availableParallelism()} cores',
  edit: ${row(perEdit, Math.max(...replays.map(({ edits }) => edits)))},
  name: ${row(perName, maxNames)},
} as const;`);
