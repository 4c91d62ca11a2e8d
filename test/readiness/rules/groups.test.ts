/** Findings with the same root causes are presented as one, and the verdict's line has as many as fit. */
import { expect, test } from 'vitest';
import { groupFindings } from '../../../src/readiness/groups.js';
import { headlineOf } from '../../../src/readiness/text.js';
import { aborted, dead, fencing, readinessAfter, set, stopped, stored, VACANT } from './states.js';

const groupsAfter = (...changes) => groupFindings(readinessAfter(changes).findings);
const distinct = (findings, pick) => [...new Set(findings.map(pick))];
const FORMATTED = stored('namenode journalnode', { namespaceId: '1' });

test.each([
  ['one host', [dead('m2')], ['no-standby journal-degraded zookeeper-degraded']],
  ['two roles', [dead('nn2 jn3')], ['no-standby', 'journal-degraded']],
  ['no known cause', [set('nn2', { health: 'unhealthy', safeMode: true })], ['standby-unhealthy', 'standby-safe-mode']],
  ['a setting that blocks the promotion', [VACANT, fencing()], ['no-active no-standby fencing']],
])('the groups for %s', (_, changes, ids) => {
  const groups = groupsAfter(changes);
  expect(groups.map(({ findings }) => findings.map(({ id }) => id).join(' '))).toEqual(ids);
  for (const { findings, evidence, conditions, consequences, command } of groups) {
    expect(conditions).toEqual(distinct(findings, ({ condition }) => condition.name));
    expect(consequences).toEqual(distinct(findings, ({ consequence }) => consequence));
    expect(evidence).toBe(findings.map((each) => each.evidence).join(' '));
    expect(command).toBe(findings[0].command);
  }
});

test.each([
  [[dead('nn2')], ''],
  [[aborted('jn2')], 'jn2 aborted: it failed.'],
  [[aborted('jn2 jn3')], 'jn2, jn3 each aborted: it failed.'],
  [[dead('jn2 jn3', { exit: { code: 0, summary: 'done' } })], 'jn2, jn3 each exited: done.'],
  [[set('dn2 dn3', { liveAt: [], refusal: { summary: 'it is refused' } })], 'dn2, dn3 each report that it is refused.'],
  [
    [FORMATTED, aborted('nn1 nn2'), set('namenode', { stored: {} })],
    'nn1, nn2 have no VERSION file. nn1, nn2 each aborted: it failed.',
  ],
])('roles share their reason, and the storage comes before the exits: %#', (changes, why) => {
  expect(groupsAfter(changes)[0].why).toBe(why);
});

test.each([
  ['its finding', [dead('nn2')], 'no-standby'],
  ['the obstacle to a promotion', [VACANT, dead('jn2 jn3')], 'journal-quorum'],
  ['the storage', [FORMATTED, stopped('nn2'), set('nn2', { stored: {} })], 'not-formatted'],
  ['nothing while waiting helps', [set('nn2', { safeMode: true, safeModeReason: 'starting' })], undefined],
  ['nothing if they are the next step', [fencing()], undefined],
])('a group has the remedies of %s', (_, changes, id) => {
  const [{ remedies, findings }] = groupsAfter(changes);
  expect(remedies).toEqual(id === undefined ? [] : findings.find((each) => each.id === id).condition.remedies);
});

test('the line counts the reasons that do not fit, and always has the first', () => {
  const readiness = readinessAfter(dead('jn3 zk1 zkfc1'));
  const whole = 'at risk: zkfc1 is down; jn3 is down; zk1 is down';
  const headlineAt = (width) => {
    const { line, stated } = headlineOf(readiness, width);
    return { line, stated: stated.map(({ summary }) => summary) };
  };
  expect([whole.length, whole.length - 1, 1].map(headlineAt)).toEqual([
    { line: whole, stated: ['zkfc1 is down', 'jn3 is down', 'zk1 is down'] },
    { line: 'at risk: zkfc1 is down; jn3 is down (+1 more)', stated: ['zkfc1 is down', 'jn3 is down'] },
    { line: 'at risk: zkfc1 is down (+2 more)', stated: ['zkfc1 is down'] },
  ]);
});

test('a reason that the first one includes counts as stated', () => {
  const { line, stated } = headlineOf(readinessAfter(VACANT, dead('jn2 jn3 zk1 zk2')), Infinity);
  expect(line).not.toContain('quorum');
  expect(stated.filter(({ summary }) => summary.includes('quorum'))).toHaveLength(2);
  expect(headlineOf(readinessAfter(), Infinity).stated).toEqual([]);
});
