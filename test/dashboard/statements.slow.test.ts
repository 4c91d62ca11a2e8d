/** What the dashboard states about the default cluster after each kind of fault, at 80x24. */
import { expect, test } from 'vitest';
import { VIEWS } from '../../src/dashboard/state.js';
import { DEFAULT_SHAPE, inCase } from '../oracle/cases.js';
import { SimScreen } from './sim-screen.js';
import { open, perform, screenOf } from './sim/session.js';

const RUNNING_FAILOVER = /Failing over|so far|▶ [a-z]/;

const redOf = (screen) =>
  screen
    .frame()
    .flat()
    .flatMap(({ style, text }) => (style === 'bad' ? text : []))
    .join('');

/** nn1 is active at the start. */
function onScreen(play, settings = {}) {
  const screen = new SimScreen();
  const work = async ({ arena, pass, hdfs }) => {
    if (arena.lab.haStates.get('nn1') !== 'ACTIVE') await hdfs('haadmin -failover nn2 nn1');
    await pass(3000);
    await screen.watch(arena);
    const act = async (verb, ...targets) => arena[verb](await arena.resolve(targets));
    const after = async (ms, changes = {}) => {
      await pass(ms);
      return screen.text(changes);
    };
    await play({ arena, hdfs, act, after, screen });
  };
  return inCase(1, work, { shape: { ...DEFAULT_SHAPE, settings }, listeners: [screen] });
}

test('the verdict is in every view and size, also after a failover, whose age is shown', () =>
  onScreen(async ({ act, after, screen }) => {
    expect(await after(0)).toContain('Readiness  ready: nn2 can take over');
    await act('kill', 'nn1');
    expect(screen.text()).toContain('Readiness  not ready: no NameNode is active');
    expect(await after(15_000)).toMatch(/Failover nn1 → nn2 .*cause: nn1 killed ─+ 1\d s ago[\s\S]*:start nn1/);
    for (const view of VIEWS)
      for (const [width, height] of [
        [30, 5],
        [60, 15],
        [80, 24],
        [200, 50],
      ])
        expect(screen.text({ view, size: { width, height } })).toMatch(/^.*\n.*not ready: no standby/);
    const page = await after(0, { page: { kind: 'readiness' }, size: { width: 80, height: 50 } });
    expect(page).toMatch(/Evidence +nn1 is not running[\s\S]*Not verified/);
    expect(page).toMatch(/Requirements\n yes +Detect[\s\S]*\n no +nn1 runs as a standby\. nn1 is not running/);
  }));

test('a finished failover is a success with one next step, and only the dead NameNode is red', () =>
  onScreen(async ({ act, after, screen }) => {
    await act('kill', 'nn1');
    const text = await after(3000);
    expect(text.match(/no standby/g)).toHaveLength(1);
    expect(text).toContain('Next: Start nn1 to regain a standby.  :start nn1');
    expect(redOf(screen)).toMatch(/^✕ dead 3 s✕+$/);
  }));

test('manual failover is not red', () =>
  onScreen(
    async ({ after, screen }) => {
      expect(await after(0)).toContain('not ready: failover is manual');
      expect(redOf(screen)).toBe('');
    },
    { 'dfs.ha.automatic-failover.enabled': 'false' },
  ));

test('what the panel leaves out is marked, and c shows it', () =>
  onScreen(async ({ arena, act, after }) => {
    const page = { page: { kind: 'readiness' }, size: { width: 80, height: 40 } };
    await arena.inflict({ type: 'clock', on: ['m1'], byMs: 5 });
    await act('kill', 'nn1');
    await after(3000);
    expect(await after(0, page)).toMatch(/Failover nn1 → nn2[\s\S]*─ Other faults ─+\n +▼ f1 {2}clock skew/);
    for (const host of ['m1', 'm2', 'm3']) await arena.inflict({ type: 'clock', on: [host], byMs: 5 });
    const text = await after(1000);
    expect(text).toMatch(/─ Problem .* c more\n/);
    expect(text).not.toContain('▼ f4  clock skew');
    expect(await after(0, page)).toMatch(/▼ f4 {2}clock skew.*\n\n ─ Failover nn1 → nn2[\s\S]*zkfc2 took the lock/);
  }));

test('what a process reported does not count after its restart', () =>
  onScreen(async ({ act, after, screen }) => {
    screen.stopProbing();
    await act('kill', 'jn1');
    await act('start', 'jn1');
    expect(await after(2000)).toMatch(/Readiness {2}(unknown|at risk): .*jn1/);
  }));

