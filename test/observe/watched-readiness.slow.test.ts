/** The readiness verdict from outside, on a simulated cluster. test/bench/readiness.bench.ts uses Apache's daemons. */
import { expect, test } from 'vitest';
import { clusterBugs } from '../../src/api/cluster-bugs.js';
import { renderFrame } from '../../src/dashboard/frame.js';
import { ClusterSource } from '../../src/dashboard/sources/cluster.js';
import { initialState } from '../../src/dashboard/state.js';
import { plainText } from '../../src/dashboard/text.js';
import { settingsOf } from '../../src/observe/watch/settings.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { readinessLine, revealLines, watchedLine } from '../../src/readiness/text.js';
import { ActiveNodeInfo } from '../../src/wire/hadoop/gen/ha-zk-info.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { timeToWrite } from '../oracle/takeover.js';
import { ALL_DATANODES } from './set-ups/table.js';
import { CLOSED_ELECTION, cacheMetrics, checkAt, checkFromOutside, restartWith, watcherOf } from './watched-sim.js';

const FENCING = 'dfs.ha.fencing.methods';
const AUTOMATIC = 'dfs.ha.automatic-failover.enabled';
const fencing = (methods) => ({ settings: { [FENCING]: methods } });
const cut = (from, to) => ({ type: 'cut', from: from.split(' '), to: to.split(' ') });

const breadcrumb = (hostname, port) => async (arena) => {
  const client = new ZooKeeperClient(arena.client('operator'), { connectString: 'm1:2181', sessionTimeoutMs: 5000 });
  const name = hostname === 'address of m1' ? (await arena.client('operator').net.resolve('m1'))[0] : hostname;
  const info = { nameserviceId: 'hdfs-cluster', namenodeId: 'nn1', hostname: name, port, zkfcPort: 8019 };
  await client.setData('/hadoop-ha/hdfs-cluster/ActiveBreadCrumb', ActiveNodeInfo.encode(info).finish(), -1);
  await client.close();
};

/** A step is a time to wait, a fault, a function, an hdfs command, or a verb with roles. nn1 is active at first. */
function after(steps, shape, work) {
  const prepare = async (context) => {
    const { arena, pass, hdfs } = context;
    const { active } = await arena.observe();
    if (active !== 'nn1') await hdfs(`haadmin -failover ${active} nn1`);
    for (const step of [2000, ...steps]) {
      const [verb, ...words] = String(step).split(' ');
      if (typeof step === 'number') await pass(step);
      else if (typeof step === 'function') await step(arena);
      else if (typeof step === 'object') await arena.inflict(step);
      else if (verb === 'hdfs') await hdfs(words.join(' '));
      else if (verb === 'wipe') await arena.wipe((await arena.resolve(words))[0]);
      else await arena[verb](await arena.resolve(words));
    }
    await work(context);
  };
  return inCase(1, prepare, { shape: { ...DEFAULT_SHAPE, ...shape } });
}

const MISMATCH = "not ready: the breadcrumb's address is not the one that zkfc2 expects";

