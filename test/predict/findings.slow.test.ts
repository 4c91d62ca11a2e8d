/** Each rule finds what it is for, in a configuration that is sound otherwise, and nothing in one that is sound. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { findingsOf, RULES } from '../../src/predict/findings.js';
import { readSubject } from '../../src/predict/subject.js';
import { directoryWith, type Change } from './files.js';
import { LATER_CASES } from './later-cases.js';
import { REFUSED, secure } from './security-cases.js';

const idsOf = async (dir: string, release?: string): Promise<string[]> =>
  findingsOf(await readSubject(dir, release)).map(({ id }) => id);

const PROVIDER = 'dfs.client.failover.proxy.provider.ns1';

const fencing = (methods: string): Change => ({ hadoop: { 'dfs.ha.fencing.methods': methods } });

/** The valid files, with one more property as XML. */
function withProperty(xml: string): Change {
  const text = readFileSync(join(directoryWith(), 'hdfs-site.xml'), 'utf8');
  return { files: { 'hdfs-site.xml': text.replace('</configuration>', `<property>${xml}</property>$&`) } };
}

const onNfs = (methods: string, more = {}): Change => ({
  hadoop: { 'dfs.namenode.shared.edits.dir': 'file:///mnt/filer/edits', 'dfs.ha.fencing.methods': methods, ...more },
});

function journalsAt(pattern: string): Change {
  const nodes = ['0', '1', '2'].map((ordinal) => `${pattern.replace('N', ordinal)}:8485`);
  return { hadoop: { 'dfs.namenode.shared.edits.dir': `qjournal://${nodes.join(';')}/ns1` } };
}

