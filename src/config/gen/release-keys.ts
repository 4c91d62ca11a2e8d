/** What each release changes in the keys of the one before it. Written by `npm run gen:release-keys`. */

export const HADOOP_KEY_CHANGES = {
  '2.10.2': {
    'boolean': `
      adl.feature.ownerandgroup.enableupn dfs.balancer.keytab.enabled dfs.block.access.token.enable
      dfs.client.block.write.replace-datanode-on-failure.best-effort
      dfs.client.block.write.replace-datanode-on-failure.enable dfs.client.cache.drop.behind.reads
      dfs.client.cache.drop.behind.writes dfs.client.deadnode.detection.enabled dfs.client.domain.socket.data.traffic
      dfs.client.failover.random.order dfs.client.https.need-auth dfs.client.mmap.enabled dfs.client.read.shortcircuit
      dfs.client.read.shortcircuit.skip.checksum dfs.client.retry.policy.enabled dfs.client.use.datanode.hostname
      dfs.client.use.legacy.blockreader dfs.client.use.legacy.blockreader.local
      dfs.client.write.byte-array-manager.enabled dfs.data.transfer.client.tcpnodelay
      dfs.datanode.block-pinning.enabled dfs.datanode.drop.cache.behind.reads dfs.datanode.drop.cache.behind.writes
      dfs.datanode.duplicate.replica.deletion dfs.datanode.enable.fileio.fault.injection
      dfs.datanode.hdfs-blocks-metadata.enabled dfs.datanode.lock.fair dfs.datanode.non.local.lazy.persist
      dfs.datanode.peer.stats.enabled dfs.datanode.sync.behind.writes dfs.datanode.sync.behind.writes.in.background
      dfs.datanode.synconclose dfs.datanode.transferTo.allowed dfs.datanode.use.datanode.hostname
      dfs.datatransfer.client.variablewhitelist.enable dfs.datatransfer.server.variablewhitelist.enable
      dfs.encrypt.data.overwrite.downstream.derived.qop dfs.encrypt.data.transfer dfs.ha.allow.stale.reads
      dfs.ha.automatic-failover.enabled dfs.ha.standby.checkpoints dfs.ha.tail-edits.in-progress
      dfs.http.client.retry.policy.enabled dfs.https.enable dfs.image.compress dfs.image.parallel.load
      dfs.image.string-tables.expanded dfs.namenode.acls.enabled dfs.namenode.audit.log.async
      dfs.namenode.audit.log.token.tracking.id dfs.namenode.avoid.read.stale.datanode
      dfs.namenode.avoid.write.stale.datanode dfs.namenode.block-placement-policy.default.prefer-local-node
      dfs.namenode.datanode.registration.ip-hostname-check dfs.namenode.delegation.token.always-use
      dfs.namenode.edits.asynclogging dfs.namenode.edits.noeditlogchannelflush dfs.namenode.enable.log.stale.datanode
      dfs.namenode.enable.retrycache dfs.namenode.fslock.fair dfs.namenode.lock.detailed-metrics.enabled
      dfs.namenode.name.dir.restore dfs.namenode.reject-unresolved-dn-topology-mapping
      dfs.namenode.replication.considerLoad dfs.namenode.send.qop.enabled dfs.namenode.snapshot.capture.openfiles
      dfs.namenode.snapshot.skip.capture.accesstime-only-change dfs.namenode.state.context.enabled
      dfs.namenode.support.allow.format dfs.namenode.top.enabled dfs.namenode.xattrs.enabled dfs.permissions.enabled
      dfs.pipeline.ecn dfs.quota.by.storage.type.enabled dfs.reformat.disabled dfs.storage.policy.enabled
      dfs.support.append dfs.use.dfs.network.topology dfs.webhdfs.enabled dfs.webhdfs.oauth2.enabled
      dfs.webhdfs.rest-csrf.enabled dfs.webhdfs.use.ipc.callq dfs.xframe.enabled fs.automatic.close
      fs.client.resolve.remote.symlinks fs.client.resolve.topology.enabled fs.har.impl.disable.cache
      hadoop.caller.context.enabled hadoop.http.authentication.simple.anonymous.allowed
      hadoop.http.cross-origin.enabled hadoop.http.logs.enabled hadoop.jetty.logs.serve.aliases
      hadoop.registry.rm.enabled hadoop.registry.secure hadoop.security.authorization
      hadoop.security.credential.clear-text-fallback hadoop.security.dns.log-slow-lookups.enabled
      hadoop.security.group.mapping.ldap.ssl hadoop.security.group.mapping.providers.combined
      hadoop.security.groups.cache.background.reload hadoop.security.instrumentation.requires.admin
      hadoop.security.sasl.variablewhitelist.enable hadoop.security.token.service.use_ip
      hadoop.shell.missing.defaultFs.warning hadoop.ssl.enabled hadoop.ssl.require.client.cert
      hadoop.workaround.non.threadsafe.getpwuid io.compression.codec.lz4.use.lz4hc io.native.lib.available
      io.skip.checksum.errors ipc.client.fallback-to-simple-auth-allowed ipc.client.low-latency ipc.client.ping
      ipc.client.tcpnodelay ipc.server.log.slow.rpc ipc.server.tcpnodelay nfs.allow.insecure.ports
      rpc.metrics.quantile.enable`,
    'class': `
      dfs.block.replicator.classname dfs.data.transfer.saslproperties.resolver.class
      dfs.datanode.du.reserved.calculator dfs.datanode.fsdataset.factory dfs.datanode.fsdataset.volume.choosing.policy
      dfs.datanode.plugins dfs.datanode.ram.disk.replica.tracker dfs.namenode.hosts.provider.classname
      dfs.namenode.inode.attributes.provider.class dfs.namenode.plugins dfs.net.topology.impl
      dfs.trustedchannel.resolver.class dfs.webhdfs.oauth2.access.token.provider fs.getspaceused.classname
      fs.trash.classname hadoop.http.filter.initializers hadoop.security.group.mapping
      hadoop.security.group.mapping.ldap.ctx.factory.class hadoop.security.impersonation.provider.class
      hadoop.security.saslproperties.resolver.class hadoop.security.secure.random.impl
      hadoop.ssl.keystores.factory.class net.topology.impl net.topology.node.switch.mapping.impl`,
    'decimal': `
      dfs.datanode.available-space-volume-choosing-policy.balanced-space-preference-fraction
      dfs.namenode.available-space-block-placement-policy.balanced-space-preference-fraction
      dfs.namenode.checkpoint.check.quiet-multiplier dfs.namenode.edit.log.autoroll.multiplier.threshold
      dfs.namenode.invalidate.work.pct.per.iteration dfs.namenode.lifeline.handler.ratio
      dfs.namenode.path.based.cache.block.map.allocation.percent dfs.namenode.replication.considerLoad.factor
      dfs.namenode.replqueue.threshold-pct dfs.namenode.retrycache.heap.percent dfs.namenode.safemode.threshold-pct
      dfs.namenode.write.stale.datanode.ratio fs.trash.checkpoint.interval
      hadoop.security.kms.client.encrypted.key.cache.low-watermark io.mapfile.bloom.error.rate`,
    'int': `
      dfs.balancer.block-move.timeout dfs.balancer.max-no-move-interval dfs.block.invalidate.limit
      dfs.block.misreplication.processing.limit dfs.bytes-per-checksum dfs.client-write-packet-size
      dfs.client.block.write.locateFollowingBlock.initial.delay.ms dfs.client.block.write.locateFollowingBlock.retries
      dfs.client.block.write.replace-datanode-on-failure.min-replication dfs.client.block.write.retries
      dfs.client.cached.conn.retry dfs.client.deadnode.detection.deadnode.queue.max
      dfs.client.deadnode.detection.probe.deadnode.threads dfs.client.deadnode.detection.probe.suspectnode.threads
      dfs.client.deadnode.detection.rpc.threads dfs.client.deadnode.detection.suspectnode.queue.max
      dfs.client.failover.connection.retries dfs.client.failover.connection.retries.on.timeouts
      dfs.client.failover.max.attempts dfs.client.failover.sleep.base.millis dfs.client.failover.sleep.max.millis
      dfs.client.file-block-storage-locations.num-threads dfs.client.file-block-storage-locations.timeout.millis
      dfs.client.hedged.read.threadpool.size dfs.client.max.block.acquire.failures dfs.client.mmap.cache.size
      dfs.client.read.shortcircuit.buffer.size dfs.client.read.shortcircuit.streams.cache.size
      dfs.client.retry.interval-ms.get-last-block-length dfs.client.retry.max.attempts
      dfs.client.retry.times.get-last-block-length dfs.client.retry.window.base dfs.client.socket-timeout
      dfs.client.socket.send.buffer.size dfs.client.socketcache.capacity dfs.client.test.drop.namenode.response.number
      dfs.client.write.byte-array-manager.count-limit dfs.client.write.byte-array-manager.count-threshold
      dfs.client.write.max-packets-in-flight dfs.content-summary.limit dfs.corruptfilesreturned.max
      dfs.datanode.balance.max.concurrent.moves dfs.datanode.block.id.layout.upgrade.threads
      dfs.datanode.directoryscan.interval dfs.datanode.directoryscan.threads
      dfs.datanode.directoryscan.throttle.limit.ms.per.sec dfs.datanode.failed.volumes.tolerated
      dfs.datanode.fileio.profiling.sampling.percentage dfs.datanode.fsdatasetcache.max.threads.per.volume
      dfs.datanode.handler.count dfs.datanode.http.internal-proxy.port dfs.datanode.http.max-threads
      dfs.datanode.lazywriter.interval.sec dfs.datanode.max.transfer.threads
      dfs.datanode.metrics.logger.period.seconds dfs.datanode.network.counts.cache.max.size
      dfs.datanode.parallel.volumes.load.threads.num dfs.datanode.socket.reuse.keepalive
      dfs.datanode.socket.write.timeout dfs.datanode.transfer.socket.recv.buffer.size
      dfs.datanode.transfer.socket.send.buffer.size dfs.datanode.volumes.replica-add.threadpool.size
      dfs.encrypt.data.transfer.cipher.key.bitlength dfs.ha.fencing.ssh.connect-timeout dfs.ha.log-roll.rpc.timeout
      dfs.ha.tail-edits.namenode-retries dfs.ha.tail-edits.qjm.rpc.max-txns dfs.ha.zkfc.nn.http.timeout.ms
      dfs.ha.zkfc.port dfs.http.client.failover.max.attempts dfs.http.client.failover.sleep.base.millis
      dfs.http.client.failover.sleep.max.millis dfs.http.client.retry.max.attempts dfs.http.port dfs.https.port
      dfs.image.parallel.inode.threshold dfs.image.parallel.target.sections dfs.image.parallel.threads
      dfs.image.transfer.chunksize dfs.image.transfer.timeout dfs.journalnode.edit-cache-size.bytes dfs.ls.limit
      dfs.mover.max-no-move-interval dfs.mover.moverThreads dfs.mover.retry.max.attempts
      dfs.namenode.block.deletion.increment dfs.namenode.checkpoint.max-retries
      dfs.namenode.decommission.blocks.per.interval dfs.namenode.decommission.interval
      dfs.namenode.decommission.max.concurrent.tracked.nodes dfs.namenode.edekcacheloader.initial.delay.ms
      dfs.namenode.edekcacheloader.interval.ms dfs.namenode.edit.log.autoroll.check.interval.ms
      dfs.namenode.edits.dir.minimum dfs.namenode.file.close.num-committed-allowed
      dfs.namenode.fs-limits.max-component-length dfs.namenode.fs-limits.max-directory-items
      dfs.namenode.fs-limits.max-xattr-size dfs.namenode.fs-limits.max-xattrs-per-inode
      dfs.namenode.get-blocks.max-qps dfs.namenode.handler.count dfs.namenode.heartbeat.recheck-interval
      dfs.namenode.inotify.max.events.per.rpc dfs.namenode.lazypersist.file.scrub.interval.sec
      dfs.namenode.lifeline.handler.count dfs.namenode.list.cache.directives.num.responses
      dfs.namenode.list.cache.pools.num.responses dfs.namenode.list.encryption.zones.num.responses
      dfs.namenode.list.openfiles.num.responses dfs.namenode.maintenance.replication.min
      dfs.namenode.max-corrupt-file-blocks-returned dfs.namenode.max.extra.edits.segments.retained
      dfs.namenode.max.full.block.report.leases dfs.namenode.max.op.size dfs.namenode.metrics.logger.period.seconds
      dfs.namenode.name.cache.threshold dfs.namenode.num.checkpoints.retained dfs.namenode.quota.init-threads
      dfs.namenode.replication.interval dfs.namenode.replication.max-streams
      dfs.namenode.replication.max-streams-hard-limit dfs.namenode.replication.min
      dfs.namenode.replication.pending.timeout-sec dfs.namenode.replication.work.multiplier.per.iteration
      dfs.namenode.resource.checked.volumes.minimum dfs.namenode.safemode.min.datanodes
      dfs.namenode.safemode.replication.min dfs.namenode.service.handler.count
      dfs.namenode.stale.datanode.minimum.interval dfs.namenode.tolerate.heartbeat.multiplier
      dfs.namenode.top.num.users dfs.namenode.top.window.num.buckets dfs.namenode.upgrade.domain.factor
      dfs.qjournal.accept-recovery.timeout.ms dfs.qjournal.finalize-segment.timeout.ms
      dfs.qjournal.get-journal-state.timeout.ms dfs.qjournal.new-epoch.timeout.ms
      dfs.qjournal.parallel-read.num-threads dfs.qjournal.prepare-recovery.timeout.ms
      dfs.qjournal.queued-edits.limit.mb dfs.qjournal.select-input-streams.timeout.ms
      dfs.qjournal.start-segment.timeout.ms dfs.qjournal.write-txns.timeout.ms dfs.replication dfs.replication.max
      dfs.short.circuit.shared.memory.watcher.interrupt.check.ms dfs.umask dfs.webhdfs.netty.high.watermark
      dfs.webhdfs.netty.low.watermark dfs.webhdfs.ugi.expire.after.access fs.har.metadatacache.entries
      ha.failover-controller.active-standby-elector.zk.op.retries ha.failover-controller.cli-check.rpc-timeout.ms
      ha.failover-controller.graceful-fence.connection.retries ha.failover-controller.graceful-fence.rpc-timeout.ms
      ha.failover-controller.new-active.rpc-timeout.ms ha.health-monitor.rpc-timeout.ms
      ha.zookeeper.session-timeout.ms hadoop.caller.context.max.size hadoop.caller.context.signature.max.size
      hadoop.http.max.threads hadoop.security.crypto.buffer.size hadoop.security.dns.log-slow-lookups.threshold.ms
      hadoop.security.group.mapping.ldap.directory.search.timeout hadoop.security.group.mapping.ldap.num.attempts
      hadoop.security.group.mapping.ldap.num.attempts.before.failover
      hadoop.security.group.mapping.ldap.search.group.hierarchy.levels
      hadoop.security.groups.cache.background.reload.threads hadoop.security.key.default.bitlength
      hadoop.security.kms.client.authentication.retry-count hadoop.security.kms.client.encrypted.key.cache.expiry
      hadoop.security.kms.client.encrypted.key.cache.num.refill.threads
      hadoop.security.kms.client.encrypted.key.cache.size hadoop.security.kms.client.failover.sleep.base.millis
      hadoop.security.kms.client.failover.sleep.max.millis hadoop.security.kms.client.timeout hadoop.zk.num-retries
      hadoop.zk.retry-interval-ms hadoop.zk.timeout-ms io.bytes.per.checksum io.compression.codec.lz4.buffersize
      io.compression.codec.snappy.buffersize io.compression.codec.zstd.buffersize io.compression.codec.zstd.level
      io.file.buffer.size io.map.index.interval io.map.index.skip io.mapfile.bloom.size io.seqfile.compress.blocksize
      io.sort.factor io.sort.mb ipc.client.async.calls.max ipc.client.connect.max.retries
      ipc.client.connect.max.retries.on.sasl ipc.client.connect.max.retries.on.timeouts
      ipc.client.connect.retry.interval ipc.client.connect.timeout ipc.client.connection.idle-scan-interval.ms
      ipc.client.connection.maxidletime ipc.client.idlethreshold ipc.client.kill.max ipc.client.rpc-timeout.ms
      ipc.maximum.data.length ipc.maximum.response.length ipc.ping.interval ipc.server.handler.queue.size
      ipc.server.listen.queue.size ipc.server.max.connections ipc.server.max.response.size
      ipc.server.read.connection-queue.size ipc.server.read.threadpool.size net.topology.script.number.args`,
    'long': `
      dfs.balancer.max-iteration-time dfs.block.access.key.update.interval dfs.block.access.token.lifetime
      dfs.block.scanner.volume.bytes.per.second dfs.block.scanner.volume.join.timeout.ms
      dfs.blockreport.incremental.intervalMsec dfs.blockreport.initialDelay dfs.blockreport.intervalMsec
      dfs.blockreport.split.threshold dfs.cachereport.intervalMsec dfs.client.cache.readahead
      dfs.client.datanode-restart.timeout dfs.client.deadnode.detection.probe.connection.timeout.ms
      dfs.client.deadnode.detection.probe.deadnode.interval.ms
      dfs.client.deadnode.detection.probe.suspectnode.interval.ms dfs.client.hedged.read.threshold.millis
      dfs.client.key.provider.cache.expiry dfs.client.mmap.cache.timeout.ms dfs.client.mmap.retry.timeout.ms
      dfs.client.read.prefetch.size dfs.client.read.short.circuit.replica.stale.threshold.ms
      dfs.client.read.shortcircuit.streams.cache.expiry.ms dfs.client.server-defaults.validity.period.ms
      dfs.client.slow.io.warning.threshold.ms dfs.client.socketcache.expiryMsec
      dfs.client.write.byte-array-manager.count-reset-time-period-ms
      dfs.client.write.exclude.nodes.cache.expiry.interval.millis dfs.content-summary.sleep-microsec
      dfs.datanode.available-space-volume-choosing-policy.balanced-space-threshold dfs.datanode.bp-ready.timeout
      dfs.datanode.cache.revocation.polling.ms dfs.datanode.cache.revocation.timeout.ms
      dfs.datanode.cached-dfsused.check.interval.ms dfs.datanode.lifeline.interval.seconds
      dfs.datanode.max.locked.memory dfs.datanode.readahead.bytes dfs.datanode.restart.replica.expiration
      dfs.datanode.scan.period.hours dfs.datanode.slow.io.warning.threshold.ms
      dfs.datanode.xceiver.stop.timeout.millis dfs.datatransfer.client.variablewhitelist.cache.secs
      dfs.datatransfer.server.variablewhitelist.cache.secs dfs.domain.socket.disable.interval.seconds
      dfs.heartbeat.interval dfs.image.transfer-bootstrap-standby.bandwidthPerSec dfs.image.transfer.bandwidthPerSec
      dfs.mover.movedWinWidth dfs.namenode.accesstime.precision dfs.namenode.blocks.per.postponedblocks.rescan
      dfs.namenode.checkpoint.check.period dfs.namenode.checkpoint.period dfs.namenode.checkpoint.txns
      dfs.namenode.delegation.key.update-interval dfs.namenode.delegation.token.max-lifetime
      dfs.namenode.delegation.token.renew-interval dfs.namenode.fs-limits.max-blocks-per-file
      dfs.namenode.fs-limits.min-block-size dfs.namenode.full.block.report.lease.length.ms
      dfs.namenode.lease-hard-limit-sec dfs.namenode.lease-recheck-interval-ms
      dfs.namenode.max-lock-hold-to-release-lease-ms dfs.namenode.max-num-blocks-to-log dfs.namenode.max.objects
      dfs.namenode.num.extra.edits.retained dfs.namenode.path.based.cache.refresh.interval.ms
      dfs.namenode.path.based.cache.retry.interval.ms dfs.namenode.read-lock-reporting-threshold-ms
      dfs.namenode.resource.check.interval dfs.namenode.resource.du.reserved dfs.namenode.retrycache.expirytime.millis
      dfs.namenode.stale.datanode.interval dfs.namenode.startup.delay.block.deletion.sec
      dfs.namenode.write-lock-reporting-threshold-ms fs.df.interval fs.du.interval fs.getspaceused.jitterMillis
      fs.local.block.size fs.trash.interval ha.health-monitor.check-interval.ms
      ha.health-monitor.connect-retry-interval.ms ha.health-monitor.sleep-after-disconnect.ms
      hadoop.kerberos.min.seconds.before.relogin hadoop.security.groups.cache.secs
      hadoop.security.groups.cache.warn.after.ms hadoop.security.groups.negative-cache.secs
      hadoop.security.sasl.variablewhitelist.cache.secs hadoop.security.uid.cache.secs
      hadoop.shell.safely.delete.limit.num.files`,
    'milliseconds': `
      dfs.client.failover.observer.auto-msync-period dfs.client.failover.observer.probe.retry.period
      dfs.datanode.disk.check.min.gap dfs.datanode.disk.check.timeout dfs.datanode.lock-reporting-threshold-ms
      dfs.datanode.outliers.report.interval dfs.ha.tail-edits.period.backoff-max dfs.lock.suppress.warning.interval
      dfs.namenode.safemode.extension dfs.qjm.operations.timeout dfs.webhdfs.socket.connect-timeout
      dfs.webhdfs.socket.read-timeout hadoop.security.groups.shell.command.timeout`,
    'number': `
      datanode.https.port dfs.balancer.dispatcherThreads dfs.balancer.getBlocks.size dfs.balancer.max-size-to-move
      dfs.balancer.movedWinWidth dfs.balancer.moverThreads dfs.client.short.circuit.replica.stale.threshold.ms
      dfs.datanode.data.dir.perm dfs.datanode.du.reserved dfs.datanode.du.reserved.pct dfs.default.chunk.view.size
      dfs.df.interval dfs.stream-buffer-size file.blocksize file.bytes-per-checksum file.client-write-packet-size
      file.replication file.stream-buffer-size fs.permissions.umask-mode ftp.blocksize ftp.bytes-per-checksum
      ftp.client-write-packet-size ftp.replication ftp.stream-buffer-size hadoop.fuse.connection.timeout
      hadoop.fuse.timer.period hadoop.hdfs.configuration.version hadoop.http.authentication.token.validity
      hadoop.http.cross-origin.max-age hadoop.registry.zk.connection.timeout.ms hadoop.registry.zk.retry.ceiling.ms
      hadoop.registry.zk.retry.interval.ms hadoop.registry.zk.retry.times hadoop.registry.zk.session.timeout.ms
      hadoop.security.group.mapping.ldap.connection.timeout.ms hadoop.security.group.mapping.ldap.read.timeout.ms
      hadoop.service.shutdown.timeout httpfs.buffer.size io.compression.codec.lzo.buffersize nfs.mountd.port nfs.rtmax
      nfs.server.port nfs.wtmax s3.blocksize s3.bytes-per-checksum s3.client-write-packet-size s3.replication
      s3.stream-buffer-size s3native.blocksize s3native.bytes-per-checksum s3native.client-write-packet-size
      s3native.replication s3native.stream-buffer-size seq.io.sort.factor seq.io.sort.mb tfile.fs.input.buffer.size
      tfile.fs.output.buffer.size tfile.io.chunk.size`,
    'seconds': `
      dfs.ha.log-roll.period dfs.ha.tail-edits.period dfs.ha.tail-edits.rolledits.timeout`,
    'set': `
      dfs.datanode.data.dir dfs.ha.fencing.ssh.private-key-files dfs.internal.nameservices dfs.namenode.audit.loggers
      dfs.namenode.checkpoint.dir dfs.namenode.checkpoint.edits.dir dfs.namenode.resource.checked.volumes
      dfs.namenode.shared.edits.dir dfs.nameservices fs.protected.directories`,
    'size': `
      dfs.balancer.getBlocks.min-block-size dfs.blocksize dfs.datanode.balance.bandwidthPerSec`,
    'text': `
      dfs.balancer.kerberos.principal dfs.balancer.keytab.file dfs.block.local-path-access.user
      dfs.client.failover.proxy.provider dfs.client.https.keystore.resource dfs.client.local.interfaces
      dfs.client.replica.accessor.builder.classes dfs.client.retry.policy.spec dfs.datanode.address
      dfs.datanode.dns.interface dfs.datanode.dns.nameserver dfs.datanode.http.address dfs.datanode.https.address
      dfs.datanode.ipc.address dfs.datanode.keytab.file dfs.datanode.shared.file.descriptor.paths
      dfs.domain.socket.path dfs.ha.fencing.methods dfs.ha.namenode.id dfs.ha.namenodes.EXAMPLENAMESERVICE
      dfs.http.client.retry.policy.spec dfs.journalnode.http-bind-host dfs.journalnode.https-bind-host
      dfs.journalnode.kerberos.internal.spnego.principal dfs.journalnode.kerberos.principal
      dfs.journalnode.keytab.file dfs.journalnode.rpc-bind-host dfs.metrics.percentiles.intervals
      dfs.namenode.audit.log.debug.cmdlist dfs.namenode.backup.address dfs.namenode.backup.dnrpc-address
      dfs.namenode.backup.http-address dfs.namenode.edits.dir dfs.namenode.edits.dir.required
      dfs.namenode.edits.journal-plugin dfs.namenode.edits.journal-plugin.qjournal dfs.namenode.http-address
      dfs.namenode.http-bind-host dfs.namenode.https-address dfs.namenode.https-bind-host
      dfs.namenode.inode.attributes.provider.bypass.users dfs.namenode.ip-proxy-users
      dfs.namenode.kerberos.internal.spnego.principal dfs.namenode.kerberos.principal.pattern dfs.namenode.keytab.file
      dfs.namenode.lifeline.rpc-address dfs.namenode.lifeline.rpc-bind-host dfs.namenode.name.dir
      dfs.namenode.rpc-address.auxiliary-ports dfs.namenode.rpc-bind-host dfs.namenode.secondary.http-address
      dfs.namenode.secondary.https-address dfs.namenode.servicerpc-address dfs.namenode.servicerpc-bind-host
      dfs.namenode.top.windows.minutes dfs.secondary.namenode.kerberos.internal.spnego.principal
      dfs.secondary.namenode.keytab.file dfs.webhdfs.oauth2.client.id dfs.webhdfs.oauth2.refresh.url
      dfs.webhdfs.rest-csrf.browser-useragents-regex dfs.webhdfs.rest-csrf.custom-header
      dfs.webhdfs.rest-csrf.methods-to-ignore dfs.xframe.value fs.client.htrace.sampler.classes fs.file.impl
      fs.homeDir hadoop.home.dir hadoop.htrace.span.receiver.classes hadoop.http.authentication.cookie.domain
      hadoop.http.authentication.kerberos.keytab hadoop.http.authentication.kerberos.principal
      hadoop.http.authentication.signature.secret.file hadoop.http.authentication.type
      hadoop.http.cross-origin.allowed-headers hadoop.http.cross-origin.allowed-methods
      hadoop.http.cross-origin.allowed-origins hadoop.kerberos.kinit.command hadoop.log.dir hadoop.metrics.init.mode
      hadoop.policy.file hadoop.proxyservers hadoop.registry.jaas.context hadoop.registry.kerberos.realm
      hadoop.registry.system.acls hadoop.registry.zk.quorum hadoop.registry.zk.root hadoop.rpc.protection
      hadoop.rpc.socket.factory.class.ClientProtocol hadoop.security.credential.provider.path
      hadoop.security.crypto.codec.classes.EXAMPLECIPHERSUITE hadoop.security.crypto.codec.classes.aes.ctr.nopadding
      hadoop.security.group.mapping.ldap.base hadoop.security.group.mapping.ldap.bind.password
      hadoop.security.group.mapping.ldap.groupbase hadoop.security.group.mapping.ldap.ssl.keystore.password
      hadoop.security.group.mapping.ldap.url hadoop.security.group.mapping.ldap.userbase
      hadoop.security.group.mapping.providers hadoop.security.key.provider.path
      hadoop.security.kms.client.failover.max.retries hadoop.security.service.user.name.key
      hadoop.ssl.enabled.protocols hadoop.tmp.dir hadoop.token.files hadoop.user.group.metrics.percentiles.intervals
      io.compression.codec.lzo.class io.seqfile.local.dir io.serializations net.topology.configured.node.mapping
      nfs.dump.dir nfs.exports.allowed.hosts nfs.kerberos.principal nfs.keytab.file rpc.metrics.percentiles.intervals
      security.client.datanode.protocol.acl security.client.protocol.acl security.datanode.lifeline.protocol.acl
      security.datanode.protocol.acl security.get.user.mappings.protocol.acl security.ha.service.protocol.acl
      security.inter.datanode.protocol.acl security.namenode.protocol.acl security.qjournal.service.protocol.acl
      security.reconfiguration.protocol.acl security.refresh.callqueue.protocol.acl
      security.refresh.generic.protocol.acl security.refresh.policy.protocol.acl
      security.refresh.user.mappings.protocol.acl security.trace.protocol.acl security.zkfc.protocol.acl
      ssl.server.keystore.keypassword ssl.server.keystore.location ssl.server.keystore.password
      ssl.server.truststore.location ssl.server.truststore.password`,
    'untrimmed': `
      dfs.balancer.address dfs.checksum.type dfs.client.block.write.replace-datanode-on-failure.policy
      dfs.client.context dfs.cluster.administrators dfs.data.transfer.protection dfs.datanode.hostname
      dfs.datanode.info.port dfs.datanode.kerberos.principal dfs.datanode.min.supported.namenode.version
      dfs.datanode.oob.timeout-ms dfs.datanode.startup dfs.datatransfer.client.fixedwhitelist.file
      dfs.datatransfer.client.variablewhitelist.file dfs.datatransfer.server.fixedwhitelist.file
      dfs.datatransfer.server.variablewhitelist.file dfs.encrypt.data.overwrite.downstream.new.qop
      dfs.encrypt.data.transfer.algorithm dfs.encrypt.data.transfer.cipher.suites dfs.hosts dfs.hosts.exclude
      dfs.http.policy dfs.https.server.keystore.resource dfs.image.compression.codec dfs.journalnode.edits.dir
      dfs.journalnode.http-address dfs.journalnode.https-address dfs.journalnode.rpc-address dfs.metrics.session-id
      dfs.namenode.decommission.nodes.per.interval dfs.namenode.kerberos.principal dfs.namenode.legacy-oiv-image.dir
      dfs.namenode.min.supported.datanode.version dfs.namenode.rpc-address dfs.namenode.startup dfs.nameservice.id
      dfs.permissions.superusergroup dfs.secondary.namenode.kerberos.principal dfs.user.home.dir.prefix
      dfs.web.authentication.filter dfs.web.authentication.kerberos.keytab dfs.web.authentication.kerberos.principal
      dfs.web.authentication.simple.anonymous.allowed dfs.web.ugi dfs.webhdfs.acl.provider.permission.pattern
      dfs.webhdfs.user.provider.user.pattern fs.default.name fs.defaultFS ha.zookeeper.acl ha.zookeeper.auth
      ha.zookeeper.parent-znode ha.zookeeper.quorum hadoop.common.configuration.version hadoop.http.staticuser.user
      hadoop.rpc.socket.factory.class.default hadoop.security.auth_to_local hadoop.security.authentication
      hadoop.security.credstore.java-keystore-provider.password-file hadoop.security.crypto.cipher.suite
      hadoop.security.crypto.jce.provider hadoop.security.crypto.jceks.key.serialfilter hadoop.security.dns.interface
      hadoop.security.dns.nameserver hadoop.security.group.mapping.ldap.bind.password.file
      hadoop.security.group.mapping.ldap.bind.user hadoop.security.group.mapping.ldap.conversion.rule
      hadoop.security.group.mapping.ldap.posix.attr.gid.name hadoop.security.group.mapping.ldap.posix.attr.uid.name
      hadoop.security.group.mapping.ldap.search.attr.group.name hadoop.security.group.mapping.ldap.search.attr.member
      hadoop.security.group.mapping.ldap.search.attr.memberof hadoop.security.group.mapping.ldap.search.filter.group
      hadoop.security.group.mapping.ldap.search.filter.user hadoop.security.group.mapping.ldap.ssl.keystore
      hadoop.security.group.mapping.ldap.ssl.keystore.password.file hadoop.security.group.mapping.ldap.ssl.truststore
      hadoop.security.group.mapping.ldap.ssl.truststore.password.file hadoop.security.java.secure.random.algorithm
      hadoop.security.kerberos.ticket.cache.path hadoop.security.key.default.cipher
      hadoop.security.keystore.java-keystore-provider.password-file hadoop.security.random.device.file.path
      hadoop.security.sasl.fixedwhitelist.file hadoop.security.sasl.variablewhitelist.file
      hadoop.security.sensitive-config-keys hadoop.socks.server hadoop.ssl.client.conf hadoop.ssl.hostname.verifier
      hadoop.ssl.server.conf hadoop.user.group.static.mapping.overrides hadoop.util.hash.type hadoop.zk.acl
      hadoop.zk.address hadoop.zk.auth io.compression.codec.bzip2.library io.compression.codecs
      io.seqfile.compression.type net.topology.dependency.script.file.name net.topology.script.file.name
      net.topology.table.file.name security.service.authorization.default.acl
      security.service.authorization.default.acl.blocked`,
  },
  '3.1.4': {
    'boolean': `
      dfs.block.access.token.protobuf.enable dfs.data.transfer.server.tcpnodelay dfs.datanode.pmem.cache.recovery
      dfs.datatransfer.client.variableBlackList.enable dfs.datatransfer.server.variableBlackList.enable
      dfs.disk.balancer.enabled dfs.journalnode.enable.sync dfs.mover.keytab.enabled
      dfs.namenode.available-space-block-placement-policy.balance-local-node
      dfs.namenode.ec.userdefined.policy.allowed dfs.namenode.posix.acl.inheritance.enabled
      dfs.namenode.provided.enabled dfs.namenode.redundancy.considerLoad
      dfs.namenode.snapshotdiff.allow.snap-root-descendant dfs.provided.aliasmap.inmemory.enabled
      hadoop.http.sni.host.check.enabled ipc.client.bind.wildcard.addr`,
    'class': `
      dfs.block.placement.ec.classname dfs.provided.aliasmap.class`,
    'decimal': `
      dfs.datanode.ec.reconstruction.xmits.weight dfs.disk.balancer.plan.threshold.percent
      dfs.namenode.redundancy.considerLoad.factor dfs.namenode.reencrypt.throttle.limit.handler.ratio
      dfs.namenode.reencrypt.throttle.limit.updater.ratio dfs.namenode.storageinfo.defragment.ratio`,
    'int': `
      dfs.client.read.shortcircuit.metrics.sampling.percentage dfs.client.read.striped.threadpool.size
      dfs.datanode.ec.reconstruction.stripedread.buffer.size dfs.datanode.ec.reconstruction.stripedread.timeout.millis
      dfs.datanode.ec.reconstruction.threads dfs.disk.balancer.max.disk.throughputInMBperSec
      dfs.edit.log.transfer.timeout dfs.namenode.blockreport.queue.size dfs.namenode.ec.policies.max.cellsize
      dfs.namenode.list.reencryption.status.num.responses dfs.namenode.missing.checkpoint.periods.before.shutdown
      dfs.namenode.reconstruction.pending.timeout-sec dfs.namenode.redundancy.queue.restart.iterations
      dfs.namenode.reencrypt.batch.size dfs.namenode.reencrypt.edek.threads dfs.namenode.snapshot.max.limit
      dfs.namenode.snapshot.skiplist.interval dfs.namenode.snapshot.skiplist.max.levels
      dfs.namenode.snapshotdiff.listing.limit dfs.provided.aliasmap.inmemory.batch-size
      dfs.provided.aliasmap.load.retries dfs.qjournal.http.open.timeout.ms dfs.qjournal.http.read.timeout.ms
      hadoop.http.acceptor.count hadoop.http.idle_timeout.ms hadoop.http.max.request.header.size
      hadoop.http.max.response.header.size hadoop.http.selector.count hadoop.http.socket.backlog.size`,
    'long': `
      dfs.client.refresh.read-block-locations.ms dfs.datanode.peer.metrics.min.outlier.detection.samples
      dfs.datatransfer.client.variableBlackList.cache.secs dfs.datatransfer.server.variableBlackList.cache.secs
      dfs.disk.balancer.block.tolerance.percent dfs.disk.balancer.max.disk.errors
      dfs.edit.log.transfer.bandwidthPerSec dfs.ha.tail-edits.max-txns-per-lock dfs.journalnode.sync.interval
      dfs.namenode.storageinfo.defragment.interval.ms dfs.namenode.storageinfo.defragment.timeout.ms`,
    'milliseconds': `
      dfs.disk.balancer.plan.valid.interval dfs.namenode.reencrypt.sleep.interval`,
    'number': `
      dfs.balancer.getBlocks.min-block-size dfs.journalnode.edits.dir.perm dfs.namenode.storage.dir.perm
      dfs.namenode.stripe.min`,
    'removed': `
      dfs.block.scanner.volume.join.timeout.ms dfs.client.deadnode.detection.deadnode.queue.max
      dfs.client.deadnode.detection.enabled dfs.client.deadnode.detection.probe.connection.timeout.ms
      dfs.client.deadnode.detection.probe.deadnode.interval.ms dfs.client.deadnode.detection.probe.deadnode.threads
      dfs.client.deadnode.detection.probe.suspectnode.interval.ms
      dfs.client.deadnode.detection.probe.suspectnode.threads dfs.client.deadnode.detection.rpc.threads
      dfs.client.deadnode.detection.suspectnode.queue.max dfs.client.file-block-storage-locations.num-threads
      dfs.client.file-block-storage-locations.timeout.millis dfs.client.use.legacy.blockreader
      dfs.datanode.hdfs-blocks-metadata.enabled dfs.datanode.http.max-threads dfs.datanode.lock-reporting-threshold-ms
      dfs.datanode.lock.fair dfs.http.port dfs.https.enable dfs.https.port dfs.image.parallel.inode.threshold
      dfs.image.parallel.load dfs.image.parallel.target.sections dfs.image.parallel.threads
      dfs.namenode.ip-proxy-users dfs.namenode.replication.considerLoad dfs.namenode.replication.considerLoad.factor
      dfs.namenode.replication.interval dfs.namenode.replication.pending.timeout-sec dfs.support.append dfs.umask
      dfs.webhdfs.enabled hadoop.registry.rm.enabled io.native.lib.available s3.blocksize s3.bytes-per-checksum
      s3.client-write-packet-size s3.replication s3.stream-buffer-size s3native.blocksize s3native.bytes-per-checksum
      s3native.client-write-packet-size s3native.replication s3native.stream-buffer-size`,
    'seconds': `
      dfs.blockreport.initialDelay dfs.client.datanode-restart.timeout dfs.ha.tail-edits.period.backoff-max
      dfs.heartbeat.interval dfs.namenode.redundancy.interval.seconds`,
    'set': `
      dfs.ha.namenodes`,
    'text': `
      dfs.datanode.pmem.cache.dirs dfs.mover.kerberos.principal dfs.mover.keytab.file
      dfs.namenode.ec.system.default.policy dfs.provided.aliasmap.inmemory.dnrpc-address ha.zookeeper.auth
      hadoop.custom.tags hadoop.system.tags hadoop.zk.auth io.erasurecode.codec.rs-legacy.rawcoders
      io.erasurecode.codec.rs.rawcoders io.erasurecode.codec.xor.rawcoders security.interqjournal.service.protocol.acl`,
    'untrimmed': `
      dfs.checksum.combine.mode dfs.datatransfer.client.fixedBlackList.file
      dfs.datatransfer.client.variableBlackList.file dfs.datatransfer.server.fixedBlackList.file
      dfs.datatransfer.server.variableBlackList.file dfs.mover.address dfs.provided.aliasmap.inmemory.leveldb.dir
      dfs.provided.aliasmap.leveldb.path dfs.provided.aliasmap.text.codec dfs.provided.aliasmap.text.delimiter
      dfs.provided.aliasmap.text.read.file dfs.provided.aliasmap.text.write.dir dfs.provided.storage.id
      hadoop.http.temp.dir hadoop.security.auth_to_local.mechanism io.erasurecode.codec.hhxor io.erasurecode.codec.rs
      io.erasurecode.codec.xor`,
    'whole-seconds': `
      dfs.datanode.bp-ready.timeout dfs.datanode.directoryscan.interval dfs.namenode.checkpoint.check.period
      dfs.namenode.checkpoint.period dfs.namenode.decommission.interval`,
  },
  '3.2.4': {
    'boolean': `
      dfs.datanode.ec.reconstruction.validation dfs.datanode.lock.fair dfs.datanode.lock.read.write.enabled
      dfs.namenode.audit.log.async.blocking dfs.namenode.caching.enabled
      dfs.namenode.corrupt.block.delete.immediately.enabled dfs.permissions.ContentSummary.subAccess
      dfs.provided.aliasmap.inmemory.server.log`,
    'int': `
      dfs.checksum.ec.socket-timeout dfs.datanode.fsdatasetasyncdisk.max.threads.per.volume
      dfs.namenode.audit.log.async.buffer.size dfs.storage.policy.satisfier.max.outstanding.paths
      dfs.storage.policy.satisfier.queue.limit dfs.storage.policy.satisfier.retry.max.attempts
      dfs.storage.policy.satisfier.work.multiplier.per.iteration ipc.server.purge.interval`,
    'long': `
      dfs.block.scanner.volume.join.timeout.ms dfs.storage.policy.satisfier.datanode.cache.refresh.interval.ms
      dfs.storage.policy.satisfier.recheck.timeout.millis dfs.storage.policy.satisfier.self.retry.timeout.millis`,
    'milliseconds': `
      dfs.client.fsck.connect.timeout dfs.client.fsck.read.timeout dfs.datanode.lock-reporting-threshold-ms
      dfs.datanode.processcommands.threshold`,
    'number': `
      adl.http.timeout`,
    'removed': `
      dfs.image.string-tables.expanded dfs.namenode.storageinfo.defragment.interval.ms
      dfs.namenode.storageinfo.defragment.ratio dfs.namenode.storageinfo.defragment.timeout.ms dfs.namenode.stripe.min
      hadoop.ssl.enabled`,
    'text': `
      dfs.provided.aliasmap.inmemory.rpc.bind-host dfs.storage.policy.satisfier.kerberos.principal
      dfs.storage.policy.satisfier.keytab.file hadoop.tags.custom hadoop.tags.system`,
    'untrimmed': `
      dfs.provided.aliasmap.inmemory.dnrpc-address dfs.storage.policy.satisfier.address
      dfs.storage.policy.satisfier.mode`,
  },
  '3.3.6': {
    'boolean': `
      dfs.block.scanner.skip.recent.accessed dfs.client.deadnode.detection.enabled dfs.client.failover.resolve-needed
      dfs.client.failover.resolver.useFQDN dfs.client.ignore.namenode.default.kms.uri
      dfs.client.read.uri.cache.enabled dfs.client.read.use.cache.priority
      dfs.client.refresh.read-block-locations.register-automatically dfs.datanode.fixed.volume.size
      dfs.ha.nn.not-become-active-in-safemode dfs.image.parallel.load dfs.namenode.audit.log.with.remote.port
      dfs.namenode.avoid.read.slow.datanode dfs.namenode.block-placement-policy.exclude-slow-nodes.enabled
      dfs.namenode.gc.time.monitor.enable dfs.namenode.read.considerLoad dfs.namenode.read.considerStorageType
      dfs.namenode.redundancy.considerLoadByStorageType dfs.permissions.allow.owner.set.quota
      dfs.protected.subdirectories.enable dfs.provided.acls.import.enabled
      dfs.storage.policy.permissions.superuser-only fs.iostatistics.thread.level.enabled
      hadoop.kerberos.keytab.login.autorenewal.enabled hadoop.metrics.jvm.use-thread-mxbean
      hadoop.prometheus.endpoint.enabled ipc.[port_number].backoff.enable
      ipc.[port_number].decay-scheduler.backoff.responsetime.enable ipc.server.reuseaddr`,
    'class': `
      dfs.datanode.httpserver.filter.handlers dfs.namenode.decommission.monitor.class`,
    'decimal': `
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-preference-fraction`,
    'int': `
      dfs.balancer.service.retries.on.exception dfs.batched.ls.limit dfs.client.block.reader.remote.buffer.size
      dfs.client.block.write.locateFollowingBlock.max.delay.ms dfs.client.deadnode.detection.probe.deadnode.threads
      dfs.client.deadnode.detection.probe.suspectnode.threads dfs.client.deadnode.detection.rpc.threads
      dfs.client.refresh.read-block-locations.threads dfs.client.short.circuit.num dfs.datanode.max.disks.to.report
      dfs.datanode.max.nodes.to.report dfs.datanode.max.slowdisks.to.exclude dfs.image.parallel.inode.threshold
      dfs.image.parallel.target.sections dfs.image.parallel.threads
      dfs.namenode.available-space-block-placement-policy.balanced-space-tolerance
      dfs.namenode.available-space-rack-fault-tolerant-block-placement-policy.balanced-space-tolerance
      dfs.namenode.decommission.backoff.monitor.pending.blocks.per.lock
      dfs.namenode.decommission.backoff.monitor.pending.limit dfs.namenode.max.slowpeer.collect.nodes
      fs.creation.parallel.count fs.option.openfile.buffer.size ha.health-monitor.rpc.connect.max.retries`,
    'long': `
      dfs.client.deadnode.detection.idle.sleep.ms dfs.client.deadnode.detection.probe.connection.timeout.ms
      dfs.client.deadnode.detection.probe.deadnode.interval.ms
      dfs.client.deadnode.detection.probe.suspectnode.interval.ms dfs.datanode.min.outlier.detection.disks
      dfs.datanode.min.outlier.detection.nodes dfs.datanode.slowdisk.low.threshold.ms
      dfs.datanode.slowpeer.low.threshold.ms ipc.server.metrics.update.runner.interval`,
    'milliseconds': `
      dfs.balancer.service.interval dfs.client.server-defaults.validity.period.ms
      dfs.datanode.replica.cache.expiry.time dfs.namenode.blockreport.max.lock.hold.time
      dfs.namenode.gc.time.monitor.observation.window.ms dfs.namenode.gc.time.monitor.sleep.interval.ms
      dfs.namenode.slowpeer.collect.interval`,
    'number': `
      ipc.[port_number].decay-scheduler.decay-factor ipc.[port_number].decay-scheduler.metrics.top.user.count
      ipc.[port_number].decay-scheduler.period-ms ipc.[port_number].scheduler.priority.levels
      ipc.[port_number].weighted-cost.handler ipc.[port_number].weighted-cost.lockexclusive
      ipc.[port_number].weighted-cost.lockfree ipc.[port_number].weighted-cost.lockshared
      ipc.[port_number].weighted-cost.response`,
    'removed': `
      dfs.datanode.info.port dfs.web.authentication.filter`,
    'size': `
      dfs.client.cache.readahead dfs.datanode.available-space-volume-choosing-policy.balanced-space-threshold
      dfs.datanode.data.transfer.bandwidthPerSec dfs.datanode.data.write.bandwidthPerSec
      dfs.datanode.ec.reconstruct.read.bandwidthPerSec dfs.datanode.ec.reconstruct.write.bandwidthPerSec
      dfs.datanode.max.locked.memory dfs.image.transfer-bootstrap-standby.bandwidthPerSec
      dfs.image.transfer.bandwidthPerSec dfs.image.transfer.chunksize dfs.namenode.fs-limits.max-component-length
      dfs.namenode.fs-limits.max-xattr-size dfs.namenode.fs-limits.min-block-size dfs.namenode.resource.du.reserved`,
    'text': `
      adl.ssl.channel.mode dfs.client.failover.resolver.impl dfs.namenode.ip-proxy-users
      dfs.web.authentication.kerberos.principal dfs.web.authentication.simple.anonymous.allowed
      fs.iostatistics.logging.level fs.option.openfile.read.policy hadoop.domainname.resolver.impl
      hadoop.http.authentication.kerberos.endpoint.whitelist hadoop.proxyuser
      hadoop.security.group.mapping.ldap.bind.password.alias hadoop.security.group.mapping.ldap.bind.password.file
      hadoop.security.group.mapping.ldap.bind.users hadoop.security.resolver.impl hadoop.tokens
      io.compress.passthrough.extension ipc.[port_number].callqueue.impl ipc.[port_number].cost-provider.impl
      ipc.[port_number].decay-scheduler.backoff.responsetime.thresholds ipc.[port_number].decay-scheduler.thresholds
      ipc.[port_number].faircallqueue.multiplexer.weights ipc.[port_number].identity-provider.impl
      ipc.[port_number].scheduler.impl security.router.admin.protocol.acl`,
    'untrimmed': `
      dfs.datanode.replica.cache.root.dir hadoop.caller.context.separator hadoop.ssl.enabled.protocols
      hadoop.zk.kerberos.keytab hadoop.zk.kerberos.principal hadoop.zk.server.principal rpc.metrics.timeunit`,
  },
  '3.4.3': {
    'boolean': `
      dfs.client.failover.lazy.resolved dfs.client.rbf.observer.read.enable
      dfs.client.write.recover.lease.on.close.exception dfs.datanode.lockmanager.trace
      dfs.datanode.nameservices.resolution-enabled dfs.datanode.same-disk-tiering.enabled
      dfs.ha.zkfc.client.ssl.enabled dfs.namenode.crm.checklocktime.enable
      dfs.namenode.edits.qjournals.resolution-enabled dfs.namenode.get-blocks.check.operation
      dfs.namenode.observer.enabled dfs.namenode.redundancy.considerLoadByVolume
      dfs.namenode.snapshot.deletion.ordered dfs.namenode.snapshot.trashroot.enabled dfs.pipeline.slownode
      fs.file.checksum.verify fs.trash.clean.trashroot.enable hadoop.http.jmx.nan-filter.enabled
      hadoop.http.metrics.enabled hadoop.security.crypto.jce.provider.auto-add hadoop.zk.ssl.enabled
      io.erasurecode.codec.native.enabled ipc.[port_number].callqueue.overflow.trigger.failover ipc.backoff.enable
      ipc.callqueue.overflow.trigger.failover`,
    'decimal': `
      dfs.datanode.reserve-for-archive.default.percentage dfs.journalnode.edit-cache-size.fraction
      dfs.pipeline.congestion.ratio`,
    'enum': `
      dfs.storage.default.policy`,
    'int': `
      dfs.client.congestion.backoff.max.time dfs.client.congestion.backoff.mean.time
      dfs.client.mark.slownode.as.badnode.threshold dfs.client.pipeline.recovery.max-retries
      dfs.data.transfer.max.packet.size dfs.datanode.reconcile.blocks.batch.size dfs.journalnode.handler.count
      dfs.namenode.available-space-block-placement-policy.balanced-space-tolerance-limit
      dfs.namenode.block-placement.min-blocks-for.write dfs.namenode.edits.asynclogging.pending.queue.size
      dfs.namenode.remove.dead.datanode.batchnum dfs.namenode.snapshot.filesystem.limit
      dfs.storage.policy.satisfier.move.task.retry.max.attempts`,
    'long': `
      dfs.datanode.directoryscan.max.notify.count
      dfs.datanode.round-robin-volume-choosing-policy.additional-available-space
      dfs.namenode.access-control-enforcer-reporting-threshold-ms dfs.namenode.block.deletion.lock.threshold.ms
      dfs.namenode.block.deletion.unlock.interval.ms dfs.namenode.crm.maxlocktime.ms dfs.namenode.crm.sleeptime.ms
      dfs.namenode.excess.redundancy.timeout-sec dfs.namenode.excess.redundancy.timeout.check.limit
      dfs.namenode.safemode.recheck.interval dfs.namenode.snapshot.deletion.ordered.gc.period.ms
      ipc.server.log.slow.rpc.threshold.ms`,
    'milliseconds': `
      dfs.balancer.getBlocks.hot-time-interval dfs.client.failover.namenode.ha-state.probe.timeout
      dfs.datanode.reconcile.blocks.batch.interval`,
    'number': `
      dfs.datanode.lifeline.interval.seconds`,
    'removed': `
      dfs.datanode.lock-reporting-threshold-ms dfs.datanode.lock.read.write.enabled
      dfs.namenode.audit.log.async.blocking dfs.namenode.audit.log.async.buffer.size
      dfs.namenode.block.deletion.increment`,
    'size': `
      dfs.datanode.data.read.bandwidthPerSec`,
    'text': `
      dfs.datanode.nameservices.resolver.impl dfs.namenode.edits.qjournals.resolver.impl
      dfs.nodeplan.steps.supported.packages fs.defaultFS fs.obs.impl
      hadoop.security.crypto.codec.classes.sm4.ctr.nopadding hadoop.security.crypto.jce.provider
      ipc.[port_number].callqueue.capacity.weights ipc.[port_number].decay-scheduler.service-users ipc.callqueue.impl
      ipc.cost-provider.impl ipc.identity-provider.impl ipc.scheduler.impl`,
    'untrimmed': `
      dfs.client.output.stream.uniq.default.key dfs.datanode.same-disk-tiering.capacity-ratio.percentage
      fs.option.openfile.ec.policy hadoop.security.group.mapping.ldap.group.search.filter.pattern
      hadoop.security.openssl.engine.id hadoop.zk.ssl.keystore.location hadoop.zk.ssl.keystore.password
      hadoop.zk.ssl.truststore.location hadoop.zk.ssl.truststore.password`,
  },
  '3.5.0': {
    'address': `
      dfs.balancer.http-bind-host dfs.balancer.https-bind-host`,
    'boolean': `
      dfs.balancer.httpserver.enabled dfs.journalnode.enable.sync.format
      dfs.namenode.checkpoint.parallel.upload.enabled dfs.namenode.random.node.order.enabled
      fs.hdfs.impl.disable.cache`,
    'class': `
      dfs.namenode.lock.model.provider.class`,
    'int': `
      dfs.client.ec.write.failed.blocks.tolerated dfs.hosts.timeout dfs.namenode.edekcacheloader.max-retries
      hadoop.security.secret-manager.key-length`,
    'long': `
      dfs.journalnode.edit-cache-size.bytes`,
    'number': `
      dfs.client.failover.observer.auto-msync-period`,
    'removed': `
      dfs.ha.namenodes`,
    'text': `
      dfs.balancer.http-address dfs.balancer.https-address dfs.balancer.kerberos.internal.spnego.principal
      hadoop.security.sasl.CustomizedCallbackHandler.class`,
    'untrimmed': `
      hadoop.security.sasl.mechanism hadoop.security.secret-manager.key-generator.algorithm`,
    'whole-seconds': `
      hadoop.security.hostname.cache.expire-interval.seconds`,
  },
};

