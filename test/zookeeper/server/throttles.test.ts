/** How much a server takes at a time. test/apache/zookeeper-throttles.test.ts asks Apache's the same. */
import { describe, expect, test } from 'vitest';
import { QUORUM_PEER_DEFAULTS } from '../../../src/config/quorum-peer-config.js';
import type { RequestThrottleConfig } from '../../../src/config/throttle-config.js';
import { ErrorCode } from '../../../src/wire/zookeeper/error-code.js';
import { Op } from '../../../src/wire/zookeeper/op.js';
import { create, exists, get } from './requests.js';
import { TestClient } from './test-client.js';
import { testServer, type TestServer } from './test-server.js';

test('connection_throttle: so many sessions begin, and more as time goes by', async () => {
  const connectionThrottle = { ...QUORUM_PEER_DEFAULTS.connectionThrottle, tokens: 2, fillTimeMs: 10_000 };
  const host = await testServer({ connectionThrottle });
  const connects = async (): Promise<boolean> => (await new TestClient(host).connect()) !== undefined;
  expect([await connects(), await connects(), await connects()]).toEqual([true, true, false]);
  await host.advance(10_001);
  expect([await connects(), await connects()]).toEqual([true, false]);
});

/** Two clients of a server that commits nothing until it is released. */
async function stalled(given: Partial<RequestThrottleConfig>): Promise<[TestServer, TestClient, TestClient]> {
  const host = await testServer({ requestThrottle: { ...QUORUM_PEER_DEFAULTS.requestThrottle, ...given } });
  const [one, other] = [new TestClient(host), new TestClient(host)];
  for (const client of [one, other]) await client.connect({ timeOut: 4000 });
  host.consensus.hold = true;
  return [host, one, other];
}

async function release(host: TestServer): Promise<void> {
  host.consensus.hold = false;
  host.consensus.release();
  await host.settle();
}

const codes = async (client: TestClient): Promise<number[]> => (await client.replies()).map(({ err }) => err);
const nodes = ({ server }: TestServer, ...paths: string[]): string[] =>
  paths.filter((path) => server.view.tree.node(path) !== undefined);

describe('globalOutstandingLimit', () => {
  test('beyond it each client has one request at a time, and all is answered in the end', async () => {
    const [host, one, other] = await stalled({ outstandingLimit: 5 });
    for (let i = 0; i < 20; i++) one.send(...create(`/a${i}`));
    await host.settle();
    expect(host.consensus.held).toHaveLength(6);
    expect((await other.call(...get('/'))).err).toBe(0);
    for (let i = 0; i < 20; i++) other.send(...create(`/b${i}`));
    await host.settle();
    expect(host.consensus.held).toHaveLength(7);
    await release(host);
    for (const client of [one, other]) expect(await codes(client)).toEqual(Array(20).fill(0));
  });

  test('who has gone takes no room', async () => {
    const [host, one, other] = await stalled({ outstandingLimit: 5 });
    for (let i = 0; i < 5; i++) one.send(...create(`/a${i}`));
    await host.settle();
    one.wire.close();
    await host.settle();
    await release(host);
    host.consensus.hold = true;
    for (let i = 0; i < 20; i++) other.send(...create(`/b${i}`));
    await host.settle();
    expect(host.consensus.held).toHaveLength(6);
  });
});

describe('request_throttle_max_requests', () => {
  test('what exceeds it queues, reads too, and all is answered in the end', async () => {
    const [host, one, other] = await stalled({ maxRequests: 3 });
    for (let i = 0; i < 20; i++) one.send(...create(`/a${i}`));
    await host.settle();
    other.send(...exists('/a0'));
    expect(await codes(other)).toEqual([]);
    expect(host.consensus.held).toHaveLength(3);
    await release(host);
    expect([await codes(one), await codes(other)]).toEqual([Array(20).fill(0), [0]]);
  });

  test('throttled_op_wait_time: what has queued for longer is refused, but for a ping or a close', async () => {
    const [host, one] = await stalled({ maxRequests: 1, opWaitMs: 500 });
    one.send(...create('/first'));
    one.send(...create('/late'));
    one.send(...get('/'));
    one.send(Op.ping, undefined, -2);
    await host.advance(600);
    one.send(...create('/in-time'));
    await host.settle();
    await release(host);
    expect(await codes(one)).toEqual([0, ErrorCode.THROTTLEDOP, ErrorCode.THROTTLEDOP, 0, 0]);
    expect(nodes(host, '/first', '/late', '/in-time')).toEqual(['/first', '/in-time']);

    host.consensus.hold = true;
    one.send(...create('/last'));
    one.send(Op.closeSession);
    await host.advance(600);
    await release(host);
    expect(await codes(one)).toEqual([0, 0]);
  });

  test.each([
    [{}, []],
    [{ dropsStale: false }, ['/left']],
    [{ staleWhenClosed: false }, ['/left']],
  ])('%j: of a client that has gone there is made %j', async (given, made) => {
    const [host, one, other] = await stalled({ maxRequests: 1, ...given });
    other.send(...create('/first'));
    await host.settle();
    one.send(...create('/left'));
    await host.settle();
    one.wire.close();
    other.send(...create('/behind'));
    await host.settle();
    await release(host);
    expect(nodes(host, '/left', '/behind')).toEqual([...made, '/behind']);
  });

  test('a client that has gone still closes its session', async () => {
    const [host, one, other] = await stalled({ maxRequests: 1 });
    other.send(...create('/first'));
    await host.settle();
    one.send(Op.closeSession);
    await host.settle();
    one.wire.close();
    await host.settle();
    await release(host);
    expect([...host.server.view.sessions.keys()]).toEqual([other.session!.sessionId]);
  });

  test("request_stale_latency_check: what is older than its session's time-out goes, and all behind it", async () => {
    const host = await testServer({
      requestThrottle: {
        ...QUORUM_PEER_DEFAULTS.requestThrottle,
        maxRequests: 1,
        staleWhenTimedOut: true,
        staleWhenClosed: false,
      },
    });
    const [hasty, patient] = [new TestClient(host), new TestClient(host)];
    await hasty.connect({ timeOut: 4000 });
    await patient.connect({ timeOut: 40_000 });
    host.consensus.hold = true;
    patient.send(...create('/first'));
    await host.settle();
    hasty.send(...create('/old'));
    await host.advance(3500);
    hasty.send(...create('/young'));
    await host.advance(300);
    expect(hasty.wire.closedByServer).toBe(false);
    await host.advance(400);
    expect(hasty.wire.closedByServer).toBe(true);
    await release(host);
    expect(nodes(host, '/first', '/old', '/young')).toEqual(['/first']);
    expect(host.server.view.stats.throttling.stale_requests_dropped).toBe(1);
  });
});

test('large requests have room of their own, until they are answered: who brings more is hung up on', async () => {
  const [host, one, other] = await stalled({ largeThresholdBytes: 500, largeMaxBytes: 2500 });
  const large = (path: string) => create(path, 0, 'x'.repeat(1000));
  for (const path of ['/a', '/b']) one.send(...large(path));
  await host.settle();
  other.send(...create('/small'));
  other.send(...large('/c'));
  await host.settle();
  expect([one.wire.closedByServer, other.wire.closedByServer]).toEqual([false, true]);
  expect(host.logLines.join()).toContain('largeRequestMaxBytes');
  await release(host);
  for (const path of ['/d', '/e', '/f']) one.send(...large(path));
  expect(await codes(one)).toEqual([0, 0, 0, 0, 0]);
  expect(nodes(host, '/small', '/c')).toEqual(['/small']);
});
