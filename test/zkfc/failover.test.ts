/**
 * Whole failovers in the simulator: every rule of fencing and election, as an operator would see it. Times are virtual.
 */
import { describe, expect, test } from 'vitest';
import type { LabError } from '../../src/base/errors.js';
import { OVERLAYS } from '../../src/config/profile.js';
import { HaServices } from '../../src/zkfc/ha-service.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { decodeActiveNodeInfo } from '../../src/zkfc/breadcrumb.js';
import { BareNameNodes, otherOf, zkfcOf } from './bare-name-nodes.js';
import type { NameNodeId } from './bare-name-nodes.js';

async function elected(
  seed: number,
  settings: Record<string, string> = {},
): Promise<{ cluster: BareNameNodes; active: NameNodeId; standby: NameNodeId }> {
  const cluster = new BareNameNodes(seed, settings);
  await cluster.start();
  await cluster.until(
    'one active, one standby',
    () => {
      const active = cluster.active();
      return (
        active !== undefined &&
        cluster.nameNodes[otherOf(active)].state === 'STANDBY' &&
        standbyAsked(cluster, otherOf(active))
      );
    },
    30_000,
  );
  await cluster.run(2500);
  const active = cluster.active()!;
  return { cluster, active, standby: otherOf(active) };
}

const standbyAsked = (cluster: BareNameNodes, id: NameNodeId): boolean =>
  cluster.events.some((event) => event.type === 'StandbyRequested' && event.target === id);

/** What ZooKeeper holds. */
const znodes = (cluster: BareNameNodes): Promise<{ lock: string | undefined; breadcrumb: string | undefined }> =>
  cluster.asClient(async (host) => {
    const client = new ZooKeeperClient(host, { connectString: 'm3:2181,m2:2181,m1:2181', sessionTimeoutMs: 10_000 });
    await client.connected(30_000);
    const who = async (name: string): Promise<string | undefined> => {
      const found = await client.getData(`/hadoop-ha/hdfs-cluster/${name}`).catch(() => undefined);
      return found === undefined ? undefined : decodeActiveNodeInfo(found.data!).namenodeId;
    };
    const answer = { lock: await who('ActiveStandbyElectorLock'), breadcrumb: await who('ActiveBreadCrumb') };
    await client.close();
    return answer;
  });

const gracefulFailover = (cluster: BareNameNodes, to: NameNodeId): Promise<void> =>
  cluster.asClient(async (host) => {
    const services = new HaServices(host, cluster.config(to).rpc);
    await services.gracefulFailover(cluster.config(to).local.zkfc, { timeoutMs: 120_000, connectRetries: 1 });
    services.close();
  });

const types = (cluster: BareNameNodes, fromMs: number): string[] =>
  cluster.events.filter(({ atMs }) => atMs >= fromMs).map(({ type }) => type);

