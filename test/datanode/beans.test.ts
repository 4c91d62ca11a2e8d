/** What a DataNode's /jmx says of its work, by the names that exporters and dashboards ask for. */
import { expect, test } from 'vitest';
import { bytes, DataNodeWorld, POOL } from './simulated.js';

test('who wrote and read how much, what the next node took, and what NameNodes are yet to be told', async () => {
  const lab = await new DataNodeWorld(2, { 'dfs.heartbeat.interval': '60' }).ready(2);
  const activity = async (name: string): Promise<Record<string, number>> => {
    const { beans } = JSON.parse(await lab.page(name, '/jmx'));
    return beans.find((bean: { name: string }) => bean.name.includes('name=DataNodeActivity-'));
  };
  const block = { poolId: POOL, blockId: 1n, generationStamp: 1001n, numBytes: 1000n };
  const pipeline = await lab.during(lab.open(['dn1', 'dn2'], block));
  await lab.during(pipeline.write(0, bytes(1000)));
  expect(await activity('dn1')).toMatchObject({
    DataNodePacketResponderCount: 1,
    WritesFromRemoteClient: 0,
    // That somebody writes it goes with the next heartbeat, to each NameNode.
    BlocksInPendingIBR: 2,
    BlocksReceivingInPendingIBR: 2,
  });
  await lab.during(pipeline.close(1000));
  await lab.during(lab.read('dn1', block, 0, 1000));
  await lab.pass(1000);
  const first = await activity('dn1');
  expect(first).toMatchObject({
    DataNodePacketResponderCount: 0,
    WritesFromRemoteClient: 1,
    WritesFromLocalClient: 0,
    RemoteBytesWritten: 1000,
    ReadsFromRemoteClient: 1,
    RemoteBytesRead: 1000,
    PacketAckRoundTripTimeNanosNumOps: 2,
    ReadTransferRateNumOps: 1,
    BlocksInPendingIBR: 0,
  });
  expect(first['PacketAckRoundTripTimeNanosAvgTime']).toBeGreaterThan(100_000);
  // The last one has nobody behind it.
  expect(await activity('dn2')).toMatchObject({ PacketAckRoundTripTimeNanosNumOps: 0, RemoteBytesWritten: 1000 });
});

test('each volume has a bean of its own, as exporters that show disks one by one expect', async () => {
  const lab = await new DataNodeWorld(1).ready(1);
  const { beans } = JSON.parse(await lab.page('dn1', '/jmx?qry=Hadoop:service=DataNode,name=DataNodeVolume-*'));
  const info = JSON.parse(await lab.page('dn1', '/jmx?get=Hadoop:service=DataNode,name=DataNodeInfo::VolumeInfo'));
  const paths = Object.keys(JSON.parse(info.beans[0].VolumeInfo));
  expect(paths).not.toHaveLength(0);
  expect(beans).toEqual(
    paths.map((path) =>
      expect.objectContaining({
        name: `Hadoop:service=DataNode,name=DataNodeVolume-${path}`,
        TotalFileIoErrors: 0,
        FileIoErrorRateNumOps: 0,
        DataFileIoRateAvgTime: 0,
      }),
    ),
  );
});

test("a write weighs two in the load that a NameNode is told, as at a DataNode of Apache's beside it", async () => {
  const lab = await new DataNodeWorld(1).ready(1);
  const load = (): number | undefined => lab.nn1.heartbeats.get('dn1')?.xceiverCount;
  const block = { poolId: POOL, blockId: 1n, generationStamp: 1001n, numBytes: 1000n };
  const pipeline = await lab.during(lab.open(['dn1'], block));
  await lab.during(pipeline.write(0, bytes(1000)));
  await lab.pass(4000);
  expect(load()).toBe(2);
  await lab.during(pipeline.close(1000));
  await lab.pass(4000);
  expect(load()).toBe(0);
});
