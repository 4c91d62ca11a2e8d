/** A report has all that happened, and no more. The records are in the wording of Hadoop 3.4.1. */
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { planDrill } from '../../../src/explain/drill/drill.js';
import { explanationText } from '../../../src/explain/output/text.js';

const time = (seconds) => new Date(1.7e12 + seconds * 1000).toISOString().replace(/T(.*)\.(.*)Z/, ' $1,$2');
const at = (seconds, text, level = 'INFO') => `${time(seconds)} ${level} ${text}`;
const paste = (...lines) => explain({ name: 'stdin', text: lines.flat().join('\n') });
const FILES = { nn1: 'namenode-oak', nn2: 'namenode-elm', zkfc1: 'zkfc-oak', zkfc2: 'zkfc-elm', zk: 'zookeeper-ash' };
/** Each part has lines for some daemons. */
const logsOf = (...parts) =>
  [...new Set(parts.flatMap(Object.keys))].map((id) => ({
    name: id in FILES ? `hadoop-hdfs-${FILES[id]}.log` : `${id}.log`,
    text: parts
      .flatMap((part) => part[id] ?? [])
      .flat()
      .join('\n'),
  }));
const report = (...parts) => explain(logsOf(...parts));
const headlineOf = (explanation) => explanationText(explanation).split('\n')[0];

const OAK = 'NameNode at oak/192.0.2.1:8020';
const ELM = 'NameNode at elm/192.0.2.2:8020';
const nn = (seconds, text) => at(seconds, `namenode.FSNamesystem: ${text}`);
const zkfc = (seconds, text) => at(seconds, `ha.ZKFailoverController: ${text}`);
const elector = (seconds, text) => at(seconds, `ha.ActiveStandbyElector: ${text}`);
const disconnected = (seconds) => elector(seconds, 'Session disconnected. Entering neutral mode...');
const force = (seconds) =>
  at(seconds, 'namenode.NameNode: Allowing manual HA control from 192.0.2.9 even though', 'WARN');
const promotion = (seconds) => [
  nn(seconds, 'Stopping services started for standby state'),
  nn(seconds, 'Starting services required for active state'),
  nn(seconds + 0.5, 'Catching up to latest edits from old active before taking over writer role'),
  nn(seconds + 1, 'Will take over writing edit logs at txnid 9'),
];
const won = (seconds) => [
  elector(seconds, 'Checking for any old active which needs to be fenced...'),
  zkfc(seconds, `Should fence: ${OAK}`),
];
const activated = (seconds) => zkfc(seconds, `Successfully transitioned ${ELM} to active state`);
const STALE = "IPC's epoch 6 is less than the last promised epoch 7";
const REFUSED = 'java.net.ConnectException: Connection refused';
const abort = (seconds, call, ...answers) => [
  at(seconds, `namenode.FSEditLog: Error: ${call} failed for required journal`, 'ERROR'),
  'a.QuorumException: Got too many exceptions to achieve quorum size 2/3. 2 exceptions thrown:',
  ...answers.map((answer, index) => `j${index}:8485: ${answer}`),
];
const dropped = (seconds, node, reason) => [
  at(seconds, `client.QuorumJournalManager: Remote journal ${node}:8485 failed to write txns 2-3.`, 'WARN'),
  reason,
];

const SERVING = {
  nn1: [nn(0, 'Roll Edit Log from 192.0.2.2')],
  nn2: [nn(0, 'Starting services required for standby state')],
  zkfc2: [zkfc(0, `ZK Election indicated that ${ELM} should become standby`)],
};
const DEATH = {
  zkfc1: [
    at(100, `ha.HealthMonitor: Transport-level exception trying to monitor health of ${OAK}`, 'WARN'),
    'java.io.EOFException: End of File Exception',
    zkfc(100.1, `Quitting master election for ${OAK}`),
  ],
};
const TAKEOVER = { zkfc2: [won(101), activated(103)], nn2: promotion(102) };
const FAILOVER = [SERVING, DEATH, TAKEOVER];
const NO_QUORUM = {
  zkfc1: [disconnected(50)],
  zkfc2: [disconnected(50)],
  zk: [at(50, 'quorum.FastLeaderElection: New election. My id = 2, proposed zxid=0x1')],
};

