/** The one step to take now, and the causes for which no NameNode is active. */
import { expect, test } from 'vitest';
import { powerLossFaults } from '../../../src/base/fault-parties.js';
import { readinessLine } from '../../../src/readiness/text.js';
import { cut, disk, link, slowDisk } from '../../account/sequences.js';
import {
  aborted,
  cluster,
  dead,
  fault,
  fencing,
  KDC,
  lockHeldBy,
  MANUAL,
  NOW_MS,
  paused,
  readinessAfter,
  refusing,
  set,
  shape,
  silent,
  staleKeytab,
  stopped,
  TRUE,
  VACANT,
  WATCHED,
} from './states.js';
import { defectsOf } from './verdicts.js';

const FULL = fault(disk('fullDisk', 'jn2 jn3'));
const ABORTED = [aborted('nn1 nn2'), lockHeldBy(undefined)];
const UNRELATED = fault(slowDisk('dn1', 1));
const STARTING = set('nn2', { safeMode: true, safeModeReason: 'starting' });
const FAILS = { ...TRUE, succeeds: false };
const invalid = (host, error = 'malformed') =>
  cluster({ differingHosts: [{ host, keys: ['a.key'], files: ['zoo.cfg'], usedBy: [], error }] });

function expectStep(changes, command, causes) {
  const readiness = readinessAfter(changes);
  expect(readiness.next.command).toBe(command);
  expect(readinessLine(readiness, Infinity)).toContain(causes);
  expect(readiness.next.nextStep).toMatch(/^[A-Z].*\.$/);
  expect(defectsOf(readiness)).toEqual([]);
}

test.each([
  ['is killed', [dead('m3')], 'start m3', 'at risk: m3 is down'],
  ['is frozen', [paused('m3')], 'resume m3', 'at risk: m3 is paused'],
  ['is frozen with a NameNode', [paused('m2')], 'heal', 'no standby (m2 is paused)'],
  ['is killed with a ZKFC', [dead('m2')], 'start m2', 'no standby (m2 is down)'],
  ['is stopped, and no ZKFC has run', [stopped('m2 zkfc1')], 'start nn2', 'no standby (nn2 is down)'],
  ['is killed, and the only other ZKFC has aborted', [stopped('m2'), aborted('zkfc1')], 'start nn2', '(nn2 is down)'],
  ['is killed, and completes the quorum', [dead('m2 zk1')], 'start zk1 m2', 'm2 is down'],
  [
    'is killed, and its ZKFC would find no quorum',
    [dead('m2'), fault(link('refuse', 'zkfc2', 'zk1 zk3'))],
    'start nn2',
    '(nn2 is down)',
  ],
  ['is partly killed', [dead('jn3 zk3'), set('zk2', { mode: 'leader' })], 'start jn3', 'jn3 is down; zk3 is down'],
  ['has a role that aborted', [dead('m3'), aborted('dn3')], 'start jn3', 'jn3 is down'],
  [
    'has a role that needs another repair first',
    [dead('m3'), fault(disk('fullDisk', 'dn3'))],
    'start jn3',
    'jn3 is down',
  ],
  ['has one role', [shape({ jn: 5 }), dead('m5')], 'start jn5', 'at risk: jn5 is down'],
  ['of a real cluster is down', [WATCHED, refusing('m3')], undefined, 'jn3 is down'],
  ['has no power in a simulation', [dead('m3', { powerless: true })], 'heal', 'at risk: m3 has no power'],
  [
    'has no power in a live lab',
    [dead('m3'), powerLossFaults('m3').map((each) => fault(each))],
    'heal',
    'at risk: m3 has no power',
  ],
  [
    'is killed and isolated',
    [dead('m3'), fault(cut('m3')), fault(disk('unsyncedLost', 'm2'))],
    'heal',
    'at risk: m3 is down',
  ],
  ['is stopped and isolated', [stopped('m3'), fault(cut('m3'))], 'heal f1', 'm3 is isolated'],
  [
    'is isolated, and one role is killed',
    [silent('m3'), dead('jn3'), fault(cut('m3'))],
    'heal',
    'm3 is isolated; jn3 is down',
  ],
  ['is killed, and another role is isolated', [dead('m3'), fault(cut('dn1'))], 'start m3', 'm3 is down'],
])('a host that %s', (_, changes, command, causes) => expectStep(changes, command, causes));

