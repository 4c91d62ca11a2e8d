/**
 * An fsimage file as `hdfs oiv` reads it: its sections in the order in which Hadoop's viewers go through them, and the
 * strings that inodes name by number. Mirrors FSImageLoader.loadStringTable, SerialNumberManager, XAttrFormat and
 * AclEntryStatusFormat.
 */
import { ByteReader } from '../../../base/bytes.js';
import { LabError } from '../../../base/errors.js';
import { IMAGE_MAGIC, readDelimited, readImageFile, readImageSummary } from '../../../wire/fsimage/container.js';
import {
  INodeSection,
  INodeSection_INode,
  StringTableSection,
  StringTableSection_Entry,
  type FileSummary,
} from '../../../wire/hadoop/gen/fsimage.js';
import type { MessageType } from '../../../wire/hadoop/rpc/spec.js';

/** Java's long and int: what the messages hold as unsigned numbers. */
export const long = (value: bigint | undefined): bigint => BigInt.asIntN(64, value ?? 0n);
export const text = (value: Buffer | undefined): string => value?.toString('utf8') ?? '';

export const ROOT = 16385n;

export interface Permission {
  readonly user: string;
  readonly group: string;
  readonly mode: number;
}

const KINDS = { user: 1, group: 2, xattr: 3 } as const;
const ACTIONS = ['---', '--x', '-w-', '-wx', 'r--', 'r-x', 'rw-', 'rwx'];
const ACL_TYPES = ['user', 'group', 'mask', 'other'];
const NAMESPACES = ['USER', 'TRUSTED', 'SECURITY', 'SYSTEM', 'RAW'];

export class Image {
  readonly summary: FileSummary;
  readonly #sections: ReadonlyMap<string, Buffer>;
  readonly #strings = new Map<number, string>();
  #maskBits = 0;

  /** Throws LabError CORRUPT. */
  constructor(file: Buffer) {
    if (!file.subarray(0, IMAGE_MAGIC.length).equals(IMAGE_MAGIC))
      throw new LabError('CORRUPT', 'Unrecognized FSImage');
    this.#sections = readImageFile(file);
    this.summary = readImageSummary(file);
    const table = this.section('STRING_TABLE');
    if (table === undefined) return;
    const { numEntry = 0, maskBits = 0 } = table.next(StringTableSection);
    this.#maskBits = maskBits;
    for (let i = 0; i < numEntry; i++) {
      const { id = 0, str = '' } = table.next(StringTableSection_Entry);
      this.#strings.set(id >>> 0, str);
    }
  }

  section(name: string): Section | undefined {
    const bytes = this.#sections.get(name);
    return bytes === undefined ? undefined : new Section(bytes);
  }

  #string(kind: keyof typeof KINDS, id: number): string {
    const key = this.#maskBits === 0 ? id : (id | (KINDS[kind] << (32 - this.#maskBits))) >>> 0;
    return this.#strings.get(key) ?? 'null';
  }

  permission(packed: bigint | undefined): Permission {
    const value = packed ?? 0n;
    return {
      user: this.#string('user', Number((value >> 40n) & 0xffffffn)),
      group: this.#string('group', Number((value >> 16n) & 0xffffffn)),
      mode: Number(value & 0xffffn),
    };
  }

  /** `default:user:ann:rwx` */
  aclEntry(packed: number): string {
    const type = (packed >>> 3) & 3;
    const name = type === 0 || type === 1 ? this.#string(ACL_TYPES[type] as 'user', (packed >>> 6) & 0xffffff) : '';
    const scope = (packed & 0x20) === 0 ? '' : 'default:';
    return `${scope}${ACL_TYPES[type]}:${name === 'null' ? '' : name}:${ACTIONS[packed & 7]}`;
  }

  xattr(packed: number): { readonly namespace: string; readonly name: string } {
    const namespace = (packed >>> 30) | (((packed >>> 5) & 1) << 2);
    return { namespace: NAMESPACES[namespace] ?? 'null', name: this.#string('xattr', (packed >>> 6) & 0xffffff) };
  }
}

export function* inodesOf(image: Image): Generator<INodeSection_INode> {
  const section = image.section('INODE');
  if (section === undefined) return;
  section.next(INodeSection);
  yield* section.rest(INodeSection_INode);
}

/** A run of length-delimited messages. */
export class Section {
  readonly #reader: ByteReader;

  constructor(bytes: Buffer) {
    this.#reader = new ByteReader(bytes);
  }

  get more(): boolean {
    return this.#reader.remaining > 0;
  }

  next<T>(type: MessageType<T>): T {
    return readDelimited(type, this.#reader);
  }

  *rest<T>(type: MessageType<T>): Generator<T> {
    while (this.more) yield this.next(type);
  }
}
