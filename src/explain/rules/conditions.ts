/** Conditions that combine several records, or depend on which logs are present. */
import { mayBeActive } from '../episodes.js';
import type { DaemonKind } from '../incident.js';
import type { MessageName } from '../../logs/messages/patterns.js';
import {
  beganAt,
  between,
  byTime,
  firstFrom,
  messagesOf,
  type Daemon,
  differ,
  groupBy,
  isTimed,
  lastBefore,
  lengthMs,
  logsAfter,
  type Member,
  named,
  type Observation,
  spans,
} from '../observation.js';
import { type Scene, showsLossElsewhere } from '../scene.js';
import { type QuorumOutage, quorumOutages, sessionAt, TICK_MS } from './ensemble.js';
import { dropsNode, journalAnswers, succeededIn } from './journal-answers.js';
import {
  anywhere,
  atOnset,
  type Condition,
  either,
  failing,
  first,
  inTakeover,
  provided,
  some,
  where,
} from './rule.js';

const LONG_STALL_MS = 10_000;
const NEAR_MS = 5000;
/** Four times the default connect timeout of sshfence. */
const HANGING_FENCE_MS = 120_000;
const MAX_CLOCK_ERROR_MS = 26 * 3_600_000;

export const oldDaemon = ({ daemons, from, onset }: Scene, kind: DaemonKind): Daemon | undefined =>
  daemons.find((daemon) => daemon.kind === kind && daemon.member === from) ??
  onset.find(({ daemon }) => daemon.kind === kind)?.daemon;

export const standbyDaemons = ({ daemons, from }: Scene, kind: DaemonKind): readonly Daemon[] =>
  daemons.filter((daemon) => daemon.kind === kind && differ(daemon.member, from));

export const isStart = ({ pattern }: Observation): boolean => pattern.enters === 'starting';
export const isStop = ({ pattern }: Observation): boolean => pattern.enters === 'stopped';

/** Only other daemons show that the active is gone. See `withUnnoticedLoss`. */
export const isUnnoticed = ({ episode: { alarms, active } }: Scene): boolean =>
  active !== undefined && showsLossElsewhere(alarms[0]);

export const mentionsHost = (text: string, member: Member | undefined): boolean =>
  member?.host !== undefined && text.split(/[^\w.-]+/).includes(member.host);

export const hadActive = provided((scene) => scene.hadActive);
export const tookOver: Condition = ({ episode }) => some([episode.promotion]);
export const attempted: Condition = ({ attempt }) => some([attempt]);
export const lockExpired: Condition = ({ expiry }) => some([expiry]);
export const hasOldNameNodeLog = provided((scene) => oldDaemon(scene, 'namenode') !== undefined);

/** Logs were collected from the whole cluster, yet the one that shows why the NameNode exited is not among them. */
export const lacksDecidingLog = provided(
  (scene) => !hasOldNameNodeLog(scene) && scene.daemons.filter(({ member }) => member === undefined).length >= 2,
);

export const hasOldZkfcLog = provided((scene) => oldDaemon(scene, 'zkfc') !== undefined);

/** The NameNode still logs as active well after its process was found gone, so one of the clocks is wrong. */
export const outlivedItsDeath: Condition = (scene) => {
  const nameNode = oldDaemon(scene, 'namenode');
  const next = nameNode?.host === undefined ? undefined : firstFrom(nameNode.observations, scene.symptom.at + 1);
  if (next !== undefined && next.at - scene.symptom.at >= MAX_CLOCK_ERROR_MS) return undefined;
  return next?.standing === 'active' && next.pattern.enters !== 'starting' && next.at > scene.symptom.at + NEAR_MS
    ? [next]
    : undefined;
};

const healthCheck = first(where(atOnset('health-failed'), ({ standing }) => standing !== 'starting'));
export const healthTimedOut = failing(healthCheck, 'timeout', 'unreachable');
export const healthFoundNoProcess = failing(healthCheck, 'refused', 'closed');

