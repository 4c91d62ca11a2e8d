/**
 * The two kinds of framing of Hadoop IPC: a packet is an int32 length and that many bytes; inside a packet each
 * protobuf message stands behind its own varint length. org.apache.hadoop.ipc.RpcWritable,
 * Server.Connection.readAndProcess.
 */
import { LabError, messageOf } from '../../../base/errors.js';
import type { ByteQueue } from '../../byte-queue.js';
import { BinaryReader, BinaryWriter } from '../../protobuf.js';
import type { MessageType } from './spec.js';

/** Starts a packet; its length is filled in by `finishPacket`. */
export function startPacket(): BinaryWriter {
  return new BinaryWriter().fixed32(0);
}

export function writeDelimited<T>(writer: BinaryWriter, type: MessageType<T>, message: T): BinaryWriter {
  return type.encode(message, writer.fork()).join();
}

export function finishPacket(writer: BinaryWriter): Buffer {
  const packet = writer.finish();
  packet.writeInt32BE(packet.length - 4, 0);
  return packet;
}

/**
 * The next whole packet without its length; undefined while it is incomplete. Throws LabError MALFORMED as soon as a
 * length is negative or above `limit` bytes. `tooLong`: what is said of that.
 */
export function takePacket(queue: ByteQueue, limit: number, tooLong?: string): Buffer | undefined {
  if (queue.length < 4) return undefined;
  const length = queue.peekI32();
  if (length < 0) throw new LabError('MALFORMED', `Unexpected data length ${length}`);
  if (length > limit) {
    const asked = `Requested data length ${length} is longer than maximum configured RPC length ${limit}`;
    throw new LabError('MALFORMED', tooLong ?? asked);
  }
  if (queue.length < 4 + length) return undefined;
  queue.drop(4);
  return queue.take(length);
}

/**
 * A message that comes again and again, such as the name of a method, as it came last: it is decoded once. To compare
 * takes a quarter of the time (0.1 µs against 0.4).
 */
export class Repeated<T> {
  readonly #type: MessageType<T>;
  #bytes: Buffer = Buffer.alloc(0);
  #message: T | undefined;

  constructor(type: MessageType<T>) {
    this.#type = type;
  }

  decode(packet: Buffer, start: number, end: number): T {
    const known = this.#bytes;
    let same = 0;
    if (known.length === end - start) while (same < known.length && known[same] === packet[start + same]) same++;
    if (same === end - start && this.#message !== undefined) return this.#message;
    // A copy: a view would keep all of a large packet.
    const bytes = Buffer.from(packet.subarray(start, end));
    this.#message = this.#type.decode(bytes);
    this.#bytes = bytes;
    return this.#message;
  }
}

/** Reads the delimited messages of one packet, in order. Throws LabError MALFORMED. */
export class PacketReader {
  readonly #packet: Buffer;
  readonly #reader: BinaryReader;

  constructor(packet: Buffer) {
    this.#packet = packet;
    this.#reader = new BinaryReader(packet);
  }

  /** The bytes of the next message: a view of the packet. */
  bytes(): Buffer {
    return this.#next((reader) => this.#packet.subarray(reader.pos, reader.len));
  }

  /** Decodes the next message. */
  message<T>(type: MessageType<T>): T {
    return this.#next((reader) => type.decode(reader));
  }

  repeated<T>(last: Repeated<T>): T {
    return this.#next((reader) => last.decode(this.#packet, reader.pos, reader.len));
  }

  /** `read` sees no more than the message. */
  #next<T>(read: (reader: BinaryReader) => T): T {
    const reader = this.#reader;
    const { len } = reader;
    try {
      const length = reader.uint32();
      const left = len - reader.pos;
      if (length > left) throw new RangeError(`a message of ${length} bytes in a packet with ${left} left`);
      reader.len = reader.pos + length;
      return read(reader);
    } catch (error) {
      throw malformed(error);
    } finally {
      reader.pos = reader.len;
      reader.len = len;
    }
  }
}

/** Decodes a protobuf message; what is wrong with it surfaces as LabError MALFORMED. */
export function decodeMessage<T>(type: MessageType<T>, bytes: Uint8Array): T {
  try {
    return type.decode(bytes);
  } catch (error) {
    throw malformed(error);
  }
}

function malformed(cause: unknown): LabError {
  return new LabError('MALFORMED', messageOf(cause), { cause });
}
