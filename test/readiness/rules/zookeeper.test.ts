/** Whether ZooKeeper has a quorum, and whether the standby's ZKFC can use it. zk3 is the leader. */
import { cut, disk, link, slowDisk } from '../../account/sequences.js';
import { configured, dead, fault, hanging, lockHeldBy, refusing, set, shape, watched, WATCHED } from './states.js';
import { blocking, doubt, next, READY, risk, testVerdicts, WAIT } from './verdicts.js';

const noQuorum = (reason) => `not ready: no ZooKeeper quorum (${reason})`;
const looking = (targets) => set(targets, { mode: 'looking' });
const weights = (...all) =>
  configured('zookeeper', { isHierarchical: true, groups: [all.map((weight, at) => ({ sid: at + 1, weight }))] });
const servers = (...hosts) => configured('zkfc2', { servers: hosts.map((host) => ({ host, port: 2181 })) });
const CUT_OFF = 'not ready: zkfc2 cannot reach a ZooKeeper quorum';
const MOST_SILENT = 'unknown: a majority of the ZooKeeper servers does not answer';
const ALL = 'zk1 zk2 zk3';
const ALL_LOOKING = noQuorum('zk1, zk2, zk3 are looking for a leader');
const slow = (from, to, delayMs) => fault(link('delay', from, to, { delayMs }));

