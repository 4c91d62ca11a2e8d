/**
 * An append-only file: appends are gathered and written in order by one pump; syncs that wait together share one
 * fdatasync. After the first failure nothing is written any more and every sync rejects with it: a log must not have a
 * hole.
 *
 * Of a file that is synced after every write, each write is a sync (O_DSYNC). As long as the disk takes less time for
 * it than a thread would to be woken, it is done at once: who waits for a log waits for nothing else.
 */
import { constants } from 'node:fs';
import { dirname } from 'node:path';
import { LabError } from '../../base/errors.js';
import type { AppendFile, AppendOptions } from '../host.js';
import type { DiskTrouble, Forgetful } from './disk-trouble.js';
import { diskError } from './errors.js';
import { OpenFile, syncDirectory } from './open-file.js';

interface Waiter {
  readonly upTo: number;
  resolve(): void;
  reject(error: unknown): void;
}

interface Opened {
  readonly at: string;
  /** The role's name for it, for messages. */
  readonly shown: string;
  readonly size: number;
  readonly trouble: DiskTrouble | undefined;
  readonly roomBytes: number;
  readonly padding: number | undefined;
  readonly synced: boolean;
  /** Resolves when the directory has the new file's name. */
  readonly named: Promise<void> | undefined;
}

/** There is always so much room at least. */
const LEAST_ROOM_BYTES = 4096;
/** A file is padded from so many writes on, by so much at a time: nobody waits for it at a segment's beginning. */
const PADDED_FROM_WRITES = 64;
const PADDING_BYTES = 256 * 1024;
/**
 * A write at once may take so long. What they take beyond it is added up, and each quicker one halves the sum: on a
 * busy machine a slow one now and then has waited for a core, not for the disk, and a thread would wait twice. Past
 * what is borne, threads write for so many times as long.
 */
const QUICK_MS = 0.5;
const BORNE_MS = 20;
const PATIENCE = 50;

class LiveAppendFile implements AppendFile, Forgetful {
  readonly at: string;
  readonly #handle: OpenFile;
  readonly #trouble: DiskTrouble | undefined;
  readonly #path: string;
  readonly #roomBytes: number;
  readonly #padding: number | undefined;
  #writes = 0;
  readonly #syncedWrites: boolean;
  /** What was there when it was opened may never have been synced. */
  #doubtful: boolean;
  /** Until then threads write. */
  #slowUntilMs = 0;
  #beyondMs = 0;
  /** A new file's name is durable only with its directory: the first sync waits for that, too. */
  #named: Promise<void> | undefined;
  /** How long the file is made, where it has room or padding. */
  #length = 0;
  #size: number;
  #written: number;
  #synced: number;
  /** In order; a number says where the next bytes begin that do not follow on those before. */
  #pending: (Uint8Array | number)[] = [];
  /** Replacements that wait in memory or are being written, and where the first of them begins. */
  #replacements = 0;
  #replacedFrom = Number.POSITIVE_INFINITY;
  #syncWaiters: Waiter[] = [];
  #writeWaiters: Waiter[] = [];
  #pumping = false;
  /** So much a loss of power would leave: what was there when it was opened, and what was synced. */
  #safe: number;
  #takeBack: (() => void)[] = [];
  #failure: LabError | undefined;
  #closed = false;

  constructor(handle: OpenFile, { at, shown, size, trouble, roomBytes, padding, synced, named }: Opened) {
    this.#padding = padding;
    this.#roomBytes = roomBytes;
    this.#syncedWrites = synced;
    this.#doubtful = size > 0;
    this.#named = named;
    named?.catch(() => undefined);
    this.#handle = handle;
    this.at = at;
    this.#path = shown;
    this.#trouble = trouble;
    this.#size = this.#written = this.#safe = size;
    // What another process left may never have been synced.
    this.#synced = 0;
  }

  get size(): number {
    return this.#size;
  }

