/** How a ZKFC starts, keeps its session, stops and aborts. */
import { describe, expect, test } from 'vitest';
import { decodeActiveNodeInfo } from '../../../src/zkfc/breadcrumb.js';
import { messagesIn } from '../effect-text.js';
import { BREADCRUMB, LOCK, LoneZkfc, PARENT } from './lone-zkfc.js';

/** Returns the number of connections that the ZKFC's host has open. */
async function openConnections(lab: LoneZkfc) {
  await lab.pass(1500);
  return lab.world.machine('m1').stack.streams.size;
}

describe('start', () => {
  test('reports its address and settings, and publishes the port that it has bound', async () => {
    const lab = await LoneZkfc.active({ 'dfs.ha.zkfc.port': '0' });
    const { zkfcPort } = decodeActiveNodeInfo((await lab.settle(lab.session.getData(LOCK))).data);
    expect(zkfcPort).toBeGreaterThan(0);
    expect(lab.eventsOf('RoleStarted')).toMatchObject([
      { kind: 'zkfc', address: 'm1', port: zkfcPort, config: { zkfc: { sessionTimeoutMs: 10_000 } } },
    ]);
    expect(messagesIn(lab.log[0])).toEqual(['zkfc-started']);
  });

  test('waits 10 s for ZooKeeper even if the session timeout is shorter', async () => {
    const lab = await LoneZkfc.formatted({ 'ha.zookeeper.session-timeout.ms': '4000' });
    lab.zooKeeper.pause();
    lab.world.at(6000, () => lab.zooKeeper.resume());
    await lab.start();
    expect(lab.eventsOf('LockCreated')).toHaveLength(1);
  });

  test.each([
    ['NO_PARENT_ZNODE', { 'ha.zookeeper.parent-znode': '/other' }, 'reset-election'],
    ['NO_FENCER', { 'dfs.ha.fencing.methods': 'shell' }, 'set dfs.ha.fencing.methods'],
    ['NO_ZOOKEEPER', { 'ha.zookeeper.quorum': 'm3:2182' }, 'start ZooKeeper'],
    ['AUTO_FAILOVER_NOT_ENABLED', { 'dfs.ha.automatic-failover.enabled': 'no' }, 'automatic-failover.enabled to true'],
    ['BAD_CONFIG', { 'ha.zookeeper.quorum': '' }, 'set ha.zookeeper.quorum in core-site.xml'],
    ['BAD_CONFIG', { 'ha.zookeeper.quorum': 'm3:port' }, 'for example m1:2181'],
  ])('fails with %s for %j, names a remedy and leaves no connection', async (code, settings, remedy) => {
    const lab = await LoneZkfc.formatted(settings);
    await expect(lab.start()).rejects.toMatchObject({ code, remedy: expect.stringContaining(remedy) });
    expect(await openConnections(lab)).toBe(0);
  });

  test.each(['ha.zookeeper.acl', 'ha.zookeeper.auth'])('names %s if its file is missing', async (key) => {
    const lab = await LoneZkfc.formatted({ [key]: '@/etc/secret' });
    await expect(lab.start()).rejects.toThrow(`${key} is @/etc/secret, but there is no file`);
  });
});

describe('session', () => {
  const changes = (lab: LoneZkfc) => lab.eventsOf('ZooKeeperSessionChanged').map(({ to }) => to);

  test('a short disconnection keeps the lock and fences nothing', async () => {
    const lab = await LoneZkfc.active();
    lab.world.inflict({ type: 'halfOpen', from: ['zkfc1'], to: ['zk'] }, { forMs: 100 });
    await lab.pass(3000);
    expect(changes(lab)).toEqual(['connected', 'disconnected', 'connected']);
    expect([...lab.eventsOf('LockLost'), ...lab.eventsOf('FencingStarted')]).toEqual([]);
  });

  test('after an expiry, the lock is won again in a new session, which watches it', async () => {
    const lab = await LoneZkfc.active({ 'ha.zookeeper.session-timeout.ms': '4000' });
    lab.world.inflict({ type: 'cut', from: ['zkfc1'], to: ['zk'] }, { forMs: 7000 });
    await lab.pass(15_000);
    expect(changes(lab)).toEqual(['connected', 'disconnected', 'expired', 'connected']);
    await lab.settle(lab.session.delete(LOCK));
    await lab.pass(100);
    expect(lab.eventsOf('LockLost').map(({ reason }) => reason)).toEqual(['session expired', 'the lock was deleted']);
  });

  test('a write to the lock is not a loss of the lock, and its later deletion is noticed', async () => {
    const lab = await LoneZkfc.active();
    await lab.settle(lab.session.setData(LOCK, Buffer.from('changed')));
    await lab.pass(100);
    expect(lab.eventsOf('LockLost')).toEqual([]);
    await lab.settle(lab.session.delete(LOCK));
    await lab.pass(100);
    expect(lab.eventsOf('LockCreated')).toHaveLength(2);
  });
});

describe('stop', () => {
  test('releases the lock at once, keeps the breadcrumb, and closes its port and connections', async () => {
    const lab = await LoneZkfc.active();
    const startMs = lab.world.nowMs;
    await lab.settle(lab.role.stop());
    expect([await lab.exists(LOCK), await lab.exists(BREADCRUMB)]).toEqual([false, true]);
    expect(lab.world.nowMs - startMs).toBeLessThan(100);
    expect(await openConnections(lab)).toBe(0);
    expect(lab.eventsOf('HealthChanged')).toHaveLength(1);
    await expect(lab.call('cedeActive', 1)).rejects.toMatchObject({ code: 'CONNECT_REFUSED' });
  });

  test('waits at most 2 s for a frozen ZooKeeper', async () => {
    const lab = await LoneZkfc.active();
    lab.zooKeeper.pause();
    const startMs = lab.world.nowMs;
    await lab.settle(lab.role.stop());
    expect(lab.world.nowMs - startMs).toBeCloseTo(2000, -2);
  });

  test('cancels the pending return to the election after a cede', async () => {
    const lab = await LoneZkfc.active();
    await lab.call('cedeActive', 1000);
    await lab.settle(lab.role.stop());
    await lab.pass(2000);
    expect(lab.waits('rejoin-election')).toEqual(['nn1 pause 1000', 'ended']);
  });
});

test('a ZKFC whose parent znode has been deleted exits with code 1', async () => {
  const lab = await LoneZkfc.active();
  await lab.call('cedeActive', 500);
  await lab.settle(lab.session.delete(PARENT));
  await lab.pass(1000);
  const reason = `ZK Failover Controller failed: Received create error from Zookeeper. code:NONODE for path ${LOCK}`;
  expect(lab.process.instance.end).toMatchObject({ code: 1, reason });
  expect(lab.log.flatMap(messagesIn)).toContain('zkfc-fatal');
});
