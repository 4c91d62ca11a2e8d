/**
 * The processor time of short commands, and the time of `halab up`, in this checkout and in another built one.
 * It needs Linux.
 *
 *   node test/bench/short-commands.mjs OTHER_CHECKOUT [ROUNDS]
 *
 * Each round starts the default lab of each checkout in turn, and the order alternates. A command's time includes its
 * children. One start of Node is subtracted before the ratio is taken, also if the command starts Node several times.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, resolve } from 'node:path';

const [other, rounds = 7] = process.argv.slice(2);
if (other === undefined) throw new Error('Usage: node test/bench/short-commands.mjs OTHER_CHECKOUT [ROUNDS]');

const CHECKOUTS = [join(import.meta.dirname, '../..'), resolve(other)];
const COMMANDS = ['hdfs haadmin -getAllServiceState', 'halab status', 'halab shell m1 -- ssh m2 jps'];
const UP = 'halab up';
/** The compile cache grows during the first runs. */
const WARM_UP_ROUNDS = 2;
const REPEATS = 20;
const TICK_MS = 10;

/** The user and system time of the children that have ended. */
function childrenMs() {
  const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1).split(' ');
  return (Number(fields[13]) + Number(fields[14])) * TICK_MS;
}

function measure(checkout) {
  const home = mkdtempSync(join(tmpdir(), 'halab-bench-'));
  const PATH = [join(checkout, 'lab/bin'), dirname(process.execPath), '/usr/bin', '/bin'].join(delimiter);
  const run = (line) => {
    const [program, ...args] = line.split(' ');
    execFileSync(program, args, { env: { PATH, HOME: home }, cwd: home, stdio: 'pipe' });
  };
  const processorMs = (line) => {
    run(line);
    const beforeMs = childrenMs();
    for (let count = 0; count < REPEATS; count++) run(line);
    return (childrenMs() - beforeMs) / REPEATS;
  };
  try {
    const beganMs = performance.now();
    run(UP);
    const upMs = performance.now() - beganMs;
    run('halab check --wait 60');
    const nodeMs = processorMs('node /dev/null');
    return { [UP]: upMs, nodeMs, ...Object.fromEntries(COMMANDS.map((line) => [line, processorMs(line) - nodeMs])) };
  } finally {
    run('halab down');
    rmSync(home, { recursive: true });
  }
}

const pairs = [];
for (let round = -WARM_UP_ROUNDS; round < Number(rounds); round++) {
  const pair = [];
  for (const at of round % 2 === 0 ? [0, 1] : [1, 0]) pair[at] = measure(CHECKOUTS[at]);
  if (round >= 0) pairs.push(pair);
}

const sorted = (of) => pairs.map(of).sort((a, b) => a - b);
const median = (of) => sorted(of)[pairs.length >> 1];
console.log(`${process.version} starts in ${median(([ours]) => ours.nodeMs).toFixed(1)} ms`);
for (const line of [...COMMANDS, UP]) {
  const [ours, theirs] = [0, 1].map((at) => median((pair) => pair[at][line]).toFixed(0));
  const ratios = sorted((pair) => pair[0][line] / pair[1][line]).map((ratio) => ratio.toFixed(2));
  const ratio = `ratio ${ratios[pairs.length >> 1]} (${ratios[0]} to ${ratios.at(-1)})`;
  console.log(`${line}: ${ours} ms, the other ${theirs} ms, ${ratio}`);
}
