/** Whether the JournalNodes accept the active's edits, and whether the standby can read them. */
import { expect, test } from 'vitest';
import { cut, disk, link, lossy, slowDisk } from '../../account/sequences.js';
import {
  aborted,
  cluster,
  configured,
  dead,
  denying,
  fault,
  hanging,
  paused,
  readinessAfter,
  refusing,
  set,
  shape,
  silent,
  stored,
  VACANT,
  watched,
  WATCHED,
} from './states.js';
import { blocking, DECISION, doubt, next, NO_WRITES, READY, risk, testVerdicts, WAIT } from './verdicts.js';

const noQuorum = (reason) => `not ready: no JournalNode quorum (${reason})`;
const lost = (roles, command, more) => blocking('journal-quorum', roles, command, { ...NO_WRITES, ...more });
const uncommitted = (reason) => `at risk: nn1 cannot commit edits (${reason})`;
const rejects = (roles, command, more) => risk('active-rejects-writes', roles, command, { ...NO_WRITES, ...more });
const OUT_OF_SYNC = { condition: 'journal-quorum-lost/out-of-sync' };
const ROLL = 'hdfs dfsadmin -rollEdits';
const behind = (targets, txns, isStalled) => set(targets, { behind: { txns, isStalled } });
const AT_TEN = set('nn2', { txid: '10' });
const segments = (targets, ...ranges) =>
  set(targets, { unreadSegments: ranges.map(([first, last]) => ({ firstTxid: `${first}`, lastTxid: `${last}` })) });
const MISSING = 'edits that nn2 needs are missing';
const gap = (evidence) => blocking('edits-gap', 'nn2', undefined, { ...DECISION, evidence });
const corrupted = (targets, ...corruptedFiles) => set(targets, { corruptedFiles });
const tailing = (sinceLoadMs, sinceListingMs, listingMs) =>
  set('nn2', { tailing: { sinceLoadMs, sinceListingMs, listingMs } });
const STUCK = set('nn2', { txid: '10', sinceEditsMs: 245_001 });
const NO_ANSWER = 'not ready: nn2 gets no answer from the JournalNodes';
const UNSEEN = 'unknown: whether nn2 still reaches the JournalNodes';
const UNANSWERED = blocking('journal-quorum', 'nn2', undefined, { nextStep: /firewall/ });
const LAGGING = risk('standby-lag', 'nn2', undefined);
const SHARED_EDITS = 'dfs.namenode.shared.edits.dir';
const listing = (id, hosts, path = 'ns') =>
  set(id, { journal: { path, servers: hosts.split(' ').map((host) => ({ host, port: 8485 })) } });
const differing = (key) =>
  cluster({
    differingSettings: [
      { key, values: [{ nameNode: 'nn2' }], outdated: ['nn2'], comparedWith: 'active', mayRefuseClients: [] },
    ],
  });
const DIFFERING = [WATCHED, listing('nn1', 'm1 m2 m3'), differing(SHARED_EDITS)];
const DIFFERS = `nn2 runs with another ${SHARED_EDITS}`;
const differs = risk('settings-differ', 'nn2', undefined);
const OTHERS = [DIFFERING, listing('nn2', 'm1 m4 m5')];
const LISTS_OTHERS =
  'not ready: no JournalNode quorum for nn2 (nn2 lists m4:8485, m5:8485, where the active writes no edits)';
const noActive = (command, more) => blocking('no-active', 'nn1 nn2', command, { ...NO_WRITES, ...more });

