// CPU time and peak memory of `show --outages` and of the dashboard's Outages view on a lab with 10,000 outages, which
// are copies of four real ones. With `--long`, two of the four last 2 s. BASE is another checkout to compare with.
// A "first" call finds no checkpoint. Linux only; needs GNU time and util-linux's `script`.
//   node lab/setup.mjs && node test/bench/many-outages.mjs [--long] [BASE]
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { repeatEvents, SHORT_OUTAGES } from './copied-outages.mjs';
import { onTerminal } from './terminal.mjs';

const [COPIES, EVERY_MS, IDLE_MS] = [2500, 120_000, 5000];

const { values, positionals } = parseArgs({ options: { long: { type: 'boolean' } }, allowPositionals: true });
const checkouts = [join(import.meta.dirname, '../..'), ...positionals];
const programOf = (checkout) => join(checkout, 'lab/bin/halab');
const home = mkdtempSync(join(tmpdir(), 'halab-many-outages-'));
const env = { ...process.env, XDG_STATE_HOME: home, HALAB_DIR: '', TERM: 'xterm-256color' };
const eventsDir = join(home, 'halab/book/events');
const cacheFile = join(eventsDir, 'outages.cache');
const halab = (line) => execFileSync(programOf(checkouts[0]), line.split(' '), { env, stdio: 'pipe' });

function listed(program) {
  const command = ['-f', '%U %S %e %M', program, 'show', '--outages'];
  const { stdout, stderr } = spawnSync('time', command, { env, encoding: 'utf8', maxBuffer: Infinity });
  const [user, system, wallS, peakKb] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
  return { outages: stdout.match(/^\d{4}-/gm).length, cpuS: user + system, wallS, peakMb: peakKb / 1024 };
}

async function viewed(program) {
  const dash = onTerminal(`'${program}' dash`, env);
  await dash.until(/8 Outages/);
  const beforeMs = dash.cpuMs();
  const wallMs = await dash.until(/\d{4} outages/, () => dash.press('8'), 300_000);
  const shownMs = dash.cpuMs();
  await sleep(IDLE_MS);
  const idlePercent = (100 * (dash.cpuMs() - shownMs)) / IDLE_MS;
  const peakMb = dash.peakKb() / 1024;
  dash.press('q');
  await dash.closed;
  return { cpuS: (shownMs - beforeMs) / 1000, wallS: wallMs / 1000, peakMb, idlePercent };
}

const rounded = (row) => Object.fromEntries(Object.entries(row).map(([key, n]) => [key, Number(n.toFixed(1))]));

try {
  halab('up --profile fast');
  const sinceMs = Date.now();
  for (const line of SHORT_OUTAGES) halab(values.long && line === 'kill-active' ? `${line} --target host` : line);
  repeatEvents(eventsDir, sinceMs, COPIES, EVERY_MS);
  // A lab of this age has summaries, which any command that reads its events keeps up to date.
  halab('dash --svg /dev/null');
  const rows = [];
  for (const checkout of checkouts)
    for (const [of, measure] of Object.entries({ 'show --outages': listed, 'Outages view': viewed })) {
      rmSync(cacheFile, { force: true });
      rows.push({ checkout, of, call: 'first', ...rounded(await measure(programOf(checkout))) });
      if (existsSync(cacheFile))
        rows.push({ checkout, of, call: 'later', ...rounded(await measure(programOf(checkout))) });
    }
  console.table(rows);
} finally {
  halab('down --wipe');
  rmSync(home, { recursive: true });
}
