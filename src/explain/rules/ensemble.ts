/**
 * The periods in which the ZooKeeper ensemble had no quorum. No server logs that: a dead one logs nothing, and one that
 * is cut off from a healthy majority also keeps looking for a leader. So several daemons must agree.
 */
import {
  byTime,
  type Daemon,
  firstFrom,
  isTimed,
  lastBefore,
  logsAfter,
  messagesOf,
  named,
  type Observation,
} from '../observation.js';

export interface QuorumOutage {
  readonly startMs: number;
  /** The end of the logs, if the quorum did not return. */
  readonly endMs: number;
  /** The servers that looked for a leader, and the ZKFCs that were disconnected. */
  readonly witnesses: readonly Observation[];
  /** The first sign of service afterwards. */
  readonly end: Observation | undefined;
}

/** An election takes less, even if the leader's host has vanished. */
export const MIN_OUTAGE_MS = 5000;
/** A client's pauses between its attempts. The attempts themselves take one session timeout for all servers. */
const RECONNECT_MS = 10_000;
/** ZooKeeper rounds a session's deadline up to its tick. */
export const TICK_MS = 2000;
/** The tick of a server that has granted this session timeout, which is at least two ticks. */
export const tickFor = (timeoutMs: number): number => (timeoutMs > 0 ? Math.min(TICK_MS, timeoutMs / 2) : TICK_MS);

const isTrouble = named('disconnected', 'zk-looking', 'zk-connect-timeout', 'zk-unreachable');
const isService = named('connected', 'session-established', 'session-expiring', 'session-granted', 'zk-elected');

/** The ZKFC's record of the session that it had at this time. */
export const sessionAt = (zkfc: Daemon, at: number): Observation | undefined =>
  lastBefore(messagesOf(zkfc, 'session-established'), at + 1, () => true);

export const isLeading = ({ name, record }: Observation): boolean =>
  name === 'zk-elected' && record.message.includes('LEADING');

/** The server that was elected last before this time, if its log shows that. */
export const leaderAt = (daemons: readonly Daemon[], at: number): Daemon | undefined =>
  daemons
    .flatMap((daemon) => lastBefore(messagesOf(daemon, 'zk-elected'), at, isLeading) ?? [])
    .sort(byTime)
    .at(-1)?.daemon;

/** A leader that was replaced while it was frozen still expires sessions when it resumes, but without effect. */
export const isDeposed = ({ daemon, at }: Observation, daemons: readonly Daemon[]): boolean =>
  leaderAt([daemon], at) !== undefined && leaderAt(daemons, at) !== daemon;

/** Only the leader expires sessions. A server whose log shows no role may be the leader, or standalone. */
export function mayLead(server: Daemon, at: number): boolean {
  const elections = messagesOf(server, 'zk-elected');
  const last = lastBefore(elections, at + 1, () => true);
  return last === undefined ? elections.length === 0 : !last.record.message.includes('FOLLOWING');
}

/** The ZKFC kept failing to connect long after the ensemble was seen serving, so it had a fault of its own. */
function stayedAway({ daemon, at }: Observation, servedMs: number): boolean {
  const untilMs = servedMs + RECONNECT_MS + Number(sessionAt(daemon, at)?.values.timeout ?? 0);
  const next = firstFrom(daemon.observations, at, (seen) => isService(seen) || seen.name === 'session-rejected');
  return (next?.at ?? Infinity) > untilMs && logsAfter(daemon, untilMs);
}

const known = new WeakMap<readonly Daemon[], readonly QuorumOutage[]>();

export function quorumOutages(daemons: readonly Daemon[]): readonly QuorumOutage[] {
  const outages = known.get(daemons) ?? findOutages(daemons);
  known.set(daemons, outages);
  return outages;
}

function findOutages(daemons: readonly Daemon[]): readonly QuorumOutage[] {
  const timeline = daemons
    .flatMap(({ observations }) => observations.filter((seen) => isTimed(seen) && (isTrouble(seen) || isService(seen))))
    .sort(byTime);
  const servers = daemons.filter(({ kind }) => kind === 'zookeeper');
  const outages: QuorumOutage[] = [];
  const troubled = new Map<Daemon, Observation>();
  /** The servers that have not looked for a leader since their last sign of service. */
  const serving = new Map<Daemon, Observation>();
  /** The record of each session's expiry. */
  const expiredBy = new Map<string | undefined, Observation>();
  const lookedAt = new Map<Daemon, number>();
  let servedMs = -Infinity;

  function close(endMs: number, end?: Observation): void {
    const witnesses = [...troubled.values()];
    const clients = witnesses.filter(({ daemon }) => daemon.kind === 'zkfc');
    const [server] = witnesses.filter(({ daemon }) => daemon.kind === 'zookeeper');
    const client = clients.at(-1);
    if (client === undefined) return;
    const session = sessionAt(client.daemon, client.at)?.values;
    const expiry = expiredBy.get(session?.session);
    // A new leader that expires its first sessions on time has been serving since its election.
    const elected = end?.name === 'session-expiring' ? serving.get(end.daemon) : undefined;
    const isOnTime = elected && isLeading(elected) && endMs - elected.at <= Number(end?.values.timeout) + TICK_MS;
    const wasCutOff =
      isOnTime ||
      [...serving.values()].some(({ at }) => at > client.at) ||
      (expiry !== undefined && expiry.at > (lookedAt.get(expiry.daemon) ?? -Infinity));
    const startMs = Math.max(servedMs, Math.min(client.at, server?.at ?? Infinity));
    // A serving ensemble would have expired the session.
    const isSessionKept =
      end?.daemon.kind === 'zkfc' &&
      end.values.session === sessionAt(end.daemon, startMs)?.values.session &&
      endMs - (troubled.get(end.daemon)?.at ?? endMs) > Number(end.values.timeout) + TICK_MS;
    // Two daemons can be cut off together, which only the leader's log would show.
    const hasLeaderLog = servers.some((daemon) => mayLead(daemon, startMs));
    const isAgreed = hasLeaderLog ? witnesses.length > 1 : server !== undefined && witnesses.length > 2;
    const hasOwnFault = server === undefined && end !== undefined && clients.every((it) => stayedAway(it, endMs));
    const isProven = isSessionKept || (isAgreed && !wasCutOff && !hasOwnFault);
    // A ZKFC that was already disconnected while the ensemble served does not date the outage.
    const first = clients.find(({ at }) => at >= servedMs) ?? client;
    if (isProven && endMs - Math.max(startMs, server?.at ?? startMs, first.at) >= MIN_OUTAGE_MS)
      outages.push({ startMs, endMs, witnesses, end });
  }

  for (const seen of timeline) {
    if (isTrouble(seen)) {
      if (!troubled.has(seen.daemon)) troubled.set(seen.daemon, seen);
      serving.delete(seen.daemon);
      lookedAt.set(seen.daemon, seen.at);
      continue;
    }
    close(seen.at, seen);
    servedMs = seen.at;
    troubled.delete(seen.daemon);
    if (seen.name === 'session-expiring') expiredBy.set(seen.values.session, seen);
    if (seen.daemon.kind === 'zookeeper') serving.set(seen.daemon, seen);
  }
  const ends = daemons.flatMap(({ logs, offsetMs }) => logs.map(({ last }) => (last?.time ?? -Infinity) - offsetMs));
  close(Math.max(...ends));
  return outages;
}
