/** cedeActive and gracefulFailover, as a caller of ZKFCProtocol sees them. */
import { describe, expect, test } from 'vitest';
import { messagesIn } from '../effect-text.js';
import { BREADCRUMB, LOCK, LoneZkfc, NO_REPLY, failWith } from './lone-zkfc.js';

const ACCESS_CONTROL = 'org.apache.hadoop.security.AccessControlException';
const SERVICE_FAILED = 'org.apache.hadoop.ha.ServiceFailedException';

const remote = (className: string, message: string) => ({
  data: { className },
  message: expect.stringContaining(message),
});

describe('cedeActive', () => {
  test('replies once the breadcrumb and the lock are gone, and a negative time ends the pause', async () => {
    const lab = await LoneZkfc.active();
    await lab.call('cedeActive', 8000);
    expect([await lab.exists(LOCK), await lab.exists(BREADCRUMB)]).toEqual([false, false]);
    expect(lab.eventsOf('BreadcrumbDeleted')).toMatchObject([{ nameNode: 'nn1' }]);
    expect(lab.log).toContain('info Requested by hdfs at 127.0.1.2 to cede active role.');
    expect(lab.log.flatMap(messagesIn)).toContain('admin-call');
    await lab.call('cedeActive', -1);
    await lab.pass(100);
    expect(await lab.exists(LOCK)).toBe(true);
    expect(lab.waits('rejoin-election')).toEqual(['nn1 pause 8000', 'ended']);
  });

  test('keeps the breadcrumb if the NameNode does not confirm that it is standby', async () => {
    const lab = await LoneZkfc.active({ 'ha.failover-controller.graceful-fence.rpc-timeout.ms': '500' });
    lab.replies['nn1 transitionToStandby'] = NO_REPLY;
    await lab.call('cedeActive', 8000);
    expect([await lab.exists(LOCK), await lab.exists(BREADCRUMB)]).toEqual([false, true]);
  });

  test('is subject to the service-level ACL', async () => {
    const lab = await LoneZkfc.active({ 'hadoop.security.authorization': 'true', 'security.zkfc.protocol.acl': 'ops' });
    await expect(lab.call('cedeActive', 8000)).rejects.toThrow('is not authorized for protocol');
    expect(await lab.exists(LOCK)).toBe(true);
  });
});

describe('gracefulFailover', () => {
  test('asks the ZKFC at the port in the lock to cede for twice the graceful-fence timeout', async () => {
    const lab = await LoneZkfc.standby({}, 8029);
    lab.serve('moved', 'm2', 8029);
    lab.replies['moved cedeActive'] = (call) => void lab.session.close().then(() => call.reply({}));
    await lab.call('gracefulFailover');
    expect(lab.calls.slice(1)).toEqual([
      'moved cedeActive 10000',
      'nn1 transitionToActive REQUEST_BY_ZKFC',
      'moved cedeActive -1',
    ]);
    expect(lab.log.filter((line) => messagesIn(line).includes('cede-asked'))).toEqual([
      'info Asking NameNode at m2/127.0.1.2:9000 to cede its active state for 10000ms',
    ]);
    expect(lab.log.flatMap(messagesIn)).toContain('handover-done');
  });

  test('gives up after the time of the cede and a minute, whatever the activation timeout is', async () => {
    const lab = await LoneZkfc.standby({
      'ha.failover-controller.graceful-fence.rpc-timeout.ms': '500',
      'ha.failover-controller.new-active.rpc-timeout.ms': '2000',
    });
    const startMs = lab.world.nowMs;
    await expect(lab.call('gracefulFailover')).rejects.toMatchObject(remote(SERVICE_FAILED, 'not get an opportunity'));
    expect(lab.world.nowMs - startMs).toBeCloseTo(61_000, -2);
  });

  test('fails as soon as the local NameNode becomes unhealthy', async () => {
    const lab = await LoneZkfc.standby();
    lab.world.at(500, () => lab.servers.nn1.kill());
    await expect(lab.call('gracefulFailover')).rejects.toMatchObject(remote(SERVICE_FAILED, 'became unhealthy'));
  });

  test.each([
    [ACCESS_CONTROL, failWith(ACCESS_CONTROL), 'scripted'],
    ['java.net.SocketTimeoutException', NO_REPLY, 'Call From m1/127.0.1.1 to m2:8019 failed on socket timeout'],
  ])('passes on %s from the other ZKFC', async (className, reply, message) => {
    const lab = await LoneZkfc.standby({ 'ha.failover-controller.graceful-fence.rpc-timeout.ms': '500' });
    lab.replies['zkfc2 cedeActive'] = reply;
    await expect(lab.call('gracefulFailover')).rejects.toMatchObject(remote(className, message));
  });

  test('reads the lock in a temporary session while the ZKFC is out of the election', async () => {
    const lab = await LoneZkfc.active();
    await lab.call('cedeActive', 60_000);
    await expect(lab.call('gracefulFailover')).rejects.toMatchObject(remote(SERVICE_FAILED, 'No other node'));
    await lab.create(LOCK, null);
    await expect(lab.call('gracefulFailover')).rejects.toMatchObject(remote('java.io.IOException', 'Invalid data'));
    await lab.pass(100);
    expect([...lab.world.machine('m1').stack.streams].filter(({ remote }) => remote.port === 2181)).toEqual([]);
    lab.zooKeeper.kill();
    await expect(lab.call('gracefulFailover')).rejects.toThrow('ConnectionLoss');
  });

  test("leaves the active's own session open", async () => {
    const lab = await LoneZkfc.active();
    await lab.call('gracefulFailover');
    expect(await lab.exists(LOCK)).toBe(true);
  });
});
