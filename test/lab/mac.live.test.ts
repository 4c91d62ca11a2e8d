/**
 * A lab on macOS, or in its emulation: names and ports lead to the lab's roles, and never to the programs that listen
 * on the same ports of 127.0.0.1. On macOS itself, no such programs are started, because the ports may be the user's.
 */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { root, run } from '../cluster/lab-fixture.js';

const SCRIPT = join(root, 'test/lab/mac.sh');

test('tools and scripts in the lab shell reach the hosts that they name', async () => {
  const { code, out, err } = await (process.platform === 'linux'
    ? run(join(root, '.ci/as-mac'), ['bash', SCRIPT])
    : run('bash', [SCRIPT]));
  expect(code, `${out}${err}`).toBe(0);
  expect(
    Object.fromEntries(
      out
        .trim()
        .split('\n')
        .map((line) => line.split(': ')),
    ),
  ).toEqual({
    'platform': 'darwin',
    'hdfs by name': '/dir',
    'hdfs, other port': 'refused',
    'zkCli by name': '[hadoop-ha, zookeeper]',
    'curl by name': 'I am Active!',
    'curl, localhost': 'imok',
    'curl, other port': 'exit 7',
    'nc by name': 'imok',
    'nc, port of another host': 'exit 1',
    'namenodes': 'm1 m2',
    'directories of m2': 'namenode',
    'fuser finds nn1': 'yes',
    'copied journal': 'started',
    'active after the kill': 'm2',
    'other programs reached': 'none',
  });
});
