/** The releases that people upgrade from. Each Hadoop is paired with one ZooKeeper. The drill has time limits. */
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { directoryOf } from '../../src/cluster/runtime/apache/release.js';
import { root, run } from '../cluster/lab-fixture.js';
import { TestLab } from './lab.js';

const directory = (product, version) => directoryOf({ product, version }, process.env);

describe.each([
  ['2.10.2', '3.5.10', '3.4.14', false],
  ['3.1.4', '3.6.4', '3.4.13', true],
  ['3.2.4', '3.7.2', '3.4.14', false],
])('Hadoop %s with ZooKeeper %s', (hadoop, zookeeper, client, asDirectories) => {
  const lab = new TestLab();
  afterAll(() => lab.end());

  test('serves the commands, and passes kill-active and a drill with a network fault', async () => {
    const options = Object.entries({ hadoop, zookeeper }).flatMap(([product, version]) => [
      `--${product}`,
      asDirectories ? directory(product, version) : version,
    ]);
    const up = await lab.halab('up', '--profile', 'fast', ...options);
    expect(up).toMatchObject({ code: 0, out: expect.stringContaining(`Hadoop ${hadoop}, ZooKeeper ${zookeeper}`) });
    expect(up.err).toContain(`keeps its ZooKeeper ${client} client`);
    expect(up.err).not.toContain('warning');
    expect(await lab.well('check')).toContain('READY: nn2 can take over');
    expect(await lab.on('m3', 'echo kept | hdfs dfs -put - /file')).toMatchObject({ code: 0 });
    expect(await lab.well('hdfs', 'dfsadmin', '-report')).toMatch(/Missing blocks: 0.*Live datanodes \(3\)/s);
    await lab.well('hdfs', 'haadmin', '-failover', 'nn1', 'nn2');
    expect(await lab.well('hdfs', 'haadmin', '-getAllServiceState')).toMatch(/^m1\S+ +standby *\nm2\S+ +active/);
    // Its ZKFC is in the election again.
    await expect.poll(async () => (await lab.halab('check')).code).toBe(0);

    const killed = await lab.well('kill-active');
    expect(killed).toMatch(/PASSED.*Failover nn2 → nn1 took.* 0 lost/s);
    for (const phase of ['detect', 'expire', 'elect', 'fence', 'recover', 'catch up', 'serve'])
      expect(killed).toMatch(new RegExp(`^  ${phase} +[\\d.]+ m?s `, 'm'));

    await expect.poll(async () => (await lab.halab('check')).code).toBe(0);
    const words = ['drill', 'run', 'one-way-zkfc', '--existing', '--dir', lab.dir];
    const drill = await run(join(root, 'lab/bin/halab'), words);
    expect(drill.out).toMatch(/^PASSED.*Its session expired.*5 of 5 expectations passed, 0 invariant violations/ms);
    expect(await lab.well('dash', '--once')).toMatch(/^active nn2 +lock holder nn2 /m);
    expect(await lab.on('m3', 'hdfs dfs -cat /file')).toMatchObject({ code: 0, out: 'kept\n' });
    await lab.well('down');
    expect(lab.processes()).toEqual([]);
  }, 300_000);
});

test.each(['2.10.2', '3.5.0'])('Kerberized Hadoop %s fails over and serves a file', async (version) => {
  const lab = new TestLab();
  try {
    await lab.well('up', '--kerberos', '--hadoop', version, '--zookeeper', '3.5.10', '--datanodes', '1');
    expect(await lab.on('m1', 'echo data | hdfs dfs -put - /file')).toMatchObject({ code: 0 });
    await lab.well('hdfs', 'haadmin', '-failover', 'nn1', 'nn2');
    expect(await lab.well('hdfs', 'dfs', '-cat', '/file')).toBe('data\n');
    const { address, httpPort } = (await lab.status()).hosts[1].roles.find(({ id }) => id === 'nn2');
    expect((await fetch(`http://${address}:${httpPort}/webhdfs/v1/file?op=OPEN&user.name=hdfs`)).status).toBe(401);
  } finally {
    await lab.end();
  }
});
