/** The client on an ensemble of three, in the simulator: what its users notice. Times are virtual. */
import { describe, expect, test } from 'vitest';
import { LabError } from '../../../src/base/errors.js';
import { sleep, type Host } from '../../../src/host/host.js';
import { createWorld } from '../../../src/host/sim/index.js';
import type { Instance, World } from '../../../src/host/sim/index.js';
import { CreateMode, WatchEventType } from '../../../src/wire/zookeeper/client/modes.js';
import { CREATOR_ALL_ACL, OPEN_ACL_UNSAFE } from '../../../src/wire/zookeeper/data/acl.js';
import { ErrorCode } from '../../../src/wire/zookeeper/error-code.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { ZooKeeperClient } from '../../../src/zookeeper/client/client.js';
import type { SessionEvent } from '../../../src/zookeeper/client/session.js';
import type { WatchedEvent } from '../../../src/zookeeper/client/watches.js';
import { quorumPeerConfig } from '../../../src/config/quorum-peer-config.js';
import { startQuorumPeer } from '../../../src/zookeeper/quorum-peer.js';

interface Ensemble {
  readonly world: World;
  readonly servers: Map<number, Instance>;
  start(number: number): void;
  run<T>(main: (host: Host) => Promise<T>): Promise<T>;
}

async function ensemble(seed = 1): Promise<Ensemble> {
  const world = createWorld({ seed });
  for (const n of [1, 2, 3, 4]) world.addMachine(`m${n}`, `127.0.1.${n}`);
  const servers = new Map<number, Instance>();
  const made: Ensemble = {
    world,
    servers,
    start: (number) =>
      void servers.set(
        number,
        world.machine(`m${number}`).launch(`zk${number}`, (host) =>
          startQuorumPeer(
            host,
            quorumPeerConfig({
              sid: number,
              dataDir: '/zk',
              tickTimeMs: 1000,
              client: { host: `m${number}`, port: 2181 },
              servers: [1, 2, 3].map((sid) => ({
                sid,
                host: `m${sid}`,
                quorumPort: 2888,
                electionPort: 3888,
                type: 'participant' as const,
                client: undefined,
              })),
            }),
          ),
        ),
      ),
    run: async <T>(main: (host: Host) => Promise<T>) => {
      let result: { value: T } | { error: unknown } | undefined;
      world.machine('m4').launch('client', async (host) => {
        result = await main(host).then(
          (value) => ({ value }),
          (error: unknown) => ({ error }),
        );
      });
      await world.run({ until: () => result !== undefined, untilMs: world.nowMs + 300_000 });
      if (result === undefined) throw new Error('did not finish');
      if ('error' in result) throw result.error;
      return result.value;
    },
  };
  for (const n of [1, 2, 3]) made.start(n);
  return made;
}

async function connect(
  host: Host,
  options: { connectString?: string; onEvent?: (state: SessionEvent) => void; sessionTimeoutMs?: number } = {},
): Promise<ZooKeeperClient> {
  const client = new ZooKeeperClient(host, {
    connectString: 'm1:2181,m2:2181,m3:2181',
    sessionTimeoutMs: 6000,
    ...options,
  });
  await client.connected(30_000);
  return client;
}

const fails = (code: string): unknown => expect.objectContaining({ code });