test.for([
  [[], 'ready: nn2 can take over'],
  [['kill zkfc2'], 'not ready: zkfc2 is down'],
  [[cut('zkfc2', 'nn2'), 90_000], 'not ready: zkfc2 is not in the election, and not checking the health of nn2'],
  [[cut('nn2', 'jn1 jn2'), 90_000], 'not ready: nn2 gets no answer from the JournalNodes'],
  [['pause zkfc2'], 'not ready: zkfc2 is frozen'],
  [[{ type: 'fullDisk', on: ['nn2'] }, 2000], 'not ready: nn2 is unhealthy'],
  [['hdfs dfsadmin -fs hdfs://m2:9000 -safemode enter'], 'not ready: nn2 is in safe mode'],
  [['kill jn3', 'wipe jn3', 'start jn3', 1000], 'at risk: jn3 is not formatted'],
  [['kill jn3', 'start jn3', 1000], 'at risk: jn3 is out of sync until the next roll'],
  [
    [{ type: 'fullDisk', on: ['jn1'] }, 'hdfs dfs -mkdir /a', 100, (arena) => arena.heal()],
    'at risk: jn1 is out of sync until the next roll',
  ],
  [[{ type: 'fullDisk', on: ['dn1', 'dn2', 'dn3'] }, 7000], 'not ready: nn2 has too few DataNodes with free space'],
  [
    [(arena) => restartWith(arena, 'nn2', { 'dfs.hosts.exclude': 'm3' }), 45_000],
    'at risk: nn2 has fewer DataNodes in service than the active',
  ],
  [[breadcrumb('m1', 8022)], MISMATCH],
  [[breadcrumb('m3', 9000)], MISMATCH],
  [[], 'not ready: zkfc2 cannot fence nn1 (the fencing command always fails)', fencing('shell(exit 1)')],
  [[], 'at risk: sshfence needs m1 to be up', fencing('sshfence')],
  [[cut('dn1 dn2 dn3', 'nn1'), 700_000], 'at risk: nn1 has too few live DataNodes'],
  [[cut('dn3', 'nn2'), 'kill nn2', 'start nn2', 45_000], 'at risk: nn2 has fewer live DataNodes than the active'],
])('after %j: %s, which killing the active confirms', ([steps, line, shape]) =>
  after(steps, shape, async ({ arena }) => {
    const readiness = await checkFromOutside(arena);
    expect(readinessLine(readiness, Infinity)).toBe(line);
    expect(readiness.findings.flatMap(({ command }) => command ?? [])).toEqual([]);
    await arena.kill(await arena.resolve(['nn1']));
    expect((await timeToWrite(arena, 15_000)) < Infinity).toBe(readiness.verdict !== 'not-ready');
  }),
);

test.for([
  [[breadcrumb('address of m1', 9000)], {}, 'ready: nn2 can take over'],
  [[breadcrumb('elsewhere', 9000)], {}, "unknown: m1 and the breadcrumb's elsewhere could not both be resolved"],
  [[cut('zkfc2', 'nn2')], {}, 'zkfc2 is not checking the health of nn2'],
  [['pause nn2'], {}, 'unknown: nn2 is not responding'],
  [[], { [AUTOMATIC]: undefined }, 'ready: nn2 can take over'],
  [[], { [AUTOMATIC]: false }, 'these files do not enable automatic failover', ['settings-differ']],
  [[], { [FENCING]: undefined }, 'ready: nn2 can take over'],
  [
    [],
    { [FENCING]: 'org.example.Fencer' },
    'unknown: the files and /conf disagree on the fencing methods of zkfc2',
    ['settings-differ'],
  ],
  [[], { 'dfs.namenode.http-address.hdfs-cluster.nn2': 'm2:1' }, 'unknown: /jmx of nn2 could not be read'],
])('incomplete evidence gives no finding, apart from a difference: %j %j', ([steps, files, text, ids = []]) =>
  after(steps, {}, async ({ arena }) => {
    const readiness = await checkFromOutside(arena, files);
    expect(readinessLine(readiness, Infinity)).toContain(text);
    expect(readiness.findings.map(({ id }) => id)).toEqual(ids);
  }),
);

const MOST_JOURNAL = 'unknown: a majority of the JournalNodes does not answer';
const MOST_ZOOKEEPER = 'unknown: a majority of the ZooKeeper servers does not answer';

test.for([
  [['pause jn1 jn2'], `${MOST_JOURNAL} (jn1, jn2 are not responding)`],
  [['kill jn1', 'pause jn2'], `${MOST_JOURNAL} (jn1 is down; jn2 is not responding)`],
  [['pause jn1'], 'at risk: jn1 is not responding'],
  [['pause zk1 zk2 zk3'], `${MOST_ZOOKEEPER} (zk1, zk2, zk3 are not responding)`],
  [['pause zk1 zk2'], `${MOST_ZOOKEEPER} (zk1, zk2 are not responding; zk3 is looking for a leader)`],
  [['kill zk1', 'pause zk2'], 'not ready: no ZooKeeper quorum (zk1 is down; zk3 is looking for a leader)'],
])('servers that hang are counted against their quorum: %j', ([steps, line]) =>
  after(steps, {}, async ({ arena }) => expect(readinessLine(await checkFromOutside(arena), Infinity)).toBe(line)),
);

test('half of the JournalNodes are not called a majority', () =>
  after(['pause jn1 jn2'], { journalNodes: 4 }, async ({ arena }) => {
    expect(readinessLine(await checkFromOutside(arena), Infinity)).toContain(
      'too few JournalNodes answer for a quorum',
    );
  }));

