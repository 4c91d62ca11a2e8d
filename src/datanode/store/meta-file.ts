/**
 * A block's `.meta` file: a version, the kind of checksum, and the checksums of its chunks. Mirrors
 * BlockMetadataHeader.
 */
import { LabError } from '../../base/errors.js';
import { CHECKSUM_HEADER_BYTES, ChunkChecksum } from '../../wire/data-transfer/checksum.js';

const VERSION = 1;
export const META_HEADER_BYTES = 2 + CHECKSUM_HEADER_BYTES;

export function metaHeader(checksum: ChunkChecksum): Buffer {
  return Buffer.concat([Uint8Array.of(0, VERSION), checksum.header()]);
}

/** Throws LabError CORRUPT. */
export function parseMetaHeader(bytes: Buffer, path: string): ChunkChecksum {
  if (bytes.length < META_HEADER_BYTES || bytes.readInt16BE(0) !== VERSION)
    throw new LabError('CORRUPT', `${path}: The meta file length ${bytes.length} is less than the expected length`);
  try {
    return ChunkChecksum.fromHeader(bytes, 2);
  } catch (error) {
    throw new LabError('CORRUPT', `${path}: ${(error as Error).message}`);
  }
}

/** How long the meta file of a block of so many bytes is. */
export function metaLength(checksum: ChunkChecksum, dataBytes: number): number {
  return META_HEADER_BYTES + checksum.bytesFor(dataBytes);
}

/** Where the checksum of the chunk stands that holds this byte of the block. */
export function sumPosition(checksum: ChunkChecksum, offset: number): number {
  return META_HEADER_BYTES + Math.floor(offset / checksum.bytesPerChecksum) * checksum.size;
}
