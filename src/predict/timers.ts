/** The timers that advice may shorten, with their floors. lab/guide/outage-budget.md justifies each floor. */
import { durationText } from '../base/duration.js';
import * as KEYS from '../base/timer-keys.js';
import type { Drafted } from '../cluster/plan/draft.js';
import type { QuorumPeerConfig } from '../config/quorum-peer-config.js';
import type { ZkfcConfig } from '../zkfc/config.js';
import { serverConfigs } from './limit.js';
import { hasFenceAfterSsh } from './rules/fencing.js';
import { SHORTEST_HEALTH_TIMEOUT_MS } from './rules/health.js';
import { SHORTEST_SESSION_MS, SHORTEST_SESSION_TICKS } from './rules/session.js';
import type { Subject } from './subject.js';

export interface Timer {
  /** The key that is in effect, with its suffix. */
  readonly key: string;
  readonly plainKey: string;
  /** The value in effect: milliseconds, or a count. Infinity if there is no timeout. */
  readonly value: number;
  /** The lowest value that is advised. It is never above `value`. */
  readonly floor: number;
  /** Advised values are multiples of this, or the floor. */
  readonly step: number;
  /** Why no lower value is advised. */
  readonly whyNoLower: string;
  /** What a lower value costs. */
  readonly risk: string;
}

type Kind = Pick<Timer, 'plainKey' | 'floor' | 'whyNoLower' | 'risk'> & {
  readonly step?: number;
  valueIn(config: ZkfcConfig): number;
};

/** For these keys, 0 means no timeout. */
const timeout = (ms: number): number => (ms > 0 ? ms : Infinity);

const TWO_LOST_PACKETS = 'a connection must survive two lost packets, which TCP repeats after 1 s and 3 s';
const DEFAULT = "that is Hadoop's default, which is short already";

function sessionKind(servers: readonly QuorumPeerConfig[]): Kind {
  const most = (of: (server: QuorumPeerConfig) => number): number => Math.max(0, ...servers.map(of));
  const floors = [
    [most((it) => it.minSessionTimeoutMs), 'ZooKeeper grants no shorter session (minSessionTimeout)'],
    [most((it) => SHORTEST_SESSION_TICKS * it.tickTimeMs), 'ZooKeeper counts sessions in whole ticks (tickTime)'],
    [
      servers.length < 2 ? 0 : most((it) => it.syncLimit * it.tickTimeMs),
      'a shorter session can expire when one ZooKeeper server is cut off (syncLimit × tickTime)',
    ],
    [SHORTEST_SESSION_MS, "ZooKeeper's own elections and slow syncs can take that long"],
  ] as const;
  const [floor, whyNoLower] = floors.reduce((a, b) => (b[0] > a[0] ? b : a));
  const grantedMs = (askedMs: number): number =>
    most((it) => Math.min(it.maxSessionTimeoutMs, Math.max(it.minSessionTimeoutMs, askedMs)));
  return {
    plainKey: KEYS.SESSION_TIMEOUT,
    valueIn: ({ sessionTimeoutMs }) => grantedMs(sessionTimeoutMs),
    floor,
    whyNoLower,
    risk: 'A shorter pause of a ZKFC or of the network causes a failover.',
  };
}

/** Those whose shortening risks the most come first. */
const kindsOf = (servers: readonly QuorumPeerConfig[], isFencedAfterSsh: boolean): readonly Kind[] => [
  sessionKind(servers),
  {
    plainKey: KEYS.HEALTH_TIMEOUT,
    valueIn: ({ health }) => timeout(health.rpcTimeoutMs),
    floor: SHORTEST_HEALTH_TIMEOUT_MS,
    whyNoLower: `a full garbage collection can take ${durationText(SHORTEST_HEALTH_TIMEOUT_MS)}`,
    risk: 'A shorter pause of the active NameNode causes a failover.',
  },
  {
    plainKey: KEYS.SSH_TIMEOUT,
    valueIn: ({ ssh }) => timeout(ssh.connectTimeoutMs),
    floor: isFencedAfterSsh ? 5000 : Infinity,
    whyNoLower: isFencedAfterSsh
      ? TWO_LOST_PACKETS
      : 'a shorter one would weaken fencing, because no method after sshfence stops the old active',
    risk: 'A host that is slow to accept ssh is fenced by the next method.',
  },
  {
    plainKey: KEYS.GRACEFUL_FENCE_TIMEOUT,
    valueIn: ({ rpc }) => timeout(rpc.gracefulFenceTimeoutMs),
    floor: 5000,
    whyNoLower: DEFAULT,
    risk: 'An old active that is slow to become standby is fenced sooner.',
  },
  {
    plainKey: KEYS.CONNECT_TIMEOUT,
    valueIn: ({ rpc }) => timeout(rpc.connectTimeoutMs),
    floor: 5000,
    whyNoLower: TWO_LOST_PACKETS,
    risk: 'Every Hadoop program that reads this file gives up a connection attempt sooner.',
  },
  {
    plainKey: KEYS.GRACEFUL_FENCE_RETRIES,
    valueIn: ({ rpc }) => rpc.gracefulFenceConnectionRetries,
    floor: 0,
    step: 1,
    whyNoLower: 'one attempt is the least',
    risk: 'The ZKFC tries less often to reach the old active before it runs the fencing methods.',
  },
  {
    plainKey: KEYS.THREAD_DUMP_TIMEOUT,
    valueIn: ({ threadDump }) => threadDump.timeoutMs,
    floor: 1000,
    whyNoLower: "the ZKFC's log should keep the thread dump of a NameNode that can still answer",
    risk: "The ZKFC's log may lack the thread dump of an overloaded NameNode.",
  },
  {
    plainKey: KEYS.CONNECT_RETRY_INTERVAL,
    valueIn: ({ rpc }) => rpc.connectRetryIntervalMs,
    floor: 1000,
    whyNoLower: DEFAULT,
    risk: 'Every Hadoop program that reads this file uses up its connection retries sooner.',
  },
  {
    plainKey: KEYS.CHECK_INTERVAL,
    valueIn: ({ health }) => health.checkIntervalMs,
    floor: 1000,
    whyNoLower: DEFAULT,
    risk: 'The NameNode receives more health checks.',
  },
];

/** The timers of the nameservice that fails, in the order of `kindsOf`. */
export async function timersOf(subject: Subject, drafted: Drafted): Promise<readonly Timer[]> {
  const zkfcs = subject.roles.zkfcs.filter(({ nameserviceId }) => nameserviceId === drafted.draft.nameservice);
  const timers = kindsOf(await serverConfigs(drafted), hasFenceAfterSsh(subject)).flatMap(({ valueIn, ...kind }) =>
    zkfcs.map(({ config, keyOf }): Timer => {
      const value = valueIn(config);
      return { step: 1000, ...kind, key: keyOf(kind.plainKey), value, floor: Math.min(value, kind.floor) };
    }),
  );
  return [...new Map(timers.map((timer) => [timer.key, timer])).values()];
}
