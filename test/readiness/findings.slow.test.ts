/** Each finding on a simulated cluster: its text, and that its next step really clears it. */
import { expect, test } from 'vitest';
import { ActiveNodeInfo } from '../../src/wire/hadoop/gen/ha-zk-info.js';
import { assessReadiness } from '../../src/readiness/assess.js';
import { CONDITIONS } from '../../src/readiness/conditions.js';
import { headlineOf, readinessLine } from '../../src/readiness/text.js';
import { waitForReadiness } from '../../src/readiness/wait.js';
import { ZooKeeperClient } from '../../src/zookeeper/client/client.js';
import { checkFromOutside } from '../observe/watched-sim.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { timeToWrite } from '../oracle/takeover.js';
import { DOCUMENTED_VERDICTS, verdictFor } from './documented.js';

const fencing = (methods) => ({ settings: { 'dfs.ha.fencing.methods': methods } });
const MANUAL = { settings: { 'dfs.ha.automatic-failover.enabled': 'false' } };
const cut = (from, to) => ({ type: 'cut', from: from.split(' '), to: to.split(' ') });
const hold = (state, id) => ({ type: 'hold', state, on: [id] });

async function moveBreadcrumb(arena) {
  const client = new ZooKeeperClient(arena.client('operator'), { connectString: 'm1:2181', sessionTimeoutMs: 5000 });
  const info = { nameserviceId: 'hdfs-cluster', namenodeId: 'nn1', hostname: 'm1', port: 8022, zkfcPort: 8019 };
  await client.setData('/hadoop-ha/hdfs-cluster/ActiveBreadCrumb', ActiveNodeInfo.encode(info).finish(), -1);
  await client.close();
}

async function startInVain(arena) {
  await expect(arena.start(await arena.resolve(['nn2']))).rejects.toMatchObject({ code: 'ROLE_DIED' });
}

