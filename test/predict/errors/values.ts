/** Rows about single values: classes, time units, and what a lab refuses. */
import { MANUAL, PROVIDER, QUORUM, rowsOf, SHARED_EDITS, type Row } from './row.js';

const BLOCKS = 'hdfs.server.blockmanagement';
const DATASET = 'hdfs.server.datanode.fsdataset';

/** Below org.apache.hadoop. A daemon or a client always loads these. */
const LOADED = {
  [PROVIDER]: 'hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
  'hadoop.security.group.mapping': 'security.ShellBasedUnixGroupsMapping',
  'net.topology.node.switch.mapping.impl': 'net.ScriptBasedMapping',
  'dfs.block.replicator.classname': `${BLOCKS}.BlockPlacementPolicyDefault`,
  'dfs.namenode.hosts.provider.classname': `${BLOCKS}.HostFileManager`,
  'dfs.namenode.audit.loggers': 'hdfs.server.namenode.top.TopAuditLogger',
  'ipc.8020.callqueue.impl': 'ipc.FairCallQueue',
  'ipc.8020.scheduler.impl': 'ipc.DecayRpcScheduler',
  'hadoop.http.filter.initializers': 'http.lib.StaticUserWebFilter',
  'hadoop.rpc.socket.factory.class.default': 'net.StandardSocketFactory',
  'fs.hdfs.impl': 'hdfs.DistributedFileSystem',
  'dfs.datanode.fsdataset.volume.choosing.policy': `${DATASET}.AvailableSpaceVolumeChoosingPolicy`,
};

/** These are loaded only with other settings, or not at all. */
const UNUSED = {
  'dfs.image.compression.codec': 'io.compress.DefaultCodec',
  'io.compression.codecs': 'io.compress.DefaultCodec',
  'net.topology.impl': 'net.NetworkTopology',
  'ipc.9000.callqueue.impl': 'ipc.FairCallQueue',
  'dfs.client.failover.proxy.provider.old': 'hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider',
  'dfs.client.failover.resolver.impl': 'net.DNSDomainNameResolver',
  'fs.trash.classname': 'fs.TrashPolicyDefault',
};

const spelt = (classes: Record<string, string>, end = ''): Record<string, string> =>
  Object.fromEntries(Object.entries(classes).map(([key, name]) => [key, `org.apache.hadoop.${name}${end}`]));

const NO_PROVIDER = "Couldn't create proxy provider";
const classes = rowsOf('misspelt-class', 'store');
const clientClass = rowsOf('misspelt-class', 'client');

const CLASS_ROWS: readonly Row[] = [
  ...Object.entries(LOADED).map(([key, name]) =>
    key === PROVIDER
      ? clientClass.fails(key, spelt({ [key]: name }, 's'), NO_PROVIDER)
      : (key === 'fs.hdfs.impl' ? clientClass : classes).fails(key, spelt({ [key]: name }, 's'), `${name}s`),
  ),
  clientClass.fails('no package', { [PROVIDER]: 'ConfiguredFailoverProxyProvider' }, NO_PROVIDER),
  classes.works('all spelt correctly', spelt(LOADED)),
  classes.works('classes that nothing loads', spelt(UNUSED, 's')),
];

const SECONDS = {
  'dfs.blockreport.initialDelay': '1',
  'dfs.client.datanode-restart.timeout': '30',
  'dfs.client.server-defaults.validity.period.ms': '3600',
  'dfs.datanode.bp-ready.timeout': '20',
  'dfs.datanode.directoryscan.interval': '21600',
  'dfs.heartbeat.interval': '3',
  'dfs.namenode.checkpoint.check.period': '60',
  'dfs.namenode.checkpoint.period': '3600',
  'dfs.namenode.decommission.interval': '30',
};
const HADOOP_2 = { release: '2.10.2' };
const units = rowsOf('unit-of-later-release', 'store');

const UNIT_ROWS: readonly Row[] = [
  ...Object.entries(SECONDS).map(([key, value]) =>
    units.fails(key, { ...MANUAL, [key]: `${value}s` }, `For input string: "${value}s"`, HADOOP_2),
  ),
  units.works('no units', { ...MANUAL, ...SECONDS }, HADOOP_2),
  units.works('units in 3.3', Object.fromEntries(Object.entries(SECONDS).map(([key, value]) => [key, `${value}s`]))),
];

