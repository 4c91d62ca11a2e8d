/** Which fault a failover is blamed on, and when it is said to have begun. */
import { describe, expect, test } from 'vitest';
import { causeText } from '../../src/account/parts.js';
import {
  aborted,
  accountAfter,
  became,
  ceded,
  closed,
  cluster,
  connection,
  cut,
  disk,
  during,
  elected,
  event,
  expired,
  expiring,
  fencing,
  frozen,
  gone,
  healed,
  health,
  HEALTH_CHECK,
  hold,
  injected,
  killed,
  left,
  locked,
  lockLost,
  looking,
  lossy,
  MANUAL,
  notFenced,
  paused,
  progressAfter,
  promotion,
  restarted,
  safeMode,
  seen,
  SEND_EDITS,
  slowDisk,
  started,
  stopped,
  timedOut,
  unanswered,
  unprobed,
  VACANT,
  waited,
  waiting,
} from './sequences.js';

function causeAfter(...entries) {
  const takeover = progressAfter(...entries)?.takeover;
  return takeover && `${causeText(takeover.cause)} at ${takeover.beganMs}`;
}

/** Each row has the circumstances, the cause, and the events. */
const hasCauses = (rows) =>
  test.each(rows)('%s: %s', (_, cause, ...entries) => expect(causeAfter(entries)).toBe(cause));

const ENSEMBLE = 'zk1 zk2 zk3';

describe('before the first symptom', () => {
  hasCauses([
    ['a frozen active', 'nn1 paused at 100', paused(100, 'nn1')],
    ['a frozen host', 'm1 paused at 100', paused(100, 'nn1', 'm1')],
    ['a frozen ZKFC', 'zkfc1 paused at 100', paused(100, 'zkfc1')],
    ['a ZKFC without its NameNode', 'link cut: zkfc1 ↔ nn1 at 100', injected(100, cut('zkfc1', 'nn1'))],
    ['the earlier of two threats', 'zkfc1 paused at 100', paused(100, 'zkfc1'), paused(200, 'nn1')],
    [
      'the cut that takes the last ZooKeeper server',
      'link cut: zkfc1 ↔ zk3 at 200',
      injected(100, cut('zkfc1', 'zk1 zk2')),
      injected(200, cut('zkfc1', 'zk3')),
      killed(300, 'jn1'),
    ],
    ['a frozen active without ZKFCs', 'nn1 paused at 100', MANUAL, paused(100, 'nn1')],
    ['a second pause', 'nn1 paused at 900', frozen(100, 200, 'nn1'), paused(900, 'nn1')],
    ['a pause that outlasts another', 'nn1 paused at 100', paused(100, 'nn1'), frozen(200, 300, 'jn1')],
    ['a cut that outlasts another', 'm1 isolated at 100', injected(100, cut('m1')), during(200, 300, cut('jn3'))],
    [
      'a fault from before the promotion',
      'zkfc2 paused at 120',
      VACANT,
      locked(20),
      paused(70, 'zkfc2'),
      promotion(70),
    ],
  ]);

  test.each([
    ['the standby is killed', killed(0, 'nn2')],
    ["the standby's ZKFC is killed", killed(0, 'zkfc2')],
    ['the standby fails a health check', unanswered(0, 'zkfc2'), left(0, 'zkfc2')],
    ['the standby is asked to be standby', ceded(0, 'zkfc2'), became(5, 'nn2', 'STANDBY', 'INITIALIZING')],
    ['the active passes a health check', health(0, 'HEALTHY')],
    ['a host without a NameNode is lost', gone(0, 'm3')],
    ['the ZKFC still reaches one ZooKeeper server', injected(0, cut('zkfc1', 'zk1 zk2'))],
    ['no quorum can expire the session', injected(0, cut('zkfc1', 'zk1')), killed(1, 'zk2'), killed(2, 'zk3')],
    ['only the observer cannot reach the ZKFC', seen(0, 'zkfc1', 'silent')],
    ['another session ends', expired(0, 'zk3', 9n), closed(5, 10n)],
    ['the active has resumed', frozen(0, 500, 'nn1')],
    ['no NameNode is known to be active', unprobed(), killed(0, 'nn1')],
    ['a NameNode of another nameservice is promoted', promotion(0, 'other.nn2')],
  ])('no failover follows if %s', (_, ...entries) => {
    expect(causeAfter(entries)).toBeUndefined();
  });
});