const CASES: Readonly<Record<string, readonly Change[]>> = {
  ...LATER_CASES,
  ...Object.fromEntries(REFUSED.map((each) => [each.id, [secure(each)]])),
  'no-fencing': [{ hadoop: { 'dfs.ha.fencing.methods': null } }, { hadoop: { 'dfs.ha.fencing.methods': '# later' } }],
  'fencing-unreadable': [{ hadoop: { 'dfs.ha.fencing.methods': 'sshfence shell(/bin/true)' } }],
  'fencing-always-fails': [
    'shell(/bin/false)',
    'shell(exit 3)\nshell(echo no; false)',
    'shell(sleep infinity)\nsshfence',
  ].map(fencing),
  'fencing-command-with-comma': [
    fencing('shell(timeout 20 /opt/fence.sh --pdu pdu1,pdu2)'),
    fencing('shell(echo a,b)\nshell(timeout 20 /opt/fence.sh)'),
    { hadoop: { 'dfs.ha.fencing.methods': 'shell(a,b,c)', 'dfs.ha.automatic-failover.enabled': 'false' } },
  ],
  'shared-directory-unfenced': [onNfs('shell(/bin/true)'), onNfs('sshfence\nshell(exit 0)')],
  'fencing-relative-path': ['shell(bin/true)', 'sshfence\nshell(./fence.sh)'].map(fencing),
  'invisible-character': [
    { hadoop: { 'dfs.ha.fencing.methods': null, 'dfs.ha.fencing.methods\u00a0': 'sshfence' } },
    { hadoop: { 'dfs.ha.automatic-failover.enabled': 'true\u200b' } },
    { hadoop: { 'ha.zookeeper.quorum': 'z1:2181\uff0cz2:2181' } },
  ],
  'white-space-in-value': [
    { hadoop: { 'dfs.permissions.superusergroup': 'hadoop ' } },
    { hadoop: { 'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485;j2:8485;j3:8485/ns1\n' } },
    { hadoop: { 'dfs.namenode.shared.edits.dir.ns1': 'qjournal://j1:8485; j2:8485; j3:8485/ns1' } },
    { hadoop: { 'ha.zookeeper.parent-znode': '/hadoop-ha ' } },
    { hadoop: { 'fs.defaultFS': '\n  hdfs://ns1\n' } },
    { hadoop: { 'dfs.hosts.exclude': '\n  /etc/hadoop/conf/dfs.exclude\n' } },
  ],
  'plain-key-overridden': [
    { hadoop: { 'dfs.namenode.shared.edits.dir.ns1': 'qjournal://j1:8485;j2:8485;j4:8485/ns1' } },
    { hadoop: { 'ha.zookeeper.quorum.ns1': 'z1:2181,z2:2181' } },
    { hadoop: { 'dfs.ha.automatic-failover.enabled.ns1': 'false' } },
    { hadoop: { 'dfs.namenode.name.dir.ns1.nn1': '/a', 'dfs.namenode.name.dir.ns1.nn2': '/b' } },
    { hadoop: { 'dfs.ha.zkfc.port.ns1': '8018', 'dfs.ha.zkfc.port.ns1.nn1': '1', 'dfs.ha.zkfc.port.ns1.nn2': '2' } },
  ],
  'suffix-ignored': [
    { hadoop: { 'ha.health-monitor.rpc-timeout.ms.ns1': '90000' } },
    { hadoop: { 'dfs.ha.tail-edits.period.ns1.nn2': '10s' } },
  ],
  'key-of-later-release': [{ hadoop: { 'dfs.journalnode.handler.count': '10' } }],
  'unit-of-later-release': [{ hadoop: { 'dfs.heartbeat.interval': '3s' } }],
  'fencing-needs-the-host': [
    fencing('sshfence\nshell(/bin/false)'),
    { hadoop: { 'dfs.ha.fencing.methods': 'sshfence' } },
    { hadoop: { 'dfs.ha.fencing.methods': 'sshfence(hdfs:2222)\n# shell(/bin/true)' } },
    { hadoop: { 'dfs.ha.fencing.methods.ns1.nn2': 'org.apache.hadoop.ha.SshFenceByTcpPort' } },
  ],
  'fencing-waits-for-the-host': [{ hadoop: { 'dfs.ha.fencing.ssh.connect-timeout': '30000' } }],
  'fencing-does-nothing': [
    fencing('shell(echo fenced)'),
    fencing('shell(/bin/true)\nsshfence'),
    { hadoop: { 'dfs.ha.fencing.methods': 'shell(/bin/true)' } },
    { hadoop: { 'dfs.ha.fencing.methods': 'shell(exit 0)' } },
  ],
  'fencing-without-time-out': [{ hadoop: { 'dfs.ha.fencing.methods': 'shell(/opt/power-off $target_host)' } }],
  'sshfence-without-key': [{ hadoop: { 'dfs.ha.fencing.ssh.private-key-files': null } }],
  'sshfence-key-not-private': ['/k/id_rsa.pub', '/k/id_rsa, /k/id_rsa.pub', '/k/authorized_keys', '/root/.ssh'].map(
    (files) => ({ hadoop: { 'dfs.ha.fencing.ssh.private-key-files': files } }),
  ),
  'graceful-fence-of-dark-host': [{ hadoop: { 'ipc.client.connect.timeout': null } }],
  'ensemble-tolerates-nothing': [
    { hadoop: { 'ha.zookeeper.quorum': 'z1:2181,z2:2181' }, zoo: { 'server.3': null } },
    { zoo: { 'server.3': 'z3:2888:3888:observer' } },
  ],
  'ensemble-even': [
    { hadoop: { 'ha.zookeeper.quorum': 'z1:2181,z2:2181,z3:2181,z4:2181' }, zoo: { 'server.4': 'z4:2888:3888' } },
  ],
  'host-carries-ensemble': [
    {
      hadoop: { 'ha.zookeeper.quorum': 'm1:2181,z3:2181' },
      zoo: { 'server.1': 'm1:2888:3888', 'server.2': 'm1:2889:3889' },
    },
    { zoo: { 'group.1': '1:2:3', 'weight.1': '3' } },
  ],
  'journal-tolerates-nothing': [
    { hadoop: { 'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485;j2:8485/ns1' } },
    { hadoop: { 'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485/ns1' } },
  ],
  'journal-even': [{ hadoop: { 'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485;j2:8485;j3:8485;j4:8485/ns1' } }],
  'host-carries-journal': [{ hadoop: { 'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485;J1:8486;j3:8485/ns1' } }],
  'namenodes-share-host': [{ hadoop: { 'dfs.namenode.rpc-address.ns1.nn2': 'M1:8021' } }],
  'quorum-names-nobody': [
    { hadoop: { 'ha.zookeeper.quorum': 'z1:2181,z2:2181,z3:2181,z9:2181' } },
    { zoo: { clientPort: '2182' } },
  ],
  'servers-stand-alone': [{ zoo: { 'server.1': null, 'server.2': null, 'server.3': null } }],
  'quorum-leaves-out': [{ hadoop: { 'ha.zookeeper.quorum': 'z1:2181,z2:2181' } }],
  'one-namenode': [{ hadoop: { 'dfs.ha.namenodes.ns1': 'nn1' } }],
  'automatic-failover-off': [{ hadoop: { 'dfs.ha.automatic-failover.enabled': 'false' } }],
  'zkfc-not-started': [
    { hadoop: { 'dfs.ha.automatic-failover.enabled': null, 'dfs.ha.automatic-failover.enabled.ns1': 'true' } },
    { hadoop: { 'dfs.ha.automatic-failover.enabled': 'false', 'dfs.ha.automatic-failover.enabled.ns1': 'true' } },
  ],
  'no-client-failover': [
    { hadoop: { 'dfs.client.failover.proxy.provider.ns1': null } },
    { hadoop: { 'dfs.client.failover.proxy.provider.ns1': null, 'dfs.client.failover.proxy.provider': 'x.Y' } },
  ],
  'observer-reads': [
    {
      hadoop: {
        'dfs.client.failover.proxy.provider.ns1': 'org.apache.hadoop.hdfs.server.namenode.ha.ObserverReadProxyProvider',
        'dfs.namenode.state.context.enabled': 'true',
      },
    },
  ],
  'client-of-one-namenode': [
    { hadoop: { 'fs.defaultFS': 'hdfs://m1:8020' } },
    { hadoop: { 'fs.defaultFS': 'hdfs://ns1:9000' } },
  ],
  'default-fs-unset': [{ hadoop: { 'fs.defaultFS': null } }],
  'journal-of-another': [
    {
      hadoop: {
        'dfs.nameservices': 'ns1,ns2',
        'dfs.internal.nameservices': 'ns1',
        'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485;j2:8485;j3:8485/ns2',
      },
    },
  ],
  'journal-port': [{ hadoop: { 'dfs.journalnode.rpc-address': '0.0.0.0:8486' } }],
  'id-in-shared-files': [{ hadoop: { 'dfs.ha.namenode.id': 'nn1' } }],
  'misspelt-key': [
    { hadoop: { 'dfs.ha.automatic-failover.enable': 'true' } },
    { hadoop: { 'dfs.namenode.rpc-adress.ns1.nn1': 'm1:8020' } },
    { hadoop: { 'ha.zookeeper.session.timeout.ms': '5000' } },
    { hadoop: { 'fs.defaultfs': 'hdfs://ns1' } },
  ],
  'unknown-suffix': [{ hadoop: { 'dfs.namenode.servicerpc-address.ns2.nn1': 'm1:8021' } }],
  'unknown-zoo-key': [{ zoo: { ticktime: '2000' } }, { zoo: { 'jute.maxbuffer': '4194304' } }],
  'deprecated-key': [{ hadoop: { 'dfs.namenode.name.dir': null, 'dfs.name.dir': '/data/nn' } }],
  'without-effect': [
    { core: { 'dfs.ha.tail-edits.period': '10s' } },
    withProperty('<name>dfs.replication</name><value>2</value><value>3</value>'),
  ],
  'unknown-ha-key': [{ hadoop: { 'ha.election.lottery': 'true' } }],
  'session-clamped': [
    { hadoop: { 'ha.zookeeper.session-timeout.ms': '60000' } },
    { zoo: { minSessionTimeout: '12000' } },
  ],
  'session-short': [
    { hadoop: { 'ha.zookeeper.session-timeout.ms': '4000' } },
    { zoo: { tickTime: '4000', syncLimit: '2' } },
  ],
  'session-long': [{ hadoop: { 'ha.zookeeper.session-timeout.ms': '40000' } }],
  'namenode-with-zookeeper': [
    { hadoop: { 'ha.zookeeper.quorum': 'M1:2181,z2:2181,z3:2181' }, zoo: { 'server.1': 'm1:2888:3888' } },
  ],
  'session-shorter-than-sync': [{ zoo: { tickTime: '3000' } }],
  'client-gives-up-first': [
    { hadoop: { 'dfs.client.failover.max.attempts': '4' } },
    { hadoop: { 'ha.health-monitor.rpc-timeout.ms': '90000' } },
  ],
  'health-impatient': [{ hadoop: { 'ha.health-monitor.rpc-timeout.ms': '5000' } }],
  'health-patient': [{ hadoop: { 'ha.health-monitor.rpc-timeout.ms': '300000' } }],
  'health-rarely-checked': [{ hadoop: { 'ha.health-monitor.check-interval.ms': '30000' } }],
  'journal-impatient': [{ hadoop: { 'dfs.qjournal.write-txns.timeout.ms': '5000' } }],
  'journal-patient': [{ hadoop: { 'dfs.qjournal.write-txns.timeout.ms': '120000' } }],
  'new-active-impatient': [{ hadoop: { 'ha.failover-controller.new-active.rpc-timeout.ms': '5000' } }],
  'client-waits-for-ever': [{ hadoop: { 'ipc.client.rpc-timeout.ms': null } }],
  'client-tries-dark-host': [{ hadoop: { 'dfs.client.failover.connection.retries.on.timeouts': '3' } }],
  'client-seeks-dead-namenode': [{ hadoop: { 'dfs.client.retry.policy.enabled': 'true' } }],
  'health-shares-port': [{ hadoop: { 'dfs.namenode.lifeline.rpc-address.ns1.nn2': null } }],
  'autopurge-off': [{ zoo: { 'autopurge.purgeInterval': null } }, { zoo: { 'autopurge.purgeInterval': '0' } }],
  'four-letter-words-shut': [{ zoo: { '4lw.commands.whitelist': null } }],
  'few-client-connections': [{ zoo: { maxClientCnxns: '3' } }],
  'sync-is-off': [
    { zoo: { forceSync: 'no' } },
    { files: { 'java.env': 'SERVER_JVMFLAGS=-Dzookeeper.forceSync=no\n' } },
  ],
  'acls-are-off': [{ zoo: { skipACL: 'yes' } }],
  'snapshots-too-often': [{ zoo: { snapCount: '100' } }],
  'snapshots-too-rare': [{ zoo: { snapCount: '50000000' } }],
  'jute-differs': [{ files: { 'java.env': 'SERVER_JVMFLAGS=-Djute.maxbuffer=4096\n' } }],
  'standby-far-behind': [
    { hadoop: { 'dfs.ha.log-roll.period': '3600' } },
    { hadoop: { 'dfs.ha.log-roll.period': '-1' } },
  ],
  'standby-saves-no-image': [{ hadoop: { 'dfs.ha.standby.checkpoints': 'false' } }],
  'images-rare': [{ hadoop: { 'dfs.namenode.checkpoint.period': '7d', 'dfs.namenode.checkpoint.txns': '50000000' } }],
  'image-transfer-impatient': [
    { hadoop: { 'dfs.image.transfer.timeout': '1000' } },
    { hadoop: { 'dfs.image.transfer.bandwidthPerSec': '10240' } },
  ],
  'checkpoints-stop-silently': [{ hadoop: { 'dfs.namenode.name.dir.restore': null } }],
  'journal-name-vanishes': [
    'jn-N.jn.demo.svc.cluster.local',
    'jn-N.hdfs.demo.svc',
    'jn-N.jn',
    'jn-N.hdfs-headless',
  ].map(journalsAt),
  'misspelt-class': [
    { hadoop: { [PROVIDER]: 'org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvder' } },
    { hadoop: { [PROVIDER]: 'ConfiguredFailoverProxyProvider' } },
    { hadoop: { [PROVIDER]: 'org.apache.hadop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider' } },
    { hadoop: { 'net.topology.node.switch.mapping.impl': 'org.apache.hadoop.hdfs.net.TableMapping' } },
    { hadoop: { 'ipc.8020.callqueue.impl': 'org.apache.hadoop.ipc.FairCallQeue' } },
  ],
  'unknown-class': [
    { hadoop: { [PROVIDER]: 'com.example.ConfiguredFailoverProxyProvider' } },
    { hadoop: { 'dfs.namenode.audit.loggers': 'default, com.example.Audit' } },
    { hadoop: { 'io.compression.codecs': 'org.apache.hadoop.io.compress.LzoCodec' } },
  ],
  'zoo-invisible-character': [{ zoo: { '\u00a0maxClientCnxns': '100' } }, { zoo: { dataDir: '/data/zk\u00a0' } }],
  'zoo-comment-in-value': [{ zoo: { dataDir: '/x # comment' } }],
  'election-open-to-all': [{ hadoop: { 'ha.zookeeper.acl': null } }],
  'data-in-tmp': [
    { hadoop: { 'dfs.namenode.name.dir': null, 'dfs.journalnode.edits.dir': null } },
    { hadoop: { 'dfs.journalnode.edits.dir.ns1': '/tmp/jn' } },
    { hadoop: { 'dfs.namenode.edits.dir.ns1.nn2': '/tmp/edits' } },
    { zoo: { dataDir: '/tmp/zookeeper' } },
    { hadoop: { 'dfs.namenode.name.dir': null } },
    { hadoop: { 'dfs.datanode.data.dir': '/data/1,[SSD]file:///tmp/dn' } },
    { hadoop: { 'dfs.journalnode.edits.dir': '/var/tmp/jn' } },
  ],
  'few-datanodes': [{ files: { workers: 'd1\nd2\n' } }, { files: { workers: 'd1\nd2\nd3\n' } }],
};

