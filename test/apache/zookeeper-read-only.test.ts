/** A server that loses its quorum, Apache's or ours: the same becomes of its sessions, and of Apache's shell. */
import { afterEach, expect, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { java } from './apache.js';
import { MixedEnsemble } from './zookeeper-mixed/ensemble.js';

let ensemble: MixedEnsemble;
const clients: ZooKeeperClient[] = [];
afterEach(async () => {
  for (const client of clients.splice(0)) await client.close();
  await ensemble.stopAll();
});

/** Of server 1, and content with reads. */
async function session(): Promise<{ client: ZooKeeperClient; events: string[] }> {
  const events: string[] = [];
  const client = new ZooKeeperClient(createLiveHost({ id: 'client', logLevel: 'error' }), {
    connectString: `${ensemble.host(1)}:2181`,
    sessionTimeoutMs: 10_000,
    canBeReadOnly: true,
    onEvent: (event) => void (event === 'Disconnected' || events.push(event)),
  });
  clients.push(client);
  await client.connected(120_000);
  return { client, events };
}

test.each(['apache', 'ours'] as const)('%s', async (make) => {
  ensemble = new MixedEnsemble([make, 'ours', 'ours'], { readOnly: true });
  await ensemble.start(1, 2, 3);
  await ensemble.serving(1, 2, 3);
  const [local, global] = [await session(), await session()];
  await global.client.create('/mine', Buffer.from('still here'), { mode: CreateMode.EPHEMERAL });
  await ensemble.settled(1, 2, 3);

  await ensemble.stop(2, 3);
  await expect.poll(() => local.events).toEqual(['SyncConnected', 'Expired']);
  const late = await session();
  expect(await late.client.exists('/mine')).toBeDefined();
  await expect(late.client.create('/more', null)).rejects.toMatchObject({ code: 'NotReadOnly' });
  await expect(late.client.sync('/')).rejects.toMatchObject({ code: 'NotReadOnly' });
  const args = ['-r', '-server', ensemble.host(1), 'get', '/mine'];
  const { stdout } = await java('org.apache.zookeeper.ZooKeeperMain', args, { classpath: 'zk' });
  expect(stdout).toContain('state:ConnectedReadOnly');
  expect(stdout).toContain('still here');
  expect(global.events).toEqual(['SyncConnected']);

  await ensemble.start(2, 3);
  await expect.poll(() => late.events).toEqual(['ConnectedReadOnly', 'SyncConnected']);
  await late.client.create('/more', null);
  await expect.poll(() => global.events).toEqual(['SyncConnected', 'SyncConnected']);
});
