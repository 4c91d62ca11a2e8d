/**
 * What a leader knows of each learner that is connected, and how long it lets one be silent or lag behind. A part of
 * Leader (leader.ts), which takes what learners say. Mirrors what org.apache.zookeeper.server.quorum.LearnerHandler
 * holds, its ping and SyncLimitCheck, and the lists of learners in Leader.
 */
import { zxidText } from '../../base/zxid.js';
import { ZAB_PROTOCOL_VERSION, type LearnerInfo } from '../../wire/zookeeper/quorum/payloads.js';
import type { Electorate } from '../electorate.js';
import type { LeaderConfig, LearnerId, SyncKind } from './leader-io.js';
import type { SyncPlan } from './synchronization.js';

export interface LearnerHandler {
  readonly id: LearnerId;
  /** -1 until it has said who it is. */
  sid: number;
  /** It acknowledges nothing. What others acknowledge counts as soon as they are voters. */
  observer: boolean;
  /** What we wait for from it, or `serving`. */
  phase: 'info' | 'epoch' | 'ackEpoch' | 'election' | 'newLeaderAck' | 'established' | 'serving';
  peerLastZxid: bigint;
  /** How it gets our history. From then on all that is proposed is sent to it. */
  sync: SyncKind | undefined;
  /** ACKs up to this zxid do not count: its server has reconnected since, and may have truncated those proposals. */
  outdatedUpTo: bigint;
  readonly connectedMs: number;
  heardMs: number;
  /** The oldest proposal it has not acknowledged, as far as we look, and since when. */
  waitingFor: bigint;
  waitingSinceMs: number;
}

/** In these phases a learner waits for us, until a quorum of others has come as far. */
const WAITING: readonly LearnerHandler['phase'][] = ['epoch', 'election', 'established'];

/** Part of half a tick that is left to the answers to a PING. */
const ANSWERS_TAKE = 0.1;

/**
 * A PING goes out every half tick, and so that the answers, which say which sessions live, come in just before a tick
 * of the clock: a session expires at the tick after its time-out; heard of just behind a tick, it would live one more.
 */
export function untilPingMs(tickTimeMs: number, nowMs: number): number {
  const halfMs = tickTimeMs / 2;
  const delayMs = halfMs - ((nowMs + halfMs * ANSWERS_TAKE) % halfMs);
  // A timer may go off a moment early.
  return delayMs < halfMs / 2 ? delayMs + halfMs : delayMs;
}

/** Why this one may not learn from us, by what it says of itself. `version`: of our ensemble, where that may change. */
export function refusalOf(info: LearnerInfo, version: bigint | undefined): string | undefined {
  const { sid, protocolVersion, configVersion } = info;
  if (protocolVersion < ZAB_PROTOCOL_VERSION)
    return `server ${sid} speaks protocol version 0x${protocolVersion.toString(16)}, older than ZooKeeper 3.4`;
  return version !== undefined && configVersion > version
    ? `server ${sid} knows of a later ensemble, ${zxidText(configVersion)}`
    : undefined;
}

export class LearnerHandlers {
  readonly #sid: number;
  readonly #members: Electorate;
  readonly #initMs: number;
  readonly #syncMs: number;
  readonly #concurrentSyncs: LeaderConfig['concurrentSyncs'];
  readonly #handlers = new Map<LearnerId, LearnerHandler>();
  #followers: readonly LearnerId[] = [];
  #observers: readonly LearnerId[] = [];

  constructor(config: LeaderConfig, members: Electorate) {
    this.#sid = config.sid;
    this.#members = members;
    this.#initMs = config.initLimit * config.tickTimeMs;
    this.#syncMs = config.syncLimit * config.tickTimeMs;
    this.#concurrentSyncs = config.concurrentSyncs;
  }

  /** Those to whom proposals and COMMITs go. */
  get followers(): readonly LearnerId[] {
    return this.#followers;
  }

  /** Those to whom INFORMs go. */
  get observers(): readonly LearnerId[] {
    return this.#observers;
  }

  get(id: LearnerId): LearnerHandler | undefined {
    return this.#handlers.get(id);
  }

  all(): Iterable<LearnerHandler> {
    return this.#handlers.values();
  }

