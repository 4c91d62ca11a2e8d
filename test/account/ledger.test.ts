/** The arithmetic of waits: overlaps, repeats, the keys behind a timer, and the time that it has left. */
import { expect, test } from 'vitest';
import { governingKeys } from '../../src/account/keys.js';
import { newLedger, withSpan } from '../../src/account/ledger.js';
import { timeLeftOf } from '../../src/account/time-left.js';

const delay = (text, fromMs, toMs) => ({ text, fromMs, toMs });
const expiry = (key, fromMs, toMs) => ({ ...delay(key, fromMs, toMs), expired: { key, valueMs: toMs - fromMs } });
const ledgerOf = (spans) => spans.reduce(withSpan, newLedger(100));

test.each([
  ['is repeated', { a: 30, b: 5 }, delay('a', 100, 110), delay('b', 110, 115), delay('a', 130, 150)],
  ['began before the phase', { a: 10 }, delay('a', 50, 110)],
  ['ended before the phase', {}, delay('a', 50, 99)],
  ['overlaps an earlier one', { a: 20, b: 10 }, delay('a', 100, 120), delay('b', 110, 130)],
  ['lies within an earlier one', { a: 20 }, delay('a', 100, 120), delay('b', 105, 110)],
  ['surrounds earlier ones', { a: 20, b: 30 }, delay('a', 110, 120), delay('a', 130, 140), delay('b', 100, 150)],
  ['fills part of a gap', { a: 10, b: 10, c: 30 }, delay('a', 140, 150), delay('b', 110, 120), delay('c', 100, 150)],
  ['takes a millisecond or less', { a: 1 }, delay('a', 100, 101), delay('b', 101, 101.5)],
])('no time is counted twice if a delay %s', (_, expected, ...spans) => {
  const { delays, explainedMs } = ledgerOf(spans);
  expect(delays).toEqual(Object.entries(expected).map(([text, ms]) => ({ text, ms })));
  expect(explainedMs).toBe(Object.values(expected).reduce((sum, ms) => sum + ms, 0));
});

test('expired timers are counted by key and value, with the part of each that fell into the phase', () => {
  const early = [expiry('a', 69, 99), expiry('c', 70, 100), expiry('a', 80, 110)];
  const { waits, explainedMs } = ledgerOf([
    ...early,
    expiry('b', 100, 130),
    expiry('a', 130, 160),
    expiry('a', 160, 165),
  ]);
  expect(waits).toEqual([
    { key: 'c', valueMs: 30, count: 1, waitedMs: 0 },
    { key: 'a', valueMs: 30, count: 2, waitedMs: 40 },
    { key: 'b', valueMs: 30, count: 1, waitedMs: 30 },
    { key: 'a', valueMs: 5, count: 1, waitedMs: 5 },
  ]);
  expect(explainedMs).toBe(65);
});

test('a gap can still be explained after many adjacent waits', () => {
  const adjacent = Array.from({ length: 100 }, (_, index) => delay('a', 110 + index, 111 + index));
  expect(ledgerOf([...adjacent, delay('b', 100, 210)]).delays.at(-1)).toEqual({ text: 'b', ms: 10 });
});

const RETRIES = 'ha.failover-controller.graceful-fence.connection.retries';

test.each([
  ['expire', ['syncLimit', 'ha.zookeeper.session-timeout.ms'], ['tickTime']],
  ['expire', ['ha.zookeeper.session-timeout.ms'], ['tickTime']],
  ['elect', ['initLimit'], ['tickTime']],
  ['fence', ['ipc.client.connect.timeout'], [RETRIES]],
  ['fence', ['ipc.client.connect.retry.interval'], []],
  ['fence', ['dfs.ha.fencing.ssh.connect-timeout'], []],
  ['detect', ['ipc.client.connect.timeout'], []],
])('in %s, %j also depends on %j', (phase, keys, others) => {
  const governing = governingKeys({ phase, waits: keys.map((key) => ({ key })) });
  expect(governing.toSorted()).toEqual([...keys, ...others].sort());
});

test.each([
  [{ kind: 'health-check' }, 0, { bound: 'exactly', leftMs: 10_000 }],
  [{ kind: 'journal-quorum' }, 2600, { bound: 'atMost', leftMs: 8000 }],
  [{ kind: 'session', isApproximate: true }, 9999, { bound: 'about', leftMs: 1000 }],
  [{ kind: 'health-check' }, 10_000, 'due'],
  [{ kind: 'health-check' }, 12_000, 'due'],
  [{ kind: 'health-check' }, 12_001, 'overdue'],
])('%j with a timeout of 10 s, after %i ms: %j', (wait, elapsedMs, expected) => {
  expect(timeLeftOf(wait, elapsedMs, 10_000)).toEqual(expected);
});
