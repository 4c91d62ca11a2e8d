/** When an outage begins and ends, and which faults are charged with its time. */
import { describe, expect, test } from 'vitest';
import { causeText } from '../../src/account/parts.js';
import { foldObservation, newAccount } from '../../src/account/account.js';
import { causesOf, holdupsOf, lengthOf } from '../../src/account/outage.js';
import { NO_OUTAGES } from '../../src/account/outages.js';
import { phaseFactsOf, phaseSentence } from '../../src/account/sentences.js';
import { endedStagesOf } from '../../src/account/stages.js';
import { foldInput } from '../../src/dashboard/history/in-order.js';
import { outagesOf } from '../../src/dashboard/history/outages.js';
import { outagesHtml } from '../../src/report/html-outages.js';
import { outageRecords, outagesText } from '../../src/report/outages.js';
import * as the from './sequences.js';

const { activating, cut, during, event, frozen, killed, locked, paused, promotion, takeover, waited, VACANT } = the;

function serviceAfter(...entries) {
  const account = foldObservation(newAccount(the.mapOf()), the.probe('nn1', 'nn1', '0x7').state);
  const inputs = [the.elected(-9, 'zk3'), entries].flat(Infinity).sort((a, b) => a.wallMs - b.wallMs);
  return inputs.reduce(foldInput, { account, outages: NO_OUTAGES });
}
const NOW_MS = 100_000;
const listAfter = (...entries) => ({
  outages: outagesOf(new Map([['ns', serviceAfter(entries)]]), NOW_MS),
  nowMs: NOW_MS,
  isPolled: false,
});
const briefly = ({ outage }) =>
  `${outage.beganMs}+${lengthOf(outage, NOW_MS)} ${outage.to}: ${causeText(outage.cause)}`;
const acks = (...times) => times.map((wallMs) => ({ kind: 'acks', wallMs, tally: { fromMs: wallMs, toMs: wallMs } }));
const slowCall = (fromMs, toMs, call = 'sendEdits') => waited(fromMs, toMs, 'nn1', { ...the.SEND_EDITS, call });
const silent = (...roles) => roles.map((role) => the.seen(0, role, 'silent'));

test.each([
  ['a failover', ['0+120 nn2: nn1 killed'], the.FAILED_OVER],
  ['a freeze', ['0+10000 nn1: nn1 paused'], frozen(0, 10_000, 'nn1')],
  [
    'two freezes',
    ['0+100 nn1: nn1 paused', '900+100 nn1: nn1 paused'],
    frozen(0, 100, 'nn1'),
    frozen(900, 1000, 'nn1'),
  ],
  ['a graceful failover', ['8+112 nn2: graceful failover'], the.HANDED_OVER, takeover(20)],
  ['a lost ZKFC, while its NameNode serves', [], killed(0, 'zkfc1'), the.expired(10_000)],
  ['one frozen JournalNode', [], frozen(0, 9000, 'jn1')],
  ['a frozen majority', ['500+4500 nn1: jn1 paused and jn2 paused'], frozen(0, 9000, 'jn1'), frozen(500, 5000, 'jn2')],
  ['a cut from the clients', ['0+3000 nn1: nn1 isolated'], during(0, 3000, cut('nn1'))],
  ['a cut from the ZKFC', [], during(0, 9000, cut('zkfc1', 'nn1')), waited(500, 9500, 'zkfc1', the.HEALTH_CHECK)],
  [
    'safe mode',
    ['0+800 nn1: nn1 was put in safe mode'],
    the.safeMode(0, 'nn1', 'manual'),
    event(800, 'nn1', 'SafeModeLeft'),
  ],
  ['a short wait without a fault', [], slowCall(0, 1900), waited(5000, 6900, 'zkfc1', the.HEALTH_CHECK)],
  ['slow writes in a row', [], slowCall(0, 900), slowCall(900, 1800), slowCall(1800, 2700)],
  [
    'a slow roll of the edit log',
    ['0+2700 nn1: nn1 had no answer from a JournalNode majority'],
    [slowCall(0, 900), slowCall(900, 1800, 'finalizeLogSegment'), slowCall(1800, 2700)],
  ],
  ['a freeze from outside', ['0+8000 nn1: nn1 stopped answering'], waited(0, 8000, 'zkfc1', the.HEALTH_CHECK)],
  ['a kill from outside', ['10+110 nn2: nn1 failed its health check'], the.released(10), takeover(20)],
  ['a silent active', ['0+100000 undefined: nn1 stopped answering'], silent('nn1')],
  ['a freeze under a writer', ['0+5080 nn1: nn1 paused'], acks(-30, 5050), frozen(0, 5000, 'nn1')],
  [
    'a write from memory',
    ['0+9080 nn1: link cut: nn1 ↔ jn1, jn2'],
    acks(-30, 2000, 9050),
    during(0, 9000, cut('nn1', 'jn1 jn2')),
  ],
  [
    'a write that a slow disk has delayed until after a cut',
    ['0+9050 nn1: link cut: nn1 ↔ jn1, jn2'],
    [acks(-30, 2000, 9050), during(0, 9000, cut('nn1', 'jn1 jn2')), during(-9, 3000, the.slowDisk('nn1'))],
  ],
  [
    'a silent active that acknowledges writes',
    [],
    silent('nn1'),
    acks(900, 1800, 2700),
    the.seen(3000, 'nn1', 'active'),
  ],
  ['a wait that only the writer has seen', ['0+2500 nn1: unknown'], acks(0, 2500, 4400)],
])('%s gives %j', (_, expected, ...entries) => {
  expect(listAfter(entries).outages.map(briefly)).toEqual(expected);
});

