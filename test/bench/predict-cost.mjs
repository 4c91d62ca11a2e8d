// Times `halab predict` against another built checkout, in alternating rounds: plain, and with a search for half of
// the worst outage. It prints the medians as ratios to the other checkout's plain prediction.
//   node test/bench/predict-cost.mjs OTHER_CHECKOUT DIRECTORY...
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { root, usage } from './kept-runs.mjs';

const ROUNDS = 5;
const [other, ...sources] = process.argv.slice(2);
if (sources.length === 0) usage('Specify another checkout, and configuration directories.');

function run(checkout, ...args) {
  const beganMs = performance.now();
  const { stdout } = spawnSync(join(checkout, 'lab/bin/halab'), ['predict', ...args, '--json'], { encoding: 'utf8' });
  return { ms: performance.now() - beganMs, report: JSON.parse(stdout) };
}

for (const source of sources) {
  run(other, source);
  const worstMs = Math.max(...run(root, source).report.predicted.map(({ withoutWrites: { ms = 0 } }) => ms));
  const budget = `${Math.floor(worstMs / 2000)}s`;
  const rounds = Array.from({ length: ROUNDS }, () => [
    run(other, source),
    run(root, source),
    run(root, source, '--max-outage', budget),
  ]);
  const [before, plain, search] = [0, 1, 2].map(
    (at) => rounds.map((runs) => runs[at].ms).sort((a, b) => a - b)[ROUNDS >> 1],
  );
  const found = rounds[0][2].report.advice.isPossible ? 'advice' : 'obstacles';
  const text = (ms) => `${(ms / 1000).toFixed(2)} s (${(ms / before).toFixed(2)})`;
  console.log(`${source}: other ${text(before)}, plain ${text(plain)}, ${found} for ${budget} ${text(search)}`);
}
