/**
 * A file of the transaction log, byte for byte as org.apache.zookeeper.server.persistence.FileTxnLog has it. Its name
 * is `log.` and the zxid of its first transaction; behind the last one there may be zeros, since Apache's servers make
 * a file longer before they need it.
 *
 * File   := "ZKLG", version int (2), dbid long (0), Record*, zeros
 * Record := adler32 of the transaction, long; length int, transaction; "B"
 */
import { adler32 } from '../../base/adler32.js';
import { putI32 } from '../../base/bytes.js';
import { LabError } from '../../base/errors.js';
import { zxidText } from '../../base/zxid.js';
import { piecesOf } from '../../host/files.js';
import type { Disk } from '../../host/host.js';
import type { Txn } from '../contract.js';
import { COPY_FROM_LEADER } from './remedy.js';
import { txnFromBytes } from './txn.js';

const MAGIC = 0x5a4b4c47;
const VERSION = 2;
export const FILE_HEADER_BYTES = 16;
const RECORD_HEADER_BYTES = 12;
const RECORD_END = 0x42;
/** A transaction is at least its header. */
const LEAST_TXN_BYTES = 32;

const NOTHING = Buffer.alloc(0);

/** What a transaction takes in the file. */
export function recordBytes(txn: Txn): number {
  return RECORD_HEADER_BYTES + txn.bytes.length + 1;
}

/** These transactions as records; `first`: behind the header of a new file. */
export function encodeTxns(txns: readonly Txn[], { first }: { readonly first: boolean }): Buffer {
  let size = first ? FILE_HEADER_BYTES : 0;
  for (const txn of txns) size += recordBytes(txn);
  const file = Buffer.allocUnsafe(size);
  let at = 0;
  if (first) {
    file.writeInt32BE(MAGIC, 0);
    file.writeInt32BE(VERSION, 4);
    file.fill(0, 8, FILE_HEADER_BYTES);
    at = FILE_HEADER_BYTES;
  }
  for (const { bytes } of txns) {
    putI32(file, 0, at);
    putI32(file, adler32(bytes), at + 4);
    putI32(file, bytes.length, at + 8);
    file.set(bytes, at + RECORD_HEADER_BYTES);
    at += RECORD_HEADER_BYTES + bytes.length;
    file[at++] = RECORD_END;
  }
  return file;
}

/** Where the transactions of a file end. */
export interface TxnFileEnd {
  readonly path: string;
  readonly offset: number;
  /** Behind them is part of a record: what a crash leaves of a write. */
  readonly torn: boolean;
}

type Found = { readonly txn: Txn; readonly end: number } | 'end' | 'short' | 'broken';

/** What stands at `at`; `short`: the bytes end before it does. */
function recordAt(bytes: Buffer, at: number): Found {
  const body = at + RECORD_HEADER_BYTES;
  if (body > bytes.length) return 'short';
  const length = bytes.readInt32BE(at + 8);
  if (length === 0) return 'end';
  if (length < LEAST_TXN_BYTES) return 'broken';
  const end = body + length;
  if (end >= bytes.length) return 'short';
  const txn = bytes.subarray(body, end);
  if (bytes[end] !== RECORD_END || bytes.readInt32BE(at) !== 0 || bytes.readUInt32BE(at + 4) !== adler32(txn))
    return 'broken';
  return { txn: txnFromBytes(txn), end: end + 1 };
}

/**
 * The transactions of a file, piece by piece. Where a record is not whole, the file ends: so a crash leaves it. If
 * whole ones follow, it was no crash. Rejects LabError CORRUPT then, and where the file is none of this kind.
 */
export async function* readTxnFile(disk: Disk, path: string): AsyncGenerator<readonly Txn[], TxnFileEnd, void> {
  let rest: Buffer = NOTHING;
  /** Of `rest` in the file. */
  let offset = 0;
  let found: Found = 'short';
  for await (const piece of piecesOf(disk, path)) {
    rest = rest.length === 0 ? piece : Buffer.concat([rest, piece]);
    let at = 0;
    if (offset === 0) {
      if (rest.length < FILE_HEADER_BYTES) continue;
      // It was made longer, and before anything was written the process was gone, or the power.
      if (!rest.some((byte) => byte !== 0)) break;
      if (rest.readInt32BE(0) !== MAGIC)
        throw new LabError('CORRUPT', `${path} is not a transaction log: it does not begin with ZKLG`, {
          remedy: 'Restore the original file, or move this one away.',
        });
      at = FILE_HEADER_BYTES;
    }
    const txns: Txn[] = [];
    for (found = recordAt(rest, at); typeof found === 'object'; found = recordAt(rest, at)) {
      txns.push(found.txn);
      at = found.end;
    }
    offset += at;
    rest = rest.subarray(at);
    if (txns.length > 0) yield txns;
    if (found !== 'short') break;
  }
  const torn = rest.some((byte) => byte !== 0);
  if (torn) refuseHole(path, offset, rest);
  return { path, offset, torn };
}

/** Throws LabError CORRUPT if there is a whole record somewhere behind the broken one with which `rest` begins. */
function refuseHole(path: string, offset: number, rest: Buffer): void {
  for (let at = 1; at + RECORD_HEADER_BYTES < rest.length; at++) {
    // Most places are ruled out by this alone.
    if (rest.readInt32BE(at) !== 0) continue;
    const found = recordAt(rest, at);
    if (typeof found === 'string') continue;
    throw new LabError(
      'CORRUPT',
      `${path} is damaged at byte ${offset}: complete transactions follow, starting with ` +
        `${zxidText(found.txn.zxid)}`,
      {
        remedy:
          `${COPY_FROM_LEADER} A standalone server can start without those transactions if you truncate the ` +
          `file to ${offset} bytes`,
      },
    );
  }
}
