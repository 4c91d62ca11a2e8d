/** A disk that gives out between the two renames of a replica, and is well again later. */
import { expect, test } from 'vitest';
import { Replica, ReplicaState } from '../../../src/datanode/store/replica.js';
import { ReplicaFiles } from '../../../src/datanode/store/replica-files.js';
import type { Volume } from '../../../src/datanode/store/volume.js';
import type { Disk } from '../../../src/host/host.js';
import { DataNodeWorld, POOL } from '../simulated.js';

// A rename that is done may still fail: in the sync behind it.
test.each([
  ['first', 'before'],
  ['first', 'after'],
  ['second', 'before'],
  ['second', 'after'],
])('the %s rename fails %s it is done: both files are still found, and moved later', async (which, when) => {
  const seen = await new DataNodeWorld(0).on('client', async (host) => {
    let left = which === 'first' ? 1 : 2;
    const rename: Disk['rename'] = async (from, to) => {
      left--;
      if (left !== 0 || when === 'after') await host.disk.rename(from, to);
      if (left === 0) throw new Error('the disk');
    };
    const files = new ReplicaFiles({ ...host, disk: { ...host.disk, rename } });
    const block = { poolId: POOL, blockId: 1n, generationStamp: 1001n };
    const replica = new Replica({ path: '/data' } as Volume, block, ReplicaState.RBW, 4);
    await host.disk.writeFile(replica.dataPath, Buffer.from('data'));
    await host.disk.writeFile(replica.metaPath, Buffer.from('sums'));
    const read = async (): Promise<string> =>
      `${await host.disk.readFile(replica.dataPath)} ${await host.disk.readFile(replica.metaPath)}`;
    const failure = await files.move(replica, ReplicaState.FINALIZED).catch((error: Error) => error.message);
    const meanwhile = await read();
    await files.move(replica, ReplicaState.FINALIZED, 1002n);
    const names = await host.disk.list(replica.folder(ReplicaState.FINALIZED));
    return [failure, meanwhile, await read(), names];
  });
  expect(seen).toEqual(['the disk', 'data sums', 'data sums', ['blk_1', 'blk_1_1002.meta']]);
});
