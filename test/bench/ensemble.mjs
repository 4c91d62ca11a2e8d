/**
 * Three ZooKeeper servers of ours and three of Apache's under the same load by Apache's Java client, in turns.
 *
 *   node test/bench/ensemble.mjs [--rounds 5] [--seconds 10] [--warm-up 4] [--nodes 0] [--only ours|apache]
 *     [--json FILE] [LOAD...]
 *
 * A load is OPERATION[:SESSIONS:OUTSTANDING], of set, create, get and mix (nine reads to a write); as many sessions as
 * given, each with so many requests on their way. `--nodes` creates so many nodes first. Beside the operations a second
 * stands the servers' CPU time for each: on a machine where client and servers share the cores it alone compares.
 * Before its rounds, each side runs a load until its rate has stopped rising.
 * Each round has a new client, and is timed after `--warm-up` seconds: until then the client's JVM is the limit.
 * `snapshotP99Ms` counts only requests during which a server wrote a snapshot. `syncsPerOp` is the log syncs of all
 * three servers, by their own count. The last row of a load is the median of the rounds' ratios, ours to Apache's.
 *
 * Two loads are moments, and are timed: `watches:SESSIONS:EACH`, from one multi that sets all nodes until each session
 * has heard of each; `leader-kill`, from SIGKILL until a new session's write is answered, and then until the killed
 * server follows. Their client is session.mjs.
 * Apache's jars are those of `npm run test:apache`.
 */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { openSession, requests } from './session.mjs';
import { latencyDuringSnapshots, removeOldSnapshots } from './snapshot-latency.mjs';

const LOADS = [
  'set:6:100',
  'create:6:100',
  'get:6:100',
  'mix:6:100',
  'set:1:1',
  'get:1:1',
  'watches:5000:20',
  'leader-kill',
];
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    rounds: { type: 'string', default: '5' },
    seconds: { type: 'string', default: '10' },
    'warm-up': { type: 'string', default: '4' },
    nodes: { type: 'string', default: '0' },
    only: { type: 'string' },
    json: { type: 'string' },
  },
});
const here = fileURLToPath(new URL('.', import.meta.url));
const jars = join(here, '../../.cache/apache/zk');
if (!existsSync(jars)) {
  console.error(`${jars} is not there: run "npm run test:apache" once`);
  process.exit(1);
}
const directory = mkdtempSync(join(tmpdir(), 'halab-ensemble-'));
const classpath = [directory, join(jars, '*')].join(':');
writeFileSync(join(directory, 'logback.xml'), '<configuration><root level="OFF"/></configuration>');
const compiled = spawnSync('javac', ['-cp', classpath, '-d', directory, join(here, 'Load.java')], { stdio: 'inherit' });
if (compiled.status !== 0) process.exit(1);

const SIDES = {
  apache: (conf) => [
    'java',
    ['-Djava.net.preferIPv4Stack=true', '-Dzookeeper.admin.enableServer=false', '-cp', classpath].concat(
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      conf,
    ),
  ],
  ours: (conf) => [process.execPath, [join(here, '../../lab/run.cjs'), 'zk-server', 'start-foreground', conf]],
};

/** Three servers on addresses of their own. */
function start(side, network) {
  const hosts = [1, 2, 3].map((id) => `127.${network}.0.${id}`);
  const members = hosts.map((host, at) => `server.${at + 1}=${host}:2888:3888`);
  const dataDirs = hosts.map((_, at) => join(directory, side, String(at + 1)));
  const starts = hosts.map((host, at) => {
    const data = dataDirs[at];
    mkdirSync(data, { recursive: true });
    writeFileSync(join(data, 'myid'), String(at + 1));
    const conf = join(data, 'zoo.cfg');
    const lines = [`dataDir=${data}`, `clientPortAddress=${host}`, 'clientPort=2181', 'tickTime=2000', 'initLimit=30'];
    lines.push('syncLimit=30', 'maxClientCnxns=0', 'admin.enableServer=false', '4lw.commands.whitelist=srvr,mntr');
    writeFileSync(conf, [...lines, ...members, ''].join('\n'));
    const [program, args] = SIDES[side](conf);
    return () => spawn(program, args, { stdio: 'ignore' });
  });
  return { side, hosts, dataDirs, starts, servers: starts.map((begin) => begin()) };
}

