/** The keys of Hadoop 3.3.6 that are about data, but for those of `dfs.namenode.`: as keys-working.ts and its like. */

export const WORKING_DATANODE_KEYS: Readonly<Record<string, string>> = {
  'dfs.blockreport.incremental.intervalMsec': 'blocks that came are told together, so often at the most; 0: at once',
  'dfs.blockreport.initialDelay': 'the first report of all blocks comes within this time',
  'dfs.blockreport.intervalMsec': 'between two reports of all blocks',
  'dfs.blockreport.split.threshold': 'from so many blocks on, each directory is reported by itself',
  'dfs.block.scanner.volume.bytes.per.second':
    'blocks are read so fast, on each disk, to find those whose bytes have changed; 0: they are not',
  'dfs.datanode.address': 'data transfer',
  'dfs.datanode.balance.bandwidthPerSec': 'bytes a second for blocks that are moved; dfsadmin changes it',
  'dfs.datanode.balance.max.concurrent.moves': 'blocks that are moved at once',
  'dfs.datanode.bp-ready.timeout': 'so long whoever wants a block waits for a DataNode that has just begun',
  'dfs.datanode.data.dir': 'absolute paths or file: addresses, [SSD] and the like before them',
  'dfs.datanode.directoryscan.interval':
    'between two looks at what files are there; below 0: none. What came or went is in the next report of all blocks',
  'dfs.datanode.directoryscan.threads': 'disks that are looked at together',
  'dfs.datanode.directoryscan.throttle.limit.ms.per.sec': 'of each second the look takes so many milliseconds',
  'dfs.datanode.du.reserved':
    'bytes of each directory that are left for others; .ssd and the like behind it: of such disks',
  'dfs.datanode.du.reserved.calculator': "one of Hadoop's four: bytes, percent, the more or the less of the two",
  'dfs.datanode.du.reserved.pct': 'percent of each directory that are left for others',
  'dfs.datanode.failed.volumes.tolerated': 'directories that may fail before it ends',
  'dfs.datanode.hostname':
    'the name that a DataNode reports; in a lab only `-D` sets it, because hosts share the files',
  'dfs.datanode.http.address': '/jmx, /conf',
  'dfs.datanode.ipc.address': 'recovery of blocks, dfsadmin',
  'dfs.datanode.max.transfer.threads': 'transfers at once; more are refused',
  'dfs.datanode.restart.replica.expiration': 'so long after a restart for an upgrade writers find their blocks',
  'dfs.datanode.scan.period.hours': 'each block is read once in this time; 0: in 504 hours, below 0: never',
  'dfs.datanode.socket.reuse.keepalive': 'how long a connection waits for its next operation',
  'dfs.datanode.slow.io.warning.threshold.ms':
    'writing to a disk or to the next DataNode that takes longer is told in the log',
  'dfs.datanode.synconclose': 'a finished block is on disk before that is acknowledged',
  'dfs.datanode.use.datanode.hostname': 'other DataNodes are sought by name',
  'dfs.block.invalidate.limit': 'deletions that one DataNode is told of at once',
  'dfs.hosts': 'a file with the only DataNodes that may register, by address or by name',
  'dfs.hosts.exclude': 'a file with DataNodes that are to leave: decommissioned, or not let in',
  'dfs.heartbeat.interval': "of DataNodes; NameNodes' patience follows from it",
};

export const DATANODE_KEYS_WITHOUT_MEANING: readonly (readonly [note: string, keys: string])[] = [
  [
    'one thread does all: there are no handlers, queues or locks to size',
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
    'only simple authentication is offered',
    `dfs.datanode.kerberos.principal dfs.datanode.keytab.file dfs.datanode.httpserver.filter.handlers`,
  ],
  ['there is no JVM: no class can be loaded', `dfs.datanode.plugins dfs.datanode.fsdataset.volume.choosing.policy`],
  ['there is no balancer of disks', `dfs.disk.balancer.*`],
  [
    'a reader gets its bytes over the connection: no files are shared, no page cache is steered',
    `dfs.datanode.drop.cache.behind.* dfs.datanode.readahead.bytes dfs.datanode.shared.file.descriptor.paths
    dfs.datanode.sync.behind.writes dfs.datanode.sync.behind.writes.in.background dfs.datanode.transferTo.allowed`,
  ],
  [
    'sockets are as Node has them',
    `dfs.datanode.socket.write.timeout dfs.datanode.transfer.socket.recv.buffer.size
    dfs.datanode.transfer.socket.send.buffer.size`,
  ],
  ['not done: disks are looked at by heartbeats and when a call fails', `dfs.datanode.disk.check.*`],
  [
    'not done: metrics of slow disks and peers are not kept',
    `dfs.datanode.fileio.profiling.sampling.percentage dfs.datanode.enable.fileio.fault.injection
    dfs.datanode.max.disks.to.report dfs.datanode.max.nodes.to.report dfs.datanode.max.slowdisks.to.exclude
    dfs.datanode.metrics.logger.period.seconds dfs.datanode.min.outlier.detection.*
    dfs.datanode.network.counts.cache.max.size dfs.datanode.outliers.report.interval
    dfs.datanode.peer.* dfs.datanode.slowdisk.low.threshold.ms
    dfs.datanode.slowpeer.low.threshold.ms`,
  ],
  [
    'not done: the default is what is done',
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
