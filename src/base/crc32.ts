/**
 * CRC-32 of a few bytes amid others. node:zlib has it, too, and is the faster for long stretches; but for short ones a
 * view and a call into native code cost several times what the sum does.
 */
import { crc32 as native } from 'node:zlib';
import { crcTables } from './crc-tables.js';

const LONG_BYTES = 1024;

type Table = Int32Array;
type Tables = [Table, Table, Table, Table, Table, Table, Table, Table];
const [T0, T1, T2, T3, T4, T5, T6, T7] = crcTables(0xedb88320, 8) as Tables;

/** The checksum of `bytes` from `start` to `end`, as an unsigned number; `before`: that of what stands before them. */
export function crc32(bytes: Uint8Array, start: number, end: number, before = 0): number {
  if (end - start > LONG_BYTES) return native(bytes.subarray(start, end), before);
  let crc = ~before;
  let i = start;
  for (const last = end - 7; i < last; i += 8) {
    crc =
      T0[bytes[i + 7]!]! ^
      T1[bytes[i + 6]!]! ^
      T2[bytes[i + 5]!]! ^
      T3[bytes[i + 4]!]! ^
      T4[(crc >>> 24) ^ bytes[i + 3]!]! ^
      T5[((crc >>> 16) ^ bytes[i + 2]!) & 0xff]! ^
      T6[((crc >>> 8) ^ bytes[i + 1]!) & 0xff]! ^
      T7[(crc ^ bytes[i]!) & 0xff]!;
  }
  for (; i < end; i++) crc = T0[(crc ^ bytes[i]!) & 0xff]! ^ (crc >>> 8);
  return ~crc >>> 0;
}

/** Of a text in UTF-8. */
export function crc32OfText(text: string): number {
  let crc = -1;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return native(text);
    crc = T0[(crc ^ code) & 0xff]! ^ (crc >>> 8);
  }
  return ~crc >>> 0;
}
