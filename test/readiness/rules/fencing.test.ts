/** Whether the standby's ZKFC can fence the active, and accepts its breadcrumb. */
import { expect, test } from 'vitest';
import { cut, link } from '../../account/sequences.js';
import {
  cluster,
  configured,
  dead,
  fault,
  fencing,
  lockHeldBy,
  readinessAfter,
  set,
  TRUE,
  VACANT,
  WATCHED,
} from './states.js';
import { blocking, doubt, next, NO_WRITES, READY, risk, testVerdicts, WAIT } from './verdicts.js';

const FAILS = { ...TRUE, succeeds: false };
const SSH = { type: 'ssh', port: 22 };
const SCRIPT = { type: 'script' };
const taking = (takesMs) => ({ ...TRUE, takesMs });
const cannotFence = (reason) => `not ready: zkfc2 cannot fence nn1 (${reason})`;
const unfenced = (condition) =>
  blocking('fencing', 'zkfc2', undefined, { condition, consequence: /nn2 is not promoted/ });
const NEEDS_HOST = risk('fencing-needs-host', 'nn1', undefined, { consequence: /If m1 is lost/ });
const SLOW = { condition: 'fencing-slow' };
const MISMATCH = "the breadcrumb's address is not the one that zkfc2 expects";
const mismatch = (evidence) => blocking('breadcrumb-mismatch', 'zkfc2', undefined, { evidence });
const breadcrumb = (host, port = 8020) => cluster({ breadcrumbAddress: { host, port } });
const resolved = (resolvedHosts) => cluster({ resolvedHosts });
const DEMOTED = [set('nn1', { haState: 'STANDBY', health: 'unhealthy' }), lockHeldBy('nn2')];
const noActive = (command, more) => blocking('no-active', 'nn1 nn2', command, { ...NO_WRITES, ...more });

