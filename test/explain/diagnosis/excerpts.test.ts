/** Short pastes, written for these tests in the wording of Hadoop 2.7 to 3.4. */
import { expect, test } from 'vitest';
import { analyze, causesOf } from './recorded.js';

const at = (seconds, text) =>
  `${new Date(1.7e12 + seconds * 1000).toISOString().replace(/T(.*)\.(.*)Z/, ' $1,$2')} WARN ${text}`;
const paste = (...lines) => analyze([{ name: 'stdin', text: lines.join('\n') }]);

const A = 'NameNode at alpha/192.0.2.1:8020';
const B = 'NameNode at beta/192.0.2.2:8020';
const HEALTH = `ha.HealthMonitor: Transport-level exception trying to monitor health of ${A}`;
const HEALTHY = 'ha.HealthMonitor: Entering state SERVICE_HEALTHY';
const READ_TIMEOUT = 'java.net.SocketTimeoutException: 45000 millis timeout while waiting for channel';
const FLUSH = 'namenode.FSEditLog: Error: flush failed for required journal (QJM to [192.0.2.7:8485])';
const NO_QUORUM = 'java.io.IOException: Timed out waiting 20000ms for a quorum of nodes to respond.';
const ERRORS = 'QuorumException: Got too many exceptions to achieve quorum size 2/3. 2 exceptions thrown:';
const STALE = "192.0.2.7:8485: IPC's epoch 6 is less than the last promised epoch 7";
const EXPIRED = 'ha.ActiveStandbyElector: Session expired. Entering neutral mode and rejoining...';
const WON = 'ha.ActiveStandbyElector: Checking for any old active which needs to be fenced...';
const ABANDONED = 'ha.ActiveStandbyElector: Exception handling the winning of election';
const FENCE = `ha.ZKFailoverController: Should fence: ${A}`;
const UNGRACEFUL = `ha.FailoverController: Unable to gracefully make ${A} standby (unable to connect)`;
const UNFENCED = 'ha.NodeFencer: Unable to fence service by any configured method.';
const activated = (node) => `ha.ZKFailoverController: Successfully transitioned ${node} to active state`;
const SERVING = 'namenode.FSNamesystem: Roll Edit Log from 192.0.2.2';
const WORKING = 'hdfs.StateChange: DIR* completeFile: /a is closed by DFSClient_1';
const MISSED = [
  at(0, 'client.QuorumJournalManager: Remote journal j:8485 failed to write txns 2-3.'),
  "java.io.IOException: IPC's epoch 1 is not the current writer epoch  0",
];
const QUIT = `ha.ZKFailoverController: Quitting master election for ${A}`;
const pause = (ms) =>
  `util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately ${ms}ms`;
const waited = (ms) => `client.QuorumJournalManager: Waited ${ms} ms (timeout=20000 ms) for a response for sendEdits.`;

