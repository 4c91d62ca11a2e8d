/** Rules about time-outs that belong together: of the health monitor, the client, the journal, the new active. */
import { durationText } from '../../base/duration.js';
import type { ClientOptions } from '../../hdfs-client/failover-proxy-shell.js';
import type { Rule } from '../finding.js';
import type { Scale } from '../scale.js';
import { controllers, hadoopWhere, usesSharedDirectory, type Subject } from '../subject.js';

const HEALTH = 'ha.health-monitor.rpc-timeout.ms';
const ATTEMPTS = 'dfs.client.failover.max.attempts';
const BASE = 'dfs.client.failover.sleep.base.millis';
const CAP = 'dfs.client.failover.sleep.max.millis';
const WRITE = 'dfs.qjournal.write-txns.timeout.ms';
const NEW_ACTIVE = 'ha.failover-controller.new-active.rpc-timeout.ms';
const CHECK = 'ha.health-monitor.check-interval.ms';
/** How long its ZKFC waits for a thread dump of a NameNode in bad health before it leaves the election. */
const THREAD_DUMP = 'dfs.ha.zkfc.nn.http.timeout.ms';
/** A full garbage collection of a large heap can take this long. */
export const SHORTEST_HEALTH_TIMEOUT_MS = 10_000;
/** After this many, any sleep has reached its cap. */
const DOUBLINGS = 32;

/** The least time that a client spends on failovers before its application sees an error: sleeps vary by half. */
function leastPatienceMs({ maxFailovers: attempts, sleepBaseMs: base, sleepMaxMs: cap }: ClientOptions): number {
  let sum = 0;
  for (let times = 1; times < Math.min(attempts, DOUBLINGS); times++) sum += 0.5 * Math.min(cap, base * 2 ** times);
  return sum + 0.5 * cap * Math.max(0, attempts - DOUBLINGS);
}

const journalTimeoutMs = (subject: Subject): number | undefined =>
  subject.roles.nameNodes.find(({ nameserviceId }) => !usesSharedDirectory(subject, nameserviceId))?.config
    .quorumJournal.writeTxnsTimeoutMs;

/** Whether a NameNode under the given load becomes active within its ZKFC's timeout. */
export const slowActivation = ({ growth }: Scale): Rule => ({
  id: 'activation-exceeds-timeout',
  severity: 'warning',
  condition: 'promotion-times-out/size',
  look: (subject) => {
    const limitMs = controllers(subject)[0]?.config.rpc.newActiveTimeoutMs ?? 0;
    const mostMs = growth.reduce((sum, step) => sum + step.mostMs, 0);
    if (limitMs <= 0 || mostMs <= limitMs) return [];
    const basis = growth.some(({ extrapolated }) => extrapolated) ? ' (extrapolated)' : '';
    return [
      {
        title:
          `becoming active can take ${durationText(mostMs)} at this size${basis}, ` +
          `but the ZKFC waits only ${durationText(limitMs)}`,
        detail:
          'The standby must replay the unread edits and initialize the quotas first. The predicted times do not ' +
          'include a second attempt.',
        where: [hadoopWhere(subject.conf, NEW_ACTIVE)],
        values: { ms: mostMs },
      },
    ];
  },
});