describe('election', () => {
  test('one becomes active, the other standby; lock, breadcrumb and active agree', async () => {
    const { cluster, active } = await elected(1);
    expect(await znodes(cluster)).toEqual({ lock: active, breadcrumb: active });
    expect(cluster.fenced).toEqual([]);
    const at = (type: string): number =>
      cluster.events.find((event) => event.type === type && event.role === zkfcOf(active))!.atMs;
    expect(at('BreadcrumbWritten')).toBeLessThanOrEqual(at('ActivationRequested'));
    expect(at('LockCreated') - at('RoleStarted')).toBeLessThan(150);
  });

  test('an unhealthy NameNode is never elected', async () => {
    const cluster = new BareNameNodes(2);
    await cluster.start();
    for (const id of ['nn1', 'nn2'] as const) cluster.nameNodes[id].healthy = false;
    await cluster.run(20_000);
    expect(cluster.events.filter(({ type }) => type === 'ElectionJoined' || type === 'LockCreated')).toEqual([]);
    cluster.nameNodes.nn2.healthy = true;
    await cluster.until('the healthy one is active', () => cluster.active() === 'nn2', 5000);
  });

  test('an observer is never elected', async () => {
    const { cluster, active, standby } = await elected(3);
    await cluster.asClient(async (host) => {
      const services = new HaServices(host, cluster.config(standby).rpc);
      await services.transitionToObserver(cluster.config(standby).local.address, 'REQUEST_BY_USER_FORCED', {
        timeoutMs: 5000,
        connectRetries: 1,
      });
      services.close();
    });
    await cluster.until(
      'the observer leaves the election',
      () => cluster.events.some((event) => event.type === 'ElectionLeft' && event.role === zkfcOf(standby)),
      5000,
    );
    await expect(gracefulFailover(cluster, standby)).rejects.toThrow(
      /is in observer state\. Cannot be failover target/,
    );
    cluster.cluster.kill(active);
    await cluster.run(30_000);
    expect(cluster.active()).toBeUndefined();
  });

  test('a NameNode that does not become active yields the lock, and the other gets it', async () => {
    const { cluster, active, standby } = await elected(4);
    cluster.nameNodes[standby].refusesActive = true;
    const from = cluster.world.nowMs;
    cluster.cluster.kill(active);
    await cluster.until('a failed activation', () => types(cluster, from).includes('ActivationFailed'), 10_000);
    cluster.cluster.release(active);
    await cluster.until('the first is back', () => cluster.active() === active, 30_000);
    expect(cluster.faults).toEqual([]);
  });
});