export const ZOOKEEPER_KEY_CHANGES = {
  '3.8.4': {
    'boolean': `
      zookeeper.DigestAuthenticationProvider.enabled zookeeper.admin.forceHttps zookeeper.admin.portUnification
      zookeeper.allowSaslFailedClients zookeeper.audit.enable zookeeper.client.portUnification
      zookeeper.clientTcpKeepAlive zookeeper.closeSessionTxn.enabled zookeeper.connection_throttle_weight_enabled
      zookeeper.datadir.autocreate zookeeper.db.autocreate zookeeper.digest.enabled zookeeper.emulate353TTLNodes
      zookeeper.enableEagerACLCheck zookeeper.enforce.auth.enabled zookeeper.enforceQuota
      zookeeper.extendedTypesEnabled zookeeper.follower.skipLearnerRequestToNextProcessor zookeeper.forceSnapshotSync
      zookeeper.forward_learner_requests_to_commit_processor_disabled zookeeper.jmx.log4j.disable
      zookeeper.kerberos.canonicalizeHostNames zookeeper.messageTracker.Enabled zookeeper.multiAddress.enabled
      zookeeper.multiAddress.reachabilityCheckEnabled zookeeper.netty.advancedFlowControl.enabled
      zookeeper.netty.server.earlyDropSecureConnectionHandshakes zookeeper.observer.syncEnabled
      zookeeper.pathStats.enabled zookeeper.request_stale_connection_check zookeeper.request_stale_latency_check
      zookeeper.request_throttle_drop_stale zookeeper.sasl.client zookeeper.sessionRequireClientSASLAuth
      zookeeper.snapshot.trust.empty zookeeper.tcpKeepAlive`,
    'decimal': `
      zookeeper.pathStats.sampleRate zookeeper.snapshotSizeFactor`,
    'int': `
      zookeeper.admin.httpVersion zookeeper.admin.idleTimeout zookeeper.admin.serverPort zookeeper.bitHashCacheSize
      zookeeper.commitLogCount zookeeper.commitProcessor.maxCommitBatchSize zookeeper.commitProcessor.maxReadBatchSize
      zookeeper.commitProcessor.numWorkerThreads zookeeper.connection_throttle_fill_count
      zookeeper.connection_throttle_fill_time zookeeper.connection_throttle_freeze_time
      zookeeper.connection_throttle_global_session_weight zookeeper.connection_throttle_local_session_weight
      zookeeper.connection_throttle_renew_session_weight zookeeper.connection_throttle_tokens
      zookeeper.electionPortBindRetry zookeeper.fastleader.maxNotificationInterval
      zookeeper.fastleader.minNotificationInterval zookeeper.globalOutstandingLimit
      zookeeper.intBufferStartingSizeBytes zookeeper.jute.maxbuffer.extrasize zookeeper.largeRequestMaxBytes
      zookeeper.largeRequestThreshold zookeeper.leader.ackLoggingFrequency zookeeper.leader.maxConcurrentDiffSyncs
      zookeeper.leader.maxConcurrentSnapSyncs zookeeper.leader.maxTimeToWaitForEpoch
      zookeeper.leaderConnectDelayDuringRetryMs zookeeper.maxBatchSize zookeeper.maxCnxns
      zookeeper.maxGetChildrenResponseCacheSize zookeeper.maxInProcessingDeadWatchers zookeeper.maxResponseCacheSize
      zookeeper.messageTracker.BufferSize zookeeper.multiAddress.reachabilityCheckTimeoutMs
      zookeeper.netty.server.outstandingHandshake.limit zookeeper.nio.directBufferBytes
      zookeeper.nio.numSelectorThreads zookeeper.nio.numWorkerThreads zookeeper.nio.sessionlessCnxnTimeout
      zookeeper.observerMaster.sizeLimit zookeeper.pathStats.maxDepth zookeeper.pathStats.slotCapacity
      zookeeper.pathStats.slotDuration zookeeper.pathStats.topPathMax zookeeper.quorumCnxnTimeoutMs
      zookeeper.request_throttle_max_requests zookeeper.request_throttle_stall_time
      zookeeper.request_throttler.shutdownTimeout zookeeper.snapCount zookeeper.throttled_op_wait_time
      zookeeper.watcherCleanIntervalInSeconds zookeeper.watcherCleanThreadsNum zookeeper.watcherCleanThreshold`,
    'long': `
      zookeeper.commitProcessor.shutdownTimeout zookeeper.flushDelay zookeeper.fsync.warningthresholdms
      zookeeper.kerberos.minReLoginTimeMs zookeeper.maxWriteQueuePollTime zookeeper.nio.shutdownTimeout
      zookeeper.observer.election.DelayMs zookeeper.observer.reconnectDelayMs zookeeper.pathStats.delay
      zookeeper.pathStats.initialDelay zookeeper.snapSizeLimitInKb zookeeper.txnLogSizeLimitInKb`,
    'number': `
      zookeeper.request.timeout`,
    'text': `
      zookeeper.4lw.commands.whitelist zookeeper.DigestAuthenticationProvider.digestAlg
      zookeeper.DigestAuthenticationProvider.superDigest zookeeper.SASLAuthenticationProvider.superPassword
      zookeeper.X509AuthenticationProvider.superUser zookeeper.admin.commandURL zookeeper.admin.serverAddress
      zookeeper.audit.impl.class zookeeper.client.secure zookeeper.clientCnxnSocket zookeeper.clientPortAddress
      zookeeper.cnxTimeout zookeeper.connection_throttle_decrease_ratio zookeeper.connection_throttle_drop_decrease
      zookeeper.connection_throttle_drop_increase zookeeper.controllerPort zookeeper.disableAutoWatchReset
      zookeeper.enforce.auth.schemes zookeeper.ensembleAuthName zookeeper.fips-mode zookeeper.forceSync
      zookeeper.jmx.log4j.mbean zookeeper.kerberos.removeHostFromPrincipal zookeeper.kerberos.removeRealmFromPrincipal
      zookeeper.kinit zookeeper.leader.closeSocketAsync zookeeper.leaderServes zookeeper.learner.asyncSending
      zookeeper.learner.closeSocketAsync zookeeper.letAnySaslUserDoX zookeeper.preAllocSize
      zookeeper.requireKerberosConfig zookeeper.sasl.client.canonicalize.hostname zookeeper.sasl.client.username
      zookeeper.sasl.clientconfig zookeeper.sasl.serverconfig zookeeper.security.auth_to_local
      zookeeper.server.principal zookeeper.server.realm zookeeper.serverCnxnFactory zookeeper.skipACL
      zookeeper.snapshot.compression.method zookeeper.superUser zookeeper.testingonly.initialZxid
      zookeeper.watchManagerName`,
  },
  '3.9.7': {
    'boolean': `
      zookeeper.IPAuthenticationProvider.usexforwardedfor zookeeper.admin.needClientAuth
      zookeeper.admin.restore.enabled zookeeper.admin.snapshot.enabled zookeeper.client.certReload
      zookeeper.serializeLastProcessedZxid.enabled zookeeper.test.allowDiscontinuousProposals`,
    'int': `
      zookeeper.admin.rateLimiterIntervalInMS zookeeper.multiRead.maxOps`,
    'long': `
      zookeeper.kerberos.shutdownTimeoutMs zookeeper.multiRead.maxResponseBytes`,
  },
};