describe('calls', () => {
  test('every mode of create, and reading back', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const zk = await connect(host);
      expect(await zk.create('/a', Buffer.from('one'))).toBe('/a');
      expect(await zk.create('/a/e', null, { mode: CreateMode.EPHEMERAL })).toBe('/a/e');
      expect(await zk.create('/a/s-', null, { mode: CreateMode.PERSISTENT_SEQUENTIAL })).toBe('/a/s-0000000001');
      expect(await zk.create('/a/', null, { mode: CreateMode.EPHEMERAL_SEQUENTIAL })).toBe('/a/0000000002');
      expect(await zk.create('/a/c', null, { mode: CreateMode.CONTAINER })).toBe('/a/c');
      const { data, stat } = await zk.getData('/a');
      expect([data?.toString(), stat.version, stat.numChildren]).toEqual(['one', 0, 4]);
      expect((await zk.exists('/a/e'))?.ephemeralOwner).toBe(zk.sessionId);
      expect(await zk.exists('/b')).toBeUndefined();
      expect([...(await zk.getChildren('/a')).children].sort()).toEqual(['0000000002', 'c', 'e', 's-0000000001']);
      expect((await zk.setData('/a', Buffer.from('two'), 0)).version).toBe(1);
      expect((await zk.getAcl('/a')).acl).toEqual(OPEN_ACL_UNSAFE);
      expect([...(await zk.getEphemerals())].sort()).toEqual(['/a/0000000002', '/a/e']);
      expect(await zk.getAllChildrenNumber('/a')).toBe(4);
      await zk.sync('/a');
      await zk.deleteRecursive('/a');
      expect(await zk.exists('/a')).toBeUndefined();
      await zk.close();
    });
  });

  test("failures carry KeeperException's names", async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const zk = await connect(host);
      await zk.create('/a', null);
      await zk.create('/a/e', null, { mode: CreateMode.EPHEMERAL });
      await expect(zk.getData('/none')).rejects.toEqual(fails('NoNode'));
      await expect(zk.getData('/none')).rejects.toThrow('KeeperErrorCode = NoNode for /none');
      await expect(zk.create('/a', null)).rejects.toEqual(fails('NodeExists'));
      await expect(zk.setData('/a', null, 9)).rejects.toEqual(fails('BadVersion'));
      await expect(zk.delete('/a')).rejects.toEqual(fails('NotEmpty'));
      await expect(zk.create('/a/e/x', null)).rejects.toEqual(fails('NoChildrenForEphemerals'));
      await expect(zk.create('/b', null, { acl: [] })).rejects.toEqual(fails('InvalidACL'));
      expect(() => zk.connection.getData('a', undefined, () => {})).toThrow(/must start with/);
    });
  });

  test('a multi is all or nothing, and says which part failed', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const zk = await connect(host);
      const create = (
        path: string,
      ): {
        op: typeof Op.create;
        request: { path: string; data: null; acl: typeof OPEN_ACL_UNSAFE; flags: number };
      } => ({ op: Op.create, request: { path, data: null, acl: OPEN_ACL_UNSAFE, flags: 0 } });
      await zk.multi([create('/a'), create('/a/b')]);
      const error: unknown = await zk
        .multi([create('/c'), { op: Op.check, request: { path: '/a', version: 4 } }])
        .catch((reason: unknown) => reason);
      expect(error).toMatchObject({ code: 'BadVersion', data: { index: 1, path: '/a' } });
      expect(await zk.exists('/c')).toBeUndefined();
    });
  });

  test('credentials: what others may not touch', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const owner = await connect(host);
      const other = await connect(host);
      await owner.addAuth('digest', Buffer.from('u:p'));
      await owner.create('/mine', null, { acl: CREATOR_ALL_ACL });
      await other.sync('/mine');
      await expect(other.getData('/mine')).rejects.toEqual(fails('NoAuth'));
      await other.addAuth('digest', Buffer.from('u:p'));
      await other.getData('/mine');
      expect((await other.whoAmI()).map(({ authScheme }) => authScheme)).toContain('digest');
    });
  });

  test('a scheme the server does not know ends the session', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const events: SessionEvent[] = [];
      const zk = await connect(host, { onEvent: (state) => events.push(state) });
      await expect(zk.addAuth('nonesuch', Buffer.from('x'))).rejects.toEqual(fails('AuthFailed'));
      await expect(zk.exists('/')).rejects.toEqual(fails('AuthFailed'));
      expect(events.at(-1)).toBe('AuthFailed');
    });
  });

  test("below a chroot: paths are the client's own, in answers and watches too", async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const all = await connect(host);
      await all.create('/app', null);
      await all.create('/app/x', null);
      const zk = await connect(host, { connectString: 'm1:2181,m2:2181,m3:2181/app/x' });
      await zk.sync('/');
      const seen: WatchedEvent[] = [];
      await zk.exists('/a', (event) => seen.push(event));
      await zk.getChildren('/', (event) => seen.push(event));
      expect(await zk.create('/a', null)).toBe('/a');
      expect((await zk.getChildren('/')).children).toEqual(['a']);
      expect(
        await zk.multi([{ op: Op.create, request: { path: '/b', data: null, acl: OPEN_ACL_UNSAFE, flags: 0 } }]),
      ).toEqual([{ op: Op.create, path: '/b' }]);
      await all.sync('/');
      expect((await all.getChildren('/app/x')).children).toEqual(expect.arrayContaining(['a', 'b']));
      expect(seen.map(({ path }) => path).sort()).toEqual(['/', '/a']);
      // Who is in the ensemble is told there, too, also where the names begin alike.
      await all.create('/zoo', null);
      const alike = await connect(host, { connectString: 'm1:2181/zoo' });
      const members = (await all.getData('/zookeeper/config')).data;
      for (const client of [zk, alike]) expect((await client.getData('/zookeeper/config')).data).toEqual(members);
    });
  });

  test('thousands at once, answered in order, with no promise', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const zk = await connect(host);
      await zk.create('/n', null);
      const versions: number[] = [];
      await new Promise<void>((resolve) => {
        for (let i = 0; i < 3000; i++) {
          zk.connection.setData('/n', null, -1, (code, stat) => {
            expect(code).toBe(ErrorCode.OK);
            versions.push(stat!.version);
            if (versions.length === 3000) resolve();
          });
        }
      });
      expect(versions).toEqual(Array.from({ length: 3000 }, (_, i) => i + 1));
    });
  });
});

