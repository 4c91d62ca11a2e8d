/** What keeps the only standby from taking over. */
import { cut, disk, hold, link, slowDisk } from '../../account/sequences.js';
import {
  aborted,
  dead,
  denying,
  fault,
  hanging,
  MANUAL,
  NOW_MS,
  paused,
  refusing,
  set,
  shape,
  silent,
  WATCHED,
} from './states.js';
import { blocking, DECISION, doubt, next, NO_WRITES, READY, risk, testVerdicts, WAIT } from './verdicts.js';

const noStandby = (reason) => `not ready: no standby (${reason})`;
const slow = (from, to, delayMs) => fault(link('delay', from, to, { delayMs }));
const UNHEALTHY = set('nn2', { health: 'unhealthy' });
const LEFT = set('zkfc2', { inElection: false, hasSession: false });
const NOT_JOINED = 'at risk: zkfc2 is not in the election';
const SLOW = { condition: 'slow-takeover' };
const STALLED = set('nn2', { healthChecks: 'stalled', health: undefined });
const SAFE = 'not ready: nn2 is in safe mode';
const safe = (safeModeReason, more) => set('nn2', { safeMode: true, safeModeReason, ...more });
const inSafeMode = (command, more) => blocking('standby-safe-mode', 'nn2', command, more);
const LEAVE = 'hdfs dfsadmin -fs hdfs://m2:8020 -safemode leave';
const REPORTS = { condition: 'safe-mode/block-reports' };
const unreported = (targets, uptimeMs = 1000) => set(targets, { reportedAt: ['nn1'], uptimeMs });
const counts = (id, live, dead = 0) => set(id, { dataNodeCounts: { live, dead } });
/** One roll, a pass for each of the two NameNodes, and 5 s for loading. */
const LOAD_MS = 120_000 + 2 * 60_000 + 5000;

