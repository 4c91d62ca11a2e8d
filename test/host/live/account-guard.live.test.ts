/** Which accounts a listener admits, by each of the kernel's tables. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { AccountGuard } from '../../../src/host/live/account-guard.js';
import { netlinkTable, procTable } from '../../../src/host/live/socket-table.js';
import { nextNetwork } from '../../network.js';
import { answerTo, canSwitchUser, OTHER_UID, sendAndClose } from '../../other-user.js';

const network = nextNetwork();
const hasIpv6 = networkInterfaces().lo?.some(({ address }) => address === '::1');
const broken = () => {
  throw new Error('no sock_diag');
};

async function serve(host, options) {
  const warnings = [];
  const guard = new AccountGuard({ allowsOthers: () => false, warn: (text) => warnings.push(text), ...options });
  const server = createServer((socket) => {
    const isAdmitted = guard.admitsSocket(socket.on('error', () => {}));
    server.emit('decided', isAdmitted);
    if (isAdmitted) socket.end('hello');
    else socket.resetAndDestroy();
  }).listen(0, host);
  await once(server, 'listening');
  onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  guard.watch({ host, port });
  return { server, guard, port, warnings };
}

describe.runIf(canSwitchUser).each([
  ['sock_diag', [netlinkTable]],
  ['/proc', [broken, () => procTable]],
])('%s', (_name, tables) => {
  test.each([
    ['IPv4', `${network}.1`, `${network}.1`, undefined],
    ["a client that poses as another of the lab's hosts", `${network}.1`, `${network}.1`, `${network}.2`],
    ['an IPv6 client socket, as Java has', `${network}.1`, `::ffff:${network}.1`, undefined],
    ['an IPv6 server socket', `::ffff:${network}.1`, `${network}.1`, undefined],
    ...(hasIpv6 ? [['IPv6', '::1', '::1', undefined]] : []),
  ])('%s: the owner and root are admitted, and no other account', async (_case, listener, host, from) => {
    const owner = vi.spyOn(process, 'geteuid').mockReturnValue(1234);
    onTestFinished(() => owner.mockRestore());
    const { port, warnings } = await serve(listener, { tables });
    const answers = [0, 1234, OTHER_UID, OTHER_UID].map((uid) => answerTo({ host, port, from, uid }));
    expect(await Promise.all(answers)).toEqual(['hello', 'hello', '', '']);
    expect(warnings).toEqual([expect.stringContaining(`Refused a connection from uid ${OTHER_UID}`)]);
  });

  test('a client that has closed is not taken for root', async () => {
    const { server, port } = await serve('127.0.0.1', { tables });
    sendAndClose({ host: '127.0.0.1', port, text: 'delete' });
    expect(await once(server, 'decided')).toEqual([false]);
  });

  test('a client that has only ended its output is admitted', async () => {
    const { server, port } = await serve('127.0.0.1', { tables });
    connect(port, '127.0.0.1').end('ruok').resume();
    expect(await once(server, 'decided')).toEqual([true]);
  });

  test("a peer without a socket is not taken for root's listener on its port", async () => {
    const { guard, port } = await serve('127.0.0.1', { tables });
    expect(guard.admits({ host: '127.0.0.1', port }, { host: `${network}.1`, port: 2181 })).toBe(false);
  });
});

test.runIf(process.platform === 'linux')('a kernel without either table admits all, with a warning', async () => {
  const { guard, warnings } = await serve('127.0.0.1', { tables: [broken, () => () => undefined] });
  expect(guard.admits({ host: '127.0.0.1', port: 1 }, { host: '127.0.0.1', port: 2 })).toBe(true);
  expect(warnings).toEqual([expect.stringContaining('other users of the machine can connect')]);
});