describe('watches', () => {
  test('each fires once, for what it watches', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const zk = await connect(host);
      await zk.create('/a', null);
      const seen: string[] = [];
      const as =
        (name: string) =>
        ({ type }: WatchedEvent): void =>
          void seen.push(`${name}:${type}`);
      await zk.getData('/a', as('data'));
      await zk.getChildren('/a', as('child'));
      await zk.exists('/b', as('exist'));
      await zk.create('/a/x', null);
      await zk.create('/b', null);
      await zk.setData('/a', null);
      await zk.setData('/a', null);
      expect(seen).toEqual(['child:4', 'exist:1', 'data:3']);
    });
  });

  test('persistent ones stay, until removed', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const zk = await connect(host);
      await zk.create('/a', null);
      const seen: string[] = [];
      await zk.addWatch('/a', true, ({ type, path }) =>
        seen.push(type === WatchEventType.PersistentWatchRemoved ? `${path} removed` : path),
      );
      await zk.create('/a/x', null);
      await zk.create('/a/x/y', null);
      await zk.setData('/a', null);
      expect(seen).toEqual(['/a/x', '/a/x/y', '/a']);
      await zk.removeWatches('/a');
      await zk.setData('/a', null);
      expect(seen.slice(3)).toEqual(['/a removed']);
      await expect(zk.removeWatches('/a')).rejects.toEqual(fails('NoWatcher'));
    });
  });

  test('a change while no server served: told on reconnecting', async () => {
    for (const recursive of [undefined, true]) {
      const { run, servers, start, world } = await ensemble();
      await run(async (host) => {
        const states: SessionEvent[] = [];
        const zk = await connect(host, { sessionTimeoutMs: 20_000, onEvent: (state) => states.push(state) });
        await zk.create('/a', null);
        await zk.create('/gone', null);
        const seen: WatchedEvent[] = [];
        const watch = (event: WatchedEvent): void => void seen.push(event);
        if (recursive === undefined) await zk.getData('/a', watch);
        else await zk.addWatch('/a', recursive, watch);
        await zk.getData('/gone', watch);
        await zk.exists('/new', watch);
        for (const other of [1, 2, 3]) world.partition('m4', `m${other}`);
        const writer = new Promise<void>((resolve, reject) => {
          world.machine('m1').launch('writer', async (there) => {
            const writes = await connect(there);
            await writes.setData('/a', Buffer.from('x'));
            await writes.delete('/gone');
            await writes.create('/new', null);
            await writes.close();
            resolve();
          });
          void sleep(host.clock, 60_000).then(() => reject(new Error('the writer did not finish')));
        });
        await writer;
        world.heal();
        for (const number of [1, 2, 3]) {
          servers.get(number)!.kill();
          start(number);
        }
        while (!states.includes('Disconnected') || states.at(-1) !== 'SyncConnected') await sleep(host.clock, 50);
        await zk.sync('/');
        await sleep(host.clock, 100);
        const paths = seen.map(({ path }) => path);
        expect(paths).toEqual(expect.arrayContaining(['/gone', '/new']));
        if (recursive === undefined) expect(paths).toContain('/a');
        await zk.setData('/a', null);
        // The one-shot one has fired; the one that stays may have heard of the first change as well, late.
        if (recursive === undefined) expect(seen.filter(({ path }) => path === '/a')).toHaveLength(1);
        else expect(paths.length).toBeLessThan(seen.length);
      });
    }
  });
});

