/** What probes and observed states add to the events, and the account of a whole run. */
import { describe, expect, test } from 'vitest';
import { causeText } from '../../src/account/parts.js';
import { waitOf } from '../../src/account/progress.js';
import { accountOfRun, eventEvidence, writeEvidence } from '../../src/account/run.js';
import { timesOf } from '../../src/account/takeover.js';
import {
  accountAfter,
  became,
  ceded,
  closed,
  cluster,
  cut,
  expired,
  FAILED_OVER,
  HEALTH_CHECK,
  injected,
  killed,
  left,
  locked,
  looking,
  mapOf,
  paused,
  probe,
  progressAfter,
  released,
  seen,
  step,
  takeover,
  timedOut,
  unprobed,
  VACANT,
} from './sequences.js';
import { called } from './called.js';

const holds = (session) => seen(0, 'zkfc2', 'holds lock', session && { session });

test.each([
  ['a session with 0x', 'nn2', 'zkfc2', 0x1a0n, probe('nn2', 'nn2', '0x1a0')],
  ['a session without 0x', 'nn2', 'zkfc2', 0x1a0n, probe('nn2', 'nn2', '1A0')],
  [
    'a session of a server whose id is above 127',
    'nn2',
    'zkfc2',
    -(2n ** 56n),
    probe('nn2', 'nn2', 'ff00000000000000'),
  ],
  ['a session that is no number', 'nn2', 'zkfc2', undefined, probe('nn2', 'nn2', 'closed')],
  ['a session that a later probe reads', 'nn2', 'zkfc2', 9n, probe('nn2', 'nn2'), probe('nn2', 'nn2', '9')],
  ["a lock that is not the active's", 'nn2', undefined, undefined, probe('nn2', 'nn1', '7')],
  ['a lock without an active', undefined, undefined, undefined, probe(undefined, 'nn1', '7')],
  ['nothing', undefined, undefined, undefined, probe()],
  ['a change that no event has shown yet', 'nn2', 'zkfc2', 8n, probe('nn2', 'nn2', '8'), probe('nn1', 'nn2', '9')],
  ['an outdated lock during a failover', 'nn1', undefined, undefined, cluster(), VACANT, probe('nn1', 'nn1', '7')],
  ['an active during the first promotion', undefined, 'zkfc2', 8n, locked(0), probe('nn2', 'nn2', '8')],
  ['states', 'nn2', 'zkfc2', 9n, seen(0, 'nn1', 'standby'), seen(0, 'nn2', 'active'), holds('0x9')],
  ['states without a session', undefined, 'zkfc2', undefined, holds(), seen(0, 'zkfc1', 'waits')],
  ['states of another nameservice', undefined, undefined, undefined, seen(0, 'other.nn1', 'active')],
])('an observer reports %s', (_, active, zkfc, session, ...entries) => {
  const { lock, ...account } = accountAfter(unprobed(), entries);
  expect([account.active, lock?.zkfc, lock?.session, account.last]).toEqual([active, zkfc, session, undefined]);
});

test.each([
  ['dead', 'nn1 died', true],
  ['stopped', 'nn1 stopped', true],
  ['paused', 'nn1 paused', false],
  ['silent', 'nn1 stopped answering', false],
])('an active that is seen %s is the cause "%s"', (state, text, isFinal) => {
  const lost = seen(100, 'nn1', state);
  expect(progressAfter(lost).takeover).toMatchObject({ cause: called(text), beganMs: 100 });
  expect(progressAfter(lost, seen(200, 'nn1', 'initializing')) !== undefined).toBe(isFinal);
});

test('an observed state ends a failover whose events are missing', () => {
  const { last } = accountAfter(seen(100, 'nn1', 'dead'), seen(900, 'nn2', 'active'));
  expect([last.from, last.to, timesOf(last).totalMs]).toEqual(['nn1', 'nn2', 800]);
});

