/**
 * The two files of a block while bytes are added to it. Data goes to the system before the checksum that replaces that
 * of a chunk which was not full: a process that dies in between leaves what `load.ts` can tell apart. Mirrors the disk
 * half of BlockReceiver.receivePacket.
 */
import { LabError } from '../../base/errors.js';
import type { AppendFile, Host, ReadFile } from '../../host/host.js';
import type { ChunkChecksum } from '../../wire/data-transfer/checksum.js';
import { ioException } from '../refusal.js';
import { META_HEADER_BYTES, metaHeader, metaLength, parseMetaHeader, sumPosition } from './meta-file.js';
import { ReplicaState, type Replica } from './replica.js';

export class BlockWriter {
  readonly checksum: ChunkChecksum;
  readonly #host: Host;
  readonly #replica: Replica;
  readonly #data: AppendFile;
  readonly #meta: AppendFile;
  /** Handed to the files, though the system may not have all of it yet. */
  #length: number;
  /** Of the chunk that is not full. */
  #lastSum = 0;
  #namesSynced = false;
  readonly #syncs = new Set<Promise<void>>();

  private constructor(host: Host, replica: Replica, files: readonly [AppendFile, AppendFile], checksum: ChunkChecksum) {
    this.#host = host;
    this.#replica = replica;
    [this.#data, this.#meta] = files;
    this.checksum = checksum;
    this.#length = replica.onDisk;
  }

  /** For a replica whose files are not there yet. */
  static async create(host: Host, replica: Replica, checksum: ChunkChecksum): Promise<BlockWriter> {
    const files = await openFiles(host, replica);
    files[1].append(metaHeader(checksum));
    return new BlockWriter(host, replica, files, checksum);
  }

  /** Behind what is there. Rejects LabError CORRUPT if a file has another length, or the last checksum is wrong. */
  static async reopen(host: Host, replica: Replica): Promise<BlockWriter> {
    const header = await host.disk.readRange(replica.metaPath, 0, META_HEADER_BYTES);
    const checksum = parseMetaHeader(header, replica.metaPath);
    const files = await openFiles(host, replica);
    const writer = new BlockWriter(host, replica, files, checksum);
    try {
      writer.#checkLengths();
      await writer.#checkLastChunk();
    } catch (error) {
      await writer.close();
      throw error;
    }
    return writer;
  }

  /** Bytes are added at the ends of the files: if those are elsewhere, all that follows is acknowledged and wrong. */
  #checkLengths(): void {
    const metaBytes = metaLength(this.checksum, this.#length);
    if (this.#data.size !== this.#length || this.#meta.size !== metaBytes)
      throw new LabError(
        'CORRUPT',
        `${this.#replica.dataPath} and its meta file have ${this.#data.size} and ${this.#meta.size} bytes, and ` +
          `should have ${this.#length} and ${metaBytes}`,
      );
  }

  async #checkLastChunk(): Promise<void> {
    const inLast = this.#length % this.checksum.bytesPerChecksum;
    if (inLast === 0 || this.checksum.size === 0) return;
    const start = this.#length - inLast;
    const data = await this.#data.read(start, inLast);
    const stored = await this.#meta.read(sumPosition(this.checksum, start), this.checksum.size);
    this.#lastSum = this.checksum.of(data, 0, data.length);
    if (stored.length < 4 || stored.readUInt32BE(0) !== this.#lastSum)
      throw new LabError(
        'CORRUPT',
        `Partial CRC ${this.#lastSum} does not match value computed the last time file was closed`,
      );
    this.#replica.lastChecksum = stored;
  }

  /**
   * `sums`: the checksums of the packet by this writer's own kind, or undefined to have them computed. Bytes that are
   * there already are passed over: a writer repeats some after a failure.
   */
  async write(offset: number, data: Buffer, sums: Buffer | undefined): Promise<void> {
    const { checksum } = this;
    const chunk = checksum.bytesPerChecksum;
    const before = this.#length;
    const end = offset + data.length;
    if (end <= before) return;
    const isAligned = offset % chunk === 0;
    if (!isAligned && data.length > chunk)
      throw ioException(
        `Unexpected packet data length for ${this.#replica.name}: a partial chunk must be  sent in an individual ` +
          `packet (data length = ${data.length} > bytesPerChecksum = ${chunk})`,
      );
    const fresh = before === offset ? data : data.subarray(before - offset);
    const inLast = before % chunk;
    const chunkStart = before - inLast;
    this.#data.append(fresh);
    this.#length = end;
    if (checksum.size === 0) return;
    const added =
      sums !== undefined && isAligned && offset <= chunkStart
        ? sums.subarray(((chunkStart - offset) / chunk) * checksum.size)
        : this.#continued(fresh, inLast);
    if (inLast === 0) this.#meta.append(added);
    else {
      await this.#data.settle();
      this.#meta.replaceEnd(sumPosition(checksum, chunkStart), added);
    }
    this.#lastSum = added.readUInt32BE(added.length - 4);
  }

  /** The checksums from the chunk on that has `inLast` bytes already. */
  #continued(fresh: Buffer, inLast: number): Buffer {
    if (inLast === 0) return this.checksum.compute(fresh);
    const rest = Math.min(this.checksum.bytesPerChecksum - inLast, fresh.length);
    const first = Buffer.allocUnsafe(4);
    first.writeUInt32BE(this.checksum.of(fresh, 0, rest, this.#lastSum), 0);
    return Buffer.concat([first, this.checksum.compute(fresh.subarray(rest))]);
  }

  /** Resolves when the system has what was written before the call, and readers may have it. */
  async settle(): Promise<void> {
    const length = this.#length;
    const sum = this.#lastSum;
    await Promise.all([this.#data.settle(), this.#meta.settle()]);
    this.#reached(length, sum);
  }

  /** As settle, and a loss of power does not take it back. */
  sync(): Promise<void> {
    const sync = this.#sync().finally(() => this.#syncs.delete(sync));
    this.#syncs.add(sync);
    return sync;
  }

  async #sync(): Promise<void> {
    const length = this.#length;
    const sum = this.#lastSum;
    await Promise.all([this.#data.sync(), this.#meta.sync()]);
    if (!this.#namesSynced) {
      this.#namesSynced = true;
      // A rename to its own name: what it does is to sync the directory.
      await this.#host.disk.rename(this.#replica.metaPath, this.#replica.metaPath);
    }
    this.#reached(length, sum);
  }

  #reached(length: number, sum: number): void {
    const replica = this.#replica;
    if (length < replica.onDisk) return;
    replica.onDisk = length;
    if (length % this.checksum.bytesPerChecksum === 0 || this.checksum.size === 0) replica.lastChecksum = undefined;
    else {
      replica.lastChecksum = Buffer.allocUnsafe(4);
      replica.lastChecksum.writeUInt32BE(sum, 0);
    }
  }

  /** Nothing of this writer touches the replica afterwards: a sync that ended later would undo the next one's cut. */
  async close(): Promise<void> {
    if (this.#syncs.size > 0) await Promise.allSettled(this.#syncs);
    await Promise.all([this.#data.close(), this.#meta.close()]);
  }
}

async function openFiles(host: Host, { dataPath, metaPath }: Replica): Promise<[AppendFile, AppendFile]> {
  const data = await host.disk.openAppend(dataPath, { lazy: true });
  try {
    return [data, await host.disk.openAppend(metaPath, { lazy: true })];
  } catch (error) {
    await data.close();
    throw error;
  }
}

/**
 * Cuts a replica that nobody writes to; its last checksum then fits what is left. The bytes go last: wherever a full
 * disk or a loss of power ends this, the last checksum fits the whole chunk or its rest, and it can be done again.
 */
export async function truncateReplica(host: Host, replica: Replica, length: number): Promise<void> {
  const { dataPath, metaPath } = replica;
  const meta = (await host.disk.readFile(metaPath)) ?? Buffer.alloc(0);
  const checksum = parseMetaHeader(meta, metaPath);
  const inLast = length % checksum.bytesPerChecksum;
  const from = length - inLast;
  const sumAt = sumPosition(checksum, from);
  const data = await host.disk.openAppend(dataPath, { lazy: true });
  try {
    const chunk = await data.read(from, checksum.bytesPerChecksum);
    const sum = checksum.compute(chunk.subarray(0, inLast));
    const old = meta.subarray(sumAt, sumAt + sum.length);
    if (meta.length < sumAt + sum.length) throw ioException(`No checksums for ${length} bytes of replica: ${replica}`);
    // Hadoop does not look, and bytes that have rotted pass for good afterwards.
    if (replica.kind === ReplicaState.FINALIZED && !old.equals(sum) && checksum.firstBad(chunk, old) >= 0)
      throw ioException(`Checksum failed at ${from} for replica: ${replica}`);
    await host.disk.writeFile(metaPath, Buffer.concat([meta.subarray(0, sumAt), sum]));
    await data.truncate(length);
  } finally {
    await data.close();
  }
  replica.received = replica.onDisk = length;
  replica.acknowledged = Math.min(replica.acknowledged, length);
  replica.lastChecksum = undefined;
}

const COPY_BYTES = 1024 * 1024;

/** Fills a replica that has no files yet with the beginning of a finished one, as far as that has not rotted. */
export async function copyBytes(host: Host, from: Replica, to: Replica, length: number): Promise<void> {
  const meta = await host.disk.openRead(from.metaPath);
  let data: ReadFile | undefined;
  let writer: BlockWriter | undefined;
  try {
    const checksum = parseMetaHeader(await meta.read(0, META_HEADER_BYTES), from.metaPath);
    writer = await BlockWriter.create(host, to, checksum);
    data = await host.disk.openRead(from.dataPath);
    // A read ends where a chunk does.
    const step = Math.max(1, Math.floor(COPY_BYTES / checksum.bytesPerChecksum)) * checksum.bytesPerChecksum;
    const end = Math.min(from.onDisk, Math.ceil(length / checksum.bytesPerChecksum) * checksum.bytesPerChecksum);
    for (let at = 0; at < length; at += step) {
      const count = Math.min(step, end - at);
      const bytes = await data.read(at, count);
      const sums = await meta.read(sumPosition(checksum, at), checksum.bytesFor(count));
      const bad = bytes.length < count ? bytes.length : checksum.firstBad(bytes, sums);
      if (bad >= 0) throw ioException(`Checksum failed at ${at + bad} for replica: ${from}`);
      await writer.write(at, bytes.subarray(0, length - at), undefined);
      await writer.settle();
    }
    await writer.sync();
  } finally {
    await Promise.all([meta.close(), data?.close(), writer?.close()]);
  }
}
