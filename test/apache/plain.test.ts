/**
 * One NameNode without HA: Apache's SecondaryNameNode makes its checkpoints, and Apache's NameNode goes on with its
 * directories.
 */
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { root, run, type Ran } from '../cluster/lab-fixture.js';
import { nextNetwork } from '../network.js';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { eventually, java, startRole, stopAll } from './apache.js';

const home = mkdtempSync(join(tmpdir(), 'halab-plain-'));
const host = `${nextNetwork()}.1`;
const conf = join(home, 'conf');
const env = { HADOOP_CONF_DIR: conf, HADOOP_PID_DIR: home, HADOOP_LOG_DIR: home };
const hdfs = (...args: string[]): Promise<Ran> => run(join(root, 'lab/bin/hdfs'), args, env);

afterAll(async () => {
  await hdfs('--daemon', 'stop', 'namenode');
  await stopAll();
  rmSync(home, { recursive: true, force: true });
});

test('a checkpoint by the one, a start over the same directories by the other', async () => {
  mkdirSync(conf);
  const settings = {
    'fs.defaultFS': `hdfs://${host}:9000`,
    'hadoop.tmp.dir': join(home, 'tmp'),
    'dfs.namenode.http-address': `${host}:9870`,
    'dfs.namenode.secondary.http-address': `${host}:9868`,
    'dfs.namenode.checkpoint.period': '1',
  };
  const properties = Object.entries(settings).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
  );
  for (const name of ['core-site.xml', 'hdfs-site.xml'])
    writeFileSync(join(conf, name), `<configuration>${properties.join('\n')}</configuration>`);
  const format = await hdfs('namenode', '-format', '-nonInteractive');
  expect(format.code, format.err).toBe(0);
  expect((await hdfs('--daemon', 'start', 'namenode')).code).toBe(0);
  await eventually('the NameNode', async () => ((await hdfs('dfs', '-mkdir', '/ours')).code === 0 ? true : undefined));

  const options = { classpath: 'hadoop', conf, timeoutMs: 120_000 } as const;
  const secondary = 'org.apache.hadoop.hdfs.server.namenode.SecondaryNameNode';
  const checkpoint = await java(secondary, ['-checkpoint', 'force'], options);
  expect(checkpoint.code, checkpoint.stderr).toBe(0);
  const images = readdirSync(join(home, 'tmp/dfs/name/current')).filter((name) => /^fsimage_\d+$/.test(name));
  expect(images).toHaveLength(2);

  await hdfs('--daemon', 'stop', 'namenode');
  startRole(apacheRuntime, 'namenode', [], options);
  const listed = await eventually("Apache's NameNode", async () => {
    const { code, out } = await hdfs('dfs', '-ls', '/');
    return code === 0 ? out : undefined;
  });
  expect(listed).toContain('/ours');
});
