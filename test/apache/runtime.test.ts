/** A lab on Apache's own daemons, as a user runs it: with the machine's own Java. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { logFile } from '../../src/cluster/state/state-dir.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { stuckFailover } from '../cluster/host-conf/stuck-failover.js';
import { TestLab } from './lab.js';
import { refusesOutsiders } from './outsiders.js';

const lab = new TestLab();
afterAll(() => lab.end());

test('it starts, stores a file, fails over, and stops without a process left', async () => {
  expect(await lab.well('up', '--hadoop', '3.4.3', '--zookeeper', '3.9.7')).toMatch(
    /nn1 is active.*Apache +Hadoop 3.4.3, ZooKeeper 3.9.7/s,
  );
  for (const { id, pid } of rolesOf(await lab.status())) {
    const environment = readFileSync(`/proc/${pid}/environ`, 'utf8');
    expect(environment).toContain(/^zk\d/.test(id) ? 'zookeeper-3.9.7.jar' : 'hadoop-hdfs-3.4.3.jar');
  }
  expect(await lab.on('m3', 'echo kept | hdfs dfs -put - /file')).toMatchObject({ code: 0 });
  await refusesOutsiders(lab.dir);

  await lab.well('kill', 'nn1');
  expect(await lab.active('nn1')).toBe('nn2');
  // halab's own tool would write the layout of Hadoop 3.3, which this NameNode refuses.
  expect(await lab.on('m1', 'hdfs namenode -bootstrapStandby -force')).toMatchObject({ code: 0 });
  // For 10 s, Apache's ZKFC keeps its connection to the killed NameNode, and its next promotion would fail on it.
  await lab.well('restart', 'zkfc1');
  await lab.well('start', 'nn1');
  // Its ZKFC has found it healthy and joined the election.
  await expect.poll(() => readFileSync(logFile(lab.dir, 'zkfc1'), 'utf8')).toContain('to standby state');
  await lab.well('hdfs', 'haadmin', '-failover', 'nn2', 'nn1');
  expect(await lab.on('m3', 'hdfs dfs -cat /file')).toMatchObject({ code: 0, out: 'kept\n' });

  // This shares the lab, because the gate has no time for another one.
  await stuckFailover(lab);

  await lab.well('down');
  expect(lab.processes()).toEqual([]);
  expect((await lab.halab('up', '--hadoop', 'halab')).err).toContain('has data that Hadoop 3.4.3 wrote');
});
