/** Sentences made of recorded events: which time-out was waited for, who fenced whom, what the client saw. */
import { expect, test } from 'vitest';
import type { LabEvent, StampedEvent } from '../../src/base/events.js';
import { accountOfRun, eventEvidence } from '../../src/account/run.js';
import { explain, type ExplainFacts } from '../../src/report/explain.js';
import type { ClusterState } from '../../src/observe/cluster-state.js';
import { MAP } from '../drill/runner/fake-arena.js';

const ZERO = 1_000_000;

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

function told(recorded: readonly Recorded[], step: string, more: Partial<ExplainFacts> = {}) {
  const events = stamped(recorded);
  const injection = { kind: 'injection', wallMs: ZERO + 2000, text: `${step} at 2 s` };
  const account = accountOfRun(MAP, { startedAtMs: ZERO, before: BEFORE }, [injection, ...events.map(eventEvidence)]);
  return explain({ ...account, startedAtMs: ZERO, events, ends: [], map: MAP, client: undefined, ...more });
}

const attempted = (atMs, method, succeeded) => [
  atMs,
  'zkfc2',
  { type: 'FencingAttempted', target: 'nn1', method, succeeded, output: '' },
];

const expiry = (atMs, role, timer, key, timeoutMs) => [
  [atMs, role, { type: 'TimerStarted', timer, target: 'nn1', key, timeoutMs, elapsedMs: timeoutMs }],
  [atMs, role, { type: 'TimerEnded', timer, target: 'nn1', expired: true }],
];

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
        [2011, 'zkfc1', { type: 'ElectionLeft' }],
        [2020, 'zk1', { type: 'SessionClosed', session: 7n }],
        [2030, 'zkfc2', { type: 'LockCreated', session: 8n }],
        [2031, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
        attempted(2035, 'transitionToStandby', false),
        attempted(2045, SHELL, true),
        ...TAKEOVER(2050),
      ],
      'kill active',
    ),
  ).toEqual([
    'At 2 s: kill active.',
    'zkfc1 lost its connection to nn1. It left the election. zkfc2 acquired the lock.',
    "zkfc2's request to transition nn1 to standby failed. zkfc2 fenced nn1 with shell(/bin/true).",
    'nn2 obtained epoch 2 from the JournalNodes, recovered the edit log up to txid 99, applied 12 edits and became ' +
      'active.',
  ]);
});

test('frozen: the health time-out, the thread dump and the graceful fence are named', () => {
  const frozen = told(
    [
      ...expiry(5150, 'zkfc1', 'health-check', 'ha.health-monitor.rpc-timeout.ms', 3000),
      [5150, 'zkfc1', GONE],
      ...expiry(6155, 'zkfc1', 'thread-dump', 'dfs.ha.zkfc.nn.http.timeout.ms', 1000),
      [6155, 'zkfc1', { type: 'ElectionLeft', reason: 'not responding' }],
      [6160, 'zk1', { type: 'SessionClosed', session: 7n }],
      [6165, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [6166, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      ...expiry(7170, 'zkfc2', 'graceful-fence', 'ha.failover-controller.graceful-fence.rpc-timeout.ms', 1000),
      attempted(7170, 'transitionToStandby', false),
      attempted(7175, SHELL, true),
      ...TAKEOVER(7180),
    ],
    'pause active',
  );
  expect(frozen[1]).toBe(
    "zkfc1's health check of nn1 timed out. It timed out waiting for a thread dump, then left the election. zkfc2 " +
      'acquired the lock.',
  );
  expect(frozen[2]).toMatch(/^zkfc2's request to transition nn1 to standby timed out\. /);
});

test('a host that is gone: a long fence phase does not imply sshfence', () => {
  const lost = told(
    [
      [3900, 'zk3', { type: 'SessionExpired', session: 7n }],
      [3905, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [3906, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      attempted(35_920, SHELL, true),
      ...TAKEOVER(35_925),
    ],
    'cut the power of active-host',
  );
  expect(lost[1]).toContain('ZooKeeper stopped receiving heartbeats from zkfc1. Its session expired');
  expect(lost[2]).toBe('zkfc2 fenced nn1 with shell(/bin/true).');
});

test('one that obeys, and one that cedes', () => {
  const expired = told(
    [
      [2015, 'zkfc1', { type: 'ZooKeeperSessionChanged', to: 'expired', session: 7n }],
      [2016, 'zk1', { type: 'SessionClosed', session: 7n }],
      [2020, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [2021, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      attempted(2030, 'transitionToStandby', true),
      ...TAKEOVER(2040),
    ],
    'expire the session of active-zkfc',
  );
  expect(expired[1]).toBe('The session of zkfc1 was closed, which released the lock. zkfc2 acquired the lock.');
  expect(expired[2]).toBe('zkfc2 transitioned nn1 to standby.');
  const ceded = told(
    [
      [2010, 'zkfc1', { type: 'StandbyRequested', target: 'nn1' }],
      [2015, 'zkfc1', { type: 'ElectionLeft' }],
      [2020, 'zkfc1', { type: 'BreadcrumbDeleted', nameNode: 'nn1' }],
      [2022, 'zk1', { type: 'SessionClosed', session: 7n }],
      [2025, 'zkfc2', { type: 'LockCreated', session: 8n }],
      ...TAKEOVER(2030),
    ],
    'run hdfs haadmin -failover nn1 nn2',
  );
  expect(ceded[1]).toMatch(/^zkfc1 asked nn1 to become standby and left the election/);
  expect(ceded[2]).toBe('The breadcrumb named no other NameNode, so no fencing was needed.');
});

test('nobody took over, since nobody could be fenced', () => {
  const failed: LabEvent = { type: 'FencingFailed', target: 'nn1', reason: 'Unable to fence' };
  const locked = [
    [2000, 'lab', { type: 'RoleKilled', target: 'nn1' }],
    [3000, 'zkfc2', { type: 'LockCreated', session: 8n }],
  ];
  const stuck =
    'When the run ended, no NameNode had taken over from nn1 (nn1 killed). The failover was still in its fence phase.';
  expect(told(locked, 'kill active')).toEqual([stuck]);
  expect(told([...locked, [4000, 'zkfc2', failed], [6000, 'zkfc2', failed]], 'kill active')).toEqual([
    stuck,
    'Fencing failed 2 times (Unable to fence). No other NameNode can become active until nn1 is fenced.',
  ]);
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
      client: { acknowledged: 40, retried: 1, failed: 2, longestOutageMs: 4100, longestOutageAtMs: 2000, lost: [] },
    },
  );
  expect(sentences).toEqual([
    'jn1, jn2 rejected the writer of epoch 1 after promising epoch 2 to its successor, so the old active could not ' +
      'change the edit log.',
    `nn1 exited with code 1 at 2.1 s: ${QUORUM_ERROR}`,
  ]);
});
