/** Two NameNodes with DataNodes, and a client of their nameservice, all in this process on loopback addresses. */
import { join } from 'node:path';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { dataNodeConfigFrom } from '../../src/datanode/config.js';
import { startDataNode } from '../../src/datanode/data-node.js';
import { createLiveHost } from '../../src/host/live/index.js';
import type { RunningRole } from '../../src/host/role.js';
import { callsOver } from '../../src/hdfs-client/call.js';
import { clientOptionsFrom } from '../../src/hdfs-client/config.js';
import { dfsClientFor, type DfsClient } from '../../src/hdfs-client/dfs-client.js';
import { FailoverProxyShell } from '../../src/hdfs-client/failover-proxy-shell.js';
import { WHATEVER_THE_LOAD } from '../placement.js';
import { startCluster, until, type Cluster } from '../namenode/cluster-fixture.js';

export interface DataCluster {
  readonly cluster: Cluster;
  readonly client: DfsClient;
  /** Where the DataNode of this address keeps its blocks. */
  directoryOf(address: string): string;
  startDataNode(index: number): Promise<void>;
  stopDataNode(index: number): Promise<void>;
  end(): Promise<void>;
}

/** Everybody knows `count` DataNodes when it resolves. */
export async function startDataCluster(
  count: number,
  overrides: Record<string, string> = {},
  disksIn = (directory: string): string => directory,
): Promise<DataCluster> {
  const cluster = await startCluster({
    'dfs.namenode.fs-limits.min-block-size': '512',
    'dfs.heartbeat.interval': '1',
    'dfs.client.failover.sleep.base.millis': '50',
    ...WHATEVER_THE_LOAD,
    ...overrides,
  });
  const [first] = cluster.nn;
  const network = first.rpc.host.slice(0, first.rpc.host.lastIndexOf('.') + 1);
  const block = Number(first.rpc.host.slice(network.length)) - 11;
  const dataNodes: (RunningRole | undefined)[] = [];
  const directories = new Map<string, string>();
  const start = async (index: number): Promise<void> => {
    const address = `${network}${block + 14 + index}`;
    const directory = join(cluster.directory, `dn${index + 1}`);
    directories.set(address, directory);
    const conf = configurationOf({
      ...cluster.properties,
      'dfs.datanode.data.dir': disksIn(directory),
      'dfs.datanode.address': `${address}:9866`,
      'dfs.datanode.ipc.address': `${address}:9867`,
      'dfs.datanode.http.address': `${address}:9864`,
    });
    const host = createLiveHost({ id: `dn${index + 1}`, address, logLevel: 'error' });
    dataNodes[index] = await startDataNode(
      host,
      dataNodeConfigFrom(conf, { user: 'hdfs', hostName: address, address }),
    );
  };
  for (let index = 0; index < count; index++) await start(index);
  const host = createLiveHost({ id: 'client-1', logLevel: 'error' });
  const conf = configurationOf(cluster.properties);
  const user = 'hdfs';
  const nameNodes = cluster.nn.map(({ id, rpc }) => ({ id, ...rpc }));
  const proxy = new FailoverProxyShell(host, nameNodes, clientOptionsFrom(conf, { user, ha: true }));
  const client = dfsClientFor(host, conf, { user, call: callsOver(proxy) });
  await until('all DataNodes are known', async () => {
    const { di } = await client.call('getDatanodeReport', { type: 2 });
    return di.length === count;
  });
  return {
    cluster,
    client,
    directoryOf: (address) => directories.get(address)!,
    startDataNode: start,
    async stopDataNode(index) {
      await dataNodes[index]?.stop();
      dataNodes[index] = undefined;
    },
    async end() {
      client.close();
      proxy.close();
      for (const dataNode of dataNodes) await dataNode?.stop();
      await cluster.end();
    },
  };
}
