/**
 * Protobuf's wire format as far as the generated messages need it: they write and read their fields by these two
 * classes, and every call and every answer passes here. Messages are short and many, so they are written one behind the
 * other into memory that is allocated for hundreds of them. The reader never allocates by a length that bytes claim.
 */

import { getUtf8, putUtf8 } from '../base/bytes.js';

const SLAB_BYTES = 32 * 1024;
const MOST_SLAB_BYTES = 1 << 20;
const NONE = Buffer.alloc(0);
/** Up to so many bytes a loop is quicker than a call into Node. */
const SHORT = 64;

/** Where the next message goes. Whoever writes has it; a second writer meanwhile allocates its own. */
let slab = NONE;
let slabUsed = 0;

function varintLength(value: number): number {
  return value < 0x80 ? 1 : value < 0x4000 ? 2 : value < 0x200000 ? 3 : value < 0x10000000 ? 4 : 5;
}

/** Unsigned, 32 bits; returns where it ends. */
function writeVarint(bytes: Buffer, at: number, value: number): number {
  let position = at;
  let rest = value;
  for (; rest > 0x7f; rest >>>= 7) bytes[position++] = (rest & 0x7f) | 0x80;
  bytes[position++] = rest;
  return position;
}

export class BinaryWriter {
  #buffer = NONE;
  #start = 0;
  #at = 0;
  /** Where messages begin that are not complete: a byte for their length, then they themselves. */
  readonly #forks: number[] = [];

  /** Room for so many bytes more. Who writes much saves copies by asking beforehand. */
  reserve(count: number): void {
    if (this.#at + count > this.#buffer.length) this.#grow(count);
  }

  #grow(count: number): void {
    const length = this.#at - this.#start;
    if (length === 0 && slab.length - slabUsed >= count) {
      this.#buffer = slab;
      this.#start = this.#at = slabUsed;
      slab = NONE;
      slabUsed = 0;
      return;
    }
    const grown = Buffer.allocUnsafeSlow(Math.max(SLAB_BYTES, 2 * (length + count)));
    this.#buffer.copy(grown, 0, this.#start, this.#at);
    for (let i = 0; i < this.#forks.length; i++) this.#forks[i]! -= this.#start;
    this.#buffer = grown;
    this.#start = 0;
    this.#at = length;
  }

  /** Bytes so far. */
  get length(): number {
    return this.#at - this.#start;
  }

  /** What was written; the writer is empty afterwards. */
  finish(): Buffer {
    const bytes = this.#buffer.subarray(this.#start, this.#at);
    // What is left of an image's memory would keep all of it.
    if (this.#buffer.length <= MOST_SLAB_BYTES && this.#buffer.length - this.#at > slab.length - slabUsed) {
      slab = this.#buffer;
      slabUsed = this.#at;
    }
    this.#buffer = NONE;
    this.#start = this.#at = 0;
    return bytes;
  }

  /** What follows, up to `join`, stands behind its length. */
  fork(): this {
    this.reserve(1);
    this.#forks.push(this.#at++);
    return this;
  }

  join(): this {
    this.reserve(4);
    const start = this.#forks.pop()!;
    this.#putLength(start, 1, this.#at - start - 1);
    return this;
  }

  /** At `start`, of bytes that stand `room` behind it, and move if the length needs another room. */
  #putLength(start: number, room: number, length: number): void {
    const size = varintLength(length);
    const from = start + room;
    if (size !== room) this.#buffer.copyWithin(start + size, from, from + length);
    this.#at = writeVarint(this.#buffer, start, length) + length;
  }

  raw(bytes: Uint8Array): this {
    this.reserve(bytes.length);
    this.#buffer.set(bytes, this.#at);
    this.#at += bytes.length;
    return this;
  }

  bytes(value: Uint8Array): this {
    return this.uint32(value.length).raw(value);
  }

  string(value: string): this {
    this.reserve(5 + 3 * value.length);
    const start = this.#at;
    // As long as it is in characters, most often.
    const room = varintLength(value.length);
    this.#putLength(start, room, putUtf8(this.#buffer, value, start + room));
    return this;
  }

  bool(value: boolean): this {
    return this.uint32(value ? 1 : 0);
  }

  uint32(value: number): this {
    if (value >>> 0 !== value) throw new RangeError(`not an unsigned 32-bit number: ${value}`);
    this.reserve(5);
    if (value < 0x80) this.#buffer[this.#at++] = value;
    else this.#at = writeVarint(this.#buffer, this.#at, value);
    return this;
  }

  int32(value: number): this {
    return value >= 0 ? this.uint32(value) : this.int64(BigInt(value));
  }

  sint32(value: number): this {
    return this.uint32(((value << 1) ^ (value >> 31)) >>> 0);
  }

  /** Java has one kind of long: what came in a signed field goes out in an unsigned one, and the reverse. */
  uint64(value: bigint): this {
    const number = Number(value);
    if (number >= 0 && number <= Number.MAX_SAFE_INTEGER) return this.#varint(number);
    const bits = BigInt.asUintN(64, value);
    if (bits !== value && BigInt.asIntN(64, value) !== value) throw new RangeError(`not a 64-bit number: ${value}`);
    return this.#longVarint(bits);
  }

  int64(value: bigint): this {
    return this.uint64(value);
  }

  sint64(value: bigint): this {
    return this.uint64(BigInt.asUintN(64, (value << 1n) ^ (value >> 63n)));
  }

