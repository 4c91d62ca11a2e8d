/**
 * The one queue through which everything gets to a server's disk. What is queued becomes durable in that order;
 * transactions that queue up while the disk is busy go down in one synced batch. What is written, and where, is
 * storage.ts's. Stands where org.apache.zookeeper.server.SyncRequestProcessor does.
 */
import type { FlushConfig } from '../../config/throttle-config.js';
import type { Host } from '../../host/host.js';
import { shortDigest } from '../../wire/zookeeper/txn/short-digest.js';
import type { Txn } from '../contract.js';
import { Distribution } from '../latency.js';
import type { TxnLog } from './txn-log.js';

type Queued =
  { readonly append: readonly Txn[] } | { readonly work: () => Promise<void> } | { readonly durable: () => void };

export class WriteQueue {
  /** Transactions that one sync has made durable. */
  readonly batchSizes = new Distribution();
  readonly #host: Host;
  readonly #log: TxnLog;
  readonly #flush: FlushConfig;
  readonly #failed: (error: unknown) => void;
  #queue: Queued[] = [];
  #running = false;
  #closed = false;
  #idle: (() => void)[] = [];
  /** Only with a flushDelay: the last batch's end, the last transaction's coming, and how to end the wait for more. */
  #flushedMs = Number.NEGATIVE_INFINITY;
  #appendedMs = 0;
  #hurry: (() => void) | undefined;
  #waitingTxns = 0;

  constructor(host: Host, log: TxnLog, flush: FlushConfig, failed: (error: unknown) => void) {
    this.#host = host;
    this.#log = log;
    this.#flush = flush;
    this.#failed = failed;
  }

  get isClosed(): boolean {
    return this.#closed;
  }

  /** Nothing more is done, and nobody is called back. */
  close(): void {
    this.#closed = true;
    for (const resolve of this.#idle.splice(0)) resolve();
  }

  async drained(): Promise<void> {
    if (this.#running) await new Promise<void>((resolve) => this.#idle.push(resolve));
  }

  /** Begins behind all that the caller has for us now. */
  add(entry: Queued): void {
    if (this.#closed) return;
    this.#queue.push(entry);
    if ('append' in entry) this.#appended(entry.append.length);
    if (this.#running) return;
    this.#running = true;
    Promise.resolve()
      .then(() => this.#run())
      .catch(this.#failed);
  }

  #appended(count: number): void {
    this.#waitingTxns += count;
    if (this.#flush.delayMs <= 0) return;
    this.#appendedMs = this.#host.clock.nowMs();
    if (this.#patienceMs() <= 0) this.#hurry?.();
  }

  /** How much longer a batch waits for more: until it is full, or none has come for a while, or the delay is over. */
  #patienceMs(): number {
    const { delayMs, pollMs, batchTxns } = this.#flush;
    if (delayMs <= 0 || this.#waitingTxns === 0 || (batchTxns > 0 && this.#waitingTxns >= batchTxns)) return 0;
    return Math.floor(Math.min(this.#flushedMs + delayMs, this.#appendedMs + pollMs) - this.#host.clock.nowMs());
  }

  #gather(waitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const timer = this.#host.clock.after(waitMs, resolve);
      this.#hurry = () => {
        timer.cancel();
        resolve();
      };
    });
  }

  async #run(): Promise<void> {
    while (this.#queue.length > 0 && !this.#closed) {
      const head = this.#queue[0]!;
      if ('work' in head) {
        this.#queue.shift();
        await head.work();
        continue;
      }
      const waitMs = 'append' in head ? this.#patienceMs() : 0;
      if (waitMs > 0) {
        await this.#gather(waitMs);
        continue;
      }
      const { txns, batch } = this.#takeBatch();
      if (txns.length > 0) {
        await this.#log.append(txns);
        this.#logged(txns);
      }
      for (const entry of batch) if ('durable' in entry) entry.durable();
    }
    this.#running = false;
    for (const resolve of this.#idle.splice(0)) resolve();
  }

  /** All up to the next piece of work. */
  #takeBatch(): { readonly txns: readonly Txn[]; readonly batch: readonly Queued[] } {
    let count = 0;
    const txns: Txn[] = [];
    for (const entry of this.#queue) {
      if ('work' in entry) break;
      if ('append' in entry) for (const txn of entry.append) txns.push(txn);
      count++;
    }
    this.#waitingTxns -= txns.length;
    return { txns, batch: this.#queue.splice(0, count) };
  }

  #logged(txns: readonly Txn[]): void {
    const host = this.#host;
    this.batchSizes.add(txns.length);
    if (this.#flush.delayMs > 0) this.#flushedMs = host.clock.nowMs();
    if (host.trace === undefined) return;
    for (const { zxid, bytes } of txns) host.trace({ type: 'TxnLogged', zxid, digest: shortDigest(bytes) });
  }
}
