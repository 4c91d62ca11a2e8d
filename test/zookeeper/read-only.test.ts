/** A server that has lost its quorum and serves reads, to those who put up with it. */
import { expect, test } from 'vitest';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { sleep } from '../../src/host/host.js';
import { SimulatedEnsemble } from './simulated-ensemble.js';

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
    const client = new ZooKeeperClient(host, { connectString: 'm3:2181', sessionTimeoutMs: 4000, canBeReadOnly: true });
    await expect(client.connected(10_000)).rejects.toThrow();
  });
});
