/** The history and the overview, from entries written out by the tests. */
import { Checkpoints } from '../../src/dashboard/sources/checkpoints.js';
import { describe, expect, test } from 'vitest';
import { progressOf } from '../../src/account/progress.js';
import { renderFrame } from '../../src/dashboard/frame.js';
import { rolesText } from '../../src/dashboard/history/feed.js';
import { foldEntries, foldProbe } from '../../src/dashboard/history/history.js';
import { addLoad, noLoad, rateOf } from '../../src/dashboard/history/load.js';
import { roleIn, withRoles } from '../../src/dashboard/history/status.js';
import { update } from '../../src/dashboard/model.js';
import { ReplaySource } from '../../src/dashboard/sources/replay.js';
import { initialState } from '../../src/dashboard/state.js';
import { plainText } from '../../src/dashboard/text.js';
import { rolesOf } from '../../src/observe/cluster-state.js';
import { killActive } from '../report/samples.js';

/** Three healthy hosts, on which nn2 is active. */
const { history: healthy, nowMs: startMs } = new ReplaySource(killActive).scene();

const event = (ms, role, type, fields = {}) => ({
  kind: 'event',
  wallMs: startMs + ms,
  role,
  event: { type, ...fields },
});
const signal = (ms, type, target) => event(ms, 'lab', type, { target });
const promoted = (ms, role) => event(ms, role, 'HaStateChanged', { from: 'STANDBY', to: 'ACTIVE', txid: 9n });
const locked = (ms, role, session = 7n) => event(ms, role, 'LockCreated', { session });
const timer = (ms, role, name, timeoutMs) =>
  event(ms, role, 'TimerStarted', {
    timer: name,
    target: 'nn2',
    timeoutMs,
    key: 'the.key',
    method: 'shell(x)',
    elapsedMs: 0,
  });
const write = (ms, by, tookMs = 0) => ({
  kind: 'operation',
  wallMs: startMs + ms,
  role: 'client-1',
  operation: { outcome: 'acknowledged', by, tookMs },
});
const cut = (from, to, more = {}) => ({
  kind: 'fault',
  phase: 'begun',
  wallMs: startMs,
  role: 'lab',
  fault: {
    id: 'f1',
    fault: { type: 'cut', from: [from], to: [to], ...more },
    sinceMs: startMs,
    untilMs: startMs + 30_000,
  },
});

const after = (...entries) => foldEntries(healthy, entries);
const probed = (history, changes, since = []) =>
  foldProbe(history, { ...withRoles(history.status, ({ id }) => changes[id]), probedAt: startMs }, since);

/** The 80x24 screen, 4 s after the start. */
function screenOf(history, scene = {}, view = 'Overview', height = 24) {
  const state = initialState({ history, nowMs: startMs + 4000, logs: [], ...scene }, { width: 80, height });
  return renderFrame({ ...state, view })
    .map((line) => plainText(line).trimEnd())
    .join('\n');
}

const killed = signal(0, 'RoleKilled', 'nn2');
const paused = signal(0, 'RolePaused', 'nn2');
const unhealthy = (role, to) => event(0, role, 'HealthChanged', { from: 'SERVICE_HEALTHY', to });
const fencingFailed = (ms) => event(ms, 'zkfc1', 'FencingFailed', { target: 'nn2', reason: 'exit code 1' });

test.each([
  ['a kill that is reported after its symptom', [unhealthy('zkfc2', 'SERVICE_NOT_RESPONDING'), killed], 'nn2 killed'],
  ['a signal from outside', [unhealthy('zkfc2', 'SERVICE_NOT_RESPONDING'), signal(9, 'RoleGone', 'nn2')], 'nn2 died'],
  [
    'a kill that the process watch sees first',
    [signal(0, 'RoleGone', 'nn2'), signal(20, 'RoleKilled', 'nn2')],
    'nn2 killed',
  ],
  ['a power loss', [signal(0, 'RoleGone', 'm2')], 'm2 lost power'],
  ['a request to cede', [event(0, 'zkfc2', 'StandbyRequested', { target: 'nn2' })], 'graceful failover'],
  [
    'an expired session',
    [locked(0, 'zkfc1'), event(9, 'zkfc2', 'StandbyRequested', { target: 'nn2' })],
    'zkfc1 acquired the lock',
  ],
])('the cause of a failover after %s', (_, entries, cause) => {
  expect(screenOf(after(...entries))).toMatch(new RegExp(`cause: ${cause}( ─|\n)`));
});

