/** Sentences made of recorded events: which time-out was waited for, who fenced whom, what the client saw. */
import { expect, test } from 'vitest';
import type { LabEvent, StampedEvent } from '../../src/base/events.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { OVERLAYS } from '../../src/config/profile.js';
import { explained, type ExplainFacts } from '../../src/report/explain.js';
import type { Failover } from '../../src/account/failover.js';
import { failoversOf, type Blow } from '../../src/drill/runner/failovers.js';
import type { ClusterState } from '../../src/observe/cluster-state.js';
import { MAP } from '../drill/runner/fake-arena.js';

const ZERO = 1_000_000;
const conf = configurationOf(OVERLAYS.fast.hadoop);

type Recorded = readonly [atMs: number, role: string, event: LabEvent];

function stamped(recorded: readonly Recorded[]): StampedEvent[] {
  return recorded.map(([atMs, role, event]) => ({ ...event, role, wallMs: ZERO + atMs }));
}

const BEFORE: ClusterState = {
  observedAtMs: ZERO,
  nameservice: 'ns',
  active: 'nn1',
  lockHolder: { id: 'nn1', session: '0x7' },
  breadcrumb: 'nn1',
  hosts: [],
};

const told = (...given: Parameters<typeof run>): readonly string[] => run(...given).explanation;

const waitsIn = ({ failovers }: ReturnType<typeof run>): readonly string[] =>
  failovers[0]!.waits!.map(({ phase, key, valueMs, count, source }) => `${phase} ${key} ${count}x${valueMs} ${source}`);

function run(recorded: readonly Recorded[], step: string, more: Partial<ExplainFacts> = {}) {
  const events = stamped(recorded);
  const failovers: readonly Failover[] = failoversOf({
    map: MAP,
    before: BEFORE,
    events,
    startedAtMs: ZERO,
    blows: [{ atMs: ZERO + 2000, text: `${step} at 2 s` }],
    acknowledged: [],
  });
  const result = { startedAtMs: ZERO, steps: [], failovers, client: undefined } as unknown as ExplainFacts['result'];
  return explained({
    result,
    events,
    ends: [],
    map: MAP,
    conf,
    whence: (key) => (Object.hasOwn(OVERLAYS.fast.hadoop, key) ? 'profile fast' : 'default'),
    ...more,
  });
}

test('of what struck in a storm, what met the old active counts, else the last', () => {
  const recorded: readonly Recorded[] = [
    [2010, 'zkfc1', GONE],
    [2020, 'zk1', { type: 'SessionClosed', session: 7n }],
    ...TAKEOVER(2050),
  ];
  const causeAmong = (...blows: readonly Blow[]): string | undefined =>
    failoversOf({ map: MAP, before: BEFORE, events: stamped(recorded), startedAtMs: ZERO, blows, acknowledged: [] })[0]!
      .cause;
  const kill: Blow = { atMs: ZERO + 2000, text: 'kill nn1', met: ['nn1'] };
  const slow: Blow = { atMs: ZERO + 2005, text: 'slow disk: jn3', met: ['jn3'] };
  expect(causeAmong(kill, slow)).toBe('kill nn1');
  expect(causeAmong(slow, { ...slow, text: 'pause zk2', met: ['zk2'] })).toBe('pause zk2');
  expect(causeAmong(slow, { ...kill, atMs: ZERO + 2011 })).toBe('slow disk: jn3');
  expect(causeAmong()).toBeUndefined();
});

test('a connection to ZooKeeper that was lost for a moment, long before, is no part of it', () => {
  const [failover] = failoversOf({
    map: MAP,
    before: BEFORE,
    events: stamped([
      [900, 'zkfc1', { type: 'ZooKeeperSessionChanged', to: 'disconnected', session: 7n }],
      [950, 'zkfc1', { type: 'ZooKeeperSessionChanged', to: 'connected', session: 7n }],
      [4000, 'zk1', { type: 'SessionExpired', session: 7n }],
      ...TAKEOVER(4050),
    ]),
    startedAtMs: ZERO,
    blows: [{ atMs: ZERO + 2000, text: 'kill zkfc1' }],
    acknowledged: [],
  });
  expect(failover).toMatchObject({ cause: 'kill zkfc1', beganMs: 2000 });
});

