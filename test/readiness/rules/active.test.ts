/** Whether exactly one NameNode is active, accepts writes and holds the lock. */
import { expect, test } from 'vitest';
import { cut, disk, hold, link } from '../../account/sequences.js';
import {
  ALL_HOSTS,
  cluster,
  dead,
  fault,
  hanging,
  lockHeldBy,
  MANUAL,
  NOW_MS,
  paused,
  readinessAfter,
  refusing,
  set,
  shape,
  silent,
  stopped,
  THREE_NAMENODES,
  VACANT,
  watched,
  WATCHED,
} from './states.js';
import { blocking, doubt, next, NO_WRITES, READY, risk, testVerdicts, WAIT } from './verdicts.js';

const NO_ACTIVE = { ...NO_WRITES, ...WAIT };
const LOST_NN1 = risk('no-standby', 'nn1', 'start nn1', { condition: 'no-standby', consequence: /from nn2/ });
const MANUAL_FAILOVER = blocking('manual-failover', '', undefined);
const writing = (id, firstTxid) => set(id, { haState: 'ACTIVE', openSegment: firstTxid && { firstTxid } });
const BOTH = 'not ready: nn1, nn2 are active at the same time';
const UNDECIDED = blocking('two-actives', 'nn1 nn2', undefined, { nextStep: /^(?!Restart)/, evidence: /nn1.*nn2/ });
const REFUSED = { inElection: true, hasSession: false };
const NO_LOCK = 'at risk: nn1 is active without the lock';
const HIDDEN = { lockHolder: undefined, breadcrumb: undefined, electionUnreadable: { why: 'NoAuth', closed: true } };
const imageOf = (ageMs, txnsSince = 0) => set('nn1', { checkpoint: { atMs: NOW_MS - ageMs, txnsSince } });
/** One check period, one roll and one read of the edits. */
const GRACE_MS = 60_000 + 120_000 + 60_000;
const OVERDUE = 'at risk: a checkpoint is overdue';
const overdue = risk('checkpoint-overdue', 'nn1', 'logs nn2');