describe('without a known fault, the first symptom is named', () => {
  const unhealthy = health(100, 'UNHEALTHY');
  const entered = safeMode(0, 'nn1', 'manual');
  hasCauses([
    ['an abort', 'nn1 aborted at 100', aborted(100, 'nn1')],
    ["the ZKFC's abort", 'zkfc1 aborted at 100', aborted(100, 'zkfc1')],
    ['an expiry', 'the ZooKeeper session of zkfc1 expired at 100', expired(100)],
    ['a closed session', 'the ZooKeeper session of zkfc1 was closed at 100', closed(100)],
    ['a ZKFC that leaves', 'zkfc1 lost the lock at 100', left(100)],
    ['a new lock', 'zkfc2 acquired the lock at 100', locked(100)],
    ['a forced transition', 'nn2 was promoted at 100', event(100, 'nn2', 'SegmentsRecovered')],
    ['the ZKFC of a forced active', 'nn2 was promoted without the lock at 900', promotion(0), left(900, 'zkfc2')],
    ["an operator's safe mode", 'nn1 was put in safe mode at 100', entered, unhealthy],
    ['no answer in safe mode', 'nn1 failed its health check at 100', entered, unanswered(100)],
    ['a lack of resources', 'nn1 failed its health check at 100', safeMode(0, 'nn1', 'resources'), unhealthy],
    ['an earlier safe mode', 'nn1 failed its health check at 100', entered, event(9, 'nn1', 'SafeModeLeft'), unhealthy],
  ]);

  test('a symptom is marked as such, and a fault is not', () => {
    expect(accountAfter(unanswered(0)).running.cause.isSymptom).toBe(true);
    expect(accountAfter(killed(0, 'nn1')).running.cause.isSymptom).toBeUndefined();
  });
});

describe('after an abort of the active', () => {
  const abort = aborted(60_000, 'nn1');
  const majority = [killed(100, 'jn1'), killed(200, 'jn2')];
  const both = 'jn1 killed and jn2 killed at 200';
  const offline = cut('nn2', 'jn1 jn2');
  const blamed = 'link cut: nn2 ↔ jn1, jn2 at 0';
  const promoting = event(0, 'nn2', 'PromotionStarted');
  hasCauses([
    ['a held-up promotion of the standby', blamed, promoting, during(0, 59_900, offline), abort],
    ["the standby's link without a promotion", 'nn1 aborted at 60000', during(0, 59_900, offline), abort],
    ['a fault that ended long before', 'nn1 aborted at 60000', promoting, during(0, 9000, offline), abort],
    ['losses beyond the majority are left out', both, majority, killed(300, 'jn3'), abort],
    ['half of an even number', both, cluster({ jn: 4 }), majority, abort],
    ['other faults are left out', both, killed(0, 'zk3'), majority, abort],
    ['the majority came before another threat', both, majority, paused(300, 'zkfc1'), abort],
    ['another threat came first', 'zkfc1 paused at 0', paused(0, 'zkfc1'), majority, abort],
    ["the majority comes before the active's disk", both, majority, injected(300, disk('fullDisk', 'nn1')), abort],
    [
      'JournalNodes that cannot write',
      'disk full: jn1 and fsync failure: jn2 at 200',
      injected(100, disk('fullDisk', 'jn1')),
      injected(200, disk('failingSync', 'jn2')),
      abort,
    ],
    [
      "the active's disk comes before a minority",
      'disk read-only: nn1 at 100',
      injected(100, disk('readOnlyDisk', 'nn1')),
      killed(200, 'jn2'),
      abort,
    ],
    [
      'a majority that has just returned comes before an earlier restart',
      'link cut: nn1 ↔ jn2, jn3 at 40000',
      restarted(0, 'jn1'),
      during(40_000, 59_900, cut('nn1', 'jn2 jn3')),
      abort,
    ],
    [
      'a restart comes before an earlier pause',
      'jn2 stopped and jn3 paused at 40000',
      frozen(0, 500, 'jn1'),
      restarted(1000, 'jn2'),
      paused(40_000, 'jn3'),
      abort,
    ],
    ['a pause in this segment', 'jn1 paused and jn2 killed at 900', frozen(0, 500, 'jn1'), killed(900, 'jn2'), abort],
    ['an unreliable link', '30 % packet loss: nn1 ↔ jn1, jn2 at 100', injected(100, lossy('nn1', 'jn1 jn2')), abort],
    ['a slow disk of its own', '500 ms disk latency: nn1 at 100', injected(100, slowDisk('nn1')), abort],
    ['a fault off its path', 'nn1 aborted at 60000', injected(100, lossy('nn1', 'zk2')), killed(200, 'zk3'), abort],
    ['a fault that had ended', 'nn1 aborted at 60000', during(0, 50_000, disk('fullDisk', 'nn1')), abort],
    [
      'a fault during a health check that is still open',
      'disk full: nn1 at 0',
      injected(0, disk('fullDisk', 'nn1')),
      waiting(20_000, 'zkfc1', HEALTH_CHECK),
      healed(50_000, disk('fullDisk', 'nn1')),
      abort,
    ],
  ]);
});

