// `halab check` against `halab status` on a healthy default lab, as whole processes in alternating order.
//   node lab/setup.mjs && node test/bench/check.mjs
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { startLab } from '../../dist/bundle/index.js';

const ROUNDS = 15;
const MAX_RATIO = 2;

const lab = await startLab({ profile: 'production' });
try {
  const times = { status: [], check: [] };
  for (let round = 0; round < ROUNDS; round++)
    for (const command of round % 2 === 0 ? ['status', 'check'] : ['check', 'status']) {
      const startMs = performance.now();
      execFileSync(join(import.meta.dirname, '../../lab/bin/halab'), [command, '--dir', lab.dir]);
      times[command].push(performance.now() - startMs);
    }
  const [status, check] = [times.status, times.check].map((ms) => ms.sort((a, b) => a - b)[ROUNDS >> 1]);
  console.log(`status ${status.toFixed(0)} ms, check ${check.toFixed(0)} ms, ratio ${(check / status).toFixed(2)}`);
  if (check > MAX_RATIO * status) process.exitCode = 1;
} finally {
  await lab.stop();
}
