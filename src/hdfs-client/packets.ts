/**
 * Cuts what is written to a file into packets and blocks: whole chunks with a checksum each, an empty packet at the end
 * of a block. A flush sends a chunk that is not full yet; it goes again with what comes after. Mirrors FSOutputSummer
 * and DFSOutputStream.writeChunk.
 */
import type { ChunkChecksum } from '../wire/data-transfer/checksum.js';
import { encodePacketHeader } from '../wire/data-transfer/packet.js';

export interface OutPacket {
  readonly seqno: number;
  /** Where it ends in its block. */
  readonly end: number;
  /** The block ends with it. */
  readonly last: boolean;
  readonly pieces: readonly Uint8Array[];
}

export interface PacketOptions {
  readonly checksum: ChunkChecksum;
  /** A whole number of chunks. */
  readonly blockSize: number;
  /** dfs.client-write-packet-size */
  readonly packetSize: number;
  /** Each block is on disk when it ends. */
  readonly syncBlocks: boolean;
  /** Appending: what the last block holds already. */
  readonly startAt?: number;
}

/** What Hadoop leaves in a packet for its lengths and its header. */
const MAX_HEADER = 33;

export class Packets {
  readonly #options: PacketOptions;
  readonly #emit: (packet: OutPacket) => void;
  /** Data of a full packet. */
  readonly #room: number;
  /** Where what is held begins in the block. */
  #offset: number;
  #held: Buffer;
  #filled = 0;
  /** Something is held that no packet has carried. */
  #fresh = false;
  #seqno = 0;

  constructor(options: PacketOptions, emit: (packet: OutPacket) => void) {
    this.#options = options;
    this.#emit = emit;
    const { bytesPerChecksum, size } = options.checksum;
    const chunks = Math.max(1, Math.floor((options.packetSize - MAX_HEADER) / (bytesPerChecksum + size)));
    this.#room = chunks * bytesPerChecksum;
    this.#offset = options.startAt ?? 0;
    this.#held = Buffer.allocUnsafeSlow(this.#room);
  }

  /** The bytes must not change before they are acknowledged: full packets are views of them. */
  write(bytes: Buffer): void {
    for (let at = 0; at < bytes.length;) {
      const room = this.#roomNow();
      if (this.#filled === 0 && bytes.length - at >= room) {
        this.#send(bytes.subarray(at, at + room), false);
        this.#offset += room;
        at += room;
      } else {
        const count = bytes.copy(this.#held, this.#filled, at, at + room - this.#filled);
        this.#filled += count;
        this.#fresh = true;
        at += count;
        if (this.#filled < room) continue;
        this.#send(this.#held.subarray(0, room), false);
        this.#offset += room;
        this.#held = Buffer.allocUnsafeSlow(this.#room);
        this.#filled = 0;
        this.#fresh = false;
      }
      if (this.#offset === this.#options.blockSize) this.#endBlock();
    }
  }

  /** Sends what is held. The number of the packet after whose acknowledgement all is there; -1: there was never one. */
  flush(sync: boolean): number {
    if (this.#fresh) {
      const { bytesPerChecksum } = this.#options.checksum;
      this.#send(Buffer.from(this.#held.subarray(0, this.#filled)), sync);
      const kept = Math.min(this.#filled, (this.#offset + this.#filled) % bytesPerChecksum);
      this.#held.copy(this.#held, 0, this.#filled - kept, this.#filled);
      this.#offset += this.#filled - kept;
      this.#filled = kept;
      this.#fresh = false;
    } else if (sync && this.#offset + this.#filled > 0) this.#sendEmpty(false, true);
    return this.#seqno - 1;
  }

  end(): number {
    this.flush(false);
    if (this.#offset + this.#filled > 0) this.#endBlock();
    return this.#seqno - 1;
  }

  #roomNow(): number {
    const { checksum, blockSize } = this.#options;
    // What is appended fills the last chunk first.
    const odd = this.#offset % checksum.bytesPerChecksum;
    return odd === 0 ? Math.min(this.#room, blockSize - this.#offset) : checksum.bytesPerChecksum - odd;
  }

  #endBlock(): void {
    this.#sendEmpty(true, this.#options.syncBlocks);
    this.#offset = 0;
    this.#filled = 0;
  }

  #sendEmpty(last: boolean, syncBlock: boolean): void {
    const seqno = this.#seqno++;
    const end = this.#offset + this.#filled;
    const header = encodePacketHeader({ offsetInBlock: end, seqno, lastPacketInBlock: last, syncBlock }, 0, 0);
    this.#emit({ seqno, end, last, pieces: [header] });
  }

  #send(data: Buffer, syncBlock: boolean): void {
    const seqno = this.#seqno++;
    const sums = this.#options.checksum.compute(data);
    const place = { offsetInBlock: this.#offset, seqno, lastPacketInBlock: false, syncBlock };
    const header = encodePacketHeader(place, sums.length, data.length);
    this.#emit({ seqno, end: this.#offset + data.length, last: false, pieces: [Buffer.concat([header, sums]), data] });
  }
}