describe('after a failed health check', () => {
  const failure = unanswered(60_000);
  const symptom = 'nn1 failed its health check at 60000';
  const flaky = lossy('zkfc1', 'nn1');
  const blamed = '30 % packet loss: zkfc1 ↔ nn1 at 0';
  const full = disk('fullDisk', 'nn1');
  hasCauses([
    ['an unreliable link', blamed, injected(0, flaky), killed(100, 'zk3'), failure],
    ['the later of two faults', 'disk full: nn1 at 100', injected(0, flaky), injected(100, full), failure],
    ['a fault in force comes before one that has ended', blamed, injected(0, flaky), during(9, 59_900, full), failure],
    ['the JournalNodes are not on its path', symptom, killed(0, 'jn1'), killed(0, 'jn2'), failure],
    ['a clock does not matter', symptom, injected(0, { type: 'clock', on: ['m1'], byMs: 9000 }), failure],
    ["the standby's disk does not matter", symptom, injected(0, disk('fullDisk', 'm2')), failure],
    ['a fault that ended 2 s earlier', blamed, during(0, 58_000, flaky), failure],
    ['a fault that ended before that', symptom, during(0, 57_999, flaky), failure],
    ['a pause that ended 1 s earlier', 'nn1 paused at 0', frozen(0, 59_000, 'nn1'), failure],
    ['a pause that ended before that', symptom, frozen(0, 58_999, 'nn1'), failure],
    [
      'a fault at the start of the check',
      blamed,
      during(0, 14_000, flaky),
      timedOut(15_000, 'zkfc1', HEALTH_CHECK),
      failure,
    ],
    ['an earlier check that timed out', symptom, during(0, 900, flaky), timedOut(1000, 'zkfc1', HEALTH_CHECK), failure],
    [
      'a slow check that was answered',
      symptom,
      during(0, 19_000, flaky),
      waited(20_000, 59_900, 'zkfc1', HEALTH_CHECK),
      failure,
    ],
    ["the standby's open check", symptom, during(0, 19_000, flaky), waiting(20_000, 'zkfc2', HEALTH_CHECK), failure],
    [
      'a fault at the start of a write that is still open',
      'nn1 isolated at 0',
      during(0, 44_000, cut('nn1')),
      waiting(45_000, 'nn1', SEND_EDITS),
      failure,
    ],
  ]);
});

describe('after a lost session', () => {
  const expiry = expired(60_000);
  const symptom = 'the ZooKeeper session of zkfc1 expired at 60000';
  const loss = lockLost(60_000);
  const unexplained = 'zkfc1 lost the lock at 60000';
  const offline = cut('zkfc1', ENSEMBLE);
  const blamed = 'link cut: zkfc1 ↔ zk1, zk2, zk3 at 0';
  const split = cut(ENSEMBLE, ENSEMBLE);
  const outage = [killed(0, 'zk1'), killed(0, 'zk2'), started(100, 'zk1'), started(100, 'zk2')];
  const election = (fromMs, toMs) => [looking(fromMs, 'zk1', 'zk2'), elected(toMs, 'zk3', 'zk1', 'zk2')];
  const quorumLoss = [restarted(0, 'zk2'), restarted(0, 'zk3')];
  hasCauses([
    ['a pause until the timeout began', 'zkfc1 paused at 0', frozen(0, 47_000, 'zkfc1'), killed(50_000, 'zk1'), expiry],
    ['a pause that ended before that', symptom, frozen(0, 46_999, 'zkfc1'), expiry],
    ["the ZKFC's server", 'zk1 killed at 0', killed(0, 'zk1'), killed(9, 'jn3'), expiry],
    ['an expiry that is not committed yet', 'zk1 killed at 0', killed(0, 'zk1'), expiring(59_990), loss],
    ["a server's disk", '500 ms disk latency: zk2 at 0', injected(0, slowDisk('zk2')), expiry],
    ['a link between servers', '30 % packet loss: zk2 ↔ zk3 at 0', injected(0, lossy('zk2', 'zk3')), expiry],
    ["the ZKFC's link", '30 % packet loss: zkfc1 ↔ zk1 at 0', injected(0, lossy('zkfc1', 'zk1')), loss],
    ["the NameNode's disk", symptom, injected(0, slowDisk('nn1')), expiry],
    ['a hold', symptom, injected(0, hold('no-active', 'nn1')), expiry],
    [
      'the loss of the quorum',
      'zk1 killed and link cut: zk2 ↔ zk3 at 200',
      killed(0, 'zk1'),
      killed(100, 'jn1'),
      injected(200, cut('zk2', 'zk3')),
      injected(300, slowDisk('zk2')),
      aborted(60_000, 'zkfc1'),
    ],
    ['a ZKFC that gives up', 'zk1 killed and zk2 killed at 9', killed(0, 'zk1'), killed(9, 'zk2'), left(60_000)],
    ['a new lock', 'zk1 killed at 0', killed(0, 'zk1'), locked(60_000)],
    ['a cut that led to the disconnection', blamed, during(0, 2000, offline), connection(7000, 'disconnected'), loss],
    [
      'a session that the client then finds expired',
      blamed,
      during(0, 2000, offline),
      connection(7000, 'disconnected'),
      connection(60_000, 'expired'),
      loss,
    ],
    [
      'a cut long before the disconnection',
      unexplained,
      during(0, 2000, offline),
      connection(40_000, 'disconnected'),
      loss,
    ],
    [
      'a cut after which the ZKFC reconnected',
      unexplained,
      injected(0, offline),
      connection(6000, 'disconnected'),
      healed(7000, offline),
      connection(8500, 'connected'),
      loss,
    ],
    [
      'restarts that disconnected the ZKFC',
      'zk2 stopped and zk3 stopped at 0',
      [stopped(0, 'zk2'), stopped(0, 'zk3'), connection(5, 'disconnected'), started(500, 'zk2'), started(500, 'zk3')],
      loss,
    ],
    ['restarts before the disconnection', unexplained, quorumLoss, connection(9000, 'disconnected'), loss],
    ['an election that outlasts two restarts', 'zk1 killed and zk2 killed at 0', outage, election(100, 59_900), loss],
    ['an election that ended long before', unexplained, outage, election(100, 50_000), loss],
    ['an election that began long after', unexplained, outage, election(50_000, 59_900), loss],
    [
      'an election that outlasts a cut',
      'link cut: zk1, zk2, zk3 ↔ zk1, zk2, zk3 at 0',
      injected(0, split),
      looking(4000, 'zk1', 'zk2', 'zk3'),
      healed(5000, split),
      elected(59_900, 'zk3', 'zk1', 'zk2'),
      loss,
    ],
  ]);
});

