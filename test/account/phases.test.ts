/** The phases of a failover, their lengths, and the form in which results store them. */
import { describe, expect, test } from 'vitest';
import { withUnknownPhases } from '../../src/account/failover.js';
import { setbackText } from '../../src/account/progress.js';
import { failoverOf, timesOf } from '../../src/account/takeover.js';
import {
  activating,
  accountAfter,
  attempt,
  became,
  ceded,
  closed,
  CONNECT,
  CONNECT_RETRY,
  connection,
  cut,
  elected,
  event,
  expired,
  expiring,
  FAILED_OVER,
  failoverAfter,
  fencing,
  frozen,
  HANDED_OVER,
  health,
  injected,
  joined,
  killed,
  left,
  locked,
  lockLost,
  logged,
  notFenced,
  paused,
  progressAfter,
  promotion,
  REJOIN,
  released,
  restarted,
  resumed,
  SSH,
  started,
  step,
  stopped,
  takeover,
  THREE_NAMENODES,
  timedOut,
  unanswered,
  UNKNOWN_SESSION,
  VACANT,
  waited,
  write,
} from './sequences.js';

const PROMOTION = { fence: 50, recover: 20, catchUp: 30 };

test('a killed active: the stored failover has every phase, the retry of the connection, and the fencing', () => {
  const { last } = accountAfter(
    [step(1000, 'kill nn1', ['nn1']), killed(1002, 'nn1'), released(1040), locked(1060), fencing(1061)],
    [timedOut(1070, 'zkfc2', CONNECT_RETRY), attempt(2071, 'transitionToStandby', false)],
    waited(2075, 2475.4, 'zkfc2', { ...SSH, method: 'shell(/bin/true)' }),
    [attempt(2476, 'org.apache.hadoop.ha.ShellCommandFencer(/bin/true)', true), activating(2480)],
    [promotion(2480), write(2563, 'nn2')],
  );
  const ran = { by: 'zkfc2', target: 'nn1', timedOut: false, count: 1 };
  expect(failoverOf(last, 400, ({ valueMs }) => `set to ${valueMs}`)).toStrictEqual({
    from: 'nn1',
    to: 'nn2',
    beganMs: 600,
    cause: 'kill nn1',
    times: {
      totalMs: 1563,
      phases: { detect: 40, expire: 5, elect: 15, fence: 1420, recover: 20, catchUp: 30, serve: 33 },
    },
    waits: [{ phase: 'fence', key: CONNECT_RETRY.key, valueMs: 1000, count: 1, waitedMs: 1000, source: 'set to 1000' }],
    writeAcknowledged: true,
    delays: [{ phase: 'fence', text: 'zkfc2 waited for shell(/bin/true) to fence nn1', ms: 400 }],
    unexplainedMs: { detect: 40, expire: 5, elect: 15, fence: 20, recover: 20, catchUp: 30, serve: 33 },
    fencing: [
      { ...ran, method: 'transitionToStandby', succeeded: false },
      { ...ran, method: 'shell(/bin/true)', succeeded: true },
    ],
  });
});

