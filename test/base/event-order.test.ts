/** Events of one millisecond are merged in their causal order, however their roles were interleaved. */
import { expect, test } from 'vitest';
import { eventOrder } from '../../src/base/event-order.js';

const KINDS = { jn: 'journalnode', nn: 'namenode', zk: 'zookeeper', zkfc: 'zkfc' };
const ROLES = Object.entries(KINDS).flatMap(([prefix, kind]) => [1, 2].map((n) => ({ id: `${prefix}${n}`, kind })));
const order = eventOrder(ROLES);

function eventOf(text: string) {
  const [role, type, step] = text.split(' ');
  return { wallMs: 1, role, type, step, text };
}

/** Every merge of the lists that keeps the order of each. */
function interleavings<T>(lists: readonly (readonly T[])[]): T[][] {
  const open = lists.filter(({ length }) => length > 0);
  if (open.length === 0) return [[]];
  return open.flatMap(([head, ...rest], index) => interleavings(open.with(index, rest)).map((tail) => [head, ...tail]));
}

test.each([
  ['a handover', 'zkfc1 ElectionLeft, zkfc1 LockLost, zk1 SessionClosed, zkfc2 LockCreated, zkfc2 FencingStarted'],
  ['a handover to a lower id', 'zkfc2 HealthChanged, zkfc2 ElectionLeft, zk2 EphemeralsDeleted, zkfc1 LockCreated'],
  ["a handover without ZooKeeper's log", 'zkfc2 ElectionLeft, zkfc1 StepLogged LockCreated'],
  ["a promotion without its ZKFC's log", 'zkfc1 ElectionLeft, zk1 SessionClosed, nn2 StepLogged BecameActive'],
  ['a promotion', 'zkfc2 LockCreated, zkfc2 ActivationRequested, nn2 PromotionStarted, zkfc2 TimerEnded'],
  ['an expiry', 'zk1 SessionExpired, zkfc1 ZooKeeperSessionChanged, zkfc1 LockLost'],
  ['servers and their clients', 'jn1 EpochPromised, jn2 EpochPromised, nn1 HaStateChanged, zkfc2 ActiveFenced'],
  ['a lock that is given up at once', 'zkfc2 LockCreated, zkfc2 ElectionLeft, zkfc2 LockLost'],
  ['two handovers', 'zk1 SessionClosed, zkfc2 LockCreated, zkfc2 ElectionLeft'],
])('%s', (_, history) => {
  const events = history.split(', ').map(eventOf);
  for (const merged of interleavings([...Map.groupBy(events, ({ role }) => role).values()]))
    expect(order(merged)).toEqual(events);
});

test('time comes before causes', () => {
  const events = [eventOf('zkfc2 LockCreated'), { ...eventOf('zkfc1 ElectionLeft'), wallMs: 2 }];
  expect(order(events.toReversed())).toEqual(events);
});