describe('an intervention', () => {
  const FORCED = { nn2: [force(160), promotion(160)] };
  const UNFENCED = at(102, 'ha.NodeFencer: Unable to fence service by any configured method.', 'ERROR');

  test.each([
    ['zk-quorum-lost', 'elect', NO_QUORUM, { zkfc2: [elector(200, 'Session connected.'), won(200), activated(201)] }],
    [
      'no-zkfc',
      'elect',
      { zkfc2: [at(50, 'tools.DFSZKFailoverController: RECEIVED SIGNAL 15: SIGTERM', 'ERROR')] },
      {},
    ],
    ['cannot-tell', 'elect', { zkfc2: [disconnected(50)] }, {}],
    ['fence-failed', 'fence', { zkfc2: [won(101), UNFENCED] }, {}],
  ])('keeps the obstacle %s, and the wait for it is in the phase %s', async (obstacle, phase, before, after) => {
    const explanation = await report(SERVING, before, DEATH, FORCED, after);
    const [incident] = explanation.incidents;
    expect(explanation.incidents).toMatchObject([
      { trigger: 'namenode-died', obstacles: [obstacle], durationMs: 61_000 },
    ]);
    expect(incident.phases.find(({ durationMs }) => durationMs > 50_000).phase).toBe(phase);
    expect(headlineOf(explanation)).toContain('intervention: forced-promotion');
  });

  test.each([
    ['demotion', { nn1: [force(100), nn(100, 'Stopping services started for active state')] }, TAKEOVER],
    ['promotion', FORCED, { nn1: abort(165, 'flush', STALE, STALE) }],
  ])('is the trigger if the forced %s comes first', async (_, first, then) => {
    const { incidents } = await report(SERVING, first, then);
    expect(incidents).toMatchObject([{ trigger: 'manual-failover', obstacles: [], interventions: [] }]);
    expect(planDrill(incidents[0]).omissions).toEqual([expect.stringContaining('forced')]);
  });

  test('is not the trigger if the logs do not show what became of the old active', async () => {
    expect((await report(FORCED)).incidents).toMatchObject([
      { trigger: 'cannot-tell', interventions: [{ name: 'forced-promotion' }] },
    ]);
  });

  test.each([
    [
      ['forced-safe-mode-exit'],
      {},
      { nn2: [nn(130, 'Leaving safe mode due to forceExit. This will cause a data loss')] },
    ],
    [['requested-failover'], { zkfc2: [zkfc(100.5, `Asking ${OAK} to cede its active state for 10000ms`)] }, {}],
    [[], { nn2: [force(60)] }, {}],
    [[], { nn2: [force(99), nn(99, 'Starting services required for standby state')] }, {}],
  ])('%j is found around an automatic failover', async (names, before, after) => {
    const { incidents } = await report(SERVING, DEATH, before, TAKEOVER, after);
    expect(incidents.map(({ interventions }) => interventions.map(({ name }) => name))).toEqual([names]);
  });

  test('is a problem if a new cluster needed it', async () => {
    const { problems } = await report(FORCED, { nn2: [nn(161, 'Successfully started new epoch 1')] });
    expect(problems).toMatchObject([{ summary: expect.stringContaining('forced the promotion') }]);
  });
});

