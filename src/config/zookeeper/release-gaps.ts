/** The keys of ZooKeeper 3.8.4 that earlier releases lack. test/apache/release-defaults.test.ts compares the jars. */

const words = (text: string): readonly string[] => text.split(/\s+/);

/** By the last release of each minor release. The names are those of keys-working.ts. */
export const ZOOKEEPER_GAPS: Readonly<Record<string, readonly string[]>> = {
  '3.5.10': words(`DigestAuthenticationProvider.digestAlg DigestAuthenticationProvider.enabled admin.forceHttps
    admin.portUnification audit.enable closeSessionTxn.enabled connectToLearnerMasterLimit
    connection_throttle_decrease_ratio connection_throttle_drop_decrease connection_throttle_drop_increase
    connection_throttle_fill_count connection_throttle_fill_time connection_throttle_freeze_time
    connection_throttle_global_session_weight connection_throttle_local_session_weight
    connection_throttle_renew_session_weight connection_throttle_tokens connection_throttle_weight_enabled
    db.autocreate digest.enabled enableEagerACLCheck enforce.auth.enabled enforce.auth.schemes enforceQuota
    ensembleAuthName fastleader.maxNotificationInterval fastleader.minNotificationInterval flushDelay
    largeRequestMaxBytes largeRequestThreshold leader.maxConcurrentDiffSyncs leader.maxConcurrentSnapSyncs
    leader.maxTimeToWaitForEpoch leaderConnectDelayDuringRetryMs maxBatchSize maxCnxns maxWriteQueuePollTime
    metricsProvider.className multiAddress.reachabilityCheckTimeoutMs observer.election.DelayMs
    observer.reconnectDelayMs observerMasterPort quorumCnxnTimeoutMs request_stale_connection_check
    request_stale_latency_check request_throttle_drop_stale request_throttle_max_requests
    request_throttle_stall_time snapSizeLimitInKb snapshot.compression.method throttled_op_wait_time
    txnLogSizeLimitInKb znode.container.maxNeverUsedIntervalMs zookeeper.multiAddress.enabled`),
  '3.6.4': words(`DigestAuthenticationProvider.digestAlg DigestAuthenticationProvider.enabled enforce.auth.enabled
    enforce.auth.schemes enforceQuota throttled_op_wait_time`),
  '3.7.2': [],
};