/** The first of these records, unless another ZKFC logged it while it fenced a standby whose promotion had failed. */
export const inFirstFence =
  (...names: readonly MessageName[]): Condition =>
  ({ takeover }) => {
    const seen = takeover.find(named(...names));
    const promoted = takeover.find(named('promotion-started', 'activating'));
    const isRetry = seen && promoted && promoted.at < seen.at && differ(promoted.daemon.member, seen.daemon.member);
    return isRetry ? undefined : some([seen]);
  };

/** A later request can succeed because the NameNode was restarted. */
const steppedDown = where(inFirstFence('graceful-succeeded', 'graceful-failed'), named('graceful-succeeded'));
export const gracefulFence = inFirstFence('graceful-failed');
export const hostUnreachable = failing(inFirstFence('graceful-failed', 'ssh-failed'), 'unreachable');

/** The NameNode once answered at its address, so a refused connection means that it no longer listens there. */
export const wasListening = provided(
  (scene) =>
    scene.attempt !== undefined ||
    scene.episode.active !== undefined ||
    scene.onset.some(
      ({ standing, name, failure }) => standing === 'active' || name === 'healthy' || failure === 'closed',
    ),
);

/** The old NameNode's log is present, and has no record at all from the failed health check. */
export const silentDuringCheck = where(healthTimedOut, (check, scene) => {
  const nameNode = oldDaemon(scene, 'namenode');
  if (nameNode === undefined || !isTimed(check) || lengthMs(check) === 0) return false;
  const isDuring = (at = -Infinity): boolean => at > beganAt(check) + 1000 && at < check.at;
  const [next] = between(nameNode.observations, beganAt(check) + 1000, scene.all.at(-1)?.at ?? check.at);
  const times = [next?.record.time, next?.record.previousTime, ...nameNode.logs.map(({ last }) => last?.time)];
  const isOngoing = next === undefined && logsAfter(nameNode, check.at);
  return !isOngoing && !times.some((time) => time !== undefined && isDuring(time - nameNode.offsetMs));
});

/** A JournalNode that was dropped before the wait is not called again. Its earlier error is repeated. */
const wasDropped = (node: string, wait: Observation): boolean =>
  messagesOf(wait.daemon, 'journal-dropped').some((seen) => seen.at < beganAt(wait) - 1000 && dropsNode(node, seen));

