/** An RPC server's MBeans, which dashboards and Ambari's alerts read. Mirrors RpcMetrics and RpcDetailedMetrics. */
import type { RpcServer } from '../hadoop/rpc/server.js';
import { LazyBean, type Bean } from './jmx.js';

const capital = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1);

/** `service`: `NameNode`. `serverName`: of its first protocol. */
export function rpcBeans(service: string, serverName: string, hostname: string, server: RpcServer): Bean[] {
  const { endpoint, metrics, openConnections, connectionsByUser, outstandingCalls } = server;
  const { calls } = metrics;
  const bean = (name: string, tags: Bean['attributes'], attributes: () => Bean['attributes']): Bean =>
    new LazyBean(`Hadoop:service=${service},name=${name}${endpoint.port}`, `${name}${endpoint.port}`, () => ({
      'tag.port': String(endpoint.port),
      ...tags,
      'tag.Context': name.startsWith('RpcDetailed') ? 'rpcdetailed' : 'rpc',
      'tag.Hostname': hostname,
      ...attributes(),
    }));
  return [
    bean(
      'RpcActivityForPort',
      { 'tag.serverName': serverName, 'tag.NumOpenConnectionsPerUser': JSON.stringify(connectionsByUser) },
      () => ({
        ReceivedBytes: metrics.receivedBytes,
        SentBytes: metrics.sentBytes,
        // No call waits for a thread or a lock.
        RpcQueueTimeNumOps: calls.count,
        RpcQueueTimeAvgTime: 0,
        RpcLockWaitTimeNumOps: calls.count,
        RpcLockWaitTimeAvgTime: 0,
        RpcProcessingTimeNumOps: calls.count,
        RpcProcessingTimeAvgTime: calls.averageMs,
        NumOpenConnections: openConnections,
        CallQueueLength: outstandingCalls,
        NumDroppedConnections: metrics.dropped,
        // There is no queue that could be full, and nobody has to prove who he is.
        RpcClientBackoff: 0,
        DeferredRpcProcessingTimeNumOps: 0,
        DeferredRpcProcessingTimeAvgTime: 0,
        RpcAuthenticationFailures: 0,
        RpcAuthenticationSuccesses: 0,
        RpcAuthorizationFailures: metrics.unauthorized,
        RpcAuthorizationSuccesses: metrics.authorized,
        RpcSlowCalls: 0,
        TotalRequests: calls.count,
      }),
    ),
    bean('RpcDetailedActivityForPort', {}, () =>
      Object.fromEntries(
        [...metrics.byMethod].flatMap(([method, rate]) => [
          [`${capital(method)}NumOps`, rate.count],
          [`${capital(method)}AvgTime`, rate.averageMs],
        ]),
      ),
    ),
  ];
}
