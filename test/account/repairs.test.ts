/** "No phase includes time spent waiting for a repair" (lab/guide/dashboard.md). */
import { expect, test } from 'vitest';
import { repairMsIn } from '../../src/account/repairs.js';
import { endedStagesOf } from '../../src/account/stages.js';
import { timesOf } from '../../src/account/takeover.js';
import {
  activating,
  accountAfter,
  cluster,
  cut,
  disk,
  during,
  event,
  FAILED_OVER,
  frozen,
  healed,
  hold,
  injected,
  killed,
  locked,
  looking,
  lossy,
  MANUAL,
  notFenced,
  paused,
  promoting,
  promotion,
  restarted,
  resumed,
  started,
  takeover,
  VACANT,
  write,
} from './sequences.js';

const noQuorum = [killed(100, 'zk1'), killed(200, 'zk2'), started(5000, 'zk2')];
const unreliable = lossy('zk1 zk2 zk3', 'zk1 zk2 zk3');
const FENCING = [VACANT, locked(20)];

test.each([
  ['the standby was dead from the start', [[15, 5000]], killed(-9, 'nn2'), VACANT, started(5000, 'nn2')],
  ['the standby is killed later', [[100, 5000]], VACANT, killed(50, 'jn3'), killed(100, 'nn2'), started(5000, 'nn2')],
  ['the standby is cut off', [[100, 5000]], VACANT, injected(50, cut('jn3')), during(100, 5000, cut('m2'))],
  ['the quorum is lost', [[200, 5000]], VACANT, noQuorum],
  ['the quorum is lost before the session expires', [[200, 5000]], killed(0, 'zkfc1'), noQuorum],
  [
    'unreliable links prevent an election before the session expires',
    [[100, 5000]],
    [killed(0, 'zkfc1'), injected(100, unreliable), looking(100, 'zk1', 'zk2'), healed(5000, unreliable)],
  ],
  ['the journal has no majority', [[100, 5000]], FENCING, during(100, 5000, cut('nn2', 'jn1 jn2'))],
  ['fencing fails until a host returns', [[20, 5000]], FENCING, notFenced(900), started(5000, 'nn1')],
  [
    'two repairs are needed',
    [[100, 7000]],
    [VACANT, killed(100, 'nn2'), killed(200, 'zkfc2'), started(5000, 'nn2'), started(7000, 'zkfc2')],
  ],
  [
    'two repairs coincide',
    [[100, 5000]],
    [VACANT, killed(100, 'nn2'), killed(200, 'zkfc2'), started(5000, 'nn2'), started(5000, 'zkfc2')],
  ],
  ['a second fault follows at once', [[100, 900]], VACANT, frozen(100, 500, 'nn2'), frozen(500, 900, 'zkfc2')],
  [
    'a second fault follows later, and needs two repairs',
    [
      [100, 500],
      [700, 950],
    ],
    [VACANT, frozen(100, 500, 'nn2'), paused(700, 'nn2'), frozen(800, 900, 'zkfc2'), resumed(950, 'nn2')],
  ],
  ['a fault ends at once', [], VACANT, frozen(100, 100, 'nn2')],
  ['the repair was not needed', [], VACANT, restarted(100, 'jn3')],
  ['nothing has been repaired yet', [], VACANT, killed(100, 'nn2'), killed(900, 'jn3')],
  ['the failure is still to be detected', [], paused(0, 'nn1'), restarted(100, 'nn2')],
  ['the session expires meanwhile', [], killed(0, 'zkfc1'), restarted(100, 'nn2')],
  [
    'the standby returns after an earlier failover',
    [],
    VACANT,
    restarted(100, 'nn2'),
    takeover(900),
    killed(2000, 'nn2'),
  ],
  [
    'an operator promotes the standby',
    [[0, 5000]],
    MANUAL,
    killed(0, 'nn1'),
    killed(9, 'jn3'),
    promoting(5000),
    killed(5009, 'dn1'),
  ],
  ['an operator has yet to act', [], MANUAL, killed(0, 'nn1'), killed(9, 'jn3')],
  ['an operator promotes the standby without a failure', [], MANUAL, event(5000, 'nn2', 'SegmentsRecovered')],
  ['a ZKFC promotes the standby', [], VACANT, activating(5000)],
])('if %s, the failover has waited during %j', (_, periods, ...entries) => {
  const { repairWaits = [] } = accountAfter(entries);
  expect(repairWaits.map(({ fromMs, toMs }) => [fromMs, toMs])).toEqual(periods);
});

const held = hold('safe-mode', 'nn2');

test.each([
  ['a hold from before the promotion', [[120, 900]], injected(-9, held), FAILED_OVER, healed(900, held)],
  ['a later fault of its own', [[200, 900]], FAILED_OVER, during(200, 900, disk('fullDisk', 'nn2'))],
  ['a fault of another role', [], FAILED_OVER, restarted(200, 'jn3')],
  ['a fault after its first write', [], FAILED_OVER, write(150, 'nn2'), during(200, 900, held)],
])('with %s, the new active has waited during %j', (_, periods, ...entries) => {
  const { repairWaits = [], to } = accountAfter(entries).last;
  expect([to, repairWaits.map(({ fromMs, toMs }) => [fromMs, toMs])]).toEqual(['nn2', periods]);
});

const shownOf = (...args) => Object.fromEntries(endedStagesOf(...args).map(({ phase, ms }) => [phase, ms]));

test('each phase loses only the part of the waits that fell into it', () => {
  const { last } = accountAfter(
    VACANT,
    frozen(100, 5000, 'zkfc2'),
    locked(5020),
    frozen(5030, 6030, 'zkfc2'),
    activating(6040),
    promotion(6040),
  );
  expect(timesOf(last).phases).toMatchObject({ elect: 5005, fence: 1020 });
  expect(shownOf(last, last.repairWaits)).toEqual({
    detect: 10,
    expire: 5,
    elect: 105,
    fence: 20,
    recover: 20,
    catchUp: 30,
  });
  expect([repairMsIn(last.repairWaits, 0), repairMsIn(last.repairWaits, 1000, 5530)]).toEqual([5900, 4500]);
  expect(repairMsIn(undefined, 0)).toBe(0);
});

test("a recording's own lengths are kept where the account has no such phase, or the recording has none", () => {
  const { last } = accountAfter(FAILED_OVER);
  expect(shownOf(last, undefined, { phases: { detect: 12, serve: 33 } })).toEqual({ detect: 12, serve: 33 });
});

test('many repairs do not grow the account', () => {
  const pauses = (length) => Array.from({ length }, (_, index) => frozen(100 + 10 * index, 105 + 10 * index, 'nn2'));
  const [few, many] = [33, 35].map(
    (length) => accountAfter(cluster({ zk: 1, jn: 1 }), VACANT, pauses(length)).repairWaits,
  );
  expect(many).toHaveLength(few.length);
  expect(many.at(-1)).toEqual({ fromMs: 440, toMs: 445 });
});