test.each([
  [
    'an observer that wins the election',
    'null/promotion-failed',
    [
      at(0, WON),
      at(0, `ha.ZKFailoverController: Couldn't make ${B} active`),
      "org.apache.hadoop.ha.ServiceFailedException: Cannot transition from 'observer' to 'active'",
      at(0, ABANDONED),
    ],
  ],
  ['a pause that covers the wait', 'jvm-pause/null', [at(30, FLUSH), NO_QUORUM, at(30.1, pause(24_000))]],
  ['a pause without timestamps', 'jvm-pause/null', [FLUSH, NO_QUORUM, pause(24_000)]],
  ['a pause that is too short', 'journal-timeout/null', [at(25, pause(1500)), at(30, FLUSH), NO_QUORUM]],
  ['a pause before the wait', 'journal-timeout/null', [at(0, pause(24_000)), at(90, FLUSH), NO_QUORUM]],
  ['a pause and a wait, without the abort', 'jvm-pause/null', [at(30, waited(19_000)), at(30, pause(18_500))]],
  ['a wait far beyond its timeout', 'cannot-tell/null', [at(70, waited(65_000)), at(70, FLUSH), NO_QUORUM]],
  ['a pause and a stale epoch', 'jvm-pause/null', [at(70, pause(68_000)), at(71, FLUSH), ERRORS, STALE]],
  [
    'a pause and a health timeout',
    'jvm-pause/null',
    [at(45, HEALTH), READ_TIMEOUT, at(45, QUIT), at(70, pause(70_000))],
  ],
  [
    'a full collection in a GC log',
    'jvm-pause/null',
    [at(30, FLUSH), NO_QUORUM, '2023-11-14T22:13:25.000+0000: 9.1: [Full GC (Ergonomics) 9K->8K(9K), 24.9 secs]'],
  ],
  ['an overrun and a shorter pause', 'jvm-pause/null', [at(30, waited(28_000)), at(37, pause(6000))]],
  [
    'a promotion alone',
    'cannot-tell/null',
    ['Stopping services started for standby state', 'Starting services required for active state'],
  ],
  [
    "a standby that quotes the active's safe mode",
    'cannot-tell/null',
    [
      at(0, 'ha.EditLogTailer: Unable to trigger a roll of the active NN: Log not rolled. Name node is in safe mode.'),
      at(2, 'namenode.FSNamesystem: Stopping services started for standby state'),
      at(2, 'namenode.FSNamesystem: Starting services required for active state'),
      at(3, 'namenode.FSNamesystem: Will take over writing edit logs at txnid 9'),
    ],
  ],
  [
    'an unusable directory',
    'journal-storage/null',
    [FLUSH, ERRORS, 'j:8485: Directory /j is in an inconsistent state'],
  ],
  [
    'a demotion alone',
    'cannot-tell/null',
    ['Stopping services started for active state', 'Starting services required for standby state'],
  ],
  ['a wait after one JournalNode missed the first segment', 'cannot-tell/null', [...MISSED, at(7, waited(7000))]],
  [
    'a stop of a NameNode that was writing',
    'namenode-died/null',
    [at(0, WORKING), at(9, 'a.NameNode: RECEIVED SIGNAL')],
  ],
  ['a stale epoch alone', 'cannot-tell/null', [at(0, FLUSH), ERRORS, STALE]],
  ['an abort without its exception', 'cannot-tell/null', [at(0, FLUSH)]],
  ['a health timeout alone', 'cannot-tell/null', [at(45, `${HEALTH}: ${READ_TIMEOUT}`), at(45, QUIT)]],
  [
    'a long lock',
    'namenode-stalled/null',
    [
      at(0, SERVING),
      at(45, HEALTH),
      READ_TIMEOUT,
      at(50, 'namenode.FSNamesystem: FSNamesystem write lock held for 50000 ms via'),
    ],
  ],
  [
    'a translated error',
    'namenode-died/null',
    [at(0, HEALTHY), at(9, HEALTH), 'ConnectException: 拒绝连接', at(9, QUIT)],
  ],
  [
    'a refusal at an address that never answered',
    'cannot-tell/null',
    [at(0, HEALTH), 'java.net.ConnectException', at(0, QUIT)],
  ],
  ['an exception after a blank line', 'journal-down/null', [at(0, FLUSH), '', ERRORS, '', 'java.net.ConnectException']],
  [
    'an outdated JournalNode address',
    'name-resolution/null',
    [
      at(20, FLUSH),
      NO_QUORUM,
      at(25, 'ipc.Client: Address change detected. Old: j/192.0.2.7:8485 New: j/192.0.2.9:8485'),
    ],
  ],
  [
    'an unrelated lookup failure',
    'journal-timeout/null',
    [at(0, 'net.NetUtils: java.net.UnknownHostException: edge'), at(30, FLUSH), NO_QUORUM],
  ],
  [
    'refused JournalNode connections',
    'journal-down/null',
    [
      at(7, waited(7000)),
      ...['a', 'b'].map((host) =>
        at(7, `ipc.Client: Retrying connect to server: ${host}:8485. sleepTime=1000 MILLISECONDS`),
      ),
    ],
  ],
  ['an expired ticket', 'kerberos/null', [at(0, FLUSH), ERRORS, 'SaslException: GSS initiate failed']],
  [
    'an exhausted heap',
    'out-of-memory/null',
    [at(0, SERVING), at(0, pause(9000)), at(9, 'namenode.NameNode: java.lang.OutOfMemoryError: Java heap space')],
  ],
  ['an expired session', 'zk-session-lost/null', [at(0, EXPIRED)]],
  [
    'a lost ensemble',
    'zk-session-lost/null',
    [at(0, 'ha.ActiveStandbyElector: code:CONNECTIONLOSS. Not retrying further znode monitoring')],
  ],
  [
    'a denied lock',
    'zk-auth/null',
    [at(0, 'ha.ActiveStandbyElector: Received create error from Zookeeper. code:NOAUTH')],
  ],
  [
    'a fence that finds no process',
    'namenode-died/null',
    [at(0, UNGRACEFUL), at(1, 'ha.SshFenceByTcpPort: Indeterminate response from trying to kill service.')],
  ],
  [
    'an unreachable host',
    'host-lost/fence-failed',
    [at(0, UNGRACEFUL), 'java.net.NoRouteToHostException', at(3, UNFENCED)],
  ],
  ['a wrap inside a word', 'cannot-tell/fence-failed', [UNFENCED.replace('service', 'ser\n   vice')]],
  [
    'a requested failover',
    'manual-failover/null',
    [at(0, 'ha.ZKFailoverController: Requested by hdfs to cede active role.')],
  ],
  [
    'an aborted promotion',
    'null/promotion-failed',
    [at(0, 'namenode.NameNode: Error encountered requiring NN shutdown.'), 'java.lang.NullPointerException'],
  ],
  [
    'a breadcrumb with another address',
    'null/breadcrumb-mismatch',
    [at(0, WON), at(0, ABANDONED), `java.lang.RuntimeException: Mismatched address stored in ZK for ${B}`],
  ],
  [
    'a slow catch-up',
    'null/slow-catch-up',
    [
      at(0, 'namenode.FSNamesystem: Catching up to latest edits from old active'),
      at(200, 'namenode.FSEditLogLoader: replaying edit log: 5/9 transactions completed.'),
    ],
  ],
])('%s is %s', async (_, expected, lines) => {
  const analysis = await paste(...lines);
  expect(causesOf(analysis)).toEqual([expected]);
  for (const claim of analysis.incidents[0].claims.filter(({ name }) => name === 'cannot-tell')) {
    expect(claim.candidates.length).toBeGreaterThan(1);
    expect(claim.missingLogs).not.toEqual([]);
  }
});