test('a JournalNode majority that hangs is reported without a standby too', () =>
  after(['kill nn2', 'pause jn2 jn3'], {}, async ({ arena }) => {
    const { unverified } = await checkFromOutside(arena);
    expect(unverified[0].summary).toBe('a majority of the JournalNodes does not answer (jn2, jn3 are not responding)');
  }));

test('a fencing command with a comma is unknown, because older releases run it', () =>
  after([], fencing('shell(echo a,b)'), async ({ arena }) => {
    expect(readinessLine(await checkFromOutside(arena))).toMatch(/^unknown: the fencing command has a comma/);
  }));

test('fencing that does nothing is not verified to be safe without JournalNodes', () =>
  after([], {}, async ({ arena }) => {
    const { unverified } = await checkFromOutside(arena, { 'dfs.namenode.shared.edits.dir': 'file:///mnt/edits' });
    expect(unverified.map(({ summary }) => summary).join()).toContain('fencing that does nothing can lose data');
  }));

test.for([
  ['', true],
  [',world:anyone:r', false],
])("as predict's advice says, an ACL on the election with %j hides the breadcrumb: %s", ([more, isHidden]) => {
  const settings = { ...CLOSED_ELECTION, 'ha.zookeeper.acl': CLOSED_ELECTION['ha.zookeeper.acl'] + more };
  return after([], { settings }, async ({ arena }) => {
    const { verdict, unverified } = await checkFromOutside(arena);
    expect([verdict, unverified.some(({ id }) => id === 'breadcrumb-mismatch')]).toEqual(['ready', isHidden]);
  });
});

test('behind an ACL, a free lock is still noticed', () =>
  after(['kill zkfc1 zkfc2', 15_000], { settings: CLOSED_ELECTION }, async ({ arena }) => {
    expect((await checkFromOutside(arena)).findings.map(({ id }) => id)).toContain('lock-mismatch');
  }));

test("the fencing methods come from the files if the NameNode's /conf has none", () =>
  after([], {}, ({ arena }) => {
    const files = [...arena.conf.settings()];
    const properties = files.filter(([key]) => key !== FENCING).map(([key, value]) => ({ key, value }));
    expect(settingsOf(files, { nameserviceId: 'hdfs-cluster', nameNodeId: 'nn2' }, { properties })).toMatchObject({
      configSource: 'mixed',
      config: { zkfc: { fencing: [{ type: 'constant', succeeds: true }] } },
    });
  }));

const NO_ADMIN = 'admin.enableServer=false';
const SSH_RISK = 'at risk: sshfence needs m1 to be up';

test.for([
  [[], {}, undefined, 'ready: nn2 can take over'],
  [[], { nameNodes: 3 }, undefined, 'ready: nn2, nn3 can take over'],
  [[], { settings: { 'dfs.ha.tail-edits.in-progress': 'true' } }, undefined, 'ready: nn2 can take over'],
  [[65_000], {}, undefined, 'ready: nn2 can take over'],
  [[], {}, NO_ADMIN, 'unknown; not seen: zkfc2 to ZooKeeper'],
  [[], fencing('sshfence'), undefined, `unknown, at best ${SSH_RISK}; not seen: fencing by zkfc2`],
  [[cut('nn2', 'jn1 jn2')], {}, undefined, 'not ready: nn2 gets no answer from the JournalNodes'],
  [[cut('nn2', 'dn1 dn2 dn3')], {}, undefined, 'not ready: nn2 gets heartbeats from too few DataNodes'],
  [[cut('zkfc3', 'zk1 zk2 zk3'), 15_000], { nameNodes: 3 }, undefined, 'at risk: zkfc3 is not in the election'],
  [['kill dn3'], {}, undefined, 'ready: nn2 can take over'],
])('--strict after %j in %j with zoo.cfg %j: %s', ([steps, shape, zoo, line]) =>
  after(steps, shape, async ({ arena }) => {
    expect(watchedLine(await checkFromOutside(arena, {}, { zoo, isStrict: true }), 80)).toBe(line);
  }),
);

