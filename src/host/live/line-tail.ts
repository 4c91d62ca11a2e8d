/**
 * LineTail follows a file of lines that another process writes and rotates (rotation.ts). It returns each whole line
 * once, unless the file is rotated twice between two reads. A truncated or replaced file is read from its start.
 * Every reader of a lab's events and logs uses it, so it is here that an unreadable or zeroed file is noticed.
 */
import { closeSync, constants, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { getSystemErrorMessage } from 'node:util';
import type { FileDamage, OnDamage } from '../../base/file-damage.js';
import { orElse } from '../../base/or-else.js';
import { ROTATION_BYTES, rotatedFile } from './rotation.js';

/** How much of a file has been read. The file is recognized by its content, because inode numbers are reused. */
export interface Cursor {
  readonly offset: number;
  /** The first bytes of the file, and those before `offset`. */
  readonly fingerprint: string;
}

interface OpenFile {
  readonly path: string;
  readonly descriptor: number;
  readonly inode: number;
  readonly size: number;
  offset: number;
  /** What has been read of it had zero bytes, as after a crash of the machine. */
  hasZeros?: boolean;
  /** The first character of a last line without an end, if a read has come that far. */
  unfinishedStart?: string | undefined;
}

/** The most that rotation keeps. Of a larger file, which an earlier release wrote, `readLast` reads no more. */
export const RETAINED_BYTES = 2 * ROTATION_BYTES;

/** A good amount for one read of a long file. */
export const PIECE_BYTES = 96 * 1024;

const FINGERPRINT_BYTES = 64;
const FIRST_STEP_BYTES = 16 * 1024;
const NEWLINE = 10;

export class LineTail {
  readonly #path: string;
  #cursors: readonly Cursor[];
  /** The state of the files when a read last found no further line. */
  #exhausted: string | undefined;
  /** What the last read left unread, including an unfinished line. */
  leftBytes = 0;
  /** The first character of the unfinished line that the last read left, if there is one. */
  unfinishedStart: string | undefined;
  /** The file, or its rotated part, from which the last read took its first line. */
  lastPath: string;
  readonly onDamage: OnDamage | undefined;

  constructor(path: string, cursors: readonly Cursor[] = [], onDamage?: OnDamage) {
    this.#path = path;
    this.lastPath = path;
    this.#cursors = cursors;
    this.onDamage = onDamage;
  }

  /** A tail that skips what the file holds now. */
  static atEnd(path: string): LineTail {
    const tail = new LineTail(path);
    tail.#withFiles((files) => {
      for (const file of files) file.offset = file.size;
    });
    return tail;
  }

  /** A new tail continues from these. */
  get cursors(): readonly Cursor[] {
    return this.#cursors;
  }

  unreadBytes(): number {
    return this.#withFiles(unreadIn);
  }

  /** Reads at most `maxBytes`. A longer line is returned in pieces. */
  read(maxBytes = Infinity): readonly string[] {
    return linesOf(this.readText(maxBytes));
  }

  /** Like `read`, as one text with its line ends. */
  readText(maxBytes = Infinity): string {
    const version = versionOf(this.#path) + versionOf(rotatedFile(this.#path));
    if (version === this.#exhausted) return '';
    return this.#withFiles((files) => {
      const text = takeLines(files, maxBytes);
      if (text === '' && (files.length > 0 || version === '')) this.#exhausted = version;
      return text;
    });
  }

  /** Reads to the end, and returns the lines that contain `text`. It is fast, because it decodes no other line. */
  readMatching(text: string): readonly string[] {
    return this.#withFiles((files) => files.flatMap((file) => takeMatching(file, text)));
  }

  /** Reads the last lines, going back in growing steps until `isEnough`. The next read continues after them. */
  readLast(isEnough: (lines: readonly string[]) => boolean): readonly string[] {
    return this.#withFiles((files) => {
      const total = files.reduce((sum, { size }) => sum + size, 0);
      for (let bytes = FIRST_STEP_BYTES; ; bytes *= 4) {
        const startsMidLine = seekFromEnd(files, bytes);
        const lines = linesOf(takeLines(files, Infinity)).slice(startsMidLine ? 1 : 0);
        if (bytes >= Math.min(total, RETAINED_BYTES) || isEnough(lines)) return lines;
      }
    });
  }

  /** The unread text, including an unfinished last line. It stays unread. */
  peek(): string {
    return this.#withFiles((files) => files.map((file) => bytesAt(file, file.offset, file.size).toString()).join(''));
  }

  /** `use` receives the rotated file and then the current one, as far as they exist, and may move their offsets. */
  #withFiles<T>(use: (files: readonly OpenFile[]) => T): T {
    // In this order, a rotation between the two calls hides no file.
    const found = [this.#path, rotatedFile(this.#path)].map(open);
    const opened = found.filter((file) => file !== undefined && 'descriptor' in file);
    const failures = found.filter((file) => file !== undefined && 'kind' in file);
    try {
      for (const damage of failures) this.onDamage?.(damage);
      // The cursors stay as they are until the files can be opened again.
      if (failures.length > 0) return use([]);
      const files = opened.filter(({ inode }, index) => index === 0 || inode !== opened[0]?.inode).reverse();
      for (const file of files) {
        const own = this.#cursors.filter(({ offset, fingerprint }) => fingerprintOf(file, offset) === fingerprint);
        file.offset = Math.max(0, ...own.map(({ offset }) => offset));
      }
      this.lastPath = files.find(({ offset, size }) => offset < size)?.path ?? this.#path;
      const result = use(files);
      for (const { path, hasZeros } of files)
        if (hasZeros) this.onDamage?.({ path, kind: 'malformed', detail: 'damaged: zero bytes have replaced lines' });
      this.unfinishedStart = files.at(-1)?.unfinishedStart;
      this.#cursors = files.map((file) => ({ offset: file.offset, fingerprint: fingerprintOf(file, file.offset) }));
      this.leftBytes = unreadIn(files);
      return result;
    } finally {
      for (const { descriptor } of opened) closeSync(descriptor);
    }
  }
}