describe('after a demotion while a ZKFC without the lock is fencing', () => {
  const demotion = became(60_000, 'nn1', 'STANDBY');
  const unexplained = 'nn1 left the active state at 60000';
  const pause = frozen(10, 59_995, 'zkfc2');
  hasCauses([
    ['its pause', 'zkfc2 paused at 60000', fencing(0), pause, demotion],
    ['a cut link', 'link cut: zkfc2 ↔ nn1 at 60000', fencing(0), during(1, 59_000, cut('zkfc2', 'nn1')), demotion],
    ['a pause before the fencing', unexplained, frozen(0, 10, 'zkfc2'), fencing(20), demotion],
    ['fencing that has succeeded', unexplained, fencing(0), event(5, 'zkfc2', 'ActiveFenced'), pause, demotion],
    ['fencing that has failed', unexplained, fencing(0), notFenced(5), pause, demotion],
  ]);
});

describe('after a request to become standby', () => {
  const held = (state, on = 'nn1') => injected(0, hold(state, on));
  const graceful = 'graceful failover at 100';
  hasCauses([
    ['a hold counts from its effect', 'hold no-active: nn1 at 100', held('no-active'), ceded(100)],
    ['a hold on the host', 'hold startup: m1 at 100', held('startup', 'm1'), lockLost(100)],
    ['a lost reply', 'hold lost-reply: nn1 at 100', held('lost-reply'), event(99, 'nn1', 'ReplyLost'), ceded(100)],
    ['no reply was lost yet', graceful, held('lost-reply'), ceded(100)],
    ['a hold that does not demote', graceful, held('unresponsive'), ceded(100)],
    ['a hold on the standby', graceful, held('no-active', 'nn2'), ceded(100)],
    ['an unreliable link', graceful, injected(0, lossy('zkfc1', 'zk1')), ceded(100)],
    ['the ZKFC has resumed its session', graceful, connection(50, 'connected'), ceded(100)],
    ['the ZKFC has a new session', 'zkfc1 lost the lock at 100', connection(50, 'connected', 9n), ceded(100)],
    ['its new session has the lock', graceful, connection(50, 'connected', 9n), locked(60, 'zkfc1', 9n), ceded(100)],
    ['a demotion beside it', 'nn1 left the active state at 100', killed(0, 'zk1'), became(100, 'nn1', 'STANDBY')],
    ['a promotion beside it', 'nn2 was promoted at 100', killed(0, 'zk1'), event(100, 'nn2', 'SegmentsRecovered')],
    [
      'a forced active',
      'nn2 was promoted without the lock at 900',
      promotion(0),
      killed(99, 'zk1'),
      left(900, 'zkfc2'),
    ],
  ]);
});
