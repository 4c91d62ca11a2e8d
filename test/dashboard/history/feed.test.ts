/** The event list, and the log lines that are kept. */
import { expect, test } from 'vitest';
import { powerLossFaults } from '../../../src/base/fault-parties.js';
import { isMajor, itemOf, rolesText } from '../../../src/dashboard/history/feed.js';
import { withNewLines } from '../../../src/dashboard/history/logs.js';
import * as the from '../../account/sequences.js';
import { acknowledged, after, historyOf, launched } from './histories.js';

const LAB = historyOf();
const itemsAfter = (...entries) => after(LAB, entries).feed.major;
const said = (wallMs, role, text) => ({ kind: 'log', wallMs, role, text });
const verdict = (outcome) => ({
  kind: 'verdict',
  wallMs: 10,
  role: 'drill',
  verdict: outcome,
  text: 'no write is lost',
});
const ACTION = { kind: 'action', wallMs: 10, role: 'drill', text: 'kill nn1' };
const byLab = (entry, id = 'f1') => ({ ...entry, role: 'lab', fault: { ...entry.fault, id } });
const CUT = the.cut('nn1', 'jn1');

test.each([
  ['a process', 'OutsideCommand RoleKilled RolePaused RoleResumed RoleLaunched RoleGone RoleStopped'],
  ['ZooKeeper', 'LookingStarted LeaderEstablished EnsembleChanged SessionExpired'],
  ['the journal', 'EpochPromised WriterRefused SegmentsRecovered QuorumLost'],
  ['a NameNode', 'HaStateChanged CheckpointFailed DataNodeLost ReplyLost'],
  ['a ZKFC', 'HealthChanged LockCreated ActiveFenced FencingFailed ActivationFailed'],
])('the overview lists the failures and transitions of %s', (_, types) => {
  expect(types.split(' ').filter((type) => !isMajor(the.event(0, 'nn1', type)))).toEqual([]);
});

test('routine events and actions are only in the full list, and writes and states in neither', () => {
  const [routine, fault] = [the.joined(10, 'zkfc1'), byLab(the.injected(10, CUT))];
  const listed = [routine, ACTION, fault, verdict('passed'), said(10, 'nn1', 'slow')];
  const { all, major } = after(LAB, listed, acknowledged(10, 'nn1'), the.seen(10, 'nn1', 'active')).feed;
  expect(all).toEqual(listed);
  expect(major).toEqual(listed.slice(2).map(itemOf));
});

test("a recording's warnings are not listed", () => {
  const { feed } = after(historyOf([], { isRecording: true }), said(10, 'nn1', 'slow'), ACTION);
  expect(feed.all).toEqual([ACTION]);
});

test.each([
  ['bad', /nn1.*jn1.*f1/, byLab(the.injected(10, CUT))],
  ['good', /^ended.*nn1.*jn1.*f1/, byLab(the.healed(10, CUT))],
  ['good', /passed.*no write is lost/, verdict('passed')],
  ['bad', /failed.*no write is lost/, verdict('failed')],
  ['mark', /^kill nn1$/, ACTION],
  ['plain', /^slow$/, said(10, 'nn1', 'slow')],
])('an item is %s and matches %s', (style, pattern, entry) => {
  expect(itemOf(entry)).toMatchObject({ style, text: expect.stringMatching(pattern), roles: [entry.role], count: 1 });
});

const others = (count) => Array.from({ length: count }, (_, at) => said(10, 'zk1', `other ${at}`));

test.each([
  ['peers within 2 s', [said(2009, 'jn2', 'a')], ['jn1,jn2 1']],
  ['peers 2 s apart', [said(2010, 'jn2', 'a')], ['jn1 1', 'jn2 1']],
  ['a repeat within 30 s', [said(30_009, 'jn1', 'a')], ['jn1 2']],
  ['an immediate repeat', [said(11, 'jn1', 'a')], ['jn1 2']],
  ['a repeat after 30 s', [said(30_010, 'jn1', 'a')], ['jn1 1', 'jn1 1']],
  ['a repeat after three other items', [others(3), said(20, 'jn1', 'a')], ['zk1 1', 'zk1 1', 'zk1 1', 'jn1 2']],
  ['a repeat after four', [others(4), said(20, 'jn1', 'a')], ['jn1 1', 'zk1 1', 'zk1 1', 'zk1 1', 'zk1 1', 'jn1 1']],
  ['repeated commands', [said(20, 'lab', 'b'), said(30, 'lab', 'b')], ['jn1 1', 'lab 1', 'lab 1']],
])('the items for %s', (_, entries, items) => {
  expect(itemsAfter(said(10, 'jn1', 'a'), entries).map(({ roles, count }) => `${roles} ${count}`)).toEqual(items);
});