  /** A `uint64` of a whole number, for which mostly no bigint is needed. */
  long(value: number): this {
    return value >= 0 && value <= Number.MAX_SAFE_INTEGER ? this.#varint(value) : this.uint64(BigInt(value));
  }

  #varint(value: number): this {
    this.reserve(10);
    let rest = value;
    // `&` keeps the low bits of any whole number.
    for (; rest > 0xffffffff; rest = Math.floor(rest / 0x80)) this.#buffer[this.#at++] = (rest & 0x7f) | 0x80;
    this.#at = writeVarint(this.#buffer, this.#at, rest);
    return this;
  }

  #longVarint(value: bigint): this {
    this.reserve(10);
    this.#buffer[this.#at++] = Number(value & 0x7fn) | 0x80;
    this.#buffer[this.#at++] = Number((value >> 7n) & 0x7fn) | 0x80;
    return this.#varint(Number(value >> 14n));
  }

  fixed32(value: number): this {
    this.reserve(4);
    this.#at = this.#buffer.writeInt32LE(value | 0, this.#at);
    return this;
  }

  sfixed32(value: number): this {
    return this.fixed32(value);
  }

  fixed64(value: bigint): this {
    this.reserve(8);
    this.#at = this.#buffer.writeBigUInt64LE(BigInt.asUintN(64, value), this.#at);
    return this;
  }

  sfixed64(value: bigint): this {
    return this.fixed64(value);
  }

  double(value: number): this {
    this.reserve(8);
    this.#at = this.#buffer.writeDoubleLE(value, this.#at);
    return this;
  }
}

const MOST_NESTED = 100;

export class BinaryReader {
  readonly #bytes: Buffer;
  /** Where it ends, for now. */
  len: number;
  pos = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = Buffer.isBuffer(bytes) ? bytes : Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    this.len = bytes.length;
  }

  /** Over the next bytes; returns where they begin. */
  #pass(count: number): number {
    const start = this.pos;
    if (count > this.len - start) throw new RangeError('premature EOF');
    this.pos = start + count;
    return start;
  }

  uint32(): number {
    const first = this.#bytes[this.#pass(1)]!;
    return first < 0x80 ? first : this.#varint(first) >>> 0;
  }

  /** Its low 32 bits are right, and all of them up to 2^53: what is longer, `uint64` reads again. */
  #varint(first: number): number {
    let value = first & 0x7f;
    let scale = 1;
    for (let i = 1; i < 10; i++) {
      const byte = this.#bytes[this.#pass(1)]!;
      scale *= 0x80;
      if (i < 7) value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    throw new RangeError('a varint that does not end');
  }

  int32(): number {
    return this.uint32() | 0;
  }

  /** `known`: a bit for each of its numbers. Another number counts as a field that is absent, as in Java. */
  enumeration(known: number): number | undefined {
    const value = this.uint32();
    return value < 32 && (known >>> value) & 1 ? value : undefined;
  }

  sint32(): number {
    const value = this.uint32();
    return (value >>> 1) ^ -(value & 1);
  }

  bool(): boolean {
    return this.uint64() !== 0n;
  }

  uint64(): bigint {
    const start = this.#pass(1);
    const first = this.#bytes[start]!;
    if (first < 0x80) return BigInt(first);
    const value = this.#varint(first);
    if (this.pos - start <= 7) return BigInt(value);
    let whole = BigInt(value);
    for (let at = start + 7; at < this.pos; at++) whole |= BigInt(this.#bytes[at]! & 0x7f) << BigInt(7 * (at - start));
    return BigInt.asUintN(64, whole);
  }

  int64(): bigint {
    return BigInt.asIntN(64, this.uint64());
  }

  sint64(): bigint {
    const value = this.uint64();
    return (value >> 1n) ^ -(value & 1n);
  }

  fixed32(): number {
    return this.#bytes.readUInt32LE(this.#pass(4));
  }

  sfixed32(): number {
    return this.#bytes.readInt32LE(this.#pass(4));
  }

  fixed64(): bigint {
    return this.#bytes.readBigUInt64LE(this.#pass(8));
  }

  sfixed64(): bigint {
    return this.#bytes.readBigInt64LE(this.#pass(8));
  }

  double(): number {
    return this.#bytes.readDoubleLE(this.#pass(8));
  }

  string(): string {
    const start = this.#pass(this.uint32());
    return getUtf8(this.#bytes, start, this.pos);
  }

  /** A copy. */
  bytes(): Buffer {
    const start = this.#pass(this.uint32());
    const copy = Buffer.allocUnsafe(this.pos - start);
    if (copy.length > SHORT) this.#bytes.copy(copy, 0, start, this.pos);
    else for (let i = 0; i < copy.length; i++) copy[i] = this.#bytes[start + i]!;
    return copy;
  }

  /** A field that the message does not know. */
  skip(wireType: number, depth = 0): void {
    if (wireType === 0) this.uint64();
    else if (wireType === 1) this.#pass(8);
    else if (wireType === 2) this.#pass(this.uint32());
    else if (wireType === 5) this.#pass(4);
    else if (wireType !== 3 || depth === MOST_NESTED) throw new RangeError(`no field of type ${wireType} can be here`);
    else for (let tag = this.uint32(); (tag & 7) !== 4; tag = this.uint32()) this.skip(tag & 7, depth + 1);
  }
}