test('a sound configuration gives no finding', async () => {
  expect(findingsOf(await readSubject(directoryWith()))).toEqual([]);
});

test.each<[string, Change]>([
  ['a long checkpoint period alone', { hadoop: { 'dfs.namenode.checkpoint.period': '7d' } }],
  ['a high checkpoint transaction limit alone', { hadoop: { 'dfs.namenode.checkpoint.txns': '50000000' } }],
  ['a plain key that one NameNode still uses', { hadoop: { 'dfs.namenode.name.dir.ns1.nn2': '/data/other' } }],
  [
    'a plain key that a NameNode without HA uses',
    {
      hadoop: {
        'dfs.nameservices': 'logs,ns1',
        'dfs.namenode.rpc-address.logs': 'm9:8020',
        'dfs.namenode.name.dir.ns1': '/data/ns1',
      },
    },
  ],
  ['the same value with a suffix', { hadoop: { 'dfs.ha.automatic-failover.enabled.ns1': ' TRUE' } }],
  ["Hadoop's stock workers file", { files: { workers: 'localhost\n' } }],
  [
    'a client that times out instead of pinging',
    { hadoop: { 'ipc.client.rpc-timeout.ms': null, 'ipc.client.ping': 'false' } },
  ],
  ['an image transfer without a timeout', { hadoop: { 'dfs.image.transfer.timeout': '0' } }],
  [
    'a name directory for the nameservice',
    { hadoop: { 'dfs.namenode.name.dir': null, 'dfs.namenode.name.dir.ns1': '/data/nn' } },
  ],
  [
    'what a NameNode set in its own /conf page',
    withProperty('<name>fs.defaultFS</name><value>hdfs://m1</value><source>programmatically</source>'),
  ],
])('%s gives no finding', async (_, change) => {
  expect(await idsOf(directoryWith(change))).toEqual([]);
});