const onHost = (wallMs, host, more) =>
  ['nn', 'jn'].map((kind) => the.killed(wallMs, kind + host[1], { host, ...more }));
const power = (change, wallMs) => powerLossFaults('m1').map((fault, at) => byLab(change(wallMs, fault), `p${at}`));
const POWER_LOSS = [power(the.injected, 10), onHost(20, 'm1', the.POWER)];

test.each([
  ['a kill', [onHost(10, 'm1')], [/^bad .*m1/]],
  ['a pause', [the.paused(10, 'nn1', 'm1'), the.paused(209, 'jn1', 'm1')], [/m1/]],
  ['two kills', [onHost(10, 'm1'), onHost(210, 'm1')], [/m1/, /m1/]],
  ['kills of two hosts', [onHost(10, 'm1'), onHost(10, 'm2')], [/m1/, /m2/]],
  ['a kill of two roles', [the.killed(10, 'nn1'), the.gone(10, 'jn1'), launched(20, 'nn1')], [/nn1/, /jn1/, /nn1/]],
  ['the death of a role', [the.gone(10, 'nn1')], [/^(?!.*power).*nn1/]],
  ['a simulated power loss', [the.gone(10, 'm1'), launched(20, 'm1')], [/^bad m1 lost power/, /^good m1 has power/]],
  ['a live power loss', [POWER_LOSS, power(the.healed, 900)], [/^bad m1 lost power/, /^good m1 has power/]],
  ['a power loss beside a fault', [byLab(the.injected(5, CUT)), POWER_LOSS], [/f1/, /lost power/]],
  ['a kill of an isolated host', [power(the.injected, 10), onHost(20, 'm1')], [/p0/, /p1/, /^(?!.*power).*m1/]],
])('one command on a host is one item: %s', (_, entries, patterns) => {
  const items = itemsAfter(entries);
  expect(items.map(({ style, text }) => `${style} ${text}`)).toEqual(patterns.map((it) => expect.stringMatching(it)));
  expect(items.map(({ roles }) => roles)).toEqual(patterns.map(() => ['lab']));
});

test('the items of earlier batches remain', () => {
  const { feed } = after(after(LAB, said(10, 'nn1', 'a')), said(20, 'nn1', 'b'));
  expect(feed.major.map(({ text }) => text)).toEqual(['a', 'b']);
});

test('an expired session is named after its owner, if that is known', () => {
  const opened = (session) => the.event(5, 'zk1', 'SessionOpened', { session, timeoutMs: 10_000 });
  const items = itemsAfter(
    opened(8n),
    opened(9n),
    the.locked(10),
    the.expiring(20, 'zk3', 9n),
    the.expiring(30, 'zk3', 8n),
  );
  expect(items.slice(1).map(({ text }) => /zkfc2|0x9/.exec(text)?.[0])).toEqual(['0x9', 'zkfc2']);
});

test.each([
  ['jn1', 'jn1'],
  ['lab', 'lab'],
  ['jn2 jn1', 'jn1,2'],
  ['jn3 jn1 jn2', 'jn1-3'],
  ['dn10 dn9 dn11', 'dn9-11'],
  ['jn4 jn1 jn2', 'jn1,2,4'],
  ['jn1 zk2', 'jn1,zk2'],
  ['jn1 jn2 zk3', 'jn1+2'],
  ['ns1.nn1 ns1.nn2', 'ns1.nn1,2'],
])('the roles %s are abbreviated as %s', (roles, text) => {
  expect(rolesText(roles.split(' '))).toBe(text);
});

test("a busy role displaces only the older of another role's log lines", () => {
  const lines = (role, count) => Array.from({ length: count }, (_, at) => ({ role, at }));
  const [quiet, busy] = [lines('nn1', 300), lines('zk1', 2500)];
  expect(withNewLines(quiet, busy)).toEqual([...quiet.slice(-200), ...busy.slice(-2000)]);
  expect(withNewLines(quiet, [])).toBe(quiet);
});