test.each([
  ['election', { zk1: 'looking', zk2: 'looking' }],
  ['lock', { zk1: 'leader', zk2: 'looking' }],
  ['lock', { zk1: 'follower', zk2: 'looking' }],
  ['lock', { zk1: 'standalone' }],
])('after an election, the wait is for the %s if the servers are seen as %j', (kind, modes) => {
  const zk = 'zk2' in modes ? 3 : 1;
  const states = Object.entries(modes).map(([id, mode]) => seen(200, id, mode));
  const election = kind === 'lock' ? looking(100, ...Object.keys(modes)) : [];
  expect(waitOf(accountAfter(cluster({ zk }), paused(0, 'nn1'), election, states)).kind).toBe(kind);
});

test('an observed leader is the one that will expire the session', () => {
  expect(waitOf(accountAfter(seen(0, 'zk2', 'leader'), seen(0, 'zk3', 'follower'), killed(9, 'zkfc1'))).role).toBe(
    'zk2',
  );
});

test('other entries of a recording change nothing', () => {
  expect(accountAfter(VACANT, { kind: 'log', wallMs: 20, role: 'nn2', level: 'warn', text: '' })).toEqual(
    accountAfter(VACANT),
  );
});

describe('a run', () => {
  const before = probe('nn1', 'nn1', '0x7').state;
  const run = (start, ...entries) =>
    accountOfRun(mapOf(), { startedAtMs: 0, before, ...start }, entries.flat(Infinity));

  test('has each failover once, with its step and first write, from evidence in any order', () => {
    const back = [ceded(1000, 'zkfc2'), became(1008, 'nn2', 'STANDBY'), takeover(1020, 1, 9n)];
    const acks = [writeEvidence({ by: 'nn2', ackedAtMs: 150 }), writeEvidence({ by: 'nn2', ackedAtMs: 1200 })];
    const restart = eventEvidence({ type: 'RoleStarted', role: 'nn1', wallMs: 500 });
    const { finished, unfinished } = run({}, acks, back, restart, step(0, 'kill nn1', ['nn1']), FAILED_OVER);
    expect(finished).toMatchObject([
      { to: 'nn2', beganMs: 0, cause: { step: 'kill nn1' }, servedMs: 150 },
      { to: 'nn1', beganMs: 1000, cause: called('graceful failover') },
    ]);
    expect([finished[1].servedMs, unfinished]).toEqual([undefined, undefined]);
  });

  test('ignores a failover before its start', () => {
    expect(run({ startedAtMs: 121 }, FAILED_OVER)).toEqual({ finished: [], unfinished: undefined, outages: [] });
  });

  test('counts earlier faults and timers from its start', () => {
    const earlier = [injected(-9000, cut('zkfc1', 'nn1')), timedOut(-8000, 'zkfc1', HEALTH_CHECK)];
    const [{ cause, beganMs, phases }] = run({}, earlier, released(37_000), takeover(37_020)).finished;
    expect([causeText(cause), beganMs]).toEqual(['link cut: zkfc1 ↔ nn1', 0]);
    expect(phases[0].waits).toMatchObject([{ key: HEALTH_CHECK.key, waitedMs: 37_000 }]);
  });

  test.each([
    ['has read the lock', before, 'expire', [killed(0, 'nn1'), left(10), closed(12, 6n)]],
    ['has missed the lock', { active: 'nn1' }, 'elect', [killed(0, 'zkfc1'), expired(11_000)]],
    ['is missing', undefined, 'fence', [locked(0)]],
  ])('has the unfinished phase if the first probe %s', (_, before, phase, entries) => {
    expect(run({ before }, entries).unfinished.phase).toBe(phase);
  });

  const server = (voters) => ({ kind: 'zookeeper', config: { zookeeper: { voters } } });
  const probed = (voters) => ({ ...before, hosts: [{ roles: [{ kind: 'namenode', config: {} }, server(voters)] }] });

  test.each([
    [true, { before: probed([1]) }],
    [true, { ensemble: { voters: [1] } }],
    [false, { before: probed([1, 2, 3]), ensemble: { voters: [1] } }],
    [false, { ensemble: { voters: [] } }],
  ])("takes ZooKeeper's voters from the first probe, or else from the caller (%#)", (isUnderWay, start) => {
    expect(run(start, killed(0, 'zk2'), killed(0, 'zk3'), VACANT).unfinished.isUnderWay).toBe(isUnderWay);
  });
});
