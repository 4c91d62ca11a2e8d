/** Files that are copied to one host of a running lab. The tests share the lab, and each leaves it as it found it. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { rolesOf } from '../../../src/observe/cluster-state.js';
import { isExtended } from '../../extent.js';
import { LabFixture, root } from '../lab-fixture.js';
import { bookFile, push, stuckFailover } from './stuck-failover.js';
import { withKey } from './texts.js';

describe.each(isExtended ? [[[]], [['--one-address']]] : [[[]]])('halab up %j', (options) => {
  const lab = new LabFixture();
  const differing = async () => JSON.parse((await lab.halab('status', '--json')).out).differingHosts;
  beforeAll(async () => expect(await lab.halab('up', '--profile', 'fast', ...options)).toMatchObject({ code: 0 }));
  afterAll(() => lab.end());

  test("a failing fence method on the standby's host blocks the failover until a reset", () => stuckFailover(lab));

  test('a ZooKeeper server reads its own files, and differs until it is restarted without them', async () => {
    const followed = options.length === 0 ? join(root, 'configs/book') : join(lab.dir, 'conf/m3');
    expect((await lab.on('m3', 'zkServer.sh status')).err).toContain(`Using config: ${followed}/zoo.cfg`);
    await push(lab, 'm3', 'zoo.cfg', `${bookFile('zoo.cfg')}maxClientCnxns=77\n`);
    await push(lab, 'm3', 'zookeeper-env.sh', 'SERVER_JVMFLAGS=-Dzookeeper.4lw.commands.whitelist=conf\n');
    expect(await lab.on('m3', 'zkServer.sh restart')).toMatchObject({ code: 0 });
    const conf = async () => (await lab.on('m3', 'echo conf | nc m3 2181')).out;
    await expect.poll(conf).toMatch(/tickTime=500\n.*maxClientCnxns=77\n/s);
    await push(lab, 'm3', 'zoo.cfg', bookFile('zoo.cfg'));
    await lab.on('m3', 'rm "$ZOOCFGDIR/zookeeper-env.sh"');
    expect(await differing()).toEqual([
      { host: 'm3', keys: ['maxClientCnxns'], files: ['zookeeper-env.sh'], usedBy: ['zk3'] },
    ]);
    expect(await lab.halab('up', '--reset')).toMatchObject({ code: 0 });
    expect(await differing()).toBeUndefined();
    expect(await conf()).toContain('not in the whitelist');
  });

  test("invalid files keep only their host's daemons from starting", async () => {
    await push(lab, 'm3', 'hdfs-site.xml', '<configuration>\n<property>');
    await push(lab, 'm3', 'zoo.cfg', `${bookFile('zoo.cfg')}clientPort=2182\n`);
    const stop = 'ssh m3 zkServer.sh stop && hdfs --workers --daemon stop datanode';
    expect(await lab.halab('shell', 'm3', '-c', stop)).toMatchObject({ code: 0 });
    expect((await lab.on('m3', 'start-dfs.sh')).out).toMatch(/^m3: ERROR: .*m3.hadoop.etc.hadoop.hdfs-site.xml: line/m);
    expect(await lab.halab('start', 'zk3')).toMatchObject({
      code: 1,
      err: expect.stringContaining('zoo.cfg: line 15: clientPort: '),
    });
    const down = rolesOf(await lab.status()).filter(({ state }) => state !== 'running');
    expect(down.map(({ id }) => id)).toEqual(['zk3', 'dn3']);
    expect((await lab.halab('check')).out).toMatch(/^Differs +m3: clientPort, hdfs-site.xml \(invalid\)\n +Error /m);
    const { next } = JSON.parse((await lab.halab('check', '--json')).out);
    expect([next.nextStep, next.command]).toEqual(["Correct clientPort, hdfs-site.xml in m3's own files.", undefined]);
    expect(await lab.halab('up', '--reset')).toMatchObject({ code: 0 });
  });

  test('`up` starts a NameNode from the directory that only its host names', async () => {
    const [usual, moved] = ['root/hdfs/namenode', 'moved'].map((path) => join(lab.dir, 'm2', path));
    await lab.halab('stop', 'nn2');
    await push(lab, 'm2', 'hdfs-site.xml', withKey(bookFile('hdfs-site.xml'), 'dfs.name.dir', '/moved'));
    expect(await lab.halab('up')).toMatchObject({ code: 0 });
    const clusterId = (directory: string) =>
      /clusterID=.*/.exec(readFileSync(join(directory, 'current/VERSION'), 'utf8'))[0];
    expect(clusterId(moved)).toBe(clusterId(usual));
    expect(await lab.halab('up', '--reset')).toMatchObject({ code: 0 });
  });
});
