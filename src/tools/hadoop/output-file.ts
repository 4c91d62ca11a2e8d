/** Where the offline viewers write, and what they say of a file that they cannot open. */
import { closeSync, openSync, writeSync } from 'node:fs';

/** Takes text as it is, line ends included. */
export interface Console {
  out(text: string): void;
  err(text: string): void;
}

/** FileNotFoundException's message. */
export function javaFileFault(code: string, path: string): string {
  const reasons: Readonly<Record<string, string>> = {
    ENOENT: 'No such file or directory',
    EACCES: 'Permission denied',
    EISDIR: 'Is a directory',
    ENOTDIR: 'Not a directory',
  };
  return `${path} (${reasons[code] ?? code})`;
}

const CHUNK = 1 << 16;

/** Replaces the file; what is written comes to it in large pieces. */
export class OutputFile {
  readonly #fd: number;
  #waiting = '';
  readonly #pieces: Buffer[] = [];
  #pending = 0;

  constructor(path: string) {
    this.#fd = openSync(path, 'w');
  }

  readonly write = (text: string): void => {
    this.#waiting += text;
    if (this.#waiting.length >= CHUNK) this.#flush();
  };

  /** A file takes text or bytes, not both. */
  readonly bytes = (bytes: Buffer): void => {
    this.#pieces.push(bytes);
    this.#pending += bytes.length;
    if (this.#pending >= CHUNK) this.#flush();
  };

  #flush(): void {
    const bytes = Buffer.concat([...this.#pieces, Buffer.from(this.#waiting, 'utf8')]);
    this.#waiting = '';
    this.#pieces.length = 0;
    this.#pending = 0;
    for (let at = 0; at < bytes.length;) at += writeSync(this.#fd, bytes, at);
  }

  close(): void {
    this.#flush();
    closeSync(this.#fd);
  }
}
