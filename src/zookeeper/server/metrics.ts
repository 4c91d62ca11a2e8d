/**
 * The numbers of a server under the names that ZooKeeper gives them, for `mntr`, the AdminServer and Prometheus: those
 * that are counted here. Mirrors ZooKeeperServer.registerMetrics, its subclasses', and ServerMetrics.
 */
import type { ServerView } from './four-letter-words.js';
import { WatchEventType } from '../../wire/zookeeper/client/modes.js';
import type { Distribution } from '../latency.js';
import type { NamespaceQuota } from '../tree/quota.js';

export interface Metric {
  readonly name: string;
  readonly kind: 'gauge' | 'counter';
  readonly value: number;
  /** Java counts it with a fraction. */
  readonly isFraction?: true;
}

/** One number for each child of the root that has a quota. */
export interface MetricSet extends Pick<Metric, 'name' | 'kind'> {
  readonly of: readonly (readonly [namespace: string, value: number])[];
}

/** A series of which the number, the sum, the extremes and parts are kept. */
export interface Summary {
  readonly name: string;
  readonly of: Distribution;
  /** More parts are shown of it. */
  readonly isAdvanced?: true;
}

/** One such series for each child of the root. */
export interface SummarySet {
  readonly name: string;
  readonly of: ReadonlyMap<string, Distribution>;
}

export function metrics(view: ServerView): readonly Metric[] {
  const { stats, tree, status, config } = view;
  const gauges: [string, number][] = [
    ['max_latency', stats.latency.max],
    ['min_latency', stats.latency.min],
    ['packets_received', stats.packetsReceived],
    ['packets_sent', stats.packetsSent],
    ['num_alive_connections', alive(view)],
    ['outstanding_requests', view.outstanding],
    ['uptime', Math.floor(view.uptimeMs)],
    ['znode_count', tree.nodeCount],
    ['watch_count', tree.dataWatches.size + tree.childWatches.size],
    ['ephemerals_count', tree.ephemeralCount],
    ['approximate_data_size', tree.approximateDataSize],
    ['global_sessions', view.sessions.size],
    ['local_sessions', view.localSessions?.size ?? 0],
    ['last_client_response_size', stats.responses.last],
    ['max_client_response_size', stats.responses.max],
    ['min_client_response_size', stats.responses.min],
    ['auth_failed_count', stats.authFailures],
    // Those that Netty's way to serve clients counts, and not the usual one.
    ['non_mtls_remote_conn_count', 0],
    ['non_mtls_local_conn_count', 0],
    ['outstanding_tls_handshake', 0],
  ];
  const files = view.openFiles?.();
  if (files !== undefined)
    gauges.push(['open_file_descriptor_count', files.count], ['max_file_descriptor_count', files.limit]);
  if (config.mode === 'quorum') gauges.push(['quorum_size', view.members.voters.length]);
  const takesObservers = view.mode === 'leader' || (view.mode === 'follower' && config.observerMasterPort > 0);
  if (takesObservers) gauges.push(['synced_observers', status.observers.length]);
  if (view.mode === 'leader')
    gauges.push(
      ['learners', status.followers + status.observers.length],
      ['synced_followers', status.syncedFollowers],
      ['leader_uptime', Math.floor(view.nowMs - (status.leadingSinceMs ?? view.nowMs))],
      ['synced_non_voting_followers', 0],
      ['pending_syncs', status.pendingSyncs],
      ['last_proposal_size', stats.proposals.last],
      ['max_proposal_size', stats.proposals.max],
      ['min_proposal_size', stats.proposals.min],
    );
  const counters: [string, number][] = [
    ['connection_request_count', stats.connectionRequests],
    ['connection_rejected', stats.connectionsRejected],
    ['connection_revalidate_count', stats.connectionRevalidations],
    ['revalidate_count', stats.learnerRevalidations],
    ['connection_drop_count', stats.connectionsDropped],
    ['ensemble_auth_success', stats.ensembleAuth.success],
    ['ensemble_auth_fail', stats.ensembleAuth.fail],
    ['ensemble_auth_skip', stats.ensembleAuth.skip],
    ['digest_mismatches_count', view.digestMismatches],
    // One is the end of the process.
    ['unrecoverable_error_count', 0],
    ['sessionless_connections_expired', stats.sessionlessExpired],
    ['stale_sessions_expired', stats.sessionsExpired],
    ['bytes_received_count', stats.bytesReceived],
    ['commit_count', stats.commits],
    ['proposal_count', stats.proposals.count],
    ['response_bytes', stats.responseBytes],
    ['watch_bytes', stats.watchBytes],
    ...Object.entries(stats.throttling),
    ...Object.entries(status.counts),
  ];
  return [
    { name: 'avg_latency', kind: 'gauge', value: stats.latency.average, isFraction: true },
    { name: 'connection_drop_probability', kind: 'gauge', value: view.droppedShare, isFraction: true },
    ...gauges.map(([name, value]) => ({ name, kind: 'gauge' as const, value })),
    ...counters.map(([name, value]) => ({ name, kind: 'counter' as const, value })),
  ];
}

export function quotaMetrics({ tree: { quotas } }: ServerView): readonly MetricSet[] {
  const all = [...quotas.byNamespace()];
  const gauge = (name: string, of: keyof NamespaceQuota): MetricSet => ({
    name: `quota_${name}_per_namespace`,
    kind: 'gauge',
    of: all.map(([namespace, quota]) => [namespace, quota[of]]),
  });
  return [
    gauge('count_limit', 'countLimit'),
    gauge('bytes_limit', 'bytesLimit'),
    gauge('count_usage', 'count'),
    gauge('bytes_usage', 'bytes'),
    { name: 'quota_exceeded_error_per_namespace', kind: 'counter', of: [...quotas.refusals] },
  ];
}

export function trafficSummaries({ tree: { traffic } }: ServerView): readonly SummarySet[] {
  return [
    { name: 'read_per_namespace', of: traffic.reads },
    { name: 'write_per_namespace', of: traffic.writes },
  ];
}

const FIRED = [
  ['created', WatchEventType.NodeCreated],
  ['deleted', WatchEventType.NodeDeleted],
  ['changed', WatchEventType.NodeDataChanged],
  ['children', WatchEventType.NodeChildrenChanged],
] as const;

export function summaries({ stats, status, tree }: ServerView): readonly Summary[] {
  return [
    ...Object.entries(status.times).map(([name, of]) => ({ name, of })),
    ...FIRED.map(([what, type]) => ({ name: `node_${what}_watch_count`, of: tree.dataWatches.fired.get(type)! })),
    { name: 'request_throttle_queue_time_ms', of: stats.throttleQueueTime, isAdvanced: true },
    { name: 'readlatency', of: stats.readLatency, isAdvanced: true },
    { name: 'updatelatency', of: stats.updateLatency, isAdvanced: true },
    { name: 'propagation_latency', of: stats.propagation.all, isAdvanced: true },
    // Agreed on and applied is one moment here.
    { name: 'quorum_ack_latency', of: stats.propagation.leader, isAdvanced: true },
    { name: 'commit_propagation_latency', of: stats.propagation.learner, isAdvanced: true },
  ];
}

/** Connections that are more than a word. */
export function alive(view: ServerView): number {
  let count = 0;
  for (const connection of view.connections) if (connection.state !== 'closed') count++;
  return count;
}

export function resetConnections(view: ServerView): void {
  for (const connection of view.connections) {
    connection.packetsReceived = connection.packetsSent = 0;
    connection.latency.reset();
  }
}