testVerdicts([
  // A minority.
  [
    'at risk: jn1 is down',
    [dead('jn1')],
    risk('journal-degraded', 'jn1', 'start jn1', {
      consequence: /2 of 3 JournalNodes.* 2 are needed.* would survive.* m1\.$/,
    }),
  ],
  [
    'at risk: jn3 is down',
    [dead('jn3')],
    risk('journal-degraded', 'jn3', 'start jn3', { consequence: /would not survive/ }),
  ],
  [
    'at risk: jn4, jn5 are down',
    [shape({ jn: 5 }), dead('jn4 jn5')],
    risk('journal-degraded', 'jn4 jn5', 'start jn4 jn5', { consequence: /3 of 5/ }),
  ],
  [
    'at risk: jn3 is not formatted',
    [set('jn3', { formatted: false })],
    risk('journal-degraded', 'jn3', undefined, { condition: 'journal-storage/not-formatted' }),
  ],
  [
    'at risk: jn3 has a slow disk',
    [fault(slowDisk('jn3', 5))],
    risk('journal-degraded', 'jn3', 'heal f1', { consequence: /redundancy\.$/ }),
  ],
  ['at risk: nn1 cannot reach jn3', [fault(cut('nn1', 'jn3'))], risk('journal-degraded', 'jn3', 'heal f1')],
  [
    'at risk: nn2 cannot reach jn3',
    [fault(cut('nn2', 'jn3'))],
    risk('journal-degraded', 'jn3', 'heal f1', { consequence: /2 of 3/ }),
  ],
  [
    'at risk: jn3 is behind nn1',
    [WATCHED, behind('jn3', 1, false)],
    risk('journal-degraded', 'jn3', undefined, { evidence: /1 transaction\./ }),
  ],
  [
    'at risk: jn3 is out of sync until the next roll',
    [set('jn3', { inSync: false })],
    risk('journal-out-of-sync', 'jn3', ROLL, { evidence: /NameJournalStatus/ }),
  ],
  [
    'at risk: jn3 is out of sync until the next roll',
    [set('jn3', { inSync: false, batchesWritten: 0 })],
    risk('journal-out-of-sync', 'jn3', ROLL, { evidence: /no edits/ }),
  ],
  [
    'unknown: the sync state of jn3 could not be read',
    [set('jn3', { inSync: undefined })],
    doubt('journal-out-of-sync'),
  ],

  // A majority.
  [
    noQuorum('jn2, jn3 are down'),
    [dead('jn2 jn3')],
    lost('jn2 jn3', 'start jn2 jn3', { condition: 'journal-quorum-lost' }),
  ],
  [
    noQuorum('jn2, jn3 are paused'),
    [paused('jn2 jn3')],
    lost('jn2 jn3', 'resume jn2 jn3', { condition: 'journal-quorum-lost/timeout' }),
  ],
  [
    noQuorum('jn2 is down; jn3 is paused'),
    [dead('jn2'), paused('jn3'), fault(slowDisk('jn1', 5))],
    lost('jn2 jn3', 'resume jn3', { causes: 'down jn2, paused jn3' }),
  ],
  [
    noQuorum('jn2, jn3 cannot write to disk'),
    [fault(disk('fullDisk', 'jn2 jn3'))],
    lost('jn2 jn3', 'heal f1', { condition: 'journal-storage/no-space' }),
  ],
  [
    noQuorum('jn2, jn3 cannot write to disk'),
    [fault(disk('readOnlyDisk', 'jn2 jn3'))],
    lost('jn2 jn3', 'heal f1', { condition: 'journal-storage' }),
  ],
  [
    `${noQuorum('jn2, jn3 are down')}; no JournalNode quorum for nn2 (nn2 cannot reach jn1; jn2, jn3 are down)`,
    [dead('jn2 jn3'), fault(cut('nn2', 'jn1'))],
    lost('jn2 jn3', 'start jn2 jn3'),
    blocking('journal-quorum', 'jn1 jn2 jn3', 'heal f1'),
  ],
  [
    noQuorum('jn2 is down; jn3 is starting'),
    [dead('jn2'), silent('jn3', { uptimeMs: 1 })],
    lost('jn2 jn3', undefined, WAIT),
  ],
  [
    noQuorum('jn2, jn3 are down'),
    [silent('jn1'), fault(cut('clients', 'jn1')), dead('jn2 jn3')],
    lost('jn2 jn3', 'start jn2 jn3', { causes: 'down jn2, down jn3' }),
  ],
  [
    noQuorum('jn1 is paused; jn2, jn3 cannot write to disk'),
    [fault(disk('fullDisk', 'jn1 jn2 jn3')), paused('jn1')],
    lost('jn1 jn2 jn3', 'heal f1', { causes: 'fault f1' }),
  ],
  [noQuorum('jn2, jn3 are not formatted'), [set('jn2 jn3', { formatted: false })], lost('jn2 jn3', undefined)],
  ['unknown: jn2, jn3 have a slow disk', [fault(slowDisk('jn2 jn3', 2001))], doubt('journal-quorum'), next('heal f1')],
  [
    'at risk: jn2, jn3 have a slow disk',
    [fault(slowDisk('jn2 jn3', 2000))],
    risk('journal-degraded', 'jn2 jn3', 'heal f1'),
  ],
  [
    'unknown: the journal of jn2, jn3 could not be read',
    [set('jn2 jn3', { formatted: undefined })],
    doubt('journal-quorum'),
  ],
  [
    'unknown: the RPC port of jn2, jn3 is not responding',
    [WATCHED, set('jn2 jn3', { rpcUnavailable: 'slow' })],
    doubt('journal-quorum'),
  ],
  [
    'unknown: a majority of the JournalNodes does not answer (jn2, jn3 are not responding)',
    [WATCHED, hanging('jn2 jn3')],
    doubt('journal-quorum'),
  ],
  [
    'unknown: too few JournalNodes answer for a quorum (jn3, jn4 are not responding)',
    [watched({ jn: 4 }), hanging('jn3 jn4')],
    doubt('journal-quorum'),
  ],
  ['unknown: jn2, jn3 could not be read (access denied)', [WATCHED, denying('jn2 jn3')], doubt('journal-quorum')],
  ['unknown: jn2, jn3 are not responding', [silent('jn2 jn3')], doubt('journal-quorum')],
  [
    'unknown: jn2, jn3 are unreachable',
    [silent('jn2 jn3', { uptimeMs: 2000 }), fault(link('refuse', 'clients', 'jn2 jn3'))],
    doubt('journal-quorum'),
  ],
  [
    'not ready: no standby (nn2 is down)',
    [WATCHED, hanging('jn2 jn3'), refusing('nn2')],
    blocking('no-standby', 'nn2', undefined),
    doubt('journal-quorum'),
  ],
  ['unknown: the shared edits are not on JournalNodes', [shape({ jn: 0 })], doubt('journal-quorum')],
  [
    'not ready: nn2 cannot write to disk',
    [shape({ jn: 0 }), fault(disk('readOnlyDisk', 'nn2'))],
    blocking('standby-storage', 'nn2', 'heal f1'),
    doubt('journal-quorum'),
  ],
  [
    'unknown: no JournalNode is known from dfs.namenode.shared.edits.dir',
    [watched({ jn: 0 })],
    doubt('journal-quorum'),
  ],

  // Only the active has lost the majority.
  [
    uncommitted('nn1 cannot reach jn2, jn3'),
    [fault(cut('nn1', 'jn2 jn3'))],
    rejects('jn2 jn3', 'heal f1', { condition: 'journal-quorum-lost' }),
  ],
  [
    'at risk: nn1 may lose packets to jn2, jn3',
    [fault(lossy('nn1', 'jn2 jn3'))],
    risk('journal-degraded', 'jn2 jn3', 'heal f1'),
  ],
  [
    uncommitted('jn2, jn3 are out of sync until the next roll'),
    [set('jn2 jn3', { inSync: false })],
    rejects('jn2 jn3', 'restart nn1', OUT_OF_SYNC),
  ],
  [
    uncommitted('jn2 is out of sync until the next roll; jn3 is down'),
    [set('jn2', { inSync: false }), dead('jn3')],
    rejects('jn2 jn3', 'restart nn1', OUT_OF_SYNC),
  ],
  [
    uncommitted('jn2, jn3 are out of sync until the next roll'),
    [WATCHED, set('jn2 jn3', { inSync: false })],
    rejects('jn2 jn3', undefined, { nextStep: /^Expect a failover/ }),
  ],
  [
    uncommitted('jn2, jn3 are not acknowledging the edits of nn1'),
    [WATCHED, behind('jn2 jn3', 5, true)],
    rejects('jn2 jn3', undefined, { evidence: /5 transactions/ }),
  ],

  // Only the standby has.
  [
    'not ready: no JournalNode quorum for nn2 (nn2 cannot reach jn2, jn3)',
    [fault(cut('nn2', 'jn2 jn3'))],
    blocking('journal-quorum', 'jn2 jn3', 'heal f1'),
  ],
  [
    'not ready: no JournalNode quorum for nn2 (the link is cut between nn2 and jn2, jn3)',
    [fault(cut('nn2', 'jn2 jn3')), set('nn2', { safeMode: true, safeModeReason: 'starting' })],
    blocking('journal-quorum', 'jn2 jn3', 'heal f1'),
    blocking('standby-safe-mode', 'nn2', 'heal f1'),
  ],
  [
    'not ready: no JournalNode quorum for nn2 (nn2 cannot open connections to jn2, jn3)',
    [set('nn2', { uptimeMs: 500 }), fault(link('refuse', 'nn2', 'jn2 jn3', { port: 8485 }))],
    blocking('journal-quorum', 'jn2 jn3', 'heal f1'),
  ],
  [
    'unknown: nn2 can reach jn2, jn3 only slowly',
    [fault(link('delay', 'nn2', 'jn2 jn3', { delayMs: 200 })), configured('nn2', { journalTimeoutMs: 2000 })],
    doubt('journal-quorum'),
  ],
  [
    'not ready: nn2 cannot resolve the host of jn3',
    [fault(link('unresolved', 'nn2', 'm3'))],
    blocking('journal-unresolved', 'jn3', 'heal f1'),
  ],

  // Without an active, each repair that a promotion needs is a cause.
  [
    'not ready: no NameNode is active (jn2, jn3 are down)',
    [VACANT, dead('jn2 jn3')],
    noActive('start jn2 jn3'),
    lost('jn2 jn3', 'start jn2 jn3', { blocksPromotion: true }),
    risk('no-standby', 'nn1', 'start nn1'),
  ],
  [
    'not ready: no NameNode is active (nn1 is down)',
    [VACANT, dead('jn3')],
    noActive(undefined, WAIT),
    risk('journal-degraded', 'jn3', 'start jn3', { consequence: /are needed\.$/ }),
    risk('no-standby', 'nn1', 'start nn1'),
  ],
  [
    'not ready: no NameNode is active (jn2, jn3, nn1, zkfc1, zkfc2 are down)',
    [VACANT, dead('jn2 jn3 zkfc1 zkfc2')],
    noActive('start jn2 jn3 nn1 zkfc1 zkfc2'),
    lost('jn2 jn3', 'start jn2 jn3'),
    blocking('standby-zkfc', 'zkfc2', 'start zkfc2'),
    blocking('standby-zkfc', 'zkfc1', 'start zkfc1'),
    risk('no-standby', 'nn1', 'start nn1'),
  ],
  [
    'not ready: no NameNode is active (the link is cut between nn2 and jn1; jn2, jn3, nn1, zkfc1 are down)',
    [VACANT, dead('jn2 jn3 zkfc1'), fault(cut('nn2', 'jn1'))],
    noActive('heal f1'),
    lost('jn2 jn3', 'start jn2 jn3'),
    blocking('standby-zkfc', 'zkfc1', 'start zkfc1'),
    blocking('journal-quorum', 'jn1 jn2 jn3', 'heal f1'),
    risk('no-standby', 'nn1', 'start nn1'),
  ],
  [
    'not ready: no NameNode is active (nn1 is down)',
    [WATCHED, VACANT, refusing('nn1'), hanging('jn2 jn3')],
    noActive(undefined),
    risk('no-standby', 'nn1', undefined),
    doubt('journal-quorum'),
  ],

  // The standby needs every transaction from its own up to the open segment.
  [READY, [AT_TEN, segments('jn1', [1, 11]), segments('jn2', [12, 20])]],
  [`not ready: ${MISSING}`, [AT_TEN, segments('journalnode', [12, 20])], gap(/transaction 11\./)],
  [`not ready: ${MISSING}`, [AT_TEN, segments('journalnode', [11, 19])], gap(/transaction 20\./)],
  [
    `not ready: ${MISSING}`,
    [AT_TEN, set('jn1', { txid: '21' }), set('jn2 jn3', { txid: '20' })],
    gap(/transaction 11\./),
  ],
  [
    `not ready: ${MISSING}`,
    [AT_TEN, segments('jn3', [11, 20]), fault(cut('nn2', 'jn3'))],
    blocking('edits-gap', 'nn2', 'heal f1', { evidence: /on jn1, jn2 / }),
    risk('journal-degraded', 'jn3', 'heal f1'),
  ],
  [
    `not ready: ${MISSING}`,
    [AT_TEN, segments('jn3', [12, 20]), fault(cut('nn2', 'jn3'))],
    gap(/on jn1, jn2 /),
    risk('journal-degraded', 'jn3', 'heal f1'),
    next(undefined, /decide/),
  ],
  ['unknown: nn1 is rolling its edit log', [AT_TEN, set('journalnode', { txid: '20' })], doubt('edits-gap')],
  [
    'unknown: the segments of jn2 could not be read',
    [AT_TEN, set('jn2', { unreadSegments: undefined })],
    doubt('edits-gap'),
  ],
  [`unknown: ${MISSING}`, [AT_TEN, configured('nn2', { tailsInProgress: true })], doubt('edits-gap')],
  ['unknown: the edits that nn2 has yet to read are not known', [set('nn2', { txid: undefined })], doubt('edits-gap')],
  [READY, [WATCHED, AT_TEN]],
  [READY, [corrupted('jn1', 'edits_011-020', 'VERSION')]],
  [
    'unknown: edits that nn2 needs were corrupted on jn1',
    [AT_TEN, segments('journalnode', [11, 20]), corrupted('jn1', 'edits_001-010', 'edits_011-020')],
    doubt('edits-gap'),
    next(undefined, /^Wait/),
  ],
  [
    'unknown: edits that nn2 needs were corrupted on jn1, jn2, jn3',
    [corrupted('journalnode', 'edits_inprogress_021')],
    doubt('edits-gap'),
    next(undefined, /decide.*nn1/),
  ],
  [
    `not ready: no standby (${MISSING})`,
    [aborted('nn2', 'edits-gap')],
    blocking('no-standby', 'nn2', undefined, { ...DECISION, condition: 'edits-gap' }),
  ],
  [
    `not ready: no standby (${MISSING})`,
    [dead('nn2'), stored('nn2', { missingTxid: '11' })],
    blocking('no-standby', 'nn2', undefined, { ...DECISION, why: /transaction 11/ }),
  ],
  [
    `not ready: no standby (${MISSING})`,
    [dead('nn2', { powerless: true }), stored('nn2', { missingTxid: '11' })],
    blocking('no-standby', 'nn2', undefined, DECISION),
  ],
  [
    `not ready: no standby (${MISSING}); zkfc2 cannot reach nn2 (nn2 is isolated)`,
    [dead('nn2'), fault(cut('nn2')), stored('nn2', { missingTxid: '11' })],
    blocking('no-standby', 'nn2', undefined, DECISION),
    blocking('standby-zkfc', 'nn2', 'heal f1'),
    blocking('journal-quorum', 'jn1 jn2 jn3', 'heal f1'),
    blocking('standby-unreachable', 'nn2', 'heal f1'),
    blocking('no-datanode', 'dn1 dn2 dn3', 'heal f1'),
  ],
  [
    `not ready: no NameNode is active (${MISSING}; nn1 is down)`,
    [VACANT, stored('nn2', { missingTxid: '21' })],
    noActive('start nn1'),
    blocking('no-standby', 'nn1', 'start nn1'),
    blocking('edits-gap', 'nn2', undefined, { ...DECISION, evidence: /21/ }),
  ],
  [
    'not ready: no NameNode is active (nn1 is down)',
    [VACANT, stored('nn2', { missingTxid: '20' })],
    noActive(undefined, WAIT),
    risk('no-standby', 'nn1', 'start nn1'),
  ],
  [
    `not ready: no NameNode is active (${MISSING}; nn1 is down)`,
    [VACANT, stored('nn2', { missingTxid: '21' }), configured('nn2', { tailsInProgress: true })],
    noActive('start nn1'),
    blocking('no-standby', 'nn1', 'start nn1'),
    blocking('edits-gap', 'nn2', undefined, { ...DECISION, nextStep: /JournalNodes' memory/ }),
  ],
  [READY, [stored('nn2', { missingTxid: '21' })]],

  // From outside, the standby's link shows only in its reads. It reads once a minute, and the polls may take 20 s.
  [READY, [WATCHED, tailing(80_000, 80_000, 20_000)]],
  [NO_ANSWER, [WATCHED, tailing(80_001, 90_000, 20_000)], UNANSWERED],
  [NO_ANSWER, [WATCHED, tailing(2000, 1000, 20_000)], UNANSWERED],
  [UNSEEN, [WATCHED, tailing(undefined, 1000, 19_999)]],
  [NO_ANSWER, [WATCHED, tailing(undefined, 1000, 5000), STUCK], UNANSWERED],
  [
    'unknown: nn2 is not reading the edits on the JournalNodes',
    [WATCHED, tailing(undefined, 1000, 4999), STUCK],
    LAGGING,
    doubt('journal-quorum'),
  ],
  [UNSEEN, [WATCHED, tailing(undefined, 1000, 5000), STUCK, set('nn2', { sinceEditsMs: 245_000 })]],
  [UNSEEN, [WATCHED, tailing(undefined, 1000, 5000), STUCK, set('nn2', { txid: '20', lag: '1' })]],
  [
    NO_ANSWER,
    [WATCHED, tailing(undefined, 1000, 20_000), refusing('jn3')],
    UNANSWERED,
    risk('journal-degraded', 'jn3', undefined),
  ],
  [
    noQuorum('jn2, jn3 are down'),
    [WATCHED, tailing(undefined, 1000, 20_000), refusing('jn2 jn3')],
    lost('jn2 jn3', undefined),
  ],
  [
    'unknown: the edits that nn2 has yet to read are not known',
    [WATCHED, set('nn2', { config: undefined, txid: undefined }), tailing(undefined, 1000, 20_000)],
    doubt('edits-gap'),
  ],

  // A NameNode keeps the list of JournalNodes with which it was started.
  [`at risk: ${DIFFERS}`, [DIFFERING, listing('nn2', 'm3 m2 m1')], differs],
  [`at risk: ${DIFFERS}`, [DIFFERING], differs],
  [READY, [WATCHED, listing('nn2', 'm4 m5 m6')]],
  ['at risk: nn2 runs with another a.key', [OTHERS, differing('a.key')], differs],
  [
    'not ready: no JournalNode quorum for nn2 (nn2 lists m1:8485, m2:8485, m3:8485, where the active writes no edits)',
    [DIFFERING, listing('nn2', 'm1 m2 m3', 'other')],
    blocking('journal-quorum', 'm1:8485 m2:8485 m3:8485', undefined),
    differs,
  ],
  // The safe mode of a start ends with the first read, so waiting for it is no advice here.
  [
    `${LISTS_OTHERS}; nn2 is in safe mode`,
    [OTHERS, set('nn2', { safeMode: true, safeModeReason: 'starting' })],
    blocking('journal-quorum', 'm4:8485 m5:8485', undefined),
    blocking('standby-safe-mode', 'nn2', undefined, { nextStep: /restart nn2/ }),
    differs,
    doubt('journal-unresolved'),
  ],
  [
    `${LISTS_OTHERS}; nn2 is in safe mode`,
    [OTHERS, set('nn2', { safeMode: true })],
    blocking('journal-quorum', 'm4:8485 m5:8485', undefined),
    blocking('standby-safe-mode', 'nn2', undefined),
    differs,
    doubt('journal-unresolved'),
  ],
  [
    'not ready: nn2 is in safe mode',
    [WATCHED, set('nn2', { safeMode: true, safeModeReason: 'starting', txid: '19' })],
    blocking('standby-safe-mode', 'nn2', undefined, WAIT),
  ],
  [
    'unknown: nn2 needs m4:8485, which this machine cannot resolve',
    [DIFFERING, listing('nn2', 'm1 m2 m4')],
    risk('journal-degraded', 'm4:8485', undefined),
    differs,
    doubt('journal-unresolved'),
  ],
  [
    'at risk: m4:8485 is not among the watched JournalNodes; ' +
      `nn2 lists m4:8485, where the active writes no edits; ${DIFFERS}`,
    [DIFFERING, listing('nn2', 'm1 m2 m4'), cluster({ resolvedHosts: { m4: ['192.0.2.4'] } })],
    risk('journal-degraded', 'm4:8485', undefined),
    differs,
  ],
  [
    'unknown: a majority of the JournalNodes does not answer (m4:8485, m5:8485 are not among the watched ' +
      'JournalNodes); nn2 needs m4:8485, m5:8485, which this machine cannot resolve',
    [DIFFERING, listing('namenode', 'm1 m4 m5')],
    differs,
    doubt('journal-quorum'),
    doubt('journal-unresolved'),
  ],
]);

// An observer does not matter to a failover, but clients wait for it.
const OBSERVER = [shape({ nn: 3, zkfc: 3 }), set('nn3', { haState: 'OBSERVER' })];
const blocksReads = (roles, command) => risk('observer-blocks-reads', roles, command, { consequence: /sent to nn3/ });

testVerdicts([
  [
    'at risk: nn3 blocks reads (nn3 cannot reach jn1, jn2)',
    [OBSERVER, fault(cut('nn3', 'jn1 jn2'))],
    blocksReads('jn1 jn2', 'heal f1'),
  ],
  [
    'at risk: nn3 blocks reads (nn3 is held in the state unresponsive)',
    [OBSERVER, fault({ type: 'hold', state: 'unresponsive', on: ['nn3'] })],
    blocksReads('nn3', 'heal f1'),
  ],
  [
    'at risk: nn3 blocks reads (nn3 gets no answer from the JournalNodes)',
    [watched({ nn: 3, zkfc: 3 }), set('nn3', { haState: 'OBSERVER', tailing: { listingMs: 20_000 } })],
    blocksReads('nn3', undefined),
  ],
  [READY, [OBSERVER, fault(cut('nn3', 'jn1'))]],
  [noQuorum('jn2, jn3 are down'), [OBSERVER, dead('jn2 jn3')], lost('jn2 jn3', 'start jn2 jn3')],
]);

test.each([
  ['its copy is shorter', 'jn3', '8', [paused('jn2')], 'not-ready'],
  ['its copy is longer', 'jn3', '10', [paused('jn2')], 'not-ready'],
  ['the copies are equal', 'jn3', '9', [paused('jn2')], 'at-risk'],
  ['a third JournalNode runs', 'jn3', '8', [], 'ready'],
])(
  'a JournalNode that cannot reach its peer blocks a recovery only if it must download: %s',
  (_, id, txid, more, verdict) => {
    const copies = [set('jn1 jn2', { txid: '9' }), set(id, { txid })];
    expect(readinessAfter(copies, more, fault(cut('jn1', 'jn3'))).verdict).toBe(verdict);
  },
);
