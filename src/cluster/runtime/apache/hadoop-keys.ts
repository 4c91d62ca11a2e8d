/**
 * The allow-list of Hadoop keys for a JVM. A key passes only if its value cannot name a path, an address, a program or
 * a foreign class. hadoop-settings.ts writes the paths and addresses itself.
 */
import { CODE_DEFAULTS } from '../../../config/hadoop/defaults.js';
import { CORE_DEFAULTS } from '../../../config/hadoop/gen/core-default.js';
import { HDFS_DEFAULTS } from '../../../config/hadoop/gen/hdfs-default.js';

/** A number, a size, a duration or a boolean. */
export const SCALAR = /^([+-]?[\d.]+(e-?\d+)?[a-z]{0,2}|0x[\da-f]+|true|false)$/i;

const FAMILIES =
  /^(dfs|ha|ipc|io|rpc)\.|^fs\.(trash|permissions|df|du)\.|^hadoop\.(caller|http|prometheus|security\.groups)\./;

/** Switches and numbers that open further ports or files, or need keys and servers that a lab does not have. */
const EXCLUDED =
  /\.port$|provided|short\.?circuit|domain\.socket|encrypt|https|oauth|keytab|token|qop|pmem|locked|resolve-needed/;

/** Scalar keys that Hadoop 3.3.6 does not declare, most of them from 3.4 and 3.5. */
const UNDECLARED = `dfs.ha.tail-edits.max-txns-per-lock dfs.journalnode.edit-cache-size.bytes
  dfs.journalnode.edit-cache-size.fraction dfs.journalnode.enable.sync.format dfs.journalnode.handler.count
  dfs.namenode.safemode.replication.min dfs.namenode.safemode.recheck.interval dfs.namenode.replqueue.threshold-pct
  dfs.namenode.lifeline.handler.count dfs.namenode.observer.enabled dfs.datanode.lifeline.interval.seconds
  dfs.datanode.du.reserved.pct dfs.image.transfer.bandwidthPerSec dfs.client.failover.observer.probe.timeout
  dfs.client.failover.observer.auto-msync-period dfs.client.failover.lazy.resolved`.split(/\s+/);

const SCALAR_KEYS: ReadonlySet<string> = new Set([
  ...Object.entries({ ...CORE_DEFAULTS, ...HDFS_DEFAULTS, ...CODE_DEFAULTS })
    .filter(([key, value]) => SCALAR.test(value) && FAMILIES.test(key) && !EXCLUDED.test(key))
    .map(([key]) => key),
  ...UNDECLARED,
]);

const WORD = /^[\w.@-]+$/;
const NUMBERS = /^[\dms, ]+$/;
const ANY_TEXT = /^(?!.*\$\{).*$/s;
const hadoopClass = (pattern: string): RegExp => new RegExp(`^org\\.apache\\.hadoop\\.${pattern}$`);
const BLOCKS = 'hdfs\\.server\\.blockmanagement\\.';

/** Keys with other values, and the values that are harmless. */
const TEXT_KEYS: ReadonlyMap<string, RegExp> = new Map(
  Object.entries({
    'dfs.block.replicator.classname': hadoopClass(`${BLOCKS}(AvailableSpace\\w*)?BlockPlacementPolicy\\w*`),
    'dfs.checksum.type': WORD,
    'dfs.client.block.write.replace-datanode-on-failure.policy': WORD,
    'dfs.client.failover.proxy.provider': hadoopClass('hdfs\\.server\\.namenode\\.ha\\.\\w+ProxyProvider'),
    'dfs.client.retry.policy.spec': NUMBERS,
    'dfs.cluster.administrators': ANY_TEXT,
    'dfs.datanode.du.reserved.calculator': hadoopClass('hdfs\\.[\\w.]+\\.ReservedSpaceCalculator\\$\\w+'),
    'dfs.image.compression.codec': hadoopClass('io\\.compress\\.\\w+Codec'),
    'dfs.namenode.decommission.monitor.class': hadoopClass(`${BLOCKS}DatanodeAdmin\\w+Monitor`),
    'dfs.namenode.hosts.provider.classname': hadoopClass(`${BLOCKS}(Combined)?HostFileManager`),
    'dfs.namenode.top.windows.minutes': NUMBERS,
    'dfs.permissions.superusergroup': WORD,
    'dfs.webhdfs.acl.provider.permission.pattern': ANY_TEXT,
    'dfs.webhdfs.user.provider.user.pattern': ANY_TEXT,
    'ha.zookeeper.parent-znode': /^\/[\w./-]*$/,
    'hadoop.http.staticuser.user': WORD,
    'hadoop.user.group.static.mapping.overrides': ANY_TEXT,
    'ipc.[port_number].callqueue.impl': hadoopClass('ipc\\.FairCallQueue'),
    'ipc.[port_number].scheduler.impl': hadoopClass('ipc\\.(Default|Decay)RpcScheduler'),
    // Values that ask for what a lab does anyway.
    'dfs.block.access.token.enable': /^false$/,
    'dfs.encrypt.data.transfer': /^false$/,
    'dfs.http.policy': /^HTTP_ONLY$/,
    'hadoop.security.authentication': /^simple$/i,
    'hadoop.security.authorization': /^false$/,
  }),
);

/** `key` has no suffix of a nameservice or NameNode. */
export function isHarmless(key: string, value: string): boolean {
  if (/^hadoop\.proxyuser\.[\w-]+\.(users|groups|hosts)$/.test(key)) return ANY_TEXT.test(value);
  const general = key.replace(/^ipc\.\d+\./, 'ipc.[port_number].');
  return SCALAR_KEYS.has(general) ? SCALAR.test(value) : (TEXT_KEYS.get(general)?.test(value) ?? false);
}
