/**
 * Reads a part of a block from one DataNode, checksums compared. What comes in is held until it is taken, and the
 * DataNode is held back meanwhile. Mirrors BlockReaderRemote.
 */
import { LabError, messageOf } from '../../base/errors.js';
import type { Host, Stream } from '../../host/host.js';
import { ByteQueue } from '../../wire/byte-queue.js';
import { ChunkChecksum } from '../../wire/data-transfer/checksum.js';
import { encodeDelimited, takeDelimited } from '../../wire/data-transfer/delimited.js';
import { encodeOp } from '../../wire/data-transfer/op.js';
import { takePacket, type Packet } from '../../wire/data-transfer/packet.js';
import { BlockOpResponseProto, ClientReadStatusProto, Status } from '../../wire/hadoop/gen/data-transfer.js';
import type { DatanodeInfoProto, ExtendedBlockProto } from '../../wire/hadoop/gen/hdfs.js';
import type { TokenProto } from '../../wire/hadoop/gen/security.js';
import { checkStatus } from './exchange.js';
import { connectToDataNode } from './connect.js';
import { blockText, dataEndpoint, transferAddress, type DataClientOptions } from './options.js';

export interface BlockRange {
  readonly block: ExtendedBlockProto;
  readonly token: TokenProto;
  readonly node: DatanodeInfoProto;
  readonly offset: number;
  readonly length: number;
  readonly verifyChecksum: boolean;
}

/** A reader that is not taken from holds no more than this, and what is under way. */
const HIGH_WATER = 4 * 1024 * 1024;

/**
 * Pieces in order, together `length` bytes. Throws LabError: `CORRUPT` if a checksum does not fit, `REMOTE` if the
 * DataNode refuses, or why the connection is lost.
 */
export async function* readBlock(host: Host, range: BlockRange, options: DataClientOptions): AsyncGenerator<Buffer> {
  const reader = new BlockReader(host, range, options);
  try {
    for (;;) {
      const pieces = await reader.take();
      if (pieces === undefined) return;
      yield* pieces;
    }
  } finally {
    reader.close();
  }
}

class BlockReader {
  readonly #host: Host;
  readonly #range: BlockRange;
  readonly #timeoutMs: number;
  readonly #stream: Stream;
  readonly #queue = new ByteQueue();
  #checksum: ChunkChecksum | undefined;
  #pieces: Buffer[] = [];
  #held = 0;
  #paused = false;
  /** Where the next byte of the range stands in the block. */
  #at: number;
  #over: 'complete' | LabError | undefined;
  #taker: (() => void) | undefined;
  #silence: { cancel(): void } | undefined;

  constructor(host: Host, range: BlockRange, options: DataClientOptions) {
    this.#host = host;
    this.#range = range;
    this.#at = range.offset;
    this.#timeoutMs = options.socketTimeoutMs;
    const { block, token, offset, length, verifyChecksum } = range;
    const request = encodeOp('readBlock', {
      header: { baseHeader: { block, token }, clientName: options.clientName },
      offset: BigInt(offset),
      len: BigInt(length),
      sendChecksums: verifyChecksum,
      cachingStrategy: {},
    });
    this.#stream = connectToDataNode(host, { endpoint: dataEndpoint(range.node, options), token }, this.#timeoutMs, {
      onOpen: () => this.#stream.write(request),
      onData: (chunk) => this.#received(chunk),
      onClose: (error) =>
        this.#end(
          error instanceof LabError
            ? error
            : new LabError('CONNECTION_CLOSED', `${transferAddress(range.node)} closed the connection too early`),
        ),
    });
  }

  /** All that is there, as soon as something is; undefined at the end. */
  async take(): Promise<readonly Buffer[] | undefined> {
    if (this.#pieces.length === 0 && this.#over === undefined) {
      this.#silence = this.#host.clock.after(this.#timeoutMs, () => {
        this.#stream.destroy();
        this.#end(
          new LabError('RPC_TIMEOUT', `${transferAddress(this.#range.node)} sent nothing for ${this.#timeoutMs} ms`),
        );
      });
      await new Promise<void>((resolve) => (this.#taker = resolve));
      this.#silence.cancel();
    }
    const pieces = this.#pieces;
    if (pieces.length > 0) {
      this.#pieces = [];
      this.#held = 0;
      if (this.#paused) {
        this.#paused = false;
        this.#stream.resume();
      }
      return pieces;
    }
    if (this.#over === 'complete') return undefined;
    throw this.#over!;
  }

  close(): void {
    this.#silence?.cancel();
    if (this.#over === undefined) this.#stream.destroy();
    this.#over ??= 'complete';
  }

  #end(how: 'complete' | LabError): void {
    this.#over ??= how;
    this.#wake();
  }

  #wake(): void {
    const taker = this.#taker;
    this.#taker = undefined;
    taker?.();
  }

  #received(chunk: Buffer): void {
    if (this.#over !== undefined) return;
    this.#queue.push(chunk);
    try {
      if (this.#checksum === undefined && !this.#open()) return;
      for (let packet = takePacket(this.#queue); packet !== undefined; packet = takePacket(this.#queue)) {
        this.#take(packet);
        if (this.#over !== undefined) return;
      }
    } catch (error) {
      this.#stream.destroy();
      this.#end(error instanceof LabError ? error : new LabError('MALFORMED', messageOf(error)));
      return;
    }
    if (this.#pieces.length > 0) this.#wake();
    if (this.#held > HIGH_WATER && !this.#paused) {
      this.#paused = true;
      this.#stream.pause();
    }
  }

  #open(): boolean {
    const answer = takeDelimited(this.#queue, BlockOpResponseProto);
    if (answer === undefined) return false;
    const { ipAddr, xferPort } = this.#range.node.id;
    checkStatus(answer, { host: ipAddr, port: xferPort });
    const info = answer.readOpChecksumInfo;
    if (info === undefined) throw new LabError('MALFORMED', 'an answer to readBlock without its checksum');
    this.#checksum = ChunkChecksum.from(info.checksum);
    return true;
  }

  #take({ data, checksums, offsetInBlock, lastPacketInBlock }: Packet): void {
    const { offset, length, verifyChecksum, block, node } = this.#range;
    const end = offset + length;
    if (data.length > 0) {
      if (verifyChecksum && checksums.length > 0) {
        const bad = this.#checksum!.firstBad(data, checksums);
        if (bad >= 0)
          throw new LabError(
            'CORRUPT',
            `Checksum error: ${blockText(block)} at ${offsetInBlock + bad} from ${transferAddress(node)}`,
          );
      }
      // It begins with a whole chunk, and may end with one.
      const from = Math.max(0, this.#at - offsetInBlock);
      const piece = data.subarray(from, Math.min(data.length, end - offsetInBlock));
      if (piece.length > 0) {
        this.#pieces.push(piece);
        this.#held += piece.length;
        this.#at += piece.length;
      }
    }
    if (!lastPacketInBlock && this.#at < end) return;
    if (this.#at < end)
      throw new LabError('CONNECTION_CLOSED', `${blockText(block)} ends at ${this.#at}, not at ${end}`);
    // So the DataNode learns that its replica is good.
    const status = verifyChecksum ? Status.CHECKSUM_OK : Status.SUCCESS;
    this.#stream.write(encodeDelimited(ClientReadStatusProto, { status }));
    this.#stream.end();
    this.#end('complete');
  }
}
