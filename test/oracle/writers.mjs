/** The independent writers, from whose acknowledgements the oracles know each outage. */
import { mappedRoles } from '../../dist/base/cluster-map.js';
import { FailoverProxyShell, HADOOP_CLIENT } from '../../dist/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../dist/host/host.js';

export const WRITE_EVERY_MS = 100;

/** One client for each NameNode, so that no retry policy lengthens an outage. Returns how to stop them. */
export function startWriters(arena, acks, user = 'hdfs') {
  const host = arena.client('oracle');
  const timeouts = { maxFailovers: 0, maxRetries: 0, callTimeoutMs: 2000, connectTimeoutMs: 300 };
  let isStopped = false;
  const write = async ({ id, address, ports }) => {
    const nameNodes = [{ id, host: address, port: ports[0] }];
    const proxy = new FailoverProxyShell(host, nameNodes, { ...HADOOP_CLIENT, user, ...timeouts });
    for (let count = 0; !isStopped; count++) {
      await proxy.call('mkdirs', { src: `/oracle/${id}-${count}`, masked: { perm: 0o755 }, createParent: true }).then(
        () => acks.push({ by: id, atMs: arena.clock.wallMs() }),
        () => {},
      );
      await sleep(host.clock, WRITE_EVERY_MS);
    }
    proxy.close();
  };
  for (const role of mappedRoles(arena.map)) if (role.kind === 'namenode') void write(role);
  return () => {
    isStopped = true;
  };
}
