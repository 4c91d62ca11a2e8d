/** The configuration keys of the timers that a failover can wait for. */

export const CHECK_INTERVAL = 'ha.health-monitor.check-interval.ms';
export const HEALTH_TIMEOUT = 'ha.health-monitor.rpc-timeout.ms';
export const THREAD_DUMP_TIMEOUT = 'dfs.ha.zkfc.nn.http.timeout.ms';
export const SESSION_TIMEOUT = 'ha.zookeeper.session-timeout.ms';
export const CONNECT_TIMEOUT = 'ipc.client.connect.timeout';
export const CONNECT_RETRY_INTERVAL = 'ipc.client.connect.retry.interval';
export const GRACEFUL_FENCE_TIMEOUT = 'ha.failover-controller.graceful-fence.rpc-timeout.ms';
export const GRACEFUL_FENCE_RETRIES = 'ha.failover-controller.graceful-fence.connection.retries';
export const SSH_TIMEOUT = 'dfs.ha.fencing.ssh.connect-timeout';
export const ACTIVATION_TIMEOUT = 'ha.failover-controller.new-active.rpc-timeout.ms';
export const JOURNAL_TIMEOUT = 'dfs.qjournal.write-txns.timeout.ms';

/** The key of each call that a writer makes to the JournalNodes. */
export const JOURNAL_CALL_TIMEOUTS = {
  getJournalState: 'dfs.qjournal.get-journal-state.timeout.ms',
  newEpoch: 'dfs.qjournal.new-epoch.timeout.ms',
  prepareRecovery: 'dfs.qjournal.prepare-recovery.timeout.ms',
  acceptRecovery: 'dfs.qjournal.accept-recovery.timeout.ms',
  startLogSegment: 'dfs.qjournal.start-segment.timeout.ms',
  finalizeLogSegment: 'dfs.qjournal.finalize-segment.timeout.ms',
  sendEdits: JOURNAL_TIMEOUT,
} as const;

/** Whether the key is one of zoo.cfg that counts in units of tickTime. */
export const isInTicks = (key: string): boolean => key === 'syncLimit' || key === 'initLimit';