/** The finding, the steps that cause it while nn1 is active, the verdict's line, and changes to the default cluster. */
const CASES = [
  ['no-active', ['kill zkfc', 'kill nn1'], 'not ready: no NameNode is active (nn1, zkfc1, zkfc2 are down)'],
  ['no-active', [cut('nn1', '*')], 'unknown: nn1 holds the lock but is unreachable'],
  ['no-active', ['pause nn1'], 'unknown: nn1 holds the lock but is paused'],
  ['no-active', [cut('m1', '*')], 'not ready: no active NameNode answers (m1 is isolated)', { zookeepers: 1 }],
  ['no-active', ['kill nn1'], 'not ready: no NameNode is active (failover is manual)', MANUAL],
  [
    'two-actives',
    ['kill zkfc', 'haadmin -transitionToActive --forceactive --forcemanual nn2'],
    'not ready: nn1, nn2 are active at the same time',
  ],
  ['active-rejects-writes', [hold('unresponsive', 'nn1')], 'at risk: nn1 is held in the state unresponsive'],
  ['active-rejects-writes', [cut('nn1', 'jn2 jn3')], 'at risk: nn1 cannot commit edits (nn1 cannot reach jn2, jn3)'],
  [
    'active-rejects-writes',
    ['kill jn1', 'start jn1', 'kill jn2'],
    'at risk: nn1 cannot commit edits (jn1 is out of sync until the next roll; jn2 is down)',
  ],
  ['manual-failover', [], 'not ready: failover is manual', MANUAL],
  ['no-standby', ['kill nn2'], 'not ready: no standby (nn2 is down)'],
  ['no-standby', ['power m2'], 'not ready: no standby (m2 has no power)'],
  ['no-standby', [cut('nn3', '*')], 'unknown: nn3 may win the election and then not serve', { nameNodes: 3 }],
  ['no-standby', ['kill nn3'], 'at risk: nn3 is down', { nameNodes: 3 }],
  [
    'no-standby',
    ['haadmin -transitionToObserver --forcemanual nn2'],
    'not ready: no standby (nn2 is in the observer state)',
  ],
  ['lock-mismatch', ['kill zkfc', 15_000], 'not ready: zkfc2 is down'],
  ['slow-detection', ['pause zkfc1'], 'at risk: zkfc1 is paused'],
  ['zookeeper-quorum', ['kill zk1 zk2'], 'not ready: no ZooKeeper quorum (zk1, zk2 are down)'],
  ['zookeeper-degraded', ['kill zk1', 5000], 'at risk: zk1 is down'],
  ['journal-quorum', ['pause jn1 jn2'], 'not ready: no JournalNode quorum (jn1, jn2 are paused)'],
  ['journal-quorum', [cut('nn2', 'jn1 jn3')], 'not ready: no JournalNode quorum for nn2 (nn2 cannot reach jn1, jn3)'],
  ['journal-degraded', ['kill jn3', 'wipe jn3', 'start jn3'], 'at risk: jn3 is not formatted'],
  ['journal-out-of-sync', ['kill jn1', 'start jn1'], 'at risk: jn1 is out of sync until the next roll'],
  [
    'journal-out-of-sync',
    [{ type: 'fullDisk', on: ['jn1'] }, 'hdfs dfs -mkdir /a', 100, 'heal'],
    'at risk: jn1 is out of sync until the next roll',
  ],
  [
    'journal-unresolved',
    [{ type: 'unresolved', from: ['*'], to: ['m3'] }],
    'not ready: nn2 cannot resolve the host of jn3 (DNS fails for m3)',
  ],
  [
    'edits-gap',
    ['hdfs dfsadmin -rollEdits', 100, 'dropSegment journalnode'],
    'not ready: edits that nn2 needs are missing',
  ],
  ['standby-unhealthy', [{ type: 'fullDisk', on: ['nn2'] }], 'not ready: nn2 is unhealthy (the disk is full on nn2)'],
  ['standby-safe-mode', ['kill nn2', 'start nn2', 6000], 'not ready: nn2 is in safe mode'],
  [
    'standby-safe-mode',
    ['kill nn3', 'start nn3', 6000],
    'unknown: nn3 may win the election and then not serve',
    { nameNodes: 3 },
  ],
  ['standby-safe-mode', ['hdfs dfsadmin -fs hdfs://m2:9000 -safemode enter'], 'not ready: nn2 is in safe mode'],
  ['standby-unreachable', [hold('unresponsive', 'nn2')], 'not ready: nn2 is held in the state unresponsive'],
  ['standby-storage', [{ type: 'readOnlyDisk', on: ['nn2'] }], 'not ready: nn2 cannot write to disk'],
  ['standby-zkfc', ['pause zkfc2'], 'not ready: zkfc2 is paused'],
  ['standby-zkfc', [cut('zkfc2', 'zk1 zk2 zk3')], 'not ready: zkfc2 cannot reach a ZooKeeper quorum'],
  ['standby-lag', [cut('nn1', 'nn2'), 'hdfs dfs -mkdir /a', 25_000], 'at risk: nn2 is lagging', { profile: 'fast' }],
  ['breadcrumb-mismatch', [moveBreadcrumb], "not ready: the breadcrumb's address is not the one that zkfc2 expects"],
  ['fencing', [], 'not ready: zkfc2 cannot fence nn1 (the fencing command always fails)', fencing('shell(exit 1)')],
  [
    'fencing',
    ['kill nn1', 10_000],
    'not ready: no NameNode is active (the fencing command has a comma; nn1 is down)',
    fencing('shell(echo a,b)'),
  ],
  ['fencing', ['power m1', 20_000], 'not ready: no NameNode is active (m1 has no power)', fencing('sshfence')],
  [
    'fencing',
    ['kill nn1', 5000, 'start nn1', 45_000],
    'not ready: no NameNode is active (the fencing command hangs)',
    fencing('shell(sleep infinity)'),
  ],
  ['fencing-needs-host', [], 'at risk: sshfence needs m1 to be up', fencing('sshfence')],
  ['no-datanode', ['kill datanode'], 'not ready: too few DataNodes (dn1, dn2, dn3 are down)'],
  ['no-datanode', [cut('nn1', 'dn1 dn2 dn3')], 'at risk: too few DataNodes for nn1 (dn1, dn2, dn3 cannot reach nn1)'],
  ['datanodes-unregistered', [cut('dn3', 'nn2')], 'at risk: dn3 cannot reach nn2'],
  [
    'checkpoint-overdue',
    [30_000],
    'at risk: a checkpoint is overdue',
    {
      profile: 'fast',
      settings: {
        'dfs.namenode.checkpoint.period': '5',
        'dfs.namenode.checkpoint.check.period': '1',
        'dfs.ha.standby.checkpoints': 'false',
      },
    },
  ],
  ['not-formatted', ['stop nn2', 'wipe nn2'], 'not ready: no standby (nn2 is not formatted)'],
  ['storage-mismatch', ['kill nn2', 'corrupt nn2', startInVain], 'not ready: no standby (nn2 has no valid fsimage)'],
  [
    'observer-blocks-reads',
    ['haadmin -transitionToObserver --forcemanual nn3', cut('nn3', 'jn1 jn2')],
    'at risk: nn3 blocks reads (nn3 cannot reach jn1, jn2)',
    { nameNodes: 3 },
  ],
];

