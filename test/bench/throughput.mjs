/**
 * Apache's own NNThroughputBenchmark (16 threads, over RPC) against this NameNode and Apache's, in turns. Both run
 * alone, without HA, with their edits on this disk.
 *
 *   npm run bench:namenode -- [OPERATIONS] [COUNT]
 *
 * OPERATIONS is a list like `mkdirs,create`, COUNT how often each is done. Beside the operations a second stands the
 * server's CPU time for each: where the client or other work is what limits, it alone compares. Apache's jars are those
 * of `npm run test:apache`; Maven brings two more.
 */
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { apacheRuntime } from '../../dist/cluster/runtime/apache/runtime.js';
import { ownRuntime } from '../../dist/cluster/runtime/own.js';

const here = fileURLToPath(new URL('.', import.meta.url));
const cache = join(here, '../../.cache/apache');
const THREADS = ['-threads', '16'];
/** The benchmark's DataNodes claim 100 MB each: blocks of the usual size would have no place. */
const REPORTS = ['-datanodes', '10', '-blocksPerReport', '2000', '-blocksPerFile', '10', '-blockSize', '16'];
const OPERATIONS = {
  mkdirs: (count) => [...THREADS, '-dirs', count],
  create: (count) => [...THREADS, '-close', '-files', count],
  rename: (count) => [...THREADS, '-files', count],
  open: (count) => [...THREADS, '-files', count],
  fileStatus: (count) => [...THREADS, '-files', count],
  delete: (count) => [...THREADS, '-files', count],
  blockReport: (count) => [...REPORTS, '-reports', String(Math.ceil(Number(count) / 50))],
};

const [operations = Object.keys(OPERATIONS).join(','), count = '10000'] = process.argv.slice(2);
if (!operations.split(',').every((operation) => Object.hasOwn(OPERATIONS, operation))) {
  console.error(`usage: throughput.mjs [OPERATIONS] [COUNT]\n  operations: ${Object.keys(OPERATIONS).join(',')}`);
  process.exit(2);
}

const directory = mkdtempSync(join(tmpdir(), 'halab-throughput-'));
const classpath = [directory, join(cache, 'conf'), join(cache, 'hadoop/*'), ...testJars()].join(':');
const env = { ...process.env, HADOOP_USER_NAME: 'hdfs' };
const java = (...args) => ['-Djava.net.preferIPv4Stack=true', '-cp', classpath, ...args];

function testJars() {
  return ['hadoop-hdfs', 'hadoop-common'].map((artifact) => {
    const jar = join(cache, 'bench', `${artifact}-3.3.6-tests.jar`);
    const what = `-Dartifact=org.apache.hadoop:${artifact}:3.3.6:jar:tests`;
    if (!existsSync(jar))
      spawnSync('mvn', ['-q', '-B', 'dependency:copy', what, `-DoutputDirectory=${join(cache, 'bench')}`], {
        stdio: 'inherit',
      });
    if (!existsSync(jar) || !existsSync(join(cache, 'hadoop'))) {
      console.error(
        `${jar} is not there, or nothing beside it: run "npm run test:apache" once, with Maven's repository`,
      );
      process.exit(1);
    }
    return jar;
  });
}

const OURS = ownRuntime.program('namenode');

/** How each is started; ours with the heap of a lab. */
const MAKES = {
  "Apache's": (conf) => [
    'java',
    '-Djava.net.preferIPv4Stack=true',
    '-cp',
    `${conf}:${classpath}`,
    ...apacheRuntime.program('namenode').entry,
  ],
  ours: () => [OURS.executable, ...OURS.flags, ...OURS.entry],
};

function start(name, index) {
  const at = `127.77.0.${index + 1}`;
  const conf = join(directory, `server${index}`);
  const properties = Object.entries({
    'fs.defaultFS': `hdfs://${at}:9000`,
    'dfs.namenode.http-address': `${at}:9001`,
    'dfs.namenode.fs-limits.min-block-size': '16',
    'dfs.namenode.datanode.registration.ip-hostname-check': 'false',
    'hadoop.tmp.dir': conf,
  }).map(([key, value]) => `<property><name>${key}</name><value>${value}</value></property>`);
  mkdirSync(conf);
  writeFileSync(join(conf, 'hdfs-site.xml'), `<configuration>${properties.join('')}</configuration>`);
  const [program, ...args] = MAKES[name](conf);
  const options = { env: { ...env, HADOOP_CONF_DIR: conf }, stdio: 'ignore' };
  spawnSync(program, [...args, '-format', '-nonInteractive'], options);
  return { name, at, child: spawn(program, args, options) };
}

async function up({ name, at, child }) {
  for (;;) {
    if (child.exitCode !== null) throw new Error(`the NameNode (${name}) ended with ${child.exitCode}`);
    const open = await new Promise((answer) => {
      const socket = connect(9000, at, () => answer(true)).on('error', () => answer(false));
      socket.on('connect', () => socket.destroy());
    });
    if (open) return;
    await new Promise((wake) => setTimeout(wake, 200));
  }
}

/** User and system time of the process, in hundredths of a second. */
function cpuTicks({ child }) {
  const fields = readFileSync(`/proc/${child.pid}/stat`, 'utf8').split(') ')[1].split(' ');
  return Number(fields[11]) + Number(fields[12]);
}

/** The server's time counts from when the inputs are there to when the results are. */
async function measure(server, operation) {
  const main = 'org.apache.hadoop.hdfs.server.namenode.NNThroughputBenchmark';
  const args = ['-fs', `hdfs://${server.at}:9000`, '-op', operation, ...OPERATIONS[operation](count)];
  const home = `-Dhadoop.tmp.dir=${join(directory, 'client')}`;
  const client = spawn('java', java(home, main, ...args), { env, cwd: directory, stdio: ['ignore', 'pipe', 'ignore'] });
  let output = '';
  let before;
  let after;
  client.stdout.on('data', (chunk) => {
    output += chunk;
    if (before === undefined && output.includes(`\nStarting ${count} ${operation}`)) before = cpuTicks(server);
    if (after === undefined && output.includes(' inputs ---')) after = cpuTicks(server);
  });
  await new Promise((ended) => client.once('close', ended));
  const done = Number(/# operations: (\d+)/.exec(output)?.[1]);
  const perSecond = Number(/Ops per sec: ([\d.]+)/.exec(output)?.[1]);
  if (!(perSecond > 0)) throw new Error(`${operation} on ${server.name}:\n${output}`);
  return { perSecond, cpuUs: ((after - before) * 10_000) / done };
}

const log = `log4j.rootLogger=ERROR,out
log4j.logger.org.apache.hadoop.hdfs.server.namenode.NNThroughputBenchmark=INFO
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.target=System.out
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=%m%n
`;
writeFileSync(join(directory, 'log4j.properties'), log);
const servers = Object.keys(MAKES).map(start);
try {
  for (const server of servers) await up(server);
  for (const operation of operations.split(',')) {
    const theirs = await measure(servers[0], operation);
    const own = await measure(servers[1], operation);
    const told = (unit, digits) =>
      `${theirs[unit].toFixed(digits).padStart(8)}${own[unit].toFixed(digits).padStart(8)} ` +
      `(${(own[unit] / theirs[unit]).toFixed(2)})`;
    console.log(`${operation.padEnd(12)}${told('perSecond', 0)} a second, ${told('cpuUs', 0)} us of CPU each`);
  }
} finally {
  for (const { child } of servers) child.kill('SIGKILL');
  rmSync(directory, { recursive: true, force: true });
}
