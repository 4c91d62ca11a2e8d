/** Where a NameNode, one of its commands or a ZKFC gives up. */
import { KERBEROS_REASONS } from './kerberos.js';
import {
  CALLS_JOURNAL_NODE,
  type KnownProblem,
  NETWORK_FAILURE,
  QUOTES_JOURNAL_NODE,
  textOf,
  WRONG_PORT,
} from './known-problem.js';

const CHECKPOINT = { cause: 'checkpoint-failed', by: 'NameNode', until: ['checkpointed'] } as const;
const UNRESOLVED = {
  cause: 'name-resolution',
  text: [...textOf('unknown-host'), 'Unresolved address'],
  details: ['destination host is: "{host}"', 'UnknownHostException: {host}'],
  harmless: true,
  until: ['registered', 'zk-connected', 'zk-elected'],
} as const;
const UNREADABLE_EDITS = {
  cause: 'edits-corrupt',
  variant: 'unreadable',
  text: textOf('edits-unreadable'),
  details: ['transaction ID was {txid}'],
  roots: /EOF|invalid opcode/,
  by: 'NameNode',
  harmless: true,
  secondary: true,
  // A NameNode treats a stream that it could not open as an empty one.
  echoes: 'edits-unopened',
  missingLogs: ["the JournalNodes' logs"],
} as const;

