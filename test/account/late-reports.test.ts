/** A live lab reports an end after its first effects, and several processes report within the same millisecond. */
import { expect, test } from 'vitest';
import { causeText } from '../../src/account/parts.js';
import { inForce } from '../../src/account/reach.js';
import { partsOf } from '../../src/account/state.js';
import { timesOf } from '../../src/account/takeover.js';
import {
  aborted,
  accountAfter,
  became,
  ceded,
  closed,
  CONNECT,
  cut,
  expired,
  expiring,
  failoverAfter,
  frozen,
  gone,
  HANDED_OVER,
  injected,
  killed,
  left,
  locked,
  lockLost,
  paused,
  POWER,
  progressAfter,
  released,
  seen,
  SEND_EDITS,
  SSH,
  step,
  stopped,
  takeover,
  timedOut,
  unanswered,
  VACANT,
  waiting,
} from './sequences.js';
import { called } from './called.js';

const standby = (wallMs) => became(wallMs, 'nn1', 'STANDBY', 'ACTIVE');
const hostKill = (role) => killed(0, role, { host: 'm1' });
const fenceRuns = [locked(20), waiting(30, 'zkfc2', SSH)];

test.each([
  ['a kill follows its symptom', 'nn1 killed', 100, unanswered(100), killed(1099, 'nn1')],
  ['a kill comes a second later', 'nn1 failed its health check', 100, unanswered(100), killed(1100, 'nn1')],
  ['a poll dates the end before its symptom', 'nn1 died', 100, unanswered(100), gone(60, 'nn1')],
  ['another role is killed', 'nn1 failed its health check', 100, unanswered(100), killed(200, 'jn1')],
  ['the active is paused afterwards', 'nn1 failed its health check', 100, unanswered(100), paused(200, 'nn1')],
  ['a kill follows the loss of the lock', 'zkfc1 killed', 100, lockLost(100), killed(105, 'zkfc1')],
  ['a kill follows a known cause', 'zk1 killed', 0, killed(0, 'zk1'), expired(100), killed(105, 'nn1')],
  ['a pause is followed by a kill', 'nn1 paused', 0, paused(0, 'nn1'), killed(100, 'nn1')],
  ['the end is reported during the fence', 'nn1 died', 10, released(10), fenceRuns, gone(40, 'nn1')],
  ['fencing kills the active', 'the ZooKeeper session of zkfc1 was closed', 10, closed(10), fenceRuns, gone(40, 'nn1')],
  [
    'the active dies before a fencing method runs',
    'nn1 died',
    10,
    [closed(10), locked(20), waiting(30, 'zkfc2', CONNECT)],
    gone(40, 'nn1'),
  ],
  ['the ZKFC is killed during the fence', 'zkfc1 killed', 10, closed(10), fenceRuns, killed(40, 'zkfc1')],

  ['a kill names a death', 'nn1 killed', 0, gone(0, 'nn1'), killed(999, 'nn1')],
  ['a stop names a death', 'nn1 stopped', 0, gone(0, 'nn1'), stopped(9, 'nn1')],
  ['a dead process is killed later', 'nn1 died', 0, gone(0, 'nn1'), killed(1000, 'nn1')],
  ['another role is killed after a death', 'nn1 died', 0, gone(0, 'nn1'), killed(9, 'jn1')],
  ['an aborted process is killed', 'nn1 aborted', 0, aborted(0, 'nn1'), killed(9, 'nn1')],
  ['a host is gone', 'm1 lost power', 0, gone(0, 'm1')],
  ['a power loss begins with a cut', 'm1 lost power', 0, injected(0, cut('m1')), killed(4999, 'nn1', POWER)],
  ['an isolated host loses power later', 'm1 isolated', 0, injected(0, cut('m1')), killed(5000, 'nn1', POWER)],
  ['an isolated active is killed', 'm1 isolated', 0, injected(0, cut('m1')), killed(9, 'nn1')],
  ['another host loses power', 'm1 isolated', 0, injected(0, cut('m1')), killed(9, 'jn3', POWER), killed(20, 'nn1')],

  ['a whole host is killed', 'm1 killed', 0, hostKill('nn1'), hostKill('zkfc1')],
  ['the ZKFC ends after its NameNode', 'zkfc1 killed and nn1 killed', 0, killed(0, 'nn1'), killed(5000, 'zkfc1')],
  [
    'one of two deaths gets its name',
    'zkfc1 died and nn1 killed',
    0,
    gone(0, 'zkfc1'),
    gone(0, 'nn1'),
    killed(9, 'nn1'),
  ],
  ['the ZKFC ends after it has left', 'nn1 killed', 0, VACANT, killed(20, 'zkfc1')],
  ['the ZKFC is only paused', 'zkfc1 paused', 0, paused(0, 'zkfc1'), killed(9, 'nn1')],
  ['the NameNode is only paused', 'zkfc1 killed', 0, killed(0, 'zkfc1'), paused(5, 'nn1'), killed(9, 'jn1')],
  ['both end after another cause', 'm1 isolated', 0, injected(0, cut('m1')), killed(9, 'nn1'), killed(9, 'zkfc1')],

  ['an abort and a failed check coincide', 'nn1 aborted', 100, unanswered(100), aborted(100, 'nn1')],
  ['an abort follows a failed check', 'nn1 failed its health check', 100, unanswered(100), aborted(101, 'nn1')],
  ['an abort and a demotion coincide', 'nn1 aborted', 100, standby(100), aborted(100, 'nn1')],
  ['a failed check and a demotion coincide', 'nn1 failed its health check', 100, standby(100), unanswered(100)],
  ['a failed check follows a known cause', 'nn1 killed', 100, killed(100, 'nn1'), unanswered(100)],
  ['an expiry and a failed check coincide', 'nn1 failed its health check', 100, unanswered(100), expired(100)],
  ['a request and its demotion coincide', 'graceful failover', 100, standby(100), ceded(100)],
  ['a request follows a demotion', 'nn1 left the active state', 100, standby(100), ceded(101)],
  ['a request and a failed check coincide', 'nn1 failed its health check', 100, unanswered(100), ceded(100)],
  ['a failed check leads to a request', 'nn1 failed its health check', 9, unanswered(9), standby(9), ceded(9)],
  ['an expiry leads to a request', 'zkfc1 lost the lock', 9, expiring(9), lockLost(9), standby(9), ceded(9)],
  ['an abort and the loss of the lock coincide', 'nn1 aborted', 9, lockLost(9), aborted(9, 'nn1')],
  ['a ZKFC leaves and closes its session', 'zkfc1 lost the lock', 9, left(9), locked(9), closed(9)],
  ['a request and a kill coincide', 'nn1 killed', 100, killed(100, 'nn1'), ceded(100)],
  ['a request follows the release', 'nn1 left the active state', 100, standby(100), left(100), ceded(100)],
  ['a closed session and the new lock coincide', 'the ZooKeeper session of zkfc1 was closed', 9, locked(9), closed(9)],
  ['the session is closed after the new lock', 'zkfc2 acquired the lock', 9, locked(9), closed(10)],
  ['another session is closed', 'zkfc2 acquired the lock', 9, locked(9), closed(9, 5n)],
  ['the session had expired', 'zkfc2 acquired the lock', 9, expiring(9), locked(9), closed(9)],
  ['the session is closed after a failed check', 'nn1 failed its health check', 9, unanswered(9), locked(9), closed(9)],
  ['the session is closed after a kill', 'nn1 killed', 9, killed(9, 'nn1'), locked(9), closed(9)],
])('if %s, the cause is "%s" at %i', (_, text, beganMs, ...entries) => {
  expect(progressAfter(entries).takeover).toMatchObject({ cause: called(text), beganMs });
});

