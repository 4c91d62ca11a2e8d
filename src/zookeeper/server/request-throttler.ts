/**
 * How many requests a server has at a time, of all its clients together. Beyond `globalOutstandingLimit`, who waits for
 * an answer is not read from. Beyond `request_throttle_max_requests`, requests stand in one queue: there they may grow
 * stale, or too old to be carried out. Large ones have room of their own. What a request means is the server's
 * business. Mirrors org.apache.zookeeper.server.RequestThrottler, ZooKeeperServer.shouldThrottle and its checks of
 * large requests.
 */
import type { RequestThrottleConfig } from '../../config/throttle-config.js';
import type { Clock, Timer } from '../../host/host.js';
import type { Id } from '../../wire/zookeeper/data/acl.js';
import { Op } from '../../wire/zookeeper/op.js';
import type { ClientConnection } from './connection.js';
import { HEADER_BYTES } from './request-order.js';
import type { ServerStats } from './stats.js';

export interface ThrottlerOwner {
  /** It is this request's turn; the connection may be closed by now. `isLate`: its answer is THROTTLEDOP. */
  admit(connection: ClientConnection, frame: Buffer, identities: readonly Id[], sinceMs: number, isLate: boolean): void;
  /** A request is not going to be answered: so none behind it may be. */
  drop(connection: ClientConnection, why: string): void;
  /** It may be read from again. */
  eased(connection: ClientConnection): void;
  /** Among so many servers `globalOutstandingLimit` is divided. */
  sharers(): number;
  readonly stats: ServerStats;
}

interface Queued {
  readonly connection: ClientConnection;
  readonly frame: Buffer;
  readonly identities: readonly Id[];
  readonly sinceMs: number;
}

export class RequestThrottler {
  readonly #config: RequestThrottleConfig;
  readonly #clock: Clock;
  readonly #owner: ThrottlerOwner;
  readonly #queue = new Set<Queued>();
  /** Of these a request was dropped. */
  readonly #invalid = new WeakSet<ClientConnection>();
  #inProcess = 0;
  #largeBytes = 0;
  #stall: Timer | undefined;
  /** The queue is being gone through, or will be before this turn ends. */
  #isDue = false;

  constructor(config: RequestThrottleConfig, clock: Clock, owner: ThrottlerOwner) {
    this.#config = config;
    this.#clock = clock;
    this.#owner = owner;
  }

  /** Requests that are admitted and not answered. */
  get inProcess(): number {
    return this.#inProcess;
  }

