/**
 * A short name for a transaction's bytes, by which the simulator's checks compare what servers logged and committed.
 */
import { crc32 } from '../../../base/crc32.js';

/** Hexadecimal, without leading zeros. */
export function shortDigest(bytes: Uint8Array): string {
  const sum = crc32(bytes, 0, bytes.length);
  // V8 formats a number above 2^31 as a float, which takes longer than the checksum.
  return sum < 16 ? sum.toString(16) : (sum >>> 4).toString(16) + (sum & 15).toString(16);
}
