import { expect, test } from 'vitest';
import { inSimulatedCluster } from '../arena/sim-session.js';

test('a ZKFC that cannot connect to its NameNode reports the connect timeout, not that of the promotion', () =>
  inSimulatedCluster(async (session) => {
    const { arena, events } = session;
    await session.pass(15_000);
    const [from, to] = [await arena.parties(['standby-zkfc']), await arena.parties(['standby'])];
    await arena.inflict({ type: 'cut', from, to });
    await session.kill('active');
    await session.pass(5000);
    expect(events.findLast(({ timer }) => timer === 'activation')).toMatchObject({
      type: 'TimerStarted',
      key: 'ipc.client.connect.timeout',
    });
  }));
