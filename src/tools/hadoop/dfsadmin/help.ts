/**
 * What `hdfs dfsadmin -help` says of each command, in Hadoop 3.3.6's words; test/apache holds it against the original.
 * A few of its lines end with a blank, which no editor may take away: they are written `\x20`.
 */

/** In the order of the whole help. */
export const HELP: Readonly<Record<string, string>> = Object.freeze({
  report: `-report [-live] [-dead] [-decommissioning] [-enteringmaintenance] [-inmaintenance] [-slownodes]:
\tReports basic filesystem information and statistics.\x20
\tThe dfs usage can be different from "du" usage, because it
\tmeasures raw space used by replication, checksums, snapshots
\tand etc. on all the DNs.
\tOptional flags may be used to filter the list of displayed DNs.
`,
  safemode: `-safemode <enter|leave|get|wait|forceExit>:  Safe mode maintenance command.
\t\tSafe mode is a Namenode state in which it
\t\t\t1.  does not accept changes to the name space (read-only)
\t\t\t2.  does not replicate or delete blocks.
\t\tSafe mode is entered automatically at Namenode startup, and
\t\tleaves safe mode automatically when the configured minimum
\t\tpercentage of blocks satisfies the minimum replication
\t\tcondition.  Safe mode can also be entered manually, but then
\t\tit can only be turned off manually as well.
`,
  saveNamespace: `-saveNamespace [-beforeShutdown]:\tSave current namespace into storage directories and reset edits\x20
\t\t log. Requires safe mode.
\t\tIf the "beforeShutdown" option is given, the NameNode does a\x20
\t\tcheckpoint if and only if there is no checkpoint done during\x20
\t\ta time window (a configurable number of checkpoint periods).
\t\tThis is usually used before shutting down the NameNode to\x20
\t\tprevent potential fsimage/editlog corruption.
`,
  rollEdits: `-rollEdits:\tRolls the edit log.
`,
  restoreFailedStorage: `-restoreFailedStorage:\tSet/Unset/Check flag to attempt restore of failed storage replicas \
if they become available.
`,
  refreshNodes: `-refreshNodes: \tUpdates the namenode with the set of datanodes allowed to connect to the namenode.

\t\tNamenode re-reads datanode hostnames from the file defined by\x20
\t\tdfs.hosts, dfs.hosts.exclude configuration parameters.
\t\tHosts defined in dfs.hosts are the datanodes that are part of\x20
\t\tthe cluster. If there are entries in dfs.hosts, only the hosts\x20
\t\tin it are allowed to register with the namenode.

\t\tEntries in dfs.hosts.exclude are datanodes that need to be\x20
\t\tdecommissioned. Datanodes complete decommissioning when\x20
\t\tall the replicas from them are replicated to other datanodes.
\t\tDecommissioned nodes are not automatically shutdown and\x20
\t\tare not chosen for writing new replicas.
`,
  finalizeUpgrade: `-finalizeUpgrade: Finalize upgrade of HDFS.
\t\tDatanodes delete their previous version working directories,
\t\tfollowed by Namenode doing the same.
\t\tThis completes the upgrade process.
`,
  rollingUpgrade: `-rollingUpgrade [<query|prepare|finalize>]:
     query: query the current rolling upgrade status.
   prepare: prepare a new rolling upgrade.
  finalize: finalize the current rolling upgrade.`,
  upgrade: `-upgrade <query | finalize>:
     query: query the current upgrade status.
  finalize: finalize the upgrade of HDFS (equivalent to -finalizeUpgrade.`,
  metasave: `-metasave <filename>: \tSave Namenode's primary data structures
\t\tto <filename> in the directory specified by hadoop.log.dir property.
\t\t<filename> is overwritten if it exists.
\t\t<filename> will contain one line for each of the following
\t\t\t1. Datanodes heart beating with Namenode
\t\t\t2. Blocks waiting to be replicated
\t\t\t3. Blocks currrently being replicated
\t\t\t4. Blocks waiting to be deleted
`,
  setQuota: `-setQuota <quota> <dirname>...<dirname>: Set the quota <quota> for each directory <dirName>.
\t\tThe directory quota is a long integer that puts a hard limit
\t\ton the number of names in the directory tree
\t\tFor each directory, attempt to set the quota. An error will be reported if
\t\t1. quota is not a positive integer, or
\t\t2. User is not an administrator, or
\t\t3. The directory does not exist or is a file.
\t\tNote: A quota of 1 would force the directory to remain empty.
`,
  clrQuota: `-clrQuota <dirname>...<dirname>: Clear the quota for each directory <dirName>.
\t\tFor each directory, attempt to clear the quota. An error will be reported if
\t\t1. the directory does not exist or is a file, or
\t\t2. user is not an administrator.
\t\tIt does not fault if the directory has no quota.`,
  setSpaceQuota: `-setSpaceQuota <quota> [-storageType <storagetype>] <dirname>...<dirname>: Set the space quota \
<quota> for each directory <dirName>.
\t\tThe space quota is a long integer that puts a hard limit
\t\ton the total size of all the files under the directory tree.
\t\tThe extra space required for replication is also counted. E.g.
\t\ta 1GB file with replication of 3 consumes 3GB of the quota.

\t\tQuota can also be specified with a binary prefix for terabytes,
\t\tpetabytes etc (e.g. 50t is 50TB, 5m is 5MB, 3p is 3PB).
\t\tFor each directory, attempt to set the quota. An error will be reported if
\t\t1. quota is not a positive integer or zero, or
\t\t2. user is not an administrator, or
\t\t3. the directory does not exist or is a file.
\t\tThe storage type specific quota is set when -storageType option is specified.
\t\tAvailable storageTypes are\x20
\t\t- DISK
\t\t- SSD
\t\t- ARCHIVE
\t\t- PROVIDED`,
  clrSpaceQuota: `-clrSpaceQuota [-storageType <storagetype>] <dirname>...<dirname>: Clear the space \
quota for each directory <dirName>.
\t\tFor each directory, attempt to clear the quota. An error will be reported if
\t\t1. the directory does not exist or is a file, or
\t\t2. user is not an administrator.
\t\tIt does not fault if the directory has no quota.
\t\tThe storage type specific quota is cleared when -storageType option is specified.
\t\tAvailable storageTypes are\x20
\t\t- DISK
\t\t- SSD
\t\t- ARCHIVE
\t\t- PROVIDED`,
  refreshServiceAcl: `-refreshServiceAcl: Reload the service-level authorization policy file
\t\tNamenode will reload the authorization policy file.
`,
  refreshUserToGroupsMappings: `-refreshUserToGroupsMappings: Refresh user-to-groups mappings
`,
  refreshSuperUserGroupsConfiguration: `-refreshSuperUserGroupsConfiguration: Refresh superuser proxy groups mappings
`,
  refreshCallQueue: `-refreshCallQueue: Reload the call queue from config
`,
  refresh: `-refresh: Arguments are <hostname:ipc_port> <resource_identifier> [arg1..argn]
\tTriggers a runtime-refresh of the resource specified by <resource_identifier> on <hostname:ipc_port>.
\tAll other args after are sent to the host.
\tThe ipc_port is determined by 'dfs.datanode.ipc.address',default is DFS_DATANODE_IPC_DEFAULT_PORT.
`,
  reconfig: `-reconfig <namenode|datanode> <host:ipc_port|livenodes> <start|status|properties>:
\tStarts or gets the status of a reconfiguration operation,\x20
\tor gets a list of reconfigurable properties.
\tThe second parameter specifies the node type
\tThe third parameter specifies host address. For start or status,\x20
\tdatanode supports livenodes as third parameter, which will start\x20
\tor retrieve reconfiguration on all live datanodes.`,
  printTopology: `-printTopology: Print a tree of the racks and their
\t\tnodes as reported by the Namenode
`,
  refreshNamenodes: `-refreshNamenodes: Takes a datanodehost:ipc_port as argument,For the given datanode
\t\treloads the configuration files,stops serving the removed
\t\tblock-pools and starts serving new block-pools.
\t\tThe ipc_port is determined by 'dfs.datanode.ipc.address',default is DFS_DATANODE_IPC_DEFAULT_PORT.
`,
  getVolumeReport: `-getVolumeReport: Takes a datanodehost:ipc_port as argument,For the given datanode,get the \
volume report.
\t\tThe ipc_port is determined by 'dfs.datanode.ipc.address',default is DFS_DATANODE_IPC_DEFAULT_PORT.
`,
  deleteBlockPool: `-deleteBlockPool: Arguments are datanodehost:ipc_port, blockpool id and an optional argument
\t\t"force". If force is passed,block pool directory for
\t\tthe given blockpool id on the given datanode is deleted
\t\talong with its contents,otherwise the directory is deleted
\t\tonly if it is empty.The command will fail if datanode is
\t\tstill serving the block pool.Refer to refreshNamenodes to
\t\tshutdown a block pool service on a datanode.
\t\tThe ipc_port is determined by 'dfs.datanode.ipc.address',default is DFS_DATANODE_IPC_DEFAULT_PORT.
`,
  setBalancerBandwidth: `-setBalancerBandwidth <bandwidth>:
\tChanges the network bandwidth used by each datanode during
\tHDFS block balancing.

\t\t<bandwidth> is the maximum number of bytes per second
\t\tthat will be used by each datanode. This value overrides
\t\tthe dfs.datanode.balance.bandwidthPerSec parameter.

\t\t--- NOTE: The new value is not persistent on the DataNode.---
`,
  getBalancerBandwidth: `-getBalancerBandwidth <datanode_host:ipc_port>:
\tGet the network bandwidth for the given datanode.
\tThis is the maximum network bandwidth used by the datanode
\tduring HDFS block balancing.

\t--- NOTE: This value is not persistent on the DataNode.---
`,
  fetchImage: `-fetchImage <local directory>:
\tDownloads the most recent fsimage from the Name Node and saves it in\tthe specified local directory.
`,
  allowSnapshot: `-allowSnapshot <snapshotDir>:
\tAllow snapshots to be taken on a directory.
`,
  disallowSnapshot: `-disallowSnapshot <snapshotDir>:
\tDo not allow snapshots to be taken on a directory any more.
`,
  shutdownDatanode: `-shutdownDatanode <datanode_host:ipc_port> [upgrade]
\tSubmit a shutdown request for the given datanode. If an optional
\t"upgrade" argument is specified, clients accessing the datanode
\twill be advised to wait for it to restart and the fast start-up
\tmode will be enabled. When the restart does not happen in time,
\tclients will timeout and ignore the datanode. In such case, the
\tfast start-up mode will also be disabled.
`,
  evictWriters: `-evictWriters <datanode_host:ipc_port>
\tMake the datanode evict all clients that are writing a block.
\tThis is useful if decommissioning is hung due to slow writers.
`,
  getDatanodeInfo: `-getDatanodeInfo <datanode_host:ipc_port>
\tGet the information about the given datanode. This command can
\tbe used for checking if a datanode is alive.
`,
  triggerBlockReport: `-triggerBlockReport [-incremental] <datanode_host:ipc_port> [-namenode <namenode_host:ipc_port>]
\tTrigger a block report for the datanode.
\tIf 'incremental' is specified, it will be an incremental
\tblock report; otherwise, it will be a full block report.
`,
  listOpenFiles: `-listOpenFiles [-blockingDecommission]
\tList all open files currently managed by the NameNode along
\twith client name and client machine accessing them.
\tIf 'blockingDecommission' option is specified, it will list the
\topen files only that are blocking the ongoing Decommission.`,
  help: `-help [cmd]: \tDisplays help for the given command or all commands if none
\t\tis specified.
`,
});
