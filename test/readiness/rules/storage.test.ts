/** Storage that is empty, damaged or of another namespace. A step may erase a directory only if that loses nothing. */
import { describe, expect, test } from 'vitest';
const isOfStorage = ({ id }) => id === 'not-formatted' || id === 'storage-mismatch';
import { slowDisk } from '../../account/sequences.js';
import {
  aborted,
  ALL_HOSTS,
  cluster,
  dead,
  fault,
  lockHeldBy,
  paused,
  readinessAfter,
  set,
  silent,
  stopped,
  stored,
  THREE_NAMENODES,
  WATCHED,
} from './states.js';
import { blocking, DECISION, defectsOf, NO_WRITES, READY, risk, testVerdicts } from './verdicts.js';

const ids = (namespaceId) => ({ namespaceId, clusterId: `CID-${namespaceId}` });
/** Every role has the namespace 1. */
const FORMATTED = [stored('namenode journalnode', ids('1')), stored('datanode', { clusterId: 'CID-1', dataOf: [] })];
const empty = (targets) => set(targets, { stored: {} });
const lab = (...changes) => [FORMATTED, changes];
const DOWN = [stopped('nn1 nn2'), lockHeldBy(undefined), cluster({ breadcrumb: undefined })];
const BOOTSTRAP = 'shell m2 -- hdfs namenode -bootstrapStandby';
const FORMAT = 'shell m1 -- hdfs namenode -format';
const UNFORMATTED = 'not ready: no standby (nn2 is not formatted)';
const FOREIGN = 'not ready: no standby (nn2 has another namespace)';
const withoutStandby = (id, command, more) => [
  blocking('no-standby', 'nn2', command, more),
  risk(id, 'nn2', command, more),
];
const withoutJn3 = (id, command, more) => [
  risk('journal-degraded', 'jn3', command, more),
  risk(id, 'jn3', command, more),
];
const EMPTY_JN3 = [empty('jn3'), stopped('jn3')];
const damaged = (targets, condition = 'zookeeper-storage/corrupt') => [
  aborted(targets, condition),
  stored(targets, { isEmpty: false }),
];
const twins = (first, second) => [
  stored('dn1', { uuid: 'a', hasOnlyCopy: first }),
  stored('dn2', { uuid: 'a', hasOnlyCopy: second }),
  stored('dn3', { uuid: 'b' }),
];
const TWINS = 'at risk: dn1, dn2 have the id of another DataNode';
const OLD_DATANODES = 'at risk: dn2, dn3 have the clusterID of an earlier format';

