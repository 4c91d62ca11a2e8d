/** Who watches the namespace hears of every change, in order, whichever NameNode is active. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { createLiveHost } from '../../src/host/live/index.js';
import { nameNodeConfigFrom } from '../../src/namenode/config.js';
import { formatNameNode, startNameNode } from '../../src/namenode/name-node.js';
import type { Endpoint } from '../../src/host/host.js';
import { CreateEventProto, EventType, UnlinkEventProto } from '../../src/wire/hadoop/gen/inotify.js';
import type { EventsListProto } from '../../src/wire/hadoop/gen/inotify.js';
import { clientNamenodeProtocol } from '../../src/wire/hadoop/protocols/client-namenode.js';
import { createRpcClient, type RpcClient } from '../../src/wire/hadoop/rpc/client.js';
import { nextNetwork } from '../network.js';
import { startCluster } from './cluster-fixture.js';
import { refusal } from './write-refusals.js';

async function eventsFrom(client: RpcClient, address: Endpoint, txid: bigint): Promise<EventsListProto> {
  return (await client.call(clientNamenodeProtocol, 'getEditsFromTxid', address, { txid })).eventsList;
}

/** `+/path` for what came to be, `-/path` for what went. */
function pathsOf({ batch }: EventsListProto): string[] {
  return batch.flatMap(({ events }) =>
    events.map(({ type, contents }) =>
      type === EventType.EVENT_CREATE
        ? `+${CreateEventProto.decode(contents).path}`
        : `-${UnlinkEventProto.decode(contents).path}`,
    ),
  );
}

test('through a failover, in calls of a few events each, and from the superuser alone', async () => {
  const cluster = await startCluster({ 'dfs.namenode.inotify.max.events.per.rpc': '2' });
  try {
    const [first, second] = cluster.nn;
    const { txid: start } = await cluster.client.call(clientNamenodeProtocol, 'getCurrentEditLogTxid', first.rpc, {});
    for (const name of ['a', 'b', 'c']) await cluster.mkdirs(0, `/${name}`);
    expect(pathsOf(await eventsFrom(cluster.client, first.rpc, start + 1n))).toEqual(['+/a', '+/b']);
    await cluster.transition(0, 'STANDBY');
    await cluster.transition(1, 'ACTIVE');
    await cluster.client.call(clientNamenodeProtocol, 'delete', second.rpc, { src: '/a', recursive: true });

    const seen: string[] = [];
    for (let next = start + 1n; ;) {
      const found = await eventsFrom(cluster.client, second.rpc, next);
      if (found.lastTxid < 0n) break;
      expect(found.firstTxid).toBe(next);
      seen.push(...pathsOf(found));
      next = found.lastTxid + 1n;
    }
    expect(seen).toEqual(['+/a', '+/b', '+/c', '-/a']);

    expect(await refusal(eventsFrom(cluster.client, first.rpc, 1n))).toContain('StandbyException');
    const asBob = cluster.client.call(
      clientNamenodeProtocol,
      'getEditsFromTxid',
      second.rpc,
      { txid: 1n },
      { user: 'bob' },
    );
    expect(await refusal(asBob)).toContain('Superuser privilege is required');
  } finally {
    await cluster.end();
  }
});

test('deleted edits are passed over: the answer begins behind them', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'halab-watched-'));
  const address = `${nextNetwork()}.1`;
  const host = createLiveHost({ id: 'nn1', address, logLevel: 'error' });
  const conf = configurationOf({
    'fs.defaultFS': `hdfs://${address}:9000`,
    'dfs.namenode.http-address': `${address}:9870`,
    'dfs.namenode.name.dir': directory,
    'dfs.namenode.max.extra.edits.segments.retained': '1',
    'dfs.namenode.num.checkpoints.retained': '1',
  });
  const config = nameNodeConfigFrom(conf, { user: 'hdfs', address });
  await formatNameNode(host, config, {});
  const role = await startNameNode(host, config);
  const client = createRpcClient(host, { user: 'hdfs' });
  const [rpc, mkdirs] = [config.rpc, { masked: { perm: 0o755 }, createParent: true }];
  try {
    await client.call(clientNamenodeProtocol, 'mkdirs', rpc, { src: '/gone', ...mkdirs });
    await client.call(clientNamenodeProtocol, 'rollEdits', rpc, {});
    await client.call(clientNamenodeProtocol, 'mkdirs', rpc, { src: '/extra', ...mkdirs });
    await client.call(clientNamenodeProtocol, 'setSafeMode', rpc, { action: 2 });
    await client.call(clientNamenodeProtocol, 'saveNamespace', rpc, {});
    await client.call(clientNamenodeProtocol, 'setSafeMode', rpc, { action: 1 });
    await client.call(clientNamenodeProtocol, 'mkdirs', rpc, { src: '/kept', ...mkdirs });
    const found = await eventsFrom(client, rpc, 1n);
    expect([found.firstTxid, pathsOf(found)]).toEqual([4n, ['+/extra', '+/kept']]);
  } finally {
    client.close();
    await role.stop();
    await rm(directory, { recursive: true, force: true });
  }
});
