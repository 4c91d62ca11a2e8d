/** Rules about time-outs that belong together: of the health monitor, the client, the journal, the new active. */
import type { LoadedConfiguration } from '../../config/hadoop/load.js';
import { connectPausesFrom } from '../../hdfs-client/config.js';
import { minutes, seconds, type Rule } from '../finding.js';
import { hadoopWhere, type Subject } from '../subject.js';

const HEALTH = 'ha.health-monitor.rpc-timeout.ms';
const ATTEMPTS = 'dfs.client.failover.max.attempts';
const BASE = 'dfs.client.failover.sleep.base.millis';
const CAP = 'dfs.client.failover.sleep.max.millis';
const WRITE = 'dfs.qjournal.write-txns.timeout.ms';
const NEW_ACTIVE = 'ha.failover-controller.new-active.rpc-timeout.ms';
const GRACEFUL = 'ha.failover-controller.graceful-fence.rpc-timeout.ms';
const CHECK = 'ha.health-monitor.check-interval.ms';
/** How long its ZKFC waits for a thread dump of a NameNode in bad health before it leaves the election. */
const THREAD_DUMP = 'dfs.ha.zkfc.nn.http.timeout.ms';

const automatic = ({ services }: Subject): boolean => services.some(({ automaticFailover }) => automaticFailover);

/** The least time that a client spends on failovers before its application sees an error: sleeps vary by half. */
export function leastPatienceMs(conf: LoadedConfiguration): number {
  const [attempts, base, cap] = [conf.getInt(ATTEMPTS), conf.getInt(BASE), conf.getInt(CAP)];
  let sum = 0;
  for (let times = 1; times < attempts; times++) sum += 0.5 * Math.min(cap, base * 2 ** times);
  return sum;
}

