/**
 * Usage: node test/bench/wrapped-programs.mjs CHECKOUT [PAIRS]
 * Times system programs and loops of builtins in the lab shell of this tree and of another built checkout, in
 * alternating pairs. Each cell has the ratio of the medians, this tree's over the other's, and this tree's time.
 */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const [root, other, pairs = 41] = [join(import.meta.dirname, '../..'), ...process.argv.slice(2)];
const box = fs.realpathSync(fs.mkdtempSync(join(tmpdir(), 'halab-bench-')));
const [conf, own, stored] = ['conf', 'own', 'data/hdfs/namenode/current'].map((name) => join(box, name));
const names = Array.from({ length: 1000 }, (_, at) => `file-${at}`);

function fill(directory) {
  fs.mkdirSync(directory, { recursive: true });
  for (const name of names) fs.writeFileSync(join(directory, name), 'x');
}

function shellOf(checkout, at) {
  const words = ['shell', 'm1', '--dir', join(box, `lab${at}`), '--topology', conf, '-c', 'env -0'];
  const env = { PATH: process.env.PATH, HOME: join(box, 'home'), LANG: 'C.UTF-8' };
  const text = execFileSync(join(checkout, 'lab/bin/halab'), words, { env, cwd: own, encoding: 'utf8' });
  const inside = Object.fromEntries(text.split('\0').map((line) => line.split(/=(.*)/s)));
  for (const directory of [stored, `${stored}.old`]) fill(join(inside.HALAB_ROOT, directory));
  return inside;
}

/** Bash takes the time, so that the cost of starting a process from Node does not dilute the ratio. */
function timeMs(env, words) {
  const line = 'a=$EPOCHREALTIME; "$@" > /dev/null || exit; echo "$a $EPOCHREALTIME"';
  const [from, to] = `${execFileSync('/bin/bash', ['-pc', line, 'bash', ...words], { env, cwd: own })}`.split(' ');
  return (to - from) * 1000;
}

/** The time of the whole bash process, and that of the loop alone. */
function timeLoopMs(env, file) {
  const line = 'a=$EPOCHREALTIME; "$0" || exit; echo "$a $EPOCHREALTIME"';
  const [start, end, from, to] = `${execFileSync('/bin/bash', ['-pc', line, file], { env, cwd: own })}`.split(/\s/);
  return [(to - from) * 1000, (end - start) * 1000];
}

/** Returns the results of `measure` for each of the two shells. */
function alternate(shells, count, measure) {
  const results = [[], []];
  for (let pair = 0; pair < count; pair++)
    for (const at of pair % 2 ? [0, 1] : [1, 0]) results[at].push(measure(shells[at]));
  return results;
}

function cell(label, times) {
  const [ours, theirs] = times.map(median);
  return `${label}: ${(ours / theirs).toFixed(2)} (${ours.toFixed(1)} ms)`.padEnd(26);
}

const median = (values) => values.toSorted((a, b) => a - b)[values.length >> 1];
const within = (directory, entries = names) => entries.map((name) => join(directory, name));
const programs = within('/usr/bin', fs.readdirSync('/usr/bin').reverse());

const COMMANDS = {
  'ls, /usr/bin': (count) => ['ls', ...programs.slice(0, count)],
  'ls, /usr/bin, over ssh': (count) => ['env', 'HALAB_REMOTE=m1', 'ls', ...programs.slice(0, count)],
  "cat, the machine's files": (count) => ['cat', ...within(own).slice(0, count)],
  "cat, the host's storage": (count) => ['cat', ...within(stored).slice(0, count)],
  'cat, relative names': (count) => ['cat', ...names.slice(0, count)],
  "touch, the machine's files": (count) => ['touch', ...within(own).slice(0, count)],
  "touch, the host's storage": (count) => ['touch', ...within(stored).slice(0, count)],
  'cp, into the storage': (count) => ['cp', ...within(own).slice(0, count), stored],
  "grep, the machine's files": (count) => ['grep', '-q', 'x', ...within(own).slice(0, count)],
  'chmod 644': (count) => ['chmod', '644', ...within(own).slice(0, count)],
  'rm -f, missing files': (count) => ['rm', '-f', ...within(box).slice(0, count)],
  'mv -n, out of the storage': (count) => ['mv', '-n', ...within(stored).slice(0, count), own],
  'mv -n, within the storage': (count) => ['mv', '-n', ...within(stored).slice(0, count), `${stored}.old`],
  'find, resolved in full': (count) => ['find', ...within(stored).slice(0, count)],
};

const COLONS = 'for ((i = 0; i < 10000; i++)); do :; done';
const TESTS = 'i=0; while [ $i -lt 10000 ]; do i=$((i + 1)); done';
const NEW_PATH = 'export PATH=$HOME/bin:$PATH';
/** The lines before the loop, and the loop. */
const LOOPS = {
  '10,000 :': ['', COLONS],
  '10,000 [ -lt ]': ['', TESTS],
  '1,000 [ -f ]': ['', 'for ((i = 0; i < 1000; i++)); do [ -f file-1 ]; done'],
  '10,000 :, in a function': [`loop() { ${COLONS}; }`, 'loop'],
  '10,000 :, new PATH': [NEW_PATH, COLONS],
  '1,000 [ -lt ], new PATH': [NEW_PATH, TESTS.replace('10000', '1000')],
  'an empty script': ['', ':'],
};

try {
  fill(own);
  fs.cpSync(join(root, 'configs/book'), conf, { recursive: true });
  for (const file of within(conf, ['hdfs-site.xml', 'zoo.cfg']))
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll('/root/', `${box}/data/`));
  const shells = [root, other].map(shellOf);
  for (const [title, [before, loop]] of Object.entries(LOOPS)) {
    const file = join(box, 'loop.sh');
    const text = ['#!/bin/bash', before, 'start=$EPOCHREALTIME', loop, 'echo "$start $EPOCHREALTIME"', ''].join('\n');
    fs.writeFileSync(file, text, { mode: 0o755 });
    const results = alternate(shells, pairs / 2, (env) => timeLoopMs(env, file));
    const column = (at) => results.map((runs) => runs.map((run) => run[at]));
    console.log(title.padEnd(28), cell('process', column(0)), loop === ':' ? '' : cell('loop', column(1)));
  }
  for (const [title, wordsFor] of Object.entries(COMMANDS)) {
    const cells = [1, 100, 1000].map((count) => {
      const times = alternate(shells, count === 1000 ? pairs / 4 : pairs, (env) => timeMs(env, wordsFor(count)));
      return cell(count, times);
    });
    console.log(title.padEnd(28), ...cells);
  }
} finally {
  fs.rmSync(box, { recursive: true });
}
