// The dashboard's first frame on a lab that has had 1,000 outages in a day, against a new lab, in alternating rounds.
// It fails if the median is more than 1.2 times the new lab's. The outages are copies of four real ones. "first" is a
// start that finds no summaries, and "later" the next one. Linux only; needs util-linux's `script`.
//   node lab/setup.mjs && node test/bench/outage-day.mjs [ROUNDS]
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repeatEvents, SHORT_OUTAGES } from './copied-outages.mjs';
import { median, onTerminal } from './terminal.mjs';

const [MAX_RATIO, ROUNDS, COPIES, DAY_MS] = [1.2, Number(process.argv[2] ?? 21), 250, 86_400_000];

const program = join(import.meta.dirname, '../../lab/bin/halab');
const home = mkdtempSync(join(tmpdir(), 'halab-outage-day-'));
const env = { ...process.env, XDG_STATE_HOME: home, HALAB_DIR: '', TERM: 'xterm-256color' };
const eventsDir = join(home, 'halab/old/events');
const halab = (name, line) => execFileSync(program, [...line.split(' '), '--name', name], { env, stdio: 'pipe' });

async function firstFrame(name) {
  const dash = onTerminal(`'${program}' dash --name ${name}`, env);
  const frameMs = await dash.until(/nn\d ACTIVE/);
  if (name === 'old') {
    dash.press('8');
    await dash.until(/1000 outages/);
  }
  dash.press('q');
  await dash.closed;
  return frameMs;
}

try {
  for (const name of ['old', 'new']) halab(name, 'up --profile fast');
  const sinceMs = Date.now();
  for (const line of SHORT_OUTAGES) halab('old', line);
  repeatEvents(eventsDir, sinceMs, COPIES, DAY_MS / COPIES);
  const beganMs = performance.now();
  const { outages } = JSON.parse(halab('old', 'show --outages --json'));
  console.log(`show --outages lists ${outages.length} in ${Math.round(performance.now() - beganMs)} ms.`);
  if (outages.length !== 1000) throw new Error('the lab does not have 1,000 outages');
  const times = { new: [], first: [], later: [] };
  for (let round = 0; round < ROUNDS; round++) {
    times.new.push(await firstFrame('new'));
    for (const name of readdirSync(eventsDir)) if (name.endsWith('.summary')) rmSync(join(eventsDir, name));
    times.first.push(await firstFrame('old'));
    times.later.push(await firstFrame('old'));
  }
  const rows = Object.entries(times).map(([start, each]) => ({
    start,
    ms: Math.round(median(each)),
    ratio: Number((median(each) / median(times.new)).toFixed(2)),
  }));
  console.table(rows);
  if (rows.some(({ ratio }) => ratio > MAX_RATIO)) process.exitCode = 1;
} finally {
  for (const name of ['old', 'new']) halab(name, 'down --wipe');
  rmSync(home, { recursive: true });
}