test('a restarted JournalNode is out of sync until the next roll', () =>
  onScreen(async ({ act, after, hdfs }) => {
    await act('kill', 'jn1');
    await hdfs('dfs -mkdir /a');
    await act('start', 'jn1');
    expect(await after(2000)).toMatch(/at risk: jn1 is out of sync until the next roll[\s\S]*jn1 +out of sync/);
    expect(await after(0, { view: 'Journal' })).toMatch(/2 of 3 accept edits[\s\S]*jn1 .*out of sync/);
    await hdfs('dfsadmin -rollEdits');
    expect(await after(2000, { view: 'Journal' })).toMatch(/ {2}ready:[\s\S]*3 of 3 up/);
  }));

test('a wiped JournalNode is not formatted', () =>
  onScreen(async ({ arena, act, after }) => {
    await act('kill', 'jn3');
    await arena.wipe((await arena.resolve(['jn3']))[0]);
    await act('start', 'jn3');
    expect(await after(2000)).toMatch(/│ jn3 +not formatted/);
  }));

test('a power loss is the cause of its failover', () =>
  onScreen(async ({ arena, after }) => {
    await arena.losePower(['m1']);
    expect(await after(2000)).toMatch(/Failing over nn1 → \? .*cause: m1 lost power/);
  }));

test('without a JournalNode majority, both NameNodes abort and stay down', () =>
  onScreen(async ({ act, after, hdfs }) => {
    await act('kill', 'jn2', 'jn3');
    expect(await after(1000)).toMatch(/nn1 ACTIVE, NO WRITES[\s\S]*aborts/);
    hdfs('dfs -mkdir /a').catch(() => {});
    const text = await after(40_000);
    expect(text).toMatch(/nn1 +✕ aborted[\s\S]*nn1, nn2 aborted and must be started[\s\S]*:start jn2 jn3/);
    expect(text).not.toMatch(RUNNING_FAILOVER);
    await act('start', 'jn2', 'jn3');
    expect(await after(2000)).toContain(':start nn1 nn2');
  }));

test('a partition is not a loss of JournalNodes, and each connection attempt is counted', () =>
  onScreen(async ({ arena, after }) => {
    await arena.inflict({ type: 'cut', from: ['m1'], to: ['m2', 'm3'] });
    expect(await after(2000)).toContain('nn1 cannot reach jn2, jn3');
    expect(await after(20_000)).toContain('attempt 1 of 2');
    expect(await after(20_000)).toContain('attempt 2 of 2');
  }));

test.each([
  ['the loss of the leader and a follower', ({ act }) => act('kill', 'zk2', 'zk3'), /no ZooKeeper quorum/],
  ['the loss of both followers', ({ act }) => act('kill', 'zk1', 'zk2'), /no ZooKeeper quorum/],
  [
    'an unresponsive active',
    ({ arena }) => arena.inflict({ type: 'hold', state: 'unresponsive', on: ['nn1'] }),
    /nn1 ACTIVE, HUNG[\s\S]*held in the state unresponsive/,
  ],
  ['no ZKFC', ({ act }) => act('kill', 'zkfc'), /zkfc2 is down/],
  [
    'only an observer',
    async ({ arena, act }) => {
      await arena.command(['hdfs', 'haadmin', '-transitionToObserver', '--forcemanual', 'nn2'], { stdin: 'Y\n' });
      await act('kill', 'nn1');
    },
    /nn2 is in the observer state/,
  ],
])('no failover is under way with %s, and the reason is given', (_, inject, reason) =>
  onScreen(async (lab) => {
    await inject(lab);
    for (const text of [await lab.after(3000), await lab.after(15_000)]) {
      expect(text).toContain('No failover is under way');
      expect(text).toMatch(reason);
      expect(text).not.toMatch(RUNNING_FAILOVER);
    }
  }),
);

const ENSEMBLE = { from: ['zk1', 'zk2', 'zk3'], to: ['zk1', 'zk2', 'zk3'] };

