/** The words that runbooks share: shell variables, groups of hosts, and the steps that have no command. */

/**
 * What an operator sets each variable to. A runbook can word one differently. rehearsal/values.ts and
 * cluster/values.ts fill them in.
 */
export const VARIABLES = {
  NAMESERVICE: 'The nameservice ID, such as mycluster',
  ACTIVE_ID: 'The ID of the NameNode that is active when you begin, such as nn1',
  ACTIVE_RPC: 'The value of dfs.namenode.rpc-address for $ACTIVE_ID, such as nn1.example.com:8020',
  ACTIVE_HTTP: 'The HTTP address of $ACTIVE_ID, as host:port',
  STANDBY_ID: 'The ID of a standby NameNode, such as nn2',
  STANDBY_RPC: 'The value of dfs.namenode.rpc-address for $STANDBY_ID',
  OTHER_ID: 'On the host of $ACTIVE_ID, the ID $STANDBY_ID. On the other hosts, $ACTIVE_ID',
  OTHER_RPC: 'The value of dfs.namenode.rpc-address for $OTHER_ID',
  AFFECTED_ID: 'The ID of the affected NameNode, such as nn1',
  OBSERVER_IDS: 'The IDs of the NameNodes that are meant to be observers, separated by commas, or empty',
  THIS_HOST: 'The name of the host where you are, as the configuration spells it',
  THIS_ID: 'The ID of the NameNode on the host where you are',
  THIS_RPC: 'The value of dfs.namenode.rpc-address for the NameNode on the host where you are',
  THIS_NEW_RPC: 'The new address of the NameNode on the host where you are, such as nn1.example.com:8022',
  NEW_RPCS: 'The new addresses as host:port, separated by commas, in the order of dfs.ha.namenodes.$NAMESERVICE',
  THIS_HTTP: 'The HTTP address of the NameNode on the host where you are, as host:port',
  THIS_JN_HTTP: 'The HTTP address of the JournalNode on the host where you are, as host:port',
  THIS_DN_HTTP: 'The HTTP address of the DataNode on the host where you are, as host:port',
  THIS_DN_IPC: 'dfs.datanode.ipc.address with the name of the host where you are, such as dn1.example.com:9867',
  DATANODE_HOSTS: 'The hosts of the DataNodes, separated by commas',
  LOST_HOSTS: 'The hosts of DATANODE_HOSTS that you have to skip, separated by commas, or empty',
  ALL_NN_HTTP: 'The HTTP addresses of all NameNodes, as host:port separated by commas',
  WEB_SCHEME: 'https if dfs.http.policy is HTTPS_ONLY, and then every HTTP address is the HTTPS one. Default: http',
  JN_HOST: 'The host of the affected JournalNode, as the configuration spells it',
  GOOD_JN_HOST: 'The host of a healthy JournalNode, as the configuration spells it',
  NAME_DIR: 'The first working directory of dfs.namenode.name.dir, as a plain path',
  NAME_DIRS: 'Every directory of dfs.namenode.name.dir and dfs.namenode.edits.dir, as plain paths separated by commas',
  INCOMING_IMAGES: 'Every directory of dfs.namenode.name.dir followed by /incoming, separated by commas',
  INCOMING_EDITS: 'The same for dfs.namenode.edits.dir, which by default has the name directories',
  NEEDS_IMAGE: 'yes if a plain bootstrap has not worked, and otherwise no, which a step prints',
  RUN_ID: 'A word that no earlier run has used, such as 20270131. What is set aside gets it as a suffix',
  MISSING_BLOCKS: 'How many missing blocks you know of and accept. Default: 0',
  EDITS_DIR: 'The first directory of dfs.namenode.edits.dir, which by default is the name directory',
  JOURNAL_DIR: "dfs.journalnode.edits.dir followed by the journal's name, such as /data/jn/mycluster",
  DATA_DIR: 'The first directory of dfs.datanode.data.dir, as a plain path',
  DATA_DIRS: 'Every directory of dfs.datanode.data.dir, as plain paths separated by commas',
  CONF_DIR: "Hadoop's configuration directory, such as /etc/hadoop/conf",
  ZK_HOST: 'The host of the affected ZooKeeper server, as ha.zookeeper.quorum spells it',
  ZK_DATA_DIR: 'dataDir of zoo.cfg',
  ZK_LOG_DIR: 'dataLogDir of zoo.cfg, or dataDir if that is not set',
  BACKUP_DIR: 'A directory for backups, on a volume that HDFS does not use, with the same path on every host',
  OPEN_SEGMENT: 'The name of the newest edits_inprogress file of $ACTIVE_ID, which a precondition prints',
  LAST_TXID: 'The last transaction in the local edits of $ACTIVE_ID, which a step prints',
  GENERATION_STAMP: 'The newest generation stamp that $ACTIVE_ID has given to a block, which a step prints',
  SEGMENT: "The corrupt segment's file name, such as edits_0000000000000000101-0000000000000000200",
  BLOCK_POOL_ID: "The block pool that holds this nameservice's blocks on the DataNodes, which a precondition prints",
  NAMESPACE_ID: 'The namespaceID of that block pool, which a precondition prints',
  CLUSTER_ID: "The clusterID in a DataNode's VERSION file, which a precondition prints",
  FORMATTED_POOL_ID: 'The blockpoolID in the VERSION file of $STANDBY_ID when you begin',
  FENCING_METHODS: 'The present value of dfs.ha.fencing.methods',
  ZK_QUORUM: 'The ZooKeeper servers, such as zk1:2181,zk2:2181,zk3:2181',
  SHARED_EDITS: 'The present value of dfs.namenode.shared.edits.dir',
  ALL_SHARED_EDITS: 'dfs.namenode.shared.edits.dir with both the old and the new host',
  NEW_SHARED_EDITS: "dfs.namenode.shared.edits.dir with the new host in place of the old JournalNode's",
  NAMENODE_IDS: 'The present value of dfs.ha.namenodes.$NAMESERVICE, such as nn1,nn2',
  NEW_HOST: 'The name of the new host, as the configuration will spell it',
  NEW_ID: 'The ID of the new NameNode, such as nn3',
  NEW_RPC: 'The RPC address of the new NameNode, as host:port',
  NEW_HTTP: 'The HTTP address of the new NameNode, as host:port',
  KEY: 'The configuration key that you are changing, such as dfs.namenode.checkpoint.txns',
  VALUE: 'Its new value',
  OLD_VERSION: 'The version of Hadoop before the upgrade, such as 3.3.6',
  NEW_VERSION: 'The version of Hadoop after the upgrade, such as 3.4.3',
  ROLLBACK_TXID: "The number in the rollback image's name without its leading zeros, which a precondition prints",
  DISCARD_WRITES: 'yes, to confirm that everything written since the upgrade was prepared may be discarded',
  APPENDED_ARE_SAVED:
    'yes, only if a precondition lists appended files, and you have copies of them outside this cluster',
  DAMAGE_IS_ACCEPTED: 'yes, only if a step reports missing blocks, and HDFS is to serve without them',
  WAS_LAST_ACTIVE: "yes, only if the ZKFCs' logs show that $ACTIVE_ID was the last active NameNode before the format",
  UNSEEN_MAY_BE_LOST: 'yes, only if a step lists DataNodes or disks, and any newer blocks on them may be deleted',
  NO_FURTHER_DATANODE:
    'yes, to confirm that the cluster has no DataNode, running or not, that the steps have not named',
  NAMESPACE_IS_CURRENT: 'yes, only if a precondition doubts the namespace, and it was not restored from an older copy',
  UNSEEN_WILL_ROLL_BACK: 'yes, only if a step lists DataNodes, and each will get -rollback at its next start',
} as const;