test.each<[string, Change, string[]]>([
  [
    'a method with a comma is no fallback',
    fencing('sshfence\nshell(echo a,b)'),
    ['fencing-needs-the-host', 'fencing-command-with-comma'],
  ],
  ['a comma at the end is dropped', fencing('shell(/bin/true,)'), ['fencing-does-nothing']],
  [
    'a manual failover accepts two commands',
    {
      hadoop: {
        'dfs.ha.fencing.methods': 'shell(timeout 9 a,timeout 9 b)',
        'dfs.ha.automatic-failover.enabled': 'false',
      },
    },
    ['automatic-failover-off'],
  ],
  ['shell(/bin/true) is not called harmless on NFS', onNfs('shell(/bin/true)'), ['shared-directory-unfenced']],
  [
    "the JournalNodes' timeout does not matter on NFS",
    onNfs('shell(timeout 9 /opt/power-off)', { 'dfs.qjournal.write-txns.timeout.ms': '5000' }),
    [],
  ],
])('%s', async (_, change, ids) => {
  expect(await idsOf(directoryWith(change))).toEqual(ids);
});

test.each<[string, string, Change]>([
  ['fencing-unreadable', 'a placeholder', fencing('{{ fencing }}')],
  ['fencing-unreadable', "sed's placeholder", fencing('@FENCING@')],
  ['fencing-needs-the-host', 'Windows', fencing('powershell(NameNode)')],
  ['refused', 'a placeholder', { hadoop: { 'dfs.replication': '__REPLICATION__' } }],
  ['refused', 'a placeholder in zoo.cfg', { zoo: { clientPort: 'ZK_PORT' } }],
  ['quorum-names-nobody', 'TLS', { hadoop: { 'ha.zookeeper.quorum': 'z1:2281' }, zoo: { secureClientPort: '2281' } }],
  ['client-of-one-namenode', "a router on a NameNode's host", { hadoop: { 'fs.defaultFS': 'hdfs://m1:8888' } }],
  [
    'misspelt-class',
    'a class of YARN',
    { hadoop: { 'hadoop.http.filter.initializers': 'org.apache.hadoop.yarn.RMAuthenticationFilterInitializer' } },
  ],
])('%s is only a warning with %s', async (id, _, change) => {
  const found = findingsOf(await readSubject(directoryWith(change))).filter((each) => each.id === id);
  expect(found).toMatchObject([{ severity: 'warning' }]);
});