test.each([
  ['packet loss', { type: 'loss', chance: 0.8 }],
  ['latency', { type: 'delay', delayMs: 30_000 }],
  ['a bandwidth limit', { type: 'bandwidth', bytesPerSecond: 1 }],
])('no failover is running while %s keeps ZooKeeper from a quorum', (_, fault) =>
  onScreen(async ({ arena, after }) => {
    await arena.inflict({ ...fault, ...ENSEMBLE });
    const screens = [];
    while (screens.length < 24) screens.push(await after(5000, { size: { width: 200, height: 40 } }));
    const withoutQuorum = screens.filter((text) => text.includes('no ZKFC can take the lock'));
    expect(withoutQuorum.length).toBeGreaterThan(12);
    for (const text of withoutQuorum) expect(text).not.toMatch(RUNNING_FAILOVER);
    expect(withoutQuorum.join()).toContain('No failover can proceed now');
  }),
);

test('a failover runs if ZooKeeper keeps its leader in spite of packet loss', () =>
  onScreen(async ({ arena, act, after }) => {
    await arena.inflict({ type: 'loss', chance: 0.1, ...ENSEMBLE });
    await act('pause', 'nn1');
    expect(await after(5000)).toMatch(/Trying to fail over nn1 .* so far[\s\S]*to answer a health check/);
  }));

test('the header and the verdict agree about an active whose replies are lost', () =>
  onScreen(async ({ arena, after }) => {
    await arena.inflict({ type: 'loss', chance: 0.99, from: ['nn1'], to: ['*'] });
    expect(await after(6000)).toMatch(/nn1 NOT ANSWERING[\s\S]*nn1 is not responding/);
  }));

test('the older of two actives serves stale reads', () =>
  onScreen(async ({ arena, act, after, hdfs }) => {
    await arena.inflict({ type: 'refuse', from: ['zkfc2'], to: ['nn1'] });
    await act('kill', 'zkfc1');
    expect(await after(16_000)).toMatch(/▒ nn1 STALE {2}● nn2 ACTIVE[\s\S]*nn1 .*serves stale reads and cannot commit/);
    await hdfs('dfs -mkdir hdfs://m2:9000/new');
    expect(await hdfs('dfs -ls -C hdfs://m1:9000/')).toBe('hdfs://m1:9000/stored-0\n');
  }));

test('safe mode after a restart has a countdown, on the card too, and ends with it', () =>
  onScreen(async ({ arena, act, after }) => {
    await act('kill', 'namenode');
    await arena.heal();
    const text = await after(12_000);
    expect(text).toMatch(/ACTIVE, NO WRITES[\s\S]*dfs\.namenode\.safemode\.extension/);
    const leftMs = 1000 * Number(/ACTIVE +safe (\d+) s/.exec(text)[1]);
    expect(await after(leftMs - 2000)).toContain('NO WRITES');
    expect(await after(4000)).toMatch(/● nn\d ACTIVE\n/);
  }));

test('a ZKFC that leaves the election while ZooKeeper has no quorum is disconnected', () =>
  onScreen(async ({ act, after }) => {
    await act('pause', 'zookeeper');
    await act('kill', 'nn1');
    expect(await after(15_000, { view: 'ZKFC' })).toMatch(/zkfc1 .*not in election +disconnected/);
  }));

test('followers are in the epoch of their leader before its first transaction', () =>
  onScreen(
    async ({ after }) => {
      expect((await after(0)).match(/follower +ZK ep(och)? 1/g)).toHaveLength(2);
    },
    { 'dfs.ha.automatic-failover.enabled': 'false' },
  ));

test('a failover whose fencing fails is stuck', () =>
  onScreen(
    async ({ act, after }) => {
      await act('kill', 'nn1');
      const text = await after(9000);
      expect(text).toMatch(/Failover from nn1 is stuck +9\.0 s so far.*\n +Fencing of nn1 failed \d times/);
      expect(text).not.toContain('nn1 → nn2');
    },
    { 'dfs.ha.fencing.methods': 'shell(/bin/false)' },
  ));

test.each([
  [['kill active']],
  [['pause active']],
  [['net isolate active-host']],
  [['kill dn3', 'pause active']],
  [['pause standby']],
])('after %j, the next step on screen regains a standby at once', async (faults) => {
  const source = await open({ profile: 'fast' });
  await perform(source, ['writer start', 1000, ...faults, 15_000]);
  const [, command] = /Next: .* {2}:(.*)/.exec(screenOf(source));
  await perform(source, [command, 15_000]);
  expect(screenOf(source)).toMatch(/ready: nn\d can take over|at risk: /);
  expect(screenOf(source)).toMatch(/nn\d +standby/);
});
