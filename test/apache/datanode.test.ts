/**
 * Our DataNodes under Apache's NameNode, beside one of Apache's, with Apache's client: pipelines that break, files that
 * are read while they are open, recovery, truncation, moves, restarts. The story is told by java/DataNodeClient.java;
 * this file does what only a test can do in between.
 */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { dataNodeConfigFrom } from '../../src/datanode/config.js';
import { startDataNode } from '../../src/datanode/data-node.js';
import { createLiveHost } from '../../src/host/live/index.js';
import type { RunningRole } from '../../src/host/role.js';
import { temporaryDirectory } from '../host/live/temporary.js';
import { freePort, nextNetwork } from '../network.js';
import { WHATEVER_THE_LOAD } from '../placement.js';
import { eventually, java, javac, runRole, startRole, stopAll } from './apache.js';

const directory = temporaryDirectory();
const network = nextNetwork();
const nameNode = `${network}.1`;
const apaches = 9;
const portsOfApaches = { 9864: await freePort(), 9866: await freePort(), 9867: await freePort() };
const numbers = [1, 2, 3];
const running = new Map<number, RunningRole>();
const environment = { env: { HADOOP_USER_NAME: 'hdfs' }, properties: { 'user.name': 'hdfs' } };

const properties = (n: number): Record<string, string> => ({
  'fs.defaultFS': `hdfs://${nameNode}:8020`,
  'hadoop.tmp.dir': directory,
  'dfs.namenode.rpc-address': `${nameNode}:8020`,
  'dfs.namenode.http-address': `${nameNode}:9870`,
  'dfs.namenode.name.dir': join(directory, 'name'),
  'dfs.namenode.datanode.registration.ip-hostname-check': 'false',
  'dfs.heartbeat.interval': '1',
  'dfs.namenode.heartbeat.recheck-interval': '2000',
  'dfs.namenode.redundancy.interval.seconds': '1s',
  'dfs.namenode.safemode.extension': '0',
  'dfs.replication': '3',
  ...WHATEVER_THE_LOAD,
  'dfs.client.socket-timeout': '20000',
  'dfs.datanode.data.dir': dataOf(n),
  'dfs.datanode.address': addressOf(n, 9866),
  'dfs.datanode.http.address': addressOf(n, 9864),
  'dfs.datanode.ipc.address': addressOf(n, 9867),
});
/** Apache's calls its NameNode from 127.0.0.1, and is then sought there. */
const addressOf = (n: number, port: number): string =>
  n === apaches ? `127.0.0.1:${portsOfApaches[port]}` : `${network}.${10 + n}:${port}`;
const dataOf = (n: number): string => join(directory, `data${n}`);

function configuration(n: number): string {
  const conf = join(directory, `conf${n}`);
  mkdirSync(conf, { recursive: true });
  const entries = Object.entries(properties(n)).map(([name, value]) => [
    `<property><name>${name}</name><value>${value}</value></property>`,
  ]);
  for (const file of ['core-site.xml', 'hdfs-site.xml'])
    writeFileSync(join(conf, file), `<configuration>${entries.join('')}</configuration>`);
  return conf;
}

async function start(n: number): Promise<void> {
  const address = `${network}.${10 + n}`;
  const host = createLiveHost({ id: `dn${n}`, address, logLevel: 'error' });
  const conf = configurationOf(properties(n));
  running.set(n, await startDataNode(host, dataNodeConfigFrom(conf, { user: 'hdfs', hostName: `dn${n}`, address })));
}

async function stop(n: number): Promise<void> {
  await running.get(n)!.stop();
  running.delete(n);
}

/** Block files of one DataNode. */
const blocks = (n: number): string[] =>
  readdirSync(dataOf(n), { recursive: true, encoding: 'utf8' }).filter((name) => /blk_\d+$/.test(name));

/** Waits until the client wants its part done, does it, and says so. */
async function hand(step: string, work: () => Promise<void>): Promise<void> {
  const mark = join(directory, step);
  await eventually(step, () => (existsSync(mark) ? true : undefined));
  await work();
  writeFileSync(`${mark}.done`, '');
}

beforeAll(async () => {
  const hadoop = { classpath: 'hadoop' as const, conf: configuration(0), ...environment };
  const formatted = await runRole(apacheRuntime, 'namenode', ['-format', '-force'], hadoop);
  expect(formatted.code, formatted.stderr).toBe(0);
  startRole(apacheRuntime, 'namenode', [], hadoop);
  startRole(apacheRuntime, 'datanode', [], { ...hadoop, conf: configuration(apaches) });
  await Promise.all(numbers.map(start));
  const seen = async (): Promise<true | undefined> => {
    const answer = await fetch(
      `http://${nameNode}:9870/jmx?get=Hadoop:service=NameNode,name=FSNamesystem::NumLiveDataNodes`,
    );
    return (await answer.text()).includes(`"NumLiveDataNodes" : ${numbers.length + 1}`) ? true : undefined;
  };
  await eventually('four DataNodes are known', seen);
});

afterAll(async () => {
  for (const n of [...running.keys()]) await stop(n);
  await stopAll();
});

test('a client of Apache cannot tell them from those of Apache', async () => {
  const classes = await javac([fileURLToPath(new URL('java/DataNodeClient.java', import.meta.url))], 'hadoop');
  const story = java('DataNodeClient', [directory, addressOf(1, 9866), addressOf(apaches, 9866)], {
    classpath: 'hadoop',
    conf: configuration(0),
    extra: [classes],
    ...environment,
  });
  let lost = 0;
  const meanwhile = (async () => {
    await hand('lose-a-datanode', async () => {
      const writing = (n: number): boolean =>
        readdirSync(dataOf(n), { recursive: true, encoding: 'utf8' }).some((name) => /rbw\/blk_\d+$/.test(name));
      lost = numbers.find(writing)!;
      await stop(lost);
    });
    await hand('bring-it-back', () => start(lost));
    await hand('restart-all', async () => {
      for (const n of numbers) await stop(n);
      for (const n of numbers) await start(n);
    });
    // No file of a block is left anywhere, also not of the one that was away.
    await hand('all-deleted', async () => {
      await eventually('all blocks are gone', () => (numbers.flatMap(blocks).length === 0 ? true : undefined));
    });
  })();
  const { stdout, stderr } = await Promise.race([story, meanwhile.then(() => story)]);
  expect(stdout.trim().split('\n'), stderr).toEqual([
    'put: true',
    'read a part: true',
    'append: true',
    'hflush: true',
    'hsync: true',
    'pipeline recovered: true',
    'lease recovered: true',
    'truncate: true',
    'MD5MD5CRC: true',
    'COMPOSITE_CRC: true',
    'moved to ours: true',
    "moved to Apache's: true",
    'replicated: 4',
    'after a restart: true',
  ]);
  await meanwhile;
});