test('one name that resolves to all JournalNodes is not counted as one', async () => {
  const hadoop = {
    'dfs.namenode.shared.edits.dir': 'qjournal://journals:8485/ns1',
    'dfs.namenode.edits.qjournals.resolution-enabled': 'true',
  };
  expect(findingsOf(await readSubject(directoryWith({ hadoop }), '3.4'))).toEqual([]);
  expect(await idsOf(directoryWith({ hadoop }))).toEqual(['key-of-later-release']);
});

test.each(['jn-N.demo.svc.cluster.local', 'jn-N.example.com', 'jn-N.internal', 'jn-N'])(
  'JournalNodes at %s are not taken for pods',
  async (pattern) => {
    expect(await idsOf(directoryWith(journalsAt(pattern)))).toEqual([]);
  },
);

test('a byte order mark in zoo.cfg is named as the cause, and is harmless before a comment', async () => {
  const text = readFileSync(join(directoryWith(), 'zoo.cfg'), 'utf8');
  const findings = async (zoo: string) => findingsOf(await readSubject(directoryWith({ files: { 'zoo.cfg': zoo } })));
  expect(await findings(`\ufeff${text}`)).toMatchObject([
    {
      title: 'a byte order mark hides tickTime from ZooKeeper',
      where: [{ key: 'tickTime', line: 1 }],
      remedy: 'save the file as UTF-8 without a byte order mark',
    },
    // The consequence: ZooKeeper falls back to a tick of 3 s.
    { id: 'session-shorter-than-sync' },
  ]);
  expect(await findings(`\ufeff# comment\n${text}`)).toEqual([]);
});

