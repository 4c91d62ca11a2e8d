/**
 * Usage: node test/bench/wrapped-programs.mjs CHECKOUT [PAIRS]
 * Times system programs in the lab shell of this tree and of another built checkout, in alternating pairs.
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

try {
  fill(own);
  fs.cpSync(join(root, 'configs/book'), conf, { recursive: true });
  for (const file of within(conf, ['hdfs-site.xml', 'zoo.cfg']))
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replaceAll('/root/', `${box}/data/`));
  const shells = [root, other].map(shellOf);
  for (const [title, wordsFor] of Object.entries(COMMANDS)) {
    const cells = [1, 100, 1000].map((count) => {
      const times = [[], []];
      for (let pair = 0; pair < (count === 1000 ? pairs / 4 : pairs); pair++)
        for (const at of pair % 2 ? [0, 1] : [1, 0]) times[at].push(timeMs(shells[at], wordsFor(count)));
      const [ours, theirs] = times.map(median);
      return `${count}: ${(ours / theirs).toFixed(2)} (${ours.toFixed(1)} ms)`.padEnd(24);
    });
    console.log(title.padEnd(28), ...cells);
  }
} finally {
  fs.rmSync(box, { recursive: true });
}
