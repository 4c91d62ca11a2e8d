/** Finds the moment at which a fault meets a periodic timer in a chosen phase. */
import { sleep } from '../host/host.js';
import type { RunningQuorumPeer } from '../zookeeper/quorum-peer.js';
import type { ClientConnection } from '../zookeeper/server/connection.js';
import type { Failure } from './failure.js';
import { found } from './found.js';
import type { SimStage } from './stage.js';

/** Keeps a fault clear of a ping or check, whose times drift by a few milliseconds. */
const MARGIN_MS = 30;
/** A ping is delayed by at most this share of its interval, so that neither side gives up the connection. */
const MOST_DELAY = 0.8;
const MOST_STEPS = 6;
const GRID = 20;
const MOVE_POLL_MS = 100;
const LONGEST_IDLE_MS = 30_000;

/** Resolves when the failure would wait for its timer for the given quantile of all such waits. */
export async function untilPhase(stage: SimStage, failure: Failure, quantile: number): Promise<void> {
  const untilSession = (): Promise<void> => untilSessionPhase(stage, quantile, failure.losesHost === true);
  if (failure.name === 'network-pause') await withIdleJournal(stage, untilSession);
  else if (failure.timer === 'session') await untilSession();
  else if (failure.timer === 'health') await untilHealthPhase(stage, quantile);
}

/** A cut is survived least if the next edit needs new connections to the JournalNodes. A roll keeps them open. */
async function withIdleJournal({ arena }: SimStage, until: () => Promise<void>): Promise<void> {
  const idleMs = arena.conf.getInt('ipc.client.connection.maxidletime') + MARGIN_MS;
  let usedMs = arena.clock.nowMs();
  const stopListening = arena.listen({
    onEvent: ({ type }) => {
      if (type === 'SegmentStarted') usedMs = arena.clock.nowMs();
    },
  });
  for (let step = 0; step < MOST_STEPS && arena.clock.nowMs() < usedMs + idleMs; step++) {
    await sleep(arena.clock, Math.min(usedMs + idleMs - arena.clock.nowMs(), LONGEST_IDLE_MS));
    await until();
  }
  stopListening();
}

/** Resolves when the ZKFC's next health check is `quantile` of its interval away. */
async function untilHealthPhase({ arena, zkfc, healthyAtMs }: SimStage, quantile: number): Promise<void> {
  const role = arena.lab.roles.get(zkfc?.id ?? '');
  if (role?.kind !== 'zkfc') return;
  const intervalMs = role.config.health.checkIntervalMs;
  if (intervalMs <= 2 * MARGIN_MS) return;
  const sinceCheckMs = MARGIN_MS + (1 - quantile) * (intervalMs - 2 * MARGIN_MS);
  const nowMs = (arena.world.nowMs - healthyAtMs) % intervalMs;
  await sleep(arena.clock, (sinceCheckMs - nowMs + intervalMs) % intervalMs);
}

/**
 * Resolves when the session of the active's ZKFC, if it fell silent now, would expire after the given quantile of all
 * such waits. A wait is the timeout, less the time since the last ping, plus the rounding to the next tick.
 */