/** A step is a time to wait, a fault, a function, or the arguments of a halab command. */
async function perform({ arena, pass, hdfs }, step) {
  if (typeof step === 'number') return pass(step);
  if (typeof step === 'function') return step(arena);
  if (typeof step === 'object') return arena.inflict(step);
  const [verb, ...words] = step.split(' ');
  if (verb === 'hdfs' || verb === 'haadmin') return hdfs(step.replace(/^hdfs /, ''), 'Y\n');
  if (verb === 'disk')
    return arena.copyData(...(await Promise.all(words.slice(1).map(async (id) => (await arena.resolve([id]))[0]))));
  if (verb === 'shell') return arena.command(words.slice(2), { host: words[0] });
  if (verb === 'heal') return arena.heal(words.length === 0 ? undefined : words);
  if (verb === 'power') return arena.losePower(words);
  const roles = await arena.resolve(words);
  return ['wipe', 'corrupt', 'dropSegment'].includes(verb)
    ? Promise.all(roles.map((role) => arena[verb](role)))
    : arena[verb](roles);
}

function after(steps, shape, work) {
  const prepare = async (context) => {
    const { arena, pass, hdfs } = context;
    const { active } = await arena.observe();
    if (active !== 'nn1') await hdfs(`haadmin -failover ${active} nn1`);
    for (const step of [2000, ...steps]) await perform(context, step);
    await pass(200);
    await work(assessReadiness(arena.map, await arena.observe()), context);
  };
  return inCase(1, prepare, { shape: { ...DEFAULT_SHAPE, ...shape } });
}

test('every finding has a case: here, in next/causes, in cluster/lasting, in observe or in kerberos.test.ts', () => {
  const elsewhere = ['client-config', 'installation-lost', 'kdc-unavailable', 'stale-keytab', 'settings-differ'];
  expect([...new Set(CASES.map(([id]) => id)), ...elsewhere].sort()).toEqual(Object.keys(CONDITIONS).sort());
});

test.for(CASES)('%s after %j', ([id, steps, line, shape]) =>
  after(steps, shape, async (readiness, context) => {
    expect(readinessLine(readiness, Infinity)).toBe(line);
    // The manual has one rule for a condition that affects one standby of several.
    if (shape?.nameNodes === undefined) expect(DOCUMENTED_VERDICTS.get(id)).toContain(verdictFor(id, readiness));
    const { command, transient, evidence, consequence, nextStep } = readiness.findings.find((each) => each.id === id);
    for (const sentence of [evidence, consequence, nextStep]) expect(sentence).toMatch(/^\S.*\.$/);
    const changesState = command !== undefined && !command.startsWith('logs ');
    if (!changesState && !transient) return;
    if (changesState) await perform(context, command);
    // A JournalNode's storage is repaired in several steps.
    for (let step = command; id === 'journal-degraded' && step !== undefined;) {
      step = assessReadiness(context.arena.map, await context.arena.observe()).next?.command;
      if (step !== undefined) await perform(context, step);
      await context.pass(200);
    }
    const until = ({ findings }) => findings.every((each) => each.id !== id);
    expect(await waitForReadiness(context.arena, { limitMs: 120_000, until })).toSatisfy(until);
    expect(await timeToWrite(context.arena, 120_000)).toBeLessThan(Infinity);
    await context.arena.heal();
    expect(await context.hdfs('dfs -cat /stored-0')).toBe('stored');
  }),
);