describe('after a takeover', () => {
  const wait = (seconds, block = 1) =>
    nn(seconds, `BLOCK* blk_${block}_1 is COMMITTED but not COMPLETE(numNodes= 0 <  minimum = 1) in file /a`);
  const client = (text) => ({ client: [at(120, `hdfs.DFSClient: ${text}`, 'WARN')] });
  const NO_TARGETS =
    'File /a could only be written to 0 of the 1 minReplication nodes. There are 0 datanode(s) running';

  test.each([
    ['writes-failed', { nn2: [wait(110), wait(122.4)] }],
    ['writes-failed', { nn2: [at(110, `ipc.Server: IPC Server handler 1\njava.io.IOException: ${NO_TARGETS}`)] }],
    ['writes-failed', client('Unable to close file because the last block blk_1_1 does not have enough number')],
    ['reads-failed', client('DFS chooseDataNode: got # 3 IOException\ncat: Could not obtain block: BP-1:blk_1_1')],
    ['reads-failed', client('Could not obtain block: BP-1:blk_1_1 file=/a No live nodes contain current block')],
  ])('%s is in the headline: %#', async (name, part) => {
    const explanation = await report(...FAILOVER, part);
    expect(explanation.incidents).toMatchObject([{ consequences: ['failover', name] }]);
    expect(headlineOf(explanation)).toContain(name);
    expect((await explain(logsOf(...FAILOVER, part), { since: time(105) })).verdict).not.toBe('healthy');
  });

  test("one long wait is found among a busy NameNode's short ones", async () => {
    const short = Array.from({ length: 12_000 }, (_, index) => wait(110 + index / 50, index + 2));
    const { incidents, notes } = await report(...FAILOVER, { nn2: [...short, wait(200), wait(212.4)].sort() });
    expect(notes.join()).toContain('repetitions');
    expect(incidents).toMatchObject([{ consequences: ['failover', 'writes-failed'] }]);
  });

  test.each([
    ['a short wait for a block', [wait(110), wait(110.4)], []],
    ['short waits for several', [wait(110), wait(130, 2)], []],
    ['a failure an hour later', [wait(3700), wait(3713)], [{ cause: 'no-datanodes' }]],
  ])('%s is no consequence', async (_, nn2, problems) => {
    expect(await report(...FAILOVER, { nn2 })).toMatchObject({ incidents: [{ consequences: ['failover'] }], problems });
  });

  test.each([
    'Learner$LeaderConnector: Failed connect to ash/192.0.2.3:2888',
    'Learner$LeaderConnector: Unexpected exception, retries exceeded. tries=4',
    'Observer: Exception when observing the leader',
    'Follower: Exception when following the leader',
  ])('a server that reaches its leader at the next attempt has no problem: %s', async (text) => {
    const failed = [at(900, `quorum.${text}`, 'ERROR'), REFUSED];
    const elected = at(901, 'quorum.Learner: FOLLOWING - LEADER ELECTION TOOK - 20 MS');
    expect((await report(...FAILOVER, { zk: [failed, elected].flat() })).problems).toEqual([]);
    expect((await report(...FAILOVER, { zk: failed })).problems).toMatchObject([
      { summary: expect.stringContaining('lost contact with another ZooKeeper server') },
    ]);
  });

  test.each([
    ['lost its connection to ZooKeeper', { zkfc2: [disconnected(150)] }],
    ['was in safe mode', { nn2: [nn(150, 'STATE* Safe mode is ON.')] }],
    ['no answer from a JournalNode', { nn2: dropped(150, 'j1', REFUSED) }],
    [
      'could not reach ZooKeeper server 3',
      { zk: [at(150, 'quorum.QuorumCnxManager: Cannot open channel to 3', 'WARN')] },
    ],
  ])('a second failure is reported: %s', async (text, second) => {
    const logs = logsOf(SERVING, NO_QUORUM, DEATH, { zkfc2: [elector(101, 'Session connected.')] }, TAKEOVER, second);
    for (const since of [undefined, time(140)])
      expect((await explain(logs, { since })).problems.map(({ summary }) => summary).join()).toContain(text);
  });
});

describe('every daemon that ended is named', () => {
  const BOTH = {
    nn1: abort(100, 'flush', REFUSED, REFUSED),
    nn2: [promotion(102).slice(0, 2), abort(110, 'recoverUnfinalizedSegments', REFUSED, REFUSED)],
  };
  const START = at(120, 'namenode.NameNode: STARTUP_MSG:\nSTARTUP_MSG: Starting NameNode');
  const FATAL = [at(111, 'ha.ZKFailoverController: Fatal error occurred: no', 'ERROR')];

  test.each([
    [/nn@oak and nn@elm aborted\. Each must be restarted/, {}],
    [/aborted\. nn@elm must be restarted/, { nn1: [START] }],
    [/aborted\. Each was started again/, { nn1: [START], nn2: [START] }],
    [/zkfc@\w+ and zkfc@\w+ exited.* Each must be restarted/, { zkfc1: FATAL, zkfc2: FATAL }],
  ])('%s', async (text, later) => {
    expect(explanationText(await report(SERVING, BOTH, later))).toMatch(text);
  });
});

