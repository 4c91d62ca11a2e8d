/** What is really said on each port, with a few bytes changed; how much of it: changed-frames.ts. */
import { expect, test } from 'vitest';
import type { SimArena } from '../../../src/arena/sim.js';
import type { Random } from '../../../src/base/prng.js';
import { sleep, type Endpoint, type Host } from '../../../src/host/host.js';
import type { Node } from '../../../src/host/sim/file-system.js';
import { CreateMode } from '../../../src/wire/zookeeper/client/modes.js';
import { CREATOR_ALL_ACL } from '../../../src/wire/zookeeper/data/acl.js';
import { ZooKeeperClient } from '../../../src/zookeeper/client/client.js';
import { livingMemory } from '../../memory.js';
import { changed, count, seed, sessionsBehind } from './changed-frames.js';
import { during, mistakesIn, openSiege, type Conversation, type Siege } from './siege.js';

/** Each conversation begins as it should, and goes on with changed frames for as long as the server listens. */
async function besiege(host: Host, endpoint: Endpoint, next: () => Conversation): Promise<void> {
  const { random } = host;
  for (let sent = 0; sent < count;) {
    let isOver = false;
    const stream = host.net.connect(endpoint, { timeoutMs: 1000 }, { onData() {}, onClose: () => (isOver = true) });
    const frames = next();
    const sound = random.below(Math.min(frames.length, 8));
    for (const [index, frame] of frames.entries()) {
      stream.write(index < sound ? frame : changed(frame, random));
      await sleep(host.clock, 1);
      if (index >= sound) sent++;
      if (isOver) break;
    }
    stream.destroy();
  }
}

/** Bytes: of objects, of buffers, and of the files of all machines, which are buffers here. */
function memoryOf({ world, lab }: SimArena): { heap: number; buffers: number; disks: number } {
  const { heapUsed, arrayBuffers } = livingMemory();
  const bytesIn = (node: Node): number =>
    node.kind === 'file' ? node.size : [...node.children.values()].reduce((sum, one) => sum + bytesIn(one), 0);
  const hosts = new Set([...lab.roles.values()].map(({ role }) => role.host));
  const disks = [...hosts].reduce((sum, name) => sum + bytesIn(world.machine(name).files.directory('/')), 0);
  return { heap: heapUsed, buffers: arrayBuffers, disks };
}

const get = (path: string, method = 'GET'): Conversation => [
  Buffer.from(`${method} ${path} HTTP/1.1\r\nHost: m1\r\nAccept: */*\r\nContent-Length: 0\r\n\r\n`),
];
const FOUR_LETTERS = 'conf cons crst dirs dump envi gtmk hash isro mntr ruok srst srvr stat stmk wchc wchp wchs';
const COMMANDS = 'monitor stats configuration connections dump watches_by_path set_trace_mask?traceMask=3 voting_view';
const WEB_HDFS = [
  ...['op=OPEN&offset=1&length=2', 'op=LISTSTATUS_BATCH&startAfter=a', 'op=GETXATTRS&xattr.name=user.a&encoding=hex'],
  ...[
    'op=CREATE&permission=644&replication=2&blocksize=1048576',
    'op=SETTIMES&modificationtime=5',
    'op=GETFILECHECKSUM',
  ],
  ...['op=SETACL&aclspec=user::rwx,group::r-x,other::---', 'op=RENAME&destination=/e/x', 'op=SETOWNER&owner=a&group=b'],
].flatMap((query) =>
  ['GET', 'PUT'].map((method) => get(`/webhdfs/v1/d/f?${query}&user.name=hdfs&namenoderpcaddress=m1:9000`, method)),
);
const PAGES = ['/jmx?qry=Hadoop:*', '/conf?name=a', '/logLevel?log=a', '/fsck?ugi=hdfs&path=/&files=1', '/topology'];

/** What is said at a port, beside what the cluster has said there. */
function conversationsAt({ conversations }: Siege, port: number, random: Random, words: boolean): () => Conversation {
  const heard = conversations.get(port) ?? [];
  const among = (all: readonly Conversation[]) => (): Conversation => all[random.below(all.length)]!;
  if (words) return among(FOUR_LETTERS.split(' ').map((word) => [Buffer.from(`${word}\0\0\0\0\0\0\0\x01`)]));
  if (port === 8080) return among(COMMANDS.split(' ').map((command) => get(`/commands/${command}`)));
  if (port === 50070 || port === 9864) return among([...heard, ...WEB_HDFS, ...PAGES.map((page) => get(page))]);
  if (port !== 2181) return among(heard);
  return sessionsBehind(heard[0]![0]!);
}

test.each([
  ['clients', 'zk1', 2181],
  ['four-letter words', 'zk1', 2181],
  ['AdminServer', 'zk1', 8080],
  ['its quorum', 'zk-leader', 2888],
  ['elections', 'zk1', 3888],
])(
  "ZooKeeper's port for %s: nobody throws, nothing piles up, and another session keeps what it has",
  async (what, target, port) => {
    // Whoever speaks there is taken for a server, and may tell one something that ends it.
    const isOfServers = port === 2888 || port === 3888;
    const siege = await openSiege(seed, isOfServers);
    const { arena } = siege;
    await during(siege, count, async () => {
      const [server] = await arena.resolve([target]);
      const options = { connectString: `${server!.address}:2181`, sessionTimeoutMs: 10_000 };
      const other = new ZooKeeperClient(arena.client('other'), options);
      await other.connected(10_000);
      await other.addAuth('digest', Buffer.from('other:secret'));
      await other.create('/kept', Buffer.from('all'), { acl: CREATOR_ALL_ACL });
      await other.create('/kept/mine', Buffer.from('too'), { acl: CREATOR_ALL_ACL, mode: CreateMode.EPHEMERAL });
      const host = arena.client('stranger');
      const before = memoryOf(arena);
      await besiege(
        host,
        { host: server!.address, port },
        conversationsAt(siege, port, host.random, /word/.test(what)),
      );
      await sleep(arena.clock, 5000);
      await other.connected(60_000);
      expect(mistakesIn(siege), `SEED=${seed}`).toEqual([]);
      expect(await other.getData('/kept/mine')).toMatchObject({ data: Buffer.from('too'), stat: { version: 0 } });
      await other.setData('/kept', Buffer.from('still'));
      const after = memoryOf(arena);
      // Some frames make nodes, and so logs; a simulated file has up to twice the room that it needs.
      expect(after.heap - before.heap).toBeLessThan(32 * 2 ** 20);
      expect(after.buffers - before.buffers - 2 * (after.disks - before.disks)).toBeLessThan(64 * 2 ** 20);
    });
  },
  3_600_000,
);

test.each([
  ["a NameNode's calls", 'active', 9000],
  ["a NameNode's pages", 'active', 50070],
  ["a JournalNode's calls", 'jn1', 8485],
  ["a JournalNode's pages", 'jn1', 8480],
  ["a DataNode's data", 'dn1', 9866],
  ["a DataNode's calls", 'dn1', 9867],
  ["a DataNode's pages", 'dn1', 9864],
])(
  'the port for %s, where whoever speaks can do harm: nobody throws',
  async (_what, target, port) => {
    const siege = await openSiege(seed, true);
    const { arena } = siege;
    await during(siege, count, async () => {
      const [role] = await arena.resolve([target]);
      const host = arena.client('stranger');
      await besiege(host, { host: role!.address, port }, conversationsAt(siege, port, host.random, false));
      await sleep(arena.clock, 5000);
      expect(mistakesIn(siege), `SEED=${seed}`).toEqual([]);
    });
  },
  3_600_000,
);
