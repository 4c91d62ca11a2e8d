import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { KNOWN_PROBLEMS, PROBLEM_FRAGMENTS } from '../../../src/logs/problems/table.js';

/** A line such as `12 ERROR a.B: text` gets a timestamp that many seconds after noon. */
const stamped = (line) =>
  line.replace(/^\d+(?= (?:INFO|WARN|ERROR|FATAL|\[myid))/, (seconds) =>
    new Date(Date.UTC(2025, 5, 10, 12, 0, Number(seconds))).toISOString().slice(0, 19).replace('T', ' ').concat(',000'),
  );
const file = (lines, name = 'a.log') => ({ name, text: [lines].flat().map(stamped).join('\n') });
const classified = async (...files) => (await explain(files)).problems.filter(({ cause }) => cause !== null);

const failedStart = (...exception) => ['1 ERROR namenode.NameNode: Failed to start namenode.', ...exception];
const io = (text) => `java.io.IOException: ${text}`;
const zk = (seconds, level, text) => `${seconds} [myid:1] - ${level}  [main:QuorumPeer@1] - ${text}`;
const zkFailed = (text) => [zk(1, 'ERROR', 'Unexpected exception, exiting abnormally'), io(text)];
const served = (exception) =>
  `1 INFO ipc.Server: IPC Server handler 3 on 8020, call create from 192.0.2.9:4: ${exception}`;
const STANDBY = 'Operation category READ is not supported in state standby';
const REFUSED = 'Call From c/192.0.2.9 to m1:8020 failed on connection exception: java.net.ConnectException: refused';
const retry = (host, attempts, error = STANDBY) =>
  `${attempts} INFO retry.RetryInvocationHandler: ${error}, while invoking Translator.getFileInfo over ` +
  `${host}/192.0.2.1:8020 after ${attempts} failover attempts. Trying to failover after sleeping for 900ms.`;
const LOOKING = 'New election. My id = 1, proposed zxid=0x0';
const ELECTED = 'FOLLOWING - LEADER ELECTION TOOK - 210 MS';
const NO_CHANNEL = 'Cannot open channel to 2 at election address m2/192.0.2.2:3888';
const following = (method) => [
  zk(1, 'WARN', 'Exception when following the leader'),
  'java.net.SocketTimeoutException: Read timed out',
  `\tat a.Learner.${method}(Learner.java:1)`,
];
const NO_NAMENODE = '1 WARN datanode.DataNode: Problem connecting to server: m1/192.0.2.1:8020';
const REGISTERED = '9 INFO datanode.DataNode: Block pool BP-1 service to m1:8020 successfully registered with NN';
const NO_TARGETS =
  'File /a could only be written to 0 of the 1 nodes. There are 3 datanode(s) running and 3 node(s) are excluded';

/** The class, a part of its summary, an excerpt that shows it, and a similar one that does not. */
const CLASSES = [
  [
    'transition-refused',
    'is an observer',
    "transitionToActive: Cannot transition from 'observer' to 'active'",
    "transitionToObserver failed! Cannot transition from 'active' to 'observer'",
  ],
  [
    'invalid-configuration',
    'key store or trust store is incomplete',
    [
      '1 ERROR tools.DFSZKFailoverController: DFSZKFailOverController exiting due to earlier exception',
      io(
        'javax.naming.ConfigurationException: ' +
          'The keystore password parameter is empty for the ZooKeeper client connection.',
      ),
    ],
    '1 INFO security.SecurityUtil: Configuring the ZooKeeper client to use SSL/TLS encryption',
  ],
  [
    'invalid-configuration',
    'fraction is not between 0 and 1',
    [
      '1 WARN ipc.Server: IPC Server handler 1 on default port 8485, call getJournalState from 192.0.2.1:4',
      'java.lang.IllegalArgumentException: Cache config dfs.journalnode.edit-cache-size.fraction is set at 50.000000,',
    ],
    '1 WARN server.Journal: The cache size or cache fraction (dfs.journalnode.edit-cache-size.fraction) is too small',
  ],
  [
    'client-misconfigured',
    'port',
    'ls: RPC response has a length of 1213486160 exceeds maximum data length',
    'ls: Requested data length 140000000 is longer than maximum configured RPC length',
  ],
  [
    'zk-unreachable',
    'has seen newer data',
    zk(1, 'INFO', 'Refusing session(0x0) request for client /192.0.2.1:4 as it has seen zxid 0x9 our last zxid is 0x2'),
    zk(1, 'INFO', 'Refusing session(0x0) request for not-read-only client /192.0.2.1:4'),
  ],
  [
    'port-in-use',
    '(m1:8020) is already in use',
    failedStart('java.net.BindException: Problem binding to [m1:8020] Address already in use'),
    failedStart(
      'java.net.BindException: Port in use: m1:9870',
      'Caused by: java.net.BindException: Cannot assign requested address',
    ),
  ],
  [
    'address-not-local',
    'm1:9870',
    failedStart(
      'java.net.BindException: Port in use: m1:9870',
      'Caused by: java.net.BindException: Cannot assign requested address',
    ),
    '1 WARN hdfs.DFSClient: java.net.NoRouteToHostException: Cannot assign requested address',
  ],
  [
    'storage-unusable',
    'did not start: it could not create or access /data/nn/in_use.lock.',
    failedStart('java.io.FileNotFoundException: /data/nn/in_use.lock (Permission denied)'),
    'mkdir: Cannot create directory /a. Name node is in safe mode.',
  ],
  [
    'storage-unusable',
    'locked its storage directory /data/nn.',
    failedStart(io('Cannot lock storage /data/nn. The directory is already locked')),
    '1 INFO common.Storage: Lock on /data/nn/in_use.lock acquired by nodename 7@m1',
  ],
  [
    'invalid-configuration',
    'is file:/j, but',
    io("Journal dir 'file:/j' should be an absolute path"),
    '1 ERROR a.B: java.lang.NumberFormatException: For input string: "x"',
  ],
  [
    'config-drift',
    'enabled for one daemon',
    io('Request from ZK failover controller at m1 denied since automatic HA is not enabled'),
    [zk(1, 'WARN', 'Invalid server id: 4'), zk(2, 'INFO', ELECTED)],
  ],
  [
    'version-mismatch',
    'another Hadoop release',
    failedStart(io(''), 'File system image contains an old layout version -60.'),
    '1 INFO namenode.FSImage: Layout version: -66',
  ],
  [
    'installation',
    'a.Main was not found',
    'Error: Could not find or load main class a.Main',
    '1 WARN util.NativeCodeLoader: Unable to load native-hadoop library for your platform',
  ],
  [
    'resource-limit',
    'more than 60 connections from /192.0.2.9',
    zk(1, 'WARN', 'Too many connections from /192.0.2.9 - max is 60'),
    zk(1, 'WARN', 'maxCnxns is not configured, using default value 0.'),
  ],
  [
    'ha-misconfigured',
    '`hdfs namenode -bootstrapStandby` failed',
    [
      '0 INFO namenode.NameNode: createNameNode [-bootstrapStandby]',
      ...failedStart(io('HA is not enabled for this namenode.')),
    ],
    '1 INFO namenode.FSNamesystem: HA Enabled: false',
  ],
  [
    'namenode-not-formatted',
    'holds no namespace. It started later.',
    [...failedStart(io('NameNode is not formatted.')), '90 INFO ipc.Server: IPC Server listener on 8020: starting'],
    '1 INFO common.Storage: Storage directory /d is not formatted for namespace 1. Formatting...',
  ],
  [
    'format-refused',
    '`hdfs namenode -initializeSharedEdits` failed',
    [
      '[hdfs@m1 ~]$ hdfs namenode -initializeSharedEdits',
      'Running in non-interactive mode, and data appears to exist in QJM to [m1]. Not formatting.',
    ],
    ['$ hdfs namenode -format -force', 'Data exists in QJM to [m1]. Formatting anyway.'],
  ],
  [
    'bootstrap-failed',
    'at m1:8020 did not provide its namespace (connection refused)',
    `1 FATAL ha.BootstrapStandby: Unable to fetch namespace information from active NN at m1:8020: ${REFUSED}`,
    '1 INFO ha.BootstrapStandby: Found nn: nn1, ipc: m1/192.0.2.1:8020',
  ],
  [
    'image-corrupt',
    '(/d/fsimage_07)',
    failedStart(io('Image file /d/fsimage_07 is corrupt with MD5 checksum of 1 but expecting 2')),
    '1 INFO namenode.FSImage: Planning to load image: FSImageFile(file=/d/fsimage_07)',
  ],
  [
    'edits-corrupt',
    'segment is corrupt',
    ['1 WARN namenode.FSImage: Caught exception after scanning through 0 ops from /j/edits_inprogress_7'],
    '1 INFO server.Journal: Scanning storage FileJournalManager(root=/j)',
  ],
  [
    'edit-not-applied',
    '(AddOp, transaction 77, /a): FileNotFoundException: /a',
    [
      '1 ERROR namenode.FSEditLogLoader: Encountered exception on operation AddOp [path=/a, txid=77]',
      'java.io.FileNotFoundException: /a',
    ],
    '1 INFO namenode.FSEditLogLoader: replaying edit log: 1/2 transactions completed',
  ],
  [
    'checkpoint-failed',
    'could not upload',
    ['1 ERROR ha.StandbyCheckpointer: Exception in doCheckpoint', io('Exception during image upload')],
    '1 INFO ha.StandbyCheckpointer: Checkpoint was cancelled: transition to active',
  ],
  [
    'transition-refused',
    '`hdfs haadmin` failed',
    ['$ hdfs haadmin -transitionToActive nn1', 'Refusing to manually manage HA state, since it may cause'],
    ['$ hdfs haadmin -failover nn1 nn2', 'Failover to NameNode at m2:8020 successful'],
  ],
  [
    'no-active',
    'm1:8020 standby, m2:8020 standby',
    ['m1:8020     standby', 'm2:8020     standby'],
    ['m1:8020     standby', 'm2:8020     active'],
  ],
  [
    'no-active',
    'a standby, b standby',
    ['a', 'b'].flatMap((id) => [`$ hdfs haadmin -getServiceState ${id}`, 'standby']),
    ['$ hdfs haadmin -getServiceState a', 'standby'],
  ],
  ['no-active', 'in 3 failover attempts', [retry('m1', 2), retry('m2', 3, REFUSED)], retry('m1', 1)],
  [
    'two-actives',
    '2 active NameNodes',
    ['m1:8020     active', 'm2:8020     active'],
    ['m1:8020     active', 'm2:8020     observer'],
  ],
  [
    'datanode-rejected',
    '(CID-b) than the NameNode (CID-a)',
    [
      '1 WARN common.Storage: Failed to add storage directory',
      io('Incompatible clusterIDs in /d: namenode clusterID = CID-a; datanode clusterID = CID-b'),
      '1 ERROR datanode.DataNode: Initialization failed for Block pool <registering>. Exiting.',
      io('All specified directories have failed to load.'),
    ],
    REGISTERED,
  ],
  [
    'zk-misconfigured',
    'no line server.9',
    zkFailed('My id 9 not in the peer list'),
    zk(1, 'WARN', 'zoo.cfg is relative.'),
  ],
  [
    'zk-storage',
    'is older than the last zxid',
    zkFailed('The current epoch, 3, is older than the last zxid, 17179869184'),
    [zk(1, 'WARN', 'Last transaction was partial.'), zk(2, 'INFO', ELECTED)],
  ],
  [
    'zk-no-quorum',
    'server 2 (m2/192.0.2.2:3888)',
    [zk(1, 'INFO', LOOKING), zk(2, 'WARN', NO_CHANNEL)],
    [zk(1, 'INFO', LOOKING), zk(2, 'WARN', NO_CHANNEL), zk(300, 'INFO', ELECTED), zk(301, 'WARN', NO_CHANNEL)],
  ],
  [
    'zk-no-quorum',
    'A leader was elected later',
    [zk(0, 'INFO', ELECTED), zk(10, 'INFO', LOOKING), zk(100, 'INFO', ELECTED)],
    [zk(0, 'INFO', ELECTED), zk(10, 'INFO', LOOKING), zk(12, 'WARN', NO_CHANNEL)],
  ],
  [
    'zk-unreachable',
    'no session from ZooKeeper at m1:2181,m2:2181.',
    '1 ERROR ha.ZKFailoverController: Unable to start failover controller. ' +
      'Unable to connect to ZooKeeper quorum at m1:2181,m2:2181. Please check',
    [
      '1 WARN a.Client: KeeperErrorCode = ConnectionLoss',
      '2 INFO zookeeper.ClientCnxn: Session establishment complete on server m1',
    ],
  ],
  ['client-misconfigured', 'reached a standby', `ls: ${STANDBY}`, served(STANDBY)],
  ['namenode-unreachable', 'm1:8020 failed (connection refused)', `ls: ${REFUSED}`, retry('m1', 1, REFUSED)],
  [
    'namenode-unreachable',
    'could not connect to the NameNode at m1/192.0.2.1:8020',
    NO_NAMENODE,
    [NO_NAMENODE, REGISTERED],
  ],
  [
    'access-denied',
    'to the user bob',
    'put: Permission denied: user=bob, access=WRITE, inode="/"',
    served('Permission denied: user=bob'),
  ],
  [
    'no-datanodes',
    '(3 running, 3 excluded)',
    `put: ${NO_TARGETS}`,
    [served(NO_TARGETS), '2 INFO hdfs.StateChange: BLOCK* registerDatanode: from d1'],
  ],
  [
    'missing-blocks',
    'no DataNode delivered',
    'cat: Could not obtain block: BP-1:blk_1_1 file=/a',
    '1 INFO hdfs.DFSClient: Could not obtain BP-1:blk_1_1 from any node',
  ],
  [
    'lease-conflict',
    'open by another writer',
    'org.apache.hadoop.hdfs.protocol.AlreadyBeingCreatedException: /a',
    served('AlreadyBeingCreatedException: /a'),
  ],
  [
    'name-resolution',
    '(grove)',
    '-ls: java.net.UnknownHostException: grove',
    [NO_NAMENODE.replace(/Problem.*/, 'UnknownHostException: m1'), REGISTERED],
  ],
  [
    'kerberos',
    'Kerberos authentication failed',
    'ls: Client cannot authenticate via:[TOKEN, KERBEROS]',
    '1 INFO security.UserGroupInformation: Login successful for user nn',
  ],
  [
    'safe-mode',
    'with 12 blocks',
    'mkdir: Name node is in safe mode. The reported blocks 0 needs additional 12 blocks',
    '1 INFO hdfs.StateChange: STATE* Safe mode is OFF',
  ],
  [
    'already-running',
    'process 41',
    'nn | namenode is running as process 41.  Stop it first.',
    'Starting namenodes on [m1]',
  ],
  [
    'installation',
    'did not find /opt/zk/run.sh',
    'start.sh: line 3: /opt/zk/run.sh: No such file or directory',
    'ls: /a: No such file or directory',
  ],
  ['client-misconfigured', 'reached a standby', `HdfsError: {"message":"${STANDBY}"}`, retry('m1', 1)],
  [
    'storage-unusable',
    '(/d) failed',
    '1 ERROR common.Storage: Error reported on storage directory Storage Directory root= /d; location= null',
    '1 INFO common.Storage: Storage directory /d has been successfully formatted.',
  ],
  [
    'port-in-use',
    'z1:2888 to lead',
    zk(1, 'ERROR', "Couldn't bind to z1:2888"),
    zk(1, 'INFO', 'binding to port z1:2181'),
  ],
  ['zk-no-quorum', 'within initLimit', following('syncWithLeader'), following('followLeader')],
];

describe.each(CLASSES)('%s: %s', (cause, summary, shows, similar) => {
  test('is found, and nothing else', async () => {
    const { problems } = await explain(file(shows));
    expect(problems).toMatchObject([{ cause, summary: expect.stringContaining(summary) }]);
    expect(problems[0].remedies).not.toEqual([]);
  });

  test('is not found in a similar excerpt', async () => {
    expect((await classified(file(similar))).map((problem) => problem.cause)).not.toContain(cause);
  });
});

test.each([
  [['m1', 'm2'], 'The NameNode differs from the majority', false],
  [['m1'], 'do not show which side differs', true],
])('a namespace that %j reject', async (hosts, summary, mayBeJournalNode) => {
  const rejections = hosts.map(
    (host) => `${host}:8485: Incompatible namespaceID for journal /j: NameNode has nsId 2 but storage has nsId 1`,
  );
  const [problem] = await classified(
    file(['1 ERROR namenode.FSEditLog: Got too many exceptions to achieve quorum size 2/3.', ...rejections]),
  );
  expect(problem.summary).toContain(summary);
  expect(problem.remedies.join().includes('replace-journal-disk')).toBe(mayBeJournalNode);
  expect(problem.remedies.join(' ')).toContain('blockpoolID names a pool that holds blocks');
  expect(problem.remedies.join(' ')).not.toContain('same clusterID');
});

test.each([
  ['z3:2181', 1],
  ['z2.example.com:2181,z1:2181', 0],
  ['192.0.2.1:2181,192.0.2.2:2181', 0],
])('ZKFCs that use z1:2181,z2:2181 and %s', async (other, count) => {
  const zkfc = (host, servers) =>
    file(
      [
        `0 INFO tools.DFSZKFailoverController: Failover controller configured for NameNode NameNode at ${host}:8020`,
        `1 INFO zookeeper.ZooKeeper: Initiating client connection, connectString=${servers} sessionTimeout=10000`,
      ],
      `hadoop-hdfs-zkfc-${host}.log`,
    );
  const problems = await classified(zkfc('m1', 'z1:2181,z2:2181'), zkfc('m2', other));
  expect(problems.map(({ cause }) => cause)).toEqual(Array(count).fill('config-drift'));
});

test('a ZKFC that cannot start for a known reason is a problem, not an undecided incident', async () => {
  const exit = '1 ERROR tools.DFSZKFailoverController: DFSZKFailOverController exiting due to earlier exception';
  expect(await explain(file(`${exit} HA is not enabled for this namenode.`))).toMatchObject({
    verdict: 'problem',
    incidents: [],
  });
});

test('a command that a message only recommends is not the one that failed', async () => {
  const [{ summary }] = await classified(file(failedStart(io('NameNode is not formatted. Run -bootstrapStandby.'))));
  expect(summary).toMatch(/^The NameNode in a.log did not start/);
});

test('a large log loses no problem, and its harmless warnings stay harmless', async () => {
  const noise = Array(4000).fill('0 INFO namenode.FSNamesystem: Number of transactions: 2 Total time for transactions');
  const warning = '0 WARN namenode.FSNamesystem: java.lang.ClassNotFoundException: a.Plugin';
  const lines = [
    warning,
    ...noise,
    '0 INFO namenode.NameNode: createNameNode [-format]',
    ...noise,
    ...failedStart(io('Cannot create directory /d')),
  ];
  expect(await classified(file(lines))).toMatchObject([
    { cause: 'storage-unusable', summary: expect.stringContaining('-format') },
  ]);
});

test('the fragments keep the prefilter fast, and each summary has the values that it needs', () => {
  expect(PROBLEM_FRAGMENTS.filter((fragment) => Buffer.byteLength(fragment) < 11)).toEqual([]);
  // The matcher hashes the last seven characters.
  expect(PROBLEM_FRAGMENTS.filter((fragment) => fragment.replace(/\s/g, '').length < 7)).toEqual([]);
  const lacking = KNOWN_PROBLEMS.flatMap(({ summary, text }) => {
    const required = summary.replace(/\[.*?\]/g, '').match(/\{\w+\}/g) ?? [];
    return text.filter((wording) => !required.every((value) => wording.includes(value)));
  });
  expect(lacking).toEqual([]);
});

test('the manual lists every class', () => {
  const manual = ['problems', 'explain'].map((page) =>
    readFileSync(new URL(`../../../lab/guide/${page}.md`, import.meta.url)),
  );
  const causes = [...KNOWN_PROBLEMS.map(({ cause }) => cause), ...CLASSES.map(([cause]) => cause)];
  expect(causes.filter((cause) => !manual.join().includes(`\`${cause}\``))).toEqual([]);
});

test.each([
  ['Cannot start secure DataNode due to incorrect config.', 'HTTPS_ONLY'],
  ["Security is enabled but block access tokens (via dfs.block.access.token.enable) aren't enabled.", 'to true'],
])('a DataNode that refuses with "%s" gets the remedy of predict', async (text, remedy) => {
  const lines = ['1 ERROR datanode.DataNode: Exception in secureMain', `java.lang.RuntimeException: ${text}`];
  expect(await classified(file(lines))).toMatchObject([
    { cause: 'kerberos', condition: { id: 'security-refused' }, remedies: [expect.stringContaining(remedy)] },
  ]);
});