describe('a refused epoch', () => {
  const refusal = (node) => dropped(10, node, `java.io.IOException: ${STALE}`);
  const OWN = [
    at(10, 'ipc.Server: IPC Server handler 1, call QJournalProtocol.journal from 192.0.2.1'),
    `java.io.IOException: ${STALE}`,
  ];

  test.each([
    ['by one JournalNode', 'problem', { nn1: refusal('j1') }],
    ['by the same one twice', 'problem', { nn1: [refusal('j1'), refusal('j1')] }],
    ["in one JournalNode's log", 'problem', { 'hadoop-hdfs-journalnode-j1': OWN }],
    [
      'by two of five',
      'incident',
      { nn1: abort(10, 'flush', STALE, STALE, REFUSED).map((it) => it.replace('2/3. 2', '3/5. 3')) },
    ],
    ['by one, while another is down', 'incident', { nn1: abort(10, 'flush', STALE, REFUSED) }],
  ])('%s shows no takeover', async (_, verdict, part) => {
    const explanation = await report(part);
    expect(explanation.verdict).toBe(verdict);
    expect(explanationText(explanation)).toMatch(/shows no takeover|does not show a takeover/);
  });

  test('by two shows one', async () => {
    expect((await report({ nn1: [refusal('j1'), refusal('j2')] })).incidents).toMatchObject([
      { consequences: ['epoch-fenced'] },
    ]);
  });
});

describe('an edit log stream that ends early', () => {
  const unopened = (reason) => [
    at(1, 'namenode.EditLogInputStream: caught exception initializing http://j1', 'ERROR'),
    reason,
  ];
  const ENDED = [
    at(
      1,
      'namenode.RedundantEditLogInputStream: Got error reading edit log input stream a; failing over to edit log b',
      'ERROR',
    ),
    'a.PrematureEOFException: got premature end-of-file at txid 8; expected file to go up to 20',
  ];

  test.each([
    'java.net.UnknownHostException: j1',
    REFUSED,
    'java.net.SocketTimeoutException: Read timed out',
    'javax.net.ssl.SSLHandshakeException: PKIX path building failed',
  ])('is not corrupt after %s', async (exception) => {
    expect((await paste(unopened(exception), ENDED)).problems).toMatchObject([{ exception }]);
  });

  test('is not corrupt if an incident explains the failure to open it', async () => {
    const UNKNOWN = 'java.net.UnknownHostException: j1';
    const aborted = at(3, 'namenode.NameNode: Error encountered requiring NN shutdown.', 'ERROR');
    const nn2 = [unopened(UNKNOWN), ENDED, promotion(3).slice(0, 2), aborted, UNKNOWN];
    expect(await report({ nn2 })).toMatchObject({ verdict: 'incident', problems: [] });
  });

  test('may be corrupt if it was opened, but is not the reason for a later exit', async () => {
    const { problems } = await paste(unopened(REFUSED), ENDED, ENDED, at(9, 'util.ExitUtil: Exiting with status 1'));
    expect(problems[0]).toMatchObject({
      cause: 'edits-corrupt',
      count: 1,
      summary: expect.not.stringContaining('gave up'),
    });
  });
});

test.each([
  ['getJournalState', ': output error', false],
  ['getEditLogManifest', ': output error', false],
  ['isFormatted', ': output error', false],
  ['journal', '\njava.lang.IllegalStateException: no', true],
])('a caller that hangs up was not rejected: %s %j', async (call, rest, isRejected) => {
  const line = at(1, `ipc.Server: IPC Server handler 1, call QJournalProtocol.${call} from 192.0.2.9:1${rest}`, 'WARN');
  const started = at(0, 'server.JournalNode: STARTUP_MSG:\nSTARTUP_MSG: Starting JournalNode');
  expect((await paste(started, line)).problems.map(({ summary }) => /rejected/.test(summary))).toEqual(
    isRejected ? [true] : [],
  );
});

