/**
 * Builders for sequences of events, with Apache's default timeouts. A builder's first argument is the time.
 * Unless a sequence begins with another cluster, nn1 is active, and zkfc1 holds the lock in session 7.
 */
import { foldEntry, foldObservation, foldWrite, newAccount } from '../../src/account/account.js';
import { progressOf } from '../../src/account/progress.js';
import { failoverOf } from '../../src/account/takeover.js';

const KINDS = {
  zk: ['zookeeper', 2181],
  jn: ['journalnode', 8485],
  nn: ['namenode', 8020],
  zkfc: ['zkfc', 8019],
  dn: ['datanode', 9866],
};

/** `counts` overrides the number of roles of a kind. Role N runs on host mN. */
export function mapOf(counts = {}) {
  const all = { zk: 3, jn: 3, nn: 2, zkfc: 2, dn: 3, ...counts };
  const hosts = [1, 2, 3, 4, 5].map((n) => ({
    name: `m${n}`,
    roles: Object.entries(KINDS)
      .filter(([prefix]) => n <= all[prefix])
      .map(([prefix, [kind, port]]) => ({ id: prefix + n, kind, host: `m${n}`, ports: [port], sid: n })),
  }));
  return { nameservice: 'ns', automaticFailover: all.zkfc > 0, hosts };
}

export const probe = (active, holder, session) => ({
  kind: 'probe',
  state: { active, lockHolder: holder && { id: holder, session } },
});
/** A cluster that no probe has seen yet. */
export const unprobed = (map = mapOf()) => ({ kind: 'cluster', map });
export const cluster = (counts) => [unprobed(mapOf(counts)), probe('nn1', 'nn1', '0x7')];
export const MANUAL = cluster({ zk: 0, zkfc: 0 });
export const THREE_NAMENODES = cluster({ nn: 3, zkfc: 3 });
/** Older recordings do not have the lock's session. */
export const UNKNOWN_SESSION = [unprobed(), probe('nn1', 'nn1')];

function fold(account, entry) {
  switch (entry.kind) {
    case 'cluster':
      return newAccount(entry.map);
    case 'probe':
      return foldObservation(account, entry.state);
    case 'injection':
      return { ...account, injection: { ...entry, atMs: entry.wallMs } };
    case 'write':
      return foldWrite(account, entry.by, entry.wallMs);
    default:
      return foldEntry(account, entry);
  }
}

export const accountAfter = (...entries) => [cluster(), entries].flat(Infinity).reduce(fold, undefined);
export const progressAfter = (...entries) => progressOf(accountAfter(...entries));
export const failoverAfter = (...entries) => failoverOf(accountAfter(...entries).last, 0, () => 'default');

export const event = (wallMs, role, type, fields) => ({ kind: 'event', wallMs, role, event: { type, ...fields } });
export const logged = (wallMs, role, step) => event(wallMs, role, 'StepLogged', { step });
export const seen = (wallMs, role, state, position) => ({ kind: 'state', wallMs, role, state, position });
export const step = (wallMs, text, targets) => ({ kind: 'injection', wallMs, text, targets });
export const write = (wallMs, by) => ({ kind: 'write', wallMs, by });

// Processes
export const killed = (wallMs, target, more) => event(wallMs, 'lab', 'RoleKilled', { target, ...more });
export const gone = (wallMs, target) => event(wallMs, 'lab', 'RoleGone', { target });
export const paused = (wallMs, target, host) => event(wallMs, 'lab', 'RolePaused', { target, host });
export const resumed = (wallMs, target) => event(wallMs, 'lab', 'RoleResumed', { target });
export const stopped = (wallMs, role) => event(wallMs, role, 'RoleStopped', { code: 0 });
export const aborted = (wallMs, role) => event(wallMs, role, 'RoleStopped', { code: 1 });
export const started = (wallMs, role) => event(wallMs, role, 'RoleStarted');
export const frozen = (fromMs, toMs, role) => [paused(fromMs, role), resumed(toMs, role)];
export const restarted = (wallMs, role) => [stopped(wallMs, role), started(wallMs + 500, role)];
export const POWER = { cause: 'power' };

// Faults. A side is a list of parties, separated by spaces.
export const link = (type, from, to, more) => ({ type, from: from.split(' '), to: to.split(' '), ...more });
export const cut = (from, to = '*') => link('cut', from, to);
export const lossy = (from, to = '*') => link('loss', from, to, { chance: 0.3 });
export const disk = (type, on, more) => ({ type, on: on.split(' '), ...more });
export const slowDisk = (on, delayMs = 500, jitterMs) => disk('slowDisk', on, { delayMs, jitterMs });
export const hold = (state, on) => ({ type: 'hold', state, on: [on] });
const faultEntry = (phase) => (wallMs, fault, untilMs) => ({
  kind: 'fault',
  wallMs,
  phase,
  fault: { id: JSON.stringify(fault), fault, sinceMs: 0, untilMs },
});
export const injected = faultEntry('begun');
export const healed = faultEntry('ended');
export const during = (fromMs, toMs, fault) => [injected(fromMs, fault), healed(toMs, fault)];

