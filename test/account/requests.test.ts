/** Apache's logs show the request to end a session, which ZooKeeper can lose. */
import { expect, test } from 'vitest';
import {
  activating,
  closed,
  connection,
  elected,
  event,
  expiring,
  failoverAfter,
  killed,
  left,
  promotion,
  takeover,
  unanswered,
} from './sequences.js';

const requested = (wallMs, role, type = 'SessionClosed') => event(wallMs, role, type, { session: 7n, isRequest: true });
const expiredBy = (wallMs, leader) => [expiring(wallMs, leader), requested(wallMs, leader, 'EphemeralsDeleted')];
const YIELDED = [elected(0, 'zk3'), killed(1000, 'nn1'), unanswered(1100), left(1100), requested(1105, 'zk1')];

test.each([
  ['is the release if nothing contradicts it', [], 5],
  ['was lost if a new leader expires the session', [elected(9000, 'zk2'), expiredBy(19_000, 'zk2')], 17_900],
  ['was lost if it is repeated', [connection(3000, 'connected'), requested(4000, 'zk2')], 2900],
  ['was not lost if only a replaced leader expires the session', [elected(9000, 'zk2'), expiredBy(19_000, 'zk3')], 5],
])('a request %s', (_, later, expire) => {
  const { phases } = failoverAfter(YIELDED, later, takeover(20_000)).times;
  expect(phases).toMatchObject({ detect: 100, expire, elect: 18_900 - expire });
});

test('the wait for a forced promotion belongs to the election', () => {
  const forced = event(9000, 'nn2', 'PromotionStarted', { isForced: true });
  expect(failoverAfter(YIELDED, forced, promotion(9000)).times.phases).toMatchObject({ elect: 7895, recover: 20 });
});

test('a ZKFC that repeats its promotion under the old lock ends no phase', () => {
  const repeat = [killed(1000, 'nn1'), activating(2000, 'zkfc1'), closed(3000)];
  expect(failoverAfter(repeat, takeover(3010)).times.phases).toMatchObject({ expire: 2000, elect: 10 });
});
