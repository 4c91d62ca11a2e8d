/** level-log.txt: keys and values of the LevelDB that this lab's first release left, killed twice. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { quorumPeerConfig } from '../../../src/config/quorum-peer-config.js';
import type { Host } from '../../../src/host/host.js';
import { createWorld } from '../../../src/host/sim/index.js';
import type { World } from '../../../src/host/sim/index.js';
import { startQuorumPeer } from '../../../src/zookeeper/quorum-peer.js';
import { convertLevelLog, type OldStore } from '../../../src/zookeeper/storage/level-log.js';
import { DataTree } from '../../../src/zookeeper/tree/data-tree.js';
import { SnapshotWriter } from '../../../src/zookeeper/tree/snapshot.js';
import { writeSnapshotFile } from '../../../src/zookeeper/storage/snapshot-file.js';

type Entry = readonly [Buffer, Buffer];

const config = quorumPeerConfig({ sid: 1, servers: [], client: undefined, dataDir: '/data', dataLogDir: '/log' });
const ENTRIES = readFileSync(new URL('level-log.txt', import.meta.url), 'latin1')
  .trim()
  .split('\n')
  .map((line) => line.split(' ').map((hex) => Buffer.from(hex, 'hex')) as [Buffer, Buffer]);
const TREE = { zxid: 0x12n, nodes: ['r1-1', 'r1-3', 'r2-1', 'r2-3', 'zookeeper'] };

function storeOf(entries: readonly Entry[]): () => Promise<OldStore> {
  return async () => ({
    get: async (key) => entries.find(([other]) => other.equals(key))?.[1],
    async *entries({ gte, lt }) {
      yield* entries.filter(([key]) => key.compare(gte) >= 0 && key.compare(lt) < 0);
    },
    close: async () => {},
  });
}

/** Undefined: it was not done by `untilMs`. */
async function process<T>(world: World, main: (host: Host) => Promise<T>, untilMs?: number): Promise<T | undefined> {
  let outcome: Promise<T> | undefined;
  let isDone = false;
  world.machine('m1').launch('zk1', async (host) => {
    outcome = main(host);
    await outcome.catch(() => undefined);
    isDone = true;
  });
  await world.run({ until: () => isDone, ...(untilMs === undefined ? {} : { untilMs }) });
  for (const instance of world.machine('m1').instances) instance.kill();
  return isDone ? outcome : undefined;
}

async function oldMachine(seed = 1, more = async (_host: Host): Promise<unknown> => undefined): Promise<World> {
  const world = createWorld({ seed });
  world.addMachine('m1', '127.0.0.1');
  await process(world, async (host) => {
    await host.disk.makeDirectory('/data/version-2');
    await host.disk.writeFile('/log/version-2/txnlog/CURRENT', Buffer.alloc(1));
    await more(host);
  });
  return world;
}

function started(world: World, entries: readonly Entry[] = ENTRIES) {
  return process(world, async (host) => {
    await convertLevelLog(host, config, storeOf(entries));
    const { tree, lastZxid } = (await startQuorumPeer(host, config)).server.view;
    return { zxid: lastZxid, nodes: tree.node('/')!.children.sort() };
  });
}

test('the power fails at any moment: the next start has all, and nothing is left of the old log', async () => {
  let isDone: boolean | undefined;
  let moments = 0;
  for (; isDone !== true; moments++) {
    const world = await oldMachine(moments);
    const convert = (host: Host) => convertLevelLog(host, config, storeOf(ENTRIES)).then(() => true);
    isDone = await process(world, convert, world.nowMs + moments / 4);
    world.machine('m1').powerOff();
    world.machine('m1').powerOn();
    expect(await started(world), `after ${moments / 4} ms`).toEqual(TREE);
    expect(await process(world, ({ disk }) => disk.list('/log/version-2'))).toEqual(['log.1']);
  }
  expect(moments).toBeGreaterThan(20);
});

test('a snapshot from a leader that had not got its name is what history begins with', async () => {
  const empty = (zxid: bigint) => new SnapshotWriter(new DataTree({ extendedTypes: false }), new Map(), zxid);
  const world = await oldMachine(1, async (host) => {
    await writeSnapshotFile(host, '/data/version-2/snapshot.7.incoming', empty(7n));
    await writeSnapshotFile(host, '/data/version-2/snapshot.9', empty(9n));
  });
  const seven = Buffer.from('000000000000000000000007', 'hex');
  const notes = ['Mbase', 'Mincoming'].map((name): Entry => [Buffer.from(name), seven]);
  expect(await started(world, notes)).toEqual({ zxid: 7n, nodes: ['zookeeper'] });
});

test('a damaged log is told by name, and stays as it is', async () => {
  const world = await oldMachine();
  const damaged = ENTRIES.map(([key, value], index): Entry => [key, index === 4 ? value.subarray(0, 30) : value]);
  await expect(started(world, damaged)).rejects.toThrow(
    '/log/version-2/txnlog: the entry of 0x5 is corrupt: checksum mismatch',
  );
  expect(await started(world)).toEqual(TREE);
});

test('where another server has written beside it, nobody knows which is history', async () => {
  const world = await oldMachine(1, ({ disk }) => disk.writeFile('/log/version-2/log.1', Buffer.alloc(0)));
  await expect(started(world)).rejects.toMatchObject({ code: 'FOREIGN_LOG' });
});
