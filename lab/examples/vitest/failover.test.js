// Run with: npm install && npm test
import { userInfo } from 'node:os';
import { startLab } from 'halab';
import { expect, onTestFinished, test } from 'vitest';

/** The client under test: it sends a WebHDFS request to each NameNode in turn until one accepts it. */
async function webhdfs({ nameNodes }, method, path, op) {
  for (const nameNode of nameNodes) {
    const url = `${nameNode.webhdfs}/webhdfs/v1${path}?op=${op}&user.name=${userInfo().username}`;
    const response = await fetch(url, { method }).catch(() => undefined);
    if (response?.ok) return response.json();
  }
  throw new Error(`No NameNode accepted ${op} ${path}`);
}

test('a directory survives a failover', { timeout: 120_000 }, async () => {
  const lab = await startLab({ profile: 'fast' });
  onTestFinished(() => lab.stop());
  const before = await lab.waitForActive();
  await webhdfs(lab.endpoints, 'PUT', '/before', 'MKDIRS');

  await lab.kill('active');

  expect(await lab.waitForActive()).not.toBe(before);
  const { FileStatus } = await webhdfs(lab.endpoints, 'GET', '/before', 'GETFILESTATUS');
  expect(FileStatus.type).toBe('DIRECTORY');
});