  /** True: it is not read from until it gets an answer. */
  holds(connection: ClientConnection): boolean {
    if (connection.unanswered === 0) return false;
    return Math.max(this.#inProcess, this.#queue.size) * this.#owner.sharers() > this.#config.outstandingLimit;
  }

  /** A request has come. Each is admitted or dropped; of one that is admitted the owner says `finished` or `gone`. */
  take(connection: ClientConnection, frame: Buffer): void {
    const { largeThresholdBytes, largeMaxBytes, maxRequests } = this.#config;
    if (frame.length > largeThresholdBytes) {
      if (this.#largeBytes + frame.length > largeMaxBytes) {
        this.#owner.stats.throttling.large_requests_rejected++;
        this.#owner.drop(
          connection,
          `Rejecting large request: ${this.#largeBytes} + ${frame.length} bytes exceed largeRequestMaxBytes`,
        );
        return;
      }
      this.#countLarge(connection, frame, 1);
    }
    connection.unanswered++;
    const { identities, lastHeardMs } = connection;
    if (maxRequests <= 0) this.#admit(connection, frame, identities, lastHeardMs, false);
    else {
      // The time in which its connection was not read from does not count.
      this.#queue.add({ connection, frame, identities, sinceMs: this.#clock.nowMs() });
      if (this.#stall === undefined && !this.#isDue) this.#goThrough();
    }
  }

  finished(connection: ClientConnection, frame: Buffer): void {
    // `gone` has given back all that it had.
    if (connection.state === 'closed') return;
    connection.unanswered--;
    connection.inProcess--;
    this.#inProcess--;
    if (connection.largeBytes > 0) this.#countLarge(connection, frame, -1);
    if (this.#stall !== undefined) this.#wake();
  }

  /** Nothing more is answered there. What it has in the queue stays: that is stale now. */
  gone(connection: ClientConnection): void {
    if (this.#stall !== undefined && connection.inProcess > 0) this.#wake();
    this.#inProcess -= connection.inProcess;
    this.#largeBytes -= connection.largeBytes;
    connection.inProcess = connection.largeBytes = 0;
  }

  /** Nobody is served any more. */
  clear(): void {
    this.#queue.clear();
    this.#stall?.cancel();
    this.#stall = undefined;
  }

  #countLarge(connection: ClientConnection, frame: Buffer, sign: 1 | -1): void {
    const bytes = frame.length - HEADER_BYTES;
    if (bytes <= this.#config.largeThresholdBytes) return;
    connection.largeBytes += sign * bytes;
    this.#largeBytes += sign * bytes;
  }

  #admit(to: ClientConnection, frame: Buffer, identities: readonly Id[], sinceMs: number, isLate: boolean): void {
    if (to.state !== 'closed') {
      to.inProcess++;
      this.#inProcess++;
    }
    this.#owner.admit(to, frame, identities, sinceMs, isLate);
  }

  /** Not at once: a transaction is being applied. */
  #wake(): void {
    this.#stall?.cancel();
    this.#stall = undefined;
    this.#isDue = true;
    this.#clock.soon(() => {
      for (const connection of this.#goThrough()) this.#owner.eased(connection);
    });
  }

  /** Admits as many as there is room for. Returns whose they were. */
  #goThrough(): ReadonlySet<ClientConnection> {
    const { maxRequests, stallMs, dropsStale, opWaitMs } = this.#config;
    const { throttling, throttleQueueTime } = this.#owner.stats;
    const served = new Set<ClientConnection>();
    this.#isDue = true;
    for (const queued of this.#queue) {
      const { connection, frame, identities, sinceMs } = queued;
      const op = frame.readInt32BE(4);
      const waitedMs = this.#clock.nowMs() - sinceMs;
      const isStale = this.#isStale(connection, op, waitedMs);
      const isDropped = this.#invalid.has(connection) || (isStale && dropsStale);
      if (!isDropped && this.#inProcess >= maxRequests) {
        throttling.request_throttle_wait_count++;
        this.#stall = this.#clock.after(stallMs, () => this.#wake());
        break;
      }
      this.#queue.delete(queued);
      if (isDropped) {
        this.#drop(connection);
        continue;
      }
      const isLate = opWaitMs > 0 && waitedMs > opWaitMs && op !== Op.ping && op !== Op.closeSession;
      if (isStale) throttling.stale_requests++;
      if (isLate) throttling.throttled_ops++;
      throttleQueueTime.add(waitedMs);
      served.add(connection);
      // It keeps its session alive now, not when it came.
      connection.touched = false;
      this.#admit(connection, frame, identities, sinceMs, isLate);
    }
    this.#isDue = false;
    return served;
  }

  /** A closeSession never is: it cleans up behind a client that has gone. */
  #isStale(connection: ClientConnection, op: number, waitedMs: number): boolean {
    const { staleWhenClosed, staleWhenTimedOut } = this.#config;
    if (op === Op.closeSession) return false;
    return (staleWhenClosed && connection.state === 'closed') || (staleWhenTimedOut && waitedMs > connection.timeoutMs);
  }

  #drop(connection: ClientConnection): void {
    if (this.#invalid.has(connection)) return;
    this.#invalid.add(connection);
    this.#owner.stats.throttling.stale_requests_dropped++;
    this.#owner.drop(connection, 'a request has grown stale behind request_throttle_max_requests others');
  }
}
