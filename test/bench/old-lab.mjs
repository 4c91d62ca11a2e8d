// `status`, `kill-active` and the dashboard's first frame on a lab with a hundred days of events, against a new lab, in
// alternating rounds. It fails if a median time or peak memory is more than 1.5 times the new lab's. The old lab's
// files are unrotated, as release 0.4.0 left them: "first" is a call that finds no summaries, and "later" the next one.
// Linux only; needs util-linux's `script` and 2 GB in the temporary directory.
//   node lab/setup.mjs && node test/bench/old-lab.mjs
import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { median, onTerminal } from './terminal.mjs';

const MAX_RATIO = 1.5;
const AGE_MS = 100 * 86_400_000;
/** The fast profile's dfs.ha.log-roll.period. A JournalNode reports two events for each roll: 121,000 a week. */
const ROLL_MS = 10_000;
const ROLLS_PER_CHECKPOINT = 360;
const ROLLS_PER_WRITE = 5000;

const halab = join(import.meta.dirname, '../../lab/bin/halab');
const home = mkdtempSync(join(tmpdir(), 'halab-old-lab-'));
const env = { ...process.env, XDG_STATE_HOME: home, HALAB_DIR: '', TERM: 'xterm-256color' };
const [preload, peakFile] = [join(home, 'peak.cjs'), join(home, 'peak')];
const dirOf = (name) => join(home, 'halab', name);

const JOURNAL = 'hdfs-cluster';
const padded = (txid) => String(txid).padStart(19, '0');
const segment = (type, txid) => `"type":"${type}","journal":"${JOURNAL}","epoch":"1","firstTxid":"${txid}"`;

/** What an idle lab writes when the segment that began at `txid` is rolled. */
const EVENTS = {
  jn: (txid) => [`${segment('SegmentFinalized', txid)},"lastTxid":"${txid + 1}"`, segment('SegmentStarted', txid + 2)],
  nn2: (txid, roll) => [
    `"type":"EditsCaughtUp","txid":"${txid + 1}","edits":2`,
    ...(roll % ROLLS_PER_CHECKPOINT === 0 ? [`"type":"CheckpointSaved","txid":"${txid + 1}"`] : []),
  ],
};
const LOGS = {
  jn: (txid) => [
    `Finalizing edits file edits_inprogress_${padded(txid)} -> edits_${padded(txid)}-${padded(txid + 1)} ; ` +
      `journal id: ${JOURNAL}`,
    `Started log segment at ${txid + 2} for the writer of epoch 1 ; journal id: ${JOURNAL}`,
  ],
  nn1: (txid) => [
    'Roll Edit Log from 127.0.1.12',
    'Rolling edit logs',
    `Ending log segment ${txid}, ${txid + 1}`,
    'Number of transactions: 2 Total time for transactions(ms): 0 Number of transactions batched in Syncs: 0 ' +
      'Number of syncs: 2 SyncTimes(ms): 9',
    `Starting log segment at ${txid + 2}`,
  ],
  nn2: () => ['Triggering log roll on remote NameNode'],
};

const logTime = (ms) => new Date(ms).toISOString().slice(0, 23).replace('T', ' ').replace('.', ',');
const FORMATS = [
  {
    folder: 'events',
    idle: EVENTS,
    backdated: (text) => text.replace(/(?<="wallMs":)\d+/g, (ms) => ms - AGE_MS),
    lines: (ms, role, texts) => texts.map((text) => `{"wallMs":${ms},"role":"${role}",${text}}\n`),
  },
  {
    folder: 'logs',
    idle: LOGS,
    backdated: (text) => text.replace(/^\d\S+ \S+/gm, (time) => logTime(Date.parse(time.replace(',', '.')) - AGE_MS)),
    lines(ms, role, texts) {
      const time = logTime(ms);
      return texts.map((text) => `${time} INFO  ${role}: ${text}\n`);
    },
  },
];

