/** What a nameservice is waiting for now, and which waits a phase is said to consist of. */
import { describe, expect, test } from 'vitest';
import { frozenActiveOf, waitOf } from '../../src/account/progress.js';
import {
  activating,
  ACTIVATION,
  accountAfter,
  closed,
  cluster,
  CONNECT,
  cut,
  elected,
  event,
  expired,
  EXTENSION,
  FAILED_OVER,
  failoverAfter,
  frozen,
  gone,
  HANDED_OVER,
  HEALTH_CHECK,
  injected,
  joined,
  killed,
  left,
  locked,
  looking,
  MANUAL,
  NEW_EPOCH,
  paused,
  probe,
  promoting,
  promotion,
  REJOIN,
  released,
  restarted,
  safeMode,
  seen,
  SEND_EDITS,
  SSH,
  started,
  SYNC_LIMIT,
  takeover,
  THREAD_DUMP,
  THREE_NAMENODES,
  timedOut,
  unanswered,
  unprobed,
  VACANT,
  waited,
  waitEnded,
  waiting,
  write,
} from './sequences.js';

const FENCING = [VACANT, locked(20)];
const PROMOTING = [FENCING, activating(30), waiting(30, 'zkfc2', ACTIVATION)];
/** zkfc2 has the lock at 11 020, and nn1 still believes that it is active. */
const PARTITIONED = [injected(0, cut('m1')), expired(11_000), locked(11_020)];
const startup = safeMode(-9000, 'nn2', 'startup');

