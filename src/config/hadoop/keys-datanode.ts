/** The keys of Hadoop 3.3.6 that are about data, but for those of `dfs.namenode.`: as keys-working.ts and its like. */

export const WORKING_DATANODE_KEYS: Readonly<Record<string, string>> = {
  'dfs.blockreport.incremental.intervalMsec':
    'Minimum interval between incremental block reports; 0 reports immediately',
  'dfs.blockreport.initialDelay': 'Maximum delay before the first full block report',
  'dfs.blockreport.intervalMsec': 'Interval between full block reports',
  'dfs.blockreport.split.threshold': 'Block count from which each directory is reported separately',
  'dfs.block.scanner.volume.bytes.per.second': 'Block scanner rate per volume; 0 disables the scanner',
  'dfs.datanode.address': 'Data transfer address',
  'dfs.datanode.balance.bandwidthPerSec': 'Bandwidth for moving blocks, in bytes per second; dfsadmin can change it',
  'dfs.datanode.balance.max.concurrent.moves': 'Maximum concurrent block moves',
  'dfs.datanode.bp-ready.timeout': 'How long a block request waits for a DataNode that is still starting',
  'dfs.datanode.data.dir': 'Absolute paths or file: URIs, optionally prefixed with a storage type such as [SSD]',
  'dfs.datanode.directoryscan.interval':
    'Interval between directory scans; negative disables them. Changes appear in the next full block report',
  'dfs.datanode.directoryscan.threads': 'Number of volumes scanned concurrently',
  'dfs.datanode.directoryscan.throttle.limit.ms.per.sec': 'Milliseconds per second that the scan may run',
  'dfs.datanode.du.reserved': 'Reserved bytes per directory; a suffix such as .ssd limits it to that storage type',
  'dfs.datanode.du.reserved.calculator':
    "One of Hadoop's four calculators: absolute, percentage, or the larger or smaller of the two",
  'dfs.datanode.du.reserved.pct': 'Reserved percentage per directory',
  'dfs.datanode.failed.volumes.tolerated': 'Number of volumes that may fail before the DataNode exits',
  'dfs.datanode.hostname':
    'the name that a DataNode reports; in a lab only `-D` sets it, because hosts share the files',
  'dfs.datanode.http.address': '/jmx, /conf',
  'dfs.datanode.ipc.address': 'Block recovery and dfsadmin',
  'dfs.datanode.max.transfer.threads': 'Maximum concurrent transfers; further ones are rejected',
  'dfs.datanode.restart.replica.expiration': 'How long writers can resume their replicas after an upgrade restart',
  'dfs.datanode.scan.period.hours':
    'Period in which each block is scanned once; 0 means 504 hours, negative means never',
  'dfs.datanode.socket.reuse.keepalive': 'how long a connection waits for its next operation',
  'dfs.datanode.slow.io.warning.threshold.ms': 'Disk and downstream writes that take longer are logged',
  'dfs.datanode.synconclose': 'Sync a finalized block to disk before acknowledging it',
  'dfs.datanode.use.datanode.hostname': 'Connect to other DataNodes by host name',
  'dfs.block.invalidate.limit': 'Maximum deletions sent to a DataNode at once',
  'dfs.hosts': 'a file with the only DataNodes that may register, by address or by name',
  'dfs.hosts.exclude': 'A file of DataNodes to decommission or reject',
  'dfs.heartbeat.interval': "DataNode heartbeat interval; the NameNode's dead-node timeout derives from it",
};

export const DATANODE_KEYS_WITHOUT_MEANING: readonly (readonly [note: string, keys: string])[] = [
  [
    'the process is single-threaded, with no handlers, queues or locks to size',
    `dfs.datanode.block.id.layout.upgrade.threads dfs.datanode.fsdatasetasyncdisk.max.threads.per.volume
    dfs.datanode.handler.count dfs.datanode.lock-reporting-threshold-ms dfs.datanode.lock.*
    dfs.datanode.parallel.volumes.load.threads.num dfs.datanode.processcommands.threshold
    dfs.datanode.volumes.replica-add.threadpool.size dfs.datanode.xceiver.stop.timeout.millis
    dfs.block.scanner.volume.join.timeout.ms`,
  ],
  [
    'there is no cache of blocks in memory',
    `dfs.datanode.cache.revocation.* dfs.datanode.fsdatasetcache.max.threads.per.volume
    dfs.datanode.lazywriter.interval.sec dfs.datanode.max.locked.memory dfs.datanode.non.local.lazy.persist
    dfs.datanode.pmem.cache.* dfs.datanode.ram.disk.replica.tracker`,
  ],
  ['there is no erasure coding', `dfs.datanode.ec.*`],
  ['there is no HTTPS', `dfs.datanode.https.address`],
  [
    'only simple authentication is supported',
    `dfs.datanode.kerberos.principal dfs.datanode.keytab.file dfs.datanode.httpserver.filter.handlers`,
  ],
  ['there is no JVM: no class can be loaded', `dfs.datanode.plugins dfs.datanode.fsdataset.volume.choosing.policy`],
  ['there is no disk balancer', `dfs.disk.balancer.*`],
  [
    'there are no short-circuit reads and no page cache control',
    `dfs.datanode.drop.cache.behind.* dfs.datanode.readahead.bytes dfs.datanode.shared.file.descriptor.paths
    dfs.datanode.sync.behind.writes dfs.datanode.sync.behind.writes.in.background dfs.datanode.transferTo.allowed`,
  ],
  [
    "Node's socket defaults are used",
    `dfs.datanode.socket.write.timeout dfs.datanode.transfer.socket.recv.buffer.size
    dfs.datanode.transfer.socket.send.buffer.size`,
  ],
  ['not implemented: disks are checked at heartbeats and when an operation fails', `dfs.datanode.disk.check.*`],
  [
    'not implemented: slow disk and slow peer metrics',
    `dfs.datanode.fileio.profiling.sampling.percentage dfs.datanode.enable.fileio.fault.injection
    dfs.datanode.max.disks.to.report dfs.datanode.max.nodes.to.report dfs.datanode.max.slowdisks.to.exclude
    dfs.datanode.metrics.logger.period.seconds dfs.datanode.min.outlier.detection.*
    dfs.datanode.network.counts.cache.max.size dfs.datanode.outliers.report.interval
    dfs.datanode.peer.* dfs.datanode.slowdisk.low.threshold.ms
    dfs.datanode.slowpeer.low.threshold.ms`,
  ],
  [
    'not implemented: the default behavior applies',
    `dfs.block.scanner.skip.recent.accessed
    dfs.datanode.available-space-volume-choosing-policy.* dfs.datanode.block-pinning.enabled
    dfs.datanode.cached-dfsused.check.interval.ms dfs.datanode.data.dir.perm
    dfs.datanode.data.transfer.bandwidthPerSec dfs.datanode.data.write.bandwidthPerSec dfs.datanode.dns.*
    dfs.datanode.duplicate.replica.deletion
    dfs.datanode.fixed.volume.size dfs.datanode.http.internal-proxy.port dfs.datanode.lifeline.interval.seconds
    dfs.datanode.min.supported.namenode.version dfs.datanode.oob.timeout-ms dfs.datanode.replica.cache.*
    dfs.datanode.startup`,
  ],
];
