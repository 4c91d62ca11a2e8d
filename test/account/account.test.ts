/** The account on sequences that the simulator rarely or never produces. test/oracle compares it with the truth. */
import { expect, test } from 'vitest';
import { causeText } from '../../src/account/parts.js';
import { foldWrite } from '../../src/account/account.js';
import { progressOf, waitOf } from '../../src/account/progress.js';
import { stepOf } from '../../src/account/steps.js';
import { failoverOf, timesOf } from '../../src/account/takeover.js';
import { waitTexts } from '../../src/report/phase-bars.js';
import {
  aborted,
  accountAfter,
  CONNECT,
  cut,
  during,
  event,
  frozen,
  gone,
  injected,
  killed,
  MANUAL,
  POWER,
  probe,
  restarted,
  stopped,
  timedOut,
  unanswered,
  unprobed,
  waitEnded,
  waiting,
} from './sequences.js';
import { called } from './called.js';

const PARTITION = [
  injected(0, cut('m1', 'm2 m3')),
  event(10_000, 'zk3', 'SessionExpired', { session: 7n, timeoutMs: 10_000 }),
  event(10_000, 'zk3', 'EphemeralsDeleted', { session: 7n }),
  event(10_010, 'zkfc2', 'LockCreated', { session: 8n }),
  waiting(10_010, 'zkfc2', { ...CONNECT, attempt: 1, attempts: 2 }),
  event(20_000, 'nn1', 'RoleStopped', { code: 1 }),
  event(20_010, 'zkfc1', 'ElectionLeft'),
  waitEnded(30_010, 'zkfc2', CONNECT, true),
  event(60_010, 'zkfc2', 'ActivationRequested'),
  event(60_030, 'nn2', 'SegmentsRecovered'),
  event(60_060, 'nn2', 'BecameActive'),
];

test('a partition: the old ZKFC leaves late, and 30 s without an event are not blamed on sshfence', () => {
  const failover = failoverOf(accountAfter(...PARTITION).last, 0, () => 'default');
  expect(failover.times).toEqual({
    totalMs: 60_060,
    phases: { expire: 10_000, elect: 10, fence: 50_000, recover: 20, catchUp: 30 },
  });
  expect(failover.writeAcknowledged).toBe(false);
  expect(waitTexts(failover, 'fence')).toEqual(['ipc.client.connect.timeout = 20 s (default)', 'unexplained: 30 s']);
});

test('only a write by the new active ends serve', () => {
  const account = foldWrite(foldWrite(accountAfter(...PARTITION), 'nn1', 60_070), 'nn2', 60_100);
  expect(timesOf(account.last)).toMatchObject({ totalMs: 60_100, phases: { serve: 40 } });
});

test('a running failover has its phase and its wait, and an uncommitted expiry ends nothing', () => {
  const [expiring, fencing] = [2, 7].map((count) => accountAfter(...PARTITION.slice(0, count)));
  expect(progressOf(expiring)).toMatchObject({ phase: 'expire', isUnderWay: true });
  expect(waitOf(expiring, () => 4000).timer).toMatchObject({ startedMs: 0, timeoutMs: 4000 });
  expect(progressOf(fencing)).toMatchObject({ phase: 'fence', phaseBeganMs: 10_010 });
  expect(waitOf(fencing).text).toBe('zkfc2 is waiting for nn1 to become standby (attempt 1 of 2)');
});

test('no failover is under way after a healed cut or without a ZooKeeper quorum', () => {
  expect(progressOf(accountAfter(during(0, 500, cut('m1'))))).toBeUndefined();
  const noQuorum = [killed(0, 'zk1'), killed(0, 'zk2')];
  expect(progressOf(accountAfter(...noQuorum))).toBeUndefined();
  expect(progressOf(accountAfter(...noQuorum, killed(9, 'nn1'))).isUnderWay).toBe(false);
});