test.each([
  ['a quorum that is down', [ABORTED, dead('jn2 jn3')], 'start jn2 jn3 nn1 nn2', '(jn2, jn3 are down)'],
  ['a quorum that is paused', [ABORTED, paused('jn2 jn3')], 'heal', '(jn2, jn3 are paused)'],
  ['a fault', [ABORTED, FULL], 'heal', '(the disk is full on jn2, jn3)'],
  ['a fault, beside another one', [ABORTED, FULL, UNRELATED], 'heal f1', '(the disk is full on jn2, jn3)'],
  [
    'its own disk, beside another fault',
    [aborted('nn2'), fault(disk('fullDisk', 'nn2')), fault(cut('*', 'dn1'))],
    'heal f1',
    'the disk is full on nn2',
  ],
  ['a fault, beside a killed role', [ABORTED, FULL, dead('dn1')], 'heal f1', '(the disk is full on jn2, jn3)'],
  ['a fault, beside a paused role', [ABORTED, FULL, paused('dn1')], 'heal f1', '(the disk is full on jn2, jn3)'],
  [
    'a fault, and has been stopped since',
    [ABORTED, set('nn2', { state: 'stopped' }), FULL],
    'heal f1',
    'the disk is full',
  ],
  ['its own disk', [aborted('nn2'), fault(disk('fullDisk', 'nn2'))], 'heal', 'no standby (the disk is full on nn2)'],
  ['DNS', [aborted('nn2'), fault(link('unresolved', 'nn2', 'm3'))], 'heal', 'no standby (DNS fails for m3)'],
  ['refused connections', [aborted('nn2'), fault(link('refuse', 'nn2', 'jn1 jn2'))], 'heal', 'connections are refused'],
  ['a ZooKeeper quorum that is down', [aborted('zkfc2'), dead('zk1 zk2')], 'start zk1 zk2', 'zk1, zk2 are down'],
  ['links to ZooKeeper', [aborted('zkfc2'), fault(cut('zkfc2', 'zk1 zk2'))], 'heal', 'the link is cut'],
  ['nothing that lasts', [aborted('nn2'), dead('jn3')], 'start nn2', 'no standby (nn2 is down)'],
  ['isolation', [aborted('nn2'), fault(cut('nn2'))], 'heal', 'no standby (nn2 is isolated)'],
])('a role that aborted because of %s', (_, changes, command, causes) => expectStep(changes, command, causes));

