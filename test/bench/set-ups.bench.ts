/**
 * The table of test/observe/set-ups/table.ts on Apache's daemons with their default timers. Each row has a new plain
 * lab and a new Kerberized one. They mostly wait, so six run at a time, with about 1.2 GB each.
 * SET_UP_ROWS=PATTERN selects rows, and SET_UP_CACHE=SECONDS replaces Hadoop's default period of the metrics cache.
 *
 *   npx vitest run --config test/bench/vitest.config.ts set-ups
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { startLab } from '../../dist/bundle/index.js';
import { openLab } from '../../src/cluster/lab.js';
import { launch } from '../../src/cluster/launch.js';
import { rolesOfPlan } from '../../src/cluster/plan/plan.js';
import { siteFiles } from '../../src/cluster/plan/render.js';
import { jvmDir } from '../../src/cluster/state/state-dir.js';
import { loadConfiguration } from '../../src/config/hadoop/read.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { root } from '../cluster/lab-fixture.js';
import {
  AGE_MS,
  ALL_DATANODES,
  COLUMNS,
  GONE_HOST,
  ROWS,
  TAKEOVER_MS,
  expectTable,
  judge,
} from '../observe/set-ups/table.js';
import { siteDirectory } from '../observe/watched-sim.js';

const LABS = 6;
const config = { 'halab.metrics.period': process.env.SET_UP_CACHE ?? '10' };
const APACHE = { hadoop: '3.3.6', zookeeper: '3.8.4', profile: 'production', config };
const SECURE = { kerberos: true, config: { ...config, 'ha.zookeeper.acl': 'sasl:hdfs:cdrwa' } };
const halab = (args, options) => execa(join(root, 'lab/bin/halab'), args, { reject: false, ...options });

/** Starts are serial, because they need both cores. */
let lastStart = Promise.resolve();
function start(options) {
  lastStart = Promise.allSettled([lastStart]).then(() => startLab(options));
  return lastStart;
}

/** A lab refuses a host's file that has other JournalNodes, so this edits the JVM's own files, and launches it. */
async function restartStandby(running, settings, status) {
  await running.kill('nn2');
  const lab = openLab({ dir: running.dir });
  const directory = jvmDir(lab.dir, 'm2', 'nn2');
  const addresses = lab.plan.hosts.map(({ address }) => address);
  const hosts = readFileSync(join(directory, 'hosts'), 'utf8');
  const own = Object.entries(settings).map(([key, value]) => [
    key,
    value === ALL_DATANODES ? join(directory, value) : value,
  ]);
  const files = [
    ...siteFiles(new Map([...loadConfiguration(directory).settings(), ...own])),
    [ALL_DATANODES, addresses.join('\n')],
    ['hosts', `${hosts}\n${addresses[2]} ${GONE_HOST}\n`],
  ];
  for (const [name, text] of files) writeFileSync(join(directory, name), text);
  launch(
    lab,
    rolesOfPlan(lab.plan).find(({ id }) => id === 'nn2'),
    {},
  );
  const stateOfStandby = async () => rolesOf(await status()).find(({ id }) => id === 'nn2').haState;
  await expect.poll(stateOfStandby, { interval: 5000, timeout: 240_000 }).toBe('STANDBY');
  writeFileSync(join(directory, 'hosts'), hosts);
}

async function cellsOf(row, isSecure) {
  await using lab = await start({ ...APACHE, ...(isSecure && SECURE) });
  const hdfs = (line, options) => halab(['hdfs', '--dir', lab.dir, ...line.split(' ')], options);
  await hdfs('dfs -put - /stored', { input: 'stored', reject: true });
  const status = async () =>
    JSON.parse((await halab(['status', '--dir', lab.dir, '--json', '--timeout', '10000'])).stdout);
  const before = await status();
  expect(before.active).toBe('nn1');
  const { address, port } = rolesOf(before).find(({ mode }) => mode === 'follower');
  if (row.settings) await restartStandby(lab, row.settings, status);
  for (const step of row.steps) {
    const [verb, ...words] = String(step).split(' ');
    if (typeof step === 'object') await lab.inject(step);
    else if (verb.startsWith('-')) await hdfs(`dfsadmin -fs hdfs://m2:9000 ${step}`, { reject: true });
    else await lab[verb](words);
  }
  await Promise.all([hdfs('dfs -mkdir hdfs://m1:9000/during', { timeout: AGE_MS }), sleep(row.ageMs ?? AGE_MS)]);

  const settings = Object.fromEntries(loadConfiguration(lab.confDir).settings());
  const env = { KRB5_CONFIG: lab.env.KRB5_CONFIG, KRB5CCNAME: lab.env.KRB5CCNAME, NO_COLOR: '1' };
  const cells = await Promise.all(
    COLUMNS.filter((column) => Boolean(column.isSecure) === isSecure).map(async ({ name, files, zoo, hides }) => {
      const dir = siteDirectory(files?.(settings, `${address}:${port}`) ?? settings, zoo);
      const { stdout } = await halab(['check', '--cluster', dir], { env });
      return { name, hides, line: stdout.split('\n')[0] };
    }),
  );

  const { active } = await status();
  if (active) await lab.kill(active);
  const cancelSignal = AbortSignal.timeout(TAKEOVER_MS);
  let works = false;
  for (let attempt = 0; !works && !cancelSignal.aborted; attempt++) {
    const { failed } = await hdfs(`dfs -put - /after-${attempt}`, { input: 'after', cancelSignal });
    works = !failed && (await hdfs('dfs -cat /stored', { cancelSignal })).stdout === 'stored';
    if (!works) await sleep(10_000);
  }
  for (const { name, line } of cells) console.log(`| ${row.name} | ${name} | ${line} | ${works ? 'works' : 'fails'} |`);
  return cells.map(({ name, hides, line }) => ({
    text: `${row.name}, ${name}: ${line}`,
    row,
    ...judge(row, hides, line, works),
  }));
}

test('no verdict is wrong in any set-up, and four in five faults are named', async () => {
  const rows = ROWS.filter(({ name }) => new RegExp(process.env.SET_UP_ROWS ?? '').test(name));
  const queue = rows.flatMap((row) => [false, true].map((isSecure) => [row, isSecure])).values();
  const cells = [];
  const errors = [];
  const work = async () => {
    for (const [row, isSecure] of queue)
      await cellsOf(row, isSecure).then(
        (more) => cells.push(...more),
        (error) => errors.push(`${row.name}: ${error.message}`),
      );
  };
  await Promise.all(Array.from({ length: LABS }, work));
  expect(errors).toEqual([]);
  console.log(`${cells.filter(({ isNamed }) => isNamed).length} cells name their fault`);
  expectTable(cells);
});
