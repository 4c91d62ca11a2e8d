/** Sentences made of recorded events: which time-out was waited for, who fenced whom, what the client saw. */
import { expect, test } from 'vitest';
import type { LabEvent, StampedEvent } from '../../src/base/events.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import { OVERLAYS } from '../../src/config/profile.js';
import { explain, type ExplainFacts } from '../../src/report/explain.js';
import type { Failover } from '../../src/report/result.js';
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

function told(recorded: readonly Recorded[], step: string, more: Partial<ExplainFacts> = {}): readonly string[] {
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
  return explain({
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
    'At 2 s: kill active. nn2 took over from nn1, 80 ms later.',
    'zkfc1 saw after 10 ms that nn1 was gone: its connection broke. zkfc1 left the election and closed its session ' +
      '10 ms later. zkfc2 had the lock 10 ms later.',
    'nn1 could not be asked to become standby; then ShellCommandFencer(/bin/true) fenced it. That took 14 ms in all.',
    'nn2 had a majority of the JournalNodes promise epoch 2, closed what was written up to transaction 99, read 12 ' +
      'edits that it lacked, and served. That took 20 ms.',
  ]);
});

test('frozen: the health time-out, the thread dump and the graceful fence are named with their values', () => {
  const sentences = told(
    [
      [5150, 'zkfc1', GONE],
      [6160, 'zk1', { type: 'SessionClosed', session: 7n }],
      [6165, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [6166, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      [7175, 'zkfc2', { type: 'ActiveFenced', target: 'nn1', method: SHELL }],
      ...TAKEOVER(7180),
    ],
    'pause active',
  ).join('\n');
  expect(sentences).toContain(
    'zkfc1 waited for an answer of nn1 until ha.health-monitor.rpc-timeout.ms (3 s, profile fast) was over',
  );
  expect(sentences).toContain('for dfs.ha.zkfc.nn.http.timeout.ms (1 s, profile fast), then closed its session');
  expect(sentences).toContain('waited for ha.failover-controller.graceful-fence.rpc-timeout.ms (1 s, profile fast)');
  expect(sentences).toContain('Longest was the phase detect: 3.1 s of it, 60 %, by ha.health-monitor.rpc-timeout.ms');
});

test('a host that is gone: the session, then connect and ssh time-outs', () => {
  const sentences = told(
    [
      [3900, 'zk3', { type: 'SessionExpired', session: 7n }],
      [3905, 'zkfc2', { type: 'LockCreated', session: 8n }],
      [3906, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }],
      [35_920, 'zkfc2', { type: 'ActiveFenced', target: 'nn1', method: SHELL }],
      ...TAKEOVER(35_925),
    ],
    'cut the power of active-host',
  ).join('\n');
  expect(sentences).toContain("Nobody could say that nn1's ZKFC was gone: its session ran out 1.9 s after the blow.");
  expect(sentences).toContain('ha.zookeeper.session-timeout.ms (2 s, profile fast) from the last ping');
  expect(sentences).toContain(
    'waited for ipc.client.connect.timeout (2 s, profile fast) and dfs.ha.fencing.ssh.connect-timeout (30 s, default)',
  );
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
  expect(expired[1]).toBe(
    'The ensemble ended the session of zkfc1, and its lock went with it. zkfc2 had the lock 4 ms later.',
  );
  expect(expired[2]).toBe('zkfc2 asked nn1 to become standby; it obeyed, in 9 ms.');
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
  expect(ceded[1]).toMatch(/^zkfc1 ceded: it asked nn1 to become standby/);
  expect(ceded[2]).toBe('The breadcrumb named nobody else any more, so nobody had to be fenced.');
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
    'zkfc2 held the lock and could not fence nn1: it tried 2 times (Unable to fence). As long as nn1 may be writing ' +
      'nobody else becomes active, so the cluster stayed without one.',
  ]);
  expect(told([[4000, 'zkfc2', { type: 'FencingStarted', target: 'nn1' }]], 'kill active')[0]).toMatch(
    /^zkfc2 began to fence nn1 and had not come to an end of it/,
  );
});

test('who ended itself, who was refused, and what the client saw', () => {
  const sentences = told(
    [
      [2000, 'jn1', { type: 'WriterRefused', journal: 'ns', epoch: 1n, promised: 2n, call: 'journal' }],
      [2001, 'jn2', { type: 'WriterRefused', journal: 'ns', epoch: 1n, promised: 2n, call: 'journal' }],
    ],
    'resume active',
    {
      ends: [{ atMs: 2100, end: { role: 'nn1', how: 'exit', code: 1, reason: 'flush failed\nat once' } }],
      result: {
        startedAtMs: ZERO,
        steps: [],
        failovers: [],
        client: { acknowledged: 40, retried: 1, failed: 2, longestOutageMs: 4100, longestOutageAtMs: 2000, lost: [] },
      } as unknown as ExplainFacts['result'],
    },
  );
  expect(sentences).toEqual([
    'nn1 ended itself at 2.1 s, with exit code 1: flush failed.',
    'jn1, jn2 refused the writer of epoch 1: they had promised epoch 2 to its successor. So an old active that still ' +
      'believes in itself can do no harm.',
    'The client was without an acknowledged write for 4.1 s, from 2 s on; of 40 acknowledged writes 1 write was ' +
      'tried again and went well, 2 writes failed, nothing acknowledged was lost.',
  ]);
});