test.each([
  ['a first election', [at(0, WON), at(0, 'ha.ActiveStandbyElector: No old node to fence'), at(1, activated(A))]],
  ["YARN's elector", [at(0, EXPIRED), at(1, 'resourcemanager.ResourceManager: Transitioning to standby state')]],
  ["a DataNode's pause", [at(0, 'datanode.DataNode: Slow BlockReceiver'), at(90, pause(80_000))]],
  ["a client's Kerberos error", [at(0, 'ipc.Client: SaslException: GSS initiate failed')]],
  ['a rejected client', [at(0, 'namenode.NameNode: up'), at(1, 'ipc.Server: Auth failed for a (GSS initiate failed)')]],
  [
    'a short disconnection',
    [
      at(0, 'ha.ActiveStandbyElector: Session disconnected. Entering neutral mode...'),
      at(1, 'ha.ActiveStandbyElector: Session connected.'),
    ],
  ],
])('%s is no incident', async (_, lines) => {
  expect(causesOf(await paste(...lines))).toEqual([]);
});

test.each([
  ['an unreadable segment', ['edits-corrupt'], ['EditLogInputException: Error replaying edit log at offset 0.']],
  ['an unusable directory', ['storage-unusable'], [ERRORS, 'j:8485: Directory /j is in an inconsistent state: x']],
  [
    'an error before the first timestamp',
    ['kerberos'],
    ['Only Namenode and another JournalNode may access this servlet', at(0, 'namenode.FSImage: done')],
  ],
  ['a corrupt segment', ['edits-corrupt'], [at(0, 'namenode.FSImage: Caught exception after scanning through 0 ops')]],
  ['a failed health check', [null], [at(45, HEALTH), READ_TIMEOUT]],
  ['a pause and a health timeout', ['jvm-pause', null], [at(45, HEALTH), READ_TIMEOUT, at(70, pause(70_000))]],
  ['an exhausted heap', ['out-of-memory'], [at(9, 'namenode.NameNode: java.lang.OutOfMemoryError: Java heap space')]],
  ['failed SASL', ['zk-auth'], [at(0, 'ha.ActiveStandbyElector: Unexpected Zookeeper watch event state: AuthFailed')]],
  ['a missing parent', ['zk-not-formatted'], ['Unable to start failover controller. Parent znode does not exist.']],
  ['a JournalNode that missed the first segment', [null], MISSED],
  ['a JournalNode that missed a segment of a working NameNode', [null], [at(0, WORKING), ...MISSED]],
  [
    "a standby's abort",
    ['edits-gap'],
    [
      at(0, 'ha.EditLogTailer: Unknown error encountered while tailing edits. Shutting down standby NN.'),
      'java.io.IOException: There appears to be a gap in the edit log.',
    ],
  ],
  [
    'two standbys',
    [null],
    [
      at(0, 'ha.EditLogTailer: Unable to trigger a roll of the active NN'),
      'StandbyException: Operation category JOURNAL is not supported in state standby',
    ],
  ],
])('without the loss of an active NameNode, %s is only a problem', async (_, causes, lines) => {
  const { incidents, problems } = await paste(...lines);
  expect(incidents).toEqual([]);
  expect(problems.map(({ cause }) => cause)).toEqual(causes);
});

