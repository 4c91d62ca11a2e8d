/**
 * Where lines go: gathered over one turn of the event loop and written at its end with one synchronous write (a few
 * microseconds into the page cache), so that nothing is left behind when the process exits. A full or failing disk
 * loses lines, never the role.
 */
import { closeSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';

export interface Sink {
  /** `line` without its newline. */
  write(line: string): void;
  /** Writes at once what is gathered. */
  flush(): void;
}

/** Appends text at once. The file is created, with its directories, at the first. */
export function fileAppender(path: string): (text: string) => void {
  let fd: number | undefined;
  return (text) => {
    try {
      if (fd === undefined) {
        mkdirSync(dirname(path), { recursive: true });
        fd = openSync(path, 'a');
      }
      writeSync(fd, text);
    } catch {
      // Nowhere to report it. Opened anew at the next line: the directory may come back.
      if (fd !== undefined)
        try {
          closeSync(fd);
        } catch {
          /* already gone */
        }
      fd = undefined;
    }
  };
}

export function fileSink(path: string): Sink {
  const append = fileAppender(path);
  let gathered = '';
  const flush = (): void => {
    if (gathered !== '') append(gathered);
    gathered = '';
  };
  return {
    write(line: string): void {
      if (gathered === '') setImmediate(flush);
      gathered += `${line}\n`;
    },
    flush,
  };
}
