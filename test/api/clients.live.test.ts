/** A ZooKeeper client that knows nothing of the lab, under the API's faults; and the API's outage budget. */
import { expect, onTestFinished, test, vi } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { startLab } from '../../src/index.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { sessionText } from '../../src/zookeeper/server/session-id.js';

async function started(options = {}) {
  const lab = await startLab({ profile: 'fast', dataNodes: 1, timeout: '4m', ...options });
  onTestFinished(() => lab.stop());
  const connectString = lab.endpoints.zookeeper;
  const client = new ZooKeeperClient(createLiveHost({ id: 'app' }), { connectString, sessionTimeoutMs: 60_000 });
  onTestFinished(() => client.close());
  await client.connected(60_000);
  return { lab, client, id: client.sessionId };
}

const untilExpired = (client) => vi.waitUntil(() => client.connection.over, { timeout: 60_000 });

test('the target client takes a delay and an expiry, and killActive takes a budget', async () => {
  const { lab, client, id } = await started();
  const delay = await lab.net.delay('client', 'zookeeper', '150ms');
  const sentMs = performance.now();
  await client.exists('/');
  expect(performance.now() - sentMs).toBeGreaterThanOrEqual(300);
  await lab.heal(delay);

  await expect(lab.expire(Number(id))).rejects.toMatchObject({ code: 'USAGE' });
  await expect(lab.expire(1n)).rejects.toMatchObject({
    code: 'NOT_FOUND',
    remedy: expect.stringContaining(`${sessionText(id)} (from 127.0.0.1)`),
  });
  expect(await lab.expire('client')).toContain(sessionText(id));
  await untilExpired(client);

  await expect(lab.killActive({ maxOutage: 0 })).rejects.toMatchObject({ code: 'USAGE' });
  expect(await lab.killActive({ maxOutage: '1ms' })).toMatchObject({
    failed: 1,
    error: expect.stringContaining('exceeded the budget of 1 ms'),
    rounds: [{ maxOutageMs: 1, withinMaxOutage: false, failedOver: true }],
  });
});

test('with one address and no AdminServer, client is refused, and an id still works', async () => {
  const { lab, client, id } = await started({ oneAddress: true, zoo: { 'admin.enableServer': false } });
  const refusal = (text) => ({ code: 'UNSUPPORTED', message: expect.stringContaining(text) });
  await expect(lab.net.cut('client', 'zookeeper')).rejects.toMatchObject(refusal('the same address'));
  await expect(lab.expire('client')).rejects.toMatchObject(refusal('no AdminServer'));
  expect(await lab.expire(id)).toEqual([sessionText(id)]);
  await untilExpired(client);
});
