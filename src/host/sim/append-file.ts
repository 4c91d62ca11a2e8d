/** An append-only file that a simulated process has open. */
import type { AppendFile } from '../host.js';
import { READ_MS, WRITE_MS, type DiskMeans } from './disk-means.js';
import type { FileNode } from './file-system.js';

interface Waiter {
  readonly upTo: number;
  resolve(): void;
  reject(error: unknown): void;
}

/**
 * As the live one: appends wait in the process until the pump writes them, syncs that wait together share one
 * fdatasync.
 */
export class SimAppendFile implements AppendFile {
  readonly #node: FileNode;
  readonly #path: string;
  readonly #means: DiskMeans;
  #size: number;
  /** In order; a number says where the next bytes begin that do not follow on those before. */
  #pending: (Uint8Array | number)[] = [];
  #waiters: Waiter[] = [];
  #pumping = false;
  #failure: unknown;

  constructor(node: FileNode, path: string, means: DiskMeans) {
    this.#node = node;
    this.#path = path;
    this.#means = means;
    this.#size = node.size;
  }

  get size(): number {
    return this.#size;
  }

  append(bytes: Uint8Array): void {
    if (bytes.length === 0 || this.#failure !== undefined) return;
    this.#pending.push(bytes);
    this.#size += bytes.length;
    this.#start();
  }

  replaceEnd(offset: number, bytes: Uint8Array): void {
    if (this.#failure !== undefined) return;
    this.#pending.push(offset);
    this.#size = offset;
    this.append(bytes);
  }

  settle(): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return this.#means.operation(WRITE_MS, () => this.#write());
  }

  sync(): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    return new Promise((resolve, reject) => {
      this.#waiters.push({ upTo: this.#size, resolve, reject });
      this.#start();
    });
  }

  #start(): void {
    if (this.#pumping) return;
    this.#pumping = true;
    this.#means.process.schedule(0, () => this.#pump());
  }

  #pump(): void {
    try {
      this.#write();
    } catch {
      return;
    }
    if (this.#waiters.length === 0) {
      this.#pumping = false;
      return;
    }
    const upTo = this.#node.size;
    // A slow disk holds up the write as well as its sync.
    const writeMs = upTo > this.#node.syncedSize ? this.#means.slowMs() : 0;
    this.#means
      .operation(writeMs + this.#means.syncMs(), () => {
        this.#means.checkSync(this.#path);
        this.#node.syncedSize = Math.max(this.#node.syncedSize, Math.min(upTo, this.#node.size));
        this.#node.named = true;
      })
      .then(
        () => {
          let count = 0;
          while (count < this.#waiters.length && this.#waiters[count]!.upTo <= upTo) count++;
          for (const waiter of this.#waiters.splice(0, count)) waiter.resolve();
          this.#pump();
        },
        (error: unknown) => this.#fail(error),
      );
  }

  /** Throws what the first failure was: after it nothing is written any more. */
  #write(): void {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      this.#writePending();
    } catch (error) {
      this.#fail(error);
      throw error;
    }
  }

  #writePending(): void {
    while (this.#pending.length > 0) {
      const bytes = this.#pending[0]!;
      if (typeof bytes === 'number') {
        this.#node.goBack(bytes);
        this.#pending.shift();
        continue;
      }
      const { failure } = this.#means.process.place.disk;
      if (failure !== undefined) {
        // What still fits is written: a torn record.
        if (failure === 'full') this.#node.append(bytes.subarray(0, this.#means.kernel.random.below(bytes.length)));
        this.#means.checkWritable(this.#path);
      }
      this.#node.append(bytes);
      this.#pending.shift();
    }
  }

  #fail(error: unknown): void {
    this.#failure = error;
    this.#pending = [];
    this.#pumping = false;
    for (const waiter of this.#waiters.splice(0)) waiter.reject(error);
  }

  read(offset: number, length: number): Promise<Buffer> {
    return this.#means.operation(READ_MS, () => {
      if (this.#failure === undefined) this.#write();
      return this.#node.read(offset, length);
    });
  }

  async truncate(size: number): Promise<void> {
    await this.sync();
    await this.#means.operation(this.#means.syncMs(), () => {
      if (this.#means.process.place.disk.failure === 'readOnly') this.#means.checkWritable(this.#path);
      this.#node.truncate(size);
      this.#means.checkSync(this.#path);
      this.#node.syncedSize = this.#node.size;
      this.#size = size;
    });
  }

  close(): Promise<void> {
    return this.#means.operation(WRITE_MS, () => {
      if (this.#failure === undefined) this.#write();
    });
  }
}
