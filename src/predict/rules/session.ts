/** Rules about the ZKFC's session with ZooKeeper: how long it really is, and whether that length is wise. */
import { durationText } from '../../base/duration.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import { controllers, zooWhere, hadoopWhere, type Subject, type ZooSubject } from '../subject.js';
import type { Rule, Where } from '../finding.js';

const SESSION = 'ha.zookeeper.session-timeout.ms';
/** ZooKeeper's own stalls (an election, a slow sync, a host under load) are mostly shorter. */
export const SHORTEST_SESSION_MS = 5000;
export const SHORTEST_SESSION_TICKS = 3;
const LONG_MS = 30_000;

/** A session that a ZKFC asks for with `key`, and what a zoo.cfg makes of it. */
interface Session {
  readonly key: string;
  readonly askedMs: number;
  readonly ms: number;
  readonly from: ZooSubject | undefined;
}

/** The different sessions of the ZKFCs. Without a zoo.cfg, a ZKFC is assumed to get what it asks for. */
function sessions(subject: Subject): readonly Session[] {
  const seen = new Map<string, Session>();
  for (const { config, keyOf } of controllers(subject))
    for (const from of subject.zoo.length === 0 ? [undefined] : subject.zoo) {
      const [key, askedMs] = [keyOf(SESSION), config.sessionTimeoutMs];
      const { minSessionTimeoutMs = askedMs, maxSessionTimeoutMs = askedMs } = from?.limits ?? {};
      const ms = Math.min(maxSessionTimeoutMs, Math.max(minSessionTimeoutMs, askedMs));
      if (!seen.has(`${key} ${ms}`)) seen.set(`${key} ${ms}`, { key, askedMs, ms, from });
    }
  return [...seen.values()];
}

function granted(subject: Subject): readonly (Session & { readonly from: ZooSubject })[] {
  return sessions(subject).flatMap(({ from, ...session }) => (from === undefined ? [] : [{ ...session, from }]));
}

const syncLagMs = ({ config }: ZooSubject): number => (config === undefined ? 0 : config.syncLimit * config.tickTimeMs);

function limitWhere({ file, limits }: ZooSubject, which: 'min' | 'max'): Where {
  const key = `${which}SessionTimeout`;
  const where = zooWhere(file, key);
  return where.value === undefined ? zooWhere(file, 'tickTime', String(limits.tickTimeMs)) : where;
}

export const SESSION_RULES: readonly Rule[] = [
  {
    id: 'session-clamped',
    severity: 'warning',
    condition: 'session-clamped',
    look: (subject) => {
      return granted(subject)
        .filter(({ ms, askedMs }) => ms !== askedMs)
        .map(({ key, askedMs: asked, ms, from }) => {
          const bound = ms < asked ? 'max' : 'min';
          return {
            title: `the session timeout is ${durationText(ms)}, not ${durationText(asked)}`,
            detail:
              `ZooKeeper silently limits the timeout to between ${durationText(from.limits.minSessionTimeoutMs)} and ` +
              `${durationText(from.limits.maxSessionTimeoutMs)} (2 to 20 ticks unless ${bound}SessionTimeout is set).`,
            where: [hadoopWhere(subject.conf, key), limitWhere(from, bound)],
            ...(bound === 'min' && { condition: 'session-clamped/raised' }),
            values: { asked, granted: ms },
          };
        });
    },
  },
  {
    id: 'session-short',
    severity: 'warning',
    condition: 'timeout-too-short/session',
    look: (subject) => {
      return sessions(subject)
        .filter(
          ({ ms, from }) => ms < SHORTEST_SESSION_MS || ms < SHORTEST_SESSION_TICKS * (from?.limits.tickTimeMs ?? 0),
        )
        .map(({ key, ms, from }) => ({
          title: `a session of ${durationText(ms)} can expire during a harmless pause`,
          detail:
            'If garbage collection, a slow ZooKeeper disk or the network stalls a ZKFC for that long, it loses the ' +
            'lock. ZooKeeper counts in whole ticks, and a client pings after a third of its session timeout.',
          where: [
            hadoopWhere(subject.conf, key),
            ...(from === undefined ? [] : [zooWhere(from.file, 'tickTime', String(from.limits.tickTimeMs))]),
          ],
          values: { key },
        }));
    },
  },
  {
    id: 'session-long',
    severity: 'note',
    condition: 'slow-detection/session',
    look: (subject) => {
      return sessions(subject)
        .filter(({ ms }) => ms > LONG_MS)
        .map(({ key, ms }) => ({
          title: `a failed host or ZKFC is detected only after ${durationText(ms)}`,
          detail: 'A crash of the NameNode alone is still detected immediately.',
          where: [hadoopWhere(subject.conf, key)],
          values: { key },
        }));
    },
  },
  {
    id: 'namenode-with-zookeeper',
    severity: 'note',
    condition: 'namenode-with-zookeeper',
    look: (subject) => {
      const shared = subject.services.flatMap(({ nameNodes }) =>
        nameNodes.filter(({ rpc }) => subject.servers.some(({ host }) => sameHost(host, rpc.host))),
      );
      const first = subject.zoo[0];
      if (controllers(subject).length === 0 || shared.length === 0 || subject.servers.length < 3) return [];
      if (first?.config === undefined) return [];
      const lagMs = syncLagMs(first);
      return [
        {
          title:
            `losing a host with both the ZooKeeper leader and the active NameNode ` +
            `takes ${durationText(lagMs)} more`,
          where: [
            ...shared.map(({ nameserviceId, nameNodeId }) =>
              hadoopWhere(subject.conf, `dfs.namenode.rpc-address.${nameserviceId}.${nameNodeId}`),
            ),
            zooWhere(first.file, 'syncLimit', '5'),
          ],
        },
      ];
    },
  },
  {
    id: 'session-shorter-than-sync',
    severity: 'warning',
    condition: 'timeout-too-short/sync',
    look: (subject) => {
      return granted(subject).flatMap(({ key, ms, from }) => {
        if (from.file.servers.length < 2) return [];
        const lagMs = syncLagMs(from);
        if (!(lagMs > ms)) return [];
        return [
          {
            title:
              `a partitioned follower keeps its clients for up to ${durationText(lagMs)}, but the session timeout is ` +
              `${durationText(ms)}`,
            detail:
              'A ZKFC stays connected for syncLimit ticks to a server that cannot reach the leader. By then its ' +
              'session has expired, although only one ZooKeeper server has failed.',
            where: [
              zooWhere(from.file, 'syncLimit', '5'),
              zooWhere(from.file, 'tickTime', String(from.limits.tickTimeMs)),
              hadoopWhere(subject.conf, key),
            ],
            values: { key },
          },
        ];
      });
    },
  },
];