test('each JournalNode has its own reason', async () => {
  const answers = ['a:8485: Journal Storage Directory /j not formatted', 'b:8485: java.net.ConnectException'];
  const recovery = FLUSH.replace('flush', 'recoverUnfinalizedSegments');
  const { incidents } = await analyze([
    { name: 'hadoop-hdfs-namenode-alpha.log', text: [at(0, FLUSH), ERRORS, ...answers].join('\n') },
    { name: 'hadoop-hdfs-namenode-beta.log', text: [at(3, recovery), ERRORS, ...answers].join('\n') },
  ]);
  expect(incidents).toMatchObject([{ trigger: 'journal-down', obstacles: ['journal-storage', 'journal-down'] }]);
  expect(incidents[0].summary).toContain('a:8485 was not formatted, and b:8485 was down');
  for (const answer of answers) expect(JSON.stringify(incidents[0].claims[0].evidence)).toContain(answer);
});

test.each([[[]], [[NO_QUORUM.replace('20000', '120000')]]])(
  "a failed recovery cites the JournalNodes' own reports (%j)",
  async (reason) => {
    const corrupt = at(1, 'namenode.FSImage: Caught exception after scanning through 0 ops');
    const recovery = at(120, FLUSH.replace('flush', 'recoverUnfinalizedSegments'));
    const { incidents } = await analyze([
      { name: 'journalnode-a.log', text: corrupt },
      { name: 'namenode.log', text: [recovery, ...reason].join('\n') },
    ]);
    const claim = incidents[0].claims.find(({ name }) => name === 'journal-storage');
    expect(claim.evidence.map(({ file }) => file)).toContain('journalnode-a.log');
  },
);

