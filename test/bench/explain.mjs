// Compares `halab explain` with `grep -cFf` on generated logs that hide one recorded incident.
// Usage: node test/bench/explain.mjs [MEGABYTES=2048] [noise|warnings|flood|compose]
//   noise: 1 line in 1,000 is relevant. warnings: noise, and 1 record in 20 is an unknown warning.
//   flood: every line is relevant. compose: noise, with a prefix on every line.
// Or: node test/bench/explain.mjs COUNT incidents
//   Compares the time for COUNT failovers with that for a tenth as many.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { PROBLEM_FRAGMENTS } from '../../dist/logs/problems/table.js';
import { FRAGMENTS } from '../../dist/logs/messages/fragments.js';
import { failovers } from '../explain/diagnosis/failovers.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const megabytes = Number(process.argv[2] ?? 2048);
const mode = process.argv[3] ?? 'noise';
const MODES = ['noise', 'warnings', 'flood', 'compose', 'incidents'];
assert(megabytes > 0 && MODES.includes(mode), `expected [SIZE] [${MODES.join('|')}]`);

const FILES = 8;
const ROUNDS = 3;
const HDFS = 'org.apache.hadoop.hdfs';
const path = (n) => `/warehouse/events/day=${n % 365}/part-${n}.parquet`;
const node = (n) => `192.0.2.${n % 250}:9866`;
const NOISE = [
  (n) => `${HDFS}.StateChange: BLOCK* allocate blk_${1e9 + n}_${n}, replicas=${node(n)}, ${node(n + 7)} for ${path(n)}`,
  (n) => `${HDFS}.StateChange: DIR* completeFile: ${path(n)} is closed by DFSClient_NONMAPREDUCE_${n * 31}_1`,
  (n) => `BlockStateChange: BLOCK* addStoredBlock: ${node(n)} is added to blk_${1e9 + n}_${n} (size=${n % 99991})`,
  (n) => `${HDFS}.server.namenode.FSEditLog: Number of transactions: ${n} Total time for transactions(ms): ${n % 97}`,
];
const STACK =
  `org.apache.hadoop.ipc.Server: IPC Server handler 3 on 8020\njava.io.FileNotFoundException: ${path(1)}`.concat(
    '\n\tat org.apache.hadoop.ipc.Server$Handler.run(Server.java:3048)'.repeat(12),
  );
const PAUSE =
  'org.apache.hadoop.util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately';

function record(n) {
  const stamp = new Date(Date.UTC(2024, 0, 1) + n * 20).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',');
  const noise = n % 200 === 1 ? STACK : NOISE[n % NOISE.length](n);
  if (mode === 'warnings' && n % 20 === 7)
    return `${stamp} WARN ${HDFS}.server.blockmanagement.BlockManager: Failed to place blk_${n} of ${path(n)}\n`;
  const text = `${stamp} INFO ${mode === 'flood' || n % 1000 === 0 ? `${PAUSE} ${1001 + (n % 499)}ms` : noise}`;
  return `${mode === 'compose' ? text.replace(/^/gm, 'm1 | ') : text}\n`;
}

function generate(logs) {
  cpSync(join(root, 'test/explain/fixtures/namenode-died/logs'), logs, { recursive: true });
  let n = 0;
  for (let rotation = FILES; rotation > 0; rotation--)
    for (let bytes = 0; bytes < (megabytes * 2 ** 20) / FILES;) {
      const block = Array.from({ length: 1000 }, () => record(n++)).join('');
      appendFileSync(join(logs, `hadoop-hdfs-namenode-m1.log.${rotation}`), block);
      bytes += block.length;
    }
}

/** Returns the fastest of several runs. */
function measure(command, args) {
  const runs = Array.from({ length: ROUNDS }, () => {
    const begin = performance.now();
    const options = { encoding: 'utf8', maxBuffer: 2 ** 30, env: { ...process.env, LC_ALL: 'C' } };
    const script = 'TIMEFORMAT="%U %S"; time "$@"';
    const { status, stdout, stderr } = spawnSync('bash', ['-c', script, 'bash', command, ...args], options);
    assert.equal(status, 0, stderr);
    const [user, system] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
    return { wall: (performance.now() - begin) / 1000, cpu: user + system, stdout };
  });
  return runs.sort((a, b) => a.wall - b.wall)[0];
}

const times = ({ wall, cpu }) => `${wall.toFixed(2)} s (CPU ${cpu.toFixed(2)} s)`;
const ratio = (a, b) => `${(a.wall / b.wall).toFixed(2)} (CPU ${(a.cpu / b.cpu).toFixed(2)})`;

function measureExplain(logs) {
  const [probe, peaks] = ['probe.cjs', 'peaks'].map((name) => join(dir, name));
  const report = `require('fs').appendFileSync(__dirname + '/peaks', process.resourceUsage().maxRSS + ' ')`;
  writeFileSync(probe, `process.on('exit', () => ${report});`);
  const run = measure(process.execPath, ['-r', probe, join(root, 'lab/bin/halab'), 'explain', logs, '--json']);
  const peakMb = (Math.max(...readFileSync(peaks, 'utf8').split(' ').map(Number)) * 1024) / 1e6;
  rmSync(peaks);
  return { ...run, ...JSON.parse(run.stdout), text: `${times(run)}, peak RSS ${peakMb.toFixed(0)} MB` };
}

function compareWithGrep() {
  const [logs, list] = ['logs', 'fragments'].map((name) => join(dir, name));
  const fragments = [...new Set([...FRAGMENTS, ...PROBLEM_FRAGMENTS])];
  generate(logs);
  writeFileSync(list, fragments.join('\n'));
  const grep = measure('grep', ['-cFf', list, ...readdirSync(logs).map((name) => join(logs, name))]);
  const halab = measureExplain(logs);
  assert.deepEqual(
    halab.incidents.map(({ trigger }) => trigger),
    ['namenode-died'],
  );
  console.log(
    `${megabytes} MiB of ${mode}, ${halab.input.lines} lines, ${fragments.length} fragments, best of ${ROUNDS}`,
  );
  console.log(`grep -cFf      ${times(grep)}`);
  console.log(`halab explain  ${halab.text}`);
  console.log(`ratio          ${ratio(halab, grep)}`);
}

function compareCounts(most) {
  const [few, many] = [Math.round(most / 10), most].map((count) => {
    const logs = join(dir, `logs-${count}`);
    mkdirSync(logs);
    for (const { name, text } of failovers(count, 3600)) writeFileSync(join(logs, name), text);
    const run = measureExplain(logs);
    assert.deepEqual([...new Set(run.incidents.map(({ durationMs }) => durationMs))], [3000]);
    console.log(`${count} failovers, ${run.incidents.length} reported: ${run.text}`);
    return run;
  });
  console.log(`ratio ${ratio(many, few)}`);
}

const dir = mkdtempSync(join(tmpdir(), 'halab-explain-'));
try {
  if (mode === 'incidents') compareCounts(megabytes);
  else compareWithGrep();
} finally {
  rmSync(dir, { recursive: true });
}