describe('the active is lost', () => {
  test('killed: noticed at once, asked in vain, fenced, replaced', async () => {
    const { cluster, active, standby } = await elected(10);
    const from = cluster.world.nowMs;
    cluster.cluster.kill(active);
    expect(await cluster.until('takeover', () => cluster.active() === standby, 10_000)).toBeLessThan(1500);
    expect(cluster.fenced).toEqual([active]);
    expect(types(cluster, from).filter((type) => !/^(ZooKeeper|Session|Role)/.test(type))).toEqual([
      'HealthChanged',
      'ElectionLeft',
      'LockLost',
      'EphemeralsDeleted',
      'LockCreated',
      'FencingStarted',
      // First the request to become standby, then the fencing method.
      ...['TimerStarted', 'TimerEnded', 'FencingAttempted'],
      ...['TimerStarted', 'TimerEnded', 'FencingAttempted'],
      'ActiveFenced',
      'BreadcrumbWritten',
      'ActivationRequested',
      'TimerStarted',
    ]);
    await cluster.run(100);
    expect(await znodes(cluster)).toEqual({ lock: standby, breadcrumb: standby });
    cluster.cluster.release(active);
    await cluster.until(
      'the old one is a standby',
      () =>
        cluster.log.some(
          (line) => line.includes(`${zkfcOf(active)} info Successfully transitioned`) && line.includes('standby'),
        ),
      10_000,
    );
    expect(cluster.active()).toBe(standby);
  });

  test('killed, with the timers of the fast profile: the only wait is for one more connection attempt', async () => {
    const { cluster, active, standby } = await elected(17, OVERLAYS.fast.hadoop);
    cluster.cluster.kill(active);
    const tookMs = await cluster.until('takeover', () => cluster.active() === standby, 10_000);
    const retryMs = Number(OVERLAYS.fast.hadoop['ipc.client.connect.retry.interval']);
    expect(tookMs).toBeGreaterThan(retryMs);
    expect(tookMs).toBeLessThan(retryMs + 60);
    expect(cluster.fenced).toEqual([active]);
    expect(cluster.faults).toEqual([]);
  });

  test('after many losses of ZooKeeper servers: one watch fires, one election, made active once', async () => {
    const { cluster, active, standby } = await elected(16);
    const watcher = zkfcOf(standby);
    const connected = (): number =>
      cluster.events.filter(
        (event) => event.role === watcher && event.type === 'ZooKeeperSessionChanged' && event.to === 'connected',
      ).length;
    const before = connected();
    for (let round = 0; round < 20; round++) {
      const id = `zk${1 + (round % 3)}`;
      cluster.cluster.kill(id);
      await cluster.run(3000);
      cluster.cluster.release(id);
      await cluster.run(3000);
    }
    expect(connected() - before, 'its session has moved from server to server').toBeGreaterThan(5);
    expect(cluster.active()).toBe(active);
    const from = cluster.world.nowMs;
    cluster.cluster.kill(active);
    await cluster.until('takeover', () => cluster.active() === standby, 10_000);
    await cluster.run(5000);
    const asked = cluster.events
      .filter((event) => event.atMs >= from && event.role === watcher)
      .map(({ type }) => type);
    expect(asked.filter((type) => type === 'LockCreated' || type.endsWith('Requested'))).toEqual([
      'LockCreated',
      'ActivationRequested',
    ]);
    expect(cluster.active()).toBe(standby);
  });

  // Apache's cluster takes 71 s: 45 of the health check, 20 of the thread dump, 5 of asking it to stand down.
  test.each([
    { threadDumpMs: 20_000, fromMs: 70_000, toMs: 72_000 },
    { threadDumpMs: 0, fromMs: 50_000, toMs: 52_000 },
  ])(
    'frozen: the health check runs out, then the wait for a thread dump of $threadDumpMs ms, then the same',
    async (limits) => {
      const { cluster, active, standby } = await elected(11, {
        'dfs.ha.zkfc.nn.http.timeout.ms': String(limits.threadDumpMs),
      });
      cluster.cluster.pause(active);
      const tookMs = await cluster.until('takeover', () => cluster.active() === standby, 120_000);
      expect(tookMs).toBeGreaterThan(limits.fromMs);
      expect(tookMs).toBeLessThan(limits.toMs);
      const gaveUp = cluster.log.some((line) => line.includes("Can't get local NN thread dump due to"));
      expect(gaveUp).toBe(limits.threadDumpMs > 0);
      expect(cluster.fenced).toEqual([active]);
      expect(cluster.faults).toEqual([]);
    },
  );

  test('unhealthy: it obeys, so nothing is fenced', async () => {
    const { cluster, active, standby } = await elected(12);
    cluster.nameNodes[active].healthy = false;
    await cluster.until('takeover', () => cluster.active() === standby, 5000);
    expect(cluster.log.some((line) => line.includes('-- Local NN thread dump -- \n/stacks\n'))).toBe(true);
    expect(cluster.fenced).toEqual([]);
    expect(cluster.nameNodes[active].state).toBe('STANDBY');
  });

  test('its ZKFC killed: the session runs out, the old one obeys', async () => {
    const { cluster, active, standby } = await elected(13);
    cluster.cluster.kill(zkfcOf(active));
    const tookMs = await cluster.until('takeover', () => cluster.active() === standby, 60_000);
    expect(tookMs).toBeGreaterThan(6000);
    expect(tookMs).toBeLessThan(13_000);
    expect(cluster.fenced).toEqual([]);
    expect(cluster.faults).toEqual([]);
  });

  test('its machine cut off: fenced by command after the attempts to reach it', async () => {
    const { cluster, active, standby } = await elected(14, { 'ipc.client.connect.timeout': '2000' });
    const [here, ...others] = active === 'nn1' ? ['m1', 'm2', 'm3'] : ['m2', 'm1', 'm3'];
    for (const other of others) cluster.world.partition(here!, other);
    await cluster.until('takeover', () => cluster.active() === standby, 60_000);
    expect(cluster.fenced).toEqual([active]);
    cluster.world.heal();
    cluster.cluster.release(active);
    await cluster.run(20_000);
    expect(cluster.active()).toBe(standby);
    expect(cluster.faults).toEqual([]);
  });

  test('fencing fails: nobody becomes active until it works', async () => {
    const { cluster, active, standby } = await elected(15);
    cluster.fencingWorks = false;
    cluster.cluster.kill(active);
    await cluster.run(20_000);
    expect(cluster.active()).toBeUndefined();
    expect(cluster.events.some((event) => event.type === 'FencingFailed' && event.target === active)).toBe(true);
    expect((await znodes(cluster)).breadcrumb).toBe(active);
    cluster.fencingWorks = true;
    await cluster.until('takeover', () => cluster.active() === standby, 10_000);
  });

  test('restarted at once, ZKFC and all: its own breadcrumb needs no fencing', async () => {
    const { cluster, active } = await elected(16);
    cluster.cluster.kill(zkfcOf(otherOf(active)));
    cluster.cluster.kill(zkfcOf(active));
    cluster.cluster.kill(active);
    cluster.cluster.release(active);
    cluster.cluster.release(zkfcOf(active));
    await cluster.until('active again', () => cluster.active() === active, 30_000);
    expect(cluster.fenced).toEqual([]);
    expect(cluster.events.filter(({ type }) => type === 'FencingStarted')).toEqual([]);
  });
});