test.each([
  [
    'a frozen active',
    [paused, timer(1000, 'zkfc2', 'health-check', 45_000)],
    /health check: 42 s left\n.* 3\.0 s of 45 s \(the\.key\)\n {2}▶ detect/,
  ],
  [
    'an isolated host',
    [event(0, 'zk1', 'SessionOpened', { session: 5n, timeoutMs: 10_000 }), locked(0, 'zkfc2', 5n), cut('m2', '*')],
    /session of zkfc2 to expire: about 6 s left\n.*\n {2}▶ expire/,
  ],
  [
    'a fencing script that hangs',
    [killed, locked(0, 'zkfc1'), timer(0, 'zkfc1', 'fence-method', 0)],
    /4\.0 s, no timeout/,
  ],
  ['fencing that fails', [killed, fencingFailed(1), fencingFailed(2)], /Fencing of nn2 failed 2 times: exit code 1/],
  [
    'a successor whose ZKFC dies',
    [killed, locked(1, 'zkfc1'), signal(2, 'RoleKilled', 'zkfc1')],
    /No failover is under way.*\n.*session of zkfc1 to expire[\s\S]*! zkfc1 is down/,
  ],
  ['an unhealthy standby', [unhealthy('zkfc1', 'SERVICE_UNHEALTHY'), killed], /! nn1 is unhealthy/],
  [
    'a dead standby',
    [signal(0, 'RoleKilled', 'nn1')],
    /no standby \(nn1 is down\)[\s\S]*No NameNode can take over from nn2/,
  ],
  [
    'one lost JournalNode',
    [signal(0, 'RoleKilled', 'jn1')],
    /● nn2 ACTIVE\n.*unknown: a recording[\s\S]*Failover ─+\n+ {2}lock nn2, breadcrumb nn2\n─ Timeline/,
  ],
  [
    'two lost JournalNodes',
    [signal(0, 'RoleKilled', 'jn1'), cut('nn2', 'jn3')],
    /NO WRITES[\s\S]*jn1 is down[\s\S]*nn2 cannot reach jn3/,
  ],
  [
    'an active that recovers in time',
    [paused, signal(9, 'RoleResumed', 'nn2')],
    /● nn2 ACTIVE\n.*unknown: a recording[\s\S]*Outage +9 ms +cause: nn2 paused.*\n.*stayed active.* from events/,
  ],
])('the panel explains %s', (_, entries, pattern) => {
  expect(screenOf(after(...entries))).toMatch(pattern);
});

test('a stopped lab is not reported as a set of failures', () => {
  const history = after(...rolesOf(healthy.status).map(({ id }) => event(0, id, 'RoleStopped', { code: 0 })));
  expect(screenOf({ ...history, status: { ...history.status, dir: '/lab' } })).toMatch(
    /Failover ─+\n +The lab is not running.*\n+ {2}lock unknown, breadcrumb unknown\n─ Timeline/,
  );
});

test("a client's pause before the fault does not count as waiting", () => {
  const history = after(write(-400, 'nn2'), killed, locked(9, 'zkfc1'), promoted(900, 'nn1'), write(950, 'nn1', 940));
  expect(screenOf(history)).toContain('Failover nn2 → nn1   950 ms   writer waited 950 ms');
});

describe('two NameNodes claim to be active', () => {
  const both = after(locked(1000, 'zkfc1'), promoted(1100, 'nn1'));

  test('the one that was promoted last serves', () => {
    expect(screenOf(both)).toMatch(/● nn1 ACTIVE\n[\s\S]*nn1 +● ACTIVE.*nn2 +▒ active \(stale\)/);
    expect(screenOf(both)).toMatch(/Failover nn2 → nn1[\s\S]*nn2 .*stale reads[\s\S]*\n +nn1 +─+█+\n +nn2 +█+▒+\n/);
  });

  test('the older one does not serve again when the newer one dies', () => {
    expect(screenOf(foldEntries(both, [signal(2000, 'RoleKilled', 'nn1')]))).toContain('NO ACTIVE');
  });

  test('the key that selects the active never selects the stale one', () => {
    const pressA = (history) =>
      update(initialState({ history, nowMs: startMs + 4000, logs: [] }, { width: 80, height: 24 }), {
        type: 'key',
        key: 'a',
      }).state;
    expect(pressA(both)).toMatchObject({ role: 'nn1', message: undefined });
    const alone = foldEntries(both, [signal(2000, 'RoleKilled', 'nn1')]);
    expect(pressA(alone).message?.text).toBe('No NameNode is active.');
  });

  test('the lock decides if neither promotion was observed', () => {
    expect(screenOf(probed(healthy, { nn1: { haState: 'ACTIVE' } }))).toContain('● nn2 ACTIVE');
  });
});

