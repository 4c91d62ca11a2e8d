/**
 * What 3.6 has added to transactions can be switched off. Apache's server and ours then write the same, count the same,
 * and go on with each other's files.
 */
import { readFileSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { Op } from '../../src/wire/zookeeper/op.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { readTxnFile } from '../../src/zookeeper/storage/txn-file.js';
import { ZooServers } from './zookeeper-mixed/zoo-servers.js';

const host = createLiveHost({ id: 'client', logLevel: 'error' });
let servers: ZooServers;
afterEach(() => servers.stopAll());

async function session<T>(sid: number, use: (client: ZooKeeperClient) => Promise<T>): Promise<T> {
  const client = new ZooKeeperClient(host, { connectString: `${servers.host(sid)}:2181`, sessionTimeoutMs: 10_000 });
  await client.connected(60_000);
  return use(client).finally(() => client.close());
}

async function work(client: ZooKeeperClient): Promise<void> {
  await client.create('/app', Buffer.from('12345'));
  for (const path of ['/app/mine', '/lock']) await client.create(path, null, { mode: CreateMode.EPHEMERAL });
  await client.multi([{ op: Op.setData, request: { path: '/app', data: Buffer.from('1234567'), version: 0 } }]);
  await client.create('/app/gone', Buffer.from('1'));
  for (const path of ['/', '/app', '/app/gone']) await Promise.all([client.getData(path), client.getChildren(path)]);
  await client.delete('/app/gone');
  for (const path of ['/lock', '/app/gone', '/none']) await client.exists(path);
}

/** The size of the first snapshot; type and size of each transaction; bytes read and written by namespace. */
async function traces(sid: number): Promise<unknown> {
  const directory = join(servers.directory, String(sid), 'data', 'version-2');
  const log = readdirSync(directory).find((name) => name.startsWith('log.'))!;
  const txns: string[] = [];
  for await (const batch of readTxnFile(host.disk, join(directory, log)))
    txns.push(...batch.map(({ header, bytes }) => `${header.type}: ${bytes.length}`));
  const counted = (await servers.word(sid, 'mntr')).match(/^zk_\w+_(read|write)_per_namespace\t.*/gm)!.sort();
  return { snapshot: readFileSync(join(directory, 'snapshot.0')).length, txns, counted };
}

test.each(['closeSessionTxn.enabled=false', 'digest.enabled=false'])('%s', async (line) => {
  servers = new ZooServers();
  const lines = [line, '4lw.commands.whitelist=*', 'admin.enableServer=false'];
  const start = async (apache: number, ours: number): Promise<void> => {
    await Promise.all([servers.start(apache, 'apache', { lines }), servers.start(ours, 'ours', { lines })]);
    for (const sid of [1, 2]) await servers.serving(sid);
  };
  await start(1, 2);
  for (const sid of [1, 2]) await session(sid, work);
  expect(await traces(2)).toEqual(await traces(1));

  await servers.stop(1, 2);
  await start(2, 1);
  for (const sid of [1, 2]) {
    const { children } = await session(sid, (client) => client.getChildren('/'));
    expect(children.toSorted()).toEqual(['app', 'zookeeper']);
    expect(await servers.word(sid, 'mntr')).toMatch(/^zk_digest_mismatches_count\t0$/m);
  }
});
