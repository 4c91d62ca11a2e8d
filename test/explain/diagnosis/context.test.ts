/** A message means different things from a command, a standby and the active, and at the end of the logs. */
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';

const at = (seconds, text, level = 'INFO') =>
  `${new Date(1.7e12 + seconds * 1000).toISOString().replace(/T(.*)\.(.*)Z/, ' $1,$2')} ${level} ${text}`;
const log = (kind, host, ...lines) => ({ name: `hadoop-hdfs-${kind}-${host}.log`, text: lines.flat().join('\n') });
const terminal = (...lines) => ({ name: 'stdin', text: lines.flat().join('\n') });
const causesOf = ({ incidents }) => incidents.map(({ trigger, obstacles }) => [trigger, ...obstacles].join('/'));

const OAK = 'NameNode at oak/192.0.2.1:8020';
const ELM = 'NameNode at elm/192.0.2.2:8020';
const roll = (seconds) => at(seconds, 'namenode.FSNamesystem: Roll Edit Log from 192.0.2.2');
const signal = (seconds, logger) => at(seconds, `${logger}: RECEIVED SIGNAL 15: SIGTERM`, 'ERROR');
const banner = (seconds, args) =>
  at(seconds, `namenode.NameNode: STARTUP_MSG:\nSTARTUP_MSG: Starting NameNode\nSTARTUP_MSG:   args = [${args}]`);
const standby = (seconds) => at(seconds, 'namenode.FSNamesystem: Starting services required for standby state');
const peer = log('namenode', 'elm', standby(0));
const quit = (seconds, node) => at(seconds, `ha.ZKFailoverController: Quitting master election for ${node}`);
const died = (seconds) => [
  at(seconds, `ha.HealthMonitor: Transport-level exception trying to monitor health of ${OAK}`, 'WARN'),
  'java.io.EOFException: End of File Exception',
  quit(seconds, OAK),
];
const won = (seconds) => [
  at(seconds, 'ha.ActiveStandbyElector: Checking for any old active which needs to be fenced...'),
  at(seconds, `ha.ZKFailoverController: Should fence: ${OAK}`),
];
const activated = (seconds, node) =>
  at(seconds, `ha.ZKFailoverController: Successfully transitioned ${node} to active state`);

describe("a command's output", () => {
  const WORK = [
    at(1, 'client.QuorumJournalManager: Starting recovery process for unclosed journal segments...'),
    at(1, 'namenode.FSEditLog: Starting log segment at 91'),
    at(1, 'namenode.FileJournalManager: Finalizing edits file /n/edits_inprogress_91 -> /n/edits_91-92'),
  ];
  const FAILURE = [
    at(2, 'namenode.FSEditLog: Error: recoverUnfinalizedSegments failed for required journal', 'FATAL'),
    'java.io.IOException: Timed out waiting 120000ms for a quorum of nodes to respond.',
  ];
  const launches = ['-format', '-bootstrapStandby', '-initializeSharedEdits', '-recover'].flatMap((option) => [
    [`${option} after a prompt`, [`$ hdfs namenode ${option}`, banner(0, '').replace(/\n.*$/, '')]],
    [`${option} in the banner`, [banner(0, option)]],
    [`${option} in createNameNode`, [at(0, `namenode.NameNode: createNameNode [${option}]`)]],
  ]);

  test.each(launches)('of %s is neither healthy nor an incident', async (_, launch) => {
    expect((await explain(terminal(launch, WORK))).verdict).toBe('cannot-tell');
    expect(await explain(terminal(launch, WORK, FAILURE))).toMatchObject({
      verdict: 'problem',
      problems: [{ cause: 'journal-timeout', summary: expect.stringMatching(/^`hdfs namenode -\w+` failed/) }],
    });
  });

  test('is known by a stack frame', async () => {
    const frame = '\tat org.apache.hadoop.hdfs.server.namenode.NameNode.initializeSharedEdits(NameNode.java:1)';
    expect((await explain(terminal(WORK, FAILURE, frame))).verdict).toBe('problem');
  });

  test("of haadmin's own fencing is no incident", async () => {
    const fencing = at(1, 'ha.NodeFencer: Unable to fence service by any configured method.', 'ERROR');
    expect((await explain(terminal('$ hdfs haadmin -failover nn1 nn2', fencing))).verdict).toBe('problem');
  });

  test.each(['$ hdfs haadmin -getAllServiceState', '$ hdfs dfs -ls /', banner(0, '-format')])(
    "does not hide the daemon's lines that follow %j",
    async (launch) => {
      expect(causesOf(await explain(terminal(launch, died(10), won(11), activated(12, ELM))))).toEqual([
        'namenode-died',
      ]);
    },
  );

  test('of a format does not hide the start that follows in the same container', async () => {
    const promotion = [
      at(7, 'namenode.FSNamesystem: Starting services required for active state'),
      at(8, 'namenode.FSNamesystem: Will take over writing edit logs at txnid 1'),
    ];
    const lines = [banner(0, '-format'), WORK, banner(5, ''), standby(6), promotion, roll(60)];
    expect((await explain([log('namenode', 'oak', ...lines), peer])).verdict).toBe('healthy');
  });
});