describe('each rule finds what it is for', () => {
  test('and has a case here', () => {
    expect(Object.keys(CASES).sort()).toEqual(RULES.map(({ id }) => id).sort());
  });

  test.each(Object.entries(CASES).flatMap(([id, changes]) => changes.map((change) => [id, change] as const)))(
    '%s',
    async (id, change) => {
      const release = id === 'unit-of-later-release' ? '2.10' : id in LATER_CASES ? '3.5' : undefined;
      expect(await idsOf(directoryWith(change), release)).toContain(id);
    },
  );
});

describe('what a finding says', () => {
  test('file, line, key and value; a default has no file', async () => {
    const dir = directoryWith({ hadoop: { 'dfs.ha.fencing.methods': 'sshfence', 'ipc.client.connect.timeout': null } });
    const found = findingsOf(await readSubject(dir));
    expect(found[0]).toMatchObject({
      id: 'fencing-needs-the-host',
      severity: 'error',
      where: [{ key: 'dfs.ha.fencing.methods', value: 'sshfence', file: join(dir, 'hdfs-site.xml') }],
    });
    expect(found[0]!.where[0]!.line).toBeGreaterThan(10);
    expect(found.find(({ id }) => id === 'graceful-fence-of-dark-host')!.where[0]).toEqual({
      key: 'ipc.client.connect.timeout',
      value: '20000',
      file: undefined,
      line: undefined,
    });
  });

  test('the nearest right key', async () => {
    const titles = async (change: Change): Promise<string> =>
      findingsOf(await readSubject(directoryWith(change)))
        .map(({ title }) => title)
        .join('\n');
    expect(await titles({ hadoop: { 'dfs.namenode.rpc-adress.ns1.nn1': 'm1:8020' } })).toContain(
      'did you mean dfs.namenode.rpc-address.ns1.nn1?',
    );
    expect(await titles({ hadoop: { 'dfs.nameservice': 'ns1' } })).toContain('did you mean dfs.nameservices?');
    expect(await titles({ zoo: { synclimit: '5' } })).toContain('did you mean syncLimit?');
  });

  test('effective session, with the key that clamps it', async () => {
    const found = findingsOf(
      await readSubject(directoryWith({ hadoop: { 'ha.zookeeper.session-timeout.ms': '60000' } })),
    ).find(({ id }) => id === 'session-clamped')!;
    expect(found.title).toBe('the session timeout is 40 s, not 60 s');
    expect(found.where.map(({ key }) => key)).toEqual(['ha.zookeeper.session-timeout.ms', 'tickTime']);
  });
});

