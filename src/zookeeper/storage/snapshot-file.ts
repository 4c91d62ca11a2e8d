/**
 * A snapshot file, byte for byte as Apache's servers and tools have it: a header, the serialized sessions and tree, and
 * a seal with a checksum; then the digest of the tree, and another seal. Written and read piece by piece. Mirrors
 * org.apache.zookeeper.server.persistence.FileSnap and SnapStream.
 *
 * File   := "ZKSN", version int (2), dbid long (-1), Snapshot, Seal, (Digest, Seal)?
 * Digest := zxid long, version of the digest int, digest long
 * Seal   := adler32 of all bytes before it, long; "/" ustring
 */
import { adler32 } from '../../base/adler32.js';
import { ByteWriter } from '../../base/bytes.js';
import { LabError } from '../../base/errors.js';
import type { Clock, Disk } from '../../host/host.js';
import { SnapshotCutter } from '../../wire/zookeeper/snapshot-cutter.js';
import type { Snapshot, SnapshotSink } from '../contract.js';
import { DIGEST_VERSION } from '../tree/digest.js';
import { compressorFor, contentOf, magicOf } from './compressed.js';

const MAGIC = 0x5a4b534e;
const VERSION = 2;
const HEADER_BYTES = 16;
const SEAL_BYTES = 13;

/** The bytes serialized in one turn. They stay in the CPU's cache while they are copied, summed and written. */
const PIECE_BYTES = { plain: 1 << 17, compressed: 1 << 16 };
/** So often it is synced: a long sync at the end would hold up the log's. */
const SYNC_EVERY_BYTES = 1 << 23;

const NOTHING = Buffer.alloc(0);

/**
 * Durable under its name when it resolves with its size. Undefined: the server has dropped that state meanwhile, and
 * nothing is left of the file.
 */
export async function writeSnapshotFile(
  { clock, disk }: { readonly clock: Clock; readonly disk: Disk },
  path: string,
  snapshot: Snapshot,
): Promise<number | undefined> {
  const temporary = `${path}.tmp`;
  const file = await disk.openAppend(temporary, { lazy: true });
  const compressor = compressorFor(path);
  let sum = 1;
  const append = (bytes: Buffer): void => {
    sum = adler32(bytes, sum);
    file.append(compressor.add(bytes));
  };
  const seal = (): void => append(new ByteWriter(SEAL_BYTES).i64(BigInt(sum)).i32(1).utf8('/').take());
  try {
    append(new ByteWriter(HEADER_BYTES).i32(MAGIC).i32(VERSION).i64(-1n).take());
    let unsynced = 0;
    const pieceBytes = magicOf(path) === undefined ? PIECE_BYTES.plain : PIECE_BYTES.compressed;
    // One for all pieces of a large tree: the collector goes through the whole heap for each 64 MB of new ones.
    let room: Buffer | undefined;
    for (let piece = snapshot.take(pieceBytes); piece !== undefined; piece = snapshot.take(pieceBytes, room)) {
      append(piece);
      if (piece.length >= pieceBytes) room ??= Buffer.allocUnsafeSlow(2 * pieceBytes);
      if (room !== undefined) await file.settle();
      unsynced += piece.length;
      if (unsynced < SYNC_EVERY_BYTES) await new Promise<void>((resolve) => clock.soon(resolve));
      else {
        await file.sync();
        unsynced = 0;
      }
    }
    seal();
    if (snapshot.digest !== undefined) {
      append(new ByteWriter(20).i64(snapshot.zxid).i32(DIGEST_VERSION).i64(snapshot.digest).take());
      seal();
    }
    file.append(compressor.end());
    await file.sync();
  } finally {
    snapshot.close();
    await file.close().catch(() => undefined);
  }
  if (snapshot.isLost) {
    await disk.remove(temporary);
    return undefined;
  }
  await disk.rename(temporary, path);
  return file.size;
}

/** Rejects LabError MALFORMED when the file is none, is cut short or a seal does not fit: what the sink has is void. */
export async function readSnapshotFile(disk: Disk, path: string, begin: () => SnapshotSink): Promise<void> {
  const cutter = new SnapshotCutter(0x7fffffff);
  let sink: SnapshotSink | undefined;
  let rest: Buffer = NOTHING;
  let sum = 1;
  const take = (count: number): Buffer => {
    const taken = rest.subarray(0, count);
    sum = adler32(taken, sum);
    rest = rest.subarray(count);
    return taken;
  };
  for await (const piece of contentOf(disk, path)) {
    rest = rest.length === 0 ? piece : Buffer.concat([rest, piece]);
    if (sink === undefined) {
      if (rest.length < HEADER_BYTES) continue;
      if (take(HEADER_BYTES).readInt32BE(0) !== MAGIC) throw malformed('it is not a snapshot');
      sink = begin();
    }
    if (cutter.done) continue;
    const records = take(cutter.cut(rest, 0, rest.length));
    if (records.length > 0) sink.push(records);
  }
  if (sink === undefined || !cutter.done) throw malformed('it is truncated');
  const checkSeal = (): void => {
    const expected = sum;
    if (rest.length < SEAL_BYTES || take(SEAL_BYTES).readBigInt64BE(0) !== BigInt(expected))
      throw malformed('its checksum does not match');
  };
  checkSeal();
  // The digest, which differs from release to release, and its seal.
  if (rest.length > 0) {
    take(Math.max(0, rest.length - SEAL_BYTES));
    checkSeal();
  }
  sink.end();
}

function malformed(what: string): LabError {
  return new LabError('MALFORMED', what);
}
