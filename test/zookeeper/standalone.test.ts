/** How a server alone starts. Mirrors ZooKeeperServerStartupTest. */
import { expect, test } from 'vitest';
import { hasCode } from '../../src/base/errors.js';
import { quorumPeerConfig } from '../../src/config/quorum-peer-config.js';
import { sleep, type Host } from '../../src/host/host.js';
import { createWorld } from '../../src/host/sim/index.js';
import { CreateMode } from '../../src/wire/zookeeper/client/modes.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { startQuorumPeer } from '../../src/zookeeper/quorum-peer.js';

const client = { host: '127.0.1.1', port: 2181 };
const config = quorumPeerConfig({ sid: 0, mode: 'standalone', dataDir: '/zk', client, servers: [] });

function machine(): ReturnType<typeof createWorld> {
  const world = createWorld({ seed: 1 });
  world.addMachine('m1', client.host);
  return world;
}

const ask = ({ net }: Host, word: string): Promise<string> =>
  new Promise((resolve) => {
    const stream = net.connect(
      client,
      { timeoutMs: 100 },
      {
        onOpen: () => void stream.write(Buffer.from(word)),
        onData: (bytes) => resolve(bytes.toString().trim()),
        onClose: () => resolve('nobody'),
      },
    );
  });

test('while it loads it says that it does not serve yet', async () => {
  const world = machine();
  const answers: string[] = [];
  let started = false;
  world.machine('m1').launch('zk', async (host) => {
    const { disk } = host;
    const openAppend: typeof disk.openAppend = async (path, options) => {
      if (path.includes('snapshot')) answers.push(await ask(host, 'srvr'));
      return disk.openAppend(path, options);
    };
    await startQuorumPeer({ ...host, disk: { ...disk, openAppend } }, config);
    started = true;
  });
  await world.run({ until: () => started, untilMs: 60_000 });
  expect(answers).toEqual(['This ZooKeeper instance is not currently serving requests']);
});

test('whose port is taken leaves no snapshot behind', async () => {
  const world = machine();
  let files: unknown;
  world.machine('m1').launch('zk', async (host) => {
    await host.net.listen(client, () => ({ onData: () => {}, onClose: () => {} }));
    await expect(startQuorumPeer(host, config)).rejects.toSatisfy((error) => hasCode(error, 'ADDRESS_IN_USE'));
    files = await host.disk.list('/zk/version-2');
  });
  await world.run({ until: () => files !== undefined, untilMs: 60_000 });
  expect(files).toEqual([]);
});

/** As a client whose library does not wait for the end of its session, and a test that looks for what it left. */
test('a read sees what others asked for before it, however slow the disk', async () => {
  const world = machine();
  world.addMachine('m2', '127.0.1.2');
  let children: readonly string[] | undefined;
  world.machine('m1').launch('zk', async (host) => void (await startQuorumPeer(host, config)));
  world.machine('m2').launch('clients', async (host) => {
    const [one, other] = [1, 2].map(
      () => new ZooKeeperClient(host, { connectString: '127.0.1.1', sessionTimeoutMs: 9000 }),
    );
    await one!.create('/here', Buffer.alloc(0), { mode: CreateMode.EPHEMERAL });
    await other!.exists('/here');
    world.inflict({ type: 'slowDisk', on: ['m1'], delayMs: 300 });
    void one!.close();
    await sleep(host.clock, 100);
    children = (await other!.getChildren('/')).children;
  });
  await world.run({ until: () => children !== undefined, untilMs: 60_000 });
  expect(children).toEqual(['zookeeper']);
});
