/**
 * A writer on ZooKeeper itself: one client, one write after the other, each a higher number in the same znode. Its
 * longest silence says how long the ensemble took no writes (with the time in which a client finds another server); the
 * number that is there at the end says whether an acknowledged one was lost.
 */
import { hasCode, messageOf } from '../base/errors.js';
import { sleep, type Host } from '../host/host.js';
import type { OperationFact } from '../recorder/entry.js';
import { ZooKeeperClient } from '../zookeeper/client/client.js';
import { judgedAck, type JudgedAck } from './durable.js';
import { Pace } from './pace.js';

const SESSION_TIMEOUT_MS = 10_000;
const PAUSE_MS = 3;

export interface EnsembleWriterOptions {
  /** Between two writes. */
  readonly pauseMs?: number;
  /** The same while nothing happens, of which `stir` tells; without it, `pauseMs` always. */
  readonly calmMs?: number | undefined;
  /** Each write; `atMs` is the wall clock. */
  readonly onOperation?: (operation: OperationFact, atMs: number) => void;
}

export class EnsembleWriter {
  /** Wall clock, milliseconds. */
  readonly ackedAtMs: number[] = [];
  retried = 0;
  readonly #host: Host;
  readonly #connectString: string;
  readonly #path: string;
  readonly #options: EnsembleWriterOptions;
  readonly #pace: Pace;
  #client: ZooKeeperClient;
  #lastAcked = 0;
  /** The number in the znode when it was read back. */
  #lastKept = Infinity;
  #lane: Promise<void> | undefined;
  #stopped = false;
  #closed = false;

  /** `connectString`: `host:port,...`; `path`: a znode that is not there, made by `begin` and removed by `end`. */
  constructor(host: Host, connectString: string, path: string, options: EnsembleWriterOptions = {}) {
    this.#host = host;
    this.#connectString = connectString;
    this.#path = path;
    this.#options = options;
    const { calmMs, pauseMs = PAUSE_MS } = options;
    this.#pace = new Pace(host.clock, { pauseMs, calmMs, lanes: 1 });
    this.#client = this.#connect();
  }

  #connect(): ZooKeeperClient {
    return new ZooKeeperClient(this.#host, {
      connectString: this.#connectString,
      sessionTimeoutMs: SESSION_TIMEOUT_MS,
    });
  }

  /**
   * Resolves when writes go on. Rejects LabError `ConnectionLoss` if no server takes the session within ten seconds.
   */
  async begin(): Promise<void> {
    await this.#client.connected(10_000);
    await this.#client.create(this.#path, Buffer.from('0'));
    this.#lane = this.#write();
    this.#lane.catch(() => {}); // heard by `end`
  }

  /** No write is known to be lost until `end` has read the znode. */
  get acks(): readonly JudgedAck[] {
    return this.ackedAtMs.map((atMs, index) => judgedAck(atMs, index >= this.#lastKept));
  }

  /** True once something was acknowledged later than this (wall clock). */
  wroteAfter(atMs: number): boolean {
    return (this.ackedAtMs.at(-1) ?? 0) > atMs;
  }

  /** Longest time without an acknowledgement from `sinceMs` on, in milliseconds. */
  longestSilenceMs(sinceMs: number): number {
    return longestSilenceMs(this.ackedAtMs, sinceMs);
  }

  /** When the writer had rested, and went on: wall clock. */
  get restedMs(): readonly number[] {
    return this.#pace.restedMs;
  }

  /** Something happens: it does not rest now. */
  stir(): void {
    this.#pace.stir();
  }

  /** No further write begins. */
  stop(): void {
    this.#stopped = true;
    this.stir();
  }

  /**
   * Stops writing. Resolves with what was acknowledged and is not there, in words; undefined: nothing. Removes the
   * znode.
   */
  async end(): Promise<string | undefined> {
    this.#stopped = true;
    await this.#lane;
    const { data } = await this.#again(async () => {
      await this.#client.sync(this.#path);
      return this.#client.getData(this.#path);
    });
    await this.#again(() => this.#client.delete(this.#path)).catch((error: unknown) => {
      if (!hasCode(error, 'NoNode')) throw error; // deleted by the call whose answer was lost
    });
    const found = Number(data?.toString('utf8'));
    this.#lastKept = found || 0;
    return found >= this.#lastAcked
      ? undefined
      : `${this.#path}: write ${this.#lastAcked} was acknowledged, but the znode contains ${found}`;
  }

  async close(): Promise<void> {
    this.#stopped = true;
    this.#closed = true;
    await this.#client.close();
    await this.#lane?.catch(() => {});
  }

  /** What a lost connection cut off is tried on the next server; after a session that is over, in a new one. */
  async #again<T>(call: () => Promise<T>, onFault?: () => void): Promise<T> {
    for (;;) {
      const client = this.#client;
      try {
        return await call();
      } catch (error) {
        if (this.#closed || !hasCode(error, 'ConnectionLoss', 'SessionExpired')) throw error;
        onFault?.();
        if (hasCode(error, 'SessionExpired') && client === this.#client) this.#client = this.#connect();
        await sleep(this.#host.clock, this.#options.pauseMs ?? PAUSE_MS);
      }
    }
  }

  async #write(): Promise<void> {
    const { clock, log } = this.#host;
    for (let n = 1; !this.#stopped; n++) {
      const issuedAtMs = clock.wallMs();
      let retries = 0;
      try {
        await this.#again(
          () => this.#client.setData(this.#path, Buffer.from(String(n))),
          () => retries++,
        );
      } catch (error) {
        if (this.#closed) return;
        log.warn(`${this.#path}: ${messageOf(error)}`);
        throw error;
      }
      const atMs = clock.wallMs();
      this.#lastAcked = n;
      this.ackedAtMs.push(atMs);
      if (retries > 0) this.retried++;
      this.#options.onOperation?.(
        { operation: 'setData', path: this.#path, tookMs: atMs - issuedAtMs, outcome: 'acknowledged', retries },
        atMs,
      );
      if (!this.#stopped) await this.#pace.next(true);
    }
  }
}

/**
 * Longest gap between acknowledgements after `sinceMs`, the first one counted from there; both wall clock,
 * milliseconds.
 */
export function longestSilenceMs(ackedAtMs: readonly number[], sinceMs: number): number {
  let longest = 0;
  let before = sinceMs;
  for (const at of [...ackedAtMs].filter((ms) => ms > sinceMs).sort((a, b) => a - b)) {
    longest = Math.max(longest, at - before);
    before = at;
  }
  return longest;
}
