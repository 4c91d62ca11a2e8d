/** Whether a failover is under way, in which phase it is, and how certain it is to succeed. */
import { expect, test } from 'vitest';
import {
  activating,
  ACTIVATION,
  became,
  ceded,
  closed,
  cluster,
  cut,
  disk,
  elected,
  event,
  expired,
  gone,
  health,
  hold,
  injected,
  joined,
  killed,
  left,
  link,
  locked,
  looking,
  lossy,
  MANUAL,
  paused,
  progressAfter,
  promoting,
  restarted,
  seen,
  slowDisk,
  started,
  THREE_NAMENODES,
  unanswered,
  VACANT,
  waiting,
} from './sequences.js';

const CERTAIN = { isUnderWay: true, mayResume: false, chance: 'yes' };
const UNCERTAIN = { ...CERTAIN, chance: 'maybe' };
const HOPELESS = { ...CERTAIN, chance: 'no' };
const POSSIBLE = { isUnderWay: false, mayResume: false, chance: 'maybe' };
const LEADERLESS = { ...POSSIBLE, mayResume: true };
const STALLED = { ...POSSIBLE, chance: 'no' };

const under = (...faults) => faults.map((fault) => injected(100, fault));
const ENSEMBLE = 'zk1 zk2 zk3';
const weights = (...each) =>
  event(0, 'zk1', 'EnsembleChanged', {
    voters: each.map((_, index) => index + 1),
    groups: [each.map((weight, index) => ({ sid: index + 1, weight }))],
  });

test.each([
  ['nothing else is wrong', CERTAIN, []],
  ['a minority of each quorum is lost', CERTAIN, gone(100, 'm3')],
  ['the standby is only silent to the observer', CERTAIN, seen(100, 'nn2', 'silent')],
  ['the standby has no JournalNodes', CERTAIN, cluster({ jn: 0 }), VACANT],
  ['the ZooKeeper servers are not known', CERTAIN, cluster({ zk: 0 }), VACANT],
  ['one of two standbys is dead', CERTAIN, THREE_NAMENODES, VACANT, killed(100, 'nn2')],
  ['one of two standbys has no journal', CERTAIN, THREE_NAMENODES, VACANT, under(cut('nn2', 'jn1 jn2'))],
  ['the standby is dead', STALLED, killed(100, 'nn2')],
  ['the standby is frozen', STALLED, paused(100, 'nn2')],
  ['its ZKFC is dead', STALLED, killed(100, 'zkfc2')],
  ['its ZKFC cannot reach it', STALLED, under(cut('zkfc2', 'nn2'))],
  ['its ZKFC cannot reach ZooKeeper', STALLED, under(cut('zkfc2', ENSEMBLE))],
  ['it is held in startup', STALLED, under(hold('startup', 'nn2'))],
  ['it is an observer', STALLED, became(100, 'nn2', 'OBSERVER'), left(100, 'zkfc2')],
  ['its ZKFC has left because of a full disk', STALLED, under(disk('fullDisk', 'nn2')), left(200, 'zkfc2')],
  ['its ZKFC has left, and may rejoin', POSSIBLE, left(100, 'zkfc2')],
  [
    'it is a standby again',
    POSSIBLE,
    became(100, 'nn2', 'OBSERVER'),
    left(100, 'zkfc2'),
    became(200, 'nn2', 'STANDBY'),
  ],
  [
    'its ZKFC has started, and finds it unhealthy',
    POSSIBLE,
    restarted(100, 'zkfc2'),
    health(700, 'UNHEALTHY', 'zkfc2'),
  ],
  ['its ZKFC has started, and gets no answer', POSSIBLE, restarted(100, 'zkfc2'), unanswered(700, 'zkfc2')],
  ['its ZKFC has joined after that', CERTAIN, restarted(100, 'zkfc2'), unanswered(700, 'zkfc2'), joined(900, 'zkfc2')],
  ['its ZKFC has rejoined', CERTAIN, left(100, 'zkfc2'), joined(200, 'zkfc2')],
  ['its disk is full, but its ZKFC has not noticed', UNCERTAIN, under(disk('fullDisk', 'nn2'))],
  ['its ZKFC has an unreliable link to it', UNCERTAIN, under(lossy('zkfc2', 'nn2'))],
  ['new connections to it are refused', UNCERTAIN, under(link('refuse', '*', 'nn2', { port: 8020 }))],
  ['its ZKFC has unreliable links to ZooKeeper', UNCERTAIN, under(lossy('zkfc2', ENSEMBLE))],
  ['its ZKFC has one reliable link to ZooKeeper', CERTAIN, under(lossy('zkfc2', 'zk1 zk2'))],

  ['two JournalNodes are dead', HOPELESS, killed(100, 'jn1'), killed(100, 'jn2')],
  ['two JournalNodes cannot sync', HOPELESS, under(disk('failingSync', 'jn1 jn2'))],
  ['the links to two JournalNodes are unreliable', UNCERTAIN, under(lossy('nn2', 'jn1 jn2'))],
  ['the links to two JournalNodes are slow', UNCERTAIN, under(link('delay', 'nn2', 'jn1 jn2', { delayMs: 500 }))],
  ['the link to one JournalNode is unreliable', CERTAIN, under(lossy('nn2', 'jn1'))],
  ['two JournalNodes have slow disks', UNCERTAIN, under(slowDisk('jn1 jn2', 150, 150))],
  ['their disks are only a little slow', CERTAIN, under(slowDisk('jn1 jn2', 50))],
  ['the standby cannot resolve one JournalNode', UNCERTAIN, under(link('unresolved', 'nn2', 'm3'))],
  ['one JournalNode cannot resolve another', UNCERTAIN, under(link('unresolved', 'jn1', 'm3'))],
  ['the journal is lost and the ZKFC has left', HOPELESS, under(cut('nn2', 'jn1 jn2')), left(200, 'zkfc2')],
  [
    'one standby has no journal, and the other an unreliable one',
    UNCERTAIN,
    THREE_NAMENODES,
    VACANT,
    under(cut('nn2', 'jn1 jn2'), lossy('nn3', 'jn1 jn2')),
  ],

  ['two ZooKeeper servers are dead', STALLED, killed(100, 'zk1'), killed(100, 'zk2')],
  ['two ZooKeeper servers cannot write', STALLED, under(disk('fullDisk', 'zk1 zk2'))],
  ['one ZooKeeper server cannot write', CERTAIN, under(disk('fullDisk', 'zk1'))],
  ['the only server that reaches both others cannot write', STALLED, under(disk('fullDisk', 'zk1'), cut('zk2', 'zk3'))],
  ['the only server that reaches a quorum has no weight', STALLED, weights(0, 1, 1), under(cut('zk2', 'zk3'))],
  [
    'the only server that reaches a quorum has a weight',
    CERTAIN,
    cluster({ zk: 4 }),
    VACANT,
    under(cut('zk2 zk3 zk4', 'zk2 zk3 zk4')),
  ],
  ['ZooKeeper is electing a leader', UNCERTAIN, looking(100, 'zk1', 'zk2')],
  ['only one server is looking', CERTAIN, looking(100, 'zk1')],
  ['ZooKeeper has elected a leader', CERTAIN, looking(100, 'zk1', 'zk2', 'zk3'), elected(200, 'zk3', 'zk2')],
  ['ZooKeeper has a leader despite unreliable links', UNCERTAIN, under(lossy(ENSEMBLE, ENSEMBLE))],
  [
    'ZooKeeper has no leader, and unreliable links',
    LEADERLESS,
    under(lossy(ENSEMBLE, ENSEMBLE)),
    looking(200, 'zk1', 'zk2'),
  ],
  ['ZooKeeper has no leader, and slow disks', LEADERLESS, under(slowDisk(ENSEMBLE)), looking(200, 'zk1', 'zk2')],

  ['the new lock holder has left the election', UNCERTAIN, locked(20), left(100, 'zkfc2')],
  [
    'a promotion is running when ZooKeeper is lost',
    UNCERTAIN,
    locked(20),
    waiting(30, 'zkfc2', ACTIVATION),
    under(disk('fullDisk', ENSEMBLE)),
  ],
  ['ZooKeeper is lost before the promotion', STALLED, locked(20), under(disk('fullDisk', ENSEMBLE))],
  ['the NameNode dies in its promotion', STALLED, locked(20), waiting(30, 'zkfc2', ACTIVATION), killed(100, 'nn2')],
  [
    'the old active is back, and has the lock',
    CERTAIN,
    killed(20, 'nn2'),
    started(30, 'nn1'),
    joined(35, 'zkfc1'),
    locked(40, 'zkfc1'),
  ],
])('after a kill of the active, if %s', (_, outlook, ...entries) => {
  expect(progressAfter(VACANT, entries)).toMatchObject(outlook);
});

