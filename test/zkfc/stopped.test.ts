/** What a stopped ZKFC leaves behind, and how its peers report it. */
import { expect, test } from 'vitest';
import { inSmallCluster } from '../small-cluster.js';

test.each([
  ['SIGTERM', 1, 'nn2'],
  ['SIGINT', 1, 'nn2'],
  ['SIGHUP', 1, 'nn2'],
  ['SIGQUIT', 0, 'nn1'],
])('after %s, %i sessions expire and %s is active', (signal, expiries, active) =>
  inSmallCluster({}, async (cluster) => {
    await cluster.arena.signal(await cluster.arena.resolve(['zkfc1']), signal);
    await cluster.pass(1000);
    expect(cluster.states.nn1).toBe('ACTIVE');
    await cluster.pass(3000);
    expect([cluster.eventsOf('SessionExpired').length, cluster.states[active]]).toEqual([expiries, 'ACTIVE']);
  }),
);

test("a graceful failover names a third ZKFC that is down, in Hadoop's words", () =>
  inSmallCluster({ nameNodes: 3 }, async (cluster) => {
    await cluster.arena.stop(await cluster.arena.resolve(['zkfc3']));
    expect(await cluster.hdfs('haadmin -failover nn1 nn2')).toMatchObject({
      exitCode: 255,
      stderr: expect.stringMatching(/Call From m2\/[\d.]+ to m3:8019 failed on connection exception/),
    });
  }));