test.each([
  ['the ZKFC is killed', { expire: 11_000, elect: 20 }, killed(0, 'zkfc1'), expired(11_000), takeover(11_020)],
  [
    'a ZKFC leaves while it is cut off',
    { expire: 11_000, elect: 20 },
    [injected(0, cut('zkfc1')), unanswered(5000), left(5000), expired(11_000), takeover(11_020)],
  ],
  [
    'the old ZKFC learns of the expiry late',
    { expire: 11_000, elect: 20 },
    [paused(0, 'zkfc1'), expired(11_000), resumed(11_005, 'zkfc1'), lockLost(11_010), left(11_010), takeover(11_020)],
  ],
  ['the new lock is reported first', { detect: 10, expire: 10, elect: 0 }, killed(0, 'nn1'), left(10), takeover(20)],
  [
    "the standby's ZKFC rejoins meanwhile",
    { detect: 10, expire: 5, elect: 5 },
    [killed(0, 'nn1'), left(2, 'zkfc2'), closed(3, 6n), joined(4, 'zkfc2'), released(10), takeover(20)],
  ],
  [
    'the lock changes hands during the fence',
    { detect: 10, expire: 5, elect: 5, fence: 2030 },
    [VACANT, locked(20), notFenced(900), lockLost(900, 'zkfc2', 8n), closed(905, 8n), takeover(2000, 2, 9n)],
  ],
  [
    'an unknown session is closed after the ZKFC has left',
    { detect: 10, expire: 5, elect: 5 },
    [UNKNOWN_SESSION, killed(0, 'nn1'), closed(3, 6n), left(10), closed(15), takeover(20)],
  ],
  [
    'the ZKFC names its unknown session',
    { detect: 10, expire: 5, elect: 5 },
    [UNKNOWN_SESSION, killed(0, 'nn1'), left(10), lockLost(10), closed(12, 6n), closed(15), takeover(20)],
  ],
  [
    'an unknown session expires after the ZKFC was killed',
    { expire: 11_000, elect: 20 },
    [UNKNOWN_SESSION, expired(-9, 'zk3', 6n), killed(0, 'zkfc1'), expired(11_000), takeover(11_020)],
  ],
  [
    'no end of an unknown session is reported',
    { detect: 10, elect: 10 },
    UNKNOWN_SESSION,
    killed(0, 'nn1'),
    left(10),
    takeover(20),
  ],
  [
    'a deposed leader expires the session',
    { expire: 11_000, elect: 20 },
    [elected(-9, 'zk3'), killed(0, 'zkfc1'), logged(9000, 'zk1', 'SessionExpired'), expired(11_000), takeover(11_020)],
  ],
])('the phases if %s', (_, phases, ...entries) => {
  const { times } = failoverAfter(entries);
  expect(times.phases).toEqual({ ...PROMOTION, ...phases });
  expect(times.totalMs).toBe(Object.values({ ...PROMOTION, ...phases }).reduce((sum, ms) => sum + ms));
});

test.each([
  ['SessionExpired', 'expired'],
  ['SessionClosed', 'closed'],
])('the steps in logs end the same phases as events, with %s', (end, release) => {
  const { last } = accountAfter(
    [logged(0, 'nn1', 'BecameStandby'), logged(100, 'zk3', end), logged(120, 'zkfc2', 'LockCreated')],
    [activating(170), logged(190, 'nn2', 'SegmentsRecovered'), logged(200, 'nn2', 'EditsCaughtUp')],
    logged(220, 'nn2', 'BecameActive'),
  );
  expect(last).toMatchObject({ from: 'nn1', to: 'nn2', release });
  expect(timesOf(last).phases).toEqual({ expire: 100, elect: 20, ...PROMOTION });
});

test.each([
  ['expired', 'the expiry is committed', expired(11_000)],
  ['expired', 'only the new lock shows the commit', [expiring(11_000), locked(11_020)]],
  [
    'expired',
    'the ZKFC has connected with a new session',
    [expiring(9000), connection(9001, 'connected', 9n), closed(9002)],
  ],
  ['expired', 'a later lock is closed', [expired(11_000), locked(11_020), closed(12_000, 8n)]],
  [
    'closed',
    'it survived an expiry that was never committed',
    [expiring(0), connection(900, 'connected'), closed(9000)],
  ],
  ['closed', 'only a deposed leader expired it', [elected(0, 'zk2'), expiring(900, 'zk3'), closed(9000)]],
])('the session has %s if %s', (release, _, entries) => {
  expect(accountAfter(entries).running.release).toBe(release);
});

test('a lock that ZooKeeper has deleted does not return when its ZKFC reports the loss', () => {
  expect(accountAfter(closed(0), lockLost(5), connection(9, 'connected', 9n)).lock).toBeUndefined();
});

test('the loss of an older lock does not replace the present one', () => {
  expect(accountAfter(paused(0, 'zkfc1'), expired(11_000), locked(11_020), lockLost(11_030)).lock.zkfc).toBe('zkfc2');
  expect(
    accountAfter(logged(0, 'zk1', 'SessionClosed'), logged(9, 'zkfc2', 'LockCreated'), lockLost(20)).lock.zkfc,
  ).toBe('zkfc2');
  expect(accountAfter(FAILED_OVER, lockLost(200)).running).toBeUndefined();
});

