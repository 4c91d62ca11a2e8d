/** How long a run waits for the end of an outage: long enough for every timer of a failover to expire twice. */
import type { Drafted } from '../cluster/plan/draft.js';
import { nameNodesOfPlan } from '../cluster/plan/plan.js';
import type { QuorumPeerConfig } from '../config/quorum-peer-config.js';
import { zkfcConfigFrom, type ZkfcConfig } from '../zkfc/config.js';

const SHORTEST_LIMIT_MS = 300_000;
export const LONGEST_LIMIT_MS = 3_600_000;

/** The configuration of each ZooKeeper server, with the lab's defaults for what zoo.cfg leaves out. */
export function serverConfigs({ draft, zooConfig }: Drafted): Promise<readonly QuorumPeerConfig[]> {
  const servers = draft.hosts.flatMap(({ roles }) => roles.filter(({ kind }) => kind === 'zookeeper'));
  return Promise.all(servers.map(({ host, sid = 0 }) => zooConfig(host, sid)));
}

/** The configuration of each ZKFC of the nameservice that fails. */
function zkfcConfigs({ draft, cluster }: Drafted): readonly ZkfcConfig[] {
  if (!draft.automaticFailover) return [];
  return nameNodesOfPlan(draft).map(({ nameNodeId = '' }) =>
    zkfcConfigFrom(cluster.conf, { nameserviceId: draft.nameservice, nameNodeId }),
  );
}

function timersMs({ health, threadDump, sessionTimeoutMs, rpc, ssh }: ZkfcConfig): number {
  const detectMs = health.checkIntervalMs + health.rpcTimeoutMs + threadDump.timeoutMs + sessionTimeoutMs;
  const connectMs = (1 + rpc.gracefulFenceConnectionRetries) * Math.min(rpc.connectTimeoutMs, LONGEST_LIMIT_MS);
  return detectMs + connectMs + rpc.connectRetryIntervalMs + rpc.gracefulFenceTimeoutMs + ssh.connectTimeoutMs;
}

const limits = new WeakMap<Drafted['cluster'], number>();

export async function limitOf(drafted: Drafted): Promise<number> {
  const known = limits.get(drafted.cluster);
  if (known !== undefined) return known;
  const zkfcMs = Math.max(0, ...zkfcConfigs(drafted).map(timersMs));
  const servers = await serverConfigs(drafted);
  const ensembleMs = Math.max(0, ...servers.map((each) => each.syncLimit * each.tickTimeMs + each.minSessionTimeoutMs));
  const limitMs = Math.min(LONGEST_LIMIT_MS, Math.max(SHORTEST_LIMIT_MS, 2 * (zkfcMs + ensembleMs)));
  limits.set(drafted.cluster, limitMs);
  return limitMs;
}
