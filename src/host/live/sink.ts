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

/** Appends to a file, which is created with its directories at the first line. */
export function fileSink(path: string): Sink {
  let fd: number | undefined;
  let gathered = '';
  let isDue = false;
  const flush = (): void => {
    if (gathered === '') return;
    const text = gathered;
    gathered = '';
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
  const endOfTurn = (): void => {
    isDue = false;
    flush();
  };
  return {
    write(line: string): void {
      if (!isDue) setImmediate(endOfTurn);
      isDue = true;
      gathered += `${line}\n`;
    },
    flush,
  };
}
