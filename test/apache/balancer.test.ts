/**
 * Hadoop's own balancer and mover, which the lab has none of, over our NameNodes and DataNodes: they find everything in
 * its place, and move what is not.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { startDataCluster, type DataCluster } from '../hdfs-client/data-cluster.js';
import { StorageTypeProto } from '../../src/wire/hadoop/gen/hdfs.js';
import { java, stopAll, type JavaResult } from './apache.js';

const directory = mkdtempSync(join(tmpdir(), 'halab-balancer-'));
const conf = join(directory, 'conf');
let data: DataCluster;

beforeAll(async () => {
  data = await startDataCluster(
    2,
    {
      'dfs.client.failover.proxy.provider.ns1':
        'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
    },
    (disks) => `[DISK]${disks}/disk,[ARCHIVE]${disks}/archive`,
  );
  const xml = Object.entries(data.cluster.properties)
    .map(([key, value]) => `<property><name>${key}</name><value>${value}</value></property>`)
    .join('\n');
  mkdirSync(conf);
  for (const name of ['core-site.xml', 'hdfs-site.xml'])
    writeFileSync(join(conf, name), `<?xml version="1.0"?>\n<configuration>\n${xml}\n</configuration>\n`);
});

afterAll(async () => {
  await stopAll();
  await data.end();
  rmSync(directory, { recursive: true, force: true });
});

const run = (name: string, ...words: string[]): Promise<JavaResult> =>
  java(`org.apache.hadoop.hdfs.server.${name}`, words, {
    classpath: 'hadoop',
    conf,
    env: { HADOOP_USER_NAME: 'hdfs' },
  });

test('the balancer', async () => {
  const { code, stdout, stderr } = await run('balancer.Balancer');
  expect(code, stderr).toBe(0);
  expect(stdout).toContain('The cluster is balanced. Exiting...');
});

test('the mover', async () => {
  const { client } = data;
  const writer = await client.create('/cold/f', { replication: 1 });
  await writer.write(Buffer.alloc(100_000, 'abc'));
  await writer.close();
  await client.call('setStoragePolicy', { src: '/cold', policyName: 'COLD' });
  const { code, stdout, stderr } = await run('mover.Mover', '-p', '/cold');
  expect(code, stderr).toBe(0);
  expect(stdout).toContain('Mover Successful: all blocks satisfy the specified storage policy. Exiting...');
  const { locations } = await client.call('getBlockLocations', { src: '/cold/f', offset: 0n, length: 1n });
  expect(locations!.blocks[0]!.storageTypes).toEqual([StorageTypeProto.ARCHIVE]);
});