test.each([
  ['the process that was killed', 60_000, 'dead'],
  ['a new process', 100, 'running'],
])('a later probe that finds %s', (_, uptimeMs, state) => {
  const found = withRoles(healthy.status, ({ id }) => (id === 'nn2' ? { answers: false, uptimeMs } : undefined));
  const history = foldProbe(after(killed), { ...found, probedAt: startMs + 300 }, []);
  expect(roleIn(history.status, 'nn2').state).toBe(state);
});

describe("ZooKeeper's voters and weights", () => {
  const ALL = [1, 2, 3];
  const group = (...weights) => [weights.map((weight, index) => ({ sid: index + 1, weight }))];
  const reporting = (history, zookeeper) => {
    const server = { config: { zookeeper } };
    return probed(history, { zk1: server, zk2: server, zk3: server });
  };
  const failsOverWithout = (history, servers) => {
    const kills = [...servers, 'nn2'].map((id) => signal(10, 'RoleKilled', id));
    const [{ account }] = foldEntries(history, kills).services.values();
    return progressOf(account).isUnderWay;
  };

  test.each([
    [{ voters: [1] }, ['zk2', 'zk3'], true],
    [{ voters: [1, 2] }, ['zk1'], false],
    [{ voters: ALL, groups: group(0, 5, 1) }, ['zk1', 'zk3'], true],
    [{ voters: ALL, groups: group(0, 5, 1) }, ['zk2'], false],
  ])(
    'are taken from a probe if the servers started before the dashboard: %j without %j',
    (config, down, isExpected) => {
      expect(failsOverWithout(reporting(healthy, config), down)).toBe(isExpected);
    },
  );

  test('are not taken from a probe that missed a reconfiguration', () => {
    const reconfigured = after(event(0, 'zk1', 'EnsembleChanged', { voters: [1] }));
    expect(failsOverWithout(reporting(reconfigured, { voters: ALL }), ['zk2', 'zk3'])).toBe(true);
  });
});

test('a probe does not undo an event that arrived while it was under way', () => {
  const history = foldProbe(after(killed), healthy.status, [killed]);
  expect(roleIn(history.status, 'nn2').state).toBe('dead');
});

test.each([
  [cut('m1', 'm2'), /\n {2}└◀╌+ link cut ╌+▶┘\n/],
  [cut('m3', 'm2', { oneWay: true }), /\n {28}└◀╌+ link cut ╌+┘\n/],
  [cut('jn1', '*'), /▼jn1[\s\S]*▼ isolated 30 s left.*\n {2}└◀╌+ isolated ╌+▶┴─+┘\n/],
  [cut('nn1', 'jn1'), /▼ f1 +link cut: nn1 ↔ jn1 \(30 s left\)/],
])('a network fault is drawn between the hosts that it separates: %#', (entry, pattern) => {
  expect(screenOf(after(entry), { nowMs: startMs }, 'Overview', 26)).toMatch(pattern);
  expect(screenOf(after(entry), { nowMs: startMs })).toMatch(
    /▼ (link cut|isolated) 30 s left[\s\S]*▼ f1 .*\1.* \(30 s left\)/,
  );
});

test('the header shows no writes as soon as no NameNode acknowledges them', () => {
  const writing = after(...[3100, 3300, 3500].map((ms) => write(ms, 'nn2')));
  const scene = { writer: { lost: 0 } };
  expect(screenOf(writing, scene)).toContain('● nn2 ACTIVE  3 writes/s');
  expect(screenOf(foldEntries(writing, [signal(3900, 'RoleKilled', 'nn2')]), scene)).toContain('NO ACTIVE  0 writes/s');
});

test.each([
  [killed, 'NN down'],
  [paused, 'NN silent'],
])("a ZKFC's card calls its NameNode down only if it is: %#", (entry, text) => {
  expect(screenOf(after(entry, unhealthy('zkfc2', 'SERVICE_NOT_RESPONDING'), locked(9, 'zkfc1')))).toMatch(
    new RegExp(`zkfc2 [^│]*${text}│`),
  );
});