test("without wchp and the AdminServer, a standby ZKFC's session is named as not seen", () =>
  after([], {}, async ({ arena }) => {
    const readiness = await checkFromOutside(arena, {}, { zoo: NO_ADMIN });
    expect(watchedLine(readiness, 80)).toBe('unknown; not seen: zkfc2 to ZooKeeper');
    expect(revealLines(readiness)).toEqual([expect.stringMatching(/AdminServer.*zk1, zk2, zk3.*wchs and wchp/)]);
  }));

/** The verdict and the seconds that it took, for a check that begins after `pauseMs`. */
async function timedCheck({ arena, pass }, pauseMs, options?) {
  await pass(pauseMs);
  const startMs = arena.clock.nowMs();
  const line = watchedLine(await checkFromOutside(arena, {}, options));
  return { line, seconds: (arena.clock.nowMs() - startMs) / 1000 };
}

test.for([10, 60])('with a metrics cache of %i s, one tail period shows that a healthy cluster is ready', (seconds) =>
  after([], {}, async (context) => {
    using _cache = cacheMetrics(context.arena, seconds * 1000);
    for (const pauseMs of [0, 500, 7000, 25_000, 49_000, 58_000]) {
      const { line, seconds } = await timedCheck(context, pauseMs);
      expect([line, seconds < 75]).toEqual(['ready: nn2 can take over', true]);
    }
  }),
);

test.for([0, 20_000, 40_000, 55_000])('a standby that loses the JournalNodes after %i ms is never ready', (atMs) =>
  after([atMs, cut('nn2', 'jn1 jn2 jn3')], {}, async (context) => {
    using _cache = cacheMetrics(context.arena, 10_000);
    const { line, seconds } = await timedCheck(context, 0);
    expect(line).toMatch(/^(unknown; not seen: nn2 to|not ready: nn2 gets no answer from the) JournalNodes$/);
    expect(seconds).toBeLessThan(75);
  }),
);

test.for([
  ['the link is seen', [], '2s', undefined, 'ready: nn2 can take over'],
  ['a finding decides', ['kill zkfc2'], '60s', undefined, 'not ready: zkfc2 is down'],
  ['waiting reveals nothing more', [], '2s', NO_ADMIN, 'unknown; not seen: zkfc2 to ZooKeeper'],
])('the check returns as soon as %s', ([, steps, period, zoo, expected]) =>
  after(steps, { settings: { 'dfs.ha.tail-edits.period': period } }, async (context) => {
    const { line, seconds } = await timedCheck(context, 0, { zoo });
    expect([line, seconds < 6]).toEqual([expected, true]);
  }),
);

test.for([
  [10, 'ready: nn2 can take over'],
  [60, 'ready: nn2 can take over'],
  [300, 'unknown: the cached metrics of nn1 did not change'],
])('--strict on a healthy cluster whose metrics are cached for %i s: %s', ([seconds, line]) =>
  after([], {}, async ({ arena, pass }) => {
    using _cache = cacheMetrics(arena, seconds * 1000);
    for (const pauseMs of [0, 7000, 25_000, 58_000].slice(0, seconds > 60 ? 1 : 4)) {
      await pass(pauseMs);
      expect(watchedLine(await checkFromOutside(arena, {}, { isStrict: true }), 80)).toContain(line);
    }
  }),
);

test('the restart that is advised for a differing setting ends the finding, also with a JournalNode down', () =>
  after(
    [(arena) => restartWith(arena, 'nn2', { 'dfs.ha.log-roll.period': '5' }), 45_000, 'kill jn3'],
    {},
    async ({ arena, pass }) => {
      const differing = async () =>
        (await checkFromOutside(arena, { 'dfs.ha.log-roll.period': '120' })).findings.filter(
          ({ id }) => id === 'settings-differ',
        );
      expect(await differing()).toMatchObject([{ roles: ['nn2'], nextStep: expect.stringMatching(/restart nn2\.$/) }]);
      await restartWith(arena, 'nn2', {});
      await pass(45_000);
      expect(await differing()).toEqual([]);
    },
  ));

test('a lab also judges the standby by its own exclude file', () =>
  after(
    [(arena) => restartWith(arena, 'nn2', { 'dfs.hosts.exclude': ALL_DATANODES }), 45_000],
    {},
    async ({ arena }) => {
      const line = readinessLine(assessReadiness(arena.map, await arena.observe()), Infinity);
      expect(line).toBe('not ready: too few DataNodes (dn1, dn2, dn3 are out of service at nn2)');
      await arena.kill(await arena.resolve(['nn1']));
      expect(await timeToWrite(arena, 15_000)).toBe(Infinity);
    },
  ));