describe('the final state', () => {
  const active = (...lines) => log('namenode', 'oak', roll(0), ...lines, roll(500));
  const lost = at(100, 'hdfs.StateChange: BLOCK* removeDeadDatanode: lost heartbeat from 192.0.2.8:9866');
  const joined = (address) =>
    at(200, `hdfs.StateChange: BLOCK* registerDatanode: from DatanodeRegistration(${address}, datanodeUuid=1)`);
  const stopped = (seconds, ...lines) =>
    log('namenode', 'elm', standby(0), signal(seconds, 'namenode.NameNode'), ...lines);

  test.each([
    ['problem', 'a standby that stays down', [active(), stopped(100)]],
    ['cannot-tell', 'a standby that has just stopped', [active(), stopped(490)]],
    ['healthy', 'a standby that came back', [active(), stopped(100, banner(200, ''), standby(201))]],
    ['problem', 'a JournalNode that stays down', [active(), log('journalnode', 'ash', signal(9, 'a.JournalNode'))]],
    ['problem', 'a dead DataNode', [active(lost)]],
    ['problem', 'a dead DataNode and a new one', [active(lost, joined('192.0.2.9:9866'))]],
    ['healthy', 'a DataNode that came back', [active(lost, joined('192.0.2.8:9866')), peer]],
  ])('is %s with %s', async (verdict, _, files) => {
    expect((await explain(files)).verdict).toBe(verdict);
  });

  test.each([
    ['a stop', [active(), stopped(100)]],
    ['a dead DataNode', [active(lost), peer]],
  ])('is that at the end of the specified period, with %s', async (_, files) => {
    expect((await explain(files, { since: '2023-11-14 22:20' })).verdict).toBe('cannot-tell');
    expect((await explain(files, { until: '2023-11-14 22:14' })).verdict).toBe('healthy');
  });
});

describe("a standby's trouble", () => {
  const unhealthy = log(
    'zkfc',
    'elm',
    at(60, `ha.HealthMonitor: Service health check failed for ${ELM}`, 'WARN'),
    'org.apache.hadoop.ha.HealthCheckFailedException: The NameNode has no resources available',
    quit(60, ELM),
  );
  const zkfc = (seconds) => log('zkfc', 'oak', died(seconds), at(seconds + 60, 'a.B: still running'));

  test.each([
    ['the ZKFCs alone', [unhealthy, zkfc(200)]],
    ["the active's log", [unhealthy, zkfc(65), log('namenode', 'oak', at(0, 'a.B: running'), roll(62))]],
  ])('is the obstacle in logs that begin in the middle, according to %s', async (_, files) => {
    const explanation = await explain(files);
    expect(causesOf(explanation)).toEqual(['namenode-died/disk-full']);
    expect(explanation.incidents[0].summary).toContain('oak');
  });

  test('is no incident while the active serves', async () => {
    const explanation = await explain([unhealthy, log('namenode', 'oak', at(0, 'a.B: running'), roll(120))]);
    expect(explanation).toMatchObject({ verdict: 'problem', problems: [{ cause: 'disk-full' }] });
  });

  test.each([
    ['reports the length of its silence', 'have not heard from server in 95000ms'],
    ['finds its connection closed', 'Unable to read additional data from server'],
  ])('is the obstacle if its ZKFC was frozen, and then %s', async (_, text) => {
    const frozen = log(
      'zkfc',
      'elm',
      at(0, `ha.ZKFailoverController: ZK Election indicated that ${ELM} should become standby`),
      at(150, `zookeeper.ClientCnxn: ${text}`),
      at(150, 'ha.ActiveStandbyElector: Session disconnected. Entering neutral mode...'),
      at(151, 'ha.ActiveStandbyElector: Session expired. Entering neutral mode and rejoining...'),
      at(151, 'ha.ActiveStandbyElector: Session connected.'),
      won(151),
      activated(152, ELM),
    );
    const explanation = await explain([frozen, log('zkfc', 'oak', activated(0, OAK), died(100))]);
    expect(causesOf(explanation)).toEqual(['namenode-died/zk-session-lost']);
  });
});

test.each([
  [600, 'cannot-tell/fence-failed'],
  [30, 'cannot-tell/cannot-tell'],
  [2, 'cannot-tell'],
])('a fencing command that still prints after %i s is %s', async (seconds, causes) => {
  const lines = [
    won(0),
    at(0, 'ha.NodeFencer: Trying method 1/1: org.apache.hadoop.ha.ShellCommandFencer(/opt/fence.sh)'),
    at(seconds, 'ha.ShellCommandFencer: [PID 77] /opt/fence.sh: Continue? (Y or N)'),
  ];
  expect(causesOf(await explain(log('zkfc', 'elm', ...lines)))).toEqual([causes]);
});

test('the advice for an incident follows the stated reason for safe mode', async () => {
  const { incidents } = await explain(
    log(
      'namenode',
      'elm',
      standby(0),
      at(100, 'hdfs.StateChange: STATE* Safe mode is ON.\nIt was turned on manually.'),
      at(200, 'namenode.FSNamesystem: Stopping services started for standby state'),
      at(200, 'namenode.FSNamesystem: Starting services required for active state'),
      at(201, 'namenode.FSNamesystem: Will take over writing edit logs at txnid 9'),
    ),
  );
  const claim = incidents[0].claims.find(({ part }) => part === 'obstacle');
  expect(claim).toMatchObject({ name: 'safe-mode', variant: 'manual' });
  expect(claim.remedies.join()).not.toContain('block reports');
});
