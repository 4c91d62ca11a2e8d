// Records lab/images/dashboard.svg: the real dashboard in tmux while the default cluster's active NameNode is killed.
//   node lab/setup.mjs && node test/bench/record-dashboard.mjs
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { renderAnimation } from '../../dist/dashboard/svg.js';
import { fit as fitTo, span } from '../../dist/dashboard/text.js';

const [WIDTH, HEIGHT] = [81, 25];
const COLORS = { 31: 'bad', 32: 'good', 33: 'wait', 35: 'key', 36: 'mark' };
const ATTRIBUTES = { 1: 'strong', 2: 'dim', 7: 'selected' };

const root = join(import.meta.dirname, '../..');
const home = mkdtempSync(join(tmpdir(), 'halab-record-'));
const env = { PATH: process.env.PATH, HOME: home, XDG_STATE_HOME: home, LANG: 'C.UTF-8' };
const halab = join(root, 'lab/bin/halab');
const run = (file, ...words) => execFileSync(file, words, { env, encoding: 'utf8' });
const tmux = (...words) => run('tmux', '-u', '-f', '/dev/null', '-S', join(home, 'tmux'), ...words);

/** tmux carries attributes over from one row to the next. */
function linesOf(captured) {
  let [color, attribute] = [];
  return captured.split('\n', HEIGHT).map((row) => {
    const parts = `m${row}`.split('\u001b[').map((part) => {
      const end = part.indexOf('m');
      for (const code of part.slice(0, end).split(';')) {
        color = code === '0' || code === '39' ? undefined : (COLORS[code] ?? color);
        attribute = code === '0' ? undefined : (ATTRIBUTES[code] ?? attribute);
      }
      return span(part.slice(end + 1), color ?? attribute);
    });
    return fitTo(parts, WIDTH);
  });
}

const frames = [];

/** Presses the key, and records until `holdMs` after the screen has matched. */
async function record(key, pattern, holdMs, everyMs = 1000) {
  if (key !== undefined) tmux('send-keys', key);
  const deadlineMs = Date.now() + 60_000;
  await sleep(100);
  for (let endMs = Infinity; Date.now() < endMs; await sleep(everyMs)) {
    if (Date.now() > deadlineMs) throw new Error(`The screen never matched ${pattern}.`);
    const captured = tmux('capture-pane', '-p', '-e', '-N');
    frames.push({ atMs: Date.now(), lines: linesOf(captured) });
    if (pattern.test(captured)) endMs = Math.min(endMs, Date.now() + holdMs);
  }
}

try {
  run(halab, 'up', join(root, 'configs/book'));
  tmux('new-session', '-d', '-x', String(WIDTH), '-y', String(HEIGHT), halab, 'dash');
  try {
    await record(undefined, /can take over/, 0, 100);
    await record('w', /[1-9]\d writes/, 0);
    frames.length = 0;
    await record(undefined, /ACTIVE/, 1500);
    await record('k', /again/, 500);
    await record('k', /writer waited/, 0, 250);
    await record(undefined, /writer waited/, 2500);
  } finally {
    tmux('kill-server');
  }
  const timed = frames.map(({ atMs, lines }) => ({ atMs: atMs - frames[0].atMs, lines }));
  const title = 'The halab dashboard: the active NameNode is killed, and the standby takes over';
  writeFileSync(join(root, 'lab/images/dashboard.svg'), renderAnimation(timed, timed.at(-1).atMs + 5000, title));
} finally {
  run(halab, 'down', '--wipe');
  rmSync(home, { recursive: true });
}
