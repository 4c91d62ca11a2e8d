/** Which timeout an HA call reports while it connects, pauses between attempts, and waits for its reply. */
import { expect, test, vi } from 'vitest';
import { LabError } from '../../src/base/errors.js';
import { TimerReport } from '../../src/base/timer-report.js';
import { CallTimers } from '../../src/zkfc/call-timers.js';

const NN2 = { host: 'm2', port: 9000 };
const REPLY = 'reply 5000';
const CONNECT = 'ipc.client.connect.timeout 20000';
const PAUSE = 'ipc.client.connect.retry.interval 1000';

test('the network that reports the timers resolves names as the real one does', async () => {
  const { net } = new CallTimers({ resolve: async (name) => ({ m2: '127.0.0.2' })[name] }, {});
  expect(await net.resolve('m2')).toBe('127.0.0.2');
});

/** Starts a call to nn2. The test plays the RPC client and the network. */
function calling(attempts?: number) {
  const lines: string[] = [];
  const emit = ({ type, key, timeoutMs, attempt, attempts: of, expired }) => {
    if (type === 'TimerStarted') lines.push(`${key} ${timeoutMs}${attempt === undefined ? '' : ` ${attempt}/${of}`}`);
    else if (expired) lines.push('expired');
  };
  const net = { connect: (_endpoint, _options, handler) => handler };
  const timers = new CallTimers(net, { connectTimeoutMs: 20_000, connectRetryIntervalMs: 1000 });
  let fail = null;
  const outcome = timers.report(
    new TimerReport({ clock: { nowMs: () => 0 }, emit }, 'graceful-fence'),
    NN2,
    { target: 'nn2', key: 'reply', timeoutMs: 5000, attempts },
    () => new Promise((_, reject) => (fail = reject)),
  );
  const connect = (endpoint = NN2, handler = { onClose() {} }) => timers.net.connect(endpoint, {}, handler);
  return {
    lines,
    connect,
    failToConnect: (code) => connect().onClose(new LabError(code, 'failed')),
    async end(code) {
      fail(new LabError(code, 'failed'));
      await expect(outcome).rejects.toMatchObject({ code });
    },
  };
}

test.each([
  ['RPC_TIMEOUT', ['expired']],
  ['CONNECTION_RESET', []],
])('a call waits for its reply once it has connected, and then fails with %s', async (code, ending) => {
  const { lines, connect, end } = calling();
  const handler = { onOpen: vi.fn(), onClose: vi.fn() };
  const stream = connect(NN2, handler);
  stream.onOpen();
  stream.onClose(undefined);
  await end(code);
  expect(lines).toEqual([REPLY, CONNECT, REPLY, ...ending]);
  expect([handler.onOpen.mock.calls, handler.onClose.mock.calls]).toEqual([[[]], [[undefined]]]);
});

test('a refusal is followed by a pause, and the pause after the last attempt has no number', () => {
  const { lines, failToConnect } = calling(2);
  failToConnect('CONNECT_REFUSED');
  failToConnect('CONNECT_REFUSED');
  expect(lines).toEqual([REPLY, `${CONNECT} 1/2`, `${PAUSE} 2/2`, 'expired', `${CONNECT} 2/2`, PAUSE]);
});

test('a connect timeout is not followed by a pause, and is counted apart from refusals', () => {
  const { lines, failToConnect, connect } = calling(3);
  failToConnect('CONNECT_TIMEOUT');
  failToConnect('CONNECT_REFUSED');
  connect().onOpen();
  expect(lines.slice(1)).toEqual([
    ...[`${CONNECT} 1/3`, 'expired'],
    ...[`${CONNECT} 2/3`, `${PAUSE} 2/3`, 'expired'],
    ...[`${CONNECT} 2/3`, REPLY],
  ]);
});

test('connections to other servers, and those after the end of the call, are not reported', async () => {
  const { lines, connect, end } = calling();
  connect({ ...NN2, port: 8019 });
  connect({ ...NN2, host: 'm3' });
  await end('REMOTE');
  connect();
  expect(lines).toEqual([REPLY]);
});
