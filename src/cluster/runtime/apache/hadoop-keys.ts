/**
 * Which Hadoop keys a JVM may get. A key passes only if its value cannot name a path, an address, a program or a
 * foreign class, so one that no release has is dropped. hadoop-settings.ts writes the paths and addresses itself.
 */
import { isNumberType } from '../../../config/hadoop/key-types.js';
import { HADOOP_RELEASE_KEYS, type KeyType } from '../../../config/release-keys.js';

/** A number, a size, a duration or a boolean. */
export const SCALAR = /^([+-]?(\d+\.?\d*|\.\d+)(e-?\d+)?[a-z]{0,2}|0x[\da-f]+|true|false)$/i;

/** Whether some release has a key with these types, and none reads it as text. */
export const areScalar = (types: readonly KeyType[]): boolean =>
  types.length > 0 && types.every((type) => isNumberType(type) || type === 'number' || type === 'boolean');

const FAMILIES =
  /^(dfs|ha|ipc|io|rpc|fs\.(trash|permissions|df|du)|hadoop\.(caller|http|prometheus|security\.(groups|hostname)))\./;

/** Switches and numbers whose effect reaches outside the lab's plan. */
const EXCLUDED = new RegExp(
  [
    // Further ports.
    '\\.port$|httpserver',
    // Further files and devices.
    'provided|short\\.?circuit|domain\\.socket|pmem|locked|(white|black)list',
    // Keys and servers that a lab does not have.
    'encrypt|https|\\bssl\\b|oauth|keytab|token|qop',
    // Addresses from DNS.
    'resolve-needed|resolution-enabled',
  ].join('|'),
  'i',
);

const WORD = /^[\w.@-]+$/;
const NUMBERS = /^[\dms, ]+$/;
const ANY_TEXT = /^(?!.*\$\{).*$/s;
const hadoopClass = (pattern: string): RegExp => new RegExp(`^org\\.apache\\.hadoop\\.${pattern}$`);
const BLOCKS = 'hdfs\\.server\\.blockmanagement\\.';

/** Keys with other values, and the values that are harmless. An `ipc.` key may also have a port after that prefix. */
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
    'dfs.namenode.lock.model.provider.class': hadoopClass('hdfs\\.server\\.namenode\\.fgl\\.\\w+FSNamesystemLock'),
    'dfs.namenode.top.windows.minutes': NUMBERS,
    'dfs.permissions.superusergroup': WORD,
    'dfs.storage.default.policy': /^\w+$/,
    'dfs.webhdfs.acl.provider.permission.pattern': ANY_TEXT,
    'dfs.webhdfs.user.provider.user.pattern': ANY_TEXT,
    'ha.zookeeper.parent-znode': /^\/[\w./-]*$/,
    'hadoop.http.staticuser.user': WORD,
    'hadoop.user.group.static.mapping.overrides': ANY_TEXT,
    'ipc.callqueue.capacity.weights': NUMBERS,
    'ipc.callqueue.impl': /^(org\.apache\.hadoop\.ipc\.FairCallQueue|java\.util\.concurrent\.LinkedBlockingQueue)$/,
    'ipc.cost-provider.impl': hadoopClass('ipc\\.(Default|WeightedTime)CostProvider'),
    'ipc.decay-scheduler.service-users': /^[\w.@, -]+$/,
    'ipc.identity-provider.impl': hadoopClass('ipc\\.UserIdentityProvider'),
    'ipc.scheduler.impl': hadoopClass('ipc\\.(Default|Decay)RpcScheduler'),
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
  const pattern = TEXT_KEYS.get(key.replace(/^ipc\.\d+\./, 'ipc.'));
  if (pattern !== undefined) return pattern.test(value);
  const types = HADOOP_RELEASE_KEYS.typesOf(key.replace(/^ipc\.\d+\./, 'ipc.[port_number].'));
  return areScalar(types) && FAMILIES.test(key) && !EXCLUDED.test(key) && SCALAR.test(value);
}
