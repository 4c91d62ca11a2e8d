/** What becomes of a finished replica whose files somebody has spoilt, in the simulator. */
import { beforeAll, describe, expect, test } from 'vitest';
import { encodeOp } from '../../src/wire/data-transfer/op.js';
import { takeDelimited } from '../../src/wire/data-transfer/delimited.js';
import { dataName, finalizedFolder, metaName } from '../../src/datanode/store/names.js';
import type { Host } from '../../src/host/host.js';
import {
  BlockCommandProto_Action as Action,
  DatanodeCommandProto_Type as Command,
} from '../../src/wire/hadoop/gen/datanode-protocol.js';
import { BlockOpResponseProto, Status } from '../../src/wire/hadoop/gen/data-transfer.js';
import { StorageTypeProto } from '../../src/wire/hadoop/gen/hdfs.js';
import { bytes, DataNodeWorld, POOL } from './simulated.js';

const DATA = bytes(1000);
const block = (blockId: bigint) => ({ poolId: POOL, blockId, generationStamp: 1001n, numBytes: 1000n });

async function shorten({ disk }: Host, path: string, length: number): Promise<void> {
  const file = await disk.openAppend(path);
  await file.truncate(length);
  await file.close();
}

const DAMAGES: readonly (readonly [string, (host: Host, data: string, meta: string) => Promise<unknown>])[] = [
  ['whose data is gone', ({ disk }, data) => disk.remove(data)],
  ['whose data was cut', (host, data) => shorten(host, data, 999)],
  ['whose data is another', ({ disk }, data) => disk.writeFile(data, Buffer.alloc(1000))],
  ['whose checksums are gone', ({ disk }, _, meta) => disk.remove(meta)],
  ['whose checksums were cut', (host, _, meta) => shorten(host, meta, 2)],
  ['that lacks a checksum', (host, _, meta) => shorten(host, meta, 11)],
];

let lab: DataNodeWorld;

beforeAll(async () => {
  lab = await new DataNodeWorld(2, {
    'dfs.datanode.data.dir': '/data,[ARCHIVE]/archive',
    'dfs.datanode.failed.volumes.tolerated': '0',
  }).ready(2);
  lab.nn1.isActive = true;
});

/** On dn1, and spoilt there. */
async function spoilt(blockId: bigint, [, damage]: (typeof DAMAGES)[number]): Promise<void> {
  const pipeline = await lab.during(lab.open(['dn1'], block(blockId)));
  await lab.during(pipeline.write(0, DATA));
  await lab.during(pipeline.close(1000));
  const folder = `/data/current/${POOL}/current/finalized/${finalizedFolder(blockId)}`;
  await lab.on('dn1', (host) =>
    damage(host, `${folder}/${dataName(blockId)}`, `${folder}/${metaName(blockId, 1001n)}`),
  );
}

describe.each(DAMAGES.map((damage, i) => [damage[0], damage, BigInt(i + 1)] as const))(
  'a block %s',
  (_, damage, id) => {
    test('is told to be bad when it is to be copied', async () => {
      await spoilt(id, damage);
      lab.nn1.bad.length = 0;
      const blkCmd = {
        action: Action.TRANSFER,
        blockPoolId: POOL,
        blocks: [{ blockId: id, genStamp: 1001n, numBytes: 1000n }],
        targets: [{ datanodes: [lab.info('dn2')] }],
        targetStorageUuids: [{ storageUuids: [''] }],
        targetStorageTypes: [{ storageTypes: [StorageTypeProto.DISK] }],
      };
      lab.nn1.commands.set('dn1', [{ cmdType: Command.BlockCommand, blkCmd }]);
      await lab.until('told', () => lab.nn1.bad.length > 0);
      expect(lab.nn1.bad).toEqual(['dn1']);
    });

    test('is not moved to another disk, where it would get checksums that fit, and leaves nothing there', async () => {
      await spoilt(id + 50n, damage);
      const channel = await lab.during(lab.connect('dn1'));
      const to = { source: lab.info('dn1'), delHint: '', storageType: StorageTypeProto.ARCHIVE };
      channel.write(encodeOp('replaceBlock', { header: { block: block(id + 50n) }, ...to }));
      const answer = await lab.during(channel.next((queue) => takeDelimited(queue, BlockOpResponseProto), 30_000));
      expect(answer.status).toBe(Status.ERROR);
      expect(await lab.on('dn1', ({ disk }) => disk.list(`/archive/current/${POOL}/tmp`))).toEqual([]);
    });
  },
);

test('a block whose checksums are cut off is told to be bad when a balancer fetches it', async () => {
  await spoilt(98n, DAMAGES[4]!);
  lab.nn1.bad.length = 0;
  const channel = await lab.during(lab.connect('dn1'));
  channel.write(encodeOp('copyBlock', { header: { block: block(98n) } }));
  await lab.until('told', () => lab.nn1.bad.length > 0);
  expect(lab.nn1.bad).toEqual(['dn1']);
});

test('a block without checksums can be read all the same', async () => {
  await spoilt(99n, DAMAGES[3]!);
  expect(DATA.equals((await lab.during(lab.read('dn1', block(99n), 0, 1000))) as Buffer)).toBe(true);
});
