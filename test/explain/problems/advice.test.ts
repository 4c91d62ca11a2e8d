/** A remedy follows what its record states. */
import { expect, test } from 'vitest';
import { explain } from '../../../src/api/explain.js';
import { conditionOf } from '../../../src/conditions/catalogue.js';
import { explanationText } from '../../../src/explain/output/text.js';
import { CONDITIONS } from '../../../src/readiness/conditions.js';

const paste = (...lines) => explain({ name: 'stdin', text: lines.join('\n') });
const FAILED = 'java.io.IOException: ';
const SAFE_MODE = 'mkdir: Cannot create directory /a. Name node is in safe mode.';
const NO_TARGETS = 'put: File /a could only be written to 0 of the 1 minReplication nodes.';
const QUORUM =
  'org.apache.hadoop.hdfs.qjournal.client.QuorumException: Unable to check if JNs are ready for formatting. ' +
  '1 exceptions thrown:\nash:8480:';

test.each([
  [`${SAFE_MODE}\nIt was turned on manually.`, /maintenance/, /block reports/],
  [`${SAFE_MODE}\nResources are low on NN.`, /Free space/, /block reports/],
  [`${SAFE_MODE}\nIn safe mode extension.`, /Wait/, /block reports|runbook/],
  [`${SAFE_MODE}\nName node detected blocks with generation stamps in future.`, /latest image/, /runbook/],
  [`${NO_TARGETS} There are 0 datanode(s) running and 0 node(s) are excluded`, /registered/, /free space/],
  [`${NO_TARGETS} There are 3 datanode(s) running and 3 node(s) are excluded`, /reach/, /free space/],
  ['ls: User: hive is not allowed to impersonate bob', /proxy user/, /getfacl/],
  ['ls: User bob is not authorized for protocol interface a.ClientProtocol', /hadoop-policy/, /getfacl/],
  ['java.io.IOException: Invalid value configured for dfs.a - 9', /Correct/, /time units/],
  ['java.lang.UnsatisfiedLinkError: a.B.init()', /checknative/, /source/],
  [`${QUORUM} RPC response exceeds maximum data length`, /8485/, /8020|defaultFS/],
  [`${QUORUM} java.net.UnknownHostException: ash`, /stable names/, /proxy\.provider/],
  [`${QUORUM} Permission denied: user=bob`, /^$/, /getfacl/],
  [
    `${FAILED}Directory /n is in an inconsistent state: previous fs state should not exist during upgrade. Finalize`,
    /finalize that upgrade.*Rolling it back/,
    /layoutVersion/,
  ],
  [`${FAILED}\nFile system image contains an old layout version -63.`, /two options.*rolling upgrade/, /finalize/],
  [`${FAILED}It looks like the shared log is already being upgraded but`, /bootstrap the others/, /finalize/],
  [`${FAILED}Missing data directory /z/version-2, automatic data directory creation is disabled`, /Create/, /namei/],
  [`${FAILED}parameter: server.1 must be in a separate dynamic config file`, /dynamicConfigFile/, /distinct ports/],
])('%j', async (text, wanted, unwanted) => {
  const { problems } = await paste(text);
  expect(problems).toHaveLength(1);
  const advice = [...problems[0].remedies, ...problems[0].keys].join(' ');
  expect(advice).toMatch(wanted);
  expect(advice).not.toMatch(unwanted);
});

test("a JournalNode's error is not called the NameNode's own", async () => {
  const { problems } = await paste(`${QUORUM} Directory /j is in an inconsistent state: no VERSION file`);
  expect(problems[0].summary).toContain('JournalNode ash:8480 answered that its storage directory /j');
});

test('the last error of an unreadable image yields to the reason before it', async () => {
  const last = [
    '2026-04-14 09:00:01,000 ERROR namenode.NameNode: Failed to start namenode.',
    'java.io.IOException: Failed to load FSImage file, see error(s) above for more info.',
  ];
  const reason = [
    '2026-04-14 09:00:00,000 ERROR namenode.FSImage: Failed to load image from FSImageFile(file=/n/fsimage_7, x)',
    'java.lang.OutOfMemoryError: Java heap space',
  ];
  expect((await paste(...last)).problems).toMatchObject([{ cause: 'image-corrupt' }]);
  expect((await paste(...reason, ...last)).problems).toMatchObject([{ cause: 'out-of-memory' }]);
});

test.each([
  'Operation failed: Call From oak/192.0.2.1 to ash:8019 failed on connection exception: java.net.ConnectException: no',
  `ERROR a.B: x\na.b.CallException: ${'a call '.repeat(30)}to ash:8019\n\tat a.B.c(B.java:1)\nCaused by: a.b.NoError`,
  'ERROR a.B: x\na.b.ListException: 1 failure:\nash:8019: no\n\tat a.B.c(B.java:1)',
])('the text report keeps the address in %j', async (text) => {
  expect(explanationText(await paste(text))).toContain('ash:8019');
});

// The first two are from Hadoop 3.3.6 in a lab, after `halab stale-keytab` and `halab kill kdc`.
const LOGIN = (reason, root) =>
  'org.apache.hadoop.security.KerberosAuthException: failure to login: for principal: hdfs/lab@HALAB.TEST from ' +
  `keytab /nn1.keytab javax.security.auth.login.LoginException: ${reason}\n\tat a.B.c(B.java:1)\n` +
  `Caused by: ${root}: ${reason}`;
const GSS = (reason) => `javax.security.sasl.SaslException: GSS initiate failed [Caused by GSSException: ${reason}]`;

test.each([
  ['stale-keytab', LOGIN('Checksum failed', 'java.security.GeneralSecurityException')],
  ['kdc-unavailable', LOGIN('Connection refused', 'java.net.ConnectException')],
  ['stale-keytab', GSS('Failure unspecified at GSS-API level (Mechanism level: Checksum failed)')],
  ['kdc-unavailable', GSS('No valid credentials provided (Mechanism level: Receive timed out)')],
])('a record that shows %s gets the advice of check: %#', async (id, exception) => {
  const condition = conditionOf(CONDITIONS[id]);
  const { problems } = await paste(
    '2026-04-14 09:00:01,000 ERROR namenode.NameNode: Failed to start namenode.',
    exception,
  );
  expect(problems).toMatchObject([{ cause: 'kerberos', condition }]);
  const { incidents } = await paste(
    '2026-04-14 09:10:00,000 FATAL namenode.FSEditLog: Error: flush failed for required journal (QJM to [j:8485])',
    exception,
  );
  expect(incidents.flatMap(({ claims }) => claims.filter(({ name }) => name === 'kerberos'))).toMatchObject([
    { condition },
  ]);
});

test('a Kerberos failure without a reason offers the remedy for a stale keytab, without claiming one', async () => {
  const [{ condition }] = (await paste('mkdir: GSS initiate failed')).problems;
  expect(condition.id).toBe('kerberos');
  expect(condition.remedies.join().toLowerCase()).toContain(conditionOf('stale-keytab').remedies[0].toLowerCase());
});