export type Variable = keyof typeof VARIABLES;

/** The value of INCOMING_IMAGES or INCOMING_EDITS. */
export const incomingIn = (directories: readonly string[]): string =>
  directories.map((directory) => `${directory}/incoming`).join(',');

/** The variables with which an operator agrees to something. The script asks these questions instead. */
export const CONSENTS = {
  DISCARD_WRITES: 'May everything that was written since the upgrade was prepared be discarded?',
  APPENDED_ARE_SAVED: 'The rollback can damage these files. Do you have copies of them outside this cluster?',
  DAMAGE_IS_ACCEPTED: 'No more blocks are being reported. Leave safe mode without the missing ones?',
  WAS_LAST_ACTIVE:
    "ZooKeeper does not show which NameNode was active before the format. Do the ZKFCs' logs show that it was the " +
    'one that you are restoring?',
  UNSEEN_MAY_BE_LOST:
    'These DataNodes or disks were not compared with the restored namespace. May any newer blocks on them be deleted?',
  NO_FURTHER_DATANODE:
    'A DataNode that is down and in no list cannot be seen, and will delete its newer blocks when it returns. Are ' +
    'you sure that the cluster has no further DataNode?',
  NAMESPACE_IS_CURRENT:
    'Once it is active and out of safe mode, this NameNode has every block deleted that it does not know. Are you ' +
    'sure that its namespace is the newest, and was not restored from an older copy?',
  UNSEEN_WILL_ROLL_BACK:
    'This run cannot roll these DataNodes back. One that starts without -rollback deletes the blocks that the ' +
    'rollback restores. Will you keep each down until you start it with that option?',
} as const satisfies Partial<Record<Variable, string>>;

export type ConsentVariable = keyof typeof CONSENTS;

