/** The held states as Apache's RPC and WebHDFS clients report them. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { openLab } from '../../src/cluster/lab.js';
import { waitForWritable } from '../../src/cluster/writable.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { stopAll } from './apache.js';
import { TestLab } from './lab.js';

const lab = new TestLab();
beforeAll(() => lab.up('configs/fast'));
afterAll(async () => {
  await stopAll();
  await lab.end();
});

const ONE_ATTEMPT = ['-Dipc.client.connect.max.retries=0', '-Ddfs.http.client.retry.policy.enabled=false'];
/** With the default, the WebHDFS client can run out of attempts before the failover is complete. */
const MANY_ATTEMPTS = '-Ddfs.http.client.retry.max.attempts=1000000';
const SHORT_TIMEOUT = ['-Dipc.client.rpc-timeout.ms=1000', '-Ddfs.webhdfs.socket.read-timeout=1s'];

async function dfs(...args: string[]) {
  const { code, stderr } = await lab.tool('org.apache.hadoop.fs.FsShell', ...args);
  return { code, stderr };
}

/** Holds a state while `check` runs. `check` gets the URI of the NameNode that was active. */
async function whileHeld(scheme: string, state: string, check: (uri: string) => Promise<void>) {
  const active = await waitForWritable(openLab({ dir: lab.dir, name: undefined }), 60_000);
  const { address, port, httpPort } = rolesOf(await lab.status()).find(({ id }) => id === active);
  await lab.well('hold', state);
  try {
    await check(`${scheme}://${address}:${scheme === 'hdfs' ? port : httpPort}`);
  } finally {
    await lab.well('heal');
  }
}

describe.each([
  ['hdfs', 'Connection refused'],
  ['webhdfs', 'Namenode is in startup mode'],
])('%s://', (scheme, inStartup) => {
  test.each([
    ['no-active', 'Operation category READ is not supported in state standby'],
    ['startup', inStartup],
    ['safe-mode', 'Cannot create directory /a. Name node is in safe mode.'],
  ])('%s', (state, message) =>
    whileHeld(scheme, state, async (uri) => {
      const result = await dfs(...ONE_ATTEMPT, '-mkdir', `${uri}/a`);
      expect(result).toEqual({ code: 1, stderr: expect.stringContaining(message) });
    }),
  );

  test('unresponsive', () =>
    whileHeld(scheme, 'unresponsive', async (uri) => {
      // FsShell reports SocketTimeoutException, like every InterruptedIOException, in this way.
      const result = await dfs(...ONE_ATTEMPT, ...SHORT_TIMEOUT, '-mkdir', `${uri}/a`);
      expect(result).toEqual({ code: 130, stderr: 'mkdir: Interrupted\n' });
    }));
});

test.each([
  ['hdfs', { code: 0, stderr: '' }],
  // The repeated rename returns false.
  ['webhdfs', { code: 1, stderr: expect.stringContaining('Input/output error') }],
])('lost-reply: a rename over %s:// is applied once and retried on the other NameNode', async (scheme, result) => {
  const { nameservice } = await lab.status();
  const path = (name: string) => `${scheme}://${nameservice}/${scheme}-${name}`;
  await lab.dfs('-mkdir', path('old'));
  await whileHeld(scheme, 'lost-reply', async () => {
    const before = await lab.active();
    expect(await dfs(MANY_ATTEMPTS, '-mv', path('old'), path('new'))).toEqual(result);
    expect(await lab.active()).not.toBe(before);
    await lab.dfs('-test', '-d', path('new'));
  });
});
