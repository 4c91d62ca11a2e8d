/** A file of lines that others write: what has been added since it was read last, whole lines only. */
import { closeSync, fstatSync, openSync, readSync } from 'node:fs';

export class LineTail {
  readonly #path: string;
  #offset: number;

  /** `offset`: bytes that are old. */
  constructor(path: string, offset = 0) {
    this.#path = path;
    this.#offset = offset;
  }

  read(): readonly string[] {
    let descriptor: number;
    try {
      descriptor = openSync(this.#path, 'r');
    } catch {
      return [];
    }
    try {
      const { size } = fstatSync(descriptor);
      if (size < this.#offset) this.#offset = 0; // wiped and begun anew
      if (size === this.#offset) return [];
      const bytes = Buffer.alloc(size - this.#offset);
      const count = readSync(descriptor, bytes, 0, bytes.length, this.#offset);
      // Only up to the last line end: a character may be cut in two behind it.
      const end = bytes.lastIndexOf(10, count - 1);
      if (end < 0) return [];
      this.#offset += end + 1;
      return bytes.toString('utf8', 0, end).split('\n');
    } finally {
      closeSync(descriptor);
    }
  }
}