test.each([
  ['nn1 killed', [gone(10, 'nn1'), killed(30, 'nn1')]],
  ['nn1 killed', [event(0, 'zkfc1', 'HealthChanged', { to: 'SERVICE_NOT_RESPONDING' }), killed(5, 'nn1')]],
  ['m1 lost power', [injected(0, cut('m1')), killed(100, 'nn1', POWER)]],
  ['m1 lost power', [injected(0, cut('m1')), gone(10, 'nn1'), killed(100, 'nn1', POWER)]],
  [
    'jn2 killed and jn3 killed',
    [killed(0, 'jn2'), killed(0, 'jn3'), killed(1, 'zk3'), event(9, 'nn1', 'RoleStopped', { code: 1 })],
  ],
  ['nn1 left the active state', [event(0, 'nn1', 'HaStateChanged', { to: 'STANDBY' }), injected(60, cut('m1'))]],
  ['graceful failover', [killed(0, 'zk3'), event(9, 'zkfc1', 'StandbyRequested')]],
  ['graceful failover', [event(9, 'nn1', 'HaStateChanged', { to: 'STANDBY' }), event(8, 'zkfc1', 'StandbyRequested')]],
  ['zkfc1 lost the lock', [killed(0, 'zk3'), event(9, 'zkfc1', 'LockLost')]],
  ['zk2 killed and zk3 killed', [killed(0, 'zk2'), killed(5, 'zk3'), event(9000, 'zkfc1', 'LockLost')]],
])('the cause is "%s" (%#)', (text, entries) => {
  expect(causeText(progressOf(accountAfter(...entries)).takeover.cause)).toBe(text);
});

test.each([
  ['nn1 stopped', 9000, frozen(0, 1000, 'nn1'), [unanswered(9000), stopped(9000, 'nn1')]],
  ['nn1 stopped', 9000, frozen(0, 8900, 'nn1'), [unanswered(9000), stopped(9000, 'nn1')]],
  ['nn1 killed', 9000, during(0, 500, cut('m1')), [unanswered(9000), killed(9000, 'nn1')]],
  ['zkfc1 stopped and nn1 stopped', 9000, [], [stopped(9000, 'zkfc1'), stopped(9000, 'nn1')]],
  ['jn2 killed and jn3 killed', 5, [killed(0, 'jn2'), killed(5, 'jn3')], [unanswered(9000), aborted(9000, 'nn1')]],
  [
    'the ZooKeeper session of zkfc1 was closed',
    9000,
    frozen(0, 1000, 'zkfc1'),
    [event(9000, 'zkfc1', 'LockLost', { session: 7n }), event(9000, 'zk1', 'SessionClosed', { session: 7n })],
  ],
])('whichever process reports first, the cause is "%s" at %i (%#)', (text, beganMs, earlier, pair) => {
  for (const order of [pair, pair.toReversed()])
    expect(accountAfter(...earlier, ...order).running).toMatchObject({ cause: called(text), beganMs });
});

test.each([
  ['nn1 failed its health check', [frozen(0, 1000, 'nn1'), unanswered(9000)]],
  ['nn1 paused', [frozen(0, 8990, 'nn1'), unanswered(9000)]],
  ['zkfc1 lost the lock', [frozen(0, 1000, 'zkfc1'), event(9000, 'zkfc1', 'LockLost')]],
  ['jn1 stopped and jn2 stopped', [restarted(0, 'jn1'), stopped(60_000, 'jn2'), aborted(70_000, 'nn1')]],
  [
    'jn2 stopped and jn3 stopped',
    [
      restarted(0, 'jn1'),
      event(900, 'jn1', 'SegmentStarted'),
      restarted(5000, 'jn2'),
      stopped(8000, 'jn3'),
      aborted(9000, 'nn1'),
    ],
  ],
])('a disturbance that has ended is a cause only until the cluster has recovered: %s', (text, entries) => {
  expect(causeText(accountAfter(...entries).running.cause)).toBe(text);
});

test('a timer of an older recording, which does not say whether it expired, is not named', () => {
  const { last } = accountAfter(
    ...PARTITION.map((entry) => ({ ...entry, event: { ...entry.event, expired: undefined } })),
  );
  expect(
    waitTexts(
      failoverOf(last, 0, () => ''),
      'fence',
    )[0],
  ).toBe('zkfc2 waited for nn1 to become standby: 20 s');
});

