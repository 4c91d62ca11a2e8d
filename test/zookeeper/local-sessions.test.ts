/** Sessions that only their own server knows, and how they become those of the ensemble. */
import { expect, test } from 'vitest';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { SimulatedEnsemble } from './simulated-ensemble.js';

async function ensembleWith(localSessions: 'only' | 'upgraded'): Promise<[SimulatedEnsemble, number, number]> {
  const ensemble = new SimulatedEnsemble(1, { config: { localSessions, syncLimit: 20 } });
  ensemble.launch(1, 2, 3);
  const leader = await ensemble.serving(1000, 1, 2, 3);
  return [ensemble, leader, leader === 1 ? 2 : 1];
}

test('write and read like others, own no ephemeral node, and leave no transaction', async () => {
  const [ensemble, leader, follower] = await ensembleWith('only');
  for (const sid of [leader, follower]) {
    await ensemble.client(async (client) => {
      await client.create(`/a${sid}`, null);
      await expect(client.create('/e', null, { mode: CreateMode.EPHEMERAL })).rejects.toMatchObject({
        code: 'EphemeralOnLocalSession',
      });
      expect(await client.exists('/e')).toBeUndefined();
      await client.close();
    }, sid);
    expect(await ensemble.word(sid, 'dump')).toContain('Local Session Sets (0)/(0):\n');
  }
  // Four creates, two of them refused, and nothing else.
  expect(await ensemble.word(follower, 'srvr')).toMatch(/^Zxid: 0x100000004$/m);
});

test('end when their client is silent', async () => {
  const [ensemble, , follower] = await ensembleWith('only');
  await ensemble.client((client) => client.create('/a', null), follower);
  expect(await ensemble.word(follower, 'dump')).toContain('Local Session Sets (1)/(1):\n');
  await ensemble.pass(6000);
  expect(ensemble.of('SessionExpired')).toHaveLength(1);
  expect(await ensemble.word(follower, 'dump')).toContain('Local Session Sets (0)/(0):\n');
});

test('are made sessions of the ensemble for an ephemeral node, which moves with them to another server', async () => {
  const [ensemble, leader, follower] = await ensembleWith('upgraded');
  const other = 6 - leader - follower;
  await ensemble.client(
    async (client, pause) => {
      await client.create('/e', null, { mode: CreateMode.EPHEMERAL });
      const session = client.sessionId;
      ensemble.kill(follower);
      await pause(1000);
      await client.connected(10_000);
      expect(client.sessionId).toBe(session);
      expect((await client.exists('/e'))?.ephemeralOwner).toBe(session);
    },
    follower,
    other,
  );
  expect(ensemble.violations).toEqual([]);
});

test("a late write of a session that is over is not taken for a local session's", async () => {
  const [ensemble, leader, follower] = await ensembleWith('upgraded');
  await ensemble.client(
    async (client) => {
      await client.create('/e', null, { mode: CreateMode.EPHEMERAL });
      const [first] = client.connection.server!.split(':');
      ensemble.world.inflict({ type: 'cut', from: [first!], to: [`m${leader}`] }, { forMs: 5000 });
      await expect(client.create('/late', null)).rejects.toMatchObject({ code: 'ConnectionLoss' });
      await client.connected(1000);
      await client.close();
    },
    follower,
    6 - leader - follower,
  );
  await ensemble.pass(10_000);
  expect(await ensemble.client((client) => client.exists('/late'), leader)).toBeUndefined();
});
