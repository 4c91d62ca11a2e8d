/**
 * The time of `halab shell -- true` in this checkout and in another built one, on a running lab and on blank hosts.
 *
 *   node test/bench/shell-start.mjs OTHER_CHECKOUT [PAIRS]
 *
 * The two checkouts take turns, and the order alternates. The figure is the median of the elapsed times.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';

const [other, pairs = 31] = process.argv.slice(2);
if (other === undefined) throw new Error('Usage: node test/bench/shell-start.mjs OTHER_CHECKOUT [PAIRS]');

/** The compile cache grows during the first runs. */
const WARM_UP_PAIRS = 3;
const PATH = [dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter);

for (const options of [[], ['--blank']]) {
  const box = mkdtempSync(join(tmpdir(), 'halab-bench-'));
  const halabs = [join(import.meta.dirname, '../..'), resolve(other)].map((checkout, at) => {
    const HOME = join(box, String(at));
    mkdirSync(HOME);
    return (...args) => {
      const beganMs = performance.now();
      execFileSync(join(checkout, 'lab/bin/halab'), args, { env: { PATH, HOME }, cwd: HOME, stdio: 'pipe' });
      return performance.now() - beganMs;
    };
  });
  try {
    for (const halab of halabs) halab('up', ...options);
    const times = [[], []];
    for (let pair = -WARM_UP_PAIRS; pair < Number(pairs); pair++)
      for (const at of pair % 2 === 0 ? [0, 1] : [1, 0]) {
        const ms = halabs[at]('shell', '--', 'true');
        if (pair >= 0) times[at].push(ms);
      }
    const [ours, theirs] = times.map((list) => list.sort((a, b) => a - b)[list.length >> 1]);
    const ratio = (ours / theirs).toFixed(2);
    console.log(`up ${options}: ${ours.toFixed(0)} ms against ${theirs.toFixed(0)} ms, ratio ${ratio}`);
  } finally {
    for (const halab of halabs) halab('down');
    rmSync(box, { recursive: true });
  }
}