/** Moves the start of a running lab a hundred days back, and fills the time since. Its roles keep appending. */
function age(dir) {
  const beganMs = Date.now() - AGE_MS;
  for (const { folder, idle, backdated, lines } of FORMATS) {
    let bytes = 0;
    for (const name of readdirSync(join(dir, folder))) {
      const [path, role] = [join(dir, folder, name), name.split('.')[0]];
      const textsOf = idle[role] ?? idle[role.slice(0, 2)];
      writeFileSync(path, backdated(readFileSync(path, 'utf8')));
      for (let roll = 1, text = ''; textsOf !== undefined && roll <= AGE_MS / ROLL_MS; roll++) {
        text += lines(beganMs + roll * ROLL_MS, role, textsOf(2 * roll - 1, roll)).join('');
        if (roll % ROLLS_PER_WRITE !== 0 && roll < AGE_MS / ROLL_MS) continue;
        appendFileSync(path, text);
        text = '';
      }
      bytes += statSync(path).size;
    }
    console.log(`The old lab has ${Math.round(bytes / 1e6)} MB of ${folder}.`);
  }
  // Otherwise the roles' own syncs would wait for these files.
  execFileSync('sync', ['--file-system', dir]);
}

function removeSummaries(dir) {
  for (const name of readdirSync(join(dir, 'events'))) if (name.endsWith('.summary')) rmSync(join(dir, 'events', name));
}

function command(name, ...args) {
  const beganMs = performance.now();
  execFileSync(process.execPath, ['-r', preload, halab, ...args, '--name', name], { env, stdio: 'pipe' });
  return { ms: performance.now() - beganMs, kb: Number(readFileSync(peakFile, 'utf8')) };
}

async function firstFrame(name) {
  const dash = onTerminal(`'${halab}' dash --name ${name}`, env);
  const result = { ms: await dash.until(/nn\d ACTIVE/), kb: dash.peakKb() };
  // The dashboard writes the summaries after its first frame.
  const isSummarized = () => readdirSync(join(dirOf(name), 'events')).includes('nn2.ndjson.summary');
  while (name === 'old' && !isSummarized()) await sleep(50);
  dash.press('q');
  await dash.closed;
  return result;
}

/** The first round fills the compile cache and is not counted. */
async function compare(what, rounds, measure) {
  const results = { new: [], first: [], later: [] };
  for (let round = 0; round <= rounds; round++) {
    results.new.push(await measure('new'));
    removeSummaries(dirOf('old'));
    results.first.push(await measure('old'));
    results.later.push(await measure('old'));
  }
  const medianOf = (side, figure) => median(results[side].slice(1).map((result) => result[figure]));
  const ratioOf = (side, figure) => Number((medianOf(side, figure) / medianOf('new', figure)).toFixed(2));
  return ['first', 'later'].map((call) => ({
    what,
    call,
    'new ms': Math.round(medianOf('new', 'ms')),
    'old ms': Math.round(medianOf(call, 'ms')),
    time: ratioOf(call, 'ms'),
    'new MB': Math.round(medianOf('new', 'kb') / 1024),
    'old MB': Math.round(medianOf(call, 'kb') / 1024),
    memory: ratioOf(call, 'kb'),
  }));
}

writeFileSync(
  preload,
  `process.on('exit', () => require('fs').writeFileSync(${JSON.stringify(peakFile)}, ` +
    'String(process.resourceUsage().maxRSS)));',
);
try {
  command('old', 'up', '--profile', 'fast');
  age(dirOf('old'));
  command('new', 'up', '--profile', 'fast');
  const rows = [
    ...(await compare('status', 9, (name) => command(name, 'status'))),
    ...(await compare('first frame', 5, firstFrame)),
    ...(await compare('kill-active', 3, (name) => command(name, 'kill-active'))),
  ];
  console.table(rows);
  if (!rows.every(({ time, memory }) => time <= MAX_RATIO && memory <= MAX_RATIO)) process.exitCode = 1;
} finally {
  for (const name of ['old', 'new']) execFileSync(halab, ['down', '--wipe', '--name', name], { env, stdio: 'ignore' });
  rmSync(home, { recursive: true });
}
