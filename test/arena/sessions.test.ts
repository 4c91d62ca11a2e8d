/** `expire` for a client's ZooKeeper session, on a simulated cluster. */
import { expect, test } from 'vitest';
import { expireSessions, sessionIdsOf } from '../../src/arena/sessions.js';
import { connectStringOf } from '../../src/base/cluster-map.js';
import { expireConnectedSession } from '../../src/cluster/expire-session.js';
import type { Net } from '../../src/host/host.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { sessionText } from '../../src/zookeeper/server/session-id.js';
import { inSmallCluster, type SmallCluster } from '../small-cluster.js';

async function connect({ arena }: SmallCluster, name: string, connectString = connectStringOf(arena.map)) {
  const client = new ZooKeeperClient(arena.client(name), { connectString, sessionTimeoutMs: 4000 });
  await client.connected(5000);
  return client;
}

const openIds = async ({ arena }: SmallCluster) => (await arena.sessions()).map(({ id }) => id);

test.each([
  ['0x100000A3C5E0001', [0x100000a3c5e0001n]],
  ['100000a3c5e0001', [0x100000a3c5e0001n]],
  ['100000000000001', [100000000000001n, 0x100000000000001n]],
  ['72057638000066561', [72057638000066561n]],
  ['-72057594037927935', [-0xffffffffffffffn]],
  ['18374686479671623681', [-0xffffffffffffffn]],
  ['0xff00000000000001', [-0xffffffffffffffn]],
  ['0', []],
  ['0x10000000000000001', []],
  ['face', undefined],
  ['0xg', undefined],
  ['zkfc1', undefined],
])('the ids that %s can mean', (word, ids) => expect(sessionIdsOf(word)).toEqual(ids));

test.each([sessionText, String, (id: bigint) => id.toString(16)])('an id ends only that session (form %#)', (textOf) =>
  inSmallCluster({ quorum: 3 }, async (cluster) => {
    const [client, other] = [await connect(cluster, 'client-1'), await connect(cluster, 'client-2')];
    const id = client.sessionId;
    const before = await openIds(cluster);
    expect(await expireSessions(cluster.arena, [textOf(id)])).toEqual([{ of: 'session', id: sessionText(id) }]);
    await cluster.pass(3000);
    expect([client.connection.over, other.connection.over]).toEqual([true, false]);
    expect((await openIds(cluster)).toSorted()).toEqual(before.filter((each) => each !== id).toSorted());
  }),
);

test("a session is closed through another server than its client's, which would let it reconnect first", () =>
  inSmallCluster({ quorum: 3 }, async (cluster) => {
    const client = await connect(cluster, 'client-1', 'q1:2181');
    const id = client.sessionId;
    const asked: string[] = [];
    const own = cluster.arena.client('arena');
    const connectTo: Net['connect'] = (endpoint, ...rest) => {
      asked.push(cluster.arena.map.hosts.find(({ name, address }) => [name, address].includes(endpoint.host)).name);
      return own.net.connect(endpoint, ...rest);
    };
    const listed = (await cluster.arena.sessions()).find((each) => each.id === id);
    const host = { ...own, net: { ...own.net, connect: connectTo } };
    expect(await expireConnectedSession(host, cluster.arena.map, listed, 5000)).toBe(true);
    expect(asked).toEqual(['q2']);
  }));

test('client spares the sessions of the ZKFCs, also of one that is dead', () =>
  inSmallCluster({}, async (cluster) => {
    const ofRoles = await openIds(cluster);
    expect(ofRoles).toHaveLength(2);
    const ids = [(await connect(cluster, 'client-1')).sessionId, (await connect(cluster, 'client-2')).sessionId];
    await cluster.kill('zkfc1');
    await cluster.pass(100);
    const expired = await expireSessions(cluster.arena, ['client']);
    expect(expired.map(({ id }) => id).toSorted()).toEqual(ids.map(sessionText));
    expect((await openIds(cluster)).toSorted()).toEqual(ofRoles.toSorted());
  }));

test.each([
  ['0x1234', 'ZooKeeper has no open session 0x1234'],
  ['0', 'ZooKeeper has no open session 0'],
  ['client', 'no client has a ZooKeeper session'],
])('%s is not found, and the error lists the open sessions', (word, message) =>
  inSmallCluster({}, async ({ arena }) => {
    const error = await expireSessions(arena, [word]).catch((thrown) => thrown);
    expect(error).toMatchObject({ code: 'NOT_FOUND', message });
    for (const id of ['zkfc1', 'zkfc2'])
      expect(error.remedy).toContain(`${sessionText(arena.lab.sessions.get(id))} (${id})`);
  }),
);

test('a wrong target expires nothing', () =>
  inSmallCluster({}, async (cluster) => {
    const client = await connect(cluster, 'client-1');
    const before = await openIds(cluster);
    await expect(expireSessions(cluster.arena, ['client', 'zkfc1', 'nn2'])).rejects.toMatchObject({
      code: 'UNSUPPORTED',
    });
    expect(before).toContain(client.sessionId);
    expect((await openIds(cluster)).toSorted()).toEqual(before.toSorted());
  }));
