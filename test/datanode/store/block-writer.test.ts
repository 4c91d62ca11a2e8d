/** One writer of a replica after the other, as when a pipeline breaks and goes on. */
import { expect, test } from 'vitest';
import { BlockWriter, truncateReplica } from '../../../src/datanode/store/block-writer.js';
import { Replica, ReplicaState } from '../../../src/datanode/store/replica.js';
import type { Volume } from '../../../src/datanode/store/volume.js';
import { sleep, type Disk, type Host } from '../../../src/host/host.js';
import { ChunkChecksum } from '../../../src/wire/data-transfer/checksum.js';
import { ChecksumTypeProto } from '../../../src/wire/hadoop/gen/hdfs.js';
import { bytes, DataNodeWorld, POOL } from '../simulated.js';

const DATA = bytes(832);

/** With 704 bytes handed to it. */
async function begun(host: Host): Promise<{ replica: Replica; writer: BlockWriter }> {
  const block = { poolId: POOL, blockId: 1n, generationStamp: 1001n };
  const replica = new Replica({ path: '/data' } as Volume, block, ReplicaState.RBW, 0);
  const writer = await BlockWriter.create(host, replica, new ChunkChecksum(ChecksumTypeProto.CHECKSUM_CRC32C, 512));
  await writer.write(0, DATA.subarray(0, 704), undefined);
  return { replica, writer };
}

test('what is cut off is written again, however late the sync of the first writer ends', async () => {
  const kept = await new DataNodeWorld(0).on('client', async (host) => {
    const rename: Disk['rename'] = (from, to) => sleep(host.clock, 1000).then(() => host.disk.rename(from, to));
    const { replica, writer } = await begun({ ...host, disk: { ...host.disk, rename } });
    const synced = writer.sync();
    await writer.settle();
    await writer.close();
    await truncateReplica(host, replica, 640);
    await synced;
    const next = await BlockWriter.reopen(host, replica);
    await next.write(640, DATA.subarray(640), undefined);
    await next.close();
    return host.disk.readFile(replica.dataPath);
  });
  expect(kept).toEqual(DATA);
});

test.each([
  ['dataPath', -512],
  ['dataPath', 1],
  ['metaPath', 4],
] as const)('nobody goes on with a replica whose %s is off by %i bytes', async (file, off) => {
  const refusal = await new DataNodeWorld(0).on('client', async (host) => {
    const { replica, writer } = await begun(host);
    await writer.settle();
    await writer.close();
    const before = (await host.disk.readFile(replica[file]))!;
    await host.disk.writeFile(replica[file], Buffer.concat([before], before.length + off));
    return BlockWriter.reopen(host, replica).catch((error: unknown) => error);
  });
  expect(refusal).toMatchObject({ code: 'CORRUPT', message: expect.stringContaining('should have 704 and 15') });
});