export const HEALTH_RULES: readonly Rule[] = [
  {
    id: 'client-gives-up-first',
    severity: 'warning',
    look: (subject) => {
      if (!automatic(subject)) return [];
      const { conf } = subject;
      const frozenMs =
        conf.getTimeMs(CHECK) + conf.getTimeMs(HEALTH) + conf.getInt(THREAD_DUMP) + conf.getTimeMs(GRACEFUL);
      const patienceMs = leastPatienceMs(conf);
      if (patienceMs >= frozenMs) return [];
      return [
        {
          title:
            `clients give up after ${seconds(patienceMs)}, a frozen NameNode is replaced after ${seconds(frozenMs)} ` +
            `or more`,
          why:
            'A NameNode that hangs is noticed only when its health check times out. Applications whose client runs ' +
            'out of attempts before that fail, though the failover would have come.',
          where: [HEALTH, THREAD_DUMP, ATTEMPTS, BASE, CAP].map((key) => hadoopWhere(conf, key)),
          remedy: `raise ${ATTEMPTS} (default 15), or lower ${HEALTH}`,
        },
      ];
    },
  },
  {
    id: 'health-impatient',
    severity: 'warning',
    look: (subject) => {
      const { conf } = subject;
      const ms = conf.getTimeMs(HEALTH);
      if (!automatic(subject) || ms >= 10_000) return [];
      return [
        {
          title: `a NameNode that does not respond for ${seconds(ms)} is considered dead`,
          why:
            'Full garbage collections of a NameNode with a large heap, a slow group lookup and a burst of calls all ' +
            'last longer now and then. Each costs a failover, and the other NameNode then meets the same load.',
          where: [hadoopWhere(conf, HEALTH)],
          remedy: `set ${HEALTH} to 45000 (the default) unless you know your longest pauses`,
        },
      ];
    },
  },
  {
    id: 'health-patient',
    severity: 'note',
    look: (subject) => {
      const { conf } = subject;
      const ms = conf.getTimeMs(HEALTH);
      if (!automatic(subject) || ms <= 90_000) return [];
      return [
        {
          title: `a frozen NameNode is detected only after ${seconds(ms)}`,
          why: 'It answers nobody, and nobody takes over, until the health check times out.',
          where: [hadoopWhere(conf, HEALTH)],
          remedy: `lower ${HEALTH} (default 45000)`,
        },
      ];
    },
  },
  {
    id: 'health-rarely-checked',
    severity: 'warning',
    look: (subject) => {
      const { conf } = subject;
      const ms = conf.getTimeMs(CHECK);
      if (!automatic(subject) || ms <= 5000) return [];
      return [
        {
          title: `health checks run only every ${seconds(ms)}`,
          why: "Hadoop's ZKFC notices a NameNode that crashed at its next check: so long nobody takes over.",
          where: [hadoopWhere(conf, CHECK)],
          remedy: `set ${CHECK} to 1000 (the default)`,
        },
      ];
    },
  },
  {
    id: 'journal-impatient',
    severity: 'warning',
    look: ({ conf }) => {
      const ms = conf.getTimeMs(WRITE);
      if (ms >= 10_000) return [];
      return [
        {
          title: `the active aborts when the JournalNodes do not respond for ${seconds(ms)}`,
          why:
            'A majority of JournalNodes that pause for so long, by a garbage collection or a sync on a busy disk, ' +
            'ends a healthy active NameNode ("flush failed for required journal").',
          where: [hadoopWhere(conf, WRITE)],
          remedy: `set ${WRITE} to 20000 (the default) or more`,
        },
      ];
    },
  },
  {
    id: 'journal-patient',
    severity: 'note',
    look: ({ conf }) => {
      const ms = conf.getTimeMs(WRITE);
      if (ms <= 60_000) return [];
      return [
        {
          title: `writes hang for up to ${seconds(ms)} when the active has lost its journal`,
          why:
            'An active that is cut off from the JournalNodes keeps lock and clients until this timeout ends it, ' +
            'though the other NameNode may well reach them.',
          where: [hadoopWhere(conf, WRITE)],
          remedy: `lower ${WRITE} (default 20000)`,
        },
      ];
    },
  },
  {
    id: 'new-active-impatient',
    severity: 'warning',
    look: (subject) => {
      const { conf } = subject;
      const ms = conf.getTimeMs(NEW_ACTIVE);
      if (!automatic(subject) || ms >= 30_000) return [];
      return [
        {
          title: `a NameNode has ${seconds(ms)} to become active`,
          why:
            'It must recover the journal and read the edits that it lacks first. If that takes longer, its ZKFC ' +
            'gives up the lock, and the next attempt begins anew: with many edits HDFS never comes back by itself.',
          where: [hadoopWhere(conf, NEW_ACTIVE)],
          remedy: `set ${NEW_ACTIVE} to 60000 (the default) or more`,
        },
      ];
    },
  },
  {
    id: 'client-waits-for-ever',
    severity: 'warning',
    look: ({ conf, services }) => {
      const key = 'ipc.client.rpc-timeout.ms';
      if (services.length === 0 || conf.getInt(key) > 0) return [];
      return [
        {
          title: 'a call that was under way when the active froze or its host became unreachable waits without limit',
          why:
            'Without a timeout a client waits for its answer as long as the connection stands. A host without power ' +
            'closes none: the client moves on when TCP gives up, after some 15 minutes on Linux, while others have ' +
            'failed over.',
          where: [hadoopWhere(conf, key)],
          remedy: `in the clients' core-site.xml, set ${key} to 60000`,
        },
      ];
    },
  },
  {
    id: 'client-tries-dark-host',
    severity: 'warning',
    look: ({ conf, services }) => {
      const key = 'dfs.client.failover.connection.retries.on.timeouts';
      const timeout = 'ipc.client.connect.timeout';
      const retries = conf.getInt(key);
      if (services.length === 0 || retries === 0) return [];
      return [
        {
          title:
            `a client tries a dark NameNode for ${minutes((1 + retries) * conf.getTimeMs(timeout))} before it asks ` +
            `the other`,
          why: 'Each attempt to connect to a host that answers nothing runs into its timeout.',
          where: [hadoopWhere(conf, key), hadoopWhere(conf, timeout)],
          remedy: `set ${key} to 0 (the default)`,
        },
      ];
    },
  },
  {
    id: 'client-seeks-dead-namenode',
    severity: 'warning',
    look: ({ conf, services }) => {
      const key = 'dfs.client.retry.policy.enabled';
      const waitMs = (connectPausesFrom(conf) ?? []).reduce((sum, pauseMs) => sum + pauseMs, 0);
      if (services.length === 0 || waitMs === 0) return [];
      return [
        {
          title: `a client retries a dead NameNode for ${minutes(waitMs)} before it fails over`,
          why: 'This policy is for clusters with one NameNode, whose clients wait for its restart.',
          where: [hadoopWhere(conf, key), hadoopWhere(conf, 'dfs.client.retry.policy.spec')],
          remedy: `set ${key} to false (the default)`,
        },
      ];
    },
  },
  {
    id: 'health-shares-port',
    severity: 'note',
    look: (subject) => {
      if (!automatic(subject)) return [];
      const shared = subject.services.filter(({ nameNodes }) =>
        nameNodes.some(({ serviceRpc, lifelineRpc }) => serviceRpc === undefined && lifelineRpc === undefined),
      );
      if (shared.length === 0) return [];
      return [
        {
          title: 'health checks wait in the same queue as all clients',
          why:
            'A NameNode that is flooded with calls answers its ZKFC late: a busy one is taken for a dead one, and ' +
            'the failover moves the flood to the other.',
          where: [hadoopWhere(subject.conf, 'dfs.namenode.lifeline.rpc-address')],
          remedy:
            'on busy clusters give the ZKFCs a port of their own: ' +
            'dfs.namenode.lifeline.rpc-address.NAMESERVICE.NAMENODE or ' +
            'dfs.namenode.servicerpc-address.NAMESERVICE.NAMENODE',
        },
      ];
    },
  },
];
