/**
 * A file by its descriptor. What the kernel answers from memory (to open, to close, a few bytes) is asked at once: the
 * way to a thread and back costs far more (a read of 4 kB: 65 µs against 1). What waits for the disk, and what is long,
 * threads do. Errors are Node's.
 */
import * as fs from 'node:fs';
import { promisify } from 'node:util';

const FEW_BYTES = 32 * 1024;
/** So long one turn of the event loop may go on with calls that are made at once. */
const TURN_MS = 2;

const [read, write] = [promisify(fs.read), promisify(fs.write)];
const [fsync, fdatasync, ftruncate] = [promisify(fs.fsync), promisify(fs.fdatasync), promisify(fs.ftruncate)];

let turn: { readonly untilMs: number; readonly next: Promise<void> } | undefined;

/** To be awaited before a call that is made at once: who walks a large directory lets everybody else have a turn. */
export function pace(): Promise<void> | undefined {
  const nowMs = performance.now();
  turn ??= {
    untilMs: nowMs + TURN_MS,
    next: new Promise((resolve) => setImmediate(resolve)).then(() => (turn = undefined)),
  };
  return nowMs < turn.untilMs ? undefined : turn.next;
}

/** As with Node's own handles: a file that somebody forgot on the way out of a failure does not stay open for good. */
const forgotten = new FinalizationRegistry<number>((fd) => fs.close(fd, () => {}));

export class OpenFile {
  /** -1 once it is closed: its number may be another file's by then. */
  #fd: number;
  readonly #underWay = new Set<Promise<unknown>>();

  constructor(path: string, flags: string | number) {
    this.#fd = fs.openSync(path, flags);
    forgotten.register(this, this.#fd, this);
  }

  size(): number {
    return fs.fstatSync(this.#fd).size;
  }

  /** Up to `length` bytes: fewer only at the end of the file. */
  async read(offset: number, length: number): Promise<Buffer> {
    const bytes = Buffer.allocUnsafe(length);
    let filled = 0;
    await pace();
    while (filled < length) {
      const left = length - filled;
      const count =
        left <= FEW_BYTES
          ? fs.readSync(this.#fd, bytes, filled, left, offset + filled)
          : (await this.#byThread(read(this.#fd, bytes, filled, left, offset + filled))).bytesRead;
      if (count === 0) break;
      filled += count;
    }
    return bytes.subarray(0, filled);
  }

  /** All of them. `atOnce`: for who knows better than their length does. */
  async write(bytes: Uint8Array, offset: number, atOnce = bytes.length <= FEW_BYTES): Promise<void> {
    for (let at = 0; at < bytes.length;)
      at += atOnce
        ? fs.writeSync(this.#fd, bytes, at, bytes.length - at, offset + at)
        : (await this.#byThread(write(this.#fd, bytes, at, bytes.length - at, offset + at))).bytesWritten;
  }

  truncate(size: number): Promise<void> {
    return this.#byThread(ftruncate(this.#fd, size));
  }

  sync(): Promise<void> {
    return this.#byThread(fsync(this.#fd));
  }

  datasync(): Promise<void> {
    return this.#byThread(fdatasync(this.#fd));
  }

  /** When no thread has it any more. Idempotent. */
  async close(): Promise<void> {
    const fd = this.#fd;
    this.#fd = -1;
    forgotten.unregister(this);
    if (this.#underWay.size > 0) await Promise.allSettled(this.#underWay);
    if (fd >= 0) fs.closeSync(fd);
  }

  async #byThread<T>(call: Promise<T>): Promise<T> {
    this.#underWay.add(call);
    try {
      return await call;
    } finally {
      this.#underWay.delete(call);
    }
  }
}

/** Opens it for `use`, and closes it come what may. */
export async function withFile<T>(path: string, flags: string, use: (file: OpenFile) => Promise<T>): Promise<T> {
  const file = new OpenFile(path, flags);
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}

/** Makes names durable: a created or renamed file survives a power loss only once its directory is synced. */
export const syncDirectory = (path: string): Promise<void> => withFile(path, 'r', (directory) => directory.sync());