export const linesOf = (text: string): readonly string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));

const unreadIn = (files: readonly OpenFile[]): number => files.reduce((sum, file) => sum + file.size - file.offset, 0);

function versionOf(path: string): string {
  const stats = orElse(() => statSync(path, { throwIfNoEntry: false }), undefined);
  return stats === undefined ? '' : `${path} ${stats.ino} ${stats.size} ${stats.mtimeMs};`;
}

/** The damage that a failure to open `path` shows. A file that does not exist yet is none. */
export function unreadable(path: string, error: unknown): FileDamage | undefined {
  const { code, errno, message } = error as NodeJS.ErrnoException;
  const detail = `cannot be read: ${errno === undefined ? message : getSystemErrorMessage(errno)}`;
  return code === 'ENOENT' ? undefined : { path, kind: 'unreadable', detail };
}

/** Undefined if the file does not exist. */
function open(path: string): OpenFile | FileDamage | undefined {
  let descriptor: number;
  try {
    // Opening a named pipe would otherwise wait for a writer.
    descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  } catch (error) {
    return unreadable(path, error);
  }
  const stats = fstatSync(descriptor);
  if (stats.isFile()) return { path, descriptor, inode: stats.ino, size: stats.size, offset: 0 };
  closeSync(descriptor);
  return { path, kind: 'unreadable', detail: 'cannot be read: not a regular file' };
}

let scratch: Buffer | undefined;

/** The result is valid until the next call: a new buffer for each piece of a long file would pile up. */
function bytesAt({ descriptor }: OpenFile, from: number, to: number): Buffer {
  const length = Math.max(0, to - from);
  scratch ??= Buffer.allocUnsafe(PIECE_BYTES);
  const bytes = length > PIECE_BYTES ? Buffer.allocUnsafe(length) : scratch;
  return bytes.subarray(0, readSync(descriptor, bytes, 0, length, from));
}

function fingerprintOf(file: OpenFile, offset: number): string {
  const length = Math.min(offset, FINGERPRINT_BYTES);
  return [0, offset - length].map((from) => bytesAt(file, from, from + length).toString('latin1')).join('');
}

/** Advances by the whole lines within `maxBytes`, or by a piece of a longer line. */
function takeBytes(file: OpenFile, maxBytes: number): Buffer {
  const bytes = bytesAt(file, file.offset, Math.min(file.size, file.offset + maxBytes));
  const end = bytes.lastIndexOf(NEWLINE) + 1 || (bytes.length === maxBytes ? maxBytes : 0);
  file.hasZeros ||= bytes.includes(0);
  if (file.offset + bytes.length === file.size && end < bytes.length)
    file.unfinishedStart = bytes.toString('latin1', end, end + 1);
  file.offset += end;
  return bytes.subarray(0, end);
}

function takeMatching(file: OpenFile, text: string): readonly string[] {
  const lines: string[] = [];
  for (let bytes = takeBytes(file, PIECE_BYTES); bytes.length > 0; bytes = takeBytes(file, PIECE_BYTES))
    for (let at = bytes.indexOf(text); at >= 0;) {
      const end = bytes.indexOf(NEWLINE, at);
      if (end < 0) break;
      lines.push(bytes.toString('utf8', bytes.lastIndexOf(NEWLINE, at) + 1, end));
      at = bytes.indexOf(text, end);
    }
  return lines;
}

/** With a limit, it reads from one file only. */
function takeLines(files: readonly OpenFile[], maxBytes: number): string {
  let text = '';
  for (const file of files) {
    text += takeBytes(file, maxBytes).toString();
    if (text !== '' && maxBytes !== Infinity) break;
  }
  return text;
}

/** Returns whether the new position may be inside a line. */
function seekFromEnd(files: readonly OpenFile[], bytes: number): boolean {
  let left = bytes;
  for (const file of files.toReversed()) {
    file.offset = Math.max(0, file.size - left);
    left -= file.size - file.offset;
  }
  return files.some(({ offset, size }) => offset > 0 && offset < size);
}
