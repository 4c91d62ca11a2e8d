/**
 * An fsimage file as a container: what its sections mean is the NameNode's business.
 *
 *     file    := "HDFSIMG1" section* summary length:i32
 *     section := (size:varint message)*            as FileSummary says: name, offset, length
 *     summary := size:varint FileSummary           `length` counts the summary with its varint
 *
 * Sections may be compressed, each for itself. Mirrors org.apache.hadoop.hdfs.server.namenode.{FSImageUtil,
 * FSImageFormatProtobuf}.
 */
import { createHash } from 'node:crypto';
import { gunzipSync, inflateSync } from 'node:zlib';
import { ByteReader } from '../../base/bytes.js';
import { LabError } from '../../base/errors.js';
import { FileSummary } from '../hadoop/gen/fsimage.js';
import type { MessageType } from '../hadoop/rpc/spec.js';
import { BinaryWriter } from '../protobuf.js';

export const IMAGE_MAGIC = Buffer.from('HDFSIMG1', 'latin1');
/** FSImageUtil.FILE_VERSION */
const ONDISK_VERSION = 1;
/** NameNodeLayoutVersion of Hadoop 3.3.6. */
export const IMAGE_LAYOUT_VERSION = -66;

const MOST_EXPECTED_BYTES = 1 << 29;

/** Sections in order, each a run of messages; `finish` gives the file and its MD5. */
export class ImageWriter {
  readonly #writer = new BinaryWriter().raw(IMAGE_MAGIC);
  #sectionStart = IMAGE_MAGIC.length;
  readonly #sections: { name: string; length: bigint; offset: bigint }[] = [];

  /** `expectedBytes`: about how large it will be. Memory that is not written to costs nothing. */
  constructor(expectedBytes = 0) {
    this.#writer.reserve(Math.min(expectedBytes, MOST_EXPECTED_BYTES));
  }

  /** One length-delimited message of the current section. */
  message<T>(type: Pick<MessageType<T>, 'encode'>, message: T): void {
    type.encode(message, this.#writer.fork()).join();
  }

  endSection(name: string): void {
    const end = this.#writer.length;
    this.#sections.push({ name, length: BigInt(end - this.#sectionStart), offset: BigInt(this.#sectionStart) });
    this.#sectionStart = end;
  }

  finish(): { readonly bytes: Buffer; readonly md5: string } {
    const sections = this.#sections;
    this.message(FileSummary, { ondiskVersion: ONDISK_VERSION, layoutVersion: IMAGE_LAYOUT_VERSION >>> 0, sections });
    const length = Buffer.alloc(4);
    length.writeInt32BE(this.#writer.length - this.#sectionStart);
    const bytes = this.#writer.raw(length).finish();
    return { bytes, md5: md5Of(bytes) };
  }
}

export function md5Of(bytes: Uint8Array): string {
  return createHash('md5').update(bytes).digest('hex');
}

/** The `.md5` file beside an image. */
export function md5FileText(md5: string, imageName: string): string {
  return `${md5} *${imageName}\n`;
}

export function parseMd5File(text: string): string | undefined {
  return /^([0-9a-f]{32}) [ *]/.exec(text)?.[1];
}

const corrupt = (what: string): LabError => new LabError('CORRUPT', `not an fsimage this software reads: ${what}`);

/** What the end of the file says of it. Throws LabError CORRUPT. */
export function readImageSummary(file: Buffer): FileSummary {
  if (file.length < IMAGE_MAGIC.length + 4 || !file.subarray(0, IMAGE_MAGIC.length).equals(IMAGE_MAGIC))
    throw corrupt('no HDFSIMG1 at its start');
  const summaryLength = file.readInt32BE(file.length - 4);
  if (summaryLength <= 0 || summaryLength > file.length - IMAGE_MAGIC.length - 4)
    throw corrupt(`a summary of ${summaryLength} bytes`);
  const [summary] = decodeMessages(FileSummary, file.subarray(file.length - 4 - summaryLength, file.length - 4));
  if (summary === undefined) throw corrupt('no summary');
  return summary;
}

/** Views into the file. Throws LabError CORRUPT. */
export function readImageFile(file: Buffer): ReadonlyMap<string, Buffer> {
  const summary = readImageSummary(file);
  if (summary.ondiskVersion !== ONDISK_VERSION) throw corrupt(`file version ${summary.ondiskVersion}`);
  if ((summary.layoutVersion | 0) < IMAGE_LAYOUT_VERSION)
    throw corrupt(`layout version ${summary.layoutVersion | 0}, newer than ${IMAGE_LAYOUT_VERSION}`);
  const { codec = '' } = summary;
  const unpack = CODECS.get(codec.slice(codec.lastIndexOf('.') + 1));
  if (unpack === undefined) {
    throw new LabError('UNSUPPORTED_IMAGE', `fsimage: compressed with ${codec}, which is not supported`, {
      remedy: 'Save it with dfs.image.compress=false, or with the GzipCodec.',
    });
  }
  const sections = new Map<string, Buffer>();
  for (const { name, offset, length } of summary.sections) {
    const start = Number(offset ?? -1n);
    const size = Number(length ?? -1n);
    if (name === undefined || start < IMAGE_MAGIC.length || size < 0 || start + size > file.length)
      throw corrupt(`section ${name} out of bounds`);
    // Parts of sections, for those who load in parallel: the whole is there, too.
    if (name.endsWith('_SUB')) continue;
    sections.set(name, unpack(file.subarray(start, start + size)));
  }
  return sections;
}

/** By the class names of Hadoop's codecs. */
const CODECS = new Map<string, (bytes: Buffer) => Buffer>([
  ['', (bytes) => bytes],
  ['DefaultCodec', inflateSync],
  ['DeflateCodec', inflateSync],
  ['GzipCodec', gunzipSync],
]);

/** Length-delimited messages, one after the other. */
export function* decodeMessages<T>(type: MessageType<T>, section: Buffer): Generator<T> {
  const reader = new ByteReader(section);
  while (reader.remaining > 0) yield type.decode(reader.view(readVarint(reader)));
}

/** The first message of one type and a reader for the rest of another. */
export function readDelimited<T>(type: MessageType<T>, reader: ByteReader): T {
  return type.decode(reader.view(readVarint(reader)));
}

function readVarint(reader: ByteReader): number {
  let value = 0;
  for (let shift = 0; shift < 35; shift += 7) {
    const byte = reader.u8();
    value += (byte & 0x7f) * 2 ** shift;
    if (byte < 0x80) return value;
  }
  throw new LabError('MALFORMED', 'malformed bytes: varint too long');
}