export const HEALTH_RULES: readonly Rule[] = [
  {
    id: 'client-gives-up-first',
    severity: 'warning',
    condition: 'client-gives-up',
    look: (subject) => {
      const { conf, roles } = subject;
      const [zkfc] = controllers(subject);
      if (zkfc === undefined || roles.client === undefined) return [];
      const { health, threadDump, rpc } = zkfc.config;
      const frozenMs = health.checkIntervalMs + health.rpcTimeoutMs + threadDump.timeoutMs + rpc.gracefulFenceTimeoutMs;
      const patienceMs = leastPatienceMs(roles.client);
      if (patienceMs >= frozenMs) return [];
      return [
        {
          title:
            `clients give up after ${durationText(patienceMs)}, but replacing a frozen NameNode takes at least ` +
            `${durationText(frozenMs)}`,
          detail: 'A hung NameNode is detected only when its health check times out.',
          where: [HEALTH, THREAD_DUMP, ATTEMPTS, BASE, CAP].map((key) => hadoopWhere(conf, key)),
        },
      ];
    },
  },
  {
    id: 'health-impatient',
    severity: 'warning',
    condition: 'timeout-too-short',
    look: (subject) => {
      const { conf } = subject;
      const ms = controllers(subject)[0]?.config.health.rpcTimeoutMs;
      if (ms === undefined || ms <= 0 || ms >= SHORTEST_HEALTH_TIMEOUT_MS) return [];
      return [
        {
          title: `a NameNode that does not respond for ${durationText(ms)} is considered dead`,
          detail:
            'A full garbage collection of a large heap, a slow group lookup or a burst of calls can take longer. ' +
            'After the failover, the other NameNode receives the same load.',
          where: [hadoopWhere(conf, HEALTH)],
        },
      ];
    },
  },
  {
    id: 'health-patient',
    severity: 'note',
    condition: 'slow-detection',
    look: (subject) => {
      const { conf } = subject;
      const ms = controllers(subject)[0]?.config.health.rpcTimeoutMs;
      if (ms === undefined || ms <= 90_000) return [];
      return [
        {
          title: `a frozen NameNode is detected only after ${durationText(ms)}`,
          where: [hadoopWhere(conf, HEALTH)],
        },
      ];
    },
  },
  {
    id: 'health-rarely-checked',
    severity: 'warning',
    condition: 'slow-detection/interval',
    look: (subject) => {
      const { conf } = subject;
      const ms = controllers(subject)[0]?.config.health.checkIntervalMs;
      if (ms === undefined || ms <= 5000) return [];
      return [
        {
          title: `health checks run only every ${durationText(ms)}`,
          detail: "Hadoop's ZKFC detects a crashed NameNode at its next check.",
          where: [hadoopWhere(conf, CHECK)],
        },
      ];
    },
  },
  {
    id: 'journal-impatient',
    severity: 'warning',
    condition: 'timeout-too-short/journal',
    look: (subject) => {
      const { conf } = subject;
      const ms = journalTimeoutMs(subject);
      if (ms === undefined || ms >= 10_000) return [];
      return [
        {
          title: `the active aborts when the JournalNodes do not respond for ${durationText(ms)}`,
          detail:
            'If a majority of the JournalNodes pauses for that long, because of garbage collection or a busy disk, ' +
            'the active aborts ("flush failed for required journal").',
          where: [hadoopWhere(conf, WRITE)],
        },
      ];
    },
  },
  {
    id: 'journal-patient',
    severity: 'note',
    condition: 'slow-detection/journal',
    look: (subject) => {
      const { conf } = subject;
      const ms = journalTimeoutMs(subject);
      if (ms === undefined || ms <= 60_000) return [];
      return [
        {
          title: `writes hang for up to ${durationText(ms)} when the active has lost its journal`,
          detail:
            'An active that cannot reach the JournalNodes keeps the lock and its clients until this timeout ' +
            'expires, even if the other NameNode can reach them.',
          where: [hadoopWhere(conf, WRITE)],
        },
      ];
    },
  },
  {
    id: 'new-active-impatient',
    severity: 'warning',
    condition: 'promotion-times-out',
    look: (subject) => {
      const { conf } = subject;
      const ms = controllers(subject)[0]?.config.rpc.newActiveTimeoutMs;
      if (ms === undefined || ms >= 30_000) return [];
      return [
        {
          title: `a NameNode has ${durationText(ms)} to become active`,
          detail: 'It must first recover the shared edits and read the missing ones, which can take longer.',
          where: [hadoopWhere(conf, NEW_ACTIVE)],
        },
      ];
    },
  },
  {
    id: 'client-waits-for-ever',
    severity: 'warning',
    condition: 'client-fails-over-late',
    look: ({ conf, roles: { client } }) => {
      const key = 'ipc.client.rpc-timeout.ms';
      if (client === undefined || client.callTimeoutMs > 0) return [];
      return [
        {
          title: 'a call in progress has no timeout when the active freezes or its host becomes unreachable',
          detail:
            'Without a timeout, a client waits as long as the connection is open. A host without power does not ' +
            'close its connections, so the client fails over only when TCP times out, after about 15 minutes on ' +
            'Linux. The default is 0 up to Hadoop 3.3, and 120000 since 3.4.',
          where: [hadoopWhere(conf, key)],
        },
      ];
    },
  },
  {
    id: 'client-tries-dark-host',
    severity: 'warning',
    condition: 'client-fails-over-late/connect-retries',
    look: ({ conf, roles: { client } }) => {
      const key = 'dfs.client.failover.connection.retries.on.timeouts';
      const timeout = 'ipc.client.connect.timeout';
      const retries = client?.connectRetriesOnTimeouts ?? 0;
      if (client === undefined || retries === 0) return [];
      return [
        {
          title:
            `a client retries an unreachable NameNode for ${durationText((1 + retries) * client.connectTimeoutMs)} ` +
            'before it fails over',
          detail: 'Each connection attempt to an unreachable host times out.',
          where: [hadoopWhere(conf, key), hadoopWhere(conf, timeout)],
        },
      ];
    },
  },
  {
    id: 'client-seeks-dead-namenode',
    severity: 'warning',
    condition: 'client-fails-over-late/retry-policy',
    look: ({ conf, roles: { client } }) => {
      const key = 'dfs.client.retry.policy.enabled';
      const waitMs = (client?.connectPausesMs ?? []).reduce((sum, pauseMs) => sum + pauseMs, 0);
      if (waitMs === 0) return [];
      return [
        {
          title: `a client retries a dead NameNode for ${durationText(waitMs)} before it fails over`,
          detail: 'This policy is for clusters with one NameNode, whose clients wait for its restart.',
          where: [hadoopWhere(conf, key), hadoopWhere(conf, 'dfs.client.retry.policy.spec')],
        },
      ];
    },
  },
  {
    id: 'health-shares-port',
    severity: 'note',
    condition: 'namenode-unresponsive',
    look: (subject) => {
      if (controllers(subject).length === 0) return [];
      const shared = subject.services.filter(({ nameNodes }) =>
        nameNodes.some(({ serviceRpc, lifelineRpc }) => serviceRpc === undefined && lifelineRpc === undefined),
      );
      if (shared.length === 0) return [];
      return [
        {
          title: 'health checks wait in the same queue as all clients',
          detail:
            'An overloaded NameNode responds to its ZKFC late, and a failover moves the load to the other NameNode.',
          where: ['lifeline.rpc-address', 'servicerpc-address'].map((key) =>
            hadoopWhere(subject.conf, `dfs.namenode.${key}`),
          ),
        },
      ];
    },
  },
];
