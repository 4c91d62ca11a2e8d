/** The relay charges a JVM's connect one round trip, as halab's own roles pay. The tests act as the agent. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { afterAll, expect, test } from 'vitest';
import { AccountGuard } from '../../../src/host/live/account-guard.js';
import { LiveFaults } from '../../../src/host/live/faults.js';
import { createLiveHost } from '../../../src/host/live/index.js';
import { startJvmRelay } from '../../../src/host/live/jvm-relay.js';
import { nextNetwork } from '../../network.js';
import { Breaking } from './breaking.js';

const network = nextNetwork();
const lab = new Breaking();
const { eventsFile, faults: source } = lab.follow('nn2', 'm2');
const { log, emit, random } = createLiveHost({ id: 'nn2', eventsFile });
const applied = (version: number): void => emit({ type: 'FaultsApplied', version });
const faults = new LiveFaults({ ...source, role: 'nn2', isJvm: true, log, random, env: {}, applied });
const role = { address: `${network}.2`, ports: [], faults, isPoweredOff: () => false };
const guard = new AccountGuard({ allowsOthers: () => false, warn: () => {} });
const relay = await startJvmRelay({
  role: () => role,
  isLabAddress: () => true,
  guard,
  newScreen: () => () => undefined,
});

const target = createServer((socket) => socket.destroy()).listen(0, `${network}.1`);
await once(target, 'listening');
const { address, port } = target.address() as AddressInfo;
lab.place('jn1', 'm1', address, port);

afterAll(() => {
  relay.close();
  target.close();
});

async function firstAnswer(verb: 'connect' | 'join', delayMs: number): Promise<{ answer: string; tookMs: number }> {
  await lab.inForce({ type: 'delay', from: ['nn2'], to: ['jn1'], delayMs });
  const startedMs = performance.now();
  const request = connect((relay.address() as AddressInfo).port, '127.0.0.1');
  request.write(`${verb} ${address} ${port} nn2\n`);
  const [answer] = await once(request, 'data');
  request.destroy();
  return { answer: String(answer), tookMs: performance.now() - startedMs };
}

test('a connect over a slow link opens after its round trip, without waiting for a retransmitted SYN', async () => {
  const { answer, tookMs } = await firstAnswer('connect', 300);
  expect(answer).toMatch(/^open \d+\n/);
  expect(tookMs).toBeGreaterThan(590);
});

test('a connect that has waited does not pay for a second handshake', async () => {
  expect((await firstAnswer('join', 3_600_000)).answer).toMatch(/^open \d+\n/);
});

test('where hosts share an address, it screens the clients of every port that may speak HTTP', async () => {
  const shared = { ...role, address: '127.0.0.1', ports: [8020, 9870], httpPort: 9870 };
  const open = new AccountGuard({ allowsOthers: () => true, warn: () => {} });
  const newScreen = () => () => undefined;
  const server = await startJvmRelay({ role: () => shared, isLabAddress: () => true, guard: open, newScreen });
  const request = connect((server.address() as AddressInfo).port, '127.0.0.1');
  const answers = [];
  for (const own of [8020, 9870, 8080]) {
    request.write(`peer 127.0.0.1 1 on=${own} nn2\n`);
    answers.push(String(await once(request, 'data')));
  }
  request.destroy();
  server.close();
  expect(answers).toEqual(['direct\n', 'screen\n', 'screen\n']);
});
