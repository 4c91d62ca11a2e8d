/**
 * `committed-txid`: the last transaction known to be on a majority. It is a lower bound, so it is written now and then,
 * beside everything else; where it cannot be written, the old, lower value stays. Mirrors BestEffortLongFile.
 */
import { messageOf } from '../../base/errors.js';
import type { Host } from '../../host/host.js';
import { encodeTxidFile } from './long-file.js';

const INTERVAL_MS = 1000;

export class CommittedFile {
  readonly #host: Host;
  readonly #path: string;
  #txid: bigint;
  #written: bigint | undefined;
  #nextWriteMs = 0;
  #writing: Promise<void> | undefined;

  /** `found`: what the file says, if it is there. */
  constructor(host: Host, path: string, found: bigint | undefined) {
    this.#host = host;
    this.#path = path;
    this.#written = found;
    this.#txid = found ?? 0n;
  }

  /**
   * Writes it if the last writing is a while ago. Never fails, and waits for a lower one alone: the old value is no
   * bound any more.
   */
  note(txid: bigint): void | Promise<void> {
    const isLower = txid < this.#txid;
    this.#txid = txid;
    if (isLower) return this.write();
    const nowMs = this.#host.clock.nowMs();
    if (nowMs < this.#nextWriteMs || this.#writing !== undefined) return;
    this.#nextWriteMs = nowMs + INTERVAL_MS;
    void this.write();
  }

  /** Resolves when nothing is being written. */
  async settled(): Promise<void> {
    await this.#writing;
  }

  async write(): Promise<void> {
    await this.#writing;
    const txid = this.#txid;
    if (txid === (this.#written ?? 0n)) return;
    this.#writing = this.#host.disk
      .writeFile(this.#path, encodeTxidFile(txid))
      .then(
        () => {
          this.#written = txid;
        },
        (error: unknown) =>
          this.#host.log.warn(`${this.#path}: not written (${messageOf(error)}); the old, lower value stays`),
      )
      .finally(() => {
        this.#writing = undefined;
      });
    await this.#writing;
  }
}
