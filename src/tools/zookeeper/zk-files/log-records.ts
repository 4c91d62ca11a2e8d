/**
 * The records of a transaction log as they stand in the file, also those whose checksum does not fit; the file's form
 * is told in zookeeper/storage/txn-file.ts, which is stricter.
 */
import { adler32 } from '../../../base/adler32.js';

const HEADER_BYTES = 16;
const RECORD_HEADER_BYTES = 12;
const END = 0x42;

export interface LogRecord {
  /** With checksum, length and end. */
  readonly whole: Buffer;
  readonly txn: Buffer;
  readonly fits: boolean;
  /** The byte behind it is not there, or another. */
  readonly partial: boolean;
}

/** The header; undefined: it is no transaction log. */
export function headerOf(file: Buffer): Buffer | undefined {
  return file.length >= HEADER_BYTES && file.toString('latin1', 0, 4) === 'ZKLG'
    ? file.subarray(0, HEADER_BYTES)
    : undefined;
}

/** Up to the zeros behind the last one, or where the file ends within one. */
export function* recordsOf(file: Buffer): Generator<LogRecord> {
  for (let at = HEADER_BYTES; at + RECORD_HEADER_BYTES <= file.length;) {
    const begin = at + RECORD_HEADER_BYTES;
    const length = file.readInt32BE(at + 8);
    const end = begin + length;
    if (length <= 0 || end > file.length) return;
    const txn = file.subarray(begin, end);
    const fits = file.readBigInt64BE(at) === BigInt(adler32(txn));
    yield { whole: file.subarray(at, end + 1), txn, fits, partial: file[end] !== END };
    at = end + 1;
  }
}

/** The record with the checksum that it should have. */
export function mended({ whole, txn }: LogRecord): Buffer {
  const record = Buffer.from(whole);
  record.writeBigInt64BE(BigInt(adler32(txn)), 0);
  return record;
}
