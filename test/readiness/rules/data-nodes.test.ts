/** Whether the active and the standby have DataNodes on which to store a block. */
import { disk, link } from '../../account/sequences.js';
import { configured, dead, fault, paused, refusing, set, shape, THREE_NAMENODES, watched, WATCHED } from './states.js';
import { blocking, doubt, READY, risk, testVerdicts, WAIT } from './verdicts.js';

const ALL = 'dn1 dn2 dn3';
const tooFew = (reason) => `not ready: too few DataNodes (${reason})`;
const NOW = { consequence: /any NameNode\. .*does not change/ };
const LATER = { consequence: /through nn2\. .*once nn2 is promoted/ };
const word = (more) => ({ is: 'live', adminState: 'In Service', ...more });
const RETIRED = word({ adminState: 'Decommissioned' });
const unregistered = (targets, more) => set(targets, { liveAt: ['nn1'], ...more });
const refusal = (condition) => ({ refusal: { condition, summary: 'it is refused' } });
const COPIED = refusal('datanodes-unregistered/copied');
const counts = (id, live, dead = 0) => set(id, { dataNodeCounts: { live, dead } });
const missed = (id, late, silent) => set(id, { missedHeartbeats: { late, silent } });
const unusable = (id, retired, full) => set(id, { unusableDataNodes: { retired, full } });
const UNSEEN = 'unknown: whether DataNodes reach nn2';
const lacks = (more) => blocking('no-datanode', 'nn2', undefined, more);

