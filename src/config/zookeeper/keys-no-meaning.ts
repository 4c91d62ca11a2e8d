/**
 * The keys of ZooKeeper 3.8.4 for which there is nothing here to be set: a part that is not there, or a matter of the
 * JVM. They are taken, and a server says once that they have no effect. keys.ts says how to read an entry.
 */
import type { KeyPlace, ZooKeeperKey } from './keys.js';

/** Entries with one note. A word is `key` or `key=usual`: the value that asks for nothing, in lower case. */
function group(where: KeyPlace, note: string, words: string, type?: ZooKeeperKey['type']): ZooKeeperKey[] {
  return words
    .split(/\s+/)
    .filter((word) => word !== '')
    .map((word) => {
      const [key, usual] = word.split('=') as [string, string | undefined];
      return {
        key,
        where,
        state: 'no meaning here' as const,
        note,
        ...(usual === undefined ? {} : { asks: (value: string) => value.toLowerCase() !== usual }),
        ...(type === undefined ? {} : { type }),
      };
    });
}

export const NO_MEANING_KEYS: readonly ZooKeeperKey[] = [
  // Keys of QuorumPeerConfig's own.
  ...group('zoo.cfg', "the system's default backlog is used", 'clientPortListenBacklog=-1', 'integer'),
  ...group('zoo.cfg', 'certificates are read at startup', 'sslQuorumReloadCertFiles=false', 'boolean'),
  ...group('zoo.cfg', 'Kerberos is not supported', 'quorum.auth.kerberos.servicePrincipal', 'text'),
  ...group('zoo.cfg', 'connections need no threads', 'quorum.cnxn.threads.size', 'integer'),
  ...group('zoo.cfg', 'there is no JVM', 'jvm.pause.monitor=false', 'boolean'),
  ...group(
    'zoo.cfg',
    'there is no JVM',
    'jvm.pause.info-threshold.ms jvm.pause.warn-threshold.ms jvm.pause.sleep.time.ms',
    'long',
  ),
  ...group(
    'zoo.cfg',
    'metrics are never deferred or dropped',
    `metricsProvider.numWorkerThreads metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs`,
    'text',
  ),
  ...group(
    'zoo.cfg',
    'as in 3.8.4, only -Dzookeeper.multiAddress.enabled=true allows several addresses per server',
    'multiAddress.enabled=false',
    'boolean',
  ),

  // System properties of the server.
  ...group('both', 'the next address is tried if one does not respond', 'multiAddress.reachabilityCheckEnabled'),
  ...group('both', 'the AdminServer uses HTTP/1.1', 'admin.httpVersion=11'),
  ...group('both', 'snapshots are always synced and use the 3.8.4 format', 'forceSnapshotSync=false'),
  ...group(
    'both',
    "a single event loop replaces ZooKeeper's threads",
    `nio.numSelectorThreads nio.numWorkerThreads nio.directBufferBytes nio.shutdownTimeout
    commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout commitProcessor.maxReadBatchSize
    commitProcessor.maxCommitBatchSize request_throttler.shutdownTimeout intBufferStartingSizeBytes
    leader.closeSocketAsync learner.closeSocketAsync learner.asyncSending bitHashCacheSize
    follower.skipLearnerRequestToNextProcessor forward_learner_requests_to_commit_processor_disabled`,
  ),
  ...group(
    'both',
    'there is only one watch manager',
    `watchManagerName=org.apache.zookeeper.server.watch.watchmanager watcherCleanThreshold
    watcherCleanIntervalInSeconds watcherCleanThreadsNum maxInProcessingDeadWatchers`,
  ),
  ...group('both', 'responses are not cached', 'maxResponseCacheSize maxGetChildrenResponseCacheSize'),
  ...group('both', 'acknowledgements are not logged', 'leader.ackLoggingFrequency'),
  ...group(
    'both',
    'a follower relays observers to the leader and buffers nothing for them',
    'observerMaster.sizeLimit',
  ),
  ...group('property', 'TCP_NODELAY is always set', 'follower.nodelay=true leader.nodelay=true'),
  ...group('both', "the system's default is used", 'tcpKeepAlive=false clientTcpKeepAlive=false'),
  ...group(
    'both',
    'these statistics are not collected',
    `pathStats.* messageTracker.BufferSize messageTracker.Enabled audit.impl.class`,
  ),
  ...group('both', 'there is only one connection factory', 'netty.*'),
  {
    key: 'serverCnxnFactory',
    where: 'both',
    state: 'no meaning here',
    note: 'there is only one connection factory; as in ZooKeeper, TLS requires naming the Netty one',
    asks: (value) => !/^org\.apache\.zookeeper\.server\.(NIO|Netty)ServerCnxnFactory$/.test(value),
  },
  ...['ssl.keyStore.type', 'ssl.trustStore.type', 'ssl.quorum.keyStore.type', 'ssl.quorum.trustStore.type'].map(
    (key): ZooKeeperKey => ({
      key,
      where: 'both',
      state: 'no meaning here',
      note: "PEM, PKCS12 and JKS are detected from the file's contents; other types are not supported",
      asks: (value) => !/^(pem|pkcs12|jks)?$/i.test(value),
    }),
  ),
  ...group('both', 'specific to Java, or only the default value is supported', 'ssl.* fips-mode'),
  ...group(
    'both',
    'Kerberos is not supported',
    `kerberos.* security.auth_to_local requireKerberosConfig kinit jaasLoginRenew
    requireClientAuthScheme`,
  ),
  ...group('property', 'Kerberos is not supported', 'zookeeper.server.principal zookeeper.server.realm'),
  ...group('both', 'there is no controller', 'controllerPort'),
  ...group('property', 'there is no controller', 'zookeeper.clientPortAddress'),
  ...group(
    'both',
    'configures Java logging or JMX, which are not available',
    'jmx.* log.dir log.file log.threshold root.logger',
  ),
  ...group(
    'property',
    "JMX is not supported and the port is not opened; use the AdminServer's /commands instead",
    'com.sun.management.jmxremote.port',
  ),
  ...group('both', "for ZooKeeper's own tests", 'testingonly.initialZxid'),

  // System properties of clients.
  ...group(
    'both',
    'applies to clients only',
    'clientCnxnSocket disableAutoWatchReset request.timeout client.* sasl.* client.secure canonicalize.hostname',
  ),
];