test.each([
  ['hdfs zkfc -formatZK', 'ha.ActiveStandbyElector: Successfully created /hadoop-ha/a in ZK.'],
  ['hdfs zkfc -formatZK', 'ha.ActiveStandbyElector: Successfully deleted /hadoop-ha/a from ZK.'],
  ['hdfs namenode -format', 'namenode.FSImage: Allocated new BlockPoolId: BP-1'],
  ['hdfs namenode', 'common.Storage: Storage directory /n has been successfully formatted.'],
])('the end of a successful %s is no stopped daemon', async (command, text) => {
  const name = command.includes('zkfc') ? 'DFSZKFailoverController' : 'NameNode';
  expect(
    await paste(at(1, text), at(2, `a.${name}: SHUTDOWN_MSG:\nSHUTDOWN_MSG: Shutting down ${name} at oak/192.0.2.1`)),
  ).toMatchObject({
    verdict: 'cannot-tell',
    doubts: [expect.stringContaining(`output of \`${command}\``)],
  });
});

describe('a request to become active that fails after the NameNode has taken over the edit log', () => {
  const CLOSED = 'java.io.EOFException: End of File Exception';
  const TIMEOUT =
    'java.net.SocketTimeoutException: 60000 millis timeout while waiting for channel to be ready for read';
  const RESTART = at(200, 'namenode.NameNode: STARTUP_MSG:\nSTARTUP_MSG: Starting NameNode');
  const failed = (reason) => [at(103.5, `ha.ZKFailoverController: Couldn't make ${ELM} active`, 'ERROR'), reason];

  test.each([
    ['is no takeover if the connection closed and the NameNode starts again', CLOSED, [RESTART], false],
    ['is a takeover if the NameNode continues', CLOSED, [nn(150, 'Roll Edit Log from 192.0.2.1'), RESTART], true],
    ['is a takeover if the request only timed out', TIMEOUT, [RESTART], true],
    ["is a takeover if the NameNode's log has nothing more", CLOSED, [], true],
  ])('%s', async (_, reason, later, isTakeover) => {
    const explanation = await report(SERVING, DEATH, {
      zkfc2: [won(101), failed(reason)],
      nn2: [promotion(102), later].flat(),
    });
    expect(headlineOf(explanation)).toMatch(isTakeover ? /^FAILOVER / : /^NO FAILOVER /);
  });
});

describe('a request to become active that has no result in the log of the ZKFC', () => {
  const RESTART = at(200, 'namenode.NameNode: STARTUP_MSG:\nSTARTUP_MSG: Starting NameNode');
  const ZKFC_RESTART = at(200, `tools.DFSZKFailoverController: Failover controller configured for NameNode ${ELM}`);
  const ROLL = nn(150, 'Roll Edit Log from 192.0.2.1');

  test.each([
    ['is no takeover if both daemons start again', [ZKFC_RESTART], [RESTART], false],
    ['is a takeover if only the ZKFC starts again', [ZKFC_RESTART], [], true],
    ['is a takeover if the NameNode has served before both start again', [ZKFC_RESTART], [ROLL, RESTART], true],
    ["is a takeover if the ZKFC's log has nothing more", [], [RESTART], true],
  ])('%s', async (_, laterZkfc, laterNameNode, isTakeover) => {
    const explanation = await report(SERVING, DEATH, {
      zkfc2: [won(101), at(101.5, `ha.ZKFailoverController: Trying to make ${ELM} active...`), laterZkfc].flat(),
      nn2: [promotion(102), laterNameNode].flat(),
    });
    expect(headlineOf(explanation)).toMatch(isTakeover ? /^FAILOVER / : /^NO FAILOVER /);
  });
});