describe('serve', () => {
  test.each([
    ['the first write of the new active', 30, write(150, 'nn2'), write(190, 'nn2')],
    ['a write whose server is not known', 30, write(150)],
    ['a write in the millisecond of the promotion', 0, write(120, 'nn2')],
    ['no write from before the promotion', undefined, write(119)],
    ['no write during the next failover', undefined, killed(130, 'zkfc2'), write(150, 'nn2')],
  ])('ends with %s', (_, ms, ...entries) => {
    const { times, writeAcknowledged } = failoverAfter(FAILED_OVER, entries);
    expect([times.phases.serve, writeAcknowledged]).toEqual([ms, ms !== undefined]);
  });

  test('a write without a failover records nothing', () => {
    expect(accountAfter(write(0, 'nn1'))).toEqual(accountAfter());
  });

  test('the next failover does not overlap it', () => {
    expect(progressAfter(FAILED_OVER, paused(130, 'zkfc2'), write(150, 'nn2')).takeover.beganMs).toBe(150);
  });
});

describe('a failover is dropped', () => {
  const regained = [expired(0), lockLost(5), locked(20, 'zkfc1')];
  const returned = [released(0), health(900, 'HEALTHY'), joined(900, 'zkfc1'), locked(920, 'zkfc1')];

  test.each([
    ['regains the lock', regained],
    ['regains the lock after its NameNode has recovered', returned],
  ])('if the ZKFC of a NameNode that stayed active %s', (_, entries) => {
    expect(accountAfter(entries, activating(930, 'zkfc1'))).toMatchObject({ active: 'nn1', running: undefined });
    expect(accountAfter(entries).last).toBeUndefined();
  });

  test.each([
    ['the NameNode was demoted', [HANDED_OVER, locked(20, 'zkfc1')]],
    ['the NameNode was restarted', [restarted(0, 'nn1'), closed(600), locked(620, 'zkfc1')]],
    ['the NameNode is frozen', [paused(-9, 'nn1'), regained]],
    ['a health check has failed again', [expired(0), unanswered(10), locked(20, 'zkfc1')]],
    ['the lock is lost again', [paused(-9, 'nn1'), regained, closed(30, 8n), resumed(40, 'nn1')]],
    ['the ZKFC has restarted since', [paused(-9, 'nn1'), regained, restarted(30, 'zkfc1'), resumed(900, 'nn1')]],
  ])('not if %s', (_, entries) => {
    expect(accountAfter(entries).running).toMatchObject({ from: 'nn1', to: 'nn1' });
  });
});

test.each([
  ['a handover', { graceful: true, leftHealthy: true }, HANDED_OVER],
  ['a handover whose demotion failed', { leftHealthy: true }, [ceded(0), left(10), closed(15), fencing(20)]],
  ['a request to a frozen active', { leftHealthy: true }, [paused(0, 'nn1'), ceded(5), left(10), closed(15)]],
  ['a request after an expiry', {}, [expired(0), ceded(5), left(10)]],
  ['a kill', {}, VACANT],
  ['a handover after an earlier failed check', { leftHealthy: true }, [unanswered(0), joined(5, 'zkfc1'), left(10)]],
])('%s is marked as %j', (_, marks, entries) => {
  const { graceful, leftHealthy } = failoverAfter(entries, takeover(20));
  expect({ graceful, leftHealthy }).toEqual(marks);
});

describe('stoppedZkfc', () => {
  const stop = [stopped(0, 'zkfc1'), stopped(100, 'nn1')];
  const waitAfter = (...entries) => failoverAfter(entries, expired(11_000), takeover(11_020)).stoppedZkfc;

  test.each([
    ['the ZKFC is stopped first', 10_900, stop],
    ['the NameNode is stopped first', 10_800, stopped(0, 'nn1'), stopped(200, 'zkfc1')],
    [
      'the NameNode is demoted, and stopped later',
      10_900,
      stopped(0, 'zkfc1'),
      became(100, 'nn1', 'STANDBY'),
      stopped(900, 'nn1'),
    ],
    ['both are started again', 10_900, stop, started(900, 'nn1'), started(900, 'zkfc1'), killed(2000, 'zkfc1')],
    ['the standby had been restarted before', 10_900, restarted(-500, 'nn2'), stop],
    ['a new leader has restarted the timeout', 12_000, stopped(-9000, 'zkfc1'), stopped(-9000, 'nn1')],
  ])('has the time without an active if %s', (_, waitedMs, ...entries) => {
    expect(waitAfter(entries)).toEqual({ id: 'zkfc1', waitedMs });
  });

  test.each([
    ['the ZKFC was killed', killed(0, 'zkfc1'), stopped(100, 'nn1')],
    ['the NameNode kept serving', stopped(0, 'zkfc1')],
    ['the NameNode served until the expiry', stopped(0, 'zkfc1'), stopped(11_000, 'nn1')],
    ['the standby was down meanwhile', stop, restarted(200, 'nn2')],
    ["the standby's ZKFC was paused", stop, frozen(200, 900, 'zkfc2')],
    ['the other NameNode was an observer', became(-9, 'nn2', 'OBSERVER'), stop],
    ['the session was closed', stop, closed(900)],
  ])('is absent if %s', (_, ...entries) => {
    expect(waitAfter(entries)).toBeUndefined();
  });
});

