/** Clients of a simulated arena's NameNodes. */
import type { Arena } from '../../src/arena/arena.js';
import { mappedRoles } from '../../src/base/cluster-map.js';
import { Workload } from '../../src/workload/writer.js';
import { FailoverProxyShell, HADOOP_CLIENT, type NamedEndpoint } from '../../src/hdfs-client/failover-proxy-shell.js';

function nameNodes(arena: Arena): readonly NamedEndpoint[] {
  return mappedRoles(arena.map)
    .filter(({ kind }) => kind === 'namenode')
    .map(({ id, address, ports }) => ({ id, host: address, port: ports[0]! }));
}

export function client(arena: Arena, id: string): FailoverProxyShell {
  return new FailoverProxyShell(arena.client(id), nameNodes(arena), { ...HADOOP_CLIENT, user: 'hdfs' });
}

/** As `kill-active` measures. */
export function writer(arena: Arena, id: string, pauseMs = 20): Workload {
  return new Workload(arena.client(id), nameNodes(arena), {
    user: 'hdfs',
    directory: '/writes',
    lanes: 1,
    pauseMs,
  });
}
