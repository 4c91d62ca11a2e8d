/**
 * Where lines go: gathered over one turn of the event loop and written at its end with one synchronous write (a few
 * microseconds into the page cache), so that nothing is left behind when the process exits. A full or failing disk
 * loses lines, never the role.
 */
import { closeSync, fstatSync, mkdirSync, openSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { orElse } from '../../base/or-else.js';
import { isStandardError, ROTATION_BYTES, rotatedFile, rotateIfFull } from './rotation.js';

export interface Sink {
  /** `line` without its newline. */
  write(line: string): void;
  /** Writes at once what is gathered. */
  flush(): void;
}

export interface AppendOptions {
  /** The file is never rotated. */
  readonly isUnbounded?: boolean;
  readonly beforeRotation?: () => void;
}

/** A file's size is checked after this much, because one process can have several appenders for it. */
const CHECK_BYTES = 256 * 1024;
/** Counts this process's rotations. After one, every appender opens its file again. */
let rotations = 0;

/** Appends whole lines at once, and rotates the file. It is created, with its directories, at the first call. */
export function fileAppender(path: string, options: AppendOptions = {}): (text: string) => void {
  let fd: number | undefined;
  /** What can be written before the file's size is checked again. */
  let roomBytes = 0;
  let seenRotations = 0;
  const close = (): void => {
    const open = fd;
    fd = undefined;
    if (open !== undefined) orElse(() => closeSync(open), undefined);
  };
  return (text) => {
    try {
      if (roomBytes <= 0 || seenRotations !== rotations) close();
      if (fd === undefined) {
        mkdirSync(dirname(path), { recursive: true });
        if (options.isUnbounded !== true && rotateIfFull(path, options.beforeRotation)) rotations++;
        seenRotations = rotations;
        fd = openSync(path, 'a');
        const { size } = fstatSync(fd);
        roomBytes = Math.min(CHECK_BYTES, ROTATION_BYTES - (size % ROTATION_BYTES));
      }
      roomBytes -= writeSync(fd, text);
    } catch {
      // Nowhere to report it. Opened anew at the next line: the directory may come back.
      close();
    }
  };
}

/** Standard error, or a rotating replacement if standard error is the log at `path`. */
export function standardErrorLog(path: string): { write(text: string): unknown } {
  return [path, rotatedFile(path)].some(isStandardError) ? { write: fileAppender(path) } : process.stderr;
}

/** The flushes of the sinks that have gathered lines. */
const pending = new Set<() => void>();
process.on('exit', () => {
  for (const flush of pending) flush();
});

export function fileSink(path: string, options?: AppendOptions): Sink {
  const append = fileAppender(path, options);
  let gathered = '';
  const flush = (): void => {
    if (gathered !== '') append(gathered);
    gathered = '';
    pending.delete(flush);
  };
  return {
    write(line: string): void {
      if (gathered === '') {
        pending.add(flush);
        setImmediate(flush);
      }
      gathered += `${line}\n`;
    },
    flush,
  };
}
