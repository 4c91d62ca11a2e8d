/** How a ZKFC fences the old active and changes its NameNode's state, and which waits it reports. */
import { describe, expect, test } from 'vitest';
import { encodeActiveNodeInfo } from '../../../src/zkfc/breadcrumb.js';
import { BREADCRUMB, LOCK, LoneZkfc, NO_REPLY, REFUSAL } from './lone-zkfc.js';

const ACTIVATION = 'nn1 transitionToActive REQUEST_BY_ZKFC';
const STEP_DOWN = 'nn2 transitionToStandby REQUEST_BY_ZKFC';

/** The lock is free, and the breadcrumb names nn2. */
async function afterNn2(settings = {}) {
  const lab = await LoneZkfc.formatted(settings);
  await lab.create(BREADCRUMB, encodeActiveNodeInfo(lab.config.others[0], 8019));
  return lab;
}

describe('fencing', () => {
  test('an old active that steps down is not fenced, and the brief wait is not reported', async () => {
    const lab = await afterNn2();
    await lab.start();
    expect(lab.calls).toEqual([STEP_DOWN, ACTIVATION]);
    expect(lab.eventsOf('FencingAttempted')).toMatchObject([
      { target: 'nn2', method: 'transitionToStandby', succeeded: true, output: '' },
    ]);
    expect([lab.commands, lab.waits('graceful-fence')]).toEqual([[], []]);
    expect(lab.eventsOf('BreadcrumbWritten')).toMatchObject([{ nameNode: 'nn1' }]);
  });

  test('an old active that refuses is fenced with its own methods', async () => {
    const lab = await afterNn2({ 'dfs.ha.fencing.methods.ns.nn2': 'shell(fence-nn2)' });
    lab.replies['nn2 transitionToStandby'] = REFUSAL;
    await lab.start();
    expect(lab.eventsOf('FencingAttempted')).toMatchObject([
      { succeeded: false, output: 'scripted' },
      { succeeded: true },
    ]);
    expect(lab.commands).toMatchObject([
      { args: ['-e', '-c', 'fence-nn2'], env: { target_address: 'm2/127.0.1.2:9000' } },
    ]);
    expect(lab.calls).toEqual([STEP_DOWN, ACTIVATION]);
  });

  test('an old active that does not reply is fenced after the graceful-fence timeout', async () => {
    const lab = await afterNn2();
    lab.replies['nn2 transitionToStandby'] = NO_REPLY;
    await lab.start();
    await lab.pass(4700);
    expect(lab.calls).toEqual([STEP_DOWN]);
    await lab.pass(300);
    expect(lab.calls).toEqual([STEP_DOWN, ACTIVATION]);
    expect(lab.waits('graceful-fence')).toEqual([
      'nn2 ha.failover-controller.graceful-fence.rpc-timeout.ms 5000',
      'expired',
    ]);
  });

  test('an unreachable old active gets one connection retry', async () => {
    const lab = await afterNn2({ 'ipc.client.connect.timeout': '500' });
    lab.world.inflict({ type: 'cut', from: ['zkfc1'], to: ['nn2'] });
    await lab.start();
    await lab.pass(1000);
    expect(lab.eventsOf('TimerStarted').filter(({ timer }) => timer === 'graceful-fence')).toMatchObject([
      { key: 'ipc.client.connect.timeout', timeoutMs: 500, attempt: 1, attempts: 2 },
      { attempt: 2, attempts: 2 },
    ]);
    expect(lab.eventsOf('FencingAttempted')[0].output).toMatch(/^unable to connect: /);
    expect(lab.calls).toEqual([ACTIVATION]);
  });

  test("the old active's name is resolved again for each fencing", async () => {
    const lab = await afterNn2();
    lab.world.inflict({ type: 'unresolved', from: ['zkfc1'], to: ['m2'] });
    await lab.start();
    await lab.pass(2000);
    expect(lab.calls).toEqual([ACTIVATION]);
    expect(lab.commands).toMatchObject([{ env: { target_address: 'm2/<unresolved>:9000' } }]);
  });

  test.each([
    ['nonesuch', 'Could not find configured fencing method nonesuch'],
    ['powershell', 'Unable to fence NameNode at m2/127.0.1.2:9000'],
  ])('there is no activation if the old active refuses and its method is %s', async (method, reason) => {
    const lab = await afterNn2({ 'dfs.ha.fencing.methods.ns.nn2': method });
    lab.replies['nn2 transitionToStandby'] = REFUSAL;
    await lab.start();
    expect(lab.eventsOf('FencingFailed')).toMatchObject([{ target: 'nn2', reason }]);
    expect(lab.calls).toEqual([STEP_DOWN]);
  });

  test.each([
    [null, 'Invalid data in ZK: '],
    [Buffer.from([0xff]), 'Invalid data in ZK: ff'],
  ])('there is no activation if the breadcrumb holds %o', async (data, reason) => {
    const lab = await LoneZkfc.formatted();
    await lab.create(BREADCRUMB, data);
    await lab.start();
    expect(lab.eventsOf('FencingFailed')).toMatchObject([{ target: 'unknown', reason }]);
    expect(lab.calls).toEqual([]);
  });
});

describe('transitions', () => {
  test('a refused activation releases the lock, and is tried again after a reported pause', async () => {
    const lab = await LoneZkfc.formatted();
    lab.replies['nn1 transitionToActive'] = REFUSAL;
    await lab.start();
    expect(lab.eventsOf('ActivationFailed')).toMatchObject([
      { reason: 'org.apache.hadoop.ha.ServiceFailedException: scripted' },
    ]);
    expect(await lab.exists(LOCK)).toBe(false);
    lab.replies['nn1 transitionToActive'] = undefined;
    await lab.pass(1000);
    expect(lab.waits('rejoin-election')).toEqual(['nn1 pause 1000', 'expired']);
    expect(lab.calls).toEqual([ACTIVATION, ACTIVATION]);
  });

  test('an activation without a reply fails after its timeout', async () => {
    const key = 'ha.failover-controller.new-active.rpc-timeout.ms';
    const lab = await LoneZkfc.formatted({ [key]: '700' });
    lab.replies['nn1 transitionToActive'] = NO_REPLY;
    await lab.start();
    await lab.pass(700);
    expect(lab.waits('activation').slice(-2)).toEqual([`nn1 ${key} 700`, 'expired']);
    expect(lab.eventsOf('ActivationFailed')).toHaveLength(1);
  });

  test('the loser of the election makes its NameNode standby, and takes over when the lock is free', async () => {
    const lab = await LoneZkfc.standby();
    await lab.settle(lab.session.close());
    await lab.pass(100);
    expect(lab.calls).toEqual(['nn1 transitionToStandby REQUEST_BY_ZKFC', ACTIVATION]);
  });

  test('a NameNode that keeps reporting another state than the requested one loses the lock', async () => {
    const lab = await LoneZkfc.formatted();
    lab.replies['nn1 transitionToActive'] = (call) => call.reply({});
    await lab.start();
    await lab.pass(2000);
    expect([await lab.exists(LOCK), await lab.exists(BREADCRUMB)]).toEqual([false, true]);
  });
});
