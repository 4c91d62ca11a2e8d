/** Apache's DataNode while a NameNode of ours is upgraded: it keeps its blocks of before until that is finalized. */
import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { apacheRuntime } from '../../src/cluster/runtime/apache/runtime.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { nameNodeConfigFrom } from '../../src/namenode/config.js';
import { formatNameNode, startNameNode, upgradeNameNode } from '../../src/namenode/name-node.js';
import { clientDatanodeProtocol } from '../../src/wire/hadoop/protocols/client-datanode.js';
import { clientNamenodeProtocol } from '../../src/wire/hadoop/protocols/client-namenode.js';
import { createRpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { temporaryDirectory } from '../host/live/temporary.js';
import { freePort, nextNetwork } from '../network.js';
import { eventually, startRole, stopAll } from './apache.js';
import type { JavaServer } from './apache.js';

const directory = temporaryDirectory();
const address = `${nextNetwork()}.1`;
const ipc = { host: '127.0.0.1', port: await freePort() };
const properties: Record<string, string> = {
  'fs.defaultFS': `hdfs://${address}:8020`,
  'hadoop.tmp.dir': directory,
  'dfs.namenode.rpc-address': `${address}:8020`,
  'dfs.namenode.http-address': `${address}:9870`,
  'dfs.namenode.name.dir': join(directory, 'name'),
  'dfs.namenode.datanode.registration.ip-hostname-check': 'false',
  'dfs.heartbeat.interval': '1',
  'dfs.datanode.data.dir': join(directory, 'data'),
  'dfs.datanode.address': `127.0.0.1:${await freePort()}`,
  'dfs.datanode.http.address': `127.0.0.1:${await freePort()}`,
  'dfs.datanode.ipc.address': `${ipc.host}:${ipc.port}`,
};
afterAll(() => stopAll());

function startDataNode(): JavaServer {
  const conf = join(directory, 'conf');
  mkdirSync(conf, { recursive: true });
  const entries = Object.entries(properties).map(
    ([name, value]) => `<property><name>${name}</name><value>${value}</value></property>`,
  );
  for (const file of ['core-site.xml', 'hdfs-site.xml'])
    writeFileSync(join(conf, file), `<configuration>${entries.join('')}</configuration>`);
  const options = { classpath: 'hadoop', conf, env: { HADOOP_USER_NAME: 'hdfs' }, properties: { 'user.name': 'hdfs' } };
  return startRole(apacheRuntime, 'datanode', [], options);
}

test('an upgrade makes it keep what it has, and the end of it lets that go', async () => {
  const host = createLiveHost({ id: 'nn', address, logLevel: 'error' });
  const config = nameNodeConfigFrom(configurationOf(properties), { user: 'hdfs', address });
  const rpc = createRpcClient(createLiveHost({ id: 'client-1', logLevel: 'error' }), { user: 'hdfs' });
  const isLive = async (): Promise<true | undefined> =>
    (await rpc.call(clientNamenodeProtocol, 'getDatanodeReport', config.rpc, { type: 2 })).di.length === 1 || undefined;
  const hasPrevious = (): boolean => {
    const pool = readdirSync(join(directory, 'data/current')).find((name) => name.startsWith('BP-'))!;
    return existsSync(join(directory, 'data/current', pool, 'previous'));
  };
  await formatNameNode(host, config, {});
  const first = await startNameNode(host, config);
  const before = startDataNode();
  await eventually('it is known', isLive);
  expect(hasPrevious()).toBe(false);
  before.kill();
  await before.exited;
  await first.stop();
  rpc.disconnect(config.rpc);

  await upgradeNameNode(host, config);
  const second = await startNameNode(host, config);
  startDataNode();
  await eventually('it is known again', isLive);
  expect(hasPrevious()).toBe(true);
  await rpc.call(clientNamenodeProtocol, 'finalizeUpgrade', config.rpc, {});
  await rpc.call(clientDatanodeProtocol, 'triggerBlockReport', ipc, { incremental: false });
  await eventually('what it kept is gone', () => !hasPrevious() || undefined);
  rpc.close();
  await second.stop();
});
