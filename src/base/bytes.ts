/**
 * Big-endian reader and writer over bytes, the floor under jute, Hadoop's Writables and edit logs. The reader checks
 * every bound and throws LabError `MALFORMED`; it never allocates by a length that the bytes themselves do not back.
 */
import { crc32 } from './crc32.js';
import { LabError } from './errors.js';

const EMPTY = Buffer.alloc(0);
const MIN_CAPACITY = 256;

// A long by way of two ints: several times as fast as Buffer's own methods, which calculate with bigints byte by byte.
const long = new BigInt64Array(1);
const halves = new Int32Array(long.buffer);
const HIGH = new Uint8Array(new Uint16Array([1]).buffer)[0] === 1 ? 1 : 0;
const LOW = 1 - HIGH;

/** Writes the low 64 bits of `value`, big-endian. Throws RangeError beyond the buffer. */
export function putI64(buffer: Buffer, value: bigint, at: number): void {
  if (at < 0 || at + 8 > buffer.length)
    throw new RangeError(`cannot write a long at offset ${at} of a ${buffer.length}-byte buffer`);
  long[0] = value;
  putI32(buffer, halves[HIGH]!, at);
  putI32(buffer, halves[LOW]!, at + 4);
}

/** A signed, big-endian long. Throws RangeError beyond the buffer. */
export function getI64(buffer: Buffer, at: number): bigint {
  if (at < 0 || at + 8 > buffer.length)
    throw new RangeError(`cannot read a long at offset ${at} of a ${buffer.length}-byte buffer`);
  halves[HIGH] = getI32(buffer, at);
  halves[LOW] = getI32(buffer, at + 4);
  return long[0]!;
}

/** For who knows that they are there: Buffer's own method looks at offset and bounds once more. */
export function getI32(buffer: Buffer, at: number): number {
  return (buffer[at]! << 24) | (buffer[at + 1]! << 16) | (buffer[at + 2]! << 8) | buffer[at + 3]!;
}

/** Up to here a loop over plain letters is quicker than Node's own writing. */
const SHORT_TEXT = 64;

/** Writes `value`, for which the buffer has room; returns how many bytes that took. */
export function putUtf8(buffer: Buffer, value: string, at: number): number {
  if (value.length > SHORT_TEXT) return buffer.write(value, at);
  for (let i = 0; i < value.length; i++) {
    const code = value.charCodeAt(i);
    if (code > 0x7f) return buffer.write(value, at);
    buffer[at + i] = code;
  }
  return value.length;
}

/**
 * Recently decoded ASCII strings by their hash. Paths, method names and user names recur: this saves a native call for
 * each, and one string serves all the objects that keep it.
 */
const recentTexts = new Array<string>(1 << 10).fill('');

/** Decodes the UTF-8 bytes from `start` to `end`, which must be within the buffer. */
export function getUtf8(buffer: Buffer, start: number, end: number): string {
  const length = end - start;
  if (length > SHORT_TEXT) return buffer.toString('utf8', start, end);
  let hash = 0;
  let bits = 0;
  for (let at = start; at < end; at++) {
    hash = (Math.imul(hash, 31) + buffer[at]!) | 0;
    bits |= buffer[at]!;
  }
  if (bits > 0x7f) return buffer.toString('utf8', start, end);
  const slot = hash & (recentTexts.length - 1);
  const recent = recentTexts[slot]!;
  if (recent.length === length) {
    let same = 0;
    while (same < length && recent.charCodeAt(same) === buffer[start + same]) same++;
    if (same === length) return recent;
  }
  return (recentTexts[slot] = buffer.toString('latin1', start, end));
}

/** For who has made room: Buffer's own method looks at value and bounds once more. */
export function putI32(buffer: Buffer, value: number, at: number): void {
  buffer[at] = value >> 24;
  buffer[at + 1] = value >> 16;
  buffer[at + 2] = value >> 8;
  buffer[at + 3] = value;
}

/** Grows as needed; `take()` hands the bytes over and starts anew. */
export class ByteWriter {
  #buffer: Buffer;
  #length = 0;

  /** `room`: so many bytes to begin with, or these. */
  constructor(room: number | Buffer = 256) {
    this.#buffer = typeof room === 'number' ? Buffer.allocUnsafe(room) : room;
  }

  get length(): number {
    return this.#length;
  }