testVerdicts([
  // The methods are tried in order, until one succeeds or hangs.
  [READY, [fencing(FAILS, TRUE)]],
  [READY, [fencing(SSH, TRUE)]],
  [
    'at risk: the fencing command always fails',
    [fencing({ ...FAILS, takesMs: 1 }, TRUE)],
    risk('fencing', 'zkfc2', undefined, SLOW),
  ],
  [READY, [fencing(SCRIPT, TRUE)]],
  [READY, [fencing(TRUE, taking(Infinity))]],
  [READY, [fencing(TRUE, taking(4000))]],
  [cannotFence('no fencing method is configured'), [fencing()], unfenced('fencing-fails/not-configured')],
  [cannotFence('the fencing command always fails'), [fencing(FAILS)], unfenced('fencing-fails/script')],
  [cannotFence('the fencing command has a comma'), [fencing({ type: 'split' })], unfenced('fencing-fails/comma')],
  [cannotFence('the fencing command hangs'), [fencing(taking(300_001), TRUE)], unfenced('fencing-fails/unfinished')],
  ['at risk: the fencing command takes 5 min', [fencing(taking(300_000))], risk('fencing', 'zkfc2', undefined, SLOW)],
  [
    'unknown: the fencing command always fails; fencing depends on a script',
    [fencing(FAILS, SCRIPT)],
    doubt('fencing'),
  ],
  [
    'unknown: the fencing command has a comma, so it fails on recent releases',
    [WATCHED, fencing({ type: 'split' })],
    doubt('fencing'),
  ],
  ['unknown: the fencing methods of zkfc2 could not be read', [set('zkfc2', { config: undefined })], doubt('fencing')],
  ['unknown: whether zkfc2 can fence the active', [WATCHED, set('zkfc2', { config: undefined })]],
  [
    'unknown: the files and /conf disagree on the fencing methods of zkfc2',
    [WATCHED, set('zkfc2', { configSource: 'conflict' })],
    doubt('fencing'),
  ],
  ['at risk: zkfc2 cannot reach nn1', [fault(cut('zkfc2', 'nn1'))], risk('fencing', 'nn1', 'heal f1', SLOW)],
  [
    'at risk: zkfc2 cannot resolve the host of nn1',
    [fault(link('unresolved', 'zkfc2', 'm1')), configured('zkfc2', { servers: [{ host: 'm3', port: 2181 }] })],
    risk('fencing', 'nn1', 'heal f1', SLOW),
  ],

  // sshfence needs the old active's host.
  ['at risk: sshfence needs m1 to be up', [fencing(SSH)], NEEDS_HOST],
  ['at risk: sshfence needs m1 to be up', [fencing(SSH, FAILS)], NEEDS_HOST],
  ['at risk: sshfence needs m1 to be up', [fencing(SSH, { type: 'split' })], NEEDS_HOST],
  // Nothing shows that these fail without it.
  [READY, [fencing(SSH, SCRIPT)]],
  [READY, [fencing(SCRIPT, SSH)]],
  [READY, [fencing(SSH, FAILS, SCRIPT)]],
  [READY, [WATCHED, fencing(SSH, { type: 'split' })]],
  [
    'unknown: sshfence needs port 2222 of m1, which was not probed',
    [fencing({ ...SSH, port: 2222 })],
    doubt('fencing'),
  ],
  [
    cannotFence('zkfc2 cannot open connections to sshd on m1'),
    [fencing(SSH), fault(link('refuse', 'zkfc2', 'm1', { port: 22 }))],
    blocking('fencing', 'zkfc2', 'heal f1'),
  ],
  [
    'at risk: zkfc2 cannot open connections to sshd on m1',
    [fencing(SSH, TRUE), fault(link('refuse', 'zkfc2', 'm1', { port: 22 }))],
    risk('fencing', 'zkfc2', 'heal f1', SLOW),
  ],
  [
    cannotFence('zkfc2 cannot resolve the host of sshd on m1'),
    [
      fencing(SSH),
      fault(link('unresolved', 'zkfc2', 'm1')),
      configured('zkfc2', { servers: [{ host: 'm3', port: 2181 }] }),
    ],
    blocking('fencing', 'zkfc2', 'heal f1'),
  ],
  [
    'unknown: sshfence needs port 22 of m1, which was not probed',
    [fencing(SSH), dead('zk1 jn1 dn1 zkfc1')],
    risk('slow-detection', 'zkfc1', 'start zkfc1'),
    risk('journal-degraded', 'jn1', 'start jn1'),
    risk('zookeeper-degraded', 'zk1', 'start zk1'),
    doubt('fencing'),
    next('start zk1'),
  ],
  [
    'not ready: no NameNode is active (m1 has no power)',
    [fencing(SSH), dead('m1', { powerless: true }), lockHeldBy('nn2')],
    noActive('heal'),
    blocking('no-standby', 'nn1', 'heal'),
    blocking('fencing', 'nn1 zkfc2', 'heal'),
    risk('journal-degraded', 'jn1', 'heal'),
    risk('zookeeper-degraded', 'zk1', 'heal'),
  ],

  // A former active that runs obeys transitionToStandby.
  [
    'not ready: no NameNode is active (the fencing command always fails; nn1 is down)',
    [VACANT, fencing(FAILS)],
    noActive('start nn1', { nextStep: /nn1 needs no fencing/ }),
    blocking('no-standby', 'nn1', 'start nn1'),
    blocking('fencing', 'nn1 zkfc2', 'start nn1', { blocksPromotion: true }),
  ],
  [
    'not ready: no NameNode is active (a promotion is pending)',
    [DEMOTED, fencing(FAILS)],
    noActive(undefined, WAIT),
    risk('standby-unhealthy', 'nn1', 'logs nn1'),
  ],
  [
    'not ready: no NameNode is active ' +
      '(nn1 is unhealthy; the fencing command always fails; connections are refused between zkfc2 and nn1)',
    [DEMOTED, fencing(FAILS), fault(link('refuse', 'zkfc2', 'nn1'))],
    noActive('heal f1'),
    blocking('fencing', 'nn1 zkfc2', 'heal f1'),
    blocking('standby-unhealthy', 'nn1', 'logs nn1'),
  ],
  [
    'not ready: no NameNode is active (a promotion is pending)',
    [DEMOTED, lockHeldBy(undefined), fencing(taking(Infinity))],
    noActive(undefined, WAIT),
    risk('standby-unhealthy', 'nn1', 'logs nn1'),
  ],
  [
    'not ready: no NameNode is active (the fencing command hangs)',
    [DEMOTED, fencing(FAILS, taking(Infinity))],
    noActive(undefined),
    blocking('fencing', 'zkfc2', undefined),
    risk('standby-unhealthy', 'nn1', 'logs nn1'),
  ],

  // A ZKFC compares the breadcrumb's IP address and port with those in its own settings.
  [READY, [cluster({ breadcrumbAddress: undefined })]],
  [READY, [breadcrumb('M1')]],
  [READY, [breadcrumb('alias'), configured('zkfc2', { nameNodes: { nn1: { host: 'alias', port: 8020 } } })]],
  [`not ready: ${MISMATCH}`, [breadcrumb('m1', 8022)], mismatch(/m1:8022.*m1:8020/)],
  [`not ready: ${MISMATCH}`, [breadcrumb('m2')], mismatch(/m2:8020.*m1:8020/)],
  [`not ready: ${MISMATCH}`, [configured('zkfc2', { nameNodes: {} })], mismatch(/no address/)],
  [`not ready: ${MISMATCH}`, [WATCHED, breadcrumb('m1', 8022)], mismatch(/m1:8022/)],
  [
    `unknown: ${MISMATCH}`,
    [WATCHED, breadcrumb('m1', 8022), set('zkfc2', { configSource: 'files' })],
    doubt('breadcrumb-mismatch'),
  ],
  [READY, [WATCHED, breadcrumb('alias'), resolved({ m1: ['192.0.2.9', '192.0.2.1'], alias: ['192.0.2.1'] })]],
  [
    `not ready: ${MISMATCH}`,
    [WATCHED, breadcrumb('alias'), resolved({ m1: ['192.0.2.1'], alias: ['192.0.2.2'] })],
    mismatch(/alias:8020/),
  ],
  [
    "unknown: m1 and the breadcrumb's alias could not both be resolved",
    [WATCHED, breadcrumb('alias'), resolved({ m1: ['192.0.2.1'] })],
    doubt('breadcrumb-mismatch'),
    next(undefined, /resolve/),
  ],
  [
    "unknown: m1 and the breadcrumb's alias could not both be resolved",
    [WATCHED, breadcrumb('alias')],
    doubt('breadcrumb-mismatch'),
  ],
  [
    'unknown: the breadcrumb of nn1 could not be read',
    [set('zkfc1', { config: undefined }), cluster({ breadcrumbAddress: undefined })],
    doubt('breadcrumb-mismatch'),
  ],
  [READY, [set('zkfc1', { config: undefined }), cluster({ breadcrumb: undefined })]],
]);