/** The old NameNode waited for the JournalNodes, and those on other hosts gave no answer but for these reasons. */
const heardOtherHostsOnly = (...reasons: readonly string[]): Condition =>
  where(
    (scene) => atOnset('journal-waiting')(scene)?.slice(-1),
    (seen, { from }) =>
      /so far: \[|No responses yet/.test(seen.record.message) &&
      [
        ...succeededIn(seen),
        ...journalAnswers(seen).flatMap(({ node, reason }) =>
          reasons.includes(reason) || wasDropped(node, seen) ? [] : node,
        ),
      ].every((node) => [from?.host, from?.address].includes(node.replace(/:.*/, ''))),
  );

export const heardNoOtherHost = heardOtherHostsOnly('silent', 'unreachable');

/** A refusal comes at once, so it can precede a cut that the other answers have met. */
export const mayHaveBeenCutOff = heardOtherHostsOnly('silent', 'unreachable', 'down');

/** A ZKFC was without ZooKeeper when the old NameNode's wait ended. `isRecent` if both began together. */
export const disconnectedDuringWait =
  (isRecent: boolean): Condition =>
  (scene) => {
    const [wait] = mayHaveBeenCutOff(scene) ?? [];
    if (wait === undefined) return undefined;
    // A ZKFC whose log has ended may have gone down with ZooKeeper's host.
    const states = scene.daemons
      .filter((daemon) => daemon.kind === 'zkfc' && (!isRecent || logsAfter(daemon, beganAt(wait))))
      .map((zkfc) => lastBefore(zkfc.observations, wait.at + 2 * NEAR_MS, named('connected', 'disconnected')));
    const isOwn = (seen: Observation): boolean => seen.daemon.member === scene.from;
    const lost = states.filter((seen) => seen?.name === 'disconnected');
    if (!isRecent) return some(lost);
    // If another ZKFC did not lose its connection at that time, then the ensemble is not at fault.
    const within = (ms: number): typeof lost => lost.filter((seen) => seen && seen.at > beganAt(wait) - ms);
    return within(NEAR_MS).length < states.length
      ? some(within(1000).filter((seen) => seen && isOwn(seen)))
      : undefined;
  };

/** A ZKFC lost ZooKeeper at about the time when the old NameNode began to wait. */
export const disconnectedAsWaitBegan = where(disconnectedDuringWait(false), ({ at }, scene) =>
  (mayHaveBeenCutOff(scene) ?? []).some((wait) => at > beganAt(wait) - NEAR_MS),
);

/** The only ZooKeeper server is on the old NameNode's host, so its ZKFC's session says nothing about the network. */
export const hasLocalZooKeeper: Condition = (scene) => {
  const zkfc = oldDaemon(scene, 'zkfc');
  const session = zkfc && sessionAt(zkfc, scene.symptom.at);
  const isStandalone = scene.daemons.some((daemon) => messagesOf(daemon, 'zk-standalone').length > 0);
  return isStandalone && session && mentionsHost(session.record.message, scene.from) ? [session] : undefined;
};

/** The standby could not even open a connection to the old active. */
export const rollUnreachable = where(failing(inTakeover('roll-failed'), 'unreachable'), ({ record }, { from }) =>
  mentionsHost(record.message, from),
);

/** The old active's daemon started again before the takeover, and had logged no end. */
export const restartedSilently =
  (kind: DaemonKind): Condition =>
  ({ all, from, attempt, symptom }) =>
    some([
      all.find(
        (seen) =>
          isStart(seen) &&
          isTimed(seen) &&
          seen.standing === 'active' &&
          seen.daemon.kind === kind &&
          seen.daemon.member === from &&
          seen.at <= (attempt ?? symptom).at + NEAR_MS,
      ),
    ]);

/** A running ZKFC notices the loss of its session before the takeover. This one did so only afterwards. */
export const oldZkfcStalled: Condition = (scene) => {
  const records = oldZkfcRecords(scene);
  const noticed = records.find(named('disconnected', 'session-expired', 'session-rejected'));
  const [fence] = gracefulFence(scene) ?? [];
  if (noticed === undefined || fence === undefined || !spans(noticed.daemon, scene.symptom.at)) return undefined;
  return records.every(({ at }) => at > fence.at) ? [noticed] : undefined;
};

/** The ensemble had no quorum at some time between the old ZKFC's disconnection and the first symptom or takeover. */
export const ensembleWasDown = provided((scene) =>
  outagesIn(scene).some(({ witnesses }) => witnesses.some(({ daemon }) => daemon === oldDaemon(scene, 'zkfc'))),
);

const outagesIn = ({ daemons, symptom, attempt }: Scene): readonly QuorumOutage[] =>
  quorumOutages(daemons).filter(
    ({ startMs, endMs }) => startMs <= (attempt ?? symptom).at + NEAR_MS && endMs >= symptom.at - ENSEMBLE_WINDOW_MS,
  );

/** The wait that a stall would have to explain. */
const expiredWait = either(healthTimedOut, atOnset('quorum-timeout'), (scene) =>
  atOnset('journal-waiting')(scene)?.slice(-1),
);

/** Stalls of the failing NameNode that together cover at least half of the wait. The longest is first. */
export const covering =
  (...names: readonly MessageName[]): Condition =>
  (scene) => {
    const wait = expiredWait(scene)?.find((seen) => lengthMs(seen) > 0);
    const stalls = scene.onset.filter(named(...names)).filter(({ daemon }) => daemon.kind === 'namenode');
    const moment = wait ?? scene.symptom;
    const near = stalls
      // A GC log without dates has the short pauses of the JVM's whole life.
      .filter((stall) => isTimed(stall) || stall.name !== 'full-gc' || lengthMs(stall) >= LONG_STALL_MS)
      .filter((stall) => !isTimed(stall) || !isTimed(moment) || overlaps(stall, moment))
      .sort((a, b) => lengthMs(b) - lengthMs(a));
    const totalMs = near.filter(({ name }) => name === near[0]?.name).reduce((sum, stall) => sum + lengthMs(stall), 0);
    return totalMs >= (wait === undefined ? LONG_STALL_MS : lengthMs(wait) / 2) ? near : undefined;
  };

function overlaps(stall: Observation, wait: Observation): boolean {
  const slackMs = lengthMs(wait) > 0 ? 0 : NEAR_MS;
  return beganAt(stall) <= wait.at && beganAt(stall) + lengthMs(stall) >= beganAt(wait) - slackMs;
}

export const paused = covering('pause', 'quorum-pause', 'full-gc');
export const collected = where(paused, (seen) => seen.name === 'full-gc' || collectionMs(seen) >= lengthMs(seen) / 2);

const collectionMs = ({ record }: Observation): number =>
  [...record.message.matchAll(/time=(\d+)ms/g)].reduce((sum, [, ms]) => sum + Number(ms), 0);

/** A NameNode checks its wait every second, so it can overrun the timeout only if it is not running. */
export const overranJournalTimeout = where(
  atOnset('journal-waiting'),
  (seen) => lengthMs(seen) > Number(seen.values.timeout) + NEAR_MS,
);

/** An address that the failed journal lists turned out to be outdated before the NameNode was restarted. */
export const staleJournalAddress = where(anywhere('address-changed'), (seen, { onset }) => {
  const address = seen.values.peer?.replace(/.*\//, '');
  return (
    mayBeActive(seen) &&
    address !== undefined &&
    onset.some(({ name, record }) => name === 'journal-failed' && record.message.includes(address))
  );
});

/** Connections to two or more servers on one port are refused. Retries after a timeout print no sleep time. */
export const retryingJournalNodes: Condition = ({ onset }) => {
  const retries = onset.filter(({ name, values }) => name === 'connect-retry' && values.timeout !== undefined);
  const byPort = groupBy(retries, ({ values }) => values.peer?.split(':')[1]);
  return [...byPort.values()].find((group) => new Set(group.map(({ values }) => values.peer)).size >= 2);
};

/** The start of the last fencing method, if it has no result. */
function openFence({ takeover }: Scene): Observation | undefined {
  const last = takeover.findLast(named('method-started', 'method-failed', 'fence-succeeded', 'fence-failed'));
  const hasGoneOn = takeover.some(({ name, daemon }) => name === 'activating' && daemon === last?.daemon);
  return last?.name === 'method-started' && !hasGoneOn ? last : undefined;
}

/** A fencing method has no result, although the logs go on. */
export const fenceUnfinished: Condition = (scene) => {
  const open = openFence(scene);
  return open && scene.daemons.some((daemon) => logsAfter(daemon, open.at + LONG_STALL_MS)) ? [open] : undefined;
};

/** The ZKFC keeps logging, for example the command's output, so it did not die during the method. */
export const fenceHangs = where(
  fenceUnfinished,
  (open) =>
    logsAfter(open.daemon, open.at + HANGING_FENCE_MS) &&
    !between(open.daemon.observations, open.at, open.at + HANGING_FENCE_MS).some(
      (seen) => byTime(seen, open) > 0 && (seen.pattern.enters !== undefined || seen.name === 'election-abandoned'),
    ),
);

/** A paused JVM cannot deliver a thread dump. */
export const answeredThreadDump = where(
  atOnset('thread-dump'),
  ({ at }, scene) => at - (healthTimedOut(scene)?.[0]?.at ?? 0) < NEAR_MS,
);

/** The ZKFC logs this just before it releases the lock, so a small clock error can put it after the takeover. */
export const threadDumpTimedOut = where(
  failing(anywhere('thread-dump-failed'), 'timeout'),
  (seen, { onset, from, attempt }) =>
    onset.includes(seen) || (seen.daemon.member === from && Math.abs(seen.at - (attempt?.at ?? 0)) < NEAR_MS),
);

/** What the old ZKFC logged from the first symptom until it next started. */
function oldZkfcRecords(scene: Scene): readonly Observation[] {
  const later = scene.all.filter(
    (seen) =>
      seen.daemon === oldDaemon(scene, 'zkfc') &&
      seen.at >= (scene.expiry ?? scene.symptom).at - Number(scene.expiry?.values.timeout ?? 0),
  );
  if (later[0]?.standing === 'standby' || later[0]?.standing === 'starting') return [];
  // It had given up the lock itself, although its NameNode still completed the promotion.
  const steps = oldDaemon(scene, 'zkfc')?.observations ?? [];
  const last = lastBefore(steps, scene.symptom.at, named('lock-won', 'activation-failed'));
  if (last?.name === 'activation-failed' && last.values.ms !== undefined) return [];
  const end = later.findIndex((seen) => isStart(seen) || seen.name === 'election-lost');
  // Every ZKFC is disconnected while the ensemble has no quorum, which says nothing about this one.
  const shared = outagesIn(scene).flatMap(({ witnesses }) => witnesses);
  return (end < 0 ? later : later.slice(0, end)).filter(
    (seen) => seen.pattern.alarm !== undefined && !shared.includes(seen),
  );
}

/** The old ZKFC's log is present, and reports nothing although the ZKFC lost the lock. Its last record is cited. */
export const oldZkfcSilent: Condition = (scene) => {
  const zkfc = oldDaemon(scene, 'zkfc');
  if (zkfc === undefined || scene.attempt === undefined || oldZkfcRecords(scene).length > 0) return undefined;
  // If it gave up the role at another time without a restart, it was running and the clocks differ.
  const { observations } = zkfc;
  const { at } = scene.symptom;
  const isChange = ({ pattern }: Observation): boolean => pattern.enters !== undefined;
  const before = lastBefore(observations, at, isChange)?.pattern.enters ?? 'active';
  const after = firstFrom(observations, at, isChange)?.pattern.enters ?? 'starting';
  if (!['active', 'stopped'].includes(before) || after !== 'starting') return undefined;
  // A log that begins later shows nothing.
  if (zkfc.logs.every(({ first }) => (first?.time ?? -Infinity) - zkfc.offsetMs > at)) return undefined;
  const last = lastBefore(observations, at, ({ pattern }) => pattern.meaning !== undefined);
  // A log that ends with a timeout of the session has lost its next line.
  return last?.name === 'session-silent' ? undefined : (some([last]) ?? []);
};

/** A ZKFC that cannot start while a NameNode is active has lost no lock. */
const gaveUpSession = where(
  atOnset('session-expired', 'session-rejected', 'zk-unreachable'),
  ({ standing }, { episode }) => standing !== 'starting' || episode.active === undefined,
);

export const sessionLost = either(gaveUpSession, (scene) => {
  const records = oldZkfcRecords(scene);
  if (scene.onset.some(named('election-quit'))) return undefined;
  const lost = records.filter(named('session-expired', 'session-rejected', 'zk-unreachable'));
  const last = ensembleWasDown(scene) ? undefined : scene.onset.findLast(named('connected', 'disconnected'));
  const connection = records.find(named('disconnected')) ?? last;
  const isLost = scene.attempt !== undefined && connection?.name === 'disconnected' && !keptItsSession(connection);
  return some(isLost && !endsItsLog(connection) ? [...lost, connection] : lost);
});

/** The server closed the connection, and the log ends there. The ZKFC may have reconnected, or died. */
const endsItsLog = ({ daemon, at }: Observation): boolean =>
  !logsAfter(daemon, at + 1000) && !between(daemon.observations, at - 1000, at).some(named('session-silent'));

/** The old ZKFC noticed a silent server only after its session timeout, and its NameNode may have been frozen too. */
export const mayHaveFrozenTogether = where(
  (scene) => some(oldZkfcRecords(scene).filter(named('disconnected'))),
  ({ daemon, at }, scene) => {
    const silence = between(daemon.observations, at - 1000, at).findLast(named('session-silent'));
    const timeoutMs = Number(sessionAt(daemon, at - 1)?.values.timeout);
    if (silence === undefined || !(lengthMs(silence) > timeoutMs) || steppedDown(scene)) return false;
    const records = oldDaemon(scene, 'namenode')?.observations ?? [];
    return between(records, beganAt(silence) + timeoutMs / 2, at - 1000).length === 0;
  },
);

const endsDisconnection = named(
  'connected',
  'session-established',
  'session-expired',
  'session-rejected',
  'zkfc-started',
);

function keptItsSession(disconnection: Observation): boolean {
  const { daemon, at } = disconnection;
  const end = firstFrom(daemon.observations, at, (seen) => endsDisconnection(seen) && byTime(seen, disconnection) > 0);
  if (end === undefined || !named('connected', 'session-established')(end)) return false;
  return sessionAt(daemon, end.at)?.values.session === sessionAt(daemon, at)?.values.session;
}

/** The logs of the whole ensemble show no expiry, so the old ZKFC gave up the lock and its log has lost that. */
export const releasedTheLock = provided(({ daemons, expiry, attempt, from }) => {
  const servers = daemons.filter(({ kind }) => kind === 'zookeeper');
  const zkfc = daemons.find(({ kind, member }) => kind === 'zkfc' && member === from);
  if (expiry !== undefined || attempt === undefined || zkfc === undefined) return false;
  const allLogged = (name: MessageName): boolean =>
    servers.every((server) => messagesOf(server, name).some(({ at }) => at < attempt.at));
  const isWhole = servers.length === 1 ? allLogged('zk-standalone') : servers.length >= 3 && allLogged('zk-elected');
  return isWhole && sessionAt(zkfc, attempt.at) !== undefined;
});

/** The old NameNode reported a long pause afterwards. If the clocks differ, it seems to have begun too late. */
export const pausedLater = where(
  anywhere('pause'),
  (seen, scene) => seen.daemon === oldDaemon(scene, 'namenode') && mayBeActive(seen) && lengthMs(seen) >= LONG_STALL_MS,
);

/** The socket closed well before a client would have timed out, which is what the exit of a process does. */
export const sessionDropped: Condition = ({ all, expiry, daemons }) => {
  const own = all.filter(({ values }) => values.session === expiry?.values.session);
  const drop = own.findLast(named('session-dropped'));
  if (expiry === undefined || drop === undefined) return undefined;
  // A ZKFC that has resumed its session since had only changed servers.
  if (own.some(({ name, at }) => name === 'session-established' && at > drop.at)) return undefined;
  // An ensemble without a quorum is late to expire a session, and a running client gives up its connection meanwhile.
  const wasLate = quorumOutages(daemons).some(({ startMs, endMs }) => startMs < expiry.at && drop.at < endMs + TICK_MS);
  return !wasLate && expiry.at - drop.at > 0.6 * Number(expiry.values.timeout) ? [drop] : undefined;
};

const ENSEMBLE_WINDOW_MS = 30_000;
export const ensembleTrouble = (...names: readonly MessageName[]): Condition =>
  where(
    anywhere(...names),
    (seen, { symptom }) => seen.at > symptom.at - ENSEMBLE_WINDOW_MS && beganAt(seen) < symptom.at + NEAR_MS,
  );

export const oldNameNodeAlive = either(steppedDown, (scene) => {
  const later = scene.all.filter(({ daemon, at }) => daemon === oldDaemon(scene, 'namenode') && at >= scene.symptom.at);
  // What it logs after a restart or another promotion belongs to its next term.
  const end = later.findIndex((seen) => isStart(seen) || seen.name === 'promotion-started');
  const term = end < 0 ? later : later.slice(0, end);
  return some(term.filter(named('active-stopped', 'epoch-refused', 'journal-waiting')).filter(mayBeActive));
});

/** The other NameNodes' logs go on long enough after the failure that a takeover would be in them. */
export const standbyKeptWaiting = provided((scene) => {
  const standbys = [...standbyDaemons(scene, 'namenode'), ...standbyDaemons(scene, 'zkfc')];
  const quit = scene.onset.find(named('election-quit'));
  if (quit === undefined) return standbys.some((daemon) => logsAfter(daemon, scene.symptom.at + 12 * LONG_STALL_MS));
  return standbys.length > 0 && scene.daemons.some((daemon) => logsAfter(daemon, quit.at + LONG_STALL_MS));
});

/** The last record of each daemon before the failure, if they all show that it was out of service. */
export const lastSeen =
  (kind: DaemonKind, test: (seen: Observation) => boolean): Condition =>
  (scene) => {
    const daemons = scene.hadActive ? standbyDaemons(scene, kind) : scene.daemons.filter((each) => each.kind === kind);
    const last = daemons.map(({ observations }) =>
      lastBefore(observations, scene.symptom.at + 1, ({ pattern, name }) => !!pattern.enters || name === 'healthy'),
    );
    // A takeover without a recovery before it means that the logs have a gap.
    if (
      scene.attempt !== undefined &&
      !scene.all.some(({ name, at }) => name === 'healthy' && at > scene.symptom.at && at <= (scene.attempt?.at ?? 0))
    )
      return undefined;
    return last.every((seen) => seen !== undefined && test(seen)) ? some(last) : undefined;
  };

/** Catching up took at least ten seconds, and most of the time from the election to the promotion. */
export const slowCatchUp: Condition = ({ takeover, attempt }) => {
  const start =
    takeover.find(named('catch-up-started')) ??
    takeover.find((seen) => seen.name === 'replaying' && seen.standing === 'promoting');
  const end = takeover.find(named('caught-up', 'writing')) ?? takeover.findLast(named('replaying'));
  if (start === undefined || end === undefined) return undefined;
  const tookMs = end.at - start.at;
  return tookMs >= LONG_STALL_MS && tookMs >= (end.at - (attempt ?? start).at) / 3 ? [start, end] : undefined;
};

/** The new active was in safe mode at its promotion, and stayed in it. */
export const promotedInSafeMode: Condition = ({ daemons, to, episode: { promotion }, takeover }) => {
  const nameNode =
    takeover.findLast(named('writing'))?.daemon ??
    daemons.find(({ kind, member }) => kind === 'namenode' && member === to);
  if (promotion === undefined || nameNode === undefined) return undefined;
  // The safe mode of an unnamed NameNode without disk space is the old active's.
  if (nameNode.host === undefined && messagesOf(nameNode, 'no-resources').length > 0) return undefined;
  const lists = (['safe-mode-on', 'safe-mode-off', 'safe-mode-refusal', 'image-loaded'] as const).map((name) =>
    messagesOf(nameNode, name),
  );
  const at = promotion.at + NEAR_MS + 1;
  // A standby quotes the active's refusal when it requests a roll.
  const isOwn = ({ name, standing }: Observation): boolean => name !== 'safe-mode-refusal' || standing !== 'standby';
  const [next] = lists.flatMap((list) => firstFrom(list, at, isOwn) ?? []).sort(byTime);
  const isEntry = messagesOf(nameNode, 'safe-mode-entered').some(({ record }) => record === next?.record);
  const state =
    lists
      .flatMap((list) => lastBefore(list, at, isOwn) ?? [])
      .sort(byTime)
      .at(-1) ?? (next && !isEntry && next.at - promotion.at < 6 * LONG_STALL_MS ? next : undefined);
  return state !== undefined && named('safe-mode-on', 'safe-mode-refusal')(state)
    ? some([state, promotion, firstFrom(messagesOf(nameNode, 'safe-mode-off'), state.at + 1)])
    : undefined;
};