test.each([
  ['has a full disk', [dead('nn2'), fault(disk('fullDisk', 'nn2'))], 'heal', '(the disk is full on nn2; nn2 is down)'],
  ['has a slow disk', [dead('nn2'), fault(slowDisk('nn2', 5))], 'start nn2', '(nn2 is down)'],
  ['is isolated', [dead('nn2'), fault(cut('nn2'))], 'heal', '(nn2 is isolated; nn2 is down)'],
  [
    'would promote its NameNode without fencing',
    [dead('zkfc1 zkfc2'), lockHeldBy(undefined), cluster({ breadcrumb: undefined })],
    'start zkfc1',
    'zkfc2 is down',
  ],
  ['would find the breadcrumb', [dead('zkfc1 zkfc2'), lockHeldBy(undefined)], 'start zkfc2', 'zkfc2 is down'],
  ["would find the active's ZKFC", [dead('zkfc2'), cluster({ breadcrumb: undefined })], 'start zkfc2', 'zkfc2 is down'],
  ['is not a ZKFC', [dead('zkfc1 nn2'), cluster({ breadcrumb: undefined })], 'start nn2', 'nn2 is down'],
  ['could log in', [KDC, dead('nn2')], 'start nn2', 'nn2 is down'],
  ['needs the KDC started', [KDC, dead('kdc nn2')], 'start kdc nn2', 'no standby (kdc, nn2 are down)'],
  ['needs the KDC resumed', [KDC, paused('kdc'), dead('nn2')], 'heal', 'no standby (kdc is paused; nn2 is down)'],
  ['is refused by the KDC', [KDC, fault(link('refuse', 'nn2', 'kdc')), dead('nn2')], 'heal', 'no standby'],
  [
    'has a slow link to the KDC',
    [KDC, fault(link('delay', 'nn2', 'kdc', { delayMs: 5 })), dead('nn2')],
    'start nn2',
    'no standby',
  ],
  ['has a stale keytab', [KDC, staleKeytab('nn2'), dead('nn2')], 'heal', 'not ready'],
  ['uses no keytab', [KDC, staleKeytab('zk1'), dead('zk1')], 'start zk1', 'at risk: zk1 is down'],
  ['has valid files', [dead('nn2'), invalid('m3')], 'start nn2', 'nn2 is down'],
  ['has invalid files', [dead('nn2'), invalid('m2')], undefined, 'nn2 is down'],
])('a killed role that %s', (_, changes, command, causes) => expectStep(changes, command, causes));

test('the step names the invalid files, and only those of a host on which a role is down', () => {
  expect(readinessAfter(dead('nn2'), invalid('m2')).next).toEqual({
    nextStep: expect.stringMatching(/a\.key, zoo\.cfg in m2/),
    transient: false,
  });
  const valid = cluster({ differingHosts: [{ host: 'm2', keys: ['a.key'], files: [], usedBy: [] }] });
  expect(readinessAfter(dead('nn2'), valid).next.command).toBe('start nn2');
});

test.each([
  ['nothing else is wrong', [STARTING], undefined],
  ['a lasting fault of that role may prolong it', [STARTING, fault(slowDisk('nn2', 1))], 'heal f1'],
  ['a lasting fault affects only another role', [STARTING, UNRELATED], undefined],
  ['a fault ends by itself', [STARTING, fault(slowDisk('dn1', 1), { untilMs: NOW_MS + 1 })], undefined],
  ['another role is down', [STARTING, dead('jn3')], undefined],
  ['it is for a failover that no fault affects', [VACANT, UNRELATED], undefined],
  [
    'a fault puts the failover in doubt',
    [VACANT, fault(slowDisk('nn2', 5000)), silent('nn1', { state: 'running', uptimeMs: 1 })],
    'heal f1',
  ],
])('waiting, if %s', (_, changes, command) => {
  expect(readinessAfter(changes).next).toMatchObject({ command, transient: command === undefined });
});

test.each([
  [
    'the log of the headline precedes the repair of a risk',
    [set('nn2', { health: 'unhealthy' }), dead('jn3')],
    'logs nn2',
  ],
  ['advice for the headline precedes the repair of a risk', [fencing(FAILS), dead('jn3')], undefined],
  ['among risks, a repair precedes advice', [fencing({ type: 'ssh', port: 22 }), paused('dn3')], 'resume dn3'],
  ['a decision precedes a repair', [aborted('nn2', 'edits-gap'), dead('jn3')], undefined],
  ['the doubt in the headline precedes a risk', [dead('jn3'), fault(slowDisk('nn2', 5000))], 'heal f1'],
])('%s', (_, changes, command) => {
  expect(readinessAfter(changes).next.command).toBe(command);
});

test('there is no step for a doubt that has no remedy', () => {
  expect(readinessAfter(set('nn2', { txid: undefined }))).not.toHaveProperty('next');
});