testVerdicts([
  // The NameNode.
  [
    noStandby('nn2 is down'),
    [dead('nn2')],
    blocking('no-standby', 'nn2', 'start nn2', {
      causes: 'down nn2',
      nextStep: /nn2 to regain a standby\.$/,
      evidence: /^nn2 is not running\.$/,
    }),
  ],
  [
    noStandby('nn2 is down'),
    [aborted('nn2')],
    blocking('no-standby', 'nn2', 'start nn2', { why: 'nn2 aborted: it failed.' }),
  ],
  [
    noStandby('nn2 is down'),
    [dead('nn2', { exit: { code: 0, summary: 'done.' } })],
    blocking('no-standby', 'nn2', 'start nn2', { why: 'nn2 exited: done.' }),
  ],
  [
    noStandby('nn2 is down'),
    [WATCHED, refusing('nn2')],
    blocking('no-standby', 'nn2', undefined, { evidence: /connection refused/ }),
  ],
  [
    noStandby('nn2 is paused'),
    [paused('nn2')],
    blocking('no-standby', 'nn2', 'heal', { causes: 'paused nn2', nextStep: /^Resume nn2.*aborts/ }),
  ],
  [noStandby('nn2 is starting'), [silent('nn2', { uptimeMs: 4999 })], blocking('no-standby', 'nn2', undefined, WAIT)],
  ['unknown: nn2 is not responding', [silent('nn2', { uptimeMs: 5000 })], doubt('no-standby'), next('logs nn2')],
  [
    noStandby('nn2 is unreachable'),
    [silent('nn2'), fault(link('refuse', 'clients', 'nn2'))],
    blocking('no-standby', 'nn2', 'heal f1'),
  ],
  [
    'unknown: nn2 could not be read (access denied)',
    [WATCHED, denying('nn2')],
    doubt('no-standby'),
    next(undefined, /allowed to read.*nn2/),
  ],
  ['unknown: the HA state of nn2 could not be read', [set('nn2', { haState: undefined })], doubt('no-standby')],
  [
    noStandby('nn2 is initializing'),
    [set('nn2', { haState: 'INITIALIZING' })],
    blocking('no-standby', 'nn2', undefined, { ...WAIT, evidence: /initializing/ }),
  ],
  [
    noStandby('nn2 is in the observer state'),
    [set('nn2', { haState: 'OBSERVER' })],
    blocking('no-standby', 'nn2', 'haadmin -transitionToStandby --forcemanual nn2', {
      condition: 'no-standby/observer',
    }),
  ],
  [
    `${noStandby('nn2 is in the observer state')}; failover is manual`,
    [MANUAL, set('nn2', { haState: 'OBSERVER' })],
    blocking('no-standby', 'nn2', 'haadmin -transitionToStandby nn2'),
    blocking('manual-failover', '', undefined),
  ],
  [
    noStandby('nn2 is held in the state startup'),
    [silent('nn2'), fault(hold('startup', 'nn2'))],
    blocking('no-standby', 'nn2', 'heal f1'),
  ],
  [
    noStandby('the state startup is held on nn2; nn2 is down'),
    [dead('nn2'), fault(hold('startup', 'nn2'))],
    blocking('no-standby', 'nn2', 'heal f1', { causes: 'fault f1, down nn2' }),
  ],
  [
    noStandby('the state startup is held on nn2; nn2 is paused'),
    [paused('nn2'), fault(hold('startup', 'nn2'))],
    blocking('no-standby', 'nn2', 'heal f1', { causes: 'fault f1, paused nn2' }),
  ],

  // Its health.
  [
    'not ready: nn2 is unhealthy',
    [UNHEALTHY, LEFT],
    blocking('standby-unhealthy', 'nn2', 'logs nn2', { condition: 'namenode-unhealthy' }),
  ],
  [
    'not ready: nn2 is unhealthy (the disk is full on nn2)',
    [UNHEALTHY, fault(disk('fullDisk', 'nn2'))],
    blocking('standby-unhealthy', 'nn2', 'heal f1', { condition: 'disk-full', consequence: /not promoted/ }),
    blocking('standby-storage', 'nn2', 'heal f1', { condition: 'name-directory-failed' }),
  ],
  [
    'not ready: nn2 is unhealthy',
    [UNHEALTHY, fault(slowDisk('nn2', 5))],
    blocking('standby-unhealthy', 'nn2', 'logs nn2'),
    risk('standby-storage', 'nn2', 'heal f1', SLOW),
    next('heal f1'),
  ],
  [
    'not ready: nn2 is unhealthy; nn2 is in safe mode',
    [UNHEALTHY, safe('manual')],
    blocking('standby-unhealthy', 'nn2', LEAVE),
    inSafeMode(LEAVE),
  ],
  [
    'not ready: nn2 is held in the state no-active',
    [fault(hold('no-active', 'nn2'))],
    blocking('standby-unhealthy', 'nn2', 'heal f1'),
  ],
  [
    'not ready: nn2 is held in the state no-active',
    [fault(hold('no-active', 'nn2')), set('nn2', { health: undefined })],
    blocking('standby-unhealthy', 'nn2', 'heal f1'),
  ],
  [
    'not ready: nn2 is unhealthy (the state lost-reply is held on nn2)',
    [UNHEALTHY, fault(hold('lost-reply', 'nn2'))],
    blocking('standby-unhealthy', 'nn2', 'heal f1'),
    blocking('standby-unreachable', 'nn2', 'heal f1'),
  ],
  ['unknown: the health of nn2 could not be read', [set('nn2', { health: undefined })], doubt('standby-unhealthy')],
  [
    'unknown: the cached metrics of nn2 did not change in 70 s',
    [WATCHED, set('nn2', { health: undefined, hasUnchangedCounters: true })],
    doubt('standby-unhealthy'),
    next(undefined, /--wait/),
  ],
  [
    'unknown: /jmx of nn2 could not be read (HTTP 500)',
    [WATCHED, set('nn2', { jmxProblem: 'HTTP 500' })],
    doubt('standby-unhealthy'),
  ],
  [READY, [WATCHED, set('jn1', { jmxProblem: 'HTTP 500' })]],

  // Its ZKFC.
  [
    'not ready: nn2 has no ZKFC',
    [shape({ zkfc: 1 })],
    blocking('standby-zkfc', 'nn2', undefined, { nextStep: /ZKFC to m2/ }),
  ],
  [
    'not ready: zkfc2 is down',
    [dead('zkfc2')],
    blocking('standby-zkfc', 'zkfc2', 'start zkfc2', { condition: 'no-zkfc' }),
  ],
  [
    'not ready: zkfc2 is paused',
    [paused('zkfc2')],
    blocking('standby-zkfc', 'zkfc2', 'resume zkfc2', { condition: 'zkfc-session-lost' }),
  ],
  ['not ready: zkfc2 cannot reach nn2', [fault(cut('zkfc2', 'nn2'))], blocking('standby-zkfc', 'nn2', 'heal f1')],
  [
    'not ready: zkfc2 cannot open connections to nn2',
    [fault(link('refuse', 'zkfc2', 'nn2'))],
    blocking('standby-zkfc', 'nn2', 'heal f1'),
  ],
  [
    'at risk: zkfc2 can reach nn2 only slowly',
    [slow('zkfc2', 'nn2', 2000)],
    risk('standby-zkfc', 'nn2', 'heal f1', SLOW),
  ],
  ['unknown: zkfc2 can reach nn2 only slowly', [slow('zkfc2', 'nn2', 3000)], doubt('standby-zkfc'), next('heal f1')],
  [
    NOT_JOINED,
    [set('zkfc2', { inElection: false })],
    risk('standby-zkfc', 'zkfc2', undefined, { ...WAIT, condition: 'zkfc-session-lost', evidence: /election/ }),
  ],
  [
    NOT_JOINED,
    [set('zkfc2', { hasSession: false })],
    risk('standby-zkfc', 'zkfc2', undefined, { ...WAIT, evidence: /session/ }),
  ],
  [
    'unknown: the election state of zkfc2 could not be read',
    [set('zkfc2', { inElection: undefined })],
    doubt('standby-zkfc'),
  ],
  ['not ready: zkfc2 is down', [WATCHED, refusing('zkfc2'), STALLED], blocking('standby-zkfc', 'zkfc2', undefined)],
  [
    'not ready: zkfc2 is frozen',
    [WATCHED, hanging('zkfc2'), STALLED],
    blocking('standby-zkfc', 'zkfc2', undefined, { condition: 'zkfc-session-lost/frozen' }),
  ],
  ['unknown: zkfc2 is not responding', [WATCHED, hanging('zkfc2')], doubt('standby-zkfc')],
  ['not ready: zkfc2 is not in the election', [WATCHED, LEFT], blocking('standby-zkfc', 'zkfc2', undefined)],
  [
    'not ready: zkfc2 is not in the election',
    [WATCHED, LEFT, refusing('zk1')],
    blocking('standby-zkfc', 'zkfc2', undefined),
    risk('zookeeper-degraded', 'zk1', undefined),
  ],
  ['not ready: nn2 is unhealthy', [WATCHED, LEFT, UNHEALTHY], blocking('standby-unhealthy', 'nn2', undefined)],
  [
    'not ready: zkfc2 is not in the election, and not checking the health of nn2',
    [WATCHED, LEFT, STALLED],
    blocking('standby-zkfc', 'zkfc2', undefined, { nextStep: /ZooKeeper and nn2/ }),
  ],
  [
    'unknown: zkfc2 is not checking the health of nn2',
    [WATCHED, STALLED],
    doubt('standby-zkfc'),
    next(undefined, /reach nn2/),
  ],
  [
    'unknown: the health checks of zkfc2 could not be read',
    [WATCHED, set('nn2', { healthChecks: undefined })],
    doubt('standby-zkfc'),
  ],

  // Its disk, and its clients.
  [
    'not ready: nn2 cannot write to disk',
    [fault(disk('failingSync', 'nn2'))],
    blocking('standby-storage', 'nn2', 'heal f1', { evidence: /f1/ }),
  ],
  [
    'not ready: nn2 cannot write to disk',
    [fault(disk('readOnlyDisk', 'nn2'), { untilMs: NOW_MS + 1 })],
    blocking('standby-storage', 'nn2', 'heal f1', WAIT),
  ],
  [
    'not ready: nn2 cannot write to disk (the disk is read-only on nn2; fsync fails on nn2)',
    [fault(disk('readOnlyDisk', 'nn2'), { untilMs: NOW_MS + 1 }), fault(disk('failingSync', 'nn2'))],
    blocking('standby-storage', 'nn2', 'heal f1 f2', { nextStep: /^End faults f1 \(.*read-only.*\) and f2 \(fsync/ }),
  ],
  [
    'at risk: nn2 has a slow disk',
    [fault(slowDisk('nn2', 4000, 500))],
    risk('standby-storage', 'nn2', 'heal f1', SLOW),
  ],
  ['unknown: nn2 has a slow disk', [fault(slowDisk('nn2', 4000, 501))], doubt('standby-storage')],
  [
    'not ready: nn2 is held in the state unresponsive',
    [fault(hold('unresponsive', 'nn2'))],
    blocking('standby-unreachable', 'nn2', 'heal f1', { condition: 'namenode-unresponsive' }),
  ],
  [
    'not ready: nn2 is held in the state lost-reply',
    [fault(hold('lost-reply', 'nn2'))],
    blocking('standby-unreachable', 'nn2', 'heal f1'),
  ],
  [
    'not ready: clients cannot open connections to nn2',
    [fault(link('refuse', 'clients', 'nn2'))],
    blocking('standby-unreachable', 'nn2', 'heal f1'),
  ],
  [
    'at risk: clients can reach nn2 only slowly',
    [slow('clients', 'nn2', 10)],
    risk('standby-unreachable', 'nn2', 'heal f1', SLOW),
  ],
  [
    'unknown: the RPC port of nn2 is not responding',
    [WATCHED, set('nn2', { rpcUnavailable: 'slow' })],
    doubt('standby-unreachable'),
  ],

  // Its lag.
  [READY, [set('nn2', { sinceEditsMs: LOAD_MS })]],
  [READY, [set('nn2', { sinceEditsMs: LOAD_MS + 1, lag: '1' })]],
  [
    'at risk: nn2 is lagging',
    [set('nn2', { sinceEditsMs: LOAD_MS + 1, lag: '2' })],
    risk('standby-lag', 'nn2', 'logs nn2', { evidence: /2 transactions.*periods/ }),
  ],

  // Its safe mode. Waiting is advised only if that ends it, and leaving only if no block report is missing.
  [SAFE, [safe(undefined)], inSafeMode('logs nn2', { condition: 'safe-mode' })],
  ['not ready: nn2 is in safe mode', [safe('manual'), fault(hold('safe-mode', 'nn2'))], inSafeMode('heal f1')],
  [SAFE, [safe('starting')], inSafeMode(undefined, { ...WAIT, condition: 'safe-mode/starting' })],
  [SAFE, [safe('extension')], inSafeMode(undefined, { ...WAIT, condition: 'safe-mode/starting' })],
  [SAFE, [safe('extension', { safeModeLeftMs: 7000 })], inSafeMode(undefined, { ...WAIT, nextStep: /\b8 s/ })],
  [SAFE, [safe('future-blocks')], inSafeMode('logs nn2', { condition: 'safe-mode/future-blocks' })],
  [SAFE, [safe('manual')], inSafeMode(LEAVE, { evidence: /manually/ })],
  [SAFE, [safe('manual'), set('dn1', { reportedAt: [], uptimeMs: 1000 })], inSafeMode(LEAVE)],
  [SAFE, [safe('manual'), unreported('dn1', 15_001)], inSafeMode(LEAVE)],
  [
    SAFE,
    [safe('manual'), unreported('dn1', 15_000)],
    inSafeMode(undefined, { ...REPORTS, evidence: /report from dn1\.$/ }),
  ],
  [SAFE, [safe('manual', { uptimeMs: 1000 }), unreported('dn1', 60_000)], inSafeMode(undefined, REPORTS)],
  [SAFE, [safe('resources')], inSafeMode(undefined, { condition: 'disk-full', evidence: /disk space/ })],
  [SAFE, [safe('block-reports'), unreported('dn1')], inSafeMode(undefined, { ...WAIT, ...REPORTS })],
  [SAFE, [safe('block-reports')], inSafeMode(undefined, { ...DECISION, condition: 'safe-mode/missing-blocks' })],
  [
    `${SAFE} (dn1 is down)`,
    [safe('block-reports'), dead('dn1', { liveAt: [], reportedAt: [] })],
    inSafeMode('start dn1', { evidence: /dn1 is not running/ }),
  ],
  [
    SAFE,
    [safe('block-reports'), dead('dn1', { liveAt: [], reportedAt: [] }), unreported('dn2')],
    inSafeMode(undefined, WAIT),
  ],
  [
    `${SAFE} (connections are refused between dn1 and nn2)`,
    [safe('block-reports'), unreported('dn1'), fault(link('refuse', 'dn1', 'nn2'))],
    inSafeMode('heal f1'),
    risk('datanodes-unregistered', 'dn1', 'heal f1'),
  ],
  [SAFE, [WATCHED, safe('block-reports')], inSafeMode(undefined, REPORTS)],
  [SAFE, [WATCHED, safe('manual')], inSafeMode(undefined, { condition: 'safe-mode', nextStep: /leave-safe-mode/ })],
  [
    SAFE,
    [WATCHED, safe('manual'), counts('namenode', 2, 1)],
    inSafeMode(undefined, { ...REPORTS, evidence: /2 live DataNodes of 3/ }),
  ],
  [
    SAFE,
    [WATCHED, safe('manual'), counts('nn1', 4)],
    inSafeMode(undefined, { ...REPORTS, evidence: /3 live DataNodes of 4/ }),
    risk('datanodes-unregistered', 'nn2', undefined),
  ],
  [SAFE, [WATCHED, safe('manual'), counts('namenode', 0)], inSafeMode(undefined, REPORTS)],
  [
    SAFE,
    [WATCHED, safe('manual', { dataNodeCounts: undefined })],
    inSafeMode(undefined, { ...REPORTS, evidence: /could not be read/ }),
    doubt('no-datanode'),
  ],
  [SAFE, [WATCHED, safe('starting')], inSafeMode(undefined, WAIT)],
  [
    'not ready: nn1 is in safe mode; nn2 is in safe mode',
    [set('namenode', { safeMode: true, safeModeReason: 'manual' })],
    risk('active-rejects-writes', 'nn1', LEAVE.replace('m2', 'm1'), NO_WRITES),
    inSafeMode(LEAVE),
  ],
  [
    SAFE,
    [safe('manual'), set('nn1', { safeMode: true, safeModeReason: 'extension' })],
    inSafeMode(LEAVE),
    risk('active-rejects-writes', 'nn1', undefined, { ...NO_WRITES, ...WAIT }),
  ],
]);
