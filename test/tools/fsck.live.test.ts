/** `hdfs fsck` over files with blocks: what is wrong with them, and the exit code that scripts go by. */
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fsck } from '../../src/tools/hadoop/fsck.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { until } from '../namenode/cluster-fixture.js';
import { startDataCluster, type DataCluster } from '../hdfs-client/data-cluster.js';

let data: DataCluster;

beforeAll(async () => {
  data = await startDataCluster(2, {
    'dfs.replication': '2',
    'dfs.heartbeat.interval': '200ms',
    'dfs.namenode.heartbeat.recheck-interval': '1300',
    'dfs.client.failover.proxy.provider.ns1':
      'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
  });
  for (const [path, replication] of [
    ['/data/whole', 2],
    ['/data/thin', 3],
  ] as const) {
    const file = await data.client.create(path, { replication });
    await file.write(Buffer.alloc(1000, 'x'));
    await file.close();
  }
});
afterAll(() => data.end());

async function run(line: string): Promise<{ code: number; out: string }> {
  let out = '';
  const code = await fsck(line.split(' '), {
    host: createLiveHost({ id: 'client-fsck', logLevel: 'error' }),
    conf: configurationOf(data.cluster.properties),
    user: 'hdfs',
    localName: 'here/127.0.0.1',
    out: (text) => void (out += `${text}\n`),
    err: () => undefined,
  });
  return { code, out };
}

test('which blocks are on the storage that their policies want', async () => {
  await data.client.call('setStoragePolicy', { src: '/data/thin', policyName: 'COLD' });
  const { code, out } = await run('/data -storagepolicies');
  expect(code).toBe(0);
  expect(out).toMatch(/^DISK:2\(HOT\) {24}1 {14}50\.0000%$/m);
  expect(out).toMatch(/^DISK:2\(HOT\) {25}COLD {26}1 {14}50\.0000%$/m);
  await data.client.call('setStoragePolicy', { src: '/data/thin', policyName: 'HOT' });
  expect((await run('/data -storagepolicies')).out).toContain('All blocks satisfy specified storage policy.');
});

test('files are healthy as long as one replica of each block is', async () => {
  const { code, out } = await run('/data -files -blocks -locations');
  expect(code).toBe(0);
  expect(out).toMatch(/^\/data\/whole 1000 bytes, replicated: replication=2, 1 block\(s\): {2}OK$/m);
  expect(out).toMatch(
    /^0\. BP-\S+:blk_\d+_\d+ len=1000 Live_repl=2 {2}\[DatanodeInfoWithStorage\[\S+,DS-\S+,DISK\], /m,
  );
  expect(out).toMatch(/Under replicated BP-\S+\. Target Replicas is 3 but found 2 live replica\(s\)/);
  expect(out).toMatch(
    /Total size:\t2000 B\n Total files:\t2\n Total blocks \(validated\):\t2 \(avg\. block size 1000 B\)/,
  );
  expect(out).toMatch(/Missing replicas:\t\t1 \(20\.0 %\)/);
  const id = /blk_\d+/.exec(out)![0];
  expect(await run(`-blockId ${id}`)).toMatchObject({
    code: 0,
    out: expect.stringContaining('Block belongs to: /data/'),
  });
});

test('without any they are corrupt, by name, and the exit code is 1', async () => {
  await data.stopDataNode(0);
  await data.stopDataNode(1);
  await until('the DataNodes are dead', async () => (await run('/data')).code === 1, 60_000);
  const { out } = await run('/data');
  expect(out).toMatch(/\/data\/whole: MISSING 1 blocks of total size 1000 B\.[^]*Status: CORRUPT[^]*is CORRUPT\n$/);
  const listed = await run('/ -list-corruptfileblocks');
  expect(listed.code).toBe(255);
  expect(listed.out).toMatch(
    /^The list of corrupt files under path '\/' are:\nblk_\d+\t\/data\/\w+\nblk_\d+\t\/data\/\w+\n/,
  );
  // Hadoop's own page and exporters read them there.
  const address = data.cluster.nn[0].rpc.host;
  const { beans } = (await (await fetch(`http://${address}:50070/jmx?qry=Hadoop:*,name=NameNodeInfo`)).json()) as {
    beans: { CorruptFiles: string; CorruptFilesCount: number }[];
  };
  expect(beans[0]!.CorruptFilesCount).toBe(2);
  expect(JSON.parse(beans[0]!.CorruptFiles)).toContainEqual(expect.stringMatching(/^blk_\d+\t\/data\/whole$/));
});