describe('what cannot be read is a finding, and the rest is looked at all the same', () => {
  test.each<[string, Change, string]>([
    [
      'no address',
      { hadoop: { 'dfs.namenode.rpc-address.ns1.nn2': null } },
      'dfs.namenode.rpc-address.ns1.nn2 is not set',
    ],
    [
      'commas for semicolons',
      { hadoop: { 'dfs.namenode.shared.edits.dir': 'qjournal://j1:8485,j2:8485/ns1' } },
      'host:port',
    ],
    [
      'a time that is none',
      { hadoop: { 'ha.health-monitor.rpc-timeout.ms': 'soon' } },
      '"soon" is not a whole number of milliseconds',
    ],
    ['a broken zoo.cfg', { zoo: { 'server.2': 'z2:2888' } }, 'election port'],
  ])('%s', async (_what, change, text) => {
    const found = findingsOf(
      await readSubject(directoryWith({ ...change, hadoop: { 'ipc.client.rpc-timeout.ms': null, ...change.hadoop } })),
    );
    const refused = found.filter(({ id }) => id === 'refused');
    expect(refused).toHaveLength(1);
    expect(`${refused[0]!.title} ${refused[0]!.where[0]?.key}`).toContain(text);
    expect(refused[0]!.where[0]?.line).toBeGreaterThan(0);
    if (!text.includes('soon')) expect(found.map(({ id }) => id)).toContain('client-waits-for-ever');
  });

  test('a dataDir in the wrong case', async () => {
    const found = findingsOf(await readSubject(directoryWith({ zoo: { dataDir: null, datadir: '/data/zk' } })));
    expect(found).toMatchObject([{ id: 'refused', remedy: 'keys are case-sensitive: rename datadir' }]);
  });

  test('a zoo.cfg copied from one of its hosts, which it calls 0.0.0.0, is none', async () => {
    expect(await idsOf(directoryWith({ zoo: { 'server.2': '0.0.0.0:2888:3888' } }))).toEqual([]);
  });

  test('Kerberos is no fault of a configuration', async () => {
    expect(await idsOf(directoryWith(secure()))).toEqual([]);
  });
});

