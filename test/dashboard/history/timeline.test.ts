/** The timeline: each role's lane, the marks of faults and repairs, and the load. */
import { expect, test } from 'vitest';
import { addLoad, countIn, noLoad, rateOf } from '../../../src/dashboard/history/load.js';
import { roleIn } from '../../../src/dashboard/history/status.js';
import * as the from '../../account/sequences.js';
import * as is from '../../readiness/rules/states.js';
import { acknowledged, after, historyOf, launched, probed, promoted } from './histories.js';

const LAB = historyOf();
const laneOf = ({ lanes }, id) => lanes.get(id)?.map(({ fromMs, state }) => `${fromMs} ${state}`);

test.each([
  ['nn1', 'leading', []],
  ['nn2', 'following', []],
  ['zkfc1', 'leading', []],
  ['zkfc2', 'following', []],
  ['zk3', 'leading', []],
  ['zk1', 'following', []],
  ['jn1', 'following', []],
  ['zk1', 'leading', is.shape({ zk: 1 })],
  ['zk1', 'starting', is.set('zk1', { mode: 'looking' })],
  ['zk1', 'observer', is.set('zk1', { mode: 'observer' })],
  ['nn2', 'observer', is.set('nn2', { haState: 'OBSERVER' })],
  ['nn2', 'starting', is.set('nn2', { haState: 'INITIALIZING' })],
  ['nn1', 'down', is.dead('nn1')],
  ['nn1', 'paused', is.paused('nn1')],
  ['nn1', 'cutOff', is.hanging('nn1')],
  ['zkfc1', 'following', is.lockHeldBy(undefined)],
])('%s is %s (row %$)', (id, state, changes) => {
  expect(laneOf(historyOf(changes), id)).toEqual([`1 ${state}`]);
});

test.each([
  ['nn1', [the.killed(10, 'nn1'), launched(20, 'nn1')], ['1 leading', '10 down', '20 starting']],
  ['nn1', [the.stopped(10, 'nn1')], ['1 leading', '10 down']],
  ['nn1', [promoted(10, 'nn2')], ['1 leading', '10 stale']],
  ['nn1', [the.during(10, 20, the.cut('m1'))], ['1 leading', '10 stale', '20 leading']],
  ['zk3', [the.injected(10, the.cut('m3'))], ['1 leading', '10 cutOff']],
  ['nn2', [the.killed(10, 'nn1')], ['1 following']],
  // A late entry does not turn the lane back.
  ['jn1', [the.paused(20, 'jn1'), the.killed(10, 'jn1')], ['1 following', '20 paused', '20 down']],
])('the lane of %s follows the entries (row %$)', (id, entries, lane) => {
  expect(laneOf(after(LAB, entries), id)).toEqual(lane);
});

test("a failed health check ends the active's lane if nothing else is known", () => {
  const polled = historyOf(is.set('nn1', { health: undefined }), { dir: '' });
  expect(laneOf(after(polled, the.unanswered(10)), 'nn1')).toEqual(['1 leading', '10 stale']);
});

test('a role has no lane before its first start', () => {
  expect(laneOf(historyOf(is.stopped('nn2')), 'nn2')).toBeUndefined();
});

test('faults and repairs are marked, but not the start of the lab', () => {
  const cut = the.cut('dn1');
  const { marks } = after(
    LAB,
    launched(5, 'dn3'),
    the.killed(10, 'dn2'),
    launched(20, 'dn2'),
    the.started(25, 'dn2'),
    the.injected(30, cut),
    the.frozen(40, 50, 'jn1'),
    the.healed(60, cut),
    the.seen(65, 'dn1', 'silent'),
    the.gone(70, 'zk1'),
  );
  expect(marks.map(({ atMs, kind, isBroken }) => [atMs, kind, isBroken])).toEqual([
    [10, 'fault', false],
    [20, 'repair', false],
    [30, 'fault', true],
    [40, 'fault', true],
    [50, 'repair', true],
    [60, 'repair', false],
    [70, 'fault', false],
  ]);
});

