/**
 * Requests pile up at a server, Apache's or ours, since the only other voter stands still: the same becomes of them,
 * and the same is counted.
 */
import { afterEach, expect, test } from 'vitest';
import { createLiveHost } from '../../src/host/live/index.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { ZooServers } from './zookeeper-mixed/zoo-servers.js';

const OP_WAIT_MS = 2000;
const LINES = [
  ...['4lw.commands.whitelist=*', 'admin.enableServer=false', 'syncLimit=240', 'maxSessionTimeout=600000'],
  ...['globalOutstandingLimit=5', 'request_throttle_max_requests=2', `throttled_op_wait_time=${OP_WAIT_MS}`],
  ...['largeRequestThreshold=500', 'largeRequestMaxBytes=2500'],
];

let servers: ZooServers;
const clients: ZooKeeperClient[] = [];
afterEach(async () => {
  for (const client of clients.splice(0)) await client.close();
  await servers.stopAll();
});

/** It sends no ping in the time of this test. */
async function session(): Promise<ZooKeeperClient> {
  const client = new ZooKeeperClient(createLiveHost({ id: 'client', logLevel: 'error' }), {
    connectString: `${servers.host(1)}:2181`,
    sessionTimeoutMs: 600_000,
  });
  clients.push(client);
  await client.connected(120_000);
  return client;
}

const outcome = (call: Promise<unknown>): Promise<string> =>
  call.then(
    () => 'ok',
    (error: { code: string }) => error.code,
  );

async function counted(name: string): Promise<number> {
  return Number(new RegExp(`^zk_${name}\t(\\d+)`, 'm').exec(await servers.word(1, 'mntr'))?.[1]);
}

/** Of each client, how many requests have been read and not answered. */
async function unanswered(): Promise<number[]> {
  const lines = (await servers.word(1, 'cons')).matchAll(/queued=([1-9]\d*)/g);
  return [...lines].map((match) => Number(match[1])).sort();
}

test.each(['apache', 'ours'] as const)('%s', async (make) => {
  servers = new ZooServers();
  const sids = [1, 2];
  await Promise.all([
    servers.start(1, make, { sids, lines: LINES }),
    servers.start(2, 'apache', { sids, lines: LINES }),
  ]);
  await servers.serving(1, 2);
  const [writer, reader, glutton] = [await session(), await session(), await session()];

  const calls = await servers.frozen(2, async () => {
    const large = ['/a', '/b'].map((path) => outcome(writer.create(path, Buffer.alloc(1000))));
    await expect.poll(() => counted('outstanding_requests')).toBe(2);
    expect(await outcome(glutton.create('/c', Buffer.alloc(1000)))).toBe('ConnectionLoss');
    expect(await counted('large_requests_rejected')).toBe(1);

    const read = outcome(reader.getData('/'));
    await expect.poll(unanswered).toEqual([1, 2]);
    const small = Array.from({ length: 20 }, (_, i) => outcome(writer.create(`/n${i}`, null)));
    // Two are being carried out, and the queue has grown beyond the limit: the rest stays in the socket.
    await expect.poll(async () => (await unanswered()).at(-1)).toBeGreaterThanOrEqual(7);
    // A stall is counted each tenth of a second.
    const stalls = (await counted('request_throttle_wait_count')) + OP_WAIT_MS / 100;
    await expect.poll(() => counted('request_throttle_wait_count')).toBeGreaterThan(stalls);
    return { large, read, small, taken: (await unanswered()).at(-1)! - 2 };
  });
  // Apache's asks before it counts the one at hand, and not the one that it has taken out of the queue.
  expect(calls.taken).toBe(make === 'apache' ? 7 : 5);
  expect(await Promise.all([...calls.large, calls.read])).toEqual(['ok', 'ok', 'ThrottledOp']);
  const small = await Promise.all(calls.small);
  expect(small.slice(0, calls.taken)).toEqual(Array(calls.taken).fill('ThrottledOp'));
  const made = small.flatMap((one, i) => (one === 'ok' ? [`n${i}`] : []));
  expect(made).toContain('n19');
  expect((await reader.getChildren('/')).children.toSorted()).toEqual(['a', 'b', 'zookeeper', ...made].sort());
  expect(await counted('throttled_ops')).toBe(1 + 20 - made.length);
});