  #reserve(count: number): number {
    const at = this.#length;
    const need = at + count;
    if (need > this.#buffer.length) {
      const grown = Buffer.allocUnsafe(Math.max(need, this.#buffer.length * 2, MIN_CAPACITY));
      this.#buffer.copy(grown, 0, 0, at);
      this.#buffer = grown;
    }
    this.#length = need;
    return at;
  }

  u8(value: number): this {
    const at = this.#reserve(1); // first: it may replace the buffer
    this.#buffer[at] = value;
    return this;
  }

  bool(value: boolean): this {
    return this.u8(value ? 1 : 0);
  }

  u16(value: number): this {
    const at = this.#reserve(2);
    this.#buffer.writeUInt16BE(value & 0xffff, at);
    return this;
  }

  i32(value: number): this {
    const at = this.#reserve(4);
    putI32(this.#buffer, value, at);
    return this;
  }

  /** Any bigint; the low 64 bits are written. */
  i64(value: bigint): this {
    const at = this.#reserve(8);
    putI64(this.#buffer, value, at);
    return this;
  }

  bytes(value: Uint8Array): this {
    const at = this.#reserve(value.length);
    this.#buffer.set(value, at);
    return this;
  }

  /** A few bytes of `from`, for which a view of their own would cost more than they do. */
  copy(from: Uint8Array, start: number, count: number): this {
    const at = this.#reserve(count);
    const to = this.#buffer;
    for (let i = 0; i < count; i++) to[at + i] = from[start + i]!;
    return this;
  }

  utf8(value: string): this {
    const at = this.#reserve(value.length <= SHORT_TEXT ? 3 * value.length : Buffer.byteLength(value));
    this.#length = at + putUtf8(this.#buffer, value, at);
    return this;
  }

  /** Overwrites four bytes written earlier: for a length that is known only afterwards. */
  patchI32(at: number, value: number): this {
    if (at < 0 || at + 4 > this.#length) throw new LabError('ASSERTION', 'cannot patch beyond the written bytes');
    putI32(this.#buffer, value, at);
    return this;
  }

  /** Of what was written from `start` on. */
  crc32(start: number): number {
    return crc32(this.#buffer, start, this.#length);
  }

  /** Forgets what was written beyond `length`. */
  truncate(length: number): this {
    if (length > this.#length) throw new LabError('ASSERTION', 'cannot truncate beyond the written bytes');
    this.#length = length;
    return this;
  }

  /** The bytes written so far; the writer is empty afterwards and never touches them again. */
  take(): Buffer {
    const out = this.#buffer.subarray(0, this.#length);
    this.#buffer = EMPTY;
    this.#length = 0;
    return out;
  }
}

/** Reads in order from a view; nothing is copied except where `copy` says so. */
export class ByteReader {
  readonly #buffer: Buffer;
  #at: number;
  readonly #end: number;

  constructor(bytes: Uint8Array, start = 0, end = bytes.length) {
    this.#buffer = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.#at = start;
    this.#end = Math.min(end, bytes.length);
  }

  get position(): number {
    return this.#at;
  }

  get remaining(): number {
    return this.#end - this.#at;
  }

  #advance(count: number): number {
    if (count < 0 || count > this.#end - this.#at) {
      throw new LabError(
        'MALFORMED',
        `malformed bytes: ${count} needed at offset ${this.#at}, ${this.#end - this.#at} left`,
      );
    }
    const at = this.#at;
    this.#at += count;
    return at;
  }

  u8(): number {
    return this.#buffer[this.#advance(1)]!;
  }

  /** The next byte, which stays. */
  peek(): number {
    const byte = this.u8();
    this.#at--;
    return byte;
  }

  bool(): boolean {
    return this.u8() !== 0;
  }

  u16(): number {
    return this.#buffer.readUInt16BE(this.#advance(2));
  }

  i32(): number {
    return getI32(this.#buffer, this.#advance(4));
  }

  i64(): bigint {
    return getI64(this.#buffer, this.#advance(8));
  }

  /** A view of the next `count` bytes: valid as long as the caller's buffer is. */
  view(count: number): Buffer {
    const at = this.#advance(count);
    return this.#buffer.subarray(at, at + count);
  }

  /** A copy of the next `count` bytes, for what outlives the frame. */
  copy(count: number): Buffer {
    return Buffer.from(this.view(count));
  }

  utf8(count: number): string {
    const at = this.#advance(count);
    return getUtf8(this.#buffer, at, at + count);
  }

  skip(count: number): void {
    this.#advance(count);
  }
}