describe('sessions', () => {
  test('the server dies: Disconnected, SyncConnected, the same session, its ephemerals still there', async () => {
    const { run, servers } = await ensemble();
    await run(async (host) => {
      const states: SessionEvent[] = [];
      const zk = await connect(host, { onEvent: (state) => states.push(state) });
      await zk.create('/e', null, { mode: CreateMode.EPHEMERAL });
      const session = zk.sessionId;
      servers.get(Number(zk.connection.server!.slice(1, 2)))!.kill();
      const stat = await zk.exists('/e').catch((error: unknown) => {
        expect(error).toMatchObject({ code: 'ConnectionLoss' });
        return zk.exists('/e');
      });
      expect(stat?.ephemeralOwner).toBe(session);
      expect(zk.sessionId).toBe(session);
      expect(states).toEqual(['SyncConnected', 'Disconnected', 'SyncConnected']);
    });
  });

  test('frozen for longer than the time-out: Expired, and nothing works any more', async () => {
    const { run, world } = await ensemble();
    await run(async (host) => {
      const other = await connect(host);
      const states: SessionEvent[] = [];
      let expired: ZooKeeperClient | undefined;
      const instance = world.machine('m3').launch('frozen', async (there) => {
        expired = await connect(there, { onEvent: (state) => states.push(state) });
        await expired.create('/lock', null, { mode: CreateMode.EPHEMERAL });
      });
      while (expired === undefined || (await other.exists('/lock')) === undefined) await sleep(host.clock, 100);
      const gone = new Promise<WatchedEvent>((resolve) => void other.getData('/lock', resolve));
      instance.pause();
      expect((await gone).type).toBe(2);
      instance.resume();
      while (states.at(-1) !== 'Expired') await sleep(host.clock, 100);
      await expect(expired.exists('/')).rejects.toEqual(fails('SessionExpired'));
      expect(expired.connection.over).toBe(true);
    });
  });

  test('an idle session is kept alive by pings', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const states: SessionEvent[] = [];
      const zk = await connect(host, { onEvent: (state) => states.push(state) });
      await zk.create('/e', null, { mode: CreateMode.EPHEMERAL });
      await sleep(host.clock, 60_000);
      expect(await zk.exists('/e')).toBeDefined();
      expect(states).toEqual(['SyncConnected']);
    });
  });

  test('a server that falls silent is left after two thirds of the time-out', async () => {
    const { run, world } = await ensemble();
    await run(async (host) => {
      const states: SessionEvent[] = [];
      const zk = await connect(host, { onEvent: (state) => states.push(state) });
      const silent = `m${zk.connection.server!.slice(1, 2)}`;
      const from = host.clock.nowMs();
      world.partition('m4', silent);
      while (states.length < 3) await sleep(host.clock, 10);
      const tookMs = host.clock.nowMs() - from;
      expect(states).toEqual(['SyncConnected', 'Disconnected', 'SyncConnected']);
      expect(tookMs).toBeLessThan(6000);
      expect(zk.connection.server).not.toBe(`${silent}:2181`);
    });
  });

  test('the time-out is what the ensemble grants', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      expect((await connect(host, { sessionTimeoutMs: 1 })).connection.sessionTimeoutMs).toBe(2000);
      expect((await connect(host, { sessionTimeoutMs: 1_000_000 })).connection.sessionTimeoutMs).toBe(20_000);
    });
  });

  test('close ends the session at once: its ephemerals are gone', async () => {
    const { run } = await ensemble();
    await run(async (host) => {
      const zk = await connect(host);
      const other = await connect(host);
      await zk.create('/e', null, { mode: CreateMode.EPHEMERAL });
      await zk.close();
      await zk.close();
      await other.sync('/e');
      expect(await other.exists('/e')).toBeUndefined();
      await expect(zk.exists('/')).rejects.toEqual(fails('SessionExpired'));
    });
  });

  test('what is asked for before a server was found waits; without any it fails', async () => {
    const { run, servers } = await ensemble();
    for (const server of servers.values()) server.kill();
    await run(async (host) => {
      const zk = new ZooKeeperClient(host, { connectString: 'm1:2181,m2:2181,m3:2181', sessionTimeoutMs: 6000 });
      const from = host.clock.nowMs();
      await expect(zk.exists('/')).rejects.toEqual(fails('ConnectionLoss'));
      expect(host.clock.nowMs() - from).toBeGreaterThan(300);
      await expect(zk.connected(2000)).rejects.toEqual(fails('ConnectionLoss'));
      await zk.close();
    });
  });
});

test('a server that sends nonsense is left for another', async () => {
  const { run, world, servers } = await ensemble();
  servers.get(1)!.kill();
  const frames = [
    Buffer.from('ffffffff', 'hex'),
    Buffer.from('7fffffff', 'hex'),
    Buffer.from('00000004deadbeef', 'hex'),
    Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n'),
    // A handshake that holds, then the answer to a question nobody asked.
    Buffer.from(
      '00000025' +
        '00000000' +
        '00001770' +
        '0000000000000001' +
        '00000010' +
        '00'.repeat(16) +
        '00' +
        '00000010' +
        '0000002a' +
        '00'.repeat(8) +
        '00000000',
      'hex',
    ),
  ];
  for (const frame of frames) {
    const bad = world.machine('m1').launch('zk1', (host) =>
      host.net.listen({ host: 'm1', port: 2181 }, (stream) => {
        stream.write(frame);
        return { onData: () => {}, onClose: () => {} };
      }),
    );
    await run(async (host) => {
      const zk = new ZooKeeperClient(host, { connectString: 'm1:2181,m2:2181', sessionTimeoutMs: 6000 });
      for (;;) {
        const found = await zk.exists('/').catch((error: unknown) => {
          expect(error).toBeInstanceOf(LabError);
          return undefined;
        });
        if (found !== undefined || zk.connection.over) break;
      }
      if (!zk.connection.over) expect(zk.connection.server).toBe('m2:2181');
      await zk.close();
    });
    bad.kill();
  }
});
