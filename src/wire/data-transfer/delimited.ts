/** Messages of DataTransferProtocol stand behind their length, a varint, as protobuf's writeDelimitedTo leaves them. */
import { LabError } from '../../base/errors.js';
import type { ByteQueue } from '../byte-queue.js';
import { decodeMessage, writeDelimited } from '../hadoop/rpc/frame.js';
import type { MessageType } from '../hadoop/rpc/spec.js';
import { BinaryWriter } from '../protobuf.js';

/** No header is near this; Apache takes what protobuf takes. */
const MAX_MESSAGE_BYTES = 1024 * 1024;
const MAX_VARINT_BYTES = 5;

/** `before`: bytes that stand before the length. */
export function encodeDelimited<T>(type: MessageType<T>, message: T, before?: Uint8Array): Buffer {
  const writer = new BinaryWriter();
  if (before !== undefined) writer.raw(before);
  return writeDelimited(writer, type, message).finish();
}

/**
 * The next message, behind `skip` bytes that the caller has looked at, all consumed; undefined while it is incomplete.
 * Throws LabError MALFORMED.
 */
export function takeDelimited<T>(queue: ByteQueue, type: MessageType<T>, skip = 0): T | undefined {
  if (queue.length <= skip) return undefined;
  const start = queue.peek(Math.min(queue.length, skip + MAX_VARINT_BYTES));
  let length = 0;
  let at = skip;
  for (let scale = 1; ; scale *= 128) {
    if (at === skip + MAX_VARINT_BYTES) throw new LabError('MALFORMED', 'an unterminated message length');
    const byte = start[at];
    if (byte === undefined) return undefined;
    at += 1;
    length += (byte & 0x7f) * scale;
    if (byte < 0x80) break;
  }
  if (length > MAX_MESSAGE_BYTES) throw new LabError('MALFORMED', `a message of ${length} bytes`);
  if (queue.length < at + length) return undefined;
  queue.take(at);
  return decodeMessage(type, queue.take(length)!);
}
