/**
 * Bytes of this machine's files, read and written in large pieces. With `-crc` a copy gets a file of checksums beside
 * it, `.name.crc`: `crc\0`, the bytes a checksum stands for, and a CRC-32 for each piece. Where there is one, the file
 * must fit it. Mirrors ChecksumFileSystem.
 */
import { open, readFile, rm, type FileHandle } from 'node:fs/promises';
import { crc32 } from 'node:zlib';
import type { FileData, Sink } from '../../../hdfs-client/file-data.js';
import { CommandFault } from './fault.js';

const PIECE = 1024 * 1024;
const BYTES_PER_CHECKSUM = 512;
const MAGIC = 'crc\0';
const HEADER_LENGTH = 8;

export function localData(told: <T>(work: () => Promise<T>) => Promise<T>): FileData {
  return {
    clientName: '',
    open: (path, { verifyChecksum = true } = {}) =>
      told(async () => {
        const handle = await open(path, 'r');
        const length = (await handle.stat()).size;
        const sums = verifyChecksum ? await sumsBeside(path) : undefined;
        return {
          length,
          read(from = 0, to = Infinity) {
            const found = pieces(handle, from, to);
            return sums === undefined || from > 0 || to < length ? found : verified(path, found, sums);
          },
          close: () => void handle.close().catch(() => undefined),
        };
      }),
    create: (path, { overwrite = true, writeChecksum = false } = {}) =>
      told(async () => {
        const handle = await open(path, overwrite ? 'w' : 'wx');
        // Those of a file of this name that is no more.
        if (!writeChecksum) await rm(checksumFile(path), { force: true });
        const isDevice = /^\/dev\/(fd\/)?[^/]+$/.test(path);
        return sinkOf(handle, writeChecksum && !isDevice ? checksumFile(path) : undefined);
      }),
    append: (path) =>
      told(async () => {
        await rm(checksumFile(path), { force: true });
        return sinkOf(await open(path, 'a'), undefined);
      }),
    async checksum() {
      return undefined;
    },
  };
}

async function* pieces(handle: FileHandle, from: number, to: number): AsyncGenerator<Buffer> {
  for (let at = from; at < to;) {
    const piece = Buffer.allocUnsafe(Math.min(PIECE, to - at));
    const { bytesRead } = await handle.read(piece, 0, piece.length, at);
    if (bytesRead === 0) return;
    yield piece.subarray(0, bytesRead);
    at += bytesRead;
  }
}

/** Undefined: there is nothing to hold the file against. */
async function sumsBeside(path: string): Promise<Buffer | undefined> {
  const file = await readFile(checksumFile(path)).catch(() => Buffer.alloc(0));
  const isOne = file.length >= HEADER_LENGTH && file.toString('latin1', 0, 4) === MAGIC && file.readInt32BE(4) > 0;
  return isOne ? file : undefined;
}

async function* verified(path: string, bytes: AsyncIterable<Buffer>, file: Buffer): AsyncGenerator<Buffer> {
  const perSum = file.readInt32BE(4);
  const sums = new Sums(perSum);
  let checked = 0;
  const check = (): void => {
    for (const found of sums.found.slice(checked)) {
      const at = HEADER_LENGTH + 4 * checked;
      if (at + 4 > file.length || file.readUInt32BE(at) !== found) {
        const where = `file:${path} at ${checked * perSum}`;
        throw new CommandFault(`Checksum error: ${where} does not match its checksum file ${checksumFile(path)}`);
      }
      checked++;
    }
  };
  for await (const piece of bytes) {
    sums.add(piece);
    check();
    yield piece;
  }
  sums.end();
  check();
}

function checksumFile(path: string): string {
  return path.replace(/([^/]*)$/, '.$1.crc');
}

function sinkOf(handle: FileHandle, sumsPath: string | undefined): Sink {
  const sums = sumsPath === undefined ? undefined : new Sums(BYTES_PER_CHECKSUM);
  return {
    async write(bytes) {
      sums?.add(bytes);
      for (let at = 0; at < bytes.length;) at += (await handle.write(bytes, at)).bytesWritten;
    },
    async close() {
      await handle.close();
      if (sums === undefined) return;
      const file = await open(sumsPath!, 'w');
      await file.write(sums.file());
      await file.close();
    },
    abort: () => void handle.close().catch(() => undefined),
    hflush: async () => {},
    hsync: () => handle.sync(),
  };
}

/** Checksums of what comes in pieces of any length. */
class Sums {
  readonly found: number[] = [];
  readonly #perSum: number;
  #sum = 0;
  #length = 0;

  constructor(perSum: number) {
    this.#perSum = perSum;
  }

  add(bytes: Uint8Array): void {
    for (let at = 0; at < bytes.length;) {
      const end = Math.min(bytes.length, at + this.#perSum - this.#length);
      this.#sum = crc32(bytes.subarray(at, end), this.#sum);
      this.#length += end - at;
      at = end;
      if (this.#length === this.#perSum) this.#next();
    }
  }

  #next(): void {
    this.found.push(this.#sum);
    this.#sum = this.#length = 0;
  }

  /** What is left over has a checksum, too. */
  end(): void {
    if (this.#length > 0) this.#next();
  }

  file(): Buffer {
    this.end();
    const out = Buffer.alloc(HEADER_LENGTH + 4 * this.found.length);
    out.write(MAGIC, 'latin1');
    out.writeInt32BE(this.#perSum, 4);
    for (const [index, sum] of this.found.entries()) out.writeUInt32BE(sum, HEADER_LENGTH + 4 * index);
    return out;
  }
}