test.each([
  [
    'both quorums are lost',
    [VACANT, dead('jn2 jn3 zk1 zk2')],
    'start jn2 jn3 zk1 zk2',
    'active (jn2, jn3, zk1, zk2 are down)',
  ],
  [
    'the standby would only lack DataNodes',
    [VACANT, dead('zkfc2 datanode')],
    'start nn1 zkfc2',
    'active (nn1, zkfc2 are down)',
  ],
  [
    'the other NameNode needs fewer repairs',
    [VACANT, dead('zkfc2'), fault(disk('readOnlyDisk', 'nn2'))],
    'start nn1',
    'active (the disk is read-only on nn2; nn1, zkfc2 are down)',
  ],
  [
    'a NameNode that runs is closer than one that is down',
    [VACANT, fault(disk('readOnlyDisk', 'nn2'))],
    'heal f1',
    'active (the disk is read-only on nn2; nn1 is down)',
  ],
  [
    'a NameNode that is down is closer than an observer',
    [VACANT, set('nn2', { haState: 'OBSERVER' })],
    'start nn1',
    'active (nn2 is in the observer state; nn1 is down)',
  ],
  [
    'one start serves either NameNode',
    [VACANT, dead('nn2 zkfc1')],
    'start nn1 nn2 zkfc1',
    'active (nn1, nn2, zkfc1 are down)',
  ],
  [
    'a wait and a lasting fault block it',
    [VACANT, dead('zkfc1 zkfc2'), set('zookeeper', { mode: 'looking' })],
    'start nn1 zkfc1 zkfc2',
    'active (nn1, zkfc1, zkfc2 are down)',
  ],
  [
    'only a wait blocks it',
    [VACANT, set('zookeeper', { mode: 'looking' })],
    undefined,
    'active (ZooKeeper has no leader)',
  ],
  [
    'one fault makes a paused JournalNode irrelevant',
    [VACANT, paused('jn1'), fault(disk('fullDisk', 'jn1 jn2 jn3'))],
    'heal f1',
    'active (the disk is full on jn1, jn2, jn3)',
  ],
  [
    'a host brings back the quorum too',
    [dead('m1 m2'), lockHeldBy(undefined)],
    'start m1 m2',
    'active (m1, m2 are down)',
  ],
  [
    'a lost quorum hides a cut link',
    [VACANT, dead('jn2 jn3'), fault(cut('nn2', 'jn1 jn2 jn3')), dead('zkfc1')],
    'heal f1',
    'the link is cut between nn2 and jn1, jn2, jn3; jn2, jn3',
  ],
  [
    'storage is repaired before a quorum is started',
    [VACANT, dead('jn2 jn3'), cluster({ electionMissing: true }), aborted('zkfc1 zkfc2')],
    'shell m1 -- hdfs zkfc -formatZK -nonInteractive',
    'ZooKeeper is not formatted',
  ],
  [
    'a decision precedes the start of a quorum',
    [VACANT, dead('zk1 zk2'), aborted('nn1 nn2', 'edits-gap')],
    undefined,
    'are missing',
  ],
  [
    'haadmin cannot resolve the standby',
    [MANUAL, dead('nn1'), fault(link('unresolved', 'clients', 'm2'))],
    'heal f1',
    'active (failover is manual; DNS fails for m2; nn1 is down)',
  ],
  [
    'its ZKFC needs no link from the clients',
    [VACANT, dead('zkfc1'), fault(link('refuse', 'clients', 'nn2'))],
    undefined,
    'active (nn1 is down)',
  ],
  [
    'haadmin cannot reach the standby',
    [MANUAL, dead('nn1'), fault(link('refuse', 'clients', 'nn2'))],
    'heal f1',
    'active (failover is manual; connections are refused',
  ],
  ['a real cluster has lost both NameNodes', [WATCHED, refusing('nn1 nn2')], undefined, 'active (nn1, nn2 are down)'],
])('no NameNode is active, and %s', (_, changes, command, causes) => expectStep(changes, command, causes));