test('expire is timed although no probe could read the lock', () => {
  const entries = [
    killed(0, 'nn1'),
    event(5, 'zkfc1', 'ElectionLeft'),
    event(5, 'zkfc1', 'LockLost', { session: 7n }),
    event(9, 'zk1', 'SessionClosed', { session: 7n }),
  ];
  expect(timesOf(accountAfter(unprobed(), probe('nn1'), entries).running).phases).toEqual({
    detect: 5,
    expire: 4,
  });
});

test('with manual failover, the wait for the operator is named', () => {
  const steps = ['PromotionStarted', 'SegmentsRecovered', 'BecameActive'].map((type, index) =>
    event(3000 + index, 'nn2', type),
  );
  const { last } = accountAfter(MANUAL, killed(0, 'nn1'), steps);
  expect(
    waitTexts(
      failoverOf(last, 0, () => ''),
      'recover',
    ),
  ).toEqual(['waiting for a manual transition: 3 s']);
});

test('a retry loop does not grow the account', () => {
  const round = (_, index) => timedOut(1e9 + index * 21_000, 'zkfc2', CONNECT);
  const [few, many] = [100, 400].map((length) =>
    accountAfter(...PARTITION.slice(0, 4), ...Array.from({ length }, round).flat()),
  );
  const size = ({ running, spans, timers }) => JSON.stringify([running, spans, timers]).length;
  expect(many.running.ledger.waits).toMatchObject([{ count: 400 }]);
  expect(size(many)).toBe(size(few));
});

test('ZooKeeper observers do not count towards the quorum', () => {
  const withVoters = (voters) => event(0, 'zk1', 'RoleStarted', { config: { zookeeper: { voters } } });
  const kills = [killed(10, 'zk2'), killed(10, 'zk3'), killed(20, 'nn1')];
  expect(progressOf(accountAfter(withVoters([1]), ...kills)).isUnderWay).toBe(true);
  expect(progressOf(accountAfter(withVoters([1, 2, 3]), ...kills)).isUnderWay).toBe(false);
});

test.each(['RoleStarted', 'EnsembleChanged'])('groups and weights from %s decide whether ZooKeeper works', (type) => {
  const ensemble = { voters: [1, 2, 3], groups: [[3, 1, 1].map((weight, index) => ({ sid: index + 1, weight }))] };
  const weighted = event(0, 'zk1', type, type === 'RoleStarted' ? { config: { zookeeper: ensemble } } : ensemble);
  const without = (...ids) => progressOf(accountAfter(weighted, ...ids.map((id) => killed(10, id)), killed(20, 'nn1')));
  expect(without('zk2', 'zk3').isUnderWay).toBe(true);
  expect(without('zk1').isUnderWay).toBe(false);
});

const ceded = event(0, 'zkfc1', 'StandbyRequested');
const unhealthy = event(0, 'zkfc1', 'HealthChanged', { to: 'SERVICE_UNHEALTHY' });
const fenced = [
  event(5, 'zkfc2', 'FencingStarted', { target: 'nn1' }),
  event(6, 'zkfc2', 'FencingAttempted', { target: 'nn1', method: 'sshfence', succeeded: true }),
];

test.each([
  ['demote release elect announce', ceded, []],
  ['leave expire elect fence', ceded, fenced],
  ['detect expire elect fence', unhealthy, fenced],
])('a stored failover has the steps %s', (steps, first, fencing) => {
  const { last } = accountAfter(
    first,
    event(2, 'zkfc1', 'ElectionLeft'),
    event(3, 'zk1', 'SessionClosed', { session: 7n }),
    event(4, 'zkfc2', 'LockCreated', { session: 8n }),
    ...fencing,
    event(7, 'zkfc2', 'ActivationRequested'),
    event(8, 'nn2', 'BecameActive'),
  );
  const stored = JSON.parse(JSON.stringify(failoverOf(last, 0, () => 'default')));
  expect(['detect', 'expire', 'elect', 'fence'].map((phase) => stepOf(stored, phase)).join(' ')).toBe(steps);
});

test('with manual failover, the running phase is never one of a ZKFC', () => {
  const account = accountAfter(MANUAL, killed(0, 'nn1'), event(9, 'nn2', 'PromotionStarted'));
  expect(progressOf(account)).toMatchObject({ phase: 'recover', isUnderWay: true });
});
