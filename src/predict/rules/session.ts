/** Rules about the ZKFC's session with ZooKeeper: how long it really is, and whether that length is wise. */
import { durationText } from '../../base/duration.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import { zooWhere, hadoopWhere, type Subject, type ZooSubject } from '../subject.js';
import { type Rule, type Where } from '../finding.js';

const SESSION = 'ha.zookeeper.session-timeout.ms';
/** ZooKeeper's own stalls (an election, a slow sync, a host under load) are mostly shorter. */
const SHORT_MS = 5000;
const LONG_MS = 30_000;

/** What each different zoo.cfg makes of the session that is asked for. */
function granted({ conf, zoo }: Subject): readonly { readonly ms: number; readonly from: ZooSubject }[] {
  const asked = conf.getTimeMs(SESSION);
  const seen = new Map<number, ZooSubject>();
  for (const one of zoo) {
    const { minSessionTimeoutMs, maxSessionTimeoutMs } = one.limits;
    const ms = Math.min(maxSessionTimeoutMs, Math.max(minSessionTimeoutMs, asked));
    if (!seen.has(ms)) seen.set(ms, one);
  }
  return [...seen].map(([ms, from]) => ({ ms, from }));
}

function limitWhere({ file, limits }: ZooSubject, which: 'min' | 'max'): Where {
  const key = `${which}SessionTimeout`;
  const where = zooWhere(file, key);
  return where.value === undefined ? zooWhere(file, 'tickTime', String(limits.tickTimeMs)) : where;
}

const automatic = ({ services }: Subject): boolean => services.some(({ automaticFailover }) => automaticFailover);

export const SESSION_RULES: readonly Rule[] = [
  {
    id: 'session-clamped',
    severity: 'warning',
    look: (subject) => {
      const asked = subject.conf.getTimeMs(SESSION);
      return granted(subject)
        .filter(({ ms }) => ms !== asked)
        .map(({ ms, from }) => {
          const bound = ms < asked ? 'max' : 'min';
          return {
            title: `the session timeout is ${durationText(ms)}, not ${durationText(asked)}`,
            why:
              `ZooKeeper silently limits the timeout to between ${durationText(from.limits.minSessionTimeoutMs)} and ` +
              `${durationText(from.limits.maxSessionTimeoutMs)} (2 to 20 ticks unless ` +
              `${bound}SessionTimeout is set). A ` +
              'failed ZKFC or host is detected after the negotiated timeout.',
            where: [hadoopWhere(subject.conf, SESSION), limitWhere(from, bound)],
            remedy:
              bound === 'min'
                ? `lower tickTime or minSessionTimeout in zoo.cfg, or request ${ms}`
                : `raise maxSessionTimeout in zoo.cfg to ${asked}, or request ${ms}`,
          };
        });
    },
  },
  {
    id: 'session-short',
    severity: 'warning',
    look: (subject) => {
      if (!automatic(subject)) return [];
      return granted(subject)
        .filter(({ ms, from }) => ms < SHORT_MS || ms < 3 * from.limits.tickTimeMs)
        .map(({ ms, from }) => ({
          title: `a session of ${durationText(ms)} can expire during a harmless pause`,
          why:
            'If garbage collection, a slow ZooKeeper disk or the network stalls a ZKFC for that long, it loses the ' +
            'lock and its healthy NameNode is fenced. ZooKeeper counts in ticks of ' +
            `${durationText(from.limits.tickTimeMs)}, and a client pings after a third of its session timeout.`,
          where: [hadoopWhere(subject.conf, SESSION), zooWhere(from.file, 'tickTime', String(from.limits.tickTimeMs))],
          remedy: `set ${SESSION} to 10000 (Hadoop's default), at least three ticks`,
        }));
    },
  },
  {
    id: 'session-long',
    severity: 'note',
    look: (subject) => {
      if (!automatic(subject)) return [];
      return granted(subject)
        .filter(({ ms }) => ms > LONG_MS)
        .map(({ ms }) => ({
          title: `a failed host or ZKFC is detected only after ${durationText(ms)}`,
          why:
            "No failover starts until the failed ZKFC's session expires, and HDFS is unavailable meanwhile. A " +
            'crash of the NameNode alone is still detected immediately.',
          where: [hadoopWhere(subject.conf, SESSION)],
          remedy: `set ${SESSION} to 10000 unless your hosts are known to stall for longer`,
        }));
    },
  },
  {
    id: 'namenode-with-zookeeper',
    severity: 'note',
    look: (subject) => {
      const shared = subject.services.flatMap(({ nameNodes }) =>
        nameNodes.filter(({ rpc }) => subject.servers.some(({ host }) => sameHost(host, rpc.host))),
      );
      const first = subject.zoo[0];
      if (!automatic(subject) || shared.length === 0 || first === undefined || subject.servers.length < 3) return [];
      const lagMs = Number(first.file.properties.get('syncLimit')?.value ?? 5) * first.limits.tickTimeMs;
      return [
        {
          title:
            `losing a host with both the ZooKeeper leader and the active NameNode ` +
            `takes ${durationText(lagMs)} more`,
          why:
            'Followers wait syncLimit ticks for an unresponsive leader, and the new leader resets every session ' +
            "timer. The failed ZKFC's session expires only after that.",
          where: [
            ...shared.map(({ nameserviceId, nameNodeId }) =>
              hadoopWhere(subject.conf, `dfs.namenode.rpc-address.${nameserviceId}.${nameNodeId}`),
            ),
            zooWhere(first.file, 'syncLimit', '5'),
          ],
          remedy: 'run ZooKeeper on separate hosts, or lower syncLimit',
        },
      ];
    },
  },
  {
    id: 'session-shorter-than-sync',
    severity: 'warning',
    look: (subject) => {
      if (!automatic(subject)) return [];
      return granted(subject).flatMap(({ ms, from }) => {
        if (from.file.servers.length < 2) return [];
        const limit = Number(from.file.properties.get('syncLimit')?.value ?? 5);
        const lagMs = limit * from.limits.tickTimeMs;
        if (!(lagMs > ms)) return [];
        return [
          {
            title:
              `a partitioned follower keeps its clients for up to ${durationText(lagMs)}, but the session timeout is ` +
              `${durationText(ms)}`,
            why:
              'A ZKFC stays connected for syncLimit ticks to a server that cannot reach the leader. By then its ' +
              'session has expired, so the failure of one ZooKeeper server gets a healthy active fenced.',
            where: [
              zooWhere(from.file, 'syncLimit', '5'),
              zooWhere(from.file, 'tickTime', String(from.limits.tickTimeMs)),
              hadoopWhere(subject.conf, SESSION),
            ],
            remedy: `reduce syncLimit times tickTime to at most ${SESSION}`,
          },
        ];
      });
    },
  },
];
