/**
 * A file's checksum: MD5 over the MD5s that DataNodes make of each block's checksums, which only files with equally
 * long blocks have alike; or, composite, that of all its bytes. Mirrors FileChecksumHelper, MD5MD5CRC32FileChecksum and
 * CompositeCrcFileChecksum.
 */
import { createHash } from 'node:crypto';
import { combineCrc, CRC32_POLYNOMIAL, CRC32C_POLYNOMIAL, shiftOf } from '../base/crc-combine.js';
import { LabError } from '../base/errors.js';
import { exchange } from './blocks/exchange.js';
import { blockText, dataEndpoint, type DataClientOptions } from './blocks/options.js';
import type { Host } from '../host/host.js';
import { encodeOp } from '../wire/data-transfer/op.js';
import type { OpBlockChecksumResponseProto } from '../wire/hadoop/gen/data-transfer.js';
import { BlockChecksumTypeProto, ChecksumTypeProto, type LocatedBlockProto } from '../wire/hadoop/gen/hdfs.js';
import { JavaException, remoteException } from '../wire/hadoop/rpc/exceptions.js';
import type { NameNodeCall } from './call.js';
import type { FileChecksum } from './file-data.js';

const ALL = 2n ** 63n - 1n;
/** Hadoop digests the whole buffer that it has gathered them in, which begins with this size and doubles. */
const BUFFER_BYTES = 32;

export async function fileChecksum(
  host: Host,
  call: NameNodeCall,
  src: string,
  options: DataClientOptions,
  isComposite: boolean,
): Promise<FileChecksum> {
  const { locations } = await call('getBlockLocations', { src, offset: 0n, length: ALL });
  if (locations === undefined) throw remoteException(JavaException.FILE_NOT_FOUND, `File does not exist: ${src}`);
  if (locations.underConstruction)
    throw remoteException(JavaException.IO, `Fail to get checksum, since file ${src} is under construction.`);
  const { blocks } = locations;
  const found: OpBlockChecksumResponseProto[] = [];
  const kind = isComposite ? BlockChecksumTypeProto.COMPOSITE_CRC : BlockChecksumTypeProto.MD5CRC;
  for (const block of blocks) found.push(await blockChecksum(host, src, block, options, kind));
  const first = found[0];
  const bytesPerCrc = first?.bytesPerCrc ?? 0;
  const crcPerBlock = found.length > 1 ? first!.crcPerBlock : 0n;
  const type = first?.crcType === ChecksumTypeProto.CHECKSUM_CRC32C ? 'CRC32C' : 'CRC32';
  if (isComposite && first !== undefined) {
    const polynomial = type === 'CRC32C' ? CRC32C_POLYNOMIAL : CRC32_POLYNOMIAL;
    let whole = 0;
    for (const [index, { blockChecksum: sum }] of found.entries()) {
      const shift = shiftOf(Number(blocks[index]!.b.numBytes), polynomial);
      whole = combineCrc(whole, sum.readUInt32BE(0), shift, polynomial);
    }
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32BE(whole);
    return { algorithm: `COMPOSITE-${type}`, bytes };
  }
  const sums = Buffer.concat(found.map(({ blockChecksum: md5 }) => md5));
  let size = BUFFER_BYTES;
  while (size < sums.length) size *= 2;
  const digest = createHash('md5')
    .update(sums)
    .update(Buffer.alloc(size - sums.length));
  const bytes = Buffer.alloc(28);
  bytes.writeInt32BE(bytesPerCrc, 0);
  bytes.writeBigInt64BE(crcPerBlock, 4);
  digest.digest().copy(bytes, 12);
  return { algorithm: `MD5-of-${crcPerBlock}MD5-of-${bytesPerCrc}${type}`, bytes };
}

async function blockChecksum(
  host: Host,
  src: string,
  { b: block, blockToken: token, locs }: LocatedBlockProto,
  options: DataClientOptions,
  blockChecksumType: BlockChecksumTypeProto,
): Promise<OpBlockChecksumResponseProto> {
  const request = encodeOp('blockChecksum', {
    header: { block, token },
    blockChecksumOptions: { blockChecksumType, stripeLength: 0n },
  });
  for (const node of locs) {
    try {
      const answer = await exchange(
        host,
        { endpoint: dataEndpoint(node, options), token },
        request,
        options.socketTimeoutMs,
      );
      if (answer.checksumResponse !== undefined) return answer.checksumResponse;
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      host.log.warn(`hdfs.FileChecksumHelper: src=${src}: ${error.message}`);
    }
  }
  throw remoteException(JavaException.IO, `Fail to get block MD5 for ${blockText(block)}`);
}