testVerdicts([
  [READY, []],
  [READY, [WATCHED]],

  // Of several actives, only the one with the newest segment can commit edits.
  [BOTH, [writing('nn2', '30')], blocking('two-actives', 'nn1 nn2', 'restart nn1')],
  [BOTH, [writing('nn2', '3')], blocking('two-actives', 'nn1 nn2', 'restart nn2')],
  [BOTH, [writing('nn2', '21')], UNDECIDED],
  [BOTH, [writing('nn2')], UNDECIDED],
  [BOTH, [WATCHED, writing('nn2', '30')], UNDECIDED],
  [
    'not ready: nn1, nn2, nn3 are active at the same time',
    [THREE_NAMENODES, writing('nn2', '30'), writing('nn3', '40')],
    blocking('two-actives', 'nn1 nn2 nn3', 'restart nn1 nn2'),
  ],
  [
    'not ready: nn1, nn2, nn3 are active at the same time',
    [THREE_NAMENODES, writing('nn2'), writing('nn3', '40')],
    blocking('two-actives', 'nn1 nn2 nn3', undefined),
  ],

  // The active rejects writes.
  [
    'at risk: nn1 is held in the state unresponsive',
    [fault(hold('unresponsive', 'nn1'))],
    risk('active-rejects-writes', 'nn1', 'heal f1', NO_WRITES),
  ],
  [
    'at risk: nn1 is in safe mode',
    [set('nn1', { safeMode: true })],
    risk('active-rejects-writes', 'nn1', 'logs nn1', NO_WRITES),
  ],
  [
    'unknown: the safe mode state of nn1 could not be read',
    [set('nn1', { safeMode: undefined })],
    doubt('active-rejects-writes'),
    next('logs nn1'),
  ],
  [
    'unknown: the RPC port of nn1 is not responding',
    [WATCHED, set('nn1', { rpcUnavailable: 'slow' })],
    doubt('active-rejects-writes'),
    next(undefined, /log of nn1/),
  ],
  [
    'at risk: nn1 has an outdated epoch',
    [set('jn1 jn2', { promisedEpoch: '2' })],
    risk('active-rejects-writes', 'nn1', 'restart nn1', {
      ...NO_WRITES,
      condition: 'epoch-fenced',
      evidence: /epoch 1.*jn1, jn2/,
    }),
  ],
  [READY, [set('jn1', { promisedEpoch: '2' })]],

  // No NameNode is active.
  [
    'not ready: no NameNode is active (nn1 is down)',
    [VACANT],
    blocking('no-active', 'nn1 nn2', undefined, {
      ...NO_ACTIVE,
      causes: 'down nn1',
      condition: 'no-active',
      evidence: /^nn1 is down; \w+: nn2\.$/,
    }),
    LOST_NN1,
    next(undefined, /^Wait/),
  ],
  [
    'not ready: no NameNode is active (a promotion is pending)',
    [set('nn1', { haState: 'STANDBY' })],
    blocking('no-active', 'nn1 nn2', undefined, { ...NO_ACTIVE, evidence: /^\w+: nn1, nn2\.$/ }),
  ],
  [
    'not ready: no NameNode is active',
    [WATCHED, set('nn1', { haState: 'STANDBY' })],
    blocking('no-active', 'nn1 nn2', undefined, { ...NO_WRITES, nextStep: /log of zkfc1/ }),
  ],
  [
    'not ready: no NameNode is active (nn1, nn2 are down)',
    [VACANT, stopped('nn2')],
    blocking('no-active', 'nn1 nn2', 'start nn1 nn2', { ...NO_WRITES, evidence: /^nn1, nn2 are down\.$/ }),
    blocking('no-standby', 'nn1 nn2', 'start nn1 nn2', { blocksPromotion: true, nextStep: 'Start nn1 and nn2.' }),
  ],
  ['unknown: nn1 is not responding', [WATCHED, hanging('nn1')], doubt('no-active')],
  ['unknown: nn1, nn2 are not responding', [WATCHED, hanging('nn1 nn2')], doubt('no-active')],
  [
    'not ready: no active NameNode answers (nn1 is paused)',
    [paused('nn1'), cluster(HIDDEN)],
    blocking('no-active', 'nn1 nn2', 'resume nn1', NO_WRITES),
    risk('no-standby', 'nn1', 'resume nn1'),
  ],
  [
    'not ready: no NameNode is active (a promotion is pending)',
    [VACANT, cluster({ breadcrumb: 'nn2', breadcrumbAddress: { host: 'm2', port: 8020 } })],
    blocking('no-active', 'nn1 nn2', undefined, NO_ACTIVE),
    LOST_NN1,
  ],
  [
    'unknown: nn1 holds the lock but is paused',
    [paused('nn1')],
    risk('no-active', 'nn1 nn2', undefined, NO_ACTIVE),
    risk('no-standby', 'nn1', 'resume nn1'),
    doubt('edits-gap'),
  ],
  [
    'not ready: no active NameNode answers (nn1 is paused)',
    [paused('nn1'), lockHeldBy(undefined)],
    blocking('no-active', 'nn1 nn2', undefined, NO_ACTIVE),
    risk('no-standby', 'nn1', 'resume nn1'),
  ],
  [
    'not ready: no active NameNode answers (nn1 is paused; zkfc1, zkfc2 are down)',
    [paused('nn1'), dead('zkfc2'), dead('zkfc1')],
    blocking('no-active', 'nn1 nn2', 'start zkfc2', NO_WRITES),
    blocking('standby-zkfc', 'zkfc2', 'start zkfc2'),
    blocking('standby-zkfc', 'zkfc1', 'start zkfc1'),
    risk('no-standby', 'nn1', 'resume nn1'),
  ],
  [
    'unknown: nn1 holds the lock but is unreachable',
    [silent('nn1'), fault(cut('nn1'))],
    risk('no-active', 'nn1 nn2', 'heal f1', NO_WRITES),
    risk('no-standby', 'nn1', 'heal f1'),
    risk('fencing', 'nn1', 'heal f1'),
    doubt('edits-gap'),
  ],
  [
    'not ready: no active NameNode answers (nn1 is starting)',
    [silent('nn1', { uptimeMs: 100 })],
    blocking('no-active', 'nn1 nn2', undefined, { ...NO_ACTIVE, nextStep: /nn1 to start/ }),
    risk('no-standby', 'nn1', undefined, WAIT),
  ],

  // With manual failover, the step is the promotion.
  ['not ready: failover is manual', [MANUAL], MANUAL_FAILOVER],
  [
    'not ready: no NameNode is active (failover is manual)',
    [MANUAL, set('nn1', { haState: 'STANDBY' })],
    blocking('no-active', 'nn1 nn2', 'haadmin -transitionToActive nn1', {
      ...NO_WRITES,
      condition: 'no-active/manual',
    }),
    MANUAL_FAILOVER,
  ],
  [
    'not ready: no NameNode is active (failover is manual)',
    [MANUAL, dead('nn1')],
    blocking('no-active', 'nn1 nn2', 'haadmin -transitionToActive --forceactive nn2', { ...NO_WRITES, causes: '' }),
    MANUAL_FAILOVER,
    LOST_NN1,
  ],
  [
    'not ready: no active NameNode answers (failover is manual; nn1 is paused)',
    [MANUAL, paused('nn1')],
    blocking('no-active', 'nn1 nn2', 'resume nn1', NO_WRITES),
    blocking('no-standby', 'nn1', 'resume nn1'),
    MANUAL_FAILOVER,
  ],
  [
    'not ready: no NameNode is active (failover is manual)',
    [watched({ zk: 0, zkfc: 0 }), refusing('nn1')],
    blocking('no-active', 'nn1 nn2', undefined, { ...NO_WRITES, nextStep: /^Check/ }),
    MANUAL_FAILOVER,
    risk('no-standby', 'nn1', undefined),
  ],
  ['not ready: failover is manual', [WATCHED, set('namenode', { automaticFailover: false })], MANUAL_FAILOVER],
  [
    'unknown: the NameNodes disagree on dfs.ha.automatic-failover.enabled',
    [WATCHED, set('nn2', { automaticFailover: false })],
    doubt('manual-failover'),
  ],
  [
    'unknown: ZooKeeper and the ZKFCs were not read: these files do not enable automatic failover',
    [watched({ zk: 0, zkfc: 0 }), set('namenode', { automaticFailover: true })],
    doubt('manual-failover'),
  ],
  [READY, [WATCHED, set('namenode', { automaticFailover: undefined })]],

  // The cluster as a whole.
  [
    'not ready: no standby is configured',
    [shape({ nn: 1, zkfc: 0 })],
    blocking('no-standby', '', undefined, { condition: 'no-standby/not-configured' }),
  ],
  [
    'not ready: no NameNode is active (nn1 is down)',
    [shape({ nn: 1, zkfc: 0, jn: 0 }), dead('nn1')],
    blocking('no-active', 'nn1', 'start nn1', NO_WRITES),
    blocking('no-standby', 'nn1', 'start nn1'),
  ],
  [
    'not ready: the cluster is not running',
    [stopped(ALL_HOSTS)],
    blocking('no-active', '', 'up', { ...NO_WRITES, condition: 'no-active/stopped' }),
  ],
  ['not ready: the cluster is not running', [dead(ALL_HOSTS)], blocking('no-active', '', 'up', NO_WRITES)],
  [
    'not ready: the cluster is not running',
    [shape({ nn: 0, zkfc: 0 }), cluster({ isByHand: true })],
    blocking('no-active', '', 'up', NO_WRITES),
  ],
  [READY, [cluster({ isByHand: true })]],
  [
    'not ready: no daemon accepts connections',
    [WATCHED, refusing(ALL_HOSTS)],
    blocking('no-active', '', undefined, {
      ...NO_WRITES,
      condition: 'namenode-unreachable',
      consequence: /any NameNode/,
    }),
  ],
  [
    'unknown: m1:9870 is down',
    [WATCHED, cluster({ undiscovered: 'm1:9870 is down' })],
    doubt('no-active'),
    next(undefined, /web address/),
  ],

  // The lock.
  [NO_LOCK, [lockHeldBy(undefined)], risk('lock-mismatch', 'nn1', undefined, { ...WAIT, evidence: /free/ })],
  [NO_LOCK, [lockHeldBy('nn2')], risk('lock-mismatch', 'nn1', undefined, { ...WAIT, evidence: /nn2/ })],
  [
    'at risk: nn1 is active without the lock',
    [WATCHED, lockHeldBy('nn2'), set('zkfc1', { inElection: false })],
    risk('lock-mismatch', 'nn1', undefined, { nextStep: /zkfc1 can reach ZooKeeper/ }),
  ],
  [
    NO_LOCK,
    [lockHeldBy('nn2'), set('journalnode', { promisedEpoch: '2' })],
    risk('lock-mismatch', 'nn1', undefined, WAIT),
  ],
  [
    'unknown: the promotion of nn2 has already begun',
    [lockHeldBy('nn2'), cluster({ breadcrumb: 'nn2' })],
    risk('lock-mismatch', 'nn1', undefined, WAIT),
    doubt('lock-mismatch'),
  ],
  ['at risk: zkfc1 is down', [lockHeldBy(undefined), dead('zkfc1')], risk('lock-mismatch', 'nn1', 'start zkfc1')],
  [NO_LOCK, [lockHeldBy(undefined), set('zkfc1', REFUSED)], risk('lock-mismatch', 'nn1', undefined, WAIT)],
  [NO_LOCK, [lockHeldBy(undefined), cluster({ breadcrumb: undefined })], risk('lock-mismatch', 'nn1', undefined, WAIT)],
  [
    NO_LOCK,
    [lockHeldBy('nn2'), cluster({ breadcrumb: undefined }), set('zkfc1', REFUSED)],
    risk('lock-mismatch', 'nn1', undefined, WAIT),
  ],
  [
    `${NO_LOCK}; zkfc2 is not in the election`,
    [lockHeldBy(undefined), cluster({ breadcrumb: undefined }), set('zkfc', REFUSED)],
    risk('lock-mismatch', 'nn1', 'stop zkfc1 zkfc2'),
    risk('standby-zkfc', 'zkfc2', undefined, WAIT),
  ],
  ['unknown: the lock could not be read (NoAuth)', [cluster(HIDDEN)], doubt('lock-mismatch')],
  [
    'unknown: the lock could not be read (timeout)',
    [WATCHED, cluster({ electionUnreadable: { why: 'timeout', closed: false } })],
    doubt('lock-mismatch'),
  ],
  [READY, [WATCHED, cluster({ ...HIDDEN, isLockHeld: true })]],
  [
    NO_LOCK,
    [WATCHED, cluster({ ...HIDDEN, isLockHeld: false })],
    risk('lock-mismatch', 'nn1', undefined, { nextStep: /log of zkfc1/ }),
  ],
  [
    'at risk: zkfc1 is down',
    [dead('zkfc1')],
    risk('slow-detection', 'zkfc1', 'start zkfc1', { condition: 'active-zkfc-lost' }),
  ],
  [
    'at risk: zkfc1 is paused',
    [paused('zkfc1')],
    risk('slow-detection', 'zkfc1', 'resume zkfc1', {
      condition: 'zkfc-session-lost',
      consequence: /zkfc1.*If nn1 fails/,
    }),
  ],
  [
    'at risk: zkfc1 may have half-open connections to nn1',
    [fault(link('halfOpen', 'zkfc1', 'nn1'))],
    risk('slow-detection', 'nn1', 'heal f1'),
  ],
  [
    'unknown: the election state of zkfc1 could not be read',
    [set('zkfc1', { hasSession: undefined })],
    doubt('slow-detection'),
  ],
  [
    'unknown: the health of nn1 is not known yet',
    [WATCHED, set('nn1', { healthChecks: 'sampling' })],
    doubt('slow-detection'),
    next(undefined, /^Wait/),
  ],

  // A checkpoint is overdue after twice its period of an hour, or twice its million transactions.
  [
    'unknown: the checkpoints of nn1 could not be read',
    [set('nn1', { checkpoint: undefined })],
    doubt('checkpoint-overdue'),
  ],
  [
    'unknown: the checkpoints of nn1 could not be read',
    [set('nn1', { config: undefined })],
    doubt('checkpoint-overdue'),
  ],
  [READY, [imageOf(7_200_000 + GRACE_MS)]],
  [OVERDUE, [imageOf(7_200_001 + GRACE_MS)], overdue],
  [READY, [imageOf(9_000_000), set('nn1', { uptimeMs: 3_600_000 })]],
  [READY, [imageOf(GRACE_MS + 1, 2_000_000)]],
  [READY, [imageOf(GRACE_MS, 2_000_001)]],
  [OVERDUE, [imageOf(GRACE_MS + 1, 2_000_001)], overdue],
  [
    'at risk: nn2 has a failed name directory',
    [set('nn1', { failedDirectories: [] }), set('nn2', { failedDirectories: ['/a', '/b'] })],
    risk('checkpoint-overdue', 'nn2', 'logs nn2', { condition: 'name-directory-failed', evidence: /\/a, \/b/ }),
  ],
  [
    'at risk: nn1 has a failed name directory',
    [set('nn1', { failedDirectories: ['/a'] }), fault(disk('readOnlyDisk', 'nn1'), { untilMs: NOW_MS + 1 })],
    risk('checkpoint-overdue', 'nn1', 'heal f1', { evidence: /\/a.*f1/ }),
  ],
]);

test("haadmin is given a NameNode's configured id", () => {
  const renamed = ({ map }) => {
    for (const role of map.hosts[1].roles) role.nameNodeId = 'second';
  };
  expect(readinessAfter(MANUAL, renamed, dead('nn1')).next.command).toMatch(/ second$/);
});

test('a stopped lab with a fault needs more than `up`', () => {
  expect(readinessAfter(stopped(ALL_HOSTS), fault(disk('fullDisk', 'm1 m2'))).next.command).toBe('heal f1');
});

test.each([
  ['one successor of two', [THREE_NAMENODES, dead('zkfc2')], ['nn3']],
  ['no successor if the standby has an obstacle', [dead('zkfc2')], []],
  ['no successor without a standby', [dead('nn2')], []],
  ['no successor without HA', [shape({ nn: 1, zkfc: 0 })], []],
  ['no successor in a stopped lab', [stopped(ALL_HOSTS)], []],
  ['no successor in a cluster that is down', [WATCHED, refusing(ALL_HOSTS)], []],
  ['no successor in a cluster that was not found', [WATCHED, cluster({ undiscovered: 'down' })], []],
])('there is %s', (_, changes, successors) => {
  expect(readinessAfter(changes).successors).toEqual(successors);
});