describe('the present wait', () => {
  test.each([
    ['zkfc1 is waiting for nn1 to answer a health check', paused(0, 'nn1'), waiting(300, 'zkfc1', HEALTH_CHECK)],
    [
      'zkfc1 is waiting for nn1 to answer a health check',
      unprobed(),
      probe('nn1'),
      waiting(300, 'zkfc1', HEALTH_CHECK),
    ],
    [
      'zkfc1 is waiting for a thread dump of nn1',
      [unanswered(0), waiting(0, 'zkfc1', HEALTH_CHECK), waiting(9, 'zkfc1', THREAD_DUMP)],
    ],
    ['nn1 is waiting for a JournalNode quorum', waiting(0, 'nn1', SEND_EDITS)],
    ['zkfc2 is waiting for sshfence to fence nn1', FENCING, waiting(30, 'zkfc2', SSH)],
    ['zkfc2 is waiting for nn1 to become standby', VACANT, waiting(30, 'zkfc2', CONNECT)],
    ['zkfc2 is waiting for nn2 to become active', PROMOTING],
    ['nn2 is waiting for a JournalNode quorum', PROMOTING, waiting(40, 'nn2', NEW_EPOCH)],
    ['nn2 is waiting for a JournalNode quorum', VACANT, waiting(40, 'nn2', NEW_EPOCH)],
    ['zkfc2 is waiting for nn2 to become active', PROMOTING, waiting(40, 'nn2', NEW_EPOCH), paused(50, 'nn2')],
    ['zkfc2 is waiting for nn2 to become active', PROMOTING, waiting(40, 'nn2', NEW_EPOCH), killed(50, 'nn2')],
    ['zkfc2 is waiting for nn2 to become active', PROMOTING, waited(40, 50, 'zkfc2', HEALTH_CHECK), killed(60, 'jn1')],
    ['zkfc2 is waiting for sshfence to fence nn1', FENCING, waiting(30, 'zkfc2', SSH), waited(40, 50, 'zkfc1', SSH)],
    ['zkfc2 is waiting for its turn to rejoin the election', FENCING, closed(90, 8n), waiting(90, 'zkfc2', REJOIN)],
    ['nn2 is waiting for the safe mode extension to end', waiting(-9, 'nn2', EXTENSION), FAILED_OVER],
    ['zkfc1 still holds the lock', paused(0, 'nn1')],
    [
      'Waiting for ZooKeeper to end the session of zkfc1',
      killed(0, 'nn1'),
      left(10),
      waiting(10, 'zkfc1', HEALTH_CHECK),
    ],
    ['zkfc1 still holds the lock', elected(0, 'zk3'), killed(9, 'zk1'), killed(9, 'nn1')],
    ['Waiting for the ZooKeeper session of zkfc1 to expire', injected(0, cut('m1')), waiting(300, 'nn1', SEND_EDITS)],
    [
      'Waiting for the ZooKeeper session of zkfc1 to expire',
      injected(0, cut('zkfc1')),
      waiting(9, 'zkfc1', HEALTH_CHECK),
    ],
    [
      'Waiting for the ZooKeeper session of zkfc2 to expire',
      FENCING,
      waiting(30, 'zkfc2', SSH),
      restarted(40, 'zkfc2'),
    ],
    ['Waiting for ZooKeeper to elect a leader', elected(0, 'zk1'), gone(9, 'm1')],
    ['Waiting for ZooKeeper to elect a leader', killed(0, 'nn1'), looking(9, 'zk1', 'zk2')],
  ])('is "%s" (%#)', (text, ...entries) => {
    expect(waitOf(accountAfter(entries)).text).toBe(text);
  });

  test.each([
    ['the cluster is healthy', []],
    ["the standby's health check is slow", waiting(0, 'zkfc2', HEALTH_CHECK)],
    ['the standby reads the journal', waiting(0, 'nn2', NEW_EPOCH)],
    ['the standby is in safe mode', waiting(0, 'nn2', EXTENSION)],
    ['the old active is in safe mode', waiting(-9, 'nn1', EXTENSION), HANDED_OVER],
    ['the old active is cut off and keeps trying', PARTITIONED, waiting(11_030, 'nn1', SEND_EDITS)],
    ['a third NameNode waits for the journal', THREE_NAMENODES, FENCING, waiting(30, 'nn3', NEW_EPOCH)],
    ['a ZKFC without the lock is still fencing', FENCING, waiting(30, 'zkfc1', SSH)],
    ['the old ZKFC stays out of the election', HANDED_OVER, waiting(15, 'zkfc1', REJOIN), locked(20)],
    ['the activation is answered after the promotion', PROMOTING, promotion(40)],
    ['a ZKFC pauses while no failover runs', unprobed(), waiting(0, 'zkfc2', REJOIN)],
    ['the lock is free', VACANT],
    ['ZooKeeper has no quorum', killed(0, 'zk1'), killed(0, 'zk2'), killed(9, 'nn1')],
    ['failover is manual', cluster({ zkfc: 0 }), killed(0, 'nn1'), looking(9, 'zk1', 'zk2')],
    ['a timer was replaced before it ended', waiting(0, 'nn1', SEND_EDITS), waited(9, 20, 'nn1', SEND_EDITS)],
    ['a timer ends whose start was not seen', waitEnded(0, 'nn1', SEND_EDITS, true)],
  ])('is none if %s', (_, ...entries) => {
    expect(waitOf(accountAfter(entries))).toBeUndefined();
  });

  test('names its role, its target, and the real start of a timer that was reported late', () => {
    expect(waitOf(accountAfter(waiting(1300, 'zkfc1', HEALTH_CHECK, 300)))).toMatchObject({
      kind: 'health-check',
      role: 'zkfc1',
      target: 'nn1',
      timer: { startedMs: 1000, timeoutMs: 45_000, key: HEALTH_CHECK.key },
    });
    expect(waitOf(accountAfter(paused(0, 'nn1')))).toMatchObject({ kind: 'lock', target: 'zkfc1' });
    expect(waitOf(accountAfter(paused(0, 'nn1'), looking(9, 'zk1', 'zk2'))).kind).toBe('election');
  });

  test.each([
    ['the end of the ZKFC', 100, [elected(0, 'zk3'), killed(100, 'zkfc1')]],
    ['the election of a new leader', 900, [killed(100, 'zkfc1'), elected(900, 'zk3')]],
  ])('for a session is approximate, and counts from %s', (_, startedMs, entries) => {
    expect(waitOf(accountAfter(entries), (session) => session === 7n && 4000)).toMatchObject({
      kind: 'session',
      role: 'zk3',
      target: 'zkfc1',
      timer: { startedMs, timeoutMs: 4000, key: 'ha.zookeeper.session-timeout.ms' },
      isApproximate: true,
    });
    expect(waitOf(accountAfter(entries)).timer.timeoutMs).toBe(0);
  });
});

test.each([
  ['nn1', 'the active is paused', paused(0, 'nn1')],
  ['nn1', 'it has been replaced meanwhile', paused(0, 'nn1'), released(45_000), takeover(45_020)],
  [undefined, 'the standby is paused', paused(0, 'nn2')],
  [undefined, 'the active has resumed', frozen(0, 9, 'nn1')],
  [undefined, 'the active only does not answer', seen(0, 'nn1', 'silent')],
])('a default client is blocked on %s if %s', (id, _, ...entries) => {
  expect(frozenActiveOf(accountAfter(entries))).toBe(id);
});