test.for([
  ['jn1', "would survive the loss of the active's host m1", true],
  ['jn3', "would not survive the loss of the active's host m1", false],
])('with %s down: %s', ([id, text, survives]) =>
  after([`kill ${id}`], { profile: 'fast' }, async ({ findings }, { arena }) => {
    expect(findings[0].consequence).toContain(text);
    await arena.losePower(['m1']);
    expect((await timeToWrite(arena, 200_000)) < Infinity).toBe(survives);
  }),
);

test.for([
  ['kill datanode', 'No block can be written through any NameNode. A failover does not change that.', false],
  [cut('nn2', 'dn1 dn2 dn3'), 'No block can be written through nn2. Clients are affected once nn2 is promoted.', true],
  [cut('nn1', 'dn1 dn2 dn3'), 'No block can be written through nn1.', false],
])('after %j: %s', ([step, text, isStored]) =>
  after([step], {}, async ({ findings }, { arena }) => {
    expect(findings.find(({ id }) => id === 'no-datanode').consequence).toBe(text);
    const { exitCode } = await arena.command(['hdfs', 'dfs', '-put', '-', '/now'], { stdin: 'now' });
    expect(exitCode === 0).toBe(isStored);
  }),
);

test('with both NameNodes in safe mode, the active comes first', () =>
  after(['hdfs dfsadmin -safemode enter'], {}, async (readiness) => {
    expect(headlineOf(readiness, 80).line).toBe('not ready: nn1 is in safe mode; nn2 is in safe mode');
  }));

test('manual safe mode is not to be left while its message hides missing block reports', () =>
  after(
    ['kill datanode', 'kill nn2', 'start nn2', 6000, 'hdfs dfsadmin -fs hdfs://m2:9000 -safemode enter'],
    {},
    async ({ findings }, context) => {
      const { arena } = context;
      const ofSafeMode = (all) => all.find(({ id }) => id === 'standby-safe-mode');
      for (const each of [findings, (await checkFromOutside(arena)).findings])
        expect(JSON.stringify(ofSafeMode(each))).not.toMatch(/leave-safe-mode|-safemode leave/);
      expect(ofSafeMode(findings).evidence).toContain('nn2 has no block report from dn1, dn2, dn3.');
      for (const next of ['start datanode', 10_000]) await perform(context, next);
      expect(ofSafeMode(assessReadiness(arena.map, await arena.observe()).findings).command).toContain(
        '-safemode leave',
      );
      expect(ofSafeMode((await checkFromOutside(arena)).findings).nextStep).toContain('leave-safe-mode');
    },
  ));

test.for([
  [[], fencing('shell(/opt/fence.sh)'), 'unknown: fencing depends on a script'],
  [['corrupt jn1'], {}, 'unknown: edits that nn2 needs were corrupted on jn1'],
])('what cannot be verified is unknown: %j %j', ([steps, shape, line]) =>
  after(steps, shape, (readiness) => expect(readinessLine(readiness)).toBe(line)),
);

test.for([
  ['production', 2, 600_000],
  ['fast', 3, 60_000],
])(
  'a healthy %s cluster with %i NameNodes stays ready through rolls and checkpoints',
  ([profile, nameNodes, limitMs]) =>
    after(
      [],
      {
        profile,
        nameNodes,
        settings: {
          'dfs.namenode.checkpoint.period': String(limitMs / 6000),
          'dfs.namenode.checkpoint.check.period': '2',
        },
      },
      async (_, { arena, pass, hdfs }) => {
        for (let poll = 0; poll < 100; poll++) {
          await hdfs(`dfs -mkdir /${poll}`);
          await pass(limitMs / 100);
          expect(readinessLine(assessReadiness(arena.map, await arena.observe()))).toMatch(/^ready/);
        }
      },
    ),
);