test.each([
  ['nn1 killed', 'a failed check', [released(0), takeover(20), killed(200, 'nn1')]],
  ['nn1 killed', 'a death', [gone(0, 'nn1'), released(5), takeover(20), killed(200, 'nn1')]],
  ['nn1 died', 'a death by a second', [gone(0, 'nn1'), released(5), takeover(20), killed(1000, 'nn1')]],
  ['nn1 died', 'the death of another role', [gone(0, 'nn1'), takeover(20), gone(190, 'jn1'), killed(200, 'jn1')]],
  ['nn1 failed its health check', 'a kill of another role', [released(0), takeover(20), killed(200, 'jn1')]],
  ['graceful failover', 'a handover', [HANDED_OVER, takeover(20), killed(200, 'nn1')]],
  ['nn1 failed its health check', 'its return', [released(0), standby(9), takeover(20, 1), killed(200, 'nn1')]],
])('a finished failover has the cause "%s" if a kill follows %s', (text, _, entries) => {
  expect(causeText(accountAfter(entries).last.cause)).toBe(text);
});

test("a drill's failover is graceful in either order of the request and its demotion", () => {
  const orders = [
    [ceded(9), standby(9)],
    [standby(9), ceded(9)],
  ];
  const [first, second] = orders.map((events) => accountAfter(step(0, 'failover'), events).running);
  expect(first).toMatchObject({ graceful: true, cause: called('failover') });
  expect(second).toEqual(first);
});