test('a watched NameNode that cannot be read is unknown, not failed', () => {
  const closed = { unavailable: 'kerberos', answers: false, haState: undefined };
  const history = probed(healthy, { nn1: closed, nn2: closed });
  const watched = { pollMs: 2000, endpoints: [{ role: 'nn1', address: 'm1:8020', protocol: 'RPC', ...closed }] };
  expect(screenOf(history, { watched })).toMatch(/read-only.*ACTIVE UNKNOWN[\s\S]*The state of nn2 is unknown/);
  for (const view of ['ZooKeeper', 'Journal', 'ZKFC'])
    expect(screenOf(history, { watched }, view)).toMatch(/^(?![\s\S]*so far)[\s\S]*not read from a real cluster/);
  expect(screenOf(history, { watched }, 'Endpoints')).toMatch(/nn1 +needs Kerberos +m1:8020 +RPC/);
});

test('a watched failover is not finished while the lock changes hands without a promotion', () => {
  const lost = event(2000, 'zkfc1', 'LockLost', { session: 7n, reason: 'its znode was deleted' });
  const history = after(signal(0, 'RoleGone', 'nn2'), locked(1000, 'zkfc1'), lost, locked(3000, 'zkfc1', 8n));
  const watched = { pollMs: 1000, endpoints: [] };
  expect(screenOf(history, { watched })).toContain('Failing over nn2 → nn1   4 s so far');
  expect(screenOf(foldEntries(history, [promoted(4000, 'nn1')]), { watched })).toContain(
    'Failover nn2 → nn1   about 4 s',
  );
});

test("the cut that precedes a live lab's power loss is not the cause", () => {
  const kills = ['nn2', 'zkfc2'].map((target) => event(90, 'lab', 'RoleKilled', { target, cause: 'power' }));
  expect(screenOf(after(cut('m2', '*'), ...kills))).toContain('cause: m2 lost power');
});

test('a wait that the old active ends during the failover still counts', () => {
  const resumed = [signal(2900, 'RoleResumed', 'nn2'), write(3000, 'nn2')];
  const history = after(
    write(0, 'nn2'),
    paused,
    locked(2000, 'zkfc1'),
    ...resumed,
    promoted(3100, 'nn1'),
    write(3200, 'nn1'),
  );
  expect(screenOf(history)).toContain('writer waited 3 s');
});

test('a writer that starts after the promotion does not lengthen the failover', () => {
  const history = after(killed, locked(9, 'zkfc1'), promoted(900, 'nn1'), write(3000, 'nn1'), write(3050, 'nn1'));
  expect(screenOf(history)).toMatch(/Failover nn2 → nn1 {3}900 ms {3}cause: nn2 killed ─+ 3 s ago/);
});

test('the event list merges peers and retries', () => {
  const promises = ['jn2', 'jn1', 'jn3'].map((role) => event(0, role, 'EpochPromised', { journal: 'j', epoch: 2n }));
  const { major } = after(...promises, fencingFailed(1), fencingFailed(1000)).feed;
  expect(major.slice(-2).map(({ roles, count }) => `${rolesText(roles)} ${count}`)).toEqual(['jn1-3 1', 'zkfc1 2']);
});

test('the load is spread over the time that it took', () => {
  const load = addLoad(noLoad(1000), [{ fromMs: 500, toMs: 2500, count: 40 }]);
  expect([1000, 2000, 3000, 4000].map((ms) => rateOf(load, ms))).toEqual([10, 20, 10, 0]);
});

test('a history stops growing', () => {
  const churn = (history, round) =>
    foldEntries(
      history,
      Array.from({ length: 2000 }, (_, index) => {
        const ms = (round * 2000 + index) * 1000;
        return [signal(ms, index % 2 ? 'RoleResumed' : 'RolePaused', 'jn1'), write(ms, 'nn2')];
      }).flat(),
    );
  const sizes = ({ feed, lanes, marks, writes }) => [
    feed.all.length,
    feed.major.length,
    lanes.get('jn1').length,
    marks.length,
    writes.buckets.size,
  ];
  const full = churn(healthy, 0);
  expect(sizes(churn(full, 1))).toEqual(sizes(full));
});

test('checkpoints give the history at any position, in any order', () => {
  const checkpoints = new Checkpoints(Array(6000).fill(write(0, 'nn9')), healthy);
  const counts = [6000, 5999, 5000, 1234, 499, 2000, 0];
  const total = ({ writes }) => [...writes.buckets.values()].reduce((sum, count) => sum + count, 0);
  expect(counts.map((count) => total(checkpoints.after(count)) - total(healthy))).toEqual(counts);
});