/** By key: a value that is refused, and the nearest that is not. */
const NUMBERS = {
  'ha.zookeeper.session-timeout.ms': ['10s', '10000'],
  'ha.health-monitor.rpc-timeout.ms': ['45s', ' 45000\n'],
  'ha.health-monitor.check-interval.ms': ['1s', '1000'],
  'ipc.client.connect.timeout': ['20s', '20000'],
  'dfs.qjournal.start-segment.timeout.ms': ['20s', '20000'],
  'dfs.qjournal.write-txns.timeout.ms': ['20,000', '0x4e20'],
  'dfs.ha.tail-edits.period': ['1min', '1m'],
  'dfs.heartbeat.interval': ['1.5s', '1500ms'],
  'dfs.blocksize': ['128MB', '128M'],
  'dfs.replication': ['one', '1'],
  'dfs.datanode.du.reserved': ['1GB', '1g'],
};
const refused = rowsOf('refused', 'store');
const ENSEMBLE = { 'server.1': 'z1:2888:3888', 'server.2': 'z2:2888:3888', 'server.3': 'z3:2888:3888' };
const zooRefuses = (name: string, zoo: Row['zoo'], reason: string): Row =>
  refused.fails(name, {}, reason, { zoo: { ...ENSEMBLE, ...zoo } });

const REFUSED_ROWS: readonly Row[] = [
  ...Object.entries(NUMBERS).map(([key, [value]]) =>
    refused.fails(key, { [key]: value }, value.endsWith('B') ? 'Invalid size prefix' : 'NumberFormatException'),
  ),
  refused.works('valid numbers', Object.fromEntries(Object.entries(NUMBERS).map(([key, [, value]]) => [key, value]))),

  refused.fails(
    'a bad number with a suffix',
    { 'ha.zookeeper.session-timeout.ms.ns1': '10s' },
    'NumberFormatException',
  ),
  refused.fails('no address of nn2', { 'dfs.namenode.rpc-address.ns1.nn2': null }, 'HA is not enabled'),
  refused.fails('an underscore in a host', { 'dfs.namenode.rpc-address.ns1.nn2': 'm_2:8020' }, 'valid host:port'),
  refused.fails(
    'commas between JournalNodes',
    { [SHARED_EDITS]: 'qjournal://j1:8485,j2:8485/ns1' },
    'Multiple shared edits',
  ),
  refused.fails('a journal without a name', { [SHARED_EDITS]: 'qjournal://j1:8485' }, 'Bad URI'),
  refused.fails('a journal directory as a URI', { 'dfs.journalnode.edits.dir': 'file:///data/jn' }, 'absolute path'),
  refused.fails('no quorum', { [QUORUM]: null }, 'Missing required configuration'),
  refused.fails('a relative parent znode', { 'ha.zookeeper.parent-znode': 'hadoop-ha' }, 'must start with /'),
  refused.fails('an ACL without permissions', { 'ha.zookeeper.acl': 'world:anyone' }, 'not of expected form'),
  rowsOf('refused', 'client').fails(
    'an underscore in fs.defaultFS, without HA',
    { 'fs.defaultFS': 'hdfs://my_host:9000', 'dfs.nameservices': null, [SHARED_EDITS]: null },
    'Incomplete HDFS URI',
  ),
  zooRefuses('tickTime with a comment', { tickTime: '2000 # ms' }, 'For input string'),
  zooRefuses('initLimit with a unit', { initLimit: '10s' }, 'For input string'),
  zooRefuses('syncLimit with a unit', { syncLimit: '5s' }, 'For input string'),
  zooRefuses('clientPort with a host', { clientPort: 'z1:2181' }, 'For input string'),
  zooRefuses('a server without an election port', { 'server.2': 'z2:2888' }, 'does not have the form'),
  zooRefuses('a blank after a server', { 'server.2': 'z2:2888:3888 ' }, 'Address unresolved'),
  zooRefuses('dataDir in lower case', { dataDir: null, datadir: '/data/zk' }, 'dataDir is not set'),

  refused.works('a file that only the hosts have', { 'ha.zookeeper.auth': '@/data/auth.txt' }),
  refused.works('a third NameNode without an address', { 'dfs.ha.namenodes.ns1': 'nn1,nn2,nn3' }),
  rowsOf('refused', 'crash').works('a bad number that nothing reads', { 'dfs.ha.fencing.ssh.connect-timeout': '30s' }),
  refused.works('bad keys of the journal without JournalNodes', {
    ...MANUAL,
    'dfs.qjournal.write-txns.timeout.ms': '20s',
    'dfs.journalnode.edits.dir': 'file:///data/jn',
    [SHARED_EDITS]: 'file:///data/nfs',
  }),
  refused.works('bad keys of the ZKFC with manual failover', { ...MANUAL, 'ha.zookeeper.session-timeout.ms': '10s' }),
  refused.works('a bad plain key that a suffixed key overrides', {
    'ha.zookeeper.session-timeout.ms': '10s',
    'ha.zookeeper.session-timeout.ms.ns1': '10000',
  }),
];

export const VALUE_ROWS: readonly Row[] = [
  ...CLASS_ROWS,
  ...UNIT_ROWS,
  ...REFUSED_ROWS,
  rowsOf('sync-is-off', 'crash').works('forceSync=no', {}, { zoo: { forceSync: 'no' } }),
  rowsOf('plain-key-overridden', 'crash').works('the plain key names a host that does not exist', {
    [SHARED_EDITS]: 'qjournal://j9:8485/ns1',
    [`${SHARED_EDITS}.ns1`]: 'qjournal://j1:8485/ns1',
  }),
];