/** The first group of `pattern` in the answer to a four-letter word, or undefined. */
const askFor = (host, word, pattern) =>
  new Promise((told) => {
    const socket = connect(2181, host, () => socket.write(word));
    let text = '';
    socket.on('data', (chunk) => {
      text += chunk;
    });
    socket.on('error', () => told(undefined)).on('close', () => told(pattern.exec(text)?.[1]));
  });

/** `leader`, `follower`, or undefined while it does not serve. */
const modeOf = (host) => askFor(host, 'srvr', /Mode: (leader|follower)/);

const syncsOf = async ({ hosts }) =>
  sum((await Promise.all(hosts.map((host) => askFor(host, 'mntr', /zk_cnt_fsynctime\t(\d+)/)))).map(Number));

async function up({ hosts, servers }) {
  for (const host of hosts)
    while (!(await modeOf(host))) {
      if (servers.some(({ exitCode }) => exitCode !== null)) throw new Error('a server ended');
      await sleep(50);
    }
}

const sum = (numbers) => numbers.reduce((all, one) => all + one, 0);
/** User and system time of all three, in microseconds. */
const cpuUs = ({ servers }) =>
  sum(
    servers.map(({ pid }) => {
      const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1].split(' ');
      return (Number(fields[11]) + Number(fields[12])) * 10_000;
    }),
  );
const memoryMb = ({ servers }) =>
  Math.round(
    Math.max(...servers.map(({ pid }) => /VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))[1])) / 1024,
  );

/** A snapshot that is still being written belongs to the round that asked for it, and not into the other side's. */
async function rest(cluster) {
  for (let before = 0; cpuUs(cluster) - before > 30_000; await sleep(400)) before = cpuUs(cluster);
}

