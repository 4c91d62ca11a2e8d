/** How stored observations are laid over the outages that events show. */
import { expect, test } from 'vitest';
import { causeText } from '../../src/account/parts.js';
import { observedOf, withObserved } from '../../src/account/observed.js';
import { lengthOf, startOf } from '../../src/account/outage.js';

const outage = (beganMs, endedMs, text = 'symptom') => ({
  ...{ beganMs, endedMs, from: 'nn1', to: endedMs && 'nn1' },
  ...{ cause: { parts: [{ text }], atMs: beganMs }, charges: [], takeovers: [] },
});
const seen = (startMs, endMs, cause, more) => ({
  ...{ startMs, durationMs: endMs - startMs, durationFrom: 'writer', isOver: true, observer: 'run' },
  ...{ from: 'nn1', to: 'nn1', cause, ...more },
});
const DASHBOARD = { observer: 'dashboard' };
const ESTIMATE = { observer: 'dashboard', durationFrom: 'events' };
const briefly = (each) =>
  `${startOf(each)}${each.measured ? '+' : '~'}${lengthOf(each, 9000)} ${causeText(each.cause)}`;

test.each([
  ['a measurement', [outage(300, 900)], [seen(100, 950, 'kill')], ['100+850 kill']],
  ['a measurement without a cause', [outage(300, 900)], [seen(100, 950)], ['100+850 symptom']],
  ['a measurement within an estimate', [outage(100, 900)], [seen(110, 200, 'cut')], ['110+90 cut']],
  [
    "a view's own, longer measurement",
    [{ ...outage(65, 85), measured: { fromMs: 65, toMs: 320 } }],
    [seen(0, 79, 'a')],
    ['0+79 a'],
  ],
  ['an estimate', [outage(300, 900)], [seen(100, 900, 'kill', ESTIMATE)], ['100~800 kill']],
  ['two outages in one wait', [outage(100, 200), outage(400, 500)], [seen(90, 600, 'a')], ['90+510 a']],
  ['two waits in one outage', [outage(0, 900)], [seen(0, 400, 'a'), seen(500, 900, 'b')], ['0+400 a', '500+400 b']],
  [
    'an outage that follows at once',
    [outage(0, 90), outage(99, 900)],
    [seen(0, 100, 'a')],
    ['0+100 a', '99~801 symptom'],
  ],
  ['an open outage that follows at once', [outage(40)], [seen(0, 100, 'a')], ['0+100 a', '40~8960 symptom']],
  [
    'what no event shows',
    [outage(0, 10), outage(800, 900)],
    [seen(200, 500, 'a')],
    ['0~10 symptom', '200+300 a', '800~100 symptom'],
  ],
  ['a wait that names no NameNode', [], [seen(200, 500, undefined, { from: undefined })], []],
  ['a run that ended first', [outage(100, 5000)], [seen(90, 1000, 'a', { isOver: false })], ['100~4900 a']],
  ['a revision', [], [seen(100, 900, 'a', ESTIMATE), seen(90, 950, 'b', DASHBOARD)], ['90+860 b']],
  ['an estimate after a measurement', [], [seen(90, 950, 'a', DASHBOARD), seen(100, 900, 'a', ESTIMATE)], ['90+860 a']],
  ['a dashboard after a run', [], [seen(99, 901, 'killed'), seen(60, 940, 'died', DASHBOARD)], ['99+802 killed']],
  ['a run after a dashboard', [], [seen(60, 940, 'died', DASHBOARD), seen(99, 901, 'killed')], ['99+802 killed']],
])('%s', (_, outages, observations, expected) => {
  const once = withObserved(outages, observations);
  expect(once.map(briefly)).toEqual(expected);
  // The dashboard applies the lab's observations to a list that already has them.
  expect(withObserved(once, observations).map(briefly)).toEqual(expected);
});

test('a cause keeps its parts when it is stored, and one that was stored without them is opaque', () => {
  const parts = ['jn1', 'jn2'].map((target) => ({ verb: 'paused', target }));
  const { causeParts, ...old } = observedOf({ ...outage(0, 900), cause: { parts } }, { observer: 'run' }, 0);
  const partsAfter = (stored) => withObserved([outage(0, 900)], [stored])[0].cause.parts;
  expect(partsAfter({ ...old, causeParts })).toEqual([{ text: 'jn1 paused' }, { text: 'jn2 paused' }]);
  expect(partsAfter(old)).toEqual([{ text: 'jn1 paused and jn2 paused' }]);
});

test('the faults that prolonged an outage are stored with it', () => {
  const charges = [{ parts: [{ verb: 'paused', target: 'zk1' }], fromMs: 0, toMs: 800.4, effect: 'zkfc2 aborted' }];
  const who = { nameservice: 'ns', observer: 'run' };
  const stored = observedOf({ ...outage(0, 900, 'nn1 killed'), charges }, who, 0);
  expect(observedOf(withObserved([outage(100, 900)], [stored])[0], who, 0)).toEqual(stored);
  expect(stored.prolongedBy).toEqual([{ fault: 'zk1 paused', phase: null, ms: 800, effect: 'zkfc2 aborted' }]);
});