describe('ZooKeeper is lost', () => {
  test('all of it: no NameNode changes its state, and all goes on when it is back', async () => {
    const { cluster, active, standby } = await elected(20);
    const from = cluster.world.nowMs;
    for (const number of [1, 2, 3]) cluster.cluster.kill(`zk${number}`);
    await cluster.world.run({ untilMs: from + 30_000 });
    expect(cluster.active()).toBe(active);
    expect(cluster.nameNodes[standby].state).toBe('STANDBY');
    expect(
      types(cluster, from).filter((type) =>
        ['ActivationRequested', 'StandbyRequested', 'FencingStarted'].includes(type),
      ),
    ).toEqual([]);
    for (const number of [1, 2, 3]) cluster.cluster.release(`zk${number}`);
    await cluster.run(20_000);
    expect(cluster.active()).toBe(active);
    cluster.cluster.kill(active);
    await cluster.until('takeover', () => cluster.active() === standby, 10_000);
    expect(cluster.faults).toEqual([]);
  });

  test('its leader: the sessions move on, nobody fails over', async () => {
    const { cluster, active } = await elected(21);
    const leader = cluster.events.filter((event) => event.type === 'LeaderEstablished').at(-1)!.role;
    const from = cluster.world.nowMs;
    cluster.cluster.kill(leader);
    await cluster.world.run({ untilMs: from + 30_000 });
    expect(cluster.active()).toBe(active);
    expect(types(cluster, from)).not.toContain('FencingStarted');
    expect(await znodes(cluster)).toEqual({ lock: active, breadcrumb: active });
  });

  test('its leader together with the active NameNode: taken over all the same', async () => {
    for (let seed = 22; seed < 32; seed++) {
      const { cluster, active, standby } = await elected(seed);
      const leader = cluster.events.filter((event) => event.type === 'LeaderEstablished').at(-1)!.role;
      cluster.cluster.kill(leader);
      cluster.cluster.kill(active);
      await cluster.until('takeover', () => cluster.active() === standby, 30_000);
      expect(cluster.faults).toEqual([]);
    }
  });
});