describe('the waits of a finished failover', () => {
  function waitsAfter(...entries) {
    const { waits, delays } = failoverAfter(entries);
    return [
      ...waits.map(({ phase, key, count, waitedMs }) => `${phase}: ${count} × ${key}, ${waitedMs}`),
      ...delays.map(({ phase, text, ms }) => `${phase}: ${text}, ${ms}`),
    ];
  }
  const session = (ms) => `expire: 1 × ha.zookeeper.session-timeout.ms, ${ms}`;
  const leaderLost = (ms, ...ids) => ids.map((id) => timedOut(ms, id, SYNC_LIMIT));
  const safeModeLeft = (wallMs, role = 'nn2') => event(wallMs, role, 'SafeModeLeft');

  test.each([
    [
      'a frozen active',
      [`detect: 1 × ${HEALTH_CHECK.key}, 45000`, `detect: 1 × ${THREAD_DUMP.key}, 20000`],
      [paused(0, 'nn1'), timedOut(500, 'zkfc1', HEALTH_CHECK), unanswered(45_500)],
      [timedOut(45_500, 'zkfc1', THREAD_DUMP), left(65_500), closed(65_505), takeover(65_520)],
    ],
    ['a killed ZKFC', [session(11_000)], killed(0, 'zkfc1'), expired(11_000), takeover(11_020)],
    [
      'a lost host with two connection attempts',
      [session(11_000), `fence: 2 × ${CONNECT.key}, 40000`],
      [PARTITIONED, timedOut(11_020, 'zkfc2', CONNECT), timedOut(11_030, 'nn1', SEND_EDITS)],
      [timedOut(31_020, 'zkfc2', CONNECT), activating(51_020), promotion(51_020)],
    ],
    [
      "a lost host with ZooKeeper's leader",
      ['expire: 1 × syncLimit, 10000', session(12_000), 'expire: ZooKeeper had no leader, 300'],
      [gone(0, 'm1'), leaderLost(0, 'zk2', 'zk3'), looking(10_000, 'zk2'), looking(10_100, 'zk3')],
      [elected(10_300, 'zk3', 'zk2'), expired(22_300), takeover(22_320)],
    ],
    [
      'two lost leaders',
      ['elect: 2 × syncLimit, 20000'],
      [VACANT, leaderLost(20, 'zk2', 'zk3'), leaderLost(10_020, 'zk2', 'zk3'), takeover(20_020)],
    ],
    [
      'a follower that is cut off',
      [session(11_000)],
      PARTITIONED[0],
      leaderLost(0, 'zk1'),
      expired(11_000),
      takeover(11_020),
    ],
    [
      'an election beside a health check',
      [`detect: 1 × ${HEALTH_CHECK.key}, 45000`],
      [paused(0, 'nn1'), waiting(0, 'zkfc1', HEALTH_CHECK), leaderLost(0, 'zk2'), looking(10_000, 'zk2', 'zk3')],
      [
        elected(10_300, 'zk3', 'zk2'),
        waitEnded(45_000, 'zkfc1', HEALTH_CHECK, true),
        released(45_000),
        takeover(45_020),
      ],
    ],
    [
      'a paused quorum',
      ['elect: ZooKeeper had no leader, 800'],
      [VACANT, paused(100, 'zk1'), frozen(200, 1000, 'zk2'), takeover(1020)],
    ],
    [
      'a restarted quorum',
      ['elect: ZooKeeper had no leader, 1100'],
      [VACANT, killed(100, 'zk1'), killed(200, 'zk2'), started(1000, 'zk2'), looking(1000, 'zk2', 'zk3')],
      [elected(1300, 'zk3', 'zk2'), takeover(1320)],
    ],
    [
      'a standby that joins late',
      ['elect: zkfc2 had not joined the election, 885'],
      [left(-9, 'zkfc2'), VACANT, joined(900, 'zkfc2'), takeover(920)],
    ],
    ['a standby that joined in time', [], joined(-9, 'zkfc2'), FAILED_OVER],
    [
      'a pause before the election',
      ['elect: zkfc2 waited for its turn to rejoin the election, 1000'],
      [VACANT, timedOut(20, 'zkfc2', REJOIN), takeover(1030)],
    ],
    [
      'a slow request, whatever its attempt',
      ['fence: zkfc2 waited for nn1 to become standby, 700'],
      [FENCING, waited(100, 400, 'zkfc2', { ...CONNECT, attempt: 1, attempts: 2 })],
      [waited(500, 900, 'zkfc2', { ...CONNECT, attempt: 2, attempts: 2 }), activating(900), promotion(900)],
    ],
    [
      'a ZKFC that is killed while it fences',
      ['fence: zkfc2 waited for sshfence to fence nn1, 800'],
      [FENCING, waiting(100, 'zkfc2', SSH), killed(900, 'zkfc2'), started(950, 'zkfc2'), takeover(990, 2, 9n)],
    ],
    [
      'a paused lock holder',
      ['fence: zkfc2 was paused, 800'],
      FENCING,
      frozen(100, 900, 'zkfc2'),
      activating(900),
      promotion(900),
    ],
    ['a paused successor', ['recover: nn2 was paused, 800'], PROMOTING, frozen(100, 900, 'nn2'), promotion(900)],
    ['a restarted successor', [], PROMOTING, restarted(100, 'nn2'), promotion(900)],
    ['a paused bystander', [], PROMOTING, frozen(100, 900, 'jn3'), promotion(900)],
    ['a slow activation', [], PROMOTING, waitEnded(900, 'zkfc2', ACTIVATION), promotion(900)],
    [
      'an activation that times out',
      [`recover: 1 × ${ACTIVATION.key}, 60000`],
      [PROMOTING, waitEnded(60_030, 'zkfc2', ACTIVATION, true), promotion(61_000)],
    ],
    [
      'a manual transition that is repeated',
      ['recover: waiting for a manual transition, 900'],
      [MANUAL, killed(0, 'nn1'), promoting(900), restarted(950, 'nn2'), promotion(2000)],
    ],
    ['a manual transition without a failure', [], MANUAL, promotion(900)],
    [
      'the extension of safe mode',
      [`serve: 1 × ${EXTENSION.key}, 20880`],
      [startup, waiting(-9000, 'nn2', EXTENSION), FAILED_OVER, waitEnded(21_000, 'nn2', EXTENSION, true)],
      [safeModeLeft(21_000), write(21_010, 'nn2')],
    ],
    ['safe mode', ['serve: nn2 was in safe mode, 780'], startup, FAILED_OVER, safeModeLeft(900), write(910, 'nn2')],
    ['safe mode from before the run', ['serve: nn2 was in safe mode, 780'], FAILED_OVER, safeModeLeft(900), write(910)],
    [
      'safe mode after the promotion',
      ['serve: nn2 was in safe mode, 700'],
      [FAILED_OVER, safeMode(200, 'nn2', 'manual'), safeModeLeft(900), write(910)],
    ],
    ["the old active's safe mode", [], FAILED_OVER, started(500, 'nn1'), safeModeLeft(900, 'nn1'), write(910)],
    ['a paused new active', ['serve: nn2 was paused, 700'], FAILED_OVER, frozen(200, 900, 'nn2'), write(910)],
    ['a paused JournalNode after the promotion', [], FAILED_OVER, frozen(200, 900, 'jn3'), write(910)],
    [
      'a slow first write',
      ['serve: nn2 waited for a JournalNode quorum, 700'],
      [FAILED_OVER, waited(200, 900, 'nn2', SEND_EDITS), write(910)],
    ],
    ['a slow health check of the new active', [], FAILED_OVER, waited(200, 900, 'zkfc2', HEALTH_CHECK), write(910)],
  ])('with %s', (_, expected, ...entries) => {
    expect(waitsAfter(entries)).toEqual(expected);
  });

  test.each([
    ['has acknowledged a write', write(150, 'nn2')],
    ['is being replaced', killed(150, 'zkfc2')],
  ])('do not change once the new active %s', (_, entry) => {
    expect(accountAfter(FAILED_OVER, entry, frozen(200, 900, 'nn2')).last).toEqual(
      accountAfter(FAILED_OVER, entry).last,
    );
  });

  test("do not include the active's safe mode before the failure", () => {
    const extension = timedOut(100, 'nn1', EXTENSION);
    expect(waitsAfter(paused(0, 'zkfc1'), extension, expired(40_000), takeover(40_020))).toEqual([session(12_000)]);
  });
});