testVerdicts([
  [READY, lab()],
  [READY, lab(stored('namenode', { blockPoolId: 'BP-1' }), set('namenode', { blockPoolId: 'BP-1' }))],
  ['not ready: the cluster is not running', lab(stopped(ALL_HOSTS)), blocking('no-active', '', 'up', NO_WRITES)],
  [
    'not ready: the cluster is not running',
    [stopped(ALL_HOSTS), empty(ALL_HOSTS)],
    blocking('no-active', '', 'up', NO_WRITES),
  ],

  // The standby.
  [
    UNFORMATTED,
    lab(stopped('nn2'), empty('nn2')),
    withoutStandby('not-formatted', `${BOOTSTRAP} -nonInteractive`, {
      nextStep: /of nn1 to nn2\.$/,
      causes: 'storage nn2',
    }),
  ],
  [
    UNFORMATTED,
    lab(stopped('nn2'), empty('nn2'), stored('nn1', { dataOf: ['1'] })),
    withoutStandby('not-formatted', `${BOOTSTRAP} -nonInteractive`),
  ],
  [
    UNFORMATTED,
    lab(stopped('nn2'), empty('nn2'), stored('dn1', { dataOf: ['unknown'] })),
    withoutStandby('not-formatted', undefined, DECISION),
  ],
  [FOREIGN, lab(stopped('nn2'), stored('nn2', ids('2'))), withoutStandby('storage-mismatch', `${BOOTSTRAP} -force`)],
  [
    FOREIGN,
    lab(stored('nn2', ids('2'))),
    withoutStandby('storage-mismatch', 'stop nn2', {
      condition: 'namespace-mismatch/namenode',
      why: /2, and nn1 .* 1\.$/,
    }),
  ],
  [
    FOREIGN,
    lab(stopped('nn2'), stored('nn2', ids('2')), stored('dn1', { dataOf: ['3'] })),
    withoutStandby('storage-mismatch', `${BOOTSTRAP} -force`),
  ],
  [
    FOREIGN,
    lab(stopped('nn2'), stored('nn2', { ...ids('2'), dataOf: ['2', '3'] })),
    withoutStandby('storage-mismatch', undefined, {
      ...DECISION,
      nextStep: /data on nn2/,
      cure: `${BOOTSTRAP} -force`,
      discards: /nn2 .*files/,
    }),
  ],
  [
    'not ready: no standby (nn2 has no valid fsimage)',
    lab(stopped('nn2'), stored('nn2', { isDamaged: true, dataOf: ['1'] })),
    withoutStandby('storage-mismatch', `${BOOTSTRAP} -force`),
  ],
  [
    'not ready: no standby (nn2 has no valid fsimage)',
    lab(stopped('nn2'), stored('nn2', { isDamaged: true, dataOf: ['unknown'] })),
    withoutStandby('storage-mismatch', undefined, DECISION),
  ],

  // A JournalNode gets the journal with the newest writer, then the most edits, then the newest promise.
  [
    'at risk: jn3 is not formatted',
    lab(empty('jn3')),
    withoutJn3('not-formatted', 'stop jn3', { condition: 'journal-storage/not-formatted' }),
  ],
  [
    'at risk: jn3 has another namespace',
    lab(stored('jn3', ids('2'))),
    withoutJn3('storage-mismatch', 'stop jn3', { condition: 'namespace-mismatch' }),
  ],
  ['at risk: jn3 is not formatted', lab(EMPTY_JN3), withoutJn3('not-formatted', 'disk copy jn1 jn3')],
  [
    'at risk: jn3 is not formatted',
    lab(EMPTY_JN3, set('jn2', { writerEpoch: '2', txid: '22' })),
    withoutJn3('not-formatted', 'disk copy jn2 jn3'),
  ],
  [
    'at risk: jn3 is not formatted',
    lab(EMPTY_JN3, set('jn2', { txid: '26', promisedEpoch: '0' })),
    withoutJn3('not-formatted', 'disk copy jn2 jn3'),
  ],
  [
    'at risk: jn3 is not formatted',
    lab(EMPTY_JN3, set('jn2', { promisedEpoch: '2' })),
    withoutJn3('not-formatted', 'disk copy jn2 jn3'),
  ],

  // DataNodes.
  [
    OLD_DATANODES,
    lab(stored('dn2 dn3', { clusterId: 'CID-0' })),
    risk('storage-mismatch', 'dn2 dn3', 'stop dn2 dn3', {
      condition: 'datanodes-unregistered/cluster-id',
      nextStep: /their directories/,
      evidence: /CID-0.*nn1.*CID-1/,
    }),
  ],
  [
    OLD_DATANODES,
    lab(stored('dn2 dn3', { clusterId: 'CID-0' }), stopped('dn2 dn3')),
    risk('storage-mismatch', 'dn2 dn3', 'disk wipe dn2 dn3', { nextStep: /no blocks/ }),
  ],
  [
    OLD_DATANODES,
    lab(stored('dn2 dn3', { clusterId: 'CID-0' }), stored('dn3', { dataOf: ['0'] }), stopped('dn2 dn3')),
    risk('storage-mismatch', 'dn2 dn3', undefined, {
      ...DECISION,
      nextStep: /data on dn3/,
      cure: 'disk wipe dn2 dn3',
      discards: /blocks/,
    }),
  ],
  [
    'at risk: dn3 has the clusterID of an earlier format',
    lab(stored('dn3', { clusterId: 'CID-0' }), set('dn3', { liveAt: [] })),
    risk('datanodes-unregistered', 'dn3', 'stop dn3'),
    risk('storage-mismatch', 'dn3', 'stop dn3'),
  ],
  [READY, lab(empty('dn2'), set('dn3', { stored: undefined }), stored('dn1', { uuid: 'a' }))],
  [
    TWINS,
    lab(twins(false, false)),
    risk('storage-mismatch', 'dn1 dn2', 'stop dn2', {
      condition: 'datanodes-unregistered/copied',
      nextStep: /its directories/,
    }),
  ],
  [
    TWINS,
    lab(twins(false, true), stopped('dn1')),
    risk('storage-mismatch', 'dn1 dn2', 'disk wipe dn1', { nextStep: /Other DataNodes/ }),
  ],
  [TWINS, lab(twins(true, undefined)), risk('storage-mismatch', 'dn1 dn2', undefined, DECISION)],

  // ZooKeeper.
  ...['zookeeper-storage', 'zookeeper-storage/corrupt', 'zookeeper-storage/no-snapshot'].map((condition) => [
    'at risk: zk1 has damaged data',
    damaged('zk1', condition),
    risk('zookeeper-degraded', 'zk1', 'disk wipe zk1'),
    risk('storage-mismatch', 'zk1', 'disk wipe zk1', { condition, nextStep: /other servers/ }),
  ]),
  ['at risk: zk1 is down', damaged('zk1', 'port-in-use'), risk('zookeeper-degraded', 'zk1', 'start zk1')],
  [
    'at risk: zk1 is down',
    [damaged('zk1'), stored('zk1', { isEmpty: true })],
    risk('zookeeper-degraded', 'zk1', 'start zk1'),
  ],
  [
    'not ready: no ZooKeeper quorum (zk1, zk2 have damaged data)',
    damaged('zk1 zk2'),
    blocking('zookeeper-quorum', 'zk1 zk2', undefined, DECISION),
    risk('storage-mismatch', 'zk1 zk2', undefined, DECISION),
  ],
  [READY, [WATCHED, cluster({ electionMissing: true })]],
]);

