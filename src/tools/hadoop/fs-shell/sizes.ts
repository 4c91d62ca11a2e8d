/** Sizes as the file system shell prints them. */
import { byteText } from '../../../base/byte-text.js';

/** `1.5 K` for people. */
export function sizeText(bytes: bigint, human: boolean): string {
  return human ? byteText(bytes, '', 1) : String(bytes);
}

/** -1 comes as the largest of the unsigned numbers. */
export function signed(value: bigint): bigint {
  return BigInt.asIntN(64, value);
}
