/** A ZKFC's health checks and thread dumps, and the waits that it reports for them. */
import { describe, expect, test } from 'vitest';
import { HaServices } from '../../../src/zkfc/ha-service.js';
import { createHttpServer } from '../../../src/wire/http/server.js';
import { messagesIn } from '../effect-text.js';
import { LOCK, LoneZkfc, NO_REPLY, failWith } from './lone-zkfc.js';

const UNHEALTHY = failWith('org.apache.hadoop.ha.HealthCheckFailedException');
const RPC_TIMEOUT = 'ha.health-monitor.rpc-timeout.ms';
const LIFELINE = 'dfs.namenode.lifeline.rpc-address.ns.nn1';
const HTTP_TIMEOUT = 'dfs.ha.zkfc.nn.http.timeout.ms';

const states = (lab: LoneZkfc) => lab.eventsOf('HealthChanged').map(({ to }) => to.replace('SERVICE_', ''));

describe('health checks', () => {
  test('go to the lifeline address, and transitions to the service address', async () => {
    const lab = await LoneZkfc.formatted({ [LIFELINE]: 'm1:8050' });
    lab.serve('lifeline', 'm1', 8050);
    lab.replies['nn1 monitorHealth'] = UNHEALTHY;
    await lab.start();
    expect(lab.calls).toEqual(['nn1 transitionToActive REQUEST_BY_ZKFC']);
    expect(lab.log[0]).toContain('NameNode at m1/127.0.1.1:8050');
  });

  test.each([
    ['HEALTHY', undefined],
    ['UNHEALTHY', UNHEALTHY],
  ])('report the first timeout of a NameNode that was %s, but not the later ones', async (state, reply) => {
    const lab = await LoneZkfc.formatted({ [RPC_TIMEOUT]: '500' });
    lab.replies['nn1 monitorHealth'] = reply;
    await lab.start();
    lab.replies['nn1 monitorHealth'] = NO_REPLY;
    await lab.pass(4000);
    expect(states(lab)).toEqual([state, 'NOT_RESPONDING']);
    expect(lab.waits('health-check')).toEqual([`nn1 ${RPC_TIMEOUT} 500`, 'expired']);
    expect(lab.log.flatMap(messagesIn)).toContain('health-failed');
  });

  test('notice a killed NameNode without waiting for the next check or a connection retry', async () => {
    const lab = await LoneZkfc.active();
    lab.servers.nn1.kill();
    await lab.pass(50);
    expect(await lab.exists(LOCK)).toBe(false);
  });

  test('use a new connection after a timeout', async () => {
    const lab = await LoneZkfc.formatted({ [RPC_TIMEOUT]: '500', [LIFELINE]: 'm3:8050' });
    lab.serve('lifeline', 'm3', 8050);
    await lab.start();
    await lab.pass(1000);
    lab.world.inflict({ type: 'halfOpen', from: ['zkfc1'], to: ['lifeline'] });
    await lab.pass(2500);
    expect(states(lab)).toEqual(['HEALTHY', 'NOT_RESPONDING', 'HEALTHY']);
  });

  test('log a host name that does not resolve as a failure to connect', async () => {
    const lab = await LoneZkfc.active({ [LIFELINE]: 'nowhere:8050' });
    expect(lab.log).toContainEqual(
      expect.stringMatching(/^warn Could not connect to local service at NameNode at nowhere\/<unresolved>:8050/),
    );
  });
});

describe('the thread dump of an unhealthy NameNode', () => {
  async function failing(timeoutMs: number, prepare) {
    const lab = await LoneZkfc.active({ [HTTP_TIMEOUT]: `${timeoutMs}` });
    const server = lab.world.machine('m1').enter('http');
    await lab.settle(
      createHttpServer(server.host, { host: 'm1', port: 9870 }, ({ path }) => ({ status: 200, body: path })),
    );
    prepare(server.instance, lab.world);
    lab.replies['nn1 monitorHealth'] = UNHEALTHY;
    await lab.pass(1000);
    return lab;
  }
  const dumpLines = (lab: LoneZkfc) => lab.log.filter((line) => line.includes('NN thread dump'));

  test('is logged, and its brief wait is not reported', async () => {
    const lab = await failing(500, () => {});
    expect(dumpLines(lab)).toEqual(['info -- Local NN thread dump -- \n/stacks\n -- Local NN thread dump -- ']);
    expect(lab.waits('thread-dump')).toEqual([]);
  });

  test('is not requested if its timeout is 0', async () => {
    expect(dumpLines(await failing(0, () => {}))).toEqual([]);
  });

  test('does not count as expired if the connection is refused', async () => {
    const lab = await failing(500, (server) => server.kill());
    expect(dumpLines(lab).flatMap(messagesIn)).toEqual(['thread-dump-failed']);
    expect(lab.waits('thread-dump')).toEqual([]);
  });

  test.each([
    ['frozen', (server) => server.pause()],
    ['unreachable', (_, world) => world.inflict({ type: 'cut', from: ['zkfc1'], to: ['http'] })],
  ])('delays the release of the lock by its timeout if the server is %s', async (_, prepare) => {
    const lab = await failing(500, prepare);
    expect(await lab.exists(LOCK)).toBe(true);
    await lab.pass(500);
    expect(await lab.exists(LOCK)).toBe(false);
    expect(lab.waits('thread-dump')).toEqual([`nn1 ${HTTP_TIMEOUT} 500`, 'expired']);
  });
});

test('a status without its optional fields means that the NameNode is not ready', async () => {
  const lab = await LoneZkfc.formatted();
  const services = new HaServices(lab.client, lab.config.rpc);
  const [{ address }, limits] = [lab.config.local, { timeoutMs: 1000, connectRetries: 0 }];
  await lab.settle(services.transitionToObserver(address, 'REQUEST_BY_USER', limits));
  expect(await lab.settle(services.getServiceStatus(address, limits))).toEqual({
    state: 'OBSERVER',
    readyToBecomeActive: false,
    notReadyReason: '',
  });
});
