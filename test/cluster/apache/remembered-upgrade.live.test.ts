/** What `up` does with a lab whose roles have moved to another release. No role is started. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { openLab } from '../../../src/cluster/lab.js';
import { openOrMakeLab } from '../../../src/cluster/open-or-make.js';
import { rolesOfPlan } from '../../../src/cluster/plan/plan.js';
import { writePidFile } from '../../../src/cluster/process/pid-file.js';
import { cacheDirectory } from '../../../src/cluster/runtime/apache/release.js';
import { startRoles } from '../../../src/cluster/start.js';
import { hostPath, pidFile } from '../../../src/cluster/state/state-dir.js';
import { installRelease } from '../../../src/cluster/upgrade/install.js';
import { moveRoles } from '../../../src/cluster/upgrade/move.js';
import { root } from '../lab-fixture.js';
import { put, Sandbox } from '../sandbox-fixture.js';
import { fakeEnvironment, fakeJdk, hadoopJars } from './fake-tools.js';

const env = fakeEnvironment();
for (const version of ['3.3.5', '3.3.6', '3.4.3', '3.5.0'])
  hadoopJars(join(cacheDirectory(env), `hadoop-${version}`), version);

async function labWith(lines, runtimes) {
  const box = new Sandbox();
  const topology = join(box.conf, 'topology.yaml');
  put(topology, `${readFileSync(join(root, 'configs/book/topology.yaml'), 'utf8')}${lines}\n`);
  const open = (given = {}) => openOrMakeLab({ ...box.place, env }, { topology, runtimes: given });
  const { lab } = await open(runtimes);
  for (const host of ['m1', 'm2']) put(hostPath(box.dir, host, '/root/hdfs/namenode/current/VERSION'));
  const stored = () => openLab(box.place).plan;
  const releases = () => Object.fromEntries(rolesOfPlan(stored()).map(({ id, runtime }) => [id, runtime?.version]));
  return { lab, open, stored, releases };
}

test.each([
  ['', { hadoop: '3.3.6' }, '3.4.3'],
  ['', { hadoop: '3.3.6' }, '3.3.5'],
  ['runtimes: {hadoop: 3.3.6}', {}, '3.4.3'],
  ['runtimes: {hadoop: 3.3.6, nn2: 3.3.6, datanode: halab}', {}, '3.4.3'],
])('with "%s" and %j, up keeps a move to %s whatever its options', async (lines, runtimes, to) => {
  const { lab, open, stored, releases } = await labWith(lines, runtimes);
  const hadoop = rolesOfPlan(lab.plan).flatMap(({ id, runtime }) => (runtime ? [id] : []));
  for (const ids of [['nn2', 'zkfc2'], hadoop]) {
    await installRelease(lab, ids, { hadoop: to });
    const expected = releases();
    expect(expected).toMatchObject({ nn2: to, nn1: ids === hadoop ? to : '3.3.6' });
    for (const options of [{}, { hadoop: '3.3.6' }, {}, { hadoop: to }, {}]) {
      const { warnings } = await open(options);
      expect(releases()).toEqual(expected);
      if (options.hadoop === '3.3.6') expect(warnings.join()).toContain(`keeping Hadoop ${to} instead of 3.3.6`);
    }
    // Earlier releases read up to version 2.
    expect(stored().version).toBe(3);
    await expect(open({ hadoop: '3.5.0' })).rejects.toThrow('does not convert it');
  }
});

test('after a complete upgrade, the new release is the default', async () => {
  const { lab, open } = await labWith('', { hadoop: '3.3.6' });
  const ids = rolesOfPlan(lab.plan).map(({ id }) => id);
  await installRelease(lab, ids, { hadoop: '3.4.3' });
  await open({ hadoop: '3.3.6' });
  expect((await open()).warnings).toEqual([]);
});

test('a running role, or a release that cannot be fetched, changes nothing', async () => {
  const { lab, stored } = await labWith('', { hadoop: '3.3.6' });
  const before = stored();
  const journalNodes = rolesOfPlan(lab.plan).filter(({ kind }) => kind === 'journalnode');
  await expect(moveRoles(lab, journalNodes, { hadoop: '3.3.4' })).rejects.toThrow('Hadoop 3.3.4 is not cached');
  writePidFile(pidFile(lab.dir, 'jn2'), process.pid);
  await expect(installRelease(lab, ['jn1', 'jn2'], { hadoop: '3.3.5' })).rejects.toThrow('jn2 is running');
  expect(stored()).toEqual(before);
});

test('a restart stops nothing if there is no Java to start it again', async () => {
  const { lab } = await labWith('', { hadoop: '3.3.6' });
  const roles = rolesOfPlan(lab.plan).filter(({ id }) => id === 'jn1');
  const stop = vi.fn();
  await expect(startRoles({ ...lab, env: { ...env, JAVA_HOME: '/none' } }, roles, { stop })).rejects.toThrow('/none');
  expect(stop).not.toHaveBeenCalled();
});

test('a move reports the Java of the new release', async () => {
  const { lab } = await labWith('', { hadoop: '3.3.6' });
  const on25 = { ...lab, env: { ...env, JAVA_HOME: fakeJdk('25'), PATH: join(fakeJdk('17.0.999'), 'bin') } };
  const roles = rolesOfPlan(lab.plan).filter(({ id }) => id === 'jn1');
  const notices: string[] = [];
  const moving = moveRoles(on25, roles, { hadoop: '3.3.5' }, { notice: (text) => notices.push(text) });
  // These JDKs fail whenever they are run.
  await expect(moving).rejects.toThrow("Java 17.0.999 cannot build the lab's Java agent");
  expect(notices).toEqual([expect.stringMatching(/^Hadoop 3.3.5 runs on Java 17.0.999 /)]);
});