test('a late cause keeps the phases, and dates the failover from the earlier of kill and symptom', () => {
  const { running } = accountAfter(released(100), killed(130, 'nn1'));
  expect(running.cause.atMs).toBe(100);
  expect(timesOf(running)).toEqual({ totalMs: 5, phases: { detect: 0, expire: 5 } });
});

test('if an abort reveals an earlier cause, the first phase and its waits extend back to that', () => {
  const stalled = [killed(0, 'jn1'), killed(1000, 'jn2'), timedOut(1500, 'nn1', SEND_EDITS)];
  const noticed = [unanswered(21_500), left(21_500), closed(21_500)];
  const { times, waits } = failoverAfter(stalled, noticed, aborted(21_500, 'nn1'), takeover(21_520));
  expect(times).toMatchObject({ totalMs: 20_620, phases: { detect: 20_500, expire: 0, elect: 20 } });
  expect(waits).toMatchObject([{ phase: 'detect', key: SEND_EDITS.key, waitedMs: 20_000 }]);
});

test.each([
  [[killed(0, 'nn1'), gone(9, 'nn1')], [{ verb: 'killed', target: 'nn1' }]],
  [[gone(0, 'jn3'), killed(9, 'jn3', POWER)], [{ verb: 'lost power', target: 'm3' }]],
  [[gone(0, 'm3')], Array(3).fill({ verb: 'lost power', target: 'm3' })],
  [[paused(0, 'jn1'), seen(9, 'jn1', 'paused')], [{ verb: 'paused', target: 'jn1' }]],
  [[killed(0, 'dn1'), killed(0, 'kdc')], [{ verb: 'killed', target: 'dn1' }]],
])('each lost process of the nameservice is listed once, with what was done to it (%#)', (entries, expected) => {
  expect(inForce(accountAfter(entries)).map((each) => each.injected)).toEqual(expected);
});

test('a cause names each of its disturbances, and repeats no text', () => {
  const named = (account) => [
    causeText(account.running.cause),
    partsOf(account, account.running.cause).map(({ role }) => role),
  ];
  expect(named(accountAfter(killed(0, 'zkfc1'), killed(0, 'nn1')))).toEqual([
    'zkfc1 killed and nn1 killed',
    ['zkfc1', 'nn1'],
  ]);
  expect(named(accountAfter(hostKill('zkfc1'), hostKill('nn1')))).toEqual(['m1 killed', ['zkfc1', 'nn1']]);
  expect(named(accountAfter(killed(0, 'jn1'), killed(0, 'jn2'), aborted(9, 'nn1')))[1]).toEqual(['jn1', 'jn2']);
});

test('many faults that have ended neither grow the account nor displace one in force', () => {
  const pauses = (length) => Array.from({ length }, (_, index) => frozen(100 + 10 * index, 105 + 10 * index, 'jn1'));
  const [few, many] = [40, 60].map((length) => accountAfter(paused(0, 'zkfc1'), pauses(length)));
  expect(many.disturbances).toHaveLength(few.disturbances.length);
  expect(many.disturbances.at(-1)).toMatchObject({ atMs: 690, endedMs: 695 });
  expect(inForce(many)).toMatchObject([called('zkfc1 paused')]);
});
