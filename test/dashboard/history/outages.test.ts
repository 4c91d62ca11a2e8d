/** The outages that a history finds, and how long its writer waited. */
import { expect, test } from 'vitest';
import { progressOf } from '../../../src/account/progress.js';
import { LAB_BOUNDARIES } from '../../../src/base/lab-boundary.js';
import { waitingMs } from '../../../src/dashboard/history/clients.js';
import { servicesByUrgency, withoutRunningFailover, withoutWriter } from '../../../src/dashboard/history/history.js';
import { outageOfLast, outagesOf, waitedMsOf } from '../../../src/dashboard/history/outages.js';
import { isStopped } from '../../../src/dashboard/history/service.js';
import * as the from '../../account/sequences.js';
import * as is from '../../readiness/rules/states.js';
import { acknowledged, after, historyOf, probed, promoted, statusOf } from './histories.js';

const LAB = historyOf();
const serviceOf = ({ services }) => services.get('ns');
const spansOf = ({ services }) =>
  outagesOf(services, 60_000).map(({ outage }) => `${outage.beganMs}-${outage.endedMs ?? ''}`);
const takeover = (wallMs) => [the.locked(wallMs - 50), promoted(wallMs, 'nn2')];
const KILLED = the.killed(1000, 'nn1');
const OTHERS = ['nn2', 'zkfc1', 'zkfc2', ...['zk', 'jn', 'dn'].flatMap((kind) => [1, 2, 3].map((n) => kind + n))];
const BOUNDARY = { kind: 'action', wallMs: 2000, role: 'lab', text: LAB_BOUNDARIES.down };

test.each([
  ['a kill', [KILLED], ['1000-']],
  ['a poll that finds the active dead', [the.seen(1000, 'nn1', 'dead')], ['1000-']],
  ['a fault', [the.during(1000, 2000, the.cut('nn1'))], ['1000-2000']],
  ['a pause and a failover', [the.frozen(100, 200, 'nn1'), KILLED, takeover(2000)], ['100-200', '1000-2000']],
  ['a pause that is reported after its end', [the.resumed(3999, 'nn1'), the.paused(1000, 'nn1')], ['1000-3999']],
  ['a kill that is reported after the failover', [takeover(2000), KILLED], ['1000-2000']],
  [
    'a pause that is reported after two later events',
    [the.resumed(2000, 'nn1'), the.joined(3000, 'zkfc2'), the.paused(1000, 'nn1')],
    ['1000-2000'],
  ],
  [
    'two pauses that are reported in reverse',
    [the.resumed(3000, 'nn1'), the.paused(2500, 'nn1'), the.resumed(2000, 'nn1'), the.paused(1000, 'nn1')],
    ['1000-2000', '2500-3000'],
  ],
  ['a pause after a step of the clock', [the.resumed(9000, 'nn1'), the.paused(1000, 'nn1')], ['1000-']],
  ['a pause and a resumption in one millisecond', [the.frozen(1000, 1000, 'nn1')], ['1000-1000']],
  ['a writer that waits for 3 s', [acknowledged(1000, 'nn1'), acknowledged(4000, 'nn1')], ['1000-4000']],
  ['a writer that only pauses', [acknowledged(1000, 'nn1'), acknowledged(4000, 'nn1', 10)], []],
  ["a writer's first call", [acknowledged(4000, 'nn1', 3000)], []],
  ['a kill, and the end of all other roles by signals', [KILLED, OTHERS.map((id) => the.killed(2000, id))], ['1000-']],
  ['a kill, and the abort of all other roles', [KILLED, OTHERS.map((id) => the.aborted(2000, id))], ['1000-']],
  ['a kill, and the stop of one role', [KILLED, the.stopped(2000, 'dn1')], ['1000-']],
  ['the stop of one host', [['nn1', 'zkfc1', 'zk1', 'jn1', 'dn1'].map((id) => the.stopped(1000, id))], ['1000-']],
  ['the stop of a role on each host', [KILLED, ['dn1', 'dn2', 'dn3'].map((id) => the.stopped(2000, id))], ['1000-']],
  ['a kill, and the stop of all other roles', [KILLED, OTHERS.map((id) => the.stopped(2000, id))], ['1000-2000']],
  ['a kill, and the stop of the lab', [KILLED, BOUNDARY], ['1000-1000']],
])('the outages after %s', (_, entries, spans) => {
  expect(spansOf(after(LAB, entries))).toEqual(spans);
});

test('a recording may show only some roles, so their stop does not end an outage', () => {
  const recording = historyOf([], { isRecording: true });
  expect(
    spansOf(
      after(
        recording,
        KILLED,
        OTHERS.map((id) => the.stopped(2000, id)),
      ),
    ),
  ).toEqual(['1000-']);
});

test.each([
  ['a signal that left no event', LAB, is.paused('nn1'), [], ['1000-']],
  ['a death that left no event', LAB, is.dead('nn1'), [], ['1000-']],
  ['a resumption that left no event', after(LAB, the.paused(500, 'nn1')), [], [], ['500-1000']],
  [
    'a pause that an event has ended',
    after(LAB, the.frozen(500, 900, 'nn1')),
    is.paused('nn1'),
    [the.resumed(900, 'nn1')],
    ['500-900'],
  ],
  ['a pause, while an event of another role arrives', LAB, is.paused('nn1'), [the.resumed(900, 'jn1')], ['1000-']],
  [
    'a pause, while its earlier event arrives',
    LAB,
    is.paused('nn1'),
    [the.event(900, 'nn1', 'CheckpointSaved')],
    ['1000-'],
  ],
  [
    'an active that has been paused since',
    after(LAB, the.paused(1100, 'nn1')),
    [],
    [the.paused(1100, 'nn1')],
    ['1100-'],
  ],
  [
    'a vacancy that a failover has ended since',
    after(LAB, the.killed(500, 'nn1'), takeover(2000)),
    is.VACANT,
    takeover(2000),
    ['500-2000'],
  ],
  ['an active that has aborted since', after(LAB, the.aborted(1100, 'nn1')), [], [the.aborted(1100, 'nn1')], ['1100-']],
])('a probe finds %s', (_, history, changes, since, spans) => {
  expect(spansOf(probed(history, 1000, changes, since))).toEqual(spans);
});