describe('graceful failover', () => {
  test('the old one obeys, deletes its breadcrumb after that, and nobody is fenced; and back again', async () => {
    const { cluster, active, standby } = await elected(30);
    const from = cluster.world.nowMs;
    await gracefulFailover(cluster, standby);
    expect(cluster.active()).toBe(standby);
    expect(cluster.nameNodes[active].state).toBe('STANDBY');
    const order = types(cluster, from);
    expect(order.indexOf('StandbyRequested')).toBeLessThan(order.indexOf('BreadcrumbDeleted'));
    expect(order.indexOf('BreadcrumbDeleted')).toBeLessThan(order.indexOf('BreadcrumbWritten'));
    expect(order).not.toContain('FencingStarted');
    expect(cluster.world.nowMs - from).toBeLessThan(500);
    await gracefulFailover(cluster, active);
    expect(cluster.active()).toBe(active);
    expect(cluster.faults).toEqual([]);
  });

  test('to the one that is active already: nothing to do', async () => {
    const { cluster, active } = await elected(31);
    const from = cluster.world.nowMs;
    await gracefulFailover(cluster, active);
    expect(types(cluster, from).filter((type) => type !== 'SessionOpened' && type !== 'SessionClosed')).toEqual([]);
  });

  test('to an unhealthy one: refused', async () => {
    const { cluster, active, standby } = await elected(32);
    cluster.nameNodes[standby].healthy = false;
    await cluster.until(
      'noticed',
      () => cluster.events.some((event) => event.type === 'HealthChanged' && event.to === 'SERVICE_UNHEALTHY'),
      5000,
    );
    await expect(gracefulFailover(cluster, standby)).rejects.toThrow(
      /is not currently healthy\. Cannot be failover target/,
    );
    expect(cluster.active()).toBe(active);
  });

  test('the new one fails: it says so, and the old one is active again', async () => {
    const { cluster, active, standby } = await elected(33);
    cluster.nameNodes[standby].refusesActive = true;
    await expect(gracefulFailover(cluster, standby)).rejects.toThrow(
      /Failed to become active\. Couldn't make NameNode at .* active/,
    );
    await cluster.until('back', () => cluster.active() === active, 30_000);
    expect(cluster.faults).toEqual([]);
  });

  test('the old one does not answer: it is fenced', async () => {
    const { cluster, active, standby } = await elected(34);
    cluster.cluster.pause(active);
    await gracefulFailover(cluster, standby);
    expect(cluster.active()).toBe(standby);
    expect(cluster.fenced).toEqual([active]);
    expect(cluster.faults).toEqual([]);
  });

  test('the wait for a slow fence does not depend on the timeout of the promotion', async () => {
    const { cluster, active, standby } = await elected(34, {
      'ha.failover-controller.new-active.rpc-timeout.ms': '5000',
    });
    cluster.cluster.pause(active);
    cluster.fencingTakesMs = 30_000;
    await gracefulFailover(cluster, standby);
    expect(cluster.active()).toBe(standby);
  });

  test('the old one neither answers nor can be fenced: the failover fails', async () => {
    const { cluster, active, standby } = await elected(35);
    cluster.cluster.pause(active);
    cluster.fencingWorks = false;
    await expect(gracefulFailover(cluster, standby)).rejects.toThrow(/Unable to fence/);
    expect(cluster.active()).toBe(active);
  });

  test('nobody is active: there is nothing to take over from', async () => {
    const { cluster, active, standby } = await elected(36);
    cluster.fencingWorks = false;
    cluster.cluster.kill(active);
    const from = cluster.world.nowMs;
    await cluster.until(
      'the lock is free for a second',
      () => types(cluster, from).includes('FencingFailed') && types(cluster, from).includes('LockLost'),
      20_000,
    );
    await cluster.run(100);
    await expect(gracefulFailover(cluster, standby)).rejects.toThrow('No other node is currently active.');
  });

  test('the ceder stays away for its time, then may be elected again', async () => {
    const { cluster, active, standby } = await elected(37);
    cluster.cluster.kill(zkfcOf(standby));
    await cluster.asClient(async (host) => {
      const services = new HaServices(host, cluster.config(active).rpc);
      const from = host.clock.nowMs();
      await services.cedeActive(cluster.config(active).local.zkfc, 5000, { timeoutMs: 4000, connectRetries: 1 });
      expect(host.clock.nowMs() - from).toBeLessThan(500);
      services.close();
    });
    expect(cluster.active()).toBeUndefined();
    const tookMs = await cluster.until('elected again', () => cluster.active() === active, 30_000);
    expect(tookMs).toBeGreaterThan(4000);
    expect(tookMs).toBeLessThan(6000);
  });
});

