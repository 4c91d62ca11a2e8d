/**
 * Who is what when a failure strikes: in a cluster that has just been started the first NameNode is active and the last
 * server leads, which after some weeks in production is as likely as any other order. Whether the lost host carries the
 * leader of ZooKeeper makes a difference of many seconds.
 */
import { mappedRoles } from '../base/cluster-map.js';
import type { SeededRandom } from '../base/prng.js';
import type { Arena } from '../arena/arena.js';
import { sleep } from '../host/host.js';
import { isSettled, rolesOf, type ClusterState } from '../observe/cluster-state.js';
import { HARequestSource } from '../wire/hadoop/gen/ha-service-protocol.js';
import { haServiceProtocol } from '../wire/hadoop/protocols/ha-service.js';
import { createRpcClient } from '../wire/hadoop/rpc/client.js';
import { found } from './found.js';
import { gracefulFailover } from './failure.js';

const LIMIT_MS = 60_000;
const RECONNECT_MS = 5000;

/** Lets another server lead and another NameNode be active, or not, as the seed says. */
export async function shuffle(arena: Arena, random: SeededRandom): Promise<void> {
  const count = (kind: string): number => mappedRoles(arena.map).filter((role) => role.kind === kind).length;
  const [otherLeader, otherActive] = [random.below(2) === 1, random.below(2) === 1];
  if (otherLeader && count('zookeeper') > 2) {
    const leader = await arena.resolve(['zk-leader']);
    await arena.kill(leader);
    await settled(arena, (state) => leads(state) !== undefined && leads(state) !== leader[0]!.id);
    await arena.start(leader);
    // A ZKFC that has not found its way back to ZooKeeper could not give up the lock when it is asked to.
    await sleep(arena.clock, RECONNECT_MS);
  }
  if (otherActive && arena.map.automaticFailover) await gracefulFailover(arena);
  if (!arena.map.automaticFailover) await activateFirstNameNode(arena);
  await settled(arena, (state) => isSettled(state) && rolesOf(state).every(({ answers }) => answers));
}

/** Without ZKFCs all NameNodes start as standby, until an operator runs `hdfs haadmin -transitionToActive`. */
async function activateFirstNameNode(arena: Arena): Promise<void> {
  const { address, ports } = mappedRoles(arena.map).find(({ kind }) => kind === 'namenode')!;
  const rpc = createRpcClient(arena.client('admin'), { user: 'hdfs' });
  const request = { reqInfo: { reqSource: HARequestSource.REQUEST_BY_USER } };
  try {
    await rpc.call(haServiceProtocol, 'transitionToActive', { host: address, port: ports[0]! }, request, {
      timeoutMs: LIMIT_MS,
    });
  } finally {
    rpc.close();
  }
}

function leads(state: ClusterState): string | undefined {
  return rolesOf(state).find(({ mode }) => mode === 'leader')?.id;
}

function settled(arena: Arena, holds: (state: ClusterState) => boolean): Promise<unknown> {
  return found(arena.clock, LIMIT_MS, async () => (holds(await arena.observe()) ? true : undefined), 200);
}