async function untilSessionPhase(stage: SimStage, quantile: number, losesHost: boolean): Promise<void> {
  const { arena, zkfc } = stage;
  const { clock } = arena;
  const session = await sessionFor(stage, quantile);
  if (session === undefined || zkfc === undefined) return;
  const { connection, tickMs } = session;
  const { timeoutMs, lastHeardMs: beforeMs } = connection;
  await found(clock, timeoutMs, () => connection.lastHeardMs > beforeMs || undefined, timeoutMs / 100);
  const pingMs = connection.lastHeardMs - beforeMs;
  if (pingMs <= 2 * MARGIN_MS) return;
  // A follower reports its sessions to the leader this long before each half tick.
  const earlyMs = session.isFollower ? tickMs / 20 : 0;
  // The timeout counts from that report, which adds at least this much to the rounding.
  const leastMs = session.isFollower ? modulo(earlyMs - timeoutMs, tickMs / 2) : 0;
  const unshiftedMs = quantileOf(quantile, tickMs, pingMs);
  // The waits range from the leader's shortest to a follower's longest.
  const wantedMs = unshiftedMs + quantile * leastMs;
  const roundingMs =
    leastMs + within((tickMs * (unshiftedMs + pingMs)) / (tickMs + pingMs), MARGIN_MS, tickMs - MARGIN_MS);

  // Pausing the ZKFC moves its pings to the part of the tick that gives this rounding.
  let leftMs = modulo(-(connection.lastHeardMs + timeoutMs + roundingMs), tickMs);
  for (let step = 0; step < MOST_STEPS && leftMs > MARGIN_MS / 2; step++) {
    leftMs = modulo(leftMs - pingMs, tickMs);
    const delayMs = Math.min(leftMs, MOST_DELAY * pingMs);
    await sleep(clock, connection.lastHeardMs + pingMs - MARGIN_MS - clock.nowMs());
    await arena.pause([zkfc]);
    await sleep(clock, MARGIN_MS + delayMs);
    await arena.resume([zkfc]);
    await sleep(clock, MARGIN_MS / 2);
    leftMs -= delayMs;
  }

  const sentMs = connection.lastHeardMs;
  const above = (ms: number, stepMs: number): number => (Math.floor(ms / stepMs) + 1) * stepMs;
  const reportedMs = session.isFollower ? above(sentMs + earlyMs, tickMs / 2) - earlyMs : sentMs;
  const expiresMs = above(reportedMs + timeoutMs, tickMs);
  // A follower that fails with the ZKFC loses the ping unless it has reported it.
  const firstMs = (losesHost && session.sharesHost ? reportedMs : sentMs) + MARGIN_MS;
  await sleep(clock, within(expiresMs - timeoutMs - wantedMs, firstMs, sentMs + pingMs - MARGIN_MS) - clock.nowMs());
}

const within = (value: number, least: number, most: number): number => Math.min(most, Math.max(least, value));
const modulo = (value: number, divisor: number): number => ((value % divisor) + divisor) % divisor;

interface Session {
  readonly connection: ClientConnection;
  readonly tickMs: number;
  /** Whether its server is a follower, and whether it runs on the ZKFC's host. */
  readonly isFollower: boolean;
  readonly sharesHost: boolean;
}

/** A session expires soonest on the leader, and latest on a follower. For those waits, it is moved there. */
async function sessionFor(stage: SimStage, quantile: number): Promise<Session | undefined> {
  let session = sessionOf(stage);
  const moves = quantile === 0 || quantile === 1 ? (stage.ensemble?.voters.length ?? 1) - 1 : 0;
  for (let move = 0; move < moves && session?.isFollower === (quantile === 0); move++) {
    const left = session.connection;
    left.stream.end();
    const moved = (): Session | undefined => [sessionOf(stage)].find((next) => next?.connection !== left);
    session = await found(stage.arena.clock, left.timeoutMs, moved, MOVE_POLL_MS);
    await sleep(stage.arena.clock, MOVE_POLL_MS);
  }
  return session;
}

/** The connection that carries the session of the active's ZKFC, as its server sees it. */
function sessionOf({ arena: { lab }, zkfc, leader }: SimStage): Session | undefined {
  const id = lab.sessions.get(zkfc?.id ?? '');
  for (const { role } of lab.roles.values()) {
    if (role.kind !== 'zookeeper') continue;
    const { connections, config } = (lab.latest.get(role.id) as RunningQuorumPeer).server.view;
    const connection = [...connections].find(({ sessionId }) => sessionId === id);
    if (connection === undefined) continue;
    const isFollower = (leader() ?? role).id !== role.id;
    return { connection, tickMs: config.tickTimeMs, isFollower, sharesHost: role.host === zkfc?.host };
  }
  return undefined;
}

/** The quantile of a uniform rounding of up to `tickMs`, less a uniform age of up to `pingMs`. */
function quantileOf(quantile: number, tickMs: number, pingMs: number): number {
  const shares = Array.from({ length: GRID + 1 }, (_, index) => index / GRID);
  const all = shares.flatMap((tick) => shares.map((ping) => tick * tickMs - ping * pingMs)).sort((a, b) => a - b);
  return all[Math.round(quantile * (all.length - 1))] ?? 0;
}
