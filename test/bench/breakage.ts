/**
 * One round of each kind of failure on any cluster of the book's shape, Apache's or a lab: a writer runs, something
 * breaks, and the time to the next acknowledged write is taken. Same writer, same way of breaking, same way of
 * measuring, whoever's the processes are. What the clusters do themselves is in apache-cluster.ts and lab-cluster.ts.
 */
import { EnsembleWriter } from '../../src/workload/ensemble-writer.js';
import { Workload } from '../../src/workload/writer.js';
import { configurationOf } from '../../src/config/hadoop/load.js';
import type { Endpoint } from '../../src/host/host.js';
import { createLiveHost } from '../../src/host/live/index.js';
import type { NamedEndpoint } from '../../src/hdfs-client/failover-proxy-shell.js';
import { haRpcConfigFrom } from '../../src/zkfc/config.js';
import { HaServices } from '../../src/zkfc/ha-service.js';
import { eventually } from '../apache/apache.js';

export const KINDS = ['active', 'graceful', 'zk-leader', 'zkfc', 'host', 'frozen'] as const;
export type Kind = (typeof KINDS)[number];

/** The length of the others is a timer's. */
const SHORT: readonly Kind[] = ['active', 'graceful', 'zk-leader'];
export const waits = (kind: Kind): boolean => !SHORT.includes(kind);

/** Ids are those of the book's roles, `zk1` to `zkfc2`; a host's roles share their last digit. */
export interface BreakableCluster {
  readonly nameNodes: readonly NamedEndpoint[];
  /** `host:port,...` */
  readonly zooKeepers: string;
  readonly roles: readonly string[];
  /** Where its ZKFCProtocol is served. */
  zkfc(host: string): Endpoint;
  /** Every role answers, one NameNode is active and the other standby; which one is active. */
  settled(): Promise<string>;
  zooKeeperLeader(): Promise<string | undefined>;
  /** SIGKILL; resolves when they are gone. */
  kill(ids: readonly string[]): Promise<void>;
  pause(id: string): void;
  resume(id: string): void;
  start(ids: readonly string[]): void | Promise<void>;
}

export interface Measured {
  /** From the failure to the first write that the other NameNode acknowledged; of ZooKeeper's leader: its silence. */
  readonly outageMs: number;
}

/** Between two writes: an outage is measured to that. */
const PAUSE_MS = 10;
/** Longer than an election of the ensemble takes. */
const WATCH_MS = 4000;
const TAKEOVER_LIMIT_MS = 120_000;

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Leaves the cluster whole and settled. Rejects if a write that ZooKeeper acknowledged is lost. */
export async function breakAndMeasure(cluster: BreakableCluster, kind: Kind): Promise<Measured> {
  await cluster.settled();
  const host = createLiveHost({ id: 'writer' });
  const ensemble = new EnsembleWriter(host, cluster.zooKeepers, `/drill-${Date.now()}`, { pauseMs: PAUSE_MS });
  const workload = new Workload(host, cluster.nameNodes, {
    user: 'root',
    directory: `/drill${Date.now()}`,
    lanes: 2,
    pauseMs: PAUSE_MS,
  });
  try {
    await Promise.all([workload.begin(), ensemble.begin()]);
    await eventually('the first writes', () => (workload.acknowledged.length >= 50 ? true : undefined));
    // Anywhere between two pings of a session.
    if (waits(kind)) await sleep(3000 + Math.random() * 4000);
    // On a machine that is busy a cluster may have failed over by itself meanwhile.
    const active = await cluster.settled();
    const { faultAtMs, mend } = await inflict(cluster, kind, active);
    const outageMs = await outage(kind, workload, ensemble, { active, faultAtMs });
    await mend();
    await cluster.settled();
    const lost = await ensemble.end();
    if (lost !== undefined) throw new Error(lost);
    return { outageMs };
  } finally {
    await Promise.all([workload.stop(), ensemble.close()]);
  }
}

interface Inflicted {
  readonly faultAtMs: number;
  mend(): Promise<void>;
}

async function inflict(cluster: BreakableCluster, kind: Kind, active: string): Promise<Inflicted> {
  const host = active.at(-1)!;
  const kill = async (ids: readonly string[]): Promise<Inflicted> => {
    const faultAtMs = Date.now();
    await cluster.kill(ids);
    return { faultAtMs, mend: async () => cluster.start(ids) };
  };
  switch (kind) {
    case 'active':
      return kill([active]);
    case 'zkfc':
      return kill([`zkfc${host}`]);
    case 'host':
      return kill(cluster.roles.filter((id) => id.endsWith(host)));
    case 'zk-leader':
      return kill([(await cluster.zooKeeperLeader())!]);
    case 'graceful': {
      const client = createLiveHost({ id: 'admin' });
      const services = new HaServices(client, haRpcConfigFrom(configurationOf({}), 'root'));
      const standby = cluster.nameNodes.find(({ id }) => id !== active)!.id;
      const patience = { timeoutMs: TAKEOVER_LIMIT_MS, connectRetries: 1 };
      // A ZKFC looks once a second: one whose NameNode has just been started refuses it as unhealthy.
      const faultAtMs = await eventually('the graceful failover', async () => {
        const askedMs = Date.now();
        await services.gracefulFailover(cluster.zkfc(standby.at(-1)!), patience);
        return askedMs;
      }).finally(() => services.close());
      return { faultAtMs, mend: async () => {} };
    }
    case 'frozen': {
      const faultAtMs = Date.now();
      cluster.pause(active);
      return {
        faultAtMs,
        // Awake again it finds itself fenced, and ends or stands down; it is started anew in any case.
        mend: async () => {
          cluster.resume(active);
          await sleep(1000);
          await cluster.kill([active]);
          await cluster.start([active]);
        },
      };
    }
  }
}

async function outage(
  kind: Kind,
  workload: Workload,
  ensemble: EnsembleWriter,
  { active, faultAtMs }: { readonly active: string; readonly faultAtMs: number },
): Promise<number> {
  if (kind === 'zk-leader') {
    await eventually('writes to ZooKeeper', () => (ensemble.wroteAfter(faultAtMs + WATCH_MS) ? true : undefined));
    return ensemble.longestSilenceMs(faultAtMs);
  }
  const first = await eventually('the other NameNode serving', () =>
    workload.acknowledged.find((write) => write.ackedAtMs > faultAtMs && write.by !== active),
  );
  return first.ackedAtMs - faultAtMs;
}