test('one slow answer of both NameNodes does not end the check', () =>
  after(['pause nn1 nn2'], {}, async ({ arena, pass }) => {
    const checking = checkFromOutside(arena);
    await pass(7000);
    await arena.resume(await arena.resolve(['nn1', 'nn2']));
    expect((await checking).verdict).toBe('ready');
  }));

test('whichever server a single ZooKeeper address leads to, a healthy cluster has no finding', () =>
  after([], {}, async ({ arena }) => {
    for (const host of ['m1', 'm2', 'm3']) {
      const readiness = await checkFromOutside(arena, { 'ha.zookeeper.quorum': host });
      expect(readiness.findings).toEqual([]);
      expect([watchedLine(readiness), ...revealLines(readiness)].join('\n')).toMatch(
        /^ready: nn2 can take over$|^unknown; not seen: zkfc2 to ZooKeeper\nList every ZooKeeper server/,
      );
    }
  }));

test("either NameNode's web address leads to the whole cluster", () =>
  after(['kill jn3'], {}, async ({ arena }) => {
    for (const host of ['m1', 'm2'])
      expect(readinessLine(await checkAt(arena, `http://${host}:50070`))).toBe('at risk: jn3 is down');
  }));

test.for([
  [[cut('zkfc2', 'zk1 zk2 zk3'), 15_000, 'kill nn1', 15_000]],
  [[cut('zkfc1 zkfc2', 'zk1 zk2 zk3'), 15_000]],
  [['pause zk2 zk3', 30_000]],
  [[cut('zk1', 'zk2 zk3'), 30_000]],
  [['kill zk3', cut('zk1', 'zk2'), 30_000]],
])('waiting is not advised after %j, which does not end', ([steps]) =>
  after(steps, {}, async ({ arena }) => {
    const readiness = await checkFromOutside(arena, {}, { zoo: NO_ADMIN });
    expect(readiness.verdict).not.toBe('ready');
    expect(readiness.findings.map(({ nextStep }) => nextStep).join()).not.toMatch(/wait/i);
  }),
);

test.for([
  ['shell(/bin/false)', 'Failover from nn1 is stuck'],
  ['shell(sleep infinity)', 'Failover from nn1 is stuck'],
  ['shell(/opt/fence.sh)', 'Failing over nn1'],
])('while %s fails, the dashboard shows an unfinished failover', ([methods, title]) =>
  inCase(
    1,
    async ({ arena, pass }) => {
      const source = new ClusterSource(watcherOf(arena), 2000);
      const screenAfter = async (polls) => {
        for (let n = 0; n < polls; n++) await pass(2000).then(() => source.poll());
        const scene = { ...source.scene('Overview'), nowMs: arena.clock.wallMs() };
        return renderFrame(initialState(scene, { width: 120, height: 40 }))
          .map(plainText)
          .join('\n');
      };
      expect(await screenAfter(2)).toContain('nn1 ACTIVE');
      await arena.kill(await arena.resolve(['nn1']));
      await screenAfter(1);
      for (let n = 0; n < 4; n++) {
        const screen = await screenAfter(1);
        expect(screen).toContain(title);
        expect(screen).toContain('nn1 has not been fenced');
        expect(screen).not.toMatch(/Failover nn1 →|zkfc1 still holds/);
      }
    },
    { shape: { ...DEFAULT_SHAPE, ...fencing(methods) }, fencing: { unknownExitCode: 1 } },
  ),
);

test("halab's own roles are not taken for the releases that they imitate, and silent daemons for none", () =>
  after([], {}, async ({ arena }) => {
    const watcher = watcherOf(arena);
    await watcher.poll(5000);
    const software = await watcher.identify(5000).finally(() => watcher.close());
    expect(software.get('nn1')?.version).toMatch(/^3\.3\.6/);
    expect(clusterBugs(watcher.target, software)).toEqual([]);
    expect(clusterBugs(watcher.target, new Map()).map(({ version }) => version)).toEqual([null, null]);
  }));
