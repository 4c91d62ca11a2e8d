/** What earlier releases lack of Hadoop 3.3.6. test/apache/release-defaults.test.ts compares the jars. */

export interface ReleaseGaps {
  /** Keys of HDFS, HA and RPC that the release does not read. */
  readonly keys: readonly string[];
  /** Classes that a configuration can name. */
  readonly classes: readonly string[];
  /** Times that it reads as integers, so that a unit stops the daemon. */
  readonly units: readonly string[];
}

const words = (text: string): readonly string[] => text.split(/\s+/);

/** By the last release of each minor release. */
export const RELEASE_GAPS: Readonly<Record<string, ReleaseGaps>> = {
  '2.10.2': {
    keys: words(`dfs.balancer.service.interval dfs.balancer.service.retries.on.exception dfs.batched.ls.limit
      dfs.block.access.token.protobuf.enable dfs.block.placement.ec.classname dfs.block.scanner.skip.recent.accessed
      dfs.checksum.combine.mode dfs.checksum.ec.socket-timeout dfs.client.block.reader.remote.buffer.size
      dfs.client.block.write.locateFollowingBlock.max.delay.ms dfs.client.deadnode.detection.idle.sleep.ms
      dfs.client.failover.resolve-needed dfs.client.failover.resolver.impl dfs.client.failover.resolver.useFQDN
      dfs.client.fsck.connect.timeout dfs.client.fsck.read.timeout dfs.client.ignore.namenode.default.kms.uri
      dfs.client.read.striped.threadpool.size dfs.client.read.uri.cache.enabled dfs.client.read.use.cache.priority
      dfs.client.refresh.read-block-locations.ms dfs.client.refresh.read-block-locations.register-automatically
      dfs.client.refresh.read-block-locations.threads dfs.client.short.circuit.num
      dfs.data.transfer.server.tcpnodelay dfs.datanode.data.transfer.bandwidthPerSec
      dfs.datanode.data.write.bandwidthPerSec dfs.datanode.ec.reconstruct.read.bandwidthPerSec
      dfs.datanode.ec.reconstruct.write.bandwidthPerSec dfs.datanode.ec.reconstruction.stripedread.buffer.size
      dfs.datanode.ec.reconstruction.stripedread.timeout.millis dfs.datanode.ec.reconstruction.threads
      dfs.datanode.ec.reconstruction.validation dfs.datanode.ec.reconstruction.xmits.weight
      dfs.datanode.fixed.volume.size dfs.datanode.fsdatasetasyncdisk.max.threads.per.volume
      dfs.datanode.httpserver.filter.handlers dfs.datanode.lock.read.write.enabled dfs.datanode.max.disks.to.report
      dfs.datanode.max.nodes.to.report dfs.datanode.max.slowdisks.to.exclude
      dfs.datanode.min.outlier.detection.disks dfs.datanode.min.outlier.detection.nodes
      dfs.datanode.peer.metrics.min.outlier.detection.samples dfs.datanode.pmem.cache.recovery
      dfs.datanode.processcommands.threshold dfs.datanode.replica.cache.expiry.time
      dfs.datanode.slowdisk.low.threshold.ms dfs.datanode.slowpeer.low.threshold.ms
      dfs.disk.balancer.block.tolerance.percent dfs.disk.balancer.enabled dfs.disk.balancer.max.disk.errors
      dfs.disk.balancer.max.disk.throughputInMBperSec dfs.disk.balancer.plan.threshold.percent
      dfs.disk.balancer.plan.valid.interval dfs.edit.log.transfer.bandwidthPerSec dfs.edit.log.transfer.timeout
      dfs.ha.nn.not-become-active-in-safemode dfs.journalnode.edits.dir.perm dfs.journalnode.enable.sync
      dfs.journalnode.sync.interval dfs.mover.address dfs.mover.keytab.enabled dfs.namenode.audit.log.async.blocking
      dfs.namenode.audit.log.async.buffer.size dfs.namenode.audit.log.with.remote.port
      dfs.namenode.available-space-block-placement-policy.balance-local-node
      dfs.namenode.available-space-block-placement-policy.balanced-space-tolerance
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-preference-fraction
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-tolerance
      dfs.namenode.avoid.read.slow.datanode dfs.namenode.block-placement-policy.exclude-slow-nodes.enabled
      dfs.namenode.blockreport.max.lock.hold.time dfs.namenode.blockreport.queue.size dfs.namenode.caching.enabled
      dfs.namenode.corrupt.block.delete.immediately.enabled
      dfs.namenode.decommission.backoff.monitor.pending.blocks.per.lock
      dfs.namenode.decommission.backoff.monitor.pending.limit dfs.namenode.decommission.monitor.class
      dfs.namenode.ec.policies.max.cellsize dfs.namenode.ec.system.default.policy
      dfs.namenode.ec.userdefined.policy.allowed dfs.namenode.gc.time.monitor.enable
      dfs.namenode.gc.time.monitor.observation.window.ms dfs.namenode.gc.time.monitor.sleep.interval.ms
      dfs.namenode.list.reencryption.status.num.responses dfs.namenode.max.slowpeer.collect.nodes
      dfs.namenode.missing.checkpoint.periods.before.shutdown dfs.namenode.posix.acl.inheritance.enabled
      dfs.namenode.provided.enabled dfs.namenode.read.considerLoad dfs.namenode.read.considerStorageType
      dfs.namenode.reconstruction.pending.timeout-sec dfs.namenode.redundancy.considerLoad
      dfs.namenode.redundancy.considerLoad.factor dfs.namenode.redundancy.considerLoadByStorageType
      dfs.namenode.redundancy.interval.seconds dfs.namenode.redundancy.queue.restart.iterations
      dfs.namenode.reencrypt.batch.size dfs.namenode.reencrypt.edek.threads dfs.namenode.reencrypt.sleep.interval
      dfs.namenode.reencrypt.throttle.limit.handler.ratio dfs.namenode.reencrypt.throttle.limit.updater.ratio
      dfs.namenode.slowpeer.collect.interval dfs.namenode.snapshot.max.limit dfs.namenode.snapshot.skiplist.interval
      dfs.namenode.snapshot.skiplist.max.levels dfs.namenode.snapshotdiff.allow.snap-root-descendant
      dfs.namenode.snapshotdiff.listing.limit dfs.namenode.storage.dir.perm dfs.permissions.ContentSummary.subAccess
      dfs.permissions.allow.owner.set.quota dfs.protected.subdirectories.enable dfs.provided.acls.import.enabled
      dfs.provided.aliasmap.class dfs.provided.aliasmap.inmemory.batch-size dfs.provided.aliasmap.inmemory.enabled
      dfs.provided.aliasmap.inmemory.leveldb.dir dfs.provided.aliasmap.inmemory.server.log
      dfs.provided.aliasmap.load.retries dfs.provided.aliasmap.text.delimiter dfs.provided.storage.id
      dfs.qjournal.http.open.timeout.ms dfs.qjournal.http.read.timeout.ms
      dfs.storage.policy.permissions.superuser-only dfs.storage.policy.satisfier.address
      dfs.storage.policy.satisfier.datanode.cache.refresh.interval.ms
      dfs.storage.policy.satisfier.max.outstanding.paths dfs.storage.policy.satisfier.mode
      dfs.storage.policy.satisfier.queue.limit dfs.storage.policy.satisfier.recheck.timeout.millis
      dfs.storage.policy.satisfier.retry.max.attempts dfs.storage.policy.satisfier.self.retry.timeout.millis
      dfs.storage.policy.satisfier.work.multiplier.per.iteration ha.health-monitor.rpc.connect.max.retries
      ipc.client.bind.wildcard.addr ipc.server.metrics.update.runner.interval ipc.server.purge.interval
      ipc.server.reuseaddr`),
    classes: words(`org.apache.hadoop.fs.viewfs.ViewFileSystemOverloadScheme
      org.apache.hadoop.hdfs.ViewDistributedFileSystem
      org.apache.hadoop.hdfs.server.blockmanagement.AvailableSpaceRackFaultTolerantBlockPlacementPolicy
      org.apache.hadoop.hdfs.server.blockmanagement.DatanodeAdminBackoffMonitor
      org.apache.hadoop.hdfs.server.blockmanagement.DatanodeAdminDefaultMonitor
      org.apache.hadoop.hdfs.server.namenode.ha.InMemoryAliasMapFailoverProxyProvider
      org.apache.hadoop.hdfs.web.AuthFilterInitializer org.apache.hadoop.io.compress.PassthroughCodec
      org.apache.hadoop.net.DNSDomainNameResolver
      org.apache.hadoop.security.authentication.server.ProxyUserAuthenticationFilterInitializer`),
    units: words(`dfs.blockreport.initialDelay dfs.client.datanode-restart.timeout
      dfs.client.server-defaults.validity.period.ms dfs.datanode.bp-ready.timeout dfs.datanode.directoryscan.interval
      dfs.heartbeat.interval dfs.namenode.checkpoint.check.period dfs.namenode.checkpoint.period
      dfs.namenode.decommission.interval`),
  },
  '3.1.4': {
    keys: words(`dfs.balancer.service.interval dfs.balancer.service.retries.on.exception dfs.batched.ls.limit
      dfs.block.scanner.skip.recent.accessed dfs.block.scanner.volume.join.timeout.ms dfs.checksum.ec.socket-timeout
      dfs.client.block.reader.remote.buffer.size dfs.client.block.write.locateFollowingBlock.max.delay.ms
      dfs.client.deadnode.detection.enabled dfs.client.deadnode.detection.idle.sleep.ms
      dfs.client.deadnode.detection.probe.connection.timeout.ms
      dfs.client.deadnode.detection.probe.deadnode.interval.ms dfs.client.deadnode.detection.probe.deadnode.threads
      dfs.client.deadnode.detection.probe.suspectnode.interval.ms
      dfs.client.deadnode.detection.probe.suspectnode.threads dfs.client.deadnode.detection.rpc.threads
      dfs.client.failover.resolve-needed dfs.client.failover.resolver.impl dfs.client.failover.resolver.useFQDN
      dfs.client.fsck.connect.timeout dfs.client.fsck.read.timeout dfs.client.ignore.namenode.default.kms.uri
      dfs.client.read.uri.cache.enabled dfs.client.read.use.cache.priority
      dfs.client.refresh.read-block-locations.register-automatically dfs.client.refresh.read-block-locations.threads
      dfs.client.short.circuit.num dfs.datanode.data.transfer.bandwidthPerSec
      dfs.datanode.data.write.bandwidthPerSec dfs.datanode.ec.reconstruct.read.bandwidthPerSec
      dfs.datanode.ec.reconstruct.write.bandwidthPerSec dfs.datanode.ec.reconstruction.validation
      dfs.datanode.fixed.volume.size dfs.datanode.fsdatasetasyncdisk.max.threads.per.volume
      dfs.datanode.httpserver.filter.handlers dfs.datanode.lock-reporting-threshold-ms dfs.datanode.lock.fair
      dfs.datanode.lock.read.write.enabled dfs.datanode.max.disks.to.report dfs.datanode.max.nodes.to.report
      dfs.datanode.max.slowdisks.to.exclude dfs.datanode.min.outlier.detection.disks
      dfs.datanode.min.outlier.detection.nodes dfs.datanode.processcommands.threshold
      dfs.datanode.replica.cache.expiry.time dfs.datanode.slowdisk.low.threshold.ms
      dfs.datanode.slowpeer.low.threshold.ms dfs.ha.nn.not-become-active-in-safemode
      dfs.image.parallel.inode.threshold dfs.image.parallel.load dfs.image.parallel.target.sections
      dfs.image.parallel.threads dfs.namenode.audit.log.async.blocking dfs.namenode.audit.log.async.buffer.size
      dfs.namenode.audit.log.with.remote.port
      dfs.namenode.available-space-block-placement-policy.balanced-space-tolerance
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-preference-fraction
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-tolerance
      dfs.namenode.avoid.read.slow.datanode dfs.namenode.block-placement-policy.exclude-slow-nodes.enabled
      dfs.namenode.blockreport.max.lock.hold.time dfs.namenode.caching.enabled
      dfs.namenode.corrupt.block.delete.immediately.enabled
      dfs.namenode.decommission.backoff.monitor.pending.blocks.per.lock
      dfs.namenode.decommission.backoff.monitor.pending.limit dfs.namenode.decommission.monitor.class
      dfs.namenode.gc.time.monitor.enable dfs.namenode.gc.time.monitor.observation.window.ms
      dfs.namenode.gc.time.monitor.sleep.interval.ms dfs.namenode.ip-proxy-users
      dfs.namenode.max.slowpeer.collect.nodes dfs.namenode.read.considerLoad dfs.namenode.read.considerStorageType
      dfs.namenode.redundancy.considerLoadByStorageType dfs.namenode.slowpeer.collect.interval
      dfs.permissions.ContentSummary.subAccess dfs.permissions.allow.owner.set.quota
      dfs.protected.subdirectories.enable dfs.provided.acls.import.enabled dfs.provided.aliasmap.inmemory.server.log
      dfs.storage.policy.permissions.superuser-only dfs.storage.policy.satisfier.address
      dfs.storage.policy.satisfier.datanode.cache.refresh.interval.ms
      dfs.storage.policy.satisfier.max.outstanding.paths dfs.storage.policy.satisfier.mode
      dfs.storage.policy.satisfier.queue.limit dfs.storage.policy.satisfier.recheck.timeout.millis
      dfs.storage.policy.satisfier.retry.max.attempts dfs.storage.policy.satisfier.self.retry.timeout.millis
      dfs.storage.policy.satisfier.work.multiplier.per.iteration ha.health-monitor.rpc.connect.max.retries
      ipc.server.metrics.update.runner.interval ipc.server.purge.interval ipc.server.reuseaddr`),
    classes: words(`org.apache.hadoop.fs.viewfs.ViewFileSystemOverloadScheme
      org.apache.hadoop.hdfs.ViewDistributedFileSystem
      org.apache.hadoop.hdfs.server.blockmanagement.AvailableSpaceRackFaultTolerantBlockPlacementPolicy
      org.apache.hadoop.hdfs.server.blockmanagement.DatanodeAdminBackoffMonitor
      org.apache.hadoop.hdfs.server.blockmanagement.DatanodeAdminDefaultMonitor
      org.apache.hadoop.hdfs.server.namenode.ha.InMemoryAliasMapFailoverProxyProvider
      org.apache.hadoop.hdfs.web.AuthFilterInitializer org.apache.hadoop.io.compress.PassthroughCodec
      org.apache.hadoop.net.DNSDomainNameResolver
      org.apache.hadoop.security.authentication.server.ProxyUserAuthenticationFilterInitializer`),
    units: ['dfs.client.server-defaults.validity.period.ms'],
  },
  '3.2.4': {
    keys: words(`dfs.balancer.service.interval dfs.balancer.service.retries.on.exception dfs.batched.ls.limit
      dfs.block.scanner.skip.recent.accessed dfs.client.block.reader.remote.buffer.size
      dfs.client.block.write.locateFollowingBlock.max.delay.ms dfs.client.deadnode.detection.enabled
      dfs.client.deadnode.detection.idle.sleep.ms dfs.client.deadnode.detection.probe.connection.timeout.ms
      dfs.client.deadnode.detection.probe.deadnode.interval.ms dfs.client.deadnode.detection.probe.deadnode.threads
      dfs.client.deadnode.detection.probe.suspectnode.interval.ms
      dfs.client.deadnode.detection.probe.suspectnode.threads dfs.client.deadnode.detection.rpc.threads
      dfs.client.failover.resolve-needed dfs.client.failover.resolver.impl dfs.client.failover.resolver.useFQDN
      dfs.client.ignore.namenode.default.kms.uri dfs.client.read.uri.cache.enabled
      dfs.client.read.use.cache.priority dfs.client.refresh.read-block-locations.register-automatically
      dfs.client.refresh.read-block-locations.threads dfs.client.short.circuit.num
      dfs.datanode.data.transfer.bandwidthPerSec dfs.datanode.data.write.bandwidthPerSec
      dfs.datanode.ec.reconstruct.read.bandwidthPerSec dfs.datanode.ec.reconstruct.write.bandwidthPerSec
      dfs.datanode.fixed.volume.size dfs.datanode.httpserver.filter.handlers dfs.datanode.max.disks.to.report
      dfs.datanode.max.nodes.to.report dfs.datanode.max.slowdisks.to.exclude
      dfs.datanode.min.outlier.detection.disks dfs.datanode.min.outlier.detection.nodes
      dfs.datanode.replica.cache.expiry.time dfs.datanode.slowdisk.low.threshold.ms
      dfs.datanode.slowpeer.low.threshold.ms dfs.ha.nn.not-become-active-in-safemode
      dfs.image.parallel.inode.threshold dfs.image.parallel.load dfs.image.parallel.target.sections
      dfs.image.parallel.threads dfs.namenode.audit.log.with.remote.port
      dfs.namenode.available-space-block-placement-policy.balanced-space-tolerance
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-preference-fraction
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-tolerance
      dfs.namenode.avoid.read.slow.datanode dfs.namenode.block-placement-policy.exclude-slow-nodes.enabled
      dfs.namenode.blockreport.max.lock.hold.time dfs.namenode.decommission.backoff.monitor.pending.blocks.per.lock
      dfs.namenode.decommission.backoff.monitor.pending.limit dfs.namenode.decommission.monitor.class
      dfs.namenode.gc.time.monitor.enable dfs.namenode.gc.time.monitor.observation.window.ms
      dfs.namenode.gc.time.monitor.sleep.interval.ms dfs.namenode.ip-proxy-users
      dfs.namenode.max.slowpeer.collect.nodes dfs.namenode.read.considerLoad dfs.namenode.read.considerStorageType
      dfs.namenode.redundancy.considerLoadByStorageType dfs.namenode.slowpeer.collect.interval
      dfs.permissions.allow.owner.set.quota dfs.protected.subdirectories.enable dfs.provided.acls.import.enabled
      dfs.storage.policy.permissions.superuser-only ha.health-monitor.rpc.connect.max.retries
      ipc.server.metrics.update.runner.interval ipc.server.reuseaddr`),
    classes: words(`org.apache.hadoop.hdfs.ViewDistributedFileSystem
      org.apache.hadoop.hdfs.server.blockmanagement.AvailableSpaceRackFaultTolerantBlockPlacementPolicy
      org.apache.hadoop.hdfs.server.blockmanagement.DatanodeAdminBackoffMonitor
      org.apache.hadoop.hdfs.server.blockmanagement.DatanodeAdminDefaultMonitor
      org.apache.hadoop.hdfs.web.AuthFilterInitializer org.apache.hadoop.io.compress.PassthroughCodec
      org.apache.hadoop.net.DNSDomainNameResolver
      org.apache.hadoop.security.authentication.server.ProxyUserAuthenticationFilterInitializer`),
    units: ['dfs.client.server-defaults.validity.period.ms'],
  },
};
