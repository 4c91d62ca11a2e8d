/** A host's own configuration on Apache's daemons. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { jvmDir } from '../../src/cluster/state/state-dir.js';
import { bookFile, push, stuckFailover } from '../cluster/host-conf/stuck-failover.js';
import { withKey } from '../cluster/host-conf/texts.js';
import { TestLab } from './lab.js';

const lab = new TestLab();
beforeAll(() => lab.well('up', '--profile', 'fast', '--hadoop', '3.3.6', '--zookeeper', '3.8.4'));
afterAll(() => lab.end());

test("a failing fence method on the standby's host blocks the failover until a reset", () => stuckFailover(lab));

test('a ZooKeeper server reads its own files', async () => {
  await push(lab, 'm3', 'zoo.cfg', `${bookFile('zoo.cfg')}maxClientCnxns=77\n`);
  await push(lab, 'm3', 'zookeeper-env.sh', 'SERVER_JVMFLAGS=-Dzookeeper.4lw.commands.whitelist=conf\n');
  expect(await lab.on('m3', 'zkServer.sh restart')).toMatchObject({ code: 0 });
  await expect.poll(async () => (await lab.on('m3', 'echo conf | nc m3 2181')).out).toContain('maxClientCnxns=77\n');
});

test('a key that is not on the allow-list is dropped with a warning', async () => {
  await push(lab, 'm3', 'hdfs-site.xml', withKey(bookFile('hdfs-site.xml'), 'my.output.file', '/elsewhere'));
  expect(await lab.halab('restart', 'dn3')).toMatchObject({
    code: 0,
    err: expect.stringMatching(/dropped:.*my.output.file/s),
  });
  expect(readFileSync(join(jvmDir(lab.dir, 'm3', 'dn3'), 'hdfs-site.xml'), 'utf8')).not.toContain('/elsewhere');
});
