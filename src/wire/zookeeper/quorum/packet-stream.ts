/**
 * Cuts the byte stream of the quorum port into packets, and, for a learner, the snapshot that follows a SNAP packet.
 * Mirrors the reading ends of org.apache.zookeeper.server.quorum.Learner and LearnerHandler.
 *
 * Stream := (QuorumPacket | QuorumPacket(SNAP) Snapshot "BenWasHere")*
 *
 * Memory grows only with bytes that have arrived; any length beyond the limit ends the stream with MALFORMED.
 */
import { ByteReader, getI32 } from '../../../base/bytes.js';
import { LabError } from '../../../base/errors.js';
import { readPacket } from './packet.js';
import type { QuorumPacket } from './packet.js';
import { PacketType } from './packet-type.js';
import { SnapshotCutter } from '../snapshot-cutter.js';

/** What follows a snapshot on the wire: ustring "BenWasHere". */
export const SNAPSHOT_SIGNATURE = Buffer.concat([Buffer.from([0, 0, 0, 10]), Buffer.from('BenWasHere')]);

const NOTHING = Buffer.alloc(0);

export interface PacketSink {
  onPacket(packet: QuorumPacket): void;
  /**
   * The snapshot that a SNAP packet announced, in pieces of whole records, valid during the call; `last`: it is whole,
   * and signed. `onPacket` was called for the packet itself before.
   */
  onSnapshot?(records: Buffer, last: boolean): void;
}

export class PacketStream {
  readonly #limit: number;
  readonly #sink: PacketSink;
  /** What has arrived and is not taken yet: from `at` to `end`. */
  readonly #window: { bytes: Buffer; at: number; end: number } = { bytes: NOTHING, at: 0, end: 0 };
  #snapshot: SnapshotCutter | undefined;
  #stopped = false;

  /** `limit`: most bytes in the data of one packet or in one field of a snapshot. */
  constructor(limit: number, sink: PacketSink) {
    this.#limit = limit;
    this.#sink = sink;
  }

  /** Nothing is delivered afterwards. */
  stop(): void {
    this.#stopped = true;
  }

  /** Delivers what `chunk` completes. Throws LabError MALFORMED: the stream is of no use afterwards. */
  push(chunk: Buffer): void {
    this.#append(chunk);
    while (!this.#stopped && (this.#snapshot === undefined ? this.#nextPacket() : this.#moreSnapshot()));
    const w = this.#window;
    if (this.#snapshot === undefined && w.at === w.end) {
      w.bytes = NOTHING;
      w.at = w.end = 0;
    }
  }

  #append(chunk: Buffer): void {
    const w = this.#window;
    if (w.at === w.end) {
      w.bytes = chunk;
      w.at = 0;
      w.end = chunk.length;
      return;
    }
    w.bytes = Buffer.concat([w.bytes.subarray(w.at, w.end), chunk]);
    w.at = 0;
    w.end = w.bytes.length;
  }

  #nextPacket(): boolean {
    const w = this.#window;
    const size = this.#packetSize();
    if (size === undefined) return false;
    const packet = readPacket(new ByteReader(w.bytes, w.at, w.at + size));
    w.at += size;
    if (packet.type === PacketType.SNAP && this.#sink.onSnapshot !== undefined) {
      this.#snapshot = new SnapshotCutter(this.#limit);
    }
    this.#sink.onPacket(packet);
    return true;
  }

  /** Size of the packet at the front, undefined while it is incomplete. */
  #packetSize(): number | undefined {
    const w = this.#window;
    let at = w.at + 12;
    const data = this.#lengthAt(at, 'data');
    if (data === undefined) return undefined;
    at += 4 + data;
    const ids = this.#lengthAt(at, 'authinfo');
    if (ids === undefined) return undefined;
    at += 4;
    for (let i = 0; i < 2 * ids; i++) {
      const text = this.#lengthAt(at, 'an authentication id');
      if (text === undefined) return undefined;
      at += 4 + text;
    }
    return at <= w.end ? at - w.at : undefined;
  }

  /** Returns 0 for a null field, and undefined if the length has not arrived. */
  #lengthAt(at: number, what: string): number | undefined {
    const w = this.#window;
    if (at + 4 > w.end) return undefined;
    const value = getI32(w.bytes, at);
    if (value < -1 || value > this.#limit) {
      throw new LabError(
        'MALFORMED',
        `malformed quorum packet: ${what} of length ${value} (limit ${this.#limit}, jute.maxbuffer)`,
      );
    }
    return Math.max(value, 0);
  }

  #moreSnapshot(): boolean {
    const w = this.#window;
    const snapshot = this.#snapshot!;
    if (!snapshot.done) {
      const end = snapshot.cut(w.bytes, w.at, w.end);
      const records = w.bytes.subarray(w.at, end);
      w.at = end;
      if (records.length > 0) this.#sink.onSnapshot!(records, false);
      if (!snapshot.done) return false;
    }
    const signed = w.at + SNAPSHOT_SIGNATURE.length;
    if (signed > w.end) return false;
    if (!w.bytes.subarray(w.at, signed).equals(SNAPSHOT_SIGNATURE)) {
      throw new LabError('MALFORMED', 'malformed snapshot: the signature that ends it is missing');
    }
    w.at = signed;
    this.#snapshot = undefined;
    this.#sink.onSnapshot!(NOTHING, true);
    return true;
  }
}