const LOST_LEADER = [
  [paused(0, 'zk3'), killed(100, 'nn1'), the.unanswered(110), the.left(110), the.looking(10_000, 'zk1', 'zk2')],
  [the.elected(10_200, 'zk2', 'zk1'), the.expired(21_000, 'zk2'), takeover(21_010)],
];
const disconnected = (wallMs, role) => event(wallMs, role, 'ZooKeeperSessionChanged', { to: 'disconnected' });
const SLOW_PROMOTION = [
  [the.injected(-9, the.link('delay', 'nn2', 'jn1 jn2', { delayMs: 300 })), VACANT, locked(20), activating(70)],
  [the.waiting(70, 'zkfc2', the.ACTIVATION), promotion(13_000).slice(1)],
];
const RESTARTED = [
  [paused(-900, 'zkfc2'), VACANT, frozen(100, 9000, 'jn2'), frozen(100, 9000, 'jn3')],
  [the.started(9100, 'nn1'), takeover(9200, 1, 9n)],
];
const BACK_IN_SAFE_MODE = [
  ['nn1', 'zkfc1'].map((id) => [killed(0, id, { host: 'm1' }), the.started(60_000, id)]),
  [the.safeMode(60_010, 'nn1', 'startup'), the.expired(65_000), takeover(65_010, 1, 9n)],
  event(90_000, 'nn1', 'SafeModeLeft'),
];