async function load(cluster, text, seconds, count = '') {
  const [operation, sessions = '6', outstanding = '100'] = text.split(':');
  const connectTo = cluster.hosts.map((host) => `${host}:2181`).join(',');
  const [before, syncsBefore] = [cpuUs(cluster), await syncsOf(cluster)];
  const samples = join(directory, 'samples');
  const java = [`-Dsamples=${samples}`, '-cp', classpath];
  const args = [...java, 'Load', connectTo, operation, sessions, outstanding, values['warm-up'], seconds];
  const client = spawn('java', count === '' ? args : [...args, count], { stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  client.stdout.on('data', (chunk) => {
    output += chunk;
  });
  await new Promise((ended) => client.once('close', ended));
  const result = JSON.parse(output);
  await rest(cluster);
  const duringSnapshots = latencyDuringSnapshots(cluster.dataDirs, samples, result.beginWallMs);
  removeOldSnapshots(cluster.dataDirs);
  return {
    ...result,
    ...duringSnapshots,
    cpuUs: (cpuUs(cluster) - before) / result.all,
    syncsPerOp: ((await syncsOf(cluster)) - syncsBefore) / result.all,
    memoryMb: memoryMb(cluster),
  };
}

async function watches(cluster, text) {
  const [, count = '5000', each = '20'] = text.split(':');
  const { hosts } = cluster;
  const root = `/watched-${Date.now()}`;
  const paths = Array.from({ length: Number(each) }, (_, at) => `${root}-${at}`);
  const writer = await openSession(hosts[0], 2181);
  await writer.ask(paths.map(requests.create));
  let left = Number(count) * paths.length;
  let allHeard;
  const heard = new Promise((resolve) => (allHeard = resolve));
  const watching = paths.map((path) => requests.get(path, true));
  const sessions = [];
  let opened = 0;
  // No more at a time than Apache's queue of connections holds.
  const opener = async () => {
    while (opened < Number(count)) {
      const session = await openSession(hosts[opened++ % hosts.length], 2181, () => --left === 0 && allHeard());
      await session.ask(watching);
      sessions.push(session);
    }
  };
  await Promise.all(Array.from({ length: 40 }, opener));
  const [beforeUs, beginMs] = [cpuUs(cluster), performance.now()];
  await Promise.all([writer.ask([requests.setAll(paths)]), heard]);
  const result = { allFiredMs: performance.now() - beginMs, cpuMs: (cpuUs(cluster) - beforeUs) / 1000 };
  await Promise.all([writer, ...sessions].map((session) => session.close()));
  return result;
}

async function leaderKill(cluster) {
  const { hosts, servers, starts } = cluster;
  const at = (await Promise.all(hosts.map(modeOf))).indexOf('leader');
  const ended = new Promise((resolve) => servers[at].once('exit', resolve));
  const killedMs = performance.now();
  servers[at].kill('SIGKILL');
  const write = async () => {
    const session = await openSession(hosts[(at + 1) % hosts.length], 2181);
    await session.ask([requests.create(`/after-${Date.now()}`)]);
    return session;
  };
  let session;
  while ((session = await write().catch(() => undefined)) === undefined) await sleep(10);
  const nextWriteMs = performance.now() - killedMs;
  await Promise.all([session.close(), ended]);
  const startedMs = performance.now();
  servers[at] = starts[at]();
  await up(cluster);
  return { nextWriteMs, restartMs: performance.now() - startedMs, memoryMb: memoryMb(cluster) };
}

/** Repeats a load until two rounds in a row are no more than 5 % faster than the best before them. */
async function warmUp(cluster, text) {
  const rates = [];
  while (rates.length < 3 || Math.max(...rates.slice(-2)) > 1.05 * Math.max(...rates.slice(0, -2)))
    rates.push((await load(cluster, text, values.seconds)).perSecond);
  console.error(`${cluster.side} warmed up on ${text}: ${rates.map(Math.round).join(', ')} ops/s`);
}

const MOMENTS = { watches, 'leader-kill': leaderKill };
const LATENCIES = ['p50Ms', 'p99Ms', 'snapshotP99Ms', 'maxMs'];
const RATES = ['perSecond', 'cpuUs', ...LATENCIES, 'slowestSecond', 'snapshots', 'syncsPerOp', 'memoryMb'];
const row = (load, side, cells) =>
  console.log([load.padEnd(16), side.padEnd(7), ...cells.map((cell) => String(cell).padStart(13))].join(' '));

const clusters = Object.keys(SIDES)
  .filter((side) => values.only === undefined || values.only === side)
  .map((side, at) => start(side, 81 + at));
const results = [];
function median(all) {
  const numbers = all.filter(Number.isFinite).sort((a, b) => a - b);
  return Math.round(numbers[Math.floor(numbers.length / 2)] * 100) / 100;
}
try {
  for (const cluster of clusters) {
    await up(cluster);
    if (values.nodes !== '0') {
      const filled = await load(cluster, 'create', '3600', values.nodes);
      console.log(`${cluster.side}: ${JSON.stringify(filled)}`);
    }
  }
  let heading = '';
  for (const text of positionals.length > 0 ? positionals : LOADS) {
    const moment = MOMENTS[text.split(':')[0]];
    let columns = RATES;
    if (moment === undefined) for (const cluster of clusters) await warmUp(cluster, text);
    for (let round = 0; round < Number(values.rounds); round++)
      for (const cluster of clusters) {
        const result = await (moment ?? load)(cluster, text, values.seconds);
        if (moment !== undefined) columns = Object.keys(result);
        results.push({ load: text, side: cluster.side, ...result });
      }
    if (heading !== columns.join()) row('load', 'side', columns);
    heading = columns.join();
    const roundsOf = (side) => results.filter((result) => result.load === text && result.side === side);
    for (const { side } of clusters) {
      const own = roundsOf(side);
      const medians = columns.map((name) => median(own.map((result) => result[name])));
      const errors = sum(own.map((result) => result.errors ?? 0));
      row(text, side, errors > 0 ? [...medians, `${errors} ERRORS`] : medians);
    }
    const [ours, apache] = ['ours', 'apache'].map(roundsOf);
    const ratioOf = (name) => median(ours.map((result, round) => result[name] / apache[round][name]));
    if (clusters.length === 2) row(text, 'ratio', columns.map(ratioOf));
  }
  if (values.json !== undefined) writeFileSync(values.json, JSON.stringify(results, null, 1));
} finally {
  for (const { servers } of clusters) for (const server of servers) server.kill('SIGKILL');
  rmSync(directory, { recursive: true, force: true });
}