describe('closed to strangers by ha.zookeeper.acl', () => {
  const CLOSED = 'digest:hauser:n6ELNiw2qUglLXQsh8dTVmN2kW8=:rwcda';

  test('the ZKFCs elect, fail over and back with their own auth, and nobody else reads or takes the lock', async () => {
    const settings = { 'ha.zookeeper.auth': 'digest:hauser:hapass', 'ha.zookeeper.acl': CLOSED };
    const { cluster, active, standby } = await elected(45, settings);
    const parent = cluster.config(active).parentZnode;
    const seen = await cluster.asClient(async (host) => {
      const options = { connectString: 'm3:2181,m2:2181,m1:2181', sessionTimeoutMs: 10_000 };
      const look = async (client: ZooKeeperClient): Promise<string> => {
        await client.connected(30_000);
        const data = (name: string): Promise<string> =>
          client.getData(`${parent}/${name}`).then(
            (found) => decodeActiveNodeInfo(found.data!).namenodeId,
            (error: LabError) => error.code,
          );
        const made = await client.create(`${parent}/mine`, Buffer.alloc(0)).catch((error: LabError) => error.code);
        const answer = [await data('ActiveStandbyElectorLock'), await data('ActiveBreadCrumb'), made].join(' ');
        await client.close();
        return answer;
      };
      const auth = [{ scheme: 'digest', auth: Buffer.from('hauser:hapass') }];
      return [
        await look(new ZooKeeperClient(host, options)),
        await look(new ZooKeeperClient(host, { ...options, auth })),
      ];
    });
    expect(seen).toEqual(['NoAuth NoAuth NoAuth', `${active} ${active} ${parent}/mine`]);
    await gracefulFailover(cluster, standby);
    expect(cluster.active()).toBe(standby);
    cluster.cluster.kill(standby);
    cluster.cluster.kill(zkfcOf(standby));
    await cluster.until('takeover', () => cluster.active() === active, 60_000);
    expect(cluster.faults).toEqual([]);
  });

  test('an ACL that leaves out whoever formats: refused, with what to do', async () => {
    const cluster = new BareNameNodes(46, { 'ha.zookeeper.acl': CLOSED });
    await expect(cluster.start()).rejects.toMatchObject({
      message: "Couldn't create /hadoop-ha/hdfs-cluster: KeeperErrorCode = NoAuth for /hadoop-ha/hdfs-cluster",
      remedy: 'set ha.zookeeper.auth to an identity that ha.zookeeper.acl permits',
    });
  });
});

// The groups of who has none set are those of his own name.
test.each([
  ['alice,bob ops', 'mallory'],
  [' ops,bob', 'mallory'],
  ['ops staff', 'staffer'],
])("ZKFCProtocol is for the ZKFC's own user and the administrators: '%s'", async (administrators, stranger) => {
  const { cluster, active, standby } = await elected(41, {
    'dfs.cluster.administrators': administrators,
    'hadoop.user.group.static.mapping.overrides': 'bob=bob,staff;mallory=users',
  });
  const by = (user: string): Promise<void> =>
    cluster.asClient(async (host) => {
      const services = new HaServices(host, { ...cluster.config(standby).rpc, user });
      await services
        .gracefulFailover(cluster.config(standby).local.zkfc, { timeoutMs: 60_000, connectRetries: 1 })
        .finally(() => services.close());
    });
  await expect(by(stranger)).rejects.toMatchObject({
    code: 'REMOTE',
    message: expect.stringMatching(
      /^Disallowed RPC access from \w+ \(auth:SIMPLE\) at .*\. Not listed in dfs\.cluster\.administrators$/,
    ) as unknown,
    data: { className: 'org.apache.hadoop.security.AccessControlException' },
  });
  expect(cluster.active()).toBe(active);
  await by('bob');
  expect(cluster.active()).toBe(standby);
});