const TAKEOVER = (atMs: number): readonly Recorded[] => [
  [atMs, 'zkfc2', { type: 'ActivationRequested', target: 'nn2' }],
  [atMs + 5, 'nn2', { type: 'WriterEpochEstablished', epoch: 2n }],
  [atMs + 20, 'nn2', { type: 'SegmentsRecovered', lastTxid: 99n, segments: 1 }],
  [atMs + 22, 'nn2', { type: 'EditsCaughtUp', txid: 99n, edits: 12 }],
  [atMs + 30, 'nn2', { type: 'BecameActive', txid: 100n }],
];
const GONE: LabEvent = { type: 'HealthChanged', from: 'SERVICE_HEALTHY', to: 'SERVICE_NOT_RESPONDING' };
const SHELL = 'org.apache.hadoop.ha.ShellCommandFencer(/bin/true)';

test('a connection that broke, a NameNode that could not be asked', () => {
  expect(
    told(
      [
        [2010, 'zkfc1', GONE],
        [2020, 'zk1', { type: 'SessionClosed', session: 7n }],
        [2030, 'zkfc2', { type: 'LockCreated', session: 8n }],
        [2031, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
        [2045, 'zkfc2', { type: 'ActiveFenced', target: 'nn1', method: SHELL }],
        ...TAKEOVER(2050),
      ],
      'kill active',
    ),
  ).toEqual([
    'At 2 s: kill active.',
    'zkfc1 lost its connection to nn1. It left the election. zkfc2 acquired the lock.',
    "zkfc2's request to transition nn1 to standby failed. It fenced nn1 with ShellCommandFencer(/bin/true).",
    'nn2 obtained epoch 2 from the JournalNodes, recovered the edit log up to txid 99, applied 12 edits and became ' +
      'active.',
  ]);
});

test.each([1010, 1900])('a killed NameNode: a fence phase of %d ms is attributed to the connect retry', (fenceMs) => {
  const killed = run(
    [
      [2001, 'lab', { type: 'RoleKilled', target: 'nn1' }],
      [2010, 'zkfc1', GONE],
      [2020, 'zk1', { type: 'SessionClosed', session: 7n }],
      [2030, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [2031, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      [2025 + fenceMs, 'zkfc2', { type: 'ActiveFenced', target: 'nn1', method: SHELL }],
      ...TAKEOVER(2030 + fenceMs),
    ],
    'kill active',
    { conf: configurationOf({}), whence: () => 'default' },
  );
  expect(waitsIn(killed)).toEqual(['fence ipc.client.connect.retry.interval 1x1000 default']);
  expect(killed.explanation[2]).toContain('failed after retrying the connection');
});

test('frozen: the health time-out, the thread dump and the graceful fence are named with their values', () => {
  const frozen = run(
    [
      [5150, 'zkfc1', GONE],
      [6155, 'zkfc1', { type: 'ElectionLeft', reason: 'not responding' }],
      [6160, 'zk1', { type: 'SessionClosed', session: 7n }],
      [6165, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [6166, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      [7175, 'zkfc2', { type: 'ActiveFenced', target: 'nn1', method: SHELL }],
      ...TAKEOVER(7180),
    ],
    'pause active',
  );
  expect(frozen.failovers[0]!.times.phases).toMatchObject({ detect: 4155, expire: 5 });
  expect(waitsIn(frozen)).toEqual([
    'detect ha.health-monitor.rpc-timeout.ms 1x3000 profile fast',
    'detect dfs.ha.zkfc.nn.http.timeout.ms 1x1000 profile fast',
    'fence ha.failover-controller.graceful-fence.rpc-timeout.ms 1x1000 profile fast',
  ]);
  expect(frozen.explanation[1]).toBe(
    "zkfc1's health check of nn1 timed out. It timed out waiting for a thread dump, then left the election. zkfc2 " +
      'acquired the lock.',
  );
  expect(frozen.explanation[2]).toMatch(/^zkfc2's request to transition nn1 to standby timed out\. /);
});

test('a host that is gone: the session, then connect and ssh time-outs', () => {
  const lost = run(
    [
      [3900, 'zk3', { type: 'SessionExpired', session: 7n }],
      [3905, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [3906, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      [35_920, 'zkfc2', { type: 'ActiveFenced', target: 'nn1', method: SHELL }],
      ...TAKEOVER(35_925),
    ],
    'cut the power of active-host',
  );
  expect(waitsIn(lost)).toEqual([
    'expire ha.zookeeper.session-timeout.ms 1x2000 profile fast',
    'fence ipc.client.connect.timeout 1x2000 profile fast',
    'fence dfs.ha.fencing.ssh.connect-timeout 1x30000 default',
  ]);
  expect(lost.explanation[1]).toContain('ZooKeeper stopped receiving heartbeats from zkfc1. Its session expired');
  expect(lost.explanation[2]).toContain('timed out, and sshfence timed out');
});

test('one that obeys, and one that cedes', () => {
  const expired = told(
    [
      [2015, 'zkfc1', { type: 'ZooKeeperSessionChanged', to: 'expired', session: 7n }],
      [2016, 'zk1', { type: 'SessionClosed', session: 7n }],
      [2020, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [2021, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      [2030, 'zkfc2', { type: 'ActiveFenced', target: 'nn1', method: 'transitionToStandby' }],
      ...TAKEOVER(2040),
    ],
    'expire the session of active-zkfc',
  );
  expect(expired[1]).toBe('ZooKeeper closed the session of zkfc1, which released the lock. zkfc2 acquired the lock.');
  expect(expired[2]).toBe('zkfc2 transitioned nn1 to standby.');
  const ceded = told(
    [
      [2010, 'zkfc1', { type: 'StandbyRequested', target: 'nn1' }],
      [2020, 'zkfc1', { type: 'BreadcrumbDeleted', nameNode: 'nn1' }],
      [2022, 'zk1', { type: 'SessionClosed', session: 7n }],
      [2025, 'zkfc2', { type: 'LockCreated', session: 8n }],
      ...TAKEOVER(2030),
    ],
    'run hdfs haadmin -failover nn1 nn2',
  );
  expect(ceded[1]).toMatch(/^zkfc1 transitioned nn1 to standby and released the lock/);
  expect(ceded[2]).toBe('The breadcrumb named no other NameNode, so no fencing was needed.');
});

test('nobody took over, since nobody could be fenced', () => {
  const failed: LabEvent = { type: 'FencingFailed', target: 'nn1', reason: 'Unable to fence' };
  expect(
    told(
      [
        [4000, 'zkfc2', failed],
        [6000, 'zkfc2', failed],
      ],
      'kill active',
    ),
  ).toEqual([
    'zkfc2 held the lock and could not fence nn1. It tried 2 times (Unable to fence). No NameNode can become ' +
      'active until nn1 is fenced.',
  ]);
  expect(told([[4000, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }]], 'kill active')[0]).toMatch(
    /^zkfc2 started fencing nn1 and did not finish/,
  );
});

const QUORUM_ERROR = `flush failed for ${'a journal '.repeat(25)}:\nm1:8485: IPC's epoch 1 is less than 2`;

test('a rejected writer exits, and its error is quoted up to the epoch message', () => {
  const sentences = told(
    [
      [2000, 'jn1', { type: 'WriterRefused', journal: 'ns', epoch: 1n, promised: 2n, call: 'journal' }],
      [2001, 'jn2', { type: 'WriterRefused', journal: 'ns', epoch: 1n, promised: 2n, call: 'journal' }],
    ],
    'resume active',
    {
      ends: [
        { atMs: 2100, end: { role: 'nn1', how: 'exit', code: 1, reason: `${QUORUM_ERROR}\n    at flush (a.js:1)` } },
      ],
      result: {
        startedAtMs: ZERO,
        steps: [],
        failovers: [],
        client: { acknowledged: 40, retried: 1, failed: 2, longestOutageMs: 4100, longestOutageAtMs: 2000, lost: [] },
      } as unknown as ExplainFacts['result'],
    },
  );
  expect(sentences).toEqual([
    'jn1, jn2 rejected the writer of epoch 1 after promising epoch 2 to its successor, so the old active could not ' +
      'change the edit log.',
    `nn1 exited with code 1 at 2.1 s: ${QUORUM_ERROR}`,
  ]);
});