test('a tally is divided between its buckets, and the rate is that of the last complete second', () => {
  const load = addLoad(noLoad(250), [
    { fromMs: 1125, toMs: 1625, count: 8 },
    { fromMs: 1300, toMs: 1300, count: 1 },
  ]);
  expect([750, 1000, 1250, 1500, 1750].map((ms) => countIn(load, ms, ms + 250))).toEqual([0, 2, 5, 2, 0]);
  expect([1249, 1250, 2000, 2250, 2750].map((ms) => rateOf(load, ms))).toEqual([0, 2, 9, 7, 0]);
  expect(rateOf(addLoad(noLoad(2000), [{ fromMs: 0, toMs: 0, count: 10 }]), 2000)).toBe(5);
});

const total = (load) => countIn(load, 0, 10_000);
const batch = (operations) => ({ kind: 'operations', wallMs: 900, role: 'client-1', operations });

test.each([
  ['an acknowledged write', acknowledged(10, 'nn1'), 1],
  ['a failed one', { ...acknowledged(10), operation: { outcome: 'failed' } }, 0],
  ['a batch', batch({ firstAckMs: 100, lastAckMs: 900, acknowledged: 16 }), 16],
  ['a batch that failed', batch({ acknowledged: 0 }), 0],
  ['writes to ZooKeeper', ['client-2', 'client-ensemble'].map((role) => acknowledged(10, 'zk1', 0, role)), 0],
])('the load of %s', (_, entries, count) => {
  const { writes, services } = after(LAB, entries);
  expect(total(writes)).toBe(count);
  expect(services.get('ns').acks !== undefined).toBe(count > 0);
});

test('a pause of the writes that is shorter than a column is a gap', () => {
  const { writes } = after(LAB, acknowledged(100, 'nn1'), acknowledged(900, 'nn1'));
  expect([0, 250, 500, 750].map((ms) => countIn(writes, ms, ms + 250))).toEqual([1, 0, 0, 1]);
});

test.each([
  ['the active has written', [is.set('nn1', { txid: '45' })], 20],
  ['only the standby has read', [is.set('nn2', { txid: '25' })], 0],
  [
    'its successor has written',
    [is.set('nn1', { haState: 'STANDBY' }), is.set('nn2', { haState: 'ACTIVE', txid: '27' })],
    2,
  ],
  ['the active does not answer', [is.set('nn1', { txid: '45', answers: false })], 0],
  ['its txid is not known', [is.set('nn1', { txid: undefined })], 0],
  ['its txid has gone back', [is.set('nn1', { txid: '1' })], 0],
])('the edits between two probes if %s', (_, changes, count) => {
  expect(total(probed(LAB, 2001, changes).edits)).toBeCloseTo(count);
});

test('edits from before the first probe are not counted', () => {
  const unprobed = { ...LAB, status: { ...LAB.status, probedAt: 0 } };
  expect(total(probed(unprobed, 2001, is.set('nn1', { txid: '45' })).edits)).toBe(0);
});

test("a recording's writes advance the active and the JournalNodes that it reaches", () => {
  const txidsOf = ({ status }) => ['nn1', 'nn2', 'jn1', 'jn2', 'jn3', 'zk1'].map((id) => roleIn(status, id).txid);
  const entries = [
    the.paused(5, 'jn2'),
    the.injected(5, the.cut('nn1', 'jn3')),
    batch({ firstAckMs: 100, lastAckMs: 900, acknowledged: 5 }),
  ];
  expect(txidsOf(after(historyOf([], { isRecording: true }), entries))).toEqual([
    '30',
    undefined,
    '30',
    '25',
    '25',
    undefined,
  ]);
  expect(txidsOf(after(LAB, entries))).toEqual(['25', '20', '25', '25', '25', undefined]);
});