describe('fencing', () => {
  const runsAfter = (...entries) =>
    accountAfter(THREE_NAMENODES, VACANT, locked(20), entries).running.fencing.map(
      ({ by, target, method, succeeded, timedOut, count }) =>
        `${count} × ${by} ${method} ${target} ${succeeded ? 'succeeded' : timedOut ? 'timed out' : 'failed'}`,
    );

  test('runs with the same outcome are counted together, in the order of their last run', () => {
    const round = (ms) => [attempt(ms, 'transitionToStandby', false), attempt(ms + 9, 'sshfence', false)];
    const others = [attempt(300, 'sshfence', false, 'zkfc3'), attempt(400, 'sshfence', false, 'zkfc2', 'nn3')];
    expect(runsAfter(round(100), round(200), others, round(500)[0], attempt(509, 'sshfence', true))).toEqual([
      '2 × zkfc2 sshfence nn1 failed',
      '1 × zkfc3 sshfence nn1 failed',
      '1 × zkfc2 sshfence nn3 failed',
      '3 × zkfc2 transitionToStandby nn1 failed',
      '1 × zkfc2 sshfence nn1 succeeded',
    ]);
  });

  test.each([
    ['transitionToStandby', CONNECT],
    ['sshfence', SSH],
  ])('%s has timed out only in the run whose timer expired', (method, timer) => {
    const refused = [waited(50_000, 50_009, 'zkfc2', timer), attempt(50_009, method, false)];
    const runs = [
      timedOut(30, 'zkfc2', timer),
      attempt(40_000, method, false),
      attempt(41_000, method, false),
      refused,
    ];
    expect(runsAfter(runs)).toEqual([`1 × zkfc2 ${method} nn1 timed out`, `2 × zkfc2 ${method} nn1 failed`]);
  });

  test("the ZKFC's other timers are not a timeout of fencing", () => {
    const runs = [timedOut(30, 'zkfc2', REJOIN), attempt(2000, 'transitionToStandby', false)];
    expect(runsAfter(runs)).toEqual(['1 × zkfc2 transitionToStandby nn1 failed']);
  });

  const refused = (wallMs) => event(wallMs, 'zkfc2', 'ActivationFailed', { target: 'nn2', reason: 'EOFException' });

  test.each([
    ['Fencing of nn1 failed once: no route', notFenced(100)],
    ['Fencing of nn1 failed 2 times: no route', notFenced(100), notFenced(200)],
    [undefined, notFenced(100), activating(200)],
    ['Promotion of nn2 failed 2 times: EOFException', activating(50), refused(100), activating(150), refused(200)],
    ['Fencing of nn1 failed once: no route', activating(50), refused(100), notFenced(200)],
  ])('the setback is %j (%#)', (text, ...entries) => {
    const { setback } = accountAfter(VACANT, locked(20), entries).running;
    expect(setback && setbackText(setback)).toBe(text);
  });
});

test('phases that the logs do not show lose their lengths, but stay in the total', () => {
  const failover = failoverAfter(FAILED_OVER);
  expect(withUnknownPhases(failover, [])).toStrictEqual(failover);
  expect(withUnknownPhases(failover, ['expire', 'elect'])).toEqual({
    ...failover,
    times: { totalMs: 120, phases: { detect: 10, ...PROMOTION } },
    unknownPhases: ['expire', 'elect'],
  });
});
