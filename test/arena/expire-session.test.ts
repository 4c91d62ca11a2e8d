/** Somebody else's session is ended: its owner learns that it has expired; its ephemeral nodes go, and nothing else. */
import { describe, expect, test } from 'vitest';
import { expireSession } from '../../src/cluster/expire-session.js';
import { hasCode } from '../../src/base/errors.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { SimulatedEnsemble } from '../zookeeper/simulated-ensemble.js';

const serversOf = (...sids: readonly number[]): { host: string; port: number }[] =>
  sids.map((sid) => ({ host: `m${sid}`, port: 2181 }));

async function served(seed: number): Promise<SimulatedEnsemble> {
  const ensemble = new SimulatedEnsemble(seed);
  ensemble.launch(1, 2, 3);
  await ensemble.serving(1000, 1, 2, 3);
  return ensemble;
}

async function expired(ensemble: SimulatedEnsemble, sids: readonly number[], session: bigint): Promise<unknown> {
  let result: unknown;
  await ensemble.process(async (host) => {
    result = await expireSession(host, serversOf(...sids), session, 5000).catch((error: unknown) => error);
  });
  return result;
}

describe.each([1, 2, 3])('by server %i', (sid) => {
  test('whichever server its owner talks to', async () => {
    const ensemble = await served(sid);
    for (const owners of [1, 2, 3]) {
      await ensemble.client(async (owner, pause) => {
        const path = `/lock-${owners}`;
        await owner.create(path, Buffer.alloc(0), { mode: CreateMode.EPHEMERAL });
        const { sessionId } = owner;
        let outcome: unknown;
        const { cluster } = ensemble;
        cluster.world.addMachine(`breaker${owners}`, `127.0.3.${owners}`);
        cluster.world.machine(`breaker${owners}`).launch('breaker', async (host) => {
          outcome = await expireSession(host, serversOf(sid), sessionId, 5000);
        });
        await pause(3000);
        expect(outcome).toBe(true);
        expect(owner.connection.over).toBe(true);
        expect(await owner.exists('/').catch((error: unknown) => hasCode(error, 'SessionExpired'))).toBe(true);
        // It is over, and nobody is told that it was ended twice.
        cluster.world.machine(`breaker${owners}`).launch('breaker', async (host) => {
          outcome = await expireSession(host, serversOf(sid), sessionId, 5000);
        });
        await pause(1000);
        expect(outcome).toBe(false);
      }, owners);
      expect(await ensemble.client((client) => client.exists(`/lock-${owners}`))).toBeUndefined();
    }
    expect(ensemble.violations).toEqual([]);
  });
});

test('a session that never was', async () => {
  const ensemble = await served(4);
  expect(await expired(ensemble, [1, 2, 3], 0x1234n)).toBe(false);
});

test('servers that are down are passed over; without a quorum it fails in time', async () => {
  const ensemble = await served(5);
  const session = await ensemble.client(async (client) => client.sessionId);
  ensemble.kill(1);
  await ensemble.serving(5000, 2, 3);
  expect(await expired(ensemble, [1, 2, 3], session)).toBe(true);
  ensemble.kill(2);
  await ensemble.pass(5000);
  const failed = await expired(ensemble, [1, 2, 3], session);
  expect(hasCode(failed, 'NO_ANSWER')).toBe(true);
  expect(String(failed)).toMatch(/could not expire session 0x[0-9a-f]+ within 5000 ms: m\d:2181 /);
});
