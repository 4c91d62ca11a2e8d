/** Which step of a drill a failover is attributed to. */
import { expect, test } from 'vitest';
import { causeText } from '../../src/account/parts.js';
import {
  aborted,
  accountAfter,
  ceded,
  cut,
  disk,
  event,
  gone,
  healed,
  injected,
  killed,
  locked,
  lockLost,
  lossy,
  paused,
  progressAfter,
  released,
  resumed,
  seen,
  SSH,
  step,
  stopped,
  takeover,
  unanswered,
  unprobed,
  waiting,
} from './sequences.js';

const on = (...targets) => step(100, 'the step', targets.length === 0 ? undefined : targets);

test.each([
  ['kills the active', on('nn1'), killed(130, 'nn1')],
  ['kills several roles', on('jn1', 'nn1'), killed(120, 'jn1'), killed(130, 'nn1')],
  ['pauses its host', on('m1'), paused(130, 'nn1', 'm1')],
  ['has unknown targets', on(), stopped(130, 'nn1')],
  ['injects a fault', on('m1'), injected(130, cut('m1'))],
  ['sends a signal that is yet to be reported', on('nn1'), unanswered(1100)],
  ['sends a signal that is reported after its symptom', on('nn1'), unanswered(120), killed(130, 'nn1')],
  ['runs a command that takes its time', on(), ceded(9000)],
  ["closes the ZKFC's session", on('jn1', 'zkfc1'), lockLost(9000)],
  ["runs a command on the active's host", on('m1'), ceded(9000)],
  ['runs a command while a ZooKeeper link is unreliable', injected(0, lossy('zk2')), on(), lockLost(9000)],
  [
    'runs a command while an earlier fault runs out',
    injected(0, cut('jn3'), 200),
    on(),
    healed(200, cut('jn3'), 200),
    ceded(9000),
  ],
  ['runs a command while a JournalNode aborts', on(), aborted(200, 'jn3'), ceded(9000)],
  ['runs a command while a JournalNode does not answer', on(), seen(200, 'jn3', 'silent'), ceded(9000)],
  ['promotes the first active', unprobed(), on(), event(9000, 'nn2', 'SegmentsRecovered')],
])('a failover begins with the step that %s', (_, ...entries) => {
  expect(progressAfter(entries).takeover).toMatchObject({ cause: { step: 'the step' }, beganMs: 100 });
});

test.each([
  ['aims at another role', 'nn1 killed', on('jn1'), killed(130, 'nn1')],
  ['aims at another host', 'm1 isolated', on('m3'), injected(130, cut('m1'))],
  ['follows the fault', 'nn1 paused', paused(0, 'nn1'), on(), unanswered(200)],
  ['follows a fault on the path', 'disk full: nn1', injected(0, disk('fullDisk', 'nn1')), on(), unanswered(200)],
  ['was over a second before a failed check', 'nn1 failed its health check', on('nn1'), unanswered(1101)],
  ['was long before an abort', 'nn1 aborted', on('nn1'), aborted(9000, 'nn1')],
  ['runs a command for the standby', 'graceful failover', on('nn2'), ceded(200)],
  ['has killed another role', 'graceful failover', on(), killed(130, 'jn3'), ceded(200)],
  ['has started a role', 'graceful failover', on(), event(130, 'lab', 'RoleLaunched', { target: 'jn3' }), ceded(200)],
  ['has resumed a role', 'graceful failover', paused(0, 'jn3'), on(), resumed(130, 'jn3'), ceded(200)],
  ['has healed a fault', 'graceful failover', injected(0, cut('jn3')), on(), healed(130, cut('jn3')), ceded(200)],
  ['has already caused a failover', 'graceful failover', on(), ceded(110), takeover(120), ceded(9000, 'zkfc2')],
])('a step that %s is not the cause, which is "%s"', (_, text, ...entries) => {
  const { cause } = progressAfter(entries).takeover;
  expect([causeText(cause), cause.step]).toEqual([text, undefined]);
});

test('a command is named by its step, and a kill by its effect', () => {
  expect(causeText(accountAfter(on(), ceded(200)).running.cause)).toBe('the step');
  expect(causeText(accountAfter(on(), killed(200, 'nn1')).running.cause)).toBe('nn1 killed');
});

test('a kill by fencing is not the effect of a step', () => {
  const fenced = [released(0), locked(20), on(), waiting(900, 'zkfc2', SSH), gone(1000, 'nn1')];
  expect(accountAfter(fenced).disturbances).toMatchObject([{ parts: [{ verb: 'died', target: 'nn1' }], atMs: 1000 }]);
});