// Every ZKFC checks the breadcrumb, also that of its own NameNode. No timer ends this.
test.each([
  ['a port', { host: 'm1', port: 8021 }],
  ['a host', { host: 'm3', port: 8020 }],
])('after a change of %s of every NameNode, the step is to reset the election', (_, breadcrumbAddress) => {
  for (const state of [[set('nn1', { haState: 'STANDBY' }), lockHeldBy(undefined)], VACANT]) {
    const { next, findings } = readinessAfter(state, cluster({ breadcrumbAddress }));
    expect(next).toMatchObject({ transient: false, nextStep: expect.stringContaining('reset-election') });
    expect(findings.map(({ id }) => id)).toContain('breadcrumb-mismatch');
  }
});

// A standby that aborts during its promotion leaves its breadcrumb, and then cannot be fenced either.
test.each([
  ['its disk fails', { type: 'failingSync', on: ['nn2'] }],
  ['it cannot reach the JournalNodes', cut('nn2', 'jn1 jn2')],
  ['it cannot resolve a JournalNode', { type: 'unresolved', from: ['nn2'], to: ['m3'] }],
])('if fencing always fails, the former active is not started before the standby is repaired: %s', (_, obstacle) => {
  expect(readinessAfter(VACANT, fencing(FAILS), fault(obstacle)).next?.command).toMatch(/^heal/);
  expect(readinessAfter(VACANT, fencing(FAILS), dead('zkfc2'), fault(obstacle)).next?.command).toMatch(/^start/);
});

test.each([
  ['the former active is down', VACANT, 'nn2', true],
  ['the former active is a standby again', [set('nn1', { haState: 'STANDBY' })], 'nn2', true],
  ['the lock is free', [set('nn1', { haState: 'STANDBY' })], undefined, false],
])(
  "an observer's ZKFC blocks a failover while it holds the lock and its fencing hangs: %s",
  (_, state, holder, blocks) => {
    const observer = [set('nn2', { haState: 'OBSERVER' }), lockHeldBy(holder), fencing(taking(Infinity))];
    const { otherCauses = [] } = readinessAfter(state, observer).findings.find(({ id }) => id === 'no-active');
    expect(otherCauses.includes('the fencing command hangs')).toBe(blocks);
  },
);