test.each([
  ['a frozen leader', { 'zk3 paused': ['expire', 21] }, LOST_LEADER],
  [
    "a frozen leader that loses the request to close the session, as Apache's log shows it",
    { 'zk3 paused': ['expire', 21] },
    [LOST_LEADER, event(115, 'zk1', 'SessionClosed', { session: 7n, isRequest: true })],
  ],
  [
    'a leader that is lost while a session runs out',
    { 'm1 killed': ['expire', 20], 'zk3 killed': ['expire', 10] },
    ['nn1', 'zkfc1'].map((id) => killed(0, id, { host: 'm1' })),
    [killed(8000, 'zk3'), the.elected(8200, 'zk2', 'zk1'), the.expired(20_000, 'zk2'), takeover(20_010)],
  ],
  [
    'a frozen majority of the JournalNodes',
    { 'jn2 paused': ['recover', 8], 'jn3 paused': ['recover', 8] },
    [frozen(-5, 8000, 'jn2'), frozen(-5, 8000, 'jn3'), VACANT, locked(20), activating(70), promotion(8000)],
  ],
  [
    'a frozen standby',
    { 'nn1 killed': ['elect', 5], 'zkfc2 paused': ['elect', 5] },
    [frozen(-900, 5000, 'zkfc2'), VACANT, takeover(5000)],
  ],
  [
    'the time before a winner is killed',
    {},
    [VACANT, locked(20), activating(70), killed(9000, 'nn2'), the.started(9100, 'nn1'), takeover(9200, 1, 9n)],
  ],
  [
    'a slow journal after a cut from the ZKFC',
    { 'link cut: zkfc2 ↔ nn2': ['recover', 4], '300 ms latency: nn2 ↔ jn1, jn2': ['recover', 9] },
    [during(-9, 4000, cut('zkfc2', 'nn2')), SLOW_PROMOTION, the.promoting(4100)],
  ],
  [
    'a slow journal after a freeze during the promotion',
    { 'nn2 paused': ['recover', 4], '300 ms latency: nn2 ↔ jn1, jn2': ['recover', 9] },
    [SLOW_PROMOTION, the.promoting(80), frozen(100, 4100, 'nn2')],
  ],
  [
    'a request that arrives long after a cut',
    { 'link cut: zkfc2 ↔ nn2': ['recover', 4], '300 ms latency: nn2 ↔ jn1, jn2': ['recover', 6] },
    [during(-9, 4000, cut('zkfc2', 'nn2')), SLOW_PROMOTION, the.promoting(7000)],
  ],
  [
    'a start that waits for the journal',
    {
      'nn1 killed': ['elect', 9],
      'zkfc2 paused': ['elect', 9],
      'jn2 paused': ['elect', 4],
      'jn3 paused': ['elect', 4],
    },
    [RESTARTED, event(5000, 'lab', 'RoleLaunched', { target: 'nn1' })],
  ],
  [
    'a start after the repair of the journal',
    { 'nn1 killed': ['elect', 9], 'zkfc2 paused': ['elect', 9] },
    [RESTARTED, event(-5000, 'lab', 'RoleLaunched', { target: 'nn1' })],
    event(9050, 'lab', 'RoleLaunched', { target: 'nn1' }),
  ],
  [
    'the safe mode that remains after two repairs',
    { 'm1 killed': ['expire', 60] },
    [BACK_IN_SAFE_MODE, during(-9, 64_000, cut('zkfc2', 'nn2'))],
  ],
  [
    'a freeze during safe mode',
    { 'm1 killed': ['expire', 60] },
    [BACK_IN_SAFE_MODE, the.waiting(60_010, 'nn1', the.EXTENSION), frozen(70_000, 80_000, 'nn1')],
  ],
  [
    'a frozen server that keeps the other ZKFC from the election',
    { 'zk1 paused': ['elect', 7] },
    [frozen(-9, 9000, 'zk1'), VACANT, disconnected(6500, 'zkfc2'), takeover(7000)],
  ],
  ...[frozen(-9, 9000, 'zk1'), killed(-9, 'zk1'), the.injected(-9, cut('zk1'))].map((follower, index) => [
    `a follower that is of no use until the frozen leader is noticed (${index})`,
    { 'zk3 paused': ['elect', 3] },
    [follower, VACANT, frozen(16, 3000, 'zk3'), takeover(3010)],
  ]),
  [
    'a frozen ZKFC whose health check would not have timed out yet',
    { 'nn1 paused': ['expire', 10] },
    [paused(0, 'nn1'), paused(100, 'zkfc1'), the.expired(10_000), takeover(10_010)],
  ],
  [
    'a cut that begins after the fencer was refused',
    { 'nn1 killed': ['fence', 1] },
    [VACANT, locked(20), the.fencing(20), the.timedOut(20, 'zkfc2', the.CONNECT_RETRY)],
    [the.injected(30, cut('zkfc2', 'nn1')), activating(1020), promotion(1020)],
  ],
  [
    'a cut that makes the fencer time out',
    { 'nn1 killed': ['fence', 20], 'link cut: zkfc2 ↔ nn1': ['fence', 20] },
    [VACANT, locked(20), the.fencing(20), the.timedOut(20, 'zkfc2', the.CONNECT)],
    [the.injected(-9, cut('zkfc2', 'nn1')), activating(20_020), promotion(20_020)],
  ],
  [
    'a winner that waits for a thread dump',
    { 'link cut: zkfc2 ↔ nn2': ['fence', 15] },
    [during(-9, 15_020, cut('zkfc2', 'nn2')), waited(0, 15_020, 'zkfc2', the.THREAD_DUMP)],
    [VACANT, locked(20), activating(15_020), promotion(15_020)],
  ],
  [
    'an abort, which stands for those of its causes that are still in force',
    { 'nn1 killed': ['recover', 30], 'jn2 killed': ['recover', 30], 'disk full: jn2': ['recover', 30] },
    [killed(-9, 'jn2'), killed(-9, 'jn3'), the.injected(-5, the.disk('fullDisk', 'jn2')), VACANT, locked(20)],
    [
      activating(70),
      the.aborted(100, 'nn2'),
      event(110, 'zk3', 'EphemeralsDeleted', { session: 8n }),
      the.started(200, 'jn3'),
    ],
    [the.aborted(200, 'jn2'), the.started(30_000, 'nn1'), takeover(30_100, 1, 9n)],
  ],
  ['faults beside the path', {}, killed(-900, 'jn3'), paused(-900, 'zk1'), killed(-900, 'dn2'), the.FAILED_OVER],
  [
    'faults of a failover that was not needed',
    { 'nn1 paused': [undefined, 9] },
    frozen(0, 9000, 'nn1'),
    killed(5, 'zk3'),
    killed(9, 'nn2'),
  ],
  [
    'two freezes that overlap',
    { 'nn1 paused': [undefined, 5], 'jn1 paused': [undefined, 9], 'jn2 paused': [undefined, 9] },
    [frozen(0, 5000, 'nn1'), frozen(3000, 12_000, 'jn1'), frozen(3000, 12_000, 'jn2')],
  ],
])('%s: the time goes to %j', (_, expected, ...entries) => {
  const [{ outage }] = listAfter(entries).outages;
  const named = holdupsOf(outage).map((each) => [causeText(each), [each.phase, Math.round(each.ms / 1000)]]);
  expect(Object.fromEntries(named)).toEqual(expected);
});

