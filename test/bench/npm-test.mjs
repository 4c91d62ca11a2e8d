/**
 * Times `npm test` in this checkout and in another one, in turn. Both are installed and built first. The order
 * alternates, so that a machine that speeds up or slows down favours neither.
 *
 *   node test/bench/npm-test.mjs OTHER_CHECKOUT [ROUNDS]
 */
import { execFileSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';

const [other, rounds = 1] = process.argv.slice(2);
if (other === undefined) throw new Error('Usage: node test/bench/npm-test.mjs OTHER_CHECKOUT [ROUNDS]');
const checkouts = [fileURLToPath(new URL('../..', import.meta.url)), other];

/** Throws if the tests fail, because the time of a failed run means nothing. */
function secondsIn(cwd) {
  const beganMs = performance.now();
  execFileSync('npm', ['test'], { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
  return (performance.now() - beganMs) / 1000;
}

function report(label, [ours, theirs]) {
  const ratio = (ours / theirs).toFixed(2);
  console.log(`${label}: this checkout ${ours.toFixed(0)} s, the other ${theirs.toFixed(0)} s, ratio ${ratio}`);
}

for (const cwd of checkouts) execFileSync(process.execPath, ['lab/setup.mjs'], { cwd, stdio: 'inherit' });
const totals = [0, 0];
for (let round = 1; round <= Number(rounds); round++) {
  const seconds = [];
  for (const at of round % 2 === 1 ? [0, 1] : [1, 0]) {
    seconds[at] = secondsIn(checkouts[at]);
    totals[at] += seconds[at];
  }
  report(`round ${round}`, seconds);
}
report('total', totals);