testVerdicts([
  [READY, [shape({ dn: 0 })]],
  [READY, [dead('dn1 dn2', { liveAt: [] })]],
  [READY, [set('nn1', { missingBlocks: 2 })]],
  // A standby's count lags behind the active's.
  [READY, [dead('dn3'), set('nn2', { missingBlocks: 2 })]],
  [
    'at risk: missing blocks (dn2, dn3 are down)',
    [dead('dn2 dn3'), set('nn1', { missingBlocks: 2 })],
    risk('datanodes-unregistered', 'dn2 dn3', 'start dn2 dn3', { consequence: /^nn1 .*MissingBlocks is 2/ }),
  ],
  [READY, [configured('namenode', { minReplication: 3 }), dead('dn1 dn2'), set('dn3', { count: 3 })]],
  [
    tooFew('dn1, dn2, dn3 are down'),
    [dead(ALL)],
    blocking('no-datanode', ALL, `start ${ALL}`, { ...NOW, nextStep: 'Start dn1, dn2 and dn3.' }),
  ],
  [
    tooFew('dn1, dn2 are down'),
    [configured('namenode', { minReplication: 2 }), dead('dn1 dn2')],
    blocking('no-datanode', 'dn1 dn2', 'start dn1 dn2', NOW),
  ],
  [
    tooFew('dn1, dn2, dn3 cannot write to disk'),
    [fault(disk('fullDisk', ALL))],
    blocking('no-datanode', ALL, 'heal f1', NOW),
  ],
  ['unknown: dn1, dn2, dn3 cannot write to disk', [fault(disk('failingSync', ALL))], doubt('no-datanode')],
  [
    tooFew('clients cannot open connections to dn1, dn2, dn3'),
    [fault(link('refuse', 'clients', ALL))],
    blocking('no-datanode', ALL, 'heal f1', NOW),
  ],
  [
    tooFew('dn1, dn2, dn3 have reported no free space'),
    [set(ALL, { dataNode: word({ isFull: true }) })],
    blocking('no-datanode', ALL, undefined, { ...WAIT, ...NOW }),
  ],
  [
    tooFew('dn1, dn2, dn3 are out of service'),
    [set(ALL, { dataNode: RETIRED })],
    blocking('no-datanode', ALL, undefined, { ...NOW, evidence: /dn1: Decommissioned/ }),
  ],
  [
    tooFew('dn1, dn2, dn3 are out of service at nn2'),
    [set(ALL, { dataNode: word(), otherViews: [{ ...RETIRED, nameNode: 'nn2' }] })],
    blocking('no-datanode', ALL, undefined, { ...LATER, condition: 'no-datanodes/out-of-service' }),
  ],
  [
    tooFew('dn1, dn2, dn3 are not registered with nn2'),
    [unregistered(ALL)],
    blocking('no-datanode', ALL, undefined, { ...WAIT, ...LATER }),
  ],
  [
    'unknown: the registration of dn1, dn2, dn3 could not be read',
    [set(ALL, { liveAt: undefined })],
    doubt('no-datanode'),
  ],
  [
    'unknown: the safe mode state of nn2 could not be read; the registration of dn1, dn2, dn3 could not be read',
    [unregistered(ALL), set('nn2', { safeMode: undefined })],
    doubt('standby-safe-mode'),
    doubt('no-datanode'),
  ],
  [
    tooFew('DNS fails for m2; dn1 is down'),
    [shape({ dn: 1 }), dead('dn1'), fault(link('unresolved', 'dn1', 'm2'))],
    blocking('no-datanode', 'dn1', 'heal f1', { causes: 'fault f1, down dn1' }),
  ],

  // Only the active lacks them, so a failover would help.
  [
    'at risk: too few DataNodes for nn1 (dn1, dn2, dn3 are not registered with nn1)',
    [set(ALL, { liveAt: ['nn2'] })],
    risk('no-datanode', ALL, undefined, WAIT),
  ],
  [
    'at risk: too few DataNodes for nn1 (dn1, dn2, dn3 are not registered with nn1); nn3 is down',
    [THREE_NAMENODES, set(ALL, { liveAt: ['nn2'] }), dead('nn3')],
    risk('no-datanode', ALL, undefined, WAIT),
    risk('no-standby', 'nn3', 'start nn3'),
  ],

  // Some of them.
  [
    'at risk: dn3 is paused',
    [paused('dn3')],
    risk('datanodes-unregistered', 'dn3', 'resume dn3', { condition: 'jvm-pause' }),
  ],
  [
    'at risk: dn3 is not registered with nn2',
    [unregistered('dn3')],
    risk('datanodes-unregistered', 'dn3', undefined, WAIT),
  ],
  [
    'at risk: dn3 cannot open connections to nn2; dn3 is not registered with nn2',
    [unregistered('dn3'), fault(link('refuse', 'dn3', 'nn2'))],
    risk('datanodes-unregistered', 'dn3', 'heal f1'),
  ],
  [
    'at risk: dn3 is not registered with nn2',
    [unregistered('dn3', COPIED)],
    risk('datanodes-unregistered', 'dn3', undefined, {
      condition: 'datanodes-unregistered/copied',
      why: /^dn3 .*it is refused/,
    }),
  ],
  [
    'at risk: dn3 is not registered with nn2',
    [unregistered('dn3', { ...refusal('datanodes-unregistered/reverse-dns'), stored: {} })],
    risk('datanodes-unregistered', 'dn3', undefined, { condition: 'datanodes-unregistered/reverse-dns' }),
  ],
  [
    'at risk: dn3 is not registered with nn2',
    [unregistered('dn3', refusal('of-a-later-release'))],
    risk('datanodes-unregistered', 'dn3', undefined, WAIT),
  ],
  // A DataNode that was refused for its ids does not ask again after they have been repaired.
  ...['datanodes-unregistered/cluster-id', 'datanodes-unregistered/copied', 'namespace-mismatch/namenode'].map(
    (why) => [
      'at risk: dn2, dn3 are not registered with nn2',
      [unregistered('dn2 dn3', { ...refusal(why), stored: {} })],
      risk('datanodes-unregistered', 'dn2 dn3', 'restart dn2 dn3'),
    ],
  ),

  // Of a real cluster, only the NameNodes' counts are known.
  [READY, [WATCHED, counts('namenode', 0)]],
  [READY, [WATCHED, counts('namenode', 1, 2)]],
  [
    'unknown: the DataNodes of nn2 could not be read',
    [WATCHED, set('nn2', { dataNodeCounts: undefined })],
    doubt('no-datanode'),
  ],
  [
    'unknown: the DataNodes of nn1 could not be read',
    [WATCHED, set('nn1', { dataNodeCounts: undefined })],
    doubt('no-datanode'),
  ],
  [
    'not ready: nn2 has too few live DataNodes',
    [WATCHED, counts('namenode', 0, 3)],
    lacks({ ...NOW, condition: 'no-datanodes/none-live' }),
  ],
  [
    'not ready: nn2 has too few live DataNodes',
    [WATCHED, counts('nn2', 0, 3)],
    lacks({ ...LATER, evidence: /^\D+0 on nn2\. \D+3 on nn1\.$/ }),
  ],
  ['not ready: nn2 has too few live DataNodes', [WATCHED, counts('nn2', 0), counts('nn1', 3, 3)], lacks(LATER)],
  [
    'not ready: nn2 has too few live DataNodes',
    [WATCHED, counts('namenode', 1, 1), configured('namenode', { minReplication: 2 })],
    lacks({ condition: 'no-datanodes' }),
  ],
  [
    'not ready: nn2 gets heartbeats from too few DataNodes',
    [WATCHED, missed('nn2', 3, 3)],
    lacks({ evidence: /3 of them is stale/, nextStep: /reach nn2/ }),
  ],
  [
    'not ready: nn2 has too few DataNodes with free space',
    [WATCHED, unusable('nn2', 1, 2)],
    lacks({ evidence: /1 out of service and 2 without room/ }),
  ],
  [
    'not ready: nn2 has too few DataNodes in service',
    [WATCHED, counts('namenode', 1), unusable('nn2', 1, 0)],
    lacks({ evidence: /has 1 out of service\./, condition: 'no-datanodes/out-of-service' }),
  ],
  [
    'at risk: nn1 has too few live DataNodes',
    [WATCHED, counts('nn1', 0, 3), counts('nn2', 1)],
    risk('no-datanode', 'nn1', undefined),
  ],
  [
    'at risk: nn1 gets heartbeats from too few DataNodes',
    [WATCHED, missed('nn1', 3, 3)],
    risk('no-datanode', 'nn1', undefined),
  ],
  [
    'at risk: nn1 has too few live DataNodes; nn3 is down',
    [watched({ nn: 3, zkfc: 3 }), counts('nn1', 0, 3), refusing('nn3')],
    risk('no-datanode', 'nn1', undefined),
    risk('no-standby', 'nn3', undefined),
  ],
  [
    'at risk: nn2 has fewer live DataNodes than the active',
    [WATCHED, counts('nn2', 2)],
    risk('datanodes-unregistered', 'nn2', undefined),
  ],
  [
    'at risk: nn2 gets heartbeats from fewer DataNodes than the active',
    [WATCHED, missed('nn2', 1, 1)],
    risk('datanodes-unregistered', 'nn2', undefined),
  ],
  // A DataNode that has died becomes stale at the two NameNodes a moment apart.
  [READY, [WATCHED, missed('nn2', 1, 1), missed('nn1', 1, 0)]],
  [UNSEEN, [WATCHED, missed('namenode', 3, 0)]],
  [
    'at risk: nn2 has fewer DataNodes in service than the active',
    [WATCHED, unusable('nn2', 1, 0)],
    risk('settings-differ', 'nn2', undefined, { condition: 'running-settings-differ' }),
  ],
  [READY, [WATCHED, unusable('namenode', 1, 0)]],
  [READY, [WATCHED, unusable('nn2', 1, 0), set('nn1', { unusableDataNodes: undefined })]],
  [UNSEEN, [WATCHED, set('namenode', { unusableDataNodes: undefined, missedHeartbeats: undefined })]],
]);