const POWER_LOSS = ['nn1', 'zkfc1'].map((id) => killed(0, id, the.POWER));
const slowlyFenced = (lockMs, fenceMs) => [
  [the.expired(lockMs), locked(lockMs), the.fencing(lockMs)],
  [activating(lockMs + fenceMs), promotion(lockMs + fenceMs)],
];

test.each([
  [20_000, 70_000],
  [10_000, 15_000],
  [30_000, 1000],
])('a power loss is charged to each phase apart: %i and %i ms', (expire, fence) => {
  const [{ prolongedBy }] = outageRecords(listAfter(POWER_LOSS, slowlyFenced(expire, fence)));
  expect(Object.fromEntries(prolongedBy.map(({ phase, ms }) => [phase, ms]))).toEqual({ expire, fence });
});

test.each([
  ['a kill', killed(-500, 'nn1')],
  ['a stop', the.stopped(-500, 'nn1')],
  ['an abort', the.aborted(-500, 'nn1')],
])('a power loss takes the place of %s before it', (_, end) => {
  const [{ prolongedBy }] = outageRecords(listAfter(end, the.gone(0, 'm1'), slowlyFenced(10_000, 15_000)));
  expect(prolongedBy.filter(({ phase }) => phase === 'fence')).toEqual([
    { fault: 'm1 lost power', phase: 'fence', ms: 15_000 },
  ]);
});

test('the time before the last failover of an outage has no phase', () => {
  const first = [POWER_LOSS, the.safeMode(-9, 'nn2', 'startup'), slowlyFenced(10_000, 15_000)];
  const handover = [the.ceded(30_000, 'zkfc2'), the.became(30_005, 'nn2', 'STANDBY'), the.closed(30_010, 8n)];
  const back = [the.started(29_000, 'nn1'), the.started(29_000, 'zkfc1'), takeover(30_020, 1, 9n)];
  const [{ prolongedBy }] = outageRecords(listAfter(first, handover, back));
  expect(prolongedBy).toEqual([{ fault: 'm1 lost power', phase: null, ms: 25_000 }]);
});

test.each([
  ['a freeze of the ZKFC', 'zkfc1 paused', frozen(0, 11_000, 'zkfc1')],
  ['a cut from ZooKeeper', 'link cut: zkfc1 ↔ zk1, zk2, zk3', during(0, 11_000, cut('zkfc1', 'zk1 zk2 zk3'))],
  ['a restart of the ZKFC', 'zkfc1 killed', [killed(0, 'zkfc1'), the.started(11_000, 'zkfc1')]],
])('%s that was healed before the outage is only the cause of its failover', (_, failoverCause, fault) => {
  const demotion = [the.expired(10_000), the.became(12_000, 'nn1', 'STANDBY'), takeover(12_010)];
  expect(outageRecords(listAfter(fault, demotion))).toMatchObject([
    { cause: 'nn1 left the active state', failoverCause },
  ]);
});

test('a stored cause is one part, whatever its text', () => {
  const shares = ['a', 'a and b'].map((text) => ({ parts: [{ text }], ms: 900 }));
  expect(causesOf({ cause: { parts: [{ text: 'a and b' }] }, shares })).toEqual(['a and b', 'a']);
});