/** Where a step runs, as it continues "On ...". rehearsal/cast.ts selects the lab's hosts. */
export const HOST_GROUPS = {
  'any': 'any host',
  'active': 'the host of $ACTIVE_ID',
  'standby': 'the host of $STANDBY_ID',
  'namenode': "the affected NameNode's host",
  'namenodes': 'each NameNode host in turn',
  'other-namenodes': 'each NameNode host in turn, except that of $ACTIVE_ID',
  'journalnode': "the affected JournalNode's host",
  'good-journalnode': '$GOOD_JN_HOST',
  'journalnodes': 'each JournalNode host in turn',
  'other-journalnodes': 'each of the other JournalNode hosts in turn',
  'datanode': 'any DataNode host',
  'datanodes': 'each DataNode host in turn',
  'zookeeper': "the affected ZooKeeper server's host",
  'other-zookeepers': 'each of the other ZooKeeper hosts',
  'new': 'the new host',
  'all': 'each host of a JournalNode, NameNode or DataNode',
} as const;

export type HostGroup = keyof typeof HOST_GROUPS;

/** The groups that a group includes, besides itself. */
const INCLUDED: Readonly<Partial<Record<HostGroup, readonly HostGroup[]>>> = {
  'namenodes': ['active', 'standby', 'namenode', 'other-namenodes'],
  'other-namenodes': ['standby'],
  'journalnodes': ['journalnode', 'good-journalnode', 'other-journalnodes'],
  'other-journalnodes': ['good-journalnode'],
  'datanodes': ['datanode'],
};

export const includesGroup = (outer: HostGroup, inner: HostGroup): boolean =>
  outer === inner || (INCLUDED[outer]?.includes(inner) ?? false);

/** The preconditions that `--cluster` can observe. cluster/facts.ts decides them. */
export const FACTS = [
  'active-is-active',
  'standby-is-standby',
  'is-not-active',
  'namenode-is-ready',
  'observers-are-listed',
  'zkfc-runs',
  'fencing-is-configured',
  'old-active-is-down',
  'safe-mode-is-manual',
  'edits-are-on-journalnodes',
  'three-journalnodes',
  'journal-has-majority',
  'journal-takes-part',
  'only-one-journal',
  'only-one-nameservice',
  'tails-finalized-segments',
  'no-missing-blocks',
  'zookeeper-serves',
  'zookeeper-answers',
] as const;

export type Fact = (typeof FACTS)[number];

/**
 * What rules.ts requires a check to have shown before certain changes:
 * - `stopped`: a daemon has no process.
 * - `dispensable`: the storage that the step sets aside has nothing that the cluster needs.
 * - `quorum`: the other JournalNodes are a majority that takes edits.
 * - `no-newer-block`, `no-newer-image`, `reported`: the DataNodes and other NameNodes agree with a restored namespace.
 * - `no-later-active`: ZooKeeper's breadcrumb does not show that another NameNode was active after the restored one.
 */
export const PROOFS = [
  'stopped',
  'dispensable',
  'quorum',
  'no-newer-block',
  'no-newer-image',
  'reported',
  'no-later-active',
] as const;

export type Proof = (typeof PROOFS)[number];

/** Work that has no portable command. A rehearsal performs its effect on the lab. */
export const MANUAL_ACTIONS = ['replace-journal-disk', 'free-space', 'install-new', 'install-old'] as const;

export type ManualAction = (typeof MANUAL_ACTIONS)[number];

/**
 * `$NAME` or `${NAME}`. `${NAME%:*}` is an address without its port, `${NAME%/}` has no final slash, and
 * `${NAME:-word}` has a default. HALAB_ROOT, the directory of a lab's host, is not a runbook's variable.
 */
const REFERENCE = /\$\{?(?!HALAB_)([A-Z][A-Z_]*)(?:(?<=\{\w+)(?:(%:\*|%\/)|:-\w+)?\})?/g;

/** The names of the upper-case shell variables in a text. */
export const variablesIn = (text: string): readonly string[] =>
  [...text.matchAll(REFERENCE)].map(([, name = '']) => name);

export const isVariable = (name: string): name is Variable => Object.hasOwn(VARIABLES, name);

/** Replaces the variables in a text that no shell reads, such as a configuration value. Undefined keeps one. */
export const expand = (text: string, valueFor: (name: Variable) => string | undefined): string =>
  text.replace(REFERENCE, (reference, name: string, cut?: string) => {
    const value = isVariable(name) ? valueFor(name) : undefined;
    return (cut === undefined ? value : value?.replace(cut === '%/' ? /\/$/ : /:[^:]*$/, '')) ?? reference;
  });

/** The command with values in place of its variables. Runbooks have variables only within double quotes. */
export const expandCommand = (command: string, valueFor: (name: Variable) => string | undefined): string =>
  expand(command, (name) => valueFor(name)?.replace(/["$\\`]/g, '\\$&'));