  inPhase(phase: LearnerHandler['phase']): readonly LearnerHandler[] {
    return [...this.#handlers.values()].filter((handler) => handler.phase === phase);
  }

  /** A sign of life; the first one is that it has connected. */
  heard(id: LearnerId, nowMs: number): void {
    const known = this.#handlers.get(id);
    if (known !== undefined) {
      known.heardMs = nowMs;
      return;
    }
    this.#handlers.set(id, {
      id,
      sid: -1,
      observer: false,
      phase: 'info',
      peerLastZxid: 0n,
      sync: undefined,
      outdatedUpTo: 0n,
      connectedMs: nowMs,
      heardMs: nowMs,
      waitingFor: 0n,
      waitingSinceMs: nowMs,
    });
  }

  disconnected(id: LearnerId): void {
    this.#handlers.delete(id);
    this.#choose();
  }

  /** From now on it gets our history by `plan`, and all that is proposed. Or it does not, for the reason given back. */
  admit(handler: LearnerHandler, plan: SyncPlan): string | undefined {
    const kind = plan.mode === 'SNAP' ? 'snapSyncs' : 'diffSyncs';
    const others = [...this.all()].filter(({ sync, phase }) => sync === kind && phase !== 'serving').length;
    // An observer comes again. A quorum may need each follower, and an observer that is about to get a vote.
    const canWait = handler.observer && !this.#members.isVoter(handler.sid);
    if (canWait && others >= (this.#concurrentSyncs?.[kind] ?? Infinity))
      return `too many concurrent syncs: ${others} learners get the same as server ${handler.sid}`;
    handler.sync = kind;
    handler.waitingFor = 0n;
    this.#choose();
    return undefined;
  }

  /** Discounts the ACKs that may still be on their way on the earlier connections of this one's server. */
  supersede(handler: LearnerHandler, lastProposed: bigint): void {
    for (const earlier of this.all()) {
      if (earlier === handler) return;
      if (earlier.sid === handler.sid) earlier.outdatedUpTo = lastProposed;
    }
  }

  #choose(): void {
    const forwarding = [...this.#handlers.values()].filter(({ sync }) => sync !== undefined);
    this.#followers = forwarding.filter(({ observer }) => !observer).map(({ id }) => id);
    this.#observers = forwarding.filter(({ observer }) => observer).map(({ id }) => id);
  }

  count(): { followers: number; syncedFollowers: number } {
    const voters = [...this.#handlers.values()].filter(({ sid, observer }) => !observer && this.#members.isVoter(sid));
    return { followers: voters.length, syncedFollowers: voters.filter(({ phase }) => phase === 'serving').length };
  }

  /** Followers that have all that we have, or nearly. */
  get synced(): readonly number[] {
    return this.inPhase('serving').flatMap(({ sid, observer }) => (observer ? [] : [sid]));
  }

  /** Why we no longer lead; undefined as long as a quorum is heard from. */
  quorumLost(nowMs: number): string | undefined {
    const synced = new Set([this.#sid]);
    for (const { sid, observer, phase, heardMs, connectedMs } of this.#handlers.values()) {
      // It acknowledges nothing, also where it is about to get a vote.
      if (observer) continue;
      const untilMs = phase === 'serving' ? heardMs + this.#syncMs : connectedMs + this.#initMs + this.#syncMs;
      if (nowMs <= untilMs) synced.add(sid);
    }
    if (this.#members.isQuorum(synced)) return undefined;
    return `not sufficient followers synced, only ${[...synced].sort((a, b) => a - b).join(', ')}`;
  }

  /** Why this one is to be hung up on, if it is. `next`: the oldest proposal that it has not acknowledged, or 0. */
  complaint(handler: LearnerHandler, next: bigint, nowMs: number): string | undefined {
    const { sid, phase, heardMs } = handler;
    if (WAITING.includes(phase)) return undefined;
    const serving = phase === 'serving';
    if (nowMs - heardMs > (serving ? this.#syncMs : this.#initMs))
      return `server ${sid} was silent for ${Math.round(nowMs - heardMs)} ms`;
    if (!serving || handler.observer) return undefined;
    if (next !== handler.waitingFor) {
      handler.waitingFor = next;
      handler.waitingSinceMs = nowMs;
      return undefined;
    }
    return next !== 0n && nowMs - handler.waitingSinceMs > this.#syncMs
      ? `server ${sid} has not acknowledged ${zxidText(next)} within ${this.#syncMs} ms`
      : undefined;
  }
}