export const NAMENODE_PROBLEMS: readonly KnownProblem[] = [
  // The HA configuration
  {
    cause: 'ha-misconfigured',
    variant: 'not-enabled',
    text: [
      'HA is not enabled for this namenode',
      'a shared edits dir must not be specified if HA is not enabled',
      'HA for namenode is not enabled',
    ],
    summary: 'its configuration does not make this host one of the NameNodes of an HA nameservice',
  },
  {
    cause: 'ha-misconfigured',
    variant: 'own-id',
    text: [
      'Could not determine own NN ID in namespace',
      'Could not determine namespace id',
      'Could not get the namenode ID of this node',
      'Unable to determine the nameservice id',
    ],
    summary: 'no configured NameNode address is an address of this host',
  },
  {
    cause: 'ha-misconfigured',
    variant: 'ambiguous-id',
    text: ['Configuration has multiple addresses that match local node'],
    summary: 'several configured NameNode addresses belong to this host',
  },
  {
    cause: 'ha-misconfigured',
    variant: 'namenodes',
    text: [
      'Could not determine namenode ids in namespace',
      '2 NameNodes in namespace',
      'Remote NameNodes not correctly configured',
      'Could not determine valid IPC address for other NameNode',
      'Could not find any valid namenodes',
      'Active NameNode must have an IPC port configured',
      'Incorrect configuration: namenode address',
      "Unable to determine service address for namenode '{name}'",
      'Unknown nameservice:',
    ],
    summary: 'the configuration lacks the id or the RPC address of a NameNode[ named {name}]',
  },
  {
    cause: 'ha-misconfigured',
    variant: 'http-address',
    text: ['Bad address for active NN', 'Bad address for standby NN'],
    summary: "a NameNode's HTTP address is not usable for checkpoints",
  },
  {
    cause: 'ha-misconfigured',
    variant: 'shared-edits',
    text: [
      'Shared edits storage is not enabled for this namenode',
      'No shared edits directory configured for namespace',
      'Multiple shared edits directories are not yet supported',
      'must identify journal in path component',
      'bad journal id: ',
      'bad journal identifier',
      'No class configured for {word}',
      'with correct journal node',
    ],
    summary: 'the URI of the shared edits is missing or malformed',
  },
  {
    cause: 'ha-misconfigured',
    variant: 'journal-port',
    text: WRONG_PORT,
    requires: CALLS_JOURNAL_NODE,
    harmless: true,
    summary: 'the reply did not come from the RPC service of a JournalNode, or was too large',
  },
  {
    cause: 'ha-misconfigured',
    variant: 'zookeeper-quorum',
    text: ["Missing required configuration 'ha.zookeeper.quorum'"],
    by: 'ZKFC',
    summary: 'ha.zookeeper.quorum is not set',
  },
  {
    cause: 'fence-failed',
    variant: 'not-configured',
    text: [...textOf('no-fencer'), 'Could not find configured fencing method', 'does not implement FenceMethod'],
    roots: /ClassNotFoundException/,
    by: 'ZKFC',
    summary: 'no valid fencing method is configured',
  },
  {
    cause: 'fence-failed',
    variant: 'not-configured',
    text: ["Unable to parse line: '"],
    requires: /fenc/i,
    summary: 'a line of dfs.ha.fencing.methods is malformed',
  },
  {
    cause: 'config-drift',
    variant: 'automatic-failover',
    text: ['denied since automatic HA is not enabled', 'Inconsistent auto-failover configs between'],
    summary: 'automatic failover is enabled for one daemon and disabled for another',
  },
  {
    cause: 'no-zkfc',
    text: ['Automatic failover is not enabled for'],
    by: 'ZKFC',
    summary: 'automatic failover is not enabled for its NameNode',
    condition: 'automatic-failover-off',
  },
  { cause: 'zk-not-formatted', text: textOf('parent-missing'), by: 'ZKFC', summary: 'the parent znode does not exist' },

  // Formatting and bootstrapping
  {
    cause: 'namenode-not-formatted',
    text: ['NameNode is not formatted', 'NameNode directory {path} is not formatted'],
    by: 'NameNode',
    summary: 'its name directory[ {path}] holds no namespace',
  },
  {
    cause: 'format-refused',
    variant: 'disabled',
    text: ['so it cannot be formatted', 'format aborted as reformat is disabled'],
    summary: 'the configuration forbids formatting',
  },
  {
    cause: 'format-refused',
    variant: 'has-data',
    text: [
      'and data appears to exist in {argument}. Not formatting',
      'Format aborted in {argument}',
      "Can't format the storage directory because the current directory is not empty",
    ],
    summary: 'it left existing data alone[ in {argument}]',
  },
  {
    cause: 'bootstrap-failed',
    variant: 'no-source',
    text: [
      'Unable to fetch namespace information from any remote NN',
      'Unable to fetch namespace information from active NN at {peer}',
      'Unable to fetch namespace information from remote NN at {peer}',
    ],
    roots: NETWORK_FAILURE,
    harmless: true,
    summary: 'the other NameNode[ at {peer}] did not provide its namespace[ ({failure})]',
    missingLogs: ['the log of the other NameNode'],
  },
  {
    cause: 'bootstrap-failed',
    variant: 'edits-unavailable',
    text: ['Unable to read transaction ids {txid}-{lastTxid} from the configured shared edits storage'],
    roots: /Gap in transactions/,
    summary: "the JournalNodes did not deliver transactions {txid}-{lastTxid}, which follow the other NameNode's image",
  },
  {
    cause: 'version-mismatch',
    variant: 'layout',
    text: [
      'Unexpected version of storage directory',
      'Layout version on remote node',
      'Unexpected version of the file system log file',
      'Storage directories contain multiple layout versions',
      'is newer than the supported LV',
      'is newer than the namespace state',
    ],
    summary: 'the stored data belongs to another Hadoop release or to an unfinished upgrade',
  },
  {
    cause: 'version-mismatch',
    variant: 'layout',
    condition: 'version-mismatch/upgrade-needed',
    text: ['File system image contains an old layout version'],
    summary: 'its image is from another Hadoop release, and it was started without an upgrade option',
  },
  {
    cause: 'version-mismatch',
    variant: 'layout',
    condition: 'version-mismatch/not-finalized',
    text: ['previous fs state should not exist during upgrade'],
    summary: 'it cannot begin an upgrade, because the previous upgrade is neither finalized nor rolled back',
  },
  {
    cause: 'version-mismatch',
    variant: 'layout',
    condition: 'version-mismatch/standby-behind',
    text: ['the shared log is already being upgraded'],
    summary: 'another NameNode has begun an upgrade of the shared edits, and its own directory is not upgraded',
  },

  // Images and edits
  {
    cause: 'edit-not-applied',
    text: ['Encountered exception on operation {word}'],
    details: ['txid={txid}', 'path={path}'],
    roots: /FileNotFoundException: (?!.*\()|IllegalStateException$|NullPointerException|QuotaExceeded|Mismatched block/,
    by: 'NameNode',
    summary: 'it could not apply an edit ({word}[, transaction {txid}][, {path}])[: {reason}]',
  },
  {
    cause: 'journal-storage',
    variant: 'namespace-mismatch',
    text: ["This node has namespaceId '{ours} and clusterId {_} but the requesting node expected '{theirs}'"],
    summary: 'a JournalNode with the namespace id {ours} refused its edits to a node with the namespace id {theirs}',
  },
  {
    cause: 'config-drift',
    variant: 'namespace',
    text: ['This namenode has storage info {ours} but the secondary expected {theirs}'],
    summary: 'two NameNodes have different namespace ids ({ours} and {theirs}), so an image transfer was refused',
  },
  {
    cause: 'edits-gap',
    text: [...textOf('edits-gap'), 'out-of-order edit in the edit log'],
    details: ['expected txid {txid}', 'logs containing txid {txid}'],
    by: 'NameNode',
    harmless: true,
    summary: 'it did not find the next transaction[ ({txid})] in the edit log',
  },
  {
    cause: 'image-corrupt',
    text: [
      'Image file {path} is corrupt with MD5 checksum',
      'No MD5 file found corresponding to image file {path}',
      'Failed to load image from FSImageFile(file={path}',
      'No valid image files found',
    ],
    roots: /EOF|InvalidProtocolBuffer|Unrecognized file format|ChecksumException/,
    by: 'NameNode',
    summary: 'it could not load an fsimage[ ({path})]',
  },
  {
    cause: 'image-corrupt',
    variant: 'unreadable',
    text: ['Failed to load FSImage file, see error(s) above', 'Failed to load an FSImage file'],
    by: 'NameNode',
    secondary: true,
    summary: 'it could load none of its fsimages',
  },
  {
    cause: 'edits-corrupt',
    text: ['Transaction is corrupt. Calculated checksum', ...textOf('journal-corrupt')],
    roots: /EOF|invalid opcode|has size \d+, but/,
    summary: 'an edit log segment is corrupt',
  },
  {
    cause: 'kerberos',
    variant: 'http',
    text: [...textOf('servlet-denied'), 'and administrators may access', 'Received non-NN/SNN/administrator request'],
    summary: 'a request for edits or an image was refused because of its Kerberos principal',
  },

  // Checkpoints
  {
    ...CHECKPOINT,
    variant: 'upload',
    text: ['Exception during image upload', 'Image uploading failed, status', 'Error writing request body to server'],
    roots: NETWORK_FAILURE,
    summary: 'it could not upload its checkpoint to the other NameNode[: {reason}]',
    missingLogs: ['the log of the active NameNode'],
  },
  {
    ...CHECKPOINT,
    variant: 'save',
    text: ['Exception in doCheckpoint', 'Unable to save image for', 'Failed to save in any storage directories'],
    roots: /Read-only file system|Input\/output error|Disk quota exceeded/,
    summary: 'a checkpoint failed[: {reason}]',
  },

  // Manual transitions
  {
    cause: 'transition-refused',
    variant: 'automatic-failover',
    text: [
      'Refusing to manually manage HA state',
      'Manual HA control for this NameNode is disallowed',
      'FORCEFENCE and FORCEACTIVE flags not supported',
    ],
    summary: 'manual transitions are refused while automatic failover is enabled',
  },
  {
    cause: 'transition-refused',
    variant: 'observer',
    text: textOf('observer-ineligible'),
    summary: 'the NameNode is an observer, and so refused to become active',
  },
  {
    cause: 'transition-refused',
    variant: 'target',
    text: ['Cannot be failover target', 'is not ready to become active', "Can't failover to an {word} service"],
    summary: 'the target NameNode cannot take over in its present state',
  },
];

/** Causes of incidents, which are problems when a command meets them or no failover is affected. */
export const GENERAL_CAUSES: readonly KnownProblem[] = [
  {
    // Hadoop 2 names a metric after the JournalNode's address, which is null if it is unresolved.
    cause: 'name-resolution',
    text: textOf('journal-unresolved'),
    requires: /IPCLoggerChannelMetrics/,
    roots: /NullPointerException/,
    summary: 'the name of a JournalNode did not resolve',
  },
  {
    ...UNRESOLVED,
    requires: CALLS_JOURNAL_NODE,
    summary: 'the name of a JournalNode[ ({host})] did not resolve',
  },
  {
    ...UNRESOLVED,
    summary: 'a host name[ ({host})] did not resolve',
    condition: 'name-resolution/maybe-nameservice',
  },
  {
    cause: 'kerberos',
    variant: 'secure-datanode',
    condition: 'security-refused/datanode',
    text: ['Cannot start secure DataNode'],
    summary: 'a secure DataNode needs either privileged ports, or SASL with HTTPS',
  },
  {
    cause: 'kerberos',
    variant: 'block-tokens',
    condition: 'security-refused/block-tokens',
    text: ['Security is enabled but block access tokens'],
    summary: 'Kerberos is enabled, but block tokens are not',
  },
  ...KERBEROS_REASONS.map(
    ({ condition, stated, text }): KnownProblem => ({
      cause: 'kerberos',
      variant: condition,
      condition,
      text: [...textOf('kerberos-failed'), 'No valid credentials provided', 'Failure unspecified at GSS-API level'],
      requires: stated,
      // The reason is in a message around the root, which is then an error of the cipher or the socket.
      roots: /(?:GSS|Krb\w*|Login|KerberosAuth|GeneralSecurity)Exception|java\.net\./,
      harmless: true,
      summary: `Kerberos authentication failed ${text}`,
    }),
  ),
  {
    cause: 'kerberos',
    text: [
      ...textOf('kerberos-failed'),
      'No valid credentials provided',
      'Client cannot authenticate via',
      'SIMPLE authentication is not enabled',
      'Server asks us to fall back to SIMPLE auth',
      "Failed to specify server's Kerberos principal name",
      'Kerberos principal name does NOT have the expected hostname part',
      "config doesn't have a keytab",
      "Can't get Kerberos realm",
      'Unable to obtain password from user',
    ],
    roots: /GSSException|Krb\w*Exception|LoginException|Asn1Exception/,
    harmless: true,
    summary: 'Kerberos authentication failed[: {reason}]',
  },
  {
    cause: 'zk-auth',
    text: textOf('zk-denied'),
    harmless: true,
    summary: 'ZooKeeper denied access[: {reason}]',
  },
  { cause: 'out-of-memory', text: textOf('out-of-memory'), summary: 'its JVM ran out of memory[: {reason}]' },
  {
    cause: 'journal-storage',
    variant: 'no-space',
    text: textOf('no-space'),
    only: 'journalnode',
    harmless: true,
    summary: 'its disk is full',
  },
  {
    cause: 'journal-storage',
    variant: 'no-space',
    text: textOf('no-space'),
    requires: QUOTES_JOURNAL_NODE,
    harmless: true,
    summary: 'the disk of a JournalNode is full',
  },
  {
    cause: 'disk-full',
    text: textOf('no-space'),
    harmless: true,
    summary: 'a disk is full',
  },
  {
    cause: 'journal-storage',
    variant: 'not-formatted',
    text: textOf('journal-unformatted'),
    harmless: true,
    summary: 'a JournalNode directory is not formatted',
  },
  {
    cause: 'journal-down',
    text: textOf('quorum-failed'),
    requires: /Connect(?:ion refused|Exception|TimeoutException)|NoRouteToHost|on connection exception/,
    details: ['{peer}: Call From', '{peer}: No Route'],
    harmless: true,
    summary: 'it could not connect to enough JournalNodes[, among them {peer}]',
    missingLogs: ["the JournalNodes' logs"],
  },
  {
    cause: 'journal-timeout',
    text: [
      ...textOf('quorum-timeout'),
      'Timed out waiting for response from loggers',
      'Timed out waiting for format()',
    ],
    roots: /concurrent\.TimeoutException/,
    harmless: true,
    summary: 'the JournalNodes did not answer in time',
  },
  {
    ...UNREADABLE_EDITS,
    requires: /failing over to edit log/,
    survived: true,
    summary: 'one copy of an edit log segment was damaged or could not be fetched, so it tried the next',
  },
  {
    ...UNREADABLE_EDITS,
    summary: 'it could not read the edit log[ at transaction {txid}]. The segment is damaged or could not be fetched',
  },
];