test('a stopped ZKFC gives up its lock at once, without a word to its NameNode', async () => {
  const { cluster, active, standby } = await elected(42);
  await cluster.stopZkfc(active);
  expect(cluster.nameNodes[active].state).toBe('ACTIVE');
  expect(await cluster.until('takeover', () => cluster.active() === standby, 5000)).toBeLessThan(1000);
  expect(cluster.nameNodes[active].state).toBe('STANDBY');
  expect(cluster.fenced).toEqual([]);
});

test('behind its back made standby: out of the election, then elected anew', async () => {
  const { cluster, active } = await elected(40);
  const from = cluster.world.nowMs;
  cluster.nameNodes[active].state = 'STANDBY';
  await cluster.until('noticed', () => types(cluster, from).includes('ElectionLeft'), 5000);
  await cluster.until('somebody active', () => cluster.active() !== undefined, 10_000);
  expect(cluster.faults).toEqual([]);
});

test('one seed, one run', async () => {
  const digest = async (): Promise<string> => {
    const { cluster, active, standby } = await elected(50);
    cluster.cluster.kill(active);
    await cluster.until('takeover', () => cluster.active() === standby, 10_000);
    return cluster.world.digest();
  };
  expect(await digest()).toBe(await digest());
});

test('at most one active, and one in the end, whatever is killed, frozen or cut', async () => {
  for (let seed = 1000; seed < 1015; seed++) {
    const settings = { 'ipc.client.connect.timeout': '2000', 'ha.health-monitor.rpc-timeout.ms': '5000' };
    const cluster = new BareNameNodes(seed, settings);
    await cluster.start();
    const random = cluster.world.forkRandom();
    const ids = ['nn1', 'nn2', 'zkfc1', 'zkfc2', 'zk1', 'zk2', 'zk3'];
    const machines = ['m1', 'm2', 'm3'];
    for (let step = 0; step < 12; step++) {
      const id = ids[random.below(ids.length)]!;
      switch (random.below(5)) {
        case 0:
          cluster.cluster.kill(id);
          break;
        case 1:
          cluster.cluster.pause(id);
          break;
        case 2:
          cluster.world.partition(machines[random.below(3)]!, machines[random.below(3)]!);
          break;
        case 3:
          cluster.world.heal();
          break;
        default:
          cluster.cluster.resume(id);
          cluster.cluster.release(id);
      }
      await cluster.run(random.below(15_000));
    }
    cluster.cluster.calm();
    await cluster.until('somebody active', () => cluster.active() !== undefined, 120_000);
    expect(cluster.faults, `seed ${seed}`).toEqual([]);
  }
});

test('a ZKFC frozen between winning the lock and acting on it makes nobody active once it has lost it', async () => {
  // The moment is a matter of milliseconds: every seed freezes at another one.
  let stale = 0;
  for (let seed = 2000; seed < 2016; seed++) {
    const { cluster, active, standby } = await elected(seed);
    const winner = zkfcOf(standby);
    const trigger = seed % 2 === 0 ? 'LockCreated' : 'ActiveFenced';
    cluster.cluster.kill(active);
    await cluster.until(
      'the moment',
      () => cluster.events.at(-1)?.type === trigger && cluster.events.at(-1)?.role === winner,
      10_000,
    );
    await cluster.run((seed - 2000) / 8);
    cluster.cluster.pause(winner);
    cluster.cluster.release(active);
    await cluster.until('somebody is active again', () => cluster.active() !== undefined, 60_000);
    await cluster.run(15_000);
    cluster.cluster.resume(winner);
    await cluster.run(20_000);
    if (cluster.log.some((line) => line.includes('the lock was last confirmed'))) stale++;
    expect(cluster.faults, `seed ${seed}`).toEqual([]);
    expect(cluster.active()).toBeDefined();
  }
  expect(stale, 'some were frozen at the one moment that matters').toBeGreaterThan(0);
});
