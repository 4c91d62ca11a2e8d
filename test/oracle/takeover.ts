/** The truth about readiness: kill the active NameNode, and see whether and when a client's writes succeed. */
import { mappedRoles } from '../../src/base/cluster-map.js';
import { callsOver } from '../../src/hdfs-client/call.js';
import { dfsClientFor } from '../../src/hdfs-client/dfs-client.js';
import { FailoverProxyShell, HADOOP_CLIENT } from '../../src/hdfs-client/failover-proxy-shell.js';
import { sleep } from '../../src/host/host.js';

/** A healthy cluster with the slowest timers of cases.ts takes over in about 3.5 s. */
export const PROMPT_MS = 5000;
/** A takeover that has not happened by then has failed. A health check can try to connect 46 times for 20 s. */
export const LIMIT_MS = 1_000_000;

let clients = 0;

/** Resolves with the time until a NameNode acknowledged an edit, provided that it also stored a file. Else Infinity. */
export async function timeToWrite(arena, limitMs) {
  const { clock } = arena;
  const host = arena.client('oracle');
  const startMs = clock.nowMs();
  const directory = `/oracle-${String(clients++).padStart(8, '0')}`;
  const deadlineMs = startMs + limitMs;
  let tookMs = Infinity;
  const isOver = () => tookMs < Infinity || clock.nowMs() > deadlineMs;
  const options = { ...HADOOP_CLIENT, user: 'hdfs', maxFailovers: 0, maxRetries: 0, callTimeoutMs: 60_000 };
  // One client for each NameNode, so that none waits for another.
  const write = async ({ id, address, ports }) => {
    const proxy = new FailoverProxyShell(host, [{ id, host: address, port: ports[0] }], options);
    const client = dfsClientFor(host, arena.conf, { user: 'hdfs', call: callsOver(proxy) });
    for (let attempt = 0; !isOver(); attempt++) {
      try {
        const file = await client.create(`${directory}/${id}-${attempt}`, { replication: 1 });
        const createdMs = clock.nowMs() - startMs;
        await file.write(Buffer.from('written'));
        await file.close();
        tookMs = Math.min(tookMs, createdMs);
      } catch {
        await sleep(clock, clock.nowMs() - startMs < PROMPT_MS ? 100 : 1000);
      }
    }
    client.close();
    proxy.close();
  };
  for (const role of mappedRoles(arena.map)) if (role.kind === 'namenode') void write(role);
  while (!isOver()) await sleep(clock, 100);
  return tookMs;
}

/** Kills the NameNode that became active last, if it still is. Returns its id. */
export async function killActive(arena, promotions) {
  const id = promotions.at(-1);
  if (arena.lab.haStates.get(id) !== 'ACTIVE') return undefined;
  await arena.kill(mappedRoles(arena.map).filter((role) => role.id === id));
  return id;
}
