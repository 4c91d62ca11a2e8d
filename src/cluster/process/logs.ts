/**
 * Reads the end of each role's log and follows it. A log may not exist yet, and may be truncated, rotated or replaced
 * at any time. A poll of an unchanged log costs one stat call.
 */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import type { LogLevel } from '../../host/live/index.js';
import { rolesOfPlan, type Lab } from '../plan/plan.js';
import { logFile } from '../state/state-dir.js';
import { parseLogLine } from './log-lines.js';

export type { LogLevel };

/** One line of a log. The text is raw: escape control characters before printing it. */
export interface LogLine {
  readonly role: string;
  readonly wallMs: number;
  readonly level: LogLevel;
  readonly text: string;
  /** The line has no header, as in a stack trace. It has the time and the level of the record that it continues. */
  readonly continued?: true;
}

export interface LogReaderOptions {
  /** Role ids. The default is all roles of the lab. */
  readonly roles?: readonly string[];
  /** How many existing lines of each log the first read returns. The default is 200. */
  readonly lines?: number;
}

export interface LogReader {
  /** Returns the lines that have not been returned yet, merged in time order. It holds no file open between calls. */
  read(): readonly LogLine[];
}

const CHUNK_BYTES = 64 * 1024;
/** The most that one read takes from one log. If more has been written, the older part is skipped. */
const MAX_READ_BYTES = 32 * 1024 * 1024;
/** The bytes before the read position that must be unchanged for the file to count as the same log. */
const FINGERPRINT_BYTES = 64;
const NEWLINE = 10;

export function openLogs(lab: Lab, { roles, lines = 200 }: LogReaderOptions = {}): LogReader {
  const ids = roles ?? rolesOfPlan(lab.plan).map(({ id }) => id);
  const tails = ids.map((id) => new LogTail(id, logFile(lab.dir, id), lines));
  return { read: () => tails.flatMap((tail) => tail.read()).sort((a, b) => a.wallMs - b.wallMs) };
}

/** LogTail follows one log file. */
export class LogTail {
  readonly #role: string;
  readonly #path: string;
  /** How many existing lines to return; undefined after the first read. */
  #history: number | undefined;
  #offset = 0;
  #fingerprint: Buffer = Buffer.alloc(0);
  #version = '';
  #record: Pick<LogLine, 'wallMs' | 'level'> | undefined;

  constructor(role: string, path: string, lines: number) {
    this.#role = role;
    this.#path = path;
    this.#history = lines;
  }

  read(): readonly LogLine[] {
    const history = this.#history;
    this.#history = undefined;
    const stats = statSync(this.#path, { throwIfNoEntry: false });
    const version = `${stats?.ino} ${stats?.size} ${stats?.mtimeMs}`;
    if (stats === undefined || version === this.#version) return [];
    let descriptor: number;
    try {
      descriptor = openSync(this.#path, 'r');
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
      throw error;
    }
    try {
      this.#version = version;
      const lines = this.#parse(this.#newLines(descriptor, stats.size, history), Math.floor(stats.mtimeMs));
      return history === undefined ? lines : lines.slice(Math.max(0, lines.length - history));
    } finally {
      closeSync(descriptor);
    }
  }

  #newLines(descriptor: number, size: number, history: number | undefined): readonly string[] {
    if (!bytesAt(descriptor, this.#offset - this.#fingerprint.length, this.#offset).equals(this.#fingerprint)) {
      this.#offset = 0;
      this.#fingerprint = Buffer.alloc(0);
      this.#record = undefined;
    }
    const earliest = Math.max(this.#offset, size - MAX_READ_BYTES);
    const from = history === undefined ? earliest : startOfLast(descriptor, earliest, size, history);
    const bytes = bytesAt(descriptor, from, size);
    // An unfinished last line waits for its end.
    const end = bytes.lastIndexOf(NEWLINE) + 1;
    if (end === 0) return [];
    const startsMidLine = from > this.#offset;
    this.#offset = from + end;
    this.#fingerprint = Buffer.from(bytes.subarray(Math.max(0, end - FINGERPRINT_BYTES), end));
    return bytes
      .toString('utf8', 0, end - 1)
      .split('\n')
      .slice(startsMidLine ? 1 : 0);
  }

  #parse(texts: readonly string[], modifiedMs: number): readonly LogLine[] {
    const records = texts.map((text) => parseLogLine(this.#role, text));
    let last: Pick<LogLine, 'wallMs' | 'level'> = this.#record ?? {
      wallMs: records.find((record) => record !== undefined)?.wallMs ?? modifiedMs,
      level: 'info',
    };
    const lines = texts.flatMap((text, index): LogLine[] => {
      const record = records[index];
      if (record !== undefined) {
        last = record;
        return [record];
      }
      const { wallMs, level } = last;
      return text.trim() === '' ? [] : [{ role: this.#role, wallMs, level, text, continued: true }];
    });
    this.#record = texts.length === 0 ? this.#record : last;
    return lines;
  }
}

function bytesAt(descriptor: number, from: number, to: number): Buffer {
  const bytes = Buffer.alloc(Math.max(0, to - from));
  return bytes.subarray(0, readSync(descriptor, bytes, 0, bytes.length, from));
}

/** An offset, at least `earliest`, after which more than `lines` line ends follow. */
function startOfLast(descriptor: number, earliest: number, size: number, lines: number): number {
  let from = size;
  for (let found = 0; found <= lines && from > earliest; ) {
    const to = from;
    from = Math.max(earliest, to - CHUNK_BYTES);
    const bytes = bytesAt(descriptor, from, to);
    for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, at + 1)) found++;
  }
  return from;
}
