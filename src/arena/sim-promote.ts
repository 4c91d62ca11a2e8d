/** The transitions that set a simulated cluster up: to observer, and without automatic failover to active. */
import type { MappedRole } from '../base/cluster-map.js';
import type { Host } from '../host/host.js';
import { HARequestSource } from '../wire/hadoop/gen/ha-service-protocol.js';
import { haServiceProtocol } from '../wire/hadoop/protocols/ha-service.js';
import { createRpcClient } from '../wire/hadoop/rpc/client.js';
import type { Arena } from './arena.js';

const TIMEOUT_MS = 60_000;

/** Makes the call of `hdfs haadmin -transitionTo… --forcemanual`. Resolves only while the world runs. */
export async function transition(
  from: Host,
  user: string,
  { address, ports: [port = 0] }: MappedRole,
  method: 'transitionToActive' | 'transitionToObserver',
): Promise<void> {
  const rpc = createRpcClient(from, { user });
  const request = { reqInfo: { reqSource: HARequestSource.REQUEST_BY_USER_FORCED } };
  try {
    await rpc.call(haServiceProtocol, method, { host: address, port }, request, { timeoutMs: TIMEOUT_MS });
  } finally {
    rpc.close();
  }
}

/** The first transition to active in a cluster with manual failover, whose NameNodes start as standby. */
export const promote = (arena: Pick<Arena, 'client'>, nameNode: MappedRole): Promise<void> =>
  transition(arena.client('admin'), 'hdfs', nameNode, 'transitionToActive');
