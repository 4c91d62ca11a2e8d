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
  ...group('zoo.cfg', "the backlog is the system's own", 'clientPortListenBacklog=-1', 'integer'),
  ...group('zoo.cfg', 'certificates are read at the start', 'sslQuorumReloadCertFiles=false', 'boolean'),
  ...group('zoo.cfg', 'Kerberos is not offered', 'quorum.auth.kerberos.servicePrincipal', 'text'),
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
    'nothing is put off, and nothing forgotten',
    `metricsProvider.numWorkerThreads metricsProvider.maxQueueSize metricsProvider.workerShutdownTimeoutMs`,
    'text',
  ),
  ...group(
    'zoo.cfg',
    'as in 3.8.4 only -Dzookeeper.multiAddress.enabled=true lets a server have several addresses',
    'multiAddress.enabled=false',
    'boolean',
  ),

  // System properties of the server.
  ...group('both', 'the next address is tried where one does not answer', 'multiAddress.reachabilityCheckEnabled'),
  ...group('both', 'the AdminServer speaks HTTP/1.1', 'admin.httpVersion=11'),
  ...group(
    'both',
    'snapshots are always synced, and laid out as those of 3.8.4',
    'forceSnapshotSync=false serializeLastProcessedZxid.enabled',
  ),
  ...group(
    'both',
    'one loop does what threads do there',
    `nio.numSelectorThreads nio.numWorkerThreads nio.directBufferBytes nio.shutdownTimeout
    commitProcessor.numWorkerThreads commitProcessor.shutdownTimeout commitProcessor.maxReadBatchSize
    commitProcessor.maxCommitBatchSize request_throttler.shutdownTimeout intBufferStartingSizeBytes
    leader.closeSocketAsync learner.closeSocketAsync learner.asyncSending bitHashCacheSize
    follower.skipLearnerRequestToNextProcessor forward_learner_requests_to_commit_processor_disabled`,
  ),
  ...group(
    'both',
    'one way to keep watches',
    `watchManagerName=org.apache.zookeeper.server.watch.watchmanager watcherCleanThreshold
    watcherCleanIntervalInSeconds watcherCleanThreadsNum maxInProcessingDeadWatchers`,
  ),
  ...group('both', 'answers are made anew each time', 'maxResponseCacheSize maxGetChildrenResponseCacheSize'),
  ...group('both', 'acknowledgements are not logged', 'leader.ackLoggingFrequency'),
  ...group(
    'both',
    'a follower carries observers to the leader, and keeps nothing for them',
    'observerMaster.sizeLimit',
  ),
  ...group('property', 'small packets are never held back', 'follower.nodelay=true leader.nodelay=true'),
  ...group('both', "the system's own", 'tcpKeepAlive=false clientTcpKeepAlive=false'),
  ...group(
    'both',
    'nothing is counted or kept for it',
    `pathStats.* messageTracker.BufferSize messageTracker.Enabled audit.impl.class`,
  ),
  ...group('both', 'one way to serve clients', 'netty.*'),
  {
    key: 'serverCnxnFactory',
    where: 'both',
    state: 'no meaning here',
    note: 'one way to serve clients; that of Netty has to be named for TLS, as there',
    asks: (value) => !/^org\.apache\.zookeeper\.server\.(NIO|Netty)ServerCnxnFactory$/.test(value),
  },
  ...['ssl.keyStore.type', 'ssl.trustStore.type', 'ssl.quorum.keyStore.type', 'ssl.quorum.trustStore.type'].map(
    (key): ZooKeeperKey => ({
      key,
      where: 'both',
      state: 'no meaning here',
      note: 'PEM, PKCS12 and JKS are told apart by what is in the file; there are no others',
      asks: (value) => !/^(pem|pkcs12|jks)?$/i.test(value),
    }),
  ),
  ...group('both', 'of Java, or with the usual value alone', 'ssl.* fips-mode'),
  ...group(
    'both',
    'Kerberos is not offered',
    `kerberos.* security.auth_to_local requireKerberosConfig kinit jaasLoginRenew
    requireClientAuthScheme`,
  ),
  ...group('property', 'Kerberos is not offered', 'zookeeper.server.principal zookeeper.server.realm'),
  ...group('both', 'there is no controller', 'controllerPort'),
  ...group('property', 'there is no controller', 'zookeeper.clientPortAddress'),
  ...group(
    'both',
    'a matter of logs and of JMX, which are not there',
    'jmx.* log.dir log.file log.threshold root.logger',
  ),
  ...group(
    'property',
    "JMX is not offered, and nothing listens there; the AdminServer's /commands has what it tells",
    'com.sun.management.jmxremote.port',
  ),
  ...group('both', "for ZooKeeper's own tests", 'testingonly.initialZxid'),

  // System properties of clients.
  ...group(
    'both',
    'of clients',
    'clientCnxnSocket disableAutoWatchReset request.timeout client.* sasl.* client.secure canonicalize.hostname',
  ),
];