// Timers
const timerOf = (timer, target, key, timeoutMs, more) => ({ timer, target, key, timeoutMs, ...more });
export const HEALTH_CHECK = timerOf('health-check', 'nn1', 'ha.health-monitor.rpc-timeout.ms', 45_000);
export const THREAD_DUMP = timerOf('thread-dump', 'nn1', 'dfs.ha.zkfc.nn.http.timeout.ms', 20_000);
export const CONNECT = timerOf('graceful-fence', 'nn1', 'ipc.client.connect.timeout', 20_000);
export const CONNECT_RETRY = timerOf('graceful-fence', 'nn1', 'ipc.client.connect.retry.interval', 1000);
export const SSH = timerOf('fence-method', 'nn1', 'dfs.ha.fencing.ssh.connect-timeout', 30_000, { method: 'sshfence' });
export const ACTIVATION = timerOf('activation', 'nn2', 'ha.failover-controller.new-active.rpc-timeout.ms', 60_000);
export const REJOIN = timerOf('rejoin-election', 'nn2', undefined, 1000);
export const SEND_EDITS = timerOf('journal-quorum', 'ns', 'dfs.qjournal.write-txns.timeout.ms', 20_000);
export const NEW_EPOCH = timerOf('journal-quorum', 'ns', 'dfs.qjournal.new-epoch.timeout.ms', 120_000);
export const SYNC_LIMIT = timerOf('leader-contact', '1', 'syncLimit', 10_000);
export const EXTENSION = timerOf('safe-mode', 'm2', 'dfs.namenode.safemode.extension', 30_000);
export const waiting = (wallMs, role, timer, elapsedMs = 0) =>
  event(wallMs, role, 'TimerStarted', { ...timer, elapsedMs });
export const waitEnded = (wallMs, role, { timer, target }, expired) =>
  event(wallMs, role, 'TimerEnded', { timer, target, expired });
export const waited = (fromMs, toMs, role, timer) => [waiting(fromMs, role, timer), waitEnded(toMs, role, timer)];
export const timedOut = (fromMs, role, timer) => [
  waiting(fromMs, role, timer),
  waitEnded(fromMs + timer.timeoutMs, role, timer, true),
];

// ZooKeeper
export const looking = (wallMs, ...servers) => servers.map((id) => event(wallMs, id, 'LookingStarted'));
export const elected = (wallMs, leader, ...followers) => [
  event(wallMs, leader, 'LeaderEstablished'),
  followers.map((id) => event(wallMs, id, 'FollowingEstablished')),
];
export const closed = (wallMs, session = 7n) => event(wallMs, 'zk1', 'SessionClosed', { session });
export const expiring = (wallMs, leader = 'zk3', session = 7n) =>
  event(wallMs, leader, 'SessionExpired', { session, timeoutMs: 10_000, tickMs: 2000 });
export const expired = (wallMs, leader = 'zk3', session = 7n) => [
  expiring(wallMs, leader, session),
  event(wallMs, leader, 'EphemeralsDeleted', { session }),
];

// ZKFCs
export const health = (wallMs, state, zkfc = 'zkfc1') =>
  event(wallMs, zkfc, 'HealthChanged', { to: `SERVICE_${state}` });
export const unanswered = (wallMs, zkfc) => health(wallMs, 'NOT_RESPONDING', zkfc);
export const connection = (wallMs, to, session = 7n) =>
  event(wallMs, 'zkfc1', 'ZooKeeperSessionChanged', { to, session });
export const ceded = (wallMs, zkfc = 'zkfc1') => event(wallMs, zkfc, 'StandbyRequested');
export const joined = (wallMs, zkfc) => event(wallMs, zkfc, 'ElectionJoined');
export const left = (wallMs, zkfc = 'zkfc1') => event(wallMs, zkfc, 'ElectionLeft');
export const lockLost = (wallMs, zkfc = 'zkfc1', session = 7n) => event(wallMs, zkfc, 'LockLost', { session });
export const locked = (wallMs, zkfc = 'zkfc2', session = 8n) => event(wallMs, zkfc, 'LockCreated', { session });
export const fencing = (wallMs, target = 'nn1') => event(wallMs, 'zkfc2', 'FencingStarted', { target });
export const attempt = (wallMs, method, succeeded, by = 'zkfc2', target = 'nn1') =>
  event(wallMs, by, 'FencingAttempted', { target, method, succeeded });
export const notFenced = (wallMs) => event(wallMs, 'zkfc2', 'FencingFailed', { target: 'nn1', reason: 'no route' });
export const activating = (wallMs, zkfc = 'zkfc2') => event(wallMs, zkfc, 'ActivationRequested');

// NameNodes
export const became = (wallMs, role, to, from) => event(wallMs, role, 'HaStateChanged', { from, to });
export const safeMode = (wallMs, role, reason) => event(wallMs, role, 'SafeModeEntered', { reason });
export const promoting = (wallMs, role = 'nn2') => event(wallMs, role, 'PromotionStarted');
/** Recovery takes 20 ms, and catching up 30 ms. */
export const promotion = (wallMs, role = 'nn2') => [
  promoting(wallMs, role),
  event(wallMs + 20, role, 'SegmentsRecovered'),
  became(wallMs + 50, role, 'ACTIVE', 'STANDBY'),
  event(wallMs + 50, role, 'BecameActive'),
];

/** zkfc1 notices a failure, and the lock is free 5 ms later. */
export const released = (wallMs) => [unanswered(wallMs), left(wallMs), lockLost(wallMs), closed(wallMs + 5)];
/** From the new lock to the active state in 100 ms. */
export const takeover = (wallMs, n = 2, session = 8n) => [
  locked(wallMs, `zkfc${n}`, session),
  activating(wallMs + 50, `zkfc${n}`),
  promotion(wallMs + 50, `nn${n}`),
];
/** nn1 is killed at 0, and the lock is free at 15. */
export const VACANT = [killed(0, 'nn1'), released(10)];
/** nn2 is active at 120. */
export const FAILED_OVER = [VACANT, takeover(20)];
/** `hdfs haadmin -failover` at 0. The lock is free at 15. */
export const HANDED_OVER = [ceded(0), became(8, 'nn1', 'STANDBY', 'ACTIVE'), left(10), lockLost(10), closed(15)];