test('a probe reports a role that was paused before the first one', () => {
  const blind = { ...LAB, status: statusOf(is.paused('nn1')) };
  expect(spansOf(probed(blind, 1000, is.paused('nn1')))).toEqual(['1000-']);
});

test('a probe ends an outage that an outdated probe began, but only if the role answers', () => {
  const outdated = { ...probed(LAB, 500, is.paused('nn1')), status: LAB.status };
  expect(spansOf(probed(outdated, 1000, []))).toEqual(['500-1000']);
  expect(spansOf(probed(outdated, 1000, is.silent('nn1')))).toEqual(['500-']);
});

test('a lab that has a stopped role on each host is not a stopped lab', () => {
  const history = after(
    LAB,
    ['dn1', 'dn2', 'dn3'].map((id) => the.stopped(500, id)),
    KILLED,
  );
  expect(isStopped(history)).toBe(false);
  expect(isStopped(historyOf(is.stopped(is.ALL_HOSTS)))).toBe(true);
});

test('in a federation, an outage and a write belong to one nameservice', () => {
  const { services } = after(historyOf(is.FEDERATED), acknowledged(10, 'nn3'), the.killed(1000, 'nn3'));
  expect(outagesOf(services, 9000)).toMatchObject([{ nameservice: 'ns2', outage: { from: 'nn3', beganMs: 1000 } }]);
  expect([...services.values()].map(({ acks }) => acks?.lastMs)).toEqual([undefined, 10]);
});

test('the outages of all nameservices are listed in the order of time, and the urgent nameservice comes first', () => {
  const services = new Map(
    Object.entries({
      quiet: [],
      late: [the.killed(3000, 'nn1'), takeover(4000)],
      running: [the.killed(2000, 'nn1')],
      early: [KILLED, takeover(5000)],
    }).map(([name, entries]) => [name, serviceOf(after(LAB, entries))]),
  );
  expect(outagesOf(services, 9000).map(({ nameservice }) => nameservice)).toEqual(['early', 'running', 'late']);
  expect(servicesByUrgency({ services })).toEqual(['running', 'late', 'early', 'quiet']);
});

test.each([
  ['no failover', [the.frozen(100, 200, 'nn1')], undefined],
  ['a failover', [the.frozen(100, 200, 'nn1'), KILLED, takeover(2000)], 1000],
  ['a failover and one that is under way', [KILLED, takeover(2000), the.killed(3000, 'nn2')], 1000],
  ['a failover and a pause', [KILLED, takeover(2000), the.frozen(3000, 4000, 'nn2')], 1000],
])('the outage of the last failover after %s', (_, entries, beganMs) => {
  expect(outageOfLast(serviceOf(after(LAB, entries)))?.beganMs).toBe(beganMs);
});

test('only a failover that is under way is forgotten after a suspension', () => {
  expect(progressOf(serviceOf(withoutRunningFailover(after(LAB, KILLED))).account)).toBeUndefined();
  const finished = after(LAB, KILLED, takeover(2000));
  expect(serviceOf(withoutRunningFailover(finished))).toBe(serviceOf(finished));
  expect(spansOf(withoutRunningFailover(after(LAB, the.frozen(100, 200, 'nn1'), KILLED)))).toContain('100-200');
});

test('the time between two writers is no outage', () => {
  const stopped = withoutWriter(after(LAB, acknowledged(1000, 'nn1'), acknowledged(1100, 'nn1')));
  expect(spansOf(after(stopped, the.joined(1050, 'zkfc2'), acknowledged(9000, 'nn1')))).toEqual([]);
});

test.each([
  ['one wait', [acknowledged(900, 'nn1'), KILLED, takeover(2000), acknowledged(2100, 'nn2')], 1200],
  ['a short wait', [acknowledged(900, 'nn1'), KILLED, takeover(1100), acknowledged(1200, 'nn2')], 300],
  [
    'further writes',
    [acknowledged(900, 'nn1'), KILLED, takeover(1100), acknowledged(1200, 'nn2'), acknowledged(2500, 'nn2')],
    300,
  ],
  [
    'a longer wait before the fault',
    [acknowledged(10, 'nn1'), acknowledged(1000, 'nn1'), KILLED, takeover(1100), acknowledged(1200, 'nn2')],
    200,
  ],
  [
    'an answer from memory',
    [acknowledged(900, 'nn1'), KILLED, acknowledged(2500, 'nn1'), takeover(2900), acknowledged(3000, 'nn2')],
    2100,
  ],
  ['a writer that starts with the promotion', [KILLED, takeover(2000), acknowledged(2000, 'nn2')], undefined],
])("the writer's wait in a failover with %s", (_, entries, waitedMs) => {
  expect(waitedMsOf(serviceOf(after(LAB, entries)))).toBe(waitedMs);
});

test.each([
  [undefined, 9000, undefined],
  // A pause of less than 500 ms before the fault at 1000 is the writer's usual one.
  [501, 1500, undefined],
  [501, 1501, 501],
  [500, 1501, 1001],
  [1200, 2000, 800],
])('a writer whose last answer came at %s has at %i been waiting for %s', (lastMs, nowMs, ms) => {
  expect(waitingMs({ acks: lastMs && { lastMs } }, 1000, nowMs)).toBe(ms);
});