const flakyStandby = under(lossy('zkfc2', ENSEMBLE));

test.each([
  ['its session has expired, so that either ZKFC may win', POSSIBLE, expired(0)],
  ['its session has expired, and the other ZKFC has the lock', CERTAIN, expired(0), locked(20)],
  ['its session has expired, and the other ZKFC has lost the lock', POSSIBLE, expired(0), locked(20), closed(900, 8n)],
  ['it has failed a health check', CERTAIN, unanswered(0)],
  ['it was asked to cede', CERTAIN, ceded(0)],
  ['it has been demoted', CERTAIN, became(0, 'nn1', 'STANDBY')],
  ['its ZKFC is dead', CERTAIN, killed(0, 'zkfc1')],
  ['its ZKFC is dead, and the other has unreliable links', POSSIBLE, killed(0, 'zkfc1'), flakyStandby],
  ['it is frozen, and the other ZKFC has unreliable links', UNCERTAIN, paused(0, 'nn1'), flakyStandby],
  ['failover is manual, and it is dead', STALLED, MANUAL, killed(0, 'nn1')],
  ['failover is manual, and a promotion has begun', CERTAIN, MANUAL, killed(0, 'nn1'), promoting(9)],
  [
    'failover is manual, and the promoted NameNode dies',
    STALLED,
    MANUAL,
    killed(0, 'nn1'),
    promoting(9),
    killed(20, 'nn2'),
  ],
])('the outlook for the active if %s', (_, outlook, ...entries) => {
  expect(progressAfter(entries)).toMatchObject(outlook);
});

test.each([
  ['detect', 0, undefined, paused(0, 'nn1')],
  ['expire', 0, undefined, paused(0, 'zkfc1')],
  ['expire', 10, undefined, killed(0, 'nn1'), left(10)],
  ['elect', 15, undefined, VACANT],
  ['fence', 20, 'nn2', VACANT, locked(20)],
  ['fence', 20, 'nn2', VACANT, locked(20), killed(30, 'zkfc2')],
  ['recover', 30, 'nn2', VACANT, activating(30)],
  ['catchUp', 50, 'nn2', VACANT, event(50, 'nn2', 'SegmentsRecovered')],
  ['recover', 0, undefined, MANUAL, paused(0, 'nn1')],
  ['elect', 15, undefined, VACANT, promoting(20)],
])('the present phase is %s since %i, with the candidate %s (%#)', (phase, phaseBeganMs, to, ...entries) => {
  const progress = progressAfter(entries);
  expect([progress.phase, progress.phaseBeganMs, progress.takeover.to]).toEqual([phase, phaseBeganMs, to]);
});
