/** The events in the log of one of Apache's ZooKeeper servers. */
import { UNKNOWN } from '../../base/events.js';
import { exceptionOf, hexadecimal, roleOf, type Daemon, type Translate, type Translator } from './translator.js';

export const ZOOKEEPER: Translator = {
  loggers: `FastLeaderElection Leader Learner Follower Observer ZooKeeperServer QuorumZooKeeperServer
    QuorumPeerConfig NIOServerCnxnFactory NettyServerCnxnFactory ServiceUtils`.split(/\s+/),
  start,
};

/** Sessions that expire together are closed together, so few are ever pending. */
const KEPT_EXPIRIES = 1000;

function start({ role, map, config, isExcerpt }: Daemon): Translate {
  /** ZooKeeper's logical clock, which counts from 0 in each process. */
  let round = 0n;
  let vote: { readonly leader: number; readonly zxid: bigint } | undefined;
  let leader: number | undefined;
  let zxid = UNKNOWN;
  let state: 'looking' | 'leading' | 'following' = 'looking';
  let reason: string | undefined;
  const expiring = new Set<bigint>();

  return (logged) => {
    const { values } = logged;
    switch (logged.name) {
      case 'zk-looking':
        round++;
        vote = undefined;
        leader = undefined;
        reason = undefined;
        return isExcerpt ? [] : [{ type: 'LookingStarted', round }];
      case 'zk-vote': {
        // A server sends its votes to itself too. One that joins an ensemble adopts the vote of its leader.
        const isOwn = Number(values.sid) === role.sid;
        if (!isOwn && values.word !== 'LEADING') return [];
        const next = { leader: Number(values.leader), zxid: hexadecimal(values.zxid) };
        const isRepeat = next.leader === vote?.leader && round === hexadecimal(values.round);
        vote = next;
        round = hexadecimal(values.round);
        return isOwn && !isRepeat ? [{ type: 'VoteChanged', round, ...next, epoch: hexadecimal(values.hex) }] : [];
      }
      case 'zk-elected':
        return vote === undefined ? [] : [{ type: 'LeaderElected', round, ...vote }];
      case 'zk-leading': {
        state = 'leading';
        const first = hexadecimal(values.zxid);
        const supporters = [...new Set(values.sids?.match(/\d+/g))].map(Number);
        return [{ type: 'LeaderEstablished', epoch: first >> 32n, zxid: first, supporters }];
      }
      case 'zk-leading-ended':
        if (state !== 'leading') return [];
        state = 'looking';
        return [{ type: 'LeadershipEnded', reason: values.argument ?? '' }];
      case 'zk-leader-connected':
        leader = roleOf(map, 'zookeeper', values.peer)?.sid ?? vote?.leader;
        reason = undefined;
        return [];
      case 'zk-synchronizing':
        // ZooKeeper 3.5 does not log its connection to the leader.
        leader ??= vote?.leader;
        zxid = hexadecimal(values.zxid);
        return [];
      case 'zk-following':
        state = 'following';
        return leader === undefined ? [] : [{ type: 'FollowingEstablished', leader, epoch: UNKNOWN, zxid }];
      case 'zk-peer-lost':
        reason = exceptionOf(logged);
        return [];
      case 'zk-following-ended':
        if (state !== 'following' || leader === undefined) return [];
        state = 'looking';
        return [{ type: 'FollowingEnded', leader, reason: reason ?? 'disconnected from the leader' }];
      case 'session-expiring': {
        const session = hexadecimal(values.session);
        if (expiring.size >= KEPT_EXPIRIES) expiring.clear();
        expiring.add(session);
        const timeoutMs = values.timeout === undefined ? undefined : Number(values.timeout);
        return [{ type: 'SessionExpired', session, timeoutMs, tickMs: config?.zookeeper?.tickMs }];
      }
      case 'session-closing': {
        // The commit is not logged. It follows within one write of the transaction log, if the leader works.
        const session = hexadecimal(values.session);
        return [{ type: expiring.delete(session) ? 'EphemeralsDeleted' : 'SessionClosed', session, isRequest: true }];
      }
      default:
        return [];
    }
  };
}
