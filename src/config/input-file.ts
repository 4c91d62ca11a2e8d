/** Reads files that the user supplies, without blocking on a special file and without reading past a size limit. */
import { closeSync, constants, existsSync, openSync, readSync, statSync, type Stats } from 'node:fs';
import { basename } from 'node:path';
import { LabError, messageOf } from '../base/errors.js';
import { checkLimit, LIMITS } from '../base/limits.js';
import type { Files, InputOptions } from './files.js';

export const DISK: Files = { has: existsSync, read: readInputFile };

const CHUNK_BYTES = 64 * 1024;
const PIPE_POLL_MS = 5;

/** Throws LabError `CONFIG_MISSING` if the file cannot be read or is a special file, `TOO_LARGE` above the limit. */
export function readInputFile(file: string, options: InputOptions = {}): Buffer {
  const { limit = 'fileBytes', allowPipe = false, remedy = 'Specify a regular file.', exitCode } = options;
  const unreadable = (reason: string): LabError =>
    new LabError('CONFIG_MISSING', `${file}: cannot be read: ${reason}`, {
      remedy,
      data: { file, reason, ...(exitCode === undefined ? {} : { exitCode }) },
    });
  try {
    const stats = statSync(file);
    if (isNullDevice(stats)) return Buffer.alloc(0);
    if (!stats.isFile() && !(allowPipe && stats.isFIFO()))
      throw unreadable(`${basename(file)} is ${kindOf(stats)}, not a file`);
    checkLimit(limit, stats.size, file);
    // Pipes and files in /proc report no size.
    const bytes = readPrefix(file, LIMITS[limit].max + 1);
    checkLimit(limit, bytes.length, file);
    if (stats.isFIFO() && bytes.length === 0) throw unreadable('it is a pipe, and nothing was written to it');
    return bytes;
  } catch (error) {
    throw error instanceof LabError ? error : unreadable(messageOf(error));
  }
}

/**
 * Reads a file that was found by searching a directory. Returns undefined if it is unreadable or `isRelevant` rejects
 * it, so that an unrelated file never causes an error. Throws LabError `TOO_LARGE` for a relevant file above the limit.
 */
export function readIfRelevant(file: string, isRelevant: (bytes: Buffer) => boolean): Buffer | undefined {
  let bytes: Buffer;
  try {
    if (!statSync(file).isFile()) return undefined;
    bytes = readPrefix(file, LIMITS.fileBytes.max + 1);
  } catch {
    return undefined;
  }
  if (!isRelevant(bytes)) return undefined;
  checkLimit('fileBytes', bytes.length, file);
  return bytes;
}

let scratch: Buffer | undefined;

/** Reads until the end of the file, or until at least `length` bytes have been read. */
function readPrefix(file: string, length: number): Buffer {
  // A blocking open of a named pipe without a writer would never return.
  const descriptor = openSync(file, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    scratch ??= Buffer.allocUnsafe(CHUNK_BYTES);
    const chunks: Buffer[] = [];
    for (let total = 0; total < length;) {
      const count = readWhenReady(descriptor, scratch);
      if (count === 0) break;
      chunks.push(Buffer.from(scratch.subarray(0, count)));
      total += count;
    }
    return Buffer.concat(chunks);
  } finally {
    closeSync(descriptor);
  }
}

/** Waits while a pipe has a writer but no data. */
function readWhenReady(descriptor: number, into: Buffer): number {
  for (;;) {
    try {
      return readSync(descriptor, into);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PIPE_POLL_MS);
    }
  }
}

function isNullDevice(stats: Stats): boolean {
  return stats.isCharacterDevice() && stats.rdev === statSync('/dev/null').rdev;
}

function kindOf(stats: Stats): string {
  if (stats.isDirectory()) return 'a directory';
  if (stats.isFIFO()) return 'a pipe';
  return stats.isSocket() ? 'a socket' : 'a device';
}