test.each([
  ['the session survives', '0x1', 'zk-quorum-lost'],
  ['the session is a new one', '0x2', 'cannot-tell'],
])('a standby that is disconnected for longer than its timeout, and %s', async (_, session, obstacle) => {
  const connect = (seconds, id) => [
    at(
      seconds,
      `ClientCnxn: Session establishment complete on server z, session id = ${id}, negotiated timeout = 10000`,
    ),
    at(seconds, 'ha.ActiveStandbyElector: Session connected.'),
  ];
  const standby = [
    ...connect(0, '0x1'),
    at(0, `ha.ZKFailoverController: ZK Election indicated that ${B} should become standby`),
    at(60, 'ha.ActiveStandbyElector: Session disconnected. Entering neutral mode...'),
    ...connect(100, session),
    ...[WON, FENCE, activated(B)].map((text) => at(101, text)),
  ];
  const analysis = await analyze([
    {
      name: 'hadoop-hdfs-zkfc-alpha.log',
      text: [at(0, activated(A)), at(70, HEALTH), 'java.io.EOFException'].join('\n'),
    },
    { name: 'hadoop-hdfs-zkfc-beta.log', text: standby.join('\n') },
  ]);
  expect(causesOf(analysis)).toEqual([`namenode-died/${obstacle}`]);
});

test('the late abort of a deposed NameNode does not explain the next incident', async () => {
  const zkfc = [at(0, WON), at(0, FENCE), at(1, activated(B)), at(60, HEALTH.replace(A, B)), 'java.io.EOFException'];
  const analysis = await analyze([
    { name: 'hadoop-hdfs-zkfc-beta.log', text: zkfc.join('\n') },
    { name: 'hadoop-hdfs-namenode-alpha.log', text: [at(5, pause(70_000)), at(6, FLUSH), ERRORS, STALE].join('\n') },
  ]);
  expect(causesOf(analysis)).toEqual(['jvm-pause/null', 'namenode-died/null']);
});

test('the lines of two ZKFCs in one paste are attributed to their hosts', async () => {
  const { incidents, daemons } = await paste(
    at(0, HEALTH),
    'java.io.EOFException',
    at(1, WON),
    at(1, FENCE),
    at(4, activated(B)),
  );
  expect(incidents).toMatchObject([{ trigger: 'namenode-died', from: 'nn1', to: 'nn2', durationMs: 4000 }]);
  expect(incidents[0].evidence.map(({ daemon }) => daemons.find(({ id }) => id === daemon).host)).toEqual([
    'alpha',
    'beta',
    'beta',
    'beta',
  ]);
});

test("one ZKFC's log does not turn its hours as standby into an outage", async () => {
  const standby = `ha.ZKFailoverController: ZK Election indicated that ${A} should become standby`;
  const { incidents } = await paste(
    at(0, activated(A)),
    at(50, HEALTH),
    'java.io.EOFException',
    at(90, standby),
    at(9000, WON),
    at(9002, activated(A)),
  );
  expect(incidents.map(({ durationMs }) => durationMs)).toEqual([null, 2000]);
});

test.each([
  ['1/1', 'fence-failed'],
  ['2/2', 'fence-failed'],
  ['1/2', null],
])('if an excerpt ends when fencing method %s has failed, the obstacle is %s', async (count, obstacle) => {
  const method = 'org.apache.hadoop.ha.ShellCommandFencer(/opt/fence.sh)';
  const { incidents } = await paste(
    at(0, WON),
    at(0, FENCE),
    at(1, UNGRACEFUL),
    at(1, `ha.NodeFencer: Trying method ${count}: ${method}`),
    at(2, `ha.NodeFencer: Fencing method ${method} was unsuccessful.`),
  );
  expect(incidents).toMatchObject([{ obstacle }]);
});

test.each([
  ['ends during the wait', 95, true],
  ['ends after the abort', 105, true],
  ['begins after the abort', 115, false],
  ['ends before the wait', 75, false],
])('a slow sync that %s', async (_, endSeconds, isCause) => {
  const { incidents } = await analyze([
    { name: 'nn1.log', text: [at(100, FLUSH), NO_QUORUM].join('\n') },
    { name: 'jn1.log', text: at(endSeconds, 'server.Journal: Sync of transaction range 5-5 took 12000ms') },
  ]);
  expect(incidents).toMatchObject([{ trigger: 'journal-timeout' }]);
  expect(incidents[0].claims[0].summary.includes('slow disk')).toBe(isCause);
});