describe('the step that repairs storage', () => {
  const UNFORMATTED_NN2 = [stopped('nn2'), empty('nn2')];
  const NEW = [DOWN, empty('namenode journalnode')];
  const reformatted = (targets, files) =>
    set(targets, { blockPoolId: 'BP-0', files, stored: { ...ids('1'), blockPoolId: 'BP-1' } });
  const ahead = (targets) => set(targets, { unwrittenTxns: '10' });
  /** The JournalNodes were formatted while a NameNode of the earlier format ran. */
  const OVERTAKEN = [DOWN, ahead('jn1 jn2'), stored('dn1', { clusterId: 'CID-0' })];
  const storageOf = (changes) => readinessAfter(lab(changes)).findings.filter(isOfStorage);

  test.each([
    ['nothing is formatted', NEW, 'nn1 nn2', `${FORMAT} -nonInteractive`, 'namenode-not-formatted'],
    [
      'only the JournalNodes are formatted',
      [DOWN, empty('namenode')],
      'nn1 nn2',
      `${FORMAT} -force`,
      'namenode-not-formatted',
    ],
    [
      'only one JournalNode is formatted',
      [NEW, stored('jn3', ids('1'))],
      'nn1 nn2',
      `${FORMAT} -force`,
      'namenode-not-formatted',
    ],
    [
      'the NameNodes have another namespace',
      [DOWN, stored('namenode', ids('2'))],
      'nn1 nn2',
      `${FORMAT} -force`,
      'namespace-mismatch',
    ],
    ['two JournalNodes are empty', [DOWN, empty('jn2 jn3')], 'jn2 jn3', `${FORMAT} -force`, 'journal-storage'],
    [
      'the JournalNodes disagree',
      [DOWN, stored('jn2', ids('2')), empty('jn3')],
      'jn2 jn3',
      `${FORMAT} -force`,
      'namespace-mismatch',
    ],
    [
      'a format needs the NameNodes stopped',
      [empty('jn2 jn3'), set('namenode', { files: 1 })],
      'jn2 jn3',
      'stop nn1 nn2',
      'journal-storage',
    ],
    [
      'a format needs the JournalNodes running',
      [NEW, stopped('jn1 jn2')],
      'nn1 nn2',
      'start jn1 jn2',
      'namenode-not-formatted',
    ],
    [
      'a bootstrap needs its source running',
      [UNFORMATTED_NN2, dead('nn1')],
      'nn2',
      'start nn1',
      'namenode-not-formatted',
    ],
    [
      'a bootstrap needs no role paused',
      [UNFORMATTED_NN2, paused('jn1'), dead('jn2')],
      'nn2',
      'resume jn1',
      'namenode-not-formatted',
    ],
    ['a fault is in force', [UNFORMATTED_NN2, fault(slowDisk('dn1', 1))], 'nn2', 'heal f1', 'namenode-not-formatted'],
    [
      'a host has no power',
      [UNFORMATTED_NN2, dead('m3', { powerless: true })],
      'nn2',
      'heal',
      'namenode-not-formatted',
    ],
    [
      'an image is damaged',
      [stopped('nn2'), stored('nn2', { isDamaged: true })],
      'nn2',
      `${BOOTSTRAP} -force`,
      'image-corrupt',
    ],
    ['a copy needs its sources running', [EMPTY_JN3, dead('jn2')], 'jn3', 'start jn2', 'journal-storage'],
    ['a wipe needs the other servers running', [damaged('zk1'), dead('zk2')], 'zk1', 'start zk2', 'zookeeper-storage'],
    [
      'empty NameNodes were formatted while they ran',
      [reformatted('nn1 nn2', 1)],
      'nn1 nn2',
      'stop nn1 nn2',
      'namespace-mismatch',
    ],
    [
      'the election has no znode',
      [cluster({ electionMissing: true })],
      'zkfc1 zkfc2',
      'shell m1 -- hdfs zkfc -formatZK -nonInteractive',
      'election-not-formatted',
    ],
    [
      'a fault delays the format of the election',
      [cluster({ electionMissing: true }), fault(slowDisk('dn1', 1))],
      'zkfc1 zkfc2',
      'heal f1',
      'election-not-formatted',
    ],
    ['the JournalNodes know an erased transaction', OVERTAKEN, 'jn1 jn2', `${FORMAT} -force`, 'namespace-mismatch'],
    [
      'a NameNode runs before a repeated format',
      [OVERTAKEN, set('nn2', { state: 'running' })],
      'jn1 jn2',
      'stop nn2',
      'namespace-mismatch',
    ],
  ])('if %s', (_, changes, roles, command, id) => {
    const readiness = readinessAfter(lab(changes));
    expect(readiness.findings.find(isOfStorage)).toMatchObject({ roles: roles.split(' '), command, condition: { id } });
    expect(readiness.verdict).not.toBe('ready');
    expect(defectsOf(readiness)).toEqual([]);
  });

  test.each([
    ['a DataNode has blocks', [NEW, stored('dn1', { dataOf: ['1'] })], undefined],
    ['a NameNode has files in its memory', [empty('jn2 jn3'), set('nn2', { files: 2 })], undefined],
    ['an erased NameNode has files', [reformatted('nn2', 2)], 'stop nn2'],
    ['an erased NameNode may have files', [reformatted('nn2', undefined)], 'stop nn2'],
    ['edits were written since the format', [OVERTAKEN, stored('jn1', { dataOf: ['1'] })], `${FORMAT} -force`],
  ])('is a decision if %s', (_, changes, cure) => {
    const [finding] = storageOf(changes);
    expect([finding.needsDecision, finding.command, finding.cure?.command]).toEqual([true, undefined, cure]);
    expect(defectsOf(readinessAfter(lab(changes)))).toEqual([]);
  });

  test.each([
    ['only a minority is ahead', [OVERTAKEN, set('jn2', { unwrittenTxns: undefined })]],
    ['a JournalNode has the edits', [OVERTAKEN, set('jn3', { txid: '35' })]],
    ['a JournalNode that may have them is down', [OVERTAKEN, dead('jn3')]],
    ['there was no second format', [DOWN, ahead('jn1 jn2')]],
  ])('is not a format if %s', (_, changes) => {
    expect(storageOf(changes).filter(({ roles }) => roles.includes('jn1'))).toEqual([]);
  });

  test('is a wait while a source does not answer', () => {
    expect(storageOf([UNFORMATTED_NN2, silent('jn1')])).toMatchObject([
      { transient: true, nextStep: expect.stringContaining('jn1') },
    ]);
  });

  test.each([
    ['the active', [set('nn1', { haState: 'STANDBY' }), set('nn2', { haState: 'ACTIVE' })]],
    ['a NameNode that runs', [dead('nn1')]],
  ])('copies from %s', (_, changes) => {
    const { findings } = readinessAfter(THREE_NAMENODES, lab(changes, stopped('nn3'), empty('nn3')));
    expect(findings.find(isOfStorage).nextStep).toContain('of nn2 to nn3');
  });

  test('precedes the start of another NameNode', () => {
    expect(
      readinessAfter(lab(reformatted('nn1', 1), dead('nn2'))).findings.find(({ id }) => id === 'no-standby').command,
    ).toBe('stop nn1');
  });

  test('replaces `up` in a stopped lab that has data', () => {
    expect(readinessAfter(lab(stopped(ALL_HOSTS), empty('nn2'))).next.command).toMatch(/^start /);
  });
});

test.each([
  ['nn1', 'not-ready', true],
  ['nn1 nn2', 'not-ready', true],
  ['nn2', 'at-risk', false],
])('the format of the running %s is a finding that is %s', (targets, severity, blocksWrites) => {
  const { findings } = readinessAfter(
    lab(set(targets, { blockPoolId: 'BP-0', files: 1 }), stored('namenode', { blockPoolId: 'BP-1' })),
  );
  expect(findings.filter(isOfStorage)).toMatchObject([
    { severity, blocksWrites, evidence: expect.stringMatching(/BP-0.*BP-1/) },
  ]);
});