  append(bytes: Uint8Array): void {
    if (bytes.length === 0) return;
    if (this.#closed) throw new LabError('DISK_FAILED', `${this.#path}: append to a closed file`);
    this.#pending.push(bytes);
    this.#size += bytes.length;
    this.#start();
  }

  replaceEnd(offset: number, bytes: Uint8Array): void {
    if (offset < 0 || offset > this.#size || offset + bytes.length < this.#size)
      throw new LabError('ASSERTION', `${this.#path}: ${bytes.length} bytes at ${offset} do not replace its end`);
    this.#pending.push(offset);
    this.#replacements += 1;
    this.#size = offset;
    this.#synced = Math.min(this.#synced, offset);
    this.#replacedFrom = Math.min(this.#replacedFrom, offset);
    this.append(bytes);
  }

  sync(): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    if (this.#synced >= this.#size && this.#size > 0) return Promise.resolve();
    return new Promise((resolve, reject) => {
      this.#syncWaiters.push({ upTo: this.#size, resolve, reject });
      this.#start();
    });
  }

  /** Not at once: more of this turn may follow, and what it sends to others goes first. */
  #start(): void {
    if (this.#pumping) return;
    this.#pumping = true;
    setImmediate(() => void this.#pump());
  }

  #hasWork(): boolean {
    return this.#pending.length > 0 || this.#syncWaiters.length > 0 || this.#takeBack.length > 0;
  }

  async #pump(): Promise<void> {
    try {
      while (this.#failure === undefined && this.#hasWork()) {
        if (this.#takeBack.length > 0) {
          await this.#retreat();
          continue;
        }
        if (this.#trouble?.isHere === true) {
          if (this.#waitsForSync(this.#trouble)) break;
          if (this.#pending.length > 0) await this.#trouble.beforeWrite(true);
        }
        await this.#write();
        this.#release(this.#writeWaiters, this.#written);
        if (this.#syncWaiters.length === 0) continue;
        const upTo = this.#written;
        if (this.#trouble?.isHere === true) await this.#trouble.beforeSync();
        if (!this.#syncedWrites || this.#doubtful) await this.#handle.datasync();
        this.#doubtful = false;
        if (this.#named !== undefined) await this.#named;
        this.#named = undefined;
        this.#synced = Math.max(this.#synced, Math.min(upTo, this.#replacedFrom));
        this.#safe = Math.max(this.#safe, this.#synced);
        this.#release(this.#syncWaiters, upTo);
      }
    } catch (error) {
      this.#failure = diskError(error, this.#path);
    }
    this.#pumping = false;
    for (const done of this.#takeBack.splice(0)) done();
    if (this.#failure === undefined) return;
    this.#pending = [];
    for (const waiter of [...this.#syncWaiters.splice(0), ...this.#writeWaiters.splice(0)])
      waiter.reject(this.#failure);
  }

  /** Only memory has it: a sync, or somebody who reads, makes it a file's content. */
  #waitsForSync({ forgets }: DiskTrouble): boolean {
    return forgets && this.#syncWaiters.length === 0 && this.#writeWaiters.length === 0;
  }

  /** Resolves when no more is on the disk than a loss of power would leave. */
  forget(): Promise<void> {
    return new Promise((resolve) => {
      this.#takeBack.push(resolve);
      this.#start();
    });
  }

  async #retreat(): Promise<void> {
    const done = this.#takeBack.splice(0);
    if (this.#written > this.#safe) {
      const bytes = await this.#handle.read(this.#safe, this.#written - this.#safe);
      await this.#handle.truncate(this.#safe);
      this.#length = 0;
      this.#pending.unshift(bytes);
      this.#written = this.#safe;
    }
    for (const each of done) each();
  }

  async #write(): Promise<void> {
    if (this.#pending.length === 0) return;
    const pending = this.#pending;
    this.#pending = [];
    let replaced = 0;
    let pieces: Uint8Array[] = [];
    for (const piece of pending) {
      if (typeof piece !== 'number') {
        pieces.push(piece);
        continue;
      }
      await this.#writeOn(pieces);
      pieces = [];
      this.#written = piece;
      replaced += 1;
    }
    await this.#writeOn(pieces);
    this.#replacements -= replaced;
    if (this.#replacements === 0) this.#replacedFrom = Number.POSITIVE_INFINITY;
  }

  async #writeOn(pieces: Uint8Array[]): Promise<void> {
    const bytes = pieces.length === 1 ? pieces[0]! : Buffer.concat(pieces);
    if (this.#roomBytes > 0 && this.#written + bytes.length + LEAST_ROOM_BYTES > this.#length) {
      this.#length +=
        this.#roomBytes * Math.ceil((this.#written + bytes.length + LEAST_ROOM_BYTES - this.#length) / this.#roomBytes);
      await this.#handle.truncate(this.#length);
    }
    if (this.#padding !== undefined && ++this.#writes > PADDED_FROM_WRITES) await this.#pad(bytes.length);
    if (!this.#syncedWrites) await this.#handle.write(bytes, this.#written);
    else if (performance.now() >= this.#slowUntilMs) await this.#writeNow(bytes);
    else await this.#handle.write(bytes, this.#written, false);
    this.#written += bytes.length;
  }

  /** Behind the next write. A disk without room for it is told of by the write that does not fit. */
  #pad(next: number): Promise<unknown> | undefined {
    const end = this.#written + next;
    if (end <= this.#length || next > PADDING_BYTES / 8) return undefined;
    const from = Math.max(this.#written, this.#length);
    this.#length = end + PADDING_BYTES;
    return this.#handle.write(Buffer.alloc(this.#length - from, this.#padding), from).catch(() => {});
  }

  /** With `atOnce`, `write` has done its work when it returns: the time between the two looks is the disk's. */
  #writeNow(bytes: Uint8Array): Promise<void> {
    const startedMs = performance.now();
    const written = this.#handle.write(bytes, this.#written, true);
    const endedMs = performance.now();
    const lateMs = endedMs - startedMs - QUICK_MS;
    this.#beyondMs = lateMs > 0 ? this.#beyondMs + lateMs : this.#beyondMs / 2;
    if (this.#beyondMs > BORNE_MS) {
      this.#slowUntilMs = endedMs + PATIENCE * this.#beyondMs;
      this.#beyondMs = 0;
    }
    return written;
  }

  #release(waiters: Waiter[], upTo: number): void {
    let count = 0;
    while (count < waiters.length && waiters[count]!.upTo <= upTo) count++;
    for (const waiter of waiters.splice(0, count)) waiter.resolve();
  }

  settle(): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure);
    if (this.#written >= this.#size && this.#replacements === 0) return Promise.resolve();
    return new Promise((resolve, reject) => {
      this.#writeWaiters.push({ upTo: this.#size, resolve, reject });
      this.#start();
    });
  }

  async read(offset: number, length: number): Promise<Buffer> {
    if (offset + length > Math.min(this.#written, this.#replacedFrom)) await this.settle();
    try {
      return await this.#handle.read(offset, Math.max(0, Math.min(length, this.#size - offset)));
    } catch (error) {
      throw diskError(error, this.#path);
    }
  }

  async truncate(size: number): Promise<void> {
    await this.sync();
    try {
      if (this.#trouble?.isHere === true) await this.#trouble.beforeWrite(false);
      await this.#handle.truncate(size);
      if (this.#trouble?.isHere === true) await this.#trouble.beforeSync();
      await this.#handle.sync();
      this.#size = this.#written = this.#synced = this.#safe = size;
      this.#length = 0;
    } catch (error) {
      throw diskError(error, this.#path);
    }
  }

  async close(): Promise<void> {
    if (this.#closed) return;
    this.#closed = true;
    try {
      await this.settle();
      await this.#named;
      if (this.#padding !== undefined && this.#length > this.#written) await this.truncate(this.#written);
    } finally {
      this.#trouble?.leave(this);
      await this.#handle.close();
    }
  }
}

/** `path` is the real one; `shown` is the role's name for it, for messages. The directory must exist. */
export async function openAppendFile(
  path: string,
  shown: string,
  trouble?: DiskTrouble,
  { lazy = false, roomBytes = 0, padding, synced = false }: AppendOptions = {},
): Promise<AppendFile> {
  const handle = new OpenFile(path, constants.O_RDWR | constants.O_CREAT | (synced ? constants.O_DSYNC : 0));
  try {
    const size = handle.size();
    const named = size === 0 && !lazy ? syncDirectory(dirname(path)) : undefined;
    const file = new LiveAppendFile(handle, { at: path, shown, size, trouble, roomBytes, padding, synced, named });
    trouble?.join(file);
    return file;
  } catch (error) {
    await handle.close();
    throw error;
  }
}