testVerdicts([
  [READY, [shape({ zk: 1 })]],
  [
    'at risk: zk1 is down',
    [dead('zk1')],
    risk('zookeeper-degraded', 'zk1', 'start zk1', { consequence: /2 of 3 ZooKeeper servers/ }),
  ],
  ['at risk: zk1 is looking for a leader', [looking('zk1')], risk('zookeeper-degraded', 'zk1', undefined, WAIT)],
  ['at risk: zk1 cannot reach zk3', [fault(cut('zk1', 'zk3'))], risk('zookeeper-degraded', 'zk1', 'heal f1')],
  [
    'at risk: zk1, zk2 may have to elect a new leader; zk3 is down',
    [dead('zk3')],
    risk('zookeeper-degraded', ALL, 'start zk3'),
  ],
  // The other two can replace a leader that has failed, but not one that is only slow.
  [
    'at risk: zk1, zk2 may have to elect a new leader; zk3 cannot write to disk',
    [fault(disk('fullDisk', 'zk3'))],
    risk('zookeeper-degraded', ALL, 'heal f1'),
  ],
  [
    'at risk: zk1 is down; zk2, zk3 may have to elect a new leader',
    [dead('zk1'), set('zk3', { mode: 'follower' }), lockHeldBy(undefined)],
    risk('zookeeper-degraded', ALL, 'start zk1'),
  ],
  [noQuorum('zk1, zk2 are down'), [dead('zk1 zk2')], blocking('zookeeper-quorum', 'zk1 zk2', 'start zk1 zk2')],
  [
    noQuorum('zk1, zk2 are down'),
    [dead('zk1 zk2'), lockHeldBy(undefined)],
    blocking('zookeeper-quorum', 'zk1 zk2', 'start zk1 zk2'),
  ],
  [
    'unknown: zk1, zk2 cannot open connections to zk3',
    [fault(link('refuse', 'zk1 zk2', 'zk3', { port: 2888 }))],
    doubt('zookeeper-quorum'),
  ],
  [
    noQuorum('zk1, zk2 are down'),
    [dead('zk1 zk2'), looking('zk3'), lockHeldBy(undefined), set('zkfc', { hasSession: false })],
    blocking('zookeeper-quorum', 'zk1 zk2', 'start zk1 zk2'),
  ],
  [
    noQuorum('zk1, zk2 cannot write to disk'),
    [fault(disk('fullDisk', 'zk1 zk2'))],
    blocking('zookeeper-quorum', 'zk1 zk2', 'heal f1'),
  ],
  [ALL_LOOKING, [looking(ALL)], blocking('zookeeper-quorum', ALL, undefined, WAIT)],
  [ALL_LOOKING, [looking(ALL), slow(ALL, ALL, 5)], blocking('zookeeper-quorum', ALL, undefined, WAIT), next('heal f1')],
  [
    noQuorum('zk2, zk3 are looking for a leader'),
    [looking(ALL), fault(link('halfOpen', ALL, ALL))],
    blocking('zookeeper-quorum', 'zk2 zk3', 'heal f1', { evidence: /f1/ }),
  ],
  [
    noQuorum('zk2, zk3 cannot open connections to zk1; zk2, zk3 are looking for a leader'),
    [looking(ALL), fault(link('refuse', ALL, ALL, { port: 3888 }))],
    blocking('zookeeper-quorum', 'zk2 zk3', 'heal f1'),
  ],
  [READY, [fault(link('refuse', 'zk1 zk2', 'zk3', { port: 2181 }))]],
  ['unknown: no ZooKeeper server is observed', [shape({ zk: 0 })], doubt('zookeeper-quorum')],
  ['unknown: zk1, zk2, zk3 may have to elect a new leader', [set(ALL, { mode: undefined })], doubt('zookeeper-quorum')],

  // Latency counts against the shortest session: the configured one, or else 20 ticks.
  [
    'at risk: zk1, zk2 can reach zk3 only slowly',
    [slow('zk1 zk2', 'zk3', 500)],
    risk('zookeeper-degraded', 'zk1 zk2', 'heal f1'),
  ],
  ['unknown: zk1, zk2 can reach zk3 only slowly', [slow('zk1 zk2', 'zk3', 501)], doubt('zookeeper-quorum')],
  [
    'unknown: zk1, zk2 can reach zk3 only slowly',
    [slow('zk1 zk2', 'zk3', 101), configured(ALL, { tickMs: 100 })],
    doubt('zookeeper-quorum'),
  ],
  ['unknown: zk3 has a slow disk', [fault(slowDisk('zk3', 1001))], doubt('zookeeper-quorum')],

  // Observers and weights.
  [READY, [configured(ALL, { voters: [3] }), dead('zk1 zk2')]],
  [
    noQuorum('zk3 is down'),
    [configured(ALL, { voters: [3] }), dead('zk3')],
    blocking('zookeeper-quorum', 'zk3', 'start zk3'),
  ],
  [
    'at risk: zk1, zk2 are down',
    [weights(1, 1, 5), dead('zk1 zk2')],
    risk('zookeeper-degraded', 'zk1 zk2', 'start zk1 zk2', { consequence: /1 of 3.*weights/ }),
  ],
  [noQuorum('zk1 is down'), [weights(5, 1, 1), dead('zk1')], blocking('zookeeper-quorum', 'zk1', 'start zk1')],
  [READY, [configured(ALL, { isHierarchical: true })]],
  ['unknown: zk1 is down', [configured(ALL, { isHierarchical: true }), dead('zk1')], doubt('zookeeper-quorum')],

  // The standby's ZKFC.
  [
    CUT_OFF,
    [fault(cut('zkfc2', ALL))],
    blocking('standby-zkfc', 'zkfc2', 'heal f1', { condition: 'zkfc-session-lost' }),
  ],
  [
    CUT_OFF,
    [fault(link('refuse', 'zkfc2', ALL)), set('zkfc2', { hasSession: false })],
    blocking('standby-zkfc', 'zkfc2', 'heal f1'),
  ],
  ['unknown: zkfc2 may not reach a ZooKeeper quorum', [fault(link('refuse', 'zkfc2', ALL))], doubt('standby-zkfc')],
  ['unknown: zkfc2 may not reach a ZooKeeper quorum', [slow('zkfc2', ALL, 501)], doubt('standby-zkfc')],
  [
    'unknown: zkfc2 may not reach a ZooKeeper quorum',
    [servers('m3'), fault(link('unresolved', 'zkfc2', 'm3'))],
    doubt('standby-zkfc'),
  ],
  [
    `${CUT_OFF} (zk1 is down)`,
    [servers('m1'), dead('zk1')],
    blocking('standby-zkfc', 'zkfc2', 'start zk1'),
    risk('zookeeper-degraded', 'zk1', 'start zk1'),
  ],
  ['at risk: zk1 is down', [servers('m1', 'balancer'), dead('zk1')], risk('zookeeper-degraded', 'zk1', 'start zk1')],
  ['at risk: zkfc2 cannot reach zk1', [fault(cut('zkfc2', 'zk1'))], risk('standby-zkfc', 'zk1', 'heal f1')],
  ['at risk: zk1 is down', [fault(cut('zkfc2', 'zk1')), dead('zk1')], risk('zookeeper-degraded', 'zk1', 'start zk1')],

  // In a real cluster, a follower shows that there is a leader, and an election that is seen does not end by itself.
  [
    'at risk: zk2, zk3 are not responding',
    [WATCHED, hanging('zk2 zk3')],
    risk('zookeeper-degraded', 'zk2 zk3', undefined),
  ],
  [READY, [watched({ zk: 1 }), set('zk1', { mode: 'observer', config: undefined })]],
  [
    'at risk: nn1 is active without the lock',
    [watched({ zk: 1 }), set('zk1', { mode: 'follower' }), lockHeldBy(undefined)],
    risk('lock-mismatch', 'nn1', undefined),
  ],
  [
    'at risk: zk1 is looking for a leader',
    [WATCHED, looking('zk1')],
    risk('zookeeper-degraded', 'zk1', undefined, { nextStep: /election ports/ }),
  ],
  [ALL_LOOKING, [WATCHED, looking(ALL)], blocking('zookeeper-quorum', ALL, undefined, { nextStep: /election ports/ })],
  [
    noQuorum('zk1, zk2 are down; zk3 is looking for a leader'),
    [WATCHED, refusing('zk1 zk2'), looking('zk3')],
    blocking('zookeeper-quorum', ALL, undefined, { nextStep: /^Start zk1/ }),
  ],
  [`${MOST_SILENT} (zk1, zk2, zk3 are not responding)`, [WATCHED, hanging(ALL)], doubt('zookeeper-quorum')],
  [
    `${MOST_SILENT} (zk1, zk2 are not responding; zk3 is looking for a leader)`,
    [WATCHED, hanging('zk1 zk2'), looking('zk3')],
    doubt('zookeeper-quorum'),
  ],
  [
    noQuorum('zk1 is down; zk3 is looking for a leader'),
    [WATCHED, refusing('zk1'), hanging('zk2'), looking('zk3')],
    blocking('zookeeper-quorum', 'zk1 zk3', undefined, { nextStep: /^Start zk1/ }),
  ],
  [
    `${MOST_SILENT} (zk1, zk2, zk3 are down)`,
    [WATCHED, refusing(ALL), set('nn1', { quorumAddresses: 7 })],
    doubt('zookeeper-quorum'),
  ],
]);
