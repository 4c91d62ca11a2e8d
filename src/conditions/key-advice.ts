/** What to do about each configuration key of a condition, and why. */
import { citeRunbook } from '../base/runbooks.js';
import * as timers from '../base/timer-keys.js';
import * as keys from './keys.js';

export interface KeyAdvice {
  readonly keys: readonly string[];
  /** The ids of the conditions to which it is limited. */
  readonly conditions?: readonly string[];
  /** It recommends setting a key, so it does not apply to a configuration that has one of its keys. */
  readonly ifUnset?: true;
  /** `{key}` stands for those of its keys that the condition names. */
  readonly text: string;
}

const SEGMENT_TIMEOUT = timers.JOURNAL_CALL_TIMEOUTS.startLogSegment;

/** The first entry that fits a key and a condition applies. */
const ADVICE: readonly KeyAdvice[] = [
  // Timers
  {
    keys: [timers.HEALTH_TIMEOUT],
    text:
      'Lower {key} to replace a hung NameNode sooner, or raise it above your longest stall to avoid such a ' +
      'failover. `halab predict --vary` shows the outage for each value.',
  },
  {
    keys: [timers.SESSION_TIMEOUT],
    conditions: ['zkfc-session-lost'],
    text:
      'If such interruptions cannot be avoided, raise {key} above their length, so that the ZKFC keeps its lock. ' +
      'A failover after the loss of a host then takes that much longer.',
  },
  {
    keys: [timers.SESSION_TIMEOUT],
    text:
      'To shorten such a failover, lower {key}: the lock of a lost ZKFC is released only after it. ' +
      'Keep it above the longest pause of a ZKFC or of ZooKeeper.',
  },
  {
    keys: [timers.CONNECT_TIMEOUT],
    text: 'Lower {key} for the ZKFCs, because the graceful fence waits that long for each connection to a lost host.',
  },
  {
    keys: [timers.SSH_TIMEOUT],
    text: 'If sshfence times out, lower {key}: the next fencing method starts only after it.',
  },
  {
    keys: [timers.JOURNAL_TIMEOUT, SEGMENT_TIMEOUT],
    text:
      'Raise {key} only if the stalls cannot be removed. The active then survives a longer wait for the ' +
      'JournalNodes, but writes hang for that long.',
  },
  {
    keys: [timers.ACTIVATION_TIMEOUT],
    text: 'Keep {key} above the time that the standby needs to catch up. Otherwise its ZKFC abandons the promotion.',
  },
  {
    keys: ['dfs.ha.tail-edits.period', 'dfs.ha.log-roll.period'],
    text: 'Lower {key}, so that the standby has fewer edits left to read when it is promoted.',
  },
  {
    keys: ['tickTime'],
    text: 'Shorten the wait with syncLimit rather than {key}, which also bounds the session timeouts of all clients.',
  },
  {
    keys: ['ipc.client.connect.max.retries'],
    text: 'If the JournalNodes start later than a NameNode, raise {key}, so that it waits for them longer.',
  },
  {
    keys: ['dfs.namenode.checkpoint.period', 'dfs.namenode.checkpoint.txns'],
    text: 'If the standby attempts no checkpoint, lower {key}, which decide when one is due.',
  },
  {
    keys: ['dfs.image.transfer.timeout'],
    text: 'If the upload times out, raise {key}: a large image needs longer.',
  },

  // Failover
  {
    keys: ['dfs.namenode.lifeline.rpc-address', 'dfs.namenode.servicerpc-address'],
    conditions: ['namenode-unresponsive'],
    ifUnset: true,
    text:
      "If health checks wait behind clients' calls, give them their own port: {key} each add one. " +
      citeRunbook('change-rpc-address'),
  },
  {
    keys: ['dfs.namenode.rpc-address', 'dfs.namenode.servicerpc-address'],
    text: 'Use the same {key} on every host: a ZKFC refuses a breadcrumb whose address differs from its own files.',
  },
  {
    keys: [keys.AUTOMATIC],
    text: 'Check that {key} has the intended value on every host: ZKFCs run only if it is true.',
  },
  {
    keys: [keys.FENCING_METHODS],
    text:
      "Check that {key} has a method that works without the old active's host: no standby is promoted " +
      'until one succeeds.',
  },
  {
    keys: ['dfs.ha.fencing.ssh.private-key-files'],
    text: "For sshfence, check that {key} names a key that the ZKFC's user can read, because it cannot use a password.",
  },
  {
    keys: ['dfs.ha.nn.not-become-active-in-safemode'],
    text: 'To keep a NameNode in safe mode from being promoted, set {key} to true. Such an active refuses all writes.',
  },
  {
    keys: [keys.ZOOKEEPER_QUORUM],
    text:
      'Check that {key} lists every server of one ensemble on all hosts, so that a ZKFC can use another if ' +
      'one fails.',
  },
  {
    keys: ['ha.zookeeper.auth', 'ha.zookeeper.acl'],
    text: 'Use the same identity in {key}, or a ZKFC is denied access to the znodes that it creates.',
  },
  {
    keys: ['ha.zookeeper.parent-znode'],
    text: 'Check that {key} is the same as when the znode was created: a ZKFC exits if that path does not exist.',
  },

  // Names and addresses
  {
    keys: ['dfs.nameservices', keys.NAMENODE_IDS, keys.RPC_ADDRESS],
    text: 'Check {key} for a missing or misspelt entry: daemons and clients find the NameNodes only that way.',
  },
  {
    keys: ['dfs.namenode.http-address.NAMESERVICE.ID'],
    text: 'Check that {key} names the host of each NameNode, because the standby uploads its checkpoints there.',
  },
  {
    keys: ['dfs.namenode.rpc-bind-host', 'dfs.namenode.http-bind-host'],
    text: "If the NameNode's name resolves to another address on its own host, set {key} to 0.0.0.0 to listen on all.",
  },
  {
    keys: [keys.SHARED_EDITS],
    text: 'Check that {key} names the same JournalNodes and journal on all NameNodes: they share edits only there.',
  },
  {
    keys: ['dfs.journalnode.rpc-address'],
    text: 'Check that the port of {key} is the one in the qjournal URI, because the NameNodes connect to that.',
  },
  {
    keys: ['fs.defaultFS'],
    text: 'Check that {key} is hdfs://NAMESERVICE: with a host name, a client uses one NameNode and cannot fail over.',
  },
  {
    keys: [keys.PROXY_PROVIDER],
    text: 'Give the client {key}. Without it, the client takes the nameservice for a host name.',
  },
  {
    keys: ['hadoop.security.dns.log-slow-lookups.enabled'],
    text: 'To see whether DNS is slow as well, set {key} to true, which logs each slow lookup.',
  },
  {
    keys: ['dfs.client.use.datanode.hostname'],
    text:
      "If the client cannot reach the DataNodes' IP addresses, as behind NAT, set {key} to true to use " +
      'their names.',
  },
  {
    keys: ['dfs.namenode.datanode.registration.ip-hostname-check'],
    text: 'Without reverse DNS, set {key} to false, so that the NameNode accepts an address that has no name.',
  },
  {
    keys: ['dfs.hosts', 'dfs.hosts.exclude'],
    text:
      'Check the files of {key}: a DataNode must be in a non-empty include file, and an excluded one gets ' +
      'no blocks.',
  },
  {
    keys: ['dfs.datanode.address', 'dfs.datanode.http.address'],
    text: 'Check the port of {key}: a secure DataNode without SASL and HTTPS starts only on ports below 1024.',
  },
  {
    keys: ['ipc.maximum.data.length'],
    text: 'For a large block report, raise {key} on the NameNodes, because they refuse a longer request.',
  },
  {
    keys: ['ipc.maximum.response.length'],
    text: 'Raise {key} only if the port is right: the answer of an HTTP port is also read as an oversized response.',
  },
  {
    keys: ['server.N'],
    text: 'Use the same {key} lines on all ZooKeeper servers, because each finds its peers and its own ports there.',
  },
  {
    keys: ['quorumListenOnAllIPs'],
    text:
      "If a server's name resolves to a loopback address on its own host, set {key} to true, so that peers " +
      'reach it.',
  },

  // Storage
  {
    keys: [...keys.DIRECTORIES, 'dataDir', 'dataLogDir'],
    text: 'Check that the path in {key} is the intended one, and is mounted: a daemon looks for its data only there.',
  },
  {
    keys: ['hadoop.tmp.dir'],
    text: 'Check whether the storage is below {key}, as it is by default. That is in /tmp, which a reboot can clear.',
  },
  {
    keys: ['dfs.namenode.name.dir.restore'],
    text: 'Set {key} to true, so that the NameNode tries a failed directory again at each checkpoint.',
  },
  {
    keys: ['dfs.namenode.resource.du.reserved'],
    text: 'Alert on free space well above {key}: below it, the NameNode enters safe mode and fails its health check.',
  },
  {
    keys: ['dfs.datanode.du.reserved'],
    text: "Compare {key} with the size of the DataNodes' volumes, because that much of each is not used for blocks.",
  },
  {
    keys: ['dfs.datanode.failed.volumes.tolerated'],
    text: 'To let a DataNode run with a failed disk, raise {key}. It must stay below the number of its volumes.',
  },
  {
    keys: ['dfs.namenode.num.extra.edits.retained'],
    text: 'Raise {key} if a standby can be down for long, so that the edits that it needs are not purged meanwhile.',
  },
  {
    keys: ['dfs.namenode.support.allow.format', 'dfs.reformat.disabled'],
    conditions: ['format-refused'],
    text: 'Leave {key} unchanged unless the cluster is new, because a format erases the namespace.',
  },
  {
    keys: ['dfs.namenode.support.allow.format'],
    text: 'After the repair, set {key} to false, so that an accidental format is refused.',
  },
  {
    keys: ['zookeeper.datadir.autocreate'],
    text: 'Leave {key} at false: it keeps a server from starting without its data.',
  },
  {
    keys: ['dfs.client.block.write.replace-datanode-on-failure.policy'],
    text: 'Set {key} to NEVER only on a cluster of up to three DataNodes: writes then continue with fewer replicas.',
  },
  {
    keys: ['dfs.journalnode.edit-cache-size.fraction'],
    text: 'Keep {key} between 0 and 1, because a JournalNode refuses any other value.',
  },

  // Security
  {
    keys: ['dfs.namenode.kerberos.principal', 'dfs.journalnode.kerberos.principal'],
    text: "Compare {key} with `klist -k` of each keytab: _HOST becomes the host's full name, which must have a key.",
  },
  {
    keys: ['dfs.namenode.keytab.file', 'dfs.journalnode.keytab.file', 'dfs.datanode.keytab.file'],
    text: 'Check which file the daemon has in {key}, because it logs in only with the keys in that file.',
  },
  {
    keys: ['hadoop.security.auth_to_local'],
    text: 'Check the rules in {key}: they must map every principal to a user name.',
  },
  {
    keys: ['dfs.permissions.superusergroup'],
    text: 'If the command needs a superuser, run it as a member of the group in {key}, which bypasses permissions.',
  },
  {
    keys: ['hadoop.proxyuser.USER.hosts', 'hadoop.proxyuser.USER.groups'],
    text: "List the caller's host and the impersonated user's group in {key}, because both must match.",
  },
  {
    keys: ['hadoop.security.authorization'],
    text: 'Correct the ACL rather than turning off {key}, which would disable the ACLs of all protocols.',
  },
  {
    keys: ['dfs.ha.zkfc.client.ssl.enabled', 'hadoop.zk.ssl.enabled'],
    text: 'Enable {key} only together with both stores, because the ZKFC does not start without them.',
  },
];

/** Hosts can disagree on any key. */
const SAME_VALUE: KeyAdvice = { keys: [], text: 'Give {key} the same value on every host, so that the daemons agree.' };

export function keyAdviceOf(key: string, condition: string | undefined): KeyAdvice | undefined {
  if (condition === 'config-drift') return SAME_VALUE;
  return ADVICE.find((each) => each.keys.includes(key) && (each.conditions?.includes(condition ?? '') ?? true));
}
