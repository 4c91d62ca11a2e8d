/** A rolling upgrade by hand, with `halab restart --hadoop` and `--zookeeper`. */
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { cacheDirectory } from '../../src/cluster/runtime/apache/release.js';
import { logFile, stateDir } from '../../src/cluster/state/state-dir.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { root, run } from '../cluster/lab-fixture.js';
import { TestLab } from './lab.js';

const lab = new TestLab();
afterAll(() => lab.end());

const OLD = ['--hadoop', '3.3.6', '--zookeeper', '3.8.4'];
const WAIT = { timeout: 120_000, interval: 500 };

/** The release of a role and the arguments of its daemon, from its process. `status` must agree. */
async function running(id) {
  const { pid, runtime } = rolesOf(await lab.status()).find((role) => role.id === id);
  const [, version] = /(?:hadoop-hdfs|zookeeper)-([\d.]+)\.jar/.exec(
    readFileSync(`/proc/${pid}/environ`, 'utf8').replace(/^zk\d/.test(id) ? /^$/ : /\/zookeeper-/g, ''),
  );
  expect(runtime.version).toBe(version);
  const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
  return [version, ...(words.includes('-rollingUpgrade') ? words.slice(-3, -1) : [])].join(' ');
}

/** Runs the command that an error advises after `label`. */
async function follow(error, label) {
  const [, command] = new RegExp(`${label}: halab (.*)`).exec(error);
  const { code, out, err } = await run('bash', ['-c', `"$HALAB" ${command}`], { HALAB: join(root, 'lab/bin/halab') });
  expect(code, err).toBe(0);
  return out;
}

const ready = () => lab.well('check', '--wait', '120');
const put = async (name) =>
  expect(await lab.on('m3', `echo ${name} | hdfs dfs -put - /${name}`)).toMatchObject({ code: 0 });

/** Hadoop 3.4.3 without one of its jars. */
function brokenRelease() {
  const [source, target] = [join(cacheDirectory(process.env), 'hadoop-3.4.3'), join(lab.home, 'broken release')];
  mkdirSync(target);
  for (const name of readdirSync(source).filter((each) => !each.startsWith('hadoop-shaded-guava')))
    symlinkSync(join(source, name), join(target, name));
  return target;
}

test('from Hadoop 3.3.6 to 3.4.3, and from ZooKeeper 3.8.4 to 3.9.7', { timeout: 900_000 }, async () => {
  await lab.well('up', '--profile', 'fast', '--datanodes', '1', ...OLD);
  await put('before');

  // A refusal changes nothing, and its advice works with a JournalNode down.
  await lab.well('kill', 'jn3');
  const state = async () => [
    readFileSync(stateDir(lab.dir).labFile, 'utf8'),
    rolesOf(await lab.status()).map((it) => it.pid),
  ];
  const unchanged = await state();
  const refused = await lab.halab('restart', 'nn2', '--hadoop', '3.4.3');
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining('no rolling upgrade is prepared') });
  expect(await state()).toEqual(unchanged);
  await follow(refused.err, 'Prepare one');
  await expect.poll(() => follow(refused.err, 'from'), WAIT).toContain('Proceed with rolling upgrade');

  // A downgrade, and then a release that does not start.
  expect(await lab.well('restart', 'nn2', '--hadoop', '3.4.3')).toContain('nn2 restarted on 3.4.3, from 3.3.6');
  expect(await running('nn2')).toBe('3.4.3 -rollingUpgrade started');
  await lab.well('restart', 'nn2', '--hadoop', '3.3.6');
  expect(await running('nn2')).toBe('3.3.6');
  const failed = await lab.halab('restart', 'nn2', '--hadoop', brokenRelease());
  expect(failed).toMatchObject({ code: 1, err: expect.stringMatching(/nn2 exited during startup.*NoClassDefFound/s) });
  await follow(failed.err, 'To go back');
  expect(await running('nn2')).toBe('3.3.6');

  await lab.well('restart', 'jn3', 'nn2', 'zkfc2', '--hadoop', '3.4.3');
  await lab.well('restart', 'zk1', '--zookeeper', '3.9.7');
  await lab.well('down');
  // A typed command gets no option. Like Apache's script, it may return before a slow daemon has failed.
  await lab.on('m2', 'hdfs --daemon start namenode');
  await expect.poll(() => readFileSync(logFile(lab.dir, 'nn2'), 'utf8'), WAIT).toContain('old layout version -66');
  await lab.well('down');
  await lab.well('up', ...OLD);
  expect(await Promise.all(['nn1', 'nn2', 'jn3', 'zk1', 'zk2'].map(running))).toEqual([
    '3.3.6',
    '3.4.3 -rollingUpgrade started',
    '3.4.3',
    '3.9.7',
    '3.8.4',
  ]);
  expect(await lab.well('status')).toContain('Upgrade Hadoop 3.3.6 to 3.4.3 in progress: 3 of 8 roles moved');

  for (const id of ['jn1', 'jn2']) {
    await lab.well('restart', id, '--hadoop', '3.4.3');
    await lab.well('hdfs', 'dfsadmin', '-rollEdits');
  }
  await ready();
  if ((await lab.active()) === 'nn1') await lab.well('hdfs', 'haadmin', '-failover', 'nn1', 'nn2');
  await put('during');
  await lab.well('restart', 'nn1', 'zkfc1', 'datanode', '--hadoop', '3.4.3');
  expect(readFileSync(logFile(lab.dir, 'dn1'), 'utf8')).toContain('shutdownDatanode command received (upgrade=true)');
  for (const id of ['zk2', 'zk3']) {
    await ready();
    await lab.well('restart', id, '--zookeeper', '3.9.7');
  }
  await ready();

  // The standby misses the finalization, so it needs the option once more.
  const [active, standby] = (await lab.active()) === 'nn1' ? ['nn1', 'nn2'] : ['nn2', 'nn1'];
  await lab.well('stop', standby);
  await lab.well('hdfs', 'dfsadmin', '-rollingUpgrade', 'finalize');
  expect((await lab.status()).upgrades).toBeUndefined();
  expect((await lab.halab('restart', standby, '--hadoop', '3.3.6')).err).toContain('no longer in progress');
  await lab.well('start', standby);
  expect(await running(standby)).toBe('3.4.3 -rollingUpgrade started');
  await ready();
  await lab.well('restart', active);
  expect(await running(active)).toBe('3.4.3');
  await lab.active();
  await expect
    .poll(async () => (await lab.on('m3', 'hdfs dfs -cat /before /during')).out, WAIT)
    .toBe('before\nduring\n');
});
