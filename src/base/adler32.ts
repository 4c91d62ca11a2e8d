/** Adler-32 (RFC 1950), the checksum of ZooKeeper's files: java.util.zip.Adler32. Node has only CRC-32. */

/** So many steps fit into the integers of a fast loop before the sums need their modulus. */
const STRETCH = 3800;
const MODULUS = 65521;

/** From here on a view is worth its making. */
const LONG_BYTES = 512;

/** Of `bytes`, behind bytes whose checksum is `before`. */
export function adler32(bytes: Uint8Array, before = 1): number {
  const end = bytes.length;
  const words = end < LONG_BYTES ? undefined : new DataView(bytes.buffer, bytes.byteOffset, end);
  let a = before & 0xffff;
  let b = before >>> 16;
  for (let at = 0; at < end;) {
    const stop = Math.min(at + STRETCH, end);
    // Eight at a time, in pairs: one multiplication weighs both halves of a word, and sums them up in its upper half.
    for (const last = stop - 7; words !== undefined && at < last; at += 8) {
      const first = words.getInt32(at, true);
      const second = words.getInt32(at + 4, true);
      const at02 = first & 0xff00ff;
      const at13 = (first >> 8) & 0xff00ff;
      const at46 = second & 0xff00ff;
      const at57 = (second >> 8) & 0xff00ff;
      const weighed =
        Math.imul(at02, 0x80006) + Math.imul(at13, 0x70005) + Math.imul(at46, 0x40002) + Math.imul(at57, 0x30001);
      b = (b + 8 * a + (weighed >>> 16)) | 0;
      a = (a + (Math.imul(at02 + at13 + at46 + at57, 0x10001) >>> 16)) | 0;
    }
    for (; at < stop; at++) {
      a += bytes[at]!;
      b += a;
    }
    a %= MODULUS;
    b %= MODULUS;
  }
  return ((b << 16) | a) >>> 0;
}