describe('a NameNode alone is no HA that something is missing from', () => {
  test('beside a nameservice with HA', async () => {
    const hadoop = { 'dfs.nameservices': 'logs,ns1', 'dfs.namenode.rpc-address.logs': 'm9:8020' };
    expect(await idsOf(directoryWith({ hadoop }))).toEqual([]);
    const named = { ...hadoop, 'dfs.ha.namenodes.logs': 'nn1', 'dfs.namenode.rpc-address.logs.nn1': 'm9:8020' };
    const shared = { 'dfs.namenode.shared.edits.dir': null };
    const ofOne = { 'dfs.namenode.shared.edits.dir.ns1': 'qjournal://j1:8485;j2:8485;j3:8485/ns1' };
    const found = await idsOf(directoryWith({ hadoop: { ...named, ...shared, ...ofOne } }));
    expect(found).not.toContain('journal-tolerates-nothing');
    expect(found).toContain('one-namenode');
  });
});

/** Looked at one by one: each finding is true of these files. */
describe('the shipped configurations and those of strangers give what is true of them', () => {
  const usual = [
    'autopurge-off',
    'checkpoints-stop-silently',
    'client-waits-for-ever',
    'election-open-to-all',
    'fencing-waits-for-the-host',
    'four-letter-words-shut',
    'graceful-fence-of-dark-host',
    'health-shares-port',
    'namenode-with-zookeeper',
  ];
  const but = (less: readonly string[], ...more: string[]): string[] =>
    [...usual.filter((id) => !less.includes(id)), ...more].sort();
  const oneWorker = but([], 'few-datanodes');
  const book = but(['fencing-waits-for-the-host'], 'fencing-does-nothing', 'deprecated-key');
  const peculiar: Readonly<Record<string, string[]>> = {
    'configs/book': book,
    'configs/fast': book,
    '01-three-namenodes': oneWorker,
    '03-upper-case': oneWorker,
    '04-addresses': oneWorker,
    '05-hosts-of-their-own': but(['namenode-with-zookeeper']),
    '06-no-zoo-cfg': but(['autopurge-off', 'four-letter-words-shut', 'namenode-with-zookeeper']),
    '09-environment': but(
      ['fencing-waits-for-the-host'],
      'fencing-does-nothing',
      'no-client-failover',
      'client-of-one-namenode',
      'few-datanodes',
    ),
    '11-closed-acls': but(['election-open-to-all']),
    '10-old-names-and-bind-hosts': but(['health-shares-port'], 'id-in-shared-files', 'deprecated-key', 'few-datanodes'),
    '13-federation': but(
      ['autopurge-off', 'fencing-waits-for-the-host', 'four-letter-words-shut', 'namenode-with-zookeeper'],
      'fencing-does-nothing',
    ),
    '14-one-machine': but(
      ['fencing-waits-for-the-host'],
      'fencing-does-nothing',
      'data-in-tmp',
      'host-carries-ensemble',
      'host-carries-journal',
      'namenodes-share-host',
    ),
  };
  const root = join(import.meta.dirname, '../..');
  const strangers = join(root, 'test/cluster/strangers');
  test.each([...readdirSync(strangers), 'configs/book', 'configs/fast'])('%s', async (name) => {
    const dir = name.startsWith('configs/') ? join(root, name) : join(strangers, name);
    expect((await idsOf(dir)).sort()).toEqual(peculiar[name] ?? usual);
  });
});
