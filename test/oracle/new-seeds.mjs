/**
 * Spends a given time on random seeds of the campaigns and of every oracle, and prints how to replay each failure.
 *
 *   npm run test:seeds -- [--minutes 10] [--jobs N] [PART OF A FILE'S NAME...]
 *
 * seeds.ts says how a test takes part. The files share the time equally, except that the campaigns count as several.
 */
import { randomInt } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { execa } from 'execa';
import { FIRST_PRODUCTION_SEED } from './production/draw.mjs';

const SHARES = { 'test/sim/campaigns.slow.test.ts': 7 };
/** Long enough for the start of vitest and V8's warm-up not to matter. */
const BATCH_MS = 60_000;
const FIRST_BATCH_SEEDS = 7;
/** Smaller seeds are in the suite. From a million on, seeds also draw ZooKeeper's groups; see voting.ts. */
const [FIRST_SEED, FIRST_WEIGHTED_SEED, LAST_WEIGHTED_SEED] = [10_000, 1_000_000, 1_300_000];
const PRODUCTION = [FIRST_PRODUCTION_SEED + FIRST_SEED, FIRST_PRODUCTION_SEED + 1_000_000];

const root = join(import.meta.dirname, '../..');
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    minutes: { type: 'string', default: '10' },
    jobs: { type: 'string', default: `${availableParallelism()}` },
  },
});

function usageError(message) {
  console.error(message);
  process.exit(2);
}

const [minutes, jobs] = [Number(values.minutes), Number(values.jobs)];
if (!(minutes > 0)) usageError(`--minutes must be a positive number, not ${values.minutes}.`);
if (!Number.isInteger(jobs) || jobs < 1) usageError(`--jobs must be a positive integer, not ${values.jobs}.`);

const all = readdirSync(join(root, 'test'), { recursive: true })
  .filter((name) => name.endsWith('.test.ts'))
  .sort()
  .flatMap((name) => {
    const text = readFileSync(join(root, 'test', name), 'utf8');
    if (!/^import .*\bseedsOf\b.*\/seeds\.js';$/m.test(text)) return [];
    const lastSeed = text.includes('weightedSeeds') ? LAST_WEIGHTED_SEED : FIRST_WEIGHTED_SEED;
    const textbook = name.includes('production') ? [] : [[FIRST_SEED, lastSeed]];
    const ranges = textbook.length === 0 || text.includes('productionSeeds') ? [...textbook, PRODUCTION] : textbook;
    return { file: `test/${name}`, ranges, drawn: 0, spentMs: 0, running: 0, judged: new Set(), failed: new Set() };
  });
const unknown = positionals.find((part) => !all.some(({ file }) => file.includes(part)));
if (unknown) usageError(`No oracle matches ${unknown}. These exist:\n${all.map(({ file }) => file).join('\n')}`);
const oracles = all.filter(({ file }) => positionals.length === 0 || positionals.some((part) => file.includes(part)));

const shareOf = ({ file }) => SHARES[file] ?? 1;
const sum = (of) => oracles.reduce((total, oracle) => total + of(oracle), 0);
const endMs = Date.now() + minutes * 60_000;
const batchMs = Math.min(BATCH_MS, (minutes * 60_000 * jobs) / sum(shareOf) / 2);
const reports = mkdtempSync(join(tmpdir(), 'halab-seeds-'));

function fail(oracle, seeds, pattern, message) {
  oracle.failed.add(seeds);
  console.log(`FAILED ${message.replace(/\s+/g, ' ').slice(0, 300)}`);
  console.log(`  ORACLE_SEEDS=${seeds} npx vitest run ${oracle.file} -t '${pattern}'`);
}

async function runBatch(oracle, count, report) {
  const [from, to] = oracle.ranges[randomInt(oracle.ranges.length)];
  const first = randomInt(from, to - count);
  const range = `${first}-${first + count - 1}`;
  const pattern = `seed (${Array.from({ length: count }, (_, at) => first + at).join('|')})$`;
  const words = ['run', oracle.file, '-t', pattern, '--reporter=json', `--outputFile=${report}`];
  rmSync(report, { force: true });
  const { failed, stderr } = await execa(process.execPath, ['node_modules/vitest/vitest.mjs', ...words], {
    cwd: root,
    env: { ORACLE_SEEDS: range, NO_COLOR: '1' },
    reject: false,
  });
  const [result] = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')).testResults : [];
  const tests = (result?.assertionResults ?? []).filter(({ title }) => new RegExp(pattern).test(title));
  for (const { title, status, failureMessages } of tests) {
    const [seed] = /\d+$/.exec(title);
    if (status === 'passed' || status === 'failed') oracle.judged.add(seed);
    if (status === 'failed') fail(oracle, seed, `seed ${seed}$`, failureMessages[0]);
  }
  if (tests.length === 0 || (failed && !tests.some(({ status }) => status === 'failed')))
    fail(oracle, range, 'seed [0-9]+$', `outside the tests of the seeds: ${result?.message || stderr.trim()}`);
}

/** Every oracle gets one batch, however short the time is. */
async function work(job) {
  const usedOf = (oracle) => (oracle.spentMs + oracle.running * batchMs) / shareOf(oracle);
  for (;;) {
    const oracle = oracles.reduce((a, b) => (usedOf(b) < usedOf(a) ? b : a));
    const beganMs = Date.now();
    if (beganMs >= endMs && usedOf(oracle) > 0) return;
    const fitting = Math.ceil((Math.min(batchMs, endMs - beganMs) * oracle.drawn) / oracle.spentMs);
    const count = oracle.drawn === 0 ? FIRST_BATCH_SEEDS : fitting;
    oracle.running++;
    await runBatch(oracle, count, join(reports, `${job}.json`));
    oracle.running--;
    oracle.drawn += count;
    oracle.spentMs += Date.now() - beganMs;
  }
}

try {
  await Promise.all(Array.from({ length: jobs }, (_, job) => work(job)));
} finally {
  rmSync(reports, { recursive: true, force: true });
}
for (const { file, judged, failed } of oracles)
  console.log(`${`${judged.size}`.padStart(6)} seeds, ${failed.size} failed  ${file}`);
const failures = sum(({ failed }) => failed.size);
console.log(`${sum(({ judged }) => judged.size)} seeds, ${failures} failed`);
process.exitCode = failures === 0 ? 0 : 1;
