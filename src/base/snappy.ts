/**
 * Snappy: blocks, and what they stand for. The format is described in google/snappy, format_description.txt. What is
 * around blocks (lengths, a magic) is the reader's business.
 */
import { LabError } from './errors.js';

/** Copies reach back 16 bits at most. */
const MAX_BLOCK_BYTES = 1 << 16;
const MAX_COPY_BYTES = 64;
const HASH_BITS = 13;
/** Up to here a loop is faster than Buffer's own copying. */
const FEW_BYTES = 40;

/** Where four bytes were last seen. What an earlier block left there is looked at again, so it need not be cleared. */
const seen = new Uint16Array(1 << HASH_BITS);

export function snap(block: Buffer): Buffer {
  if (block.length > MAX_BLOCK_BYTES) throw new RangeError(`a block of ${block.length} bytes`);
  const out = Buffer.allocUnsafe(32 + block.length + Math.floor(block.length / 6));
  let to = 0;
  for (let rest = block.length; ; rest >>>= 7) {
    out[to++] = rest > 0x7f ? (rest & 0x7f) | 0x80 : rest;
    if (rest <= 0x7f) break;
  }
  const literal = (from: number, end: number): void => {
    const less = end - from - 1;
    if (less < 0) return;
    if (less < 60) out[to++] = less << 2;
    else {
      out[to++] = 61 << 2;
      to = out.writeUInt16LE(less, to);
    }
    to = copy(block, from, end, out, to);
  };
  let copied = 0;
  for (let at = 0; at + 4 <= block.length;) {
    const word = wordAt(block, at);
    const hash = Math.imul(word, 0x1e35a7bd) >>> (32 - HASH_BITS);
    const before = seen[hash]!;
    seen[hash] = at;
    if (before >= at || wordAt(block, before) !== word) {
      // The longer nothing is found, the fewer places are tried.
      at += 1 + ((at - copied) >> 5);
      continue;
    }
    literal(copied, at);
    let end = at + 4;
    while (end < block.length && block[end] === block[end - at + before]) end += 1;
    for (let left = end - at; left > 0;) {
      const length = Math.min(left, MAX_COPY_BYTES);
      out[to++] = ((length - 1) << 2) | 2;
      out[to++] = (at - before) & 0xff;
      out[to++] = (at - before) >>> 8;
      left -= length;
    }
    at = end;
    copied = end;
  }
  literal(copied, block.length);
  return out.subarray(0, to);
}

function wordAt(bytes: Buffer, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
}

/** Byte for byte, so that it may read what it has written. Returns where it ended. */
function copy(from: Buffer, start: number, end: number, out: Buffer, to: number): number {
  if (end - start > FEW_BYTES && from !== out) return to + from.copy(out, to, start, end);
  for (let at = start; at < end; at++) out[to++] = from[at]!;
  return to;
}

/** Three bytes stand for 64 at most. A block that claims more is none, and nothing is set aside for it. */
const MOST_PER_BYTE = 22;

/** Throws LabError MALFORMED. */
export function unsnap(block: Buffer): Buffer {
  let at = 0;
  const number = (bytes: number): number => {
    if (at + bytes > block.length) throw malformed();
    at += bytes;
    return block.readUIntLE(at - bytes, bytes);
  };
  let size = 0;
  for (let scale = 1, more = true; more; scale *= 128) {
    const byte = number(1);
    size += (byte & 0x7f) * scale;
    more = byte >= 0x80;
  }
  if (size > MOST_PER_BYTE * block.length) throw malformed();
  const out = Buffer.alloc(size);
  let end = 0;
  while (at < block.length) {
    const tag = number(1);
    const kind = tag & 3;
    if (kind === 0) {
      const short = tag >> 2;
      const length = 1 + (short < 60 ? short : number(short - 59));
      if (at + length > block.length || end + length > size) throw malformed();
      end = copy(block, at, at + length, out, end);
      at += length;
      continue;
    }
    const length = kind === 1 ? 4 + ((tag >> 2) & 7) : 1 + (tag >> 2);
    const back = kind === 1 ? ((tag >> 5) << 8) + number(1) : number(kind === 2 ? 2 : 4);
    if (back === 0 || back > end || end + length > size) throw malformed();
    end = copy(out, end - back, end - back + length, out, end);
  }
  if (end !== size) throw malformed();
  return out;
}

function malformed(): LabError {
  return new LabError('MALFORMED', 'the data is not Snappy-compressed');
}