describe('a failed promotion', () => {
  const first = [VACANT, locked(20), activating(70)];
  const stagesOf = ({ last }) => endedStagesOf(last, last.repairWaits).map(({ step, ms }) => `${step} ${ms}`);
  const withThree = (...entries) => the.accountAfter(the.THREE_NAMENODES, entries);

  test.each([
    ['before the recovery', [first, killed(80, 'nn2')], ['announce 50', 'retry 2080', 'recover 20', 'catchUp 30']],
    [
      'while it fences',
      [VACANT, locked(20), killed(30, 'zkfc2')],
      ['retry 2080', 'announce 50', 'recover 20', 'catchUp 30'],
    ],
    [
      'after the recovery',
      [first, event(90, 'nn2', 'SegmentsRecovered'), killed(95, 'nn2')],
      ['announce 50', 'recover 20', 'retry 2080', 'catchUp 30'],
    ],
  ])('is its own step if the winner is lost %s', (_, entries, expected) => {
    expect(stagesOf(withThree(entries, takeover(2100, 3, 9n))).slice(3)).toEqual(expected);
  });

  test('names the first winner, and stays part of its phase in a result', () => {
    const entries = [first, killed(80, 'nn2'), takeover(2100, 3, 9n)];
    const account = withThree(entries);
    const said = ['elect', 'retry', 'recover'].map((step) =>
      phaseSentence(step, 'ended', phaseFactsOf(account, account.last)),
    );
    expect(said.join(' ')).toMatch(/^zkfc2 took the lock\. The promotion of nn2 failed.* granted nn3 /);
    expect(the.failoverAfter(the.THREE_NAMENODES, entries)).toMatchObject({
      times: { phases: { recover: 2100 } },
      failedPromotions: [{ phase: 'recover', candidates: ['nn2'], ms: 2080 }],
    });
  });

  test('is not what a failed fencing is called', () => {
    expect(withThree(VACANT, locked(20), the.notFenced(900), takeover(2100, 2, 9n)).last.failedPromotions).toEqual([]);
  });
});

test("a detect phase that waited for the journal is the NameNode's own timeout", () => {
  const stalled = [the.injected(0, cut('nn1', 'jn1 jn2')), the.timedOut(50, 'nn1', the.SEND_EDITS)];
  const account = the.accountAfter(stalled, the.aborted(20_050, 'nn1'), the.released(20_060), takeover(20_070));
  expect(phaseSentence('detect', 'ended', phaseFactsOf(account, account.last))).toMatch(/^nn1 timed out waiting for/);
});

describe('the list', () => {
  const list = listAfter(
    LOST_LEADER,
    frozen(30_000, 40_000, 'nn2'),
    the.injected(90_000, the.link('cut', 'nn2 <b>', '*')),
  );

  test('has a row for each outage as text', () => {
    expect(
      outagesText(list)
        .replace(/\d{4}-\S+ \S+/g, 'TIME')
        .split(/\n/)
        .slice(1)
        .map((row) => row.split(/ {2,}/)),
    ).toEqual([
      ['TIME', '~21 s', 'nn1 → nn2', 'nn1 killed; zk3 paused held up expire for about 21 s'],
      ['TIME', '~10 s', 'no failover', 'nn2 paused'],
      ['TIME', '~10.0 s', 'not over', 'nn2, <b> isolated'],
      ['~ marks a duration derived from events, without a writer.'],
    ]);
  });

  test('keeps the cause and the other faults apart as JSON', () => {
    const [first, , open] = outageRecords(list);
    expect(first).toMatchObject({
      startMs: 100,
      durationMs: 21_010,
      durationFrom: 'events',
      to: 'nn2',
      cause: 'nn1 killed',
    });
    expect(first.prolongedBy).toEqual([{ fault: 'zk3 paused', phase: 'expire', ms: 20_890 }]);
    expect(open).toMatchObject({ isOver: false, to: null, phases: null });
  });

  test('keeps names as text in HTML', () => {
    expect(outagesHtml('<i>', list)).toMatch(/time zone .*class="bars".*class="p-expire" x=.*In order of time/s);
    expect(outagesHtml('<i>', list)).toMatch(/Outages of &lt;i&gt;[\s\S]*zk3 paused held up[\s\S]*&lt;b&gt; isolated/);
  });
});
