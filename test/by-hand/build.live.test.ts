/** Clusters that are built by following `halab check`, on a shared address, where the ports are shifted. */
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { root } from '../cluster/lab-fixture.js';
import { Tmux } from '../tmux.js';
import { BlankLab, withKey } from './blank-lab.js';
import { draw } from './mistakes/draw.mjs';
import { correct } from './mistakes/on-halab.js';
import { HOSTS } from '../../src/learn/live/lesson.js';

function newLab() {
  const lab = new BlankLab();
  onTestFinished(() => lab.end());
  return lab;
}

const firstStep = async (lab) => (await lab.check()).next.nextStep;

test('check leads from blank hosts to an ordinary lab, and the dashboard follows', async () => {
  const lab = newLab();
  const tutorial = draw(0);
  await lab.create('--one-address', '--profile', 'fast');
  const tmux = new Tmux(lab.home);
  await tmux.start();
  onTestFinished(() => tmux.end());
  await tmux.open([join(root, 'lab/bin/halab'), 'dash', '--dir', lab.dir], [`XDG_STATE_HOME=${lab.home}`]);
  await tmux.shows('Next: Create zoo.cfg from the sample');

  for (const host of HOSTS)
    for (const [file, text] of Object.entries(tutorial.correct.files)) lab.write(host, file, text);
  await lab.followCheck((edit) => correct(lab, tutorial, edit));
  await tmux.shows(/\w ACTIVE/);
  await lab.type('m2', 'echo first | hdfs dfs -put - /first');

  // Two mistakes at once, under running daemons: a new directory for the journal, and a new port for one server.
  const change = (host, file, key, value) => lab.write(host, file, withKey(lab.read(host, file), file, key, value));
  for (const host of HOSTS) change(host, 'hdfs-site.xml', 'dfs.journalnode.edits.dir', '/new/journal');
  change('m3', 'zoo.cfg', 'clientPort', '2199');
  expect(await firstStep(lab)).toContain('In zoo.cfg on m3, set clientPort');
  const steps = await lab.followCheck((edit) => correct(lab, tutorial, edit));
  expect(steps.map(({ next }) => next?.nextStep)).toContain('Copy the data of jn1, jn2 and jn3 to the new directory.');

  expect((await lab.halab('down')).code).toBe(0);
  expect((await lab.halab('up')).code).toBe(0);
  expect((await lab.halab('kill-active')).code).toBe(0);
  expect(await lab.type('m1', 'hdfs dfs -cat /first')).toBe('first\n');
});

test('a lab that was never formatted follows edits to its ports, and keeps them', async () => {
  const lab = newLab();
  expect((await lab.halab('shell', 'm1', '--one-address', '--profile', 'fast', '-c', 'true')).code).toBe(0);
  const key = 'dfs.namenode.http-address.hdfs-cluster.nn2';
  const before = rolesOf(await lab.status()).map(({ id }) => id);
  lab.write('m1', 'hdfs-site.xml', withKey(lab.read('m1', 'hdfs-site.xml'), 'hdfs-site.xml', key, 'm2:9870'));
  await lab.type('m1', 'for h in m2 m3; do scp "$HADOOP_CONF_DIR/hdfs-site.xml" "$h:$HADOOP_CONF_DIR/"; done');
  await lab.type('m1', 'hdfs --daemon start journalnode');
  const up = await lab.halab('up');
  expect(up.code, up.err).toBe(0);
  expect(rolesOf(await lab.status()).map(({ id }) => id)).toEqual(before);
  for (const host of HOSTS) expect(lab.read(host, 'hdfs-site.xml')).toContain('<value>m2:9870</value>');
});

test("in an ordinary lab, check repairs a host's own mistakes without discarding its files", async () => {
  const lab = newLab();
  expect((await lab.halab('up', '--profile', 'fast')).code).toBe(0);
  await lab.type('m3', 'zkServer.sh stop && rm /root/zookeeper/data/myid');
  const start = await lab.on('m3', 'zkServer.sh start');
  expect([start.code === 0, start.err]).toEqual([false, expect.stringContaining('myid')]);
  await lab.type('m3', 'echo 2 | tee /root/zookeeper/data/myid');
  expect((await lab.check()).findings[0].summary).toBe('m3: myid: it contains 2, but m3 is server.3');
  await lab.followCheck();

  const text = lab.read('m3', 'hdfs-site.xml');
  lab.write('m3', 'hdfs-site.xml', text.replace('failover.proxy', 'failover.porxy'));
  const { next } = await lab.check();
  expect(next.edit).toMatchObject({ hosts: ['m3'], key: 'dfs.client.failover.proxy.provider.hdfs-cluster' });
  correct(lab, draw(0), next.edit);
  expect(lab.read('m3', 'hdfs-site.xml')).toBe(text);
});
