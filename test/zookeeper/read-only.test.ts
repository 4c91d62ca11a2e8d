/** A server that has lost its quorum and serves reads, to those who put up with it. */
import { expect, test } from 'vitest';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { sleep, type Host } from '../../src/host/host.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { SimulatedEnsemble } from './simulated-ensemble.js';

/** A client that allows such a server. `events`: gets what becomes of its session. */
function tolerant(host: Host, connectString: string, events: string[]): ZooKeeperClient {
  const onEvent = (event: string): void => void (event === 'Disconnected' || events.push(event));
  return new ZooKeeperClient(host, { connectString, sessionTimeoutMs: 4000, canBeReadOnly: true, onEvent });
}

test('reads are served without a quorum, and a client finds the ensemble again', async () => {
  const ensemble = new SimulatedEnsemble(1, { config: { readOnlyEnabled: true, localSessions: 'upgraded' } });
  ensemble.launch(1, 2, 3);
  await ensemble.serving(1000, 1, 2, 3);
  await ensemble.client((client) => client.create('/a', Buffer.from('x')), 3);
  expect(await ensemble.word(3, 'isro')).toBe('rw');
  const logged: string[] = [];
  ensemble.world.observe({ onLog: (role, _level, message) => void logged.push(`${role} ${message}`) });
  ensemble.kill(1, 2);
  await ensemble.pass(10_000);
  expect(await ensemble.word(3, 'isro')).toBe('ro');
  expect(logged).toContain('zk3 Read-only server started');
  expect(await ensemble.word(3, 'srvr')).toContain('Mode: read-only');
  await expect(ensemble.client((client) => client.getData('/a'), 3)).rejects.toThrow();

  const events: string[] = [];
  const seen: string[] = [];
  await ensemble.process(async (host) => {
    const client = new ZooKeeperClient(host, {
      connectString: 'm1:2181,m2:2181,m3:2181',
      sessionTimeoutMs: 4000,
      canBeReadOnly: true,
      onEvent: (event) => {
        if (event !== 'Disconnected') events.push(event);
        if (event === 'ConnectedReadOnly') ensemble.world.at(500, () => ensemble.launch(1, 2));
      },
    });
    await client.connected(10_000);
    seen.push((await client.getData('/a')).data!.toString());
    const refused = await client.setData('/a', null).catch((error: { code: string }) => error.code);
    seen.push(String(refused));
    while (!events.includes('SyncConnected')) await sleep(host.clock, 100);
    await client.setData('/a', Buffer.from('y'));
    await client.close();
  });
  expect(seen).toEqual(['x', 'NotReadOnly']);
  expect(events).toEqual(['ConnectedReadOnly', 'SyncConnected', 'Closed']);
  expect(ensemble.violations).toEqual([]);
});

test('without local sessions nobody gets a session from such a server', async () => {
  const ensemble = new SimulatedEnsemble(2, { config: { readOnlyEnabled: true } });
  ensemble.launch(1, 2, 3);
  await ensemble.serving(1000, 1, 2, 3);
  ensemble.kill(1, 2);
  await ensemble.pass(10_000);
  await ensemble.process(async (host) => {
    await expect(tolerant(host, 'm3:2181', []).connected(10_000)).rejects.toThrow();
  });
});

test('a local session ends with the quorum, and its client is told so; a global one waits', async () => {
  const ensemble = new SimulatedEnsemble(3, { config: { readOnlyEnabled: true, localSessions: 'upgraded' } });
  ensemble.launch(1, 2, 3);
  await ensemble.serving(1000, 1, 2, 3);
  const [local, global] = [[] as string[], [] as string[]];
  await ensemble.process(async (host) => {
    const [, owner] = [local, global].map((events) => tolerant(host, 'm3:2181', events));
    await owner!.create('/mine', null, { mode: CreateMode.EPHEMERAL });
    ensemble.kill(1, 2);
    await sleep(host.clock, 10_000);
    expect(local).toEqual(['SyncConnected', 'Expired']);
    ensemble.launch(1, 2);
    await sleep(host.clock, 3000);
  });
  expect(global).toEqual(['SyncConnected', 'SyncConnected']);
});

test('who has read what was never committed is taken by the next leader, also while nobody writes', async () => {
  const ensemble = new SimulatedEnsemble(4, { config: { readOnlyEnabled: true, localSessions: 'upgraded' } });
  ensemble.launch(1, 2, 3);
  const leader = await ensemble.serving(1000, 1, 2, 3);
  const others = [1, 2, 3].filter((sid) => sid !== leader);
  await ensemble.client(async (client, pause) => {
    await client.create('/committed', null);
    ensemble.world.inflict({ type: 'cut', from: [`m${leader}`], to: others.map((sid) => `m${sid}`) }, { forMs: 500 });
    client.create('/logged', null).catch(() => {});
    await pause(100);
    ensemble.kill(1, 2, 3);
  }, leader);
  ensemble.launch(leader);
  const events: string[] = [];
  await ensemble.process(async (host) => {
    const client = tolerant(host, 'm1:2181,m2:2181,m3:2181', events);
    await client.connected(10_000);
    expect(await client.exists('/logged')).toBeDefined();
    ensemble.kill(leader);
    ensemble.launch(...others);
    await sleep(host.clock, 10_000);
  });
  expect(events).toEqual(['ConnectedReadOnly', 'SyncConnected']);
});
