/** Assembles the lines of one source into records, and keeps the relevant ones. */
import { LogFilter } from '../../base/shown/log.js';
import { isDetail, splitTrailer } from '../../logs/layouts.js';
import { isComplaint, STRAY_ERROR } from './complaints.js';
import type { Log, LogRecord } from './record.js';
import { keptOf } from './repeats.js';
import type { RecordList, Retention } from './retention.js';
import { nearestTo } from '../../logs/timestamp.js';
import type { Line } from './wrappers.js';

const MAX_LINE_CHARS = 4096;
/** Beyond this length a record accepts only causes and lines with a fragment, up to twice the length. */
const MAX_RECORD_CHARS = 8192;
const MAX_FRAMES = 16;
const MAX_LOGGERS = 200;

interface OpenRecord {
  readonly first: Line;
  text: string;
  fragment: string | undefined;
  frames: number;
}

/** Copies the part, because a slice would keep the whole line in memory. */
const clipped = (text: string, chars: number): string =>
  text.length > chars ? Buffer.from(text.slice(0, chars)).toString() : text;

export class LogBuilder {
  readonly #source: Pick<Log, 'file' | 'label'>;
  readonly #retention: Retention;
  readonly #keepsAll: boolean;
  readonly #loggers = new Map<string, number>();
  readonly #list: RecordList;
  readonly #filter = new LogFilter();
  #open: OpenRecord | undefined;
  #afterBlank = false;
  #first: LogRecord | undefined;
  #last: LogRecord | undefined;
  #resolutionMs: number | undefined;
  /** The first and last record of the batches that have ended. */
  #ends: LogRecord[] = [];

  constructor(source: Pick<Log, 'file' | 'label'>, retention: Retention, keepsAll: boolean) {
    this.#source = source;
    this.#retention = retention;
    this.#keepsAll = keepsAll;
    this.#list = retention.newList();
  }

  /** Returns false if the line has no known layout, has no known message, and continues no record. */
  add(line: Line): boolean {
    const open = this.#open;
    const isBlank = line.header === undefined && /^[\s.…-]*$/.test(line.text);
    const continues = open !== undefined && !isBlank && this.#continues(open, line);
    this.#afterBlank = isBlank;
    if (isBlank) return true;
    if (continues) {
      append(open, line);
      return true;
    }
    this.#close();
    const text = clipped(line.header?.message ?? line.text.trim(), MAX_RECORD_CHARS);
    this.#open = { first: line, text, fragment: line.fragment, frames: 0 };
    return (line.header ?? line.fragment ?? line.received) !== undefined || isDetail(line.text);
  }

  /** Sorts the records by time, because an export can have its batches in any order. */
  endBatch(): void {
    this.#close();
    const byTime = (a: LogRecord, b: LogRecord): number => (a.time ?? 0) - (b.time ?? 0);
    if ((this.#first?.time ?? Infinity) < (this.#ends.at(-1)?.time ?? 0)) {
      this.#list.kept.sort((a, b) => byTime(a.record, b.record));
      this.#list.records.sort(byTime);
    }
    const ends = [...this.#ends, this.#first, this.#last].filter((record) => record !== undefined).sort(byTime);
    this.#ends = ends.filter((_, index) => index === 0 || index === ends.length - 1);
    this.#first = this.#last = undefined;
  }

  finish(): Log {
    this.#close();
    if (!this.#keepsAll) this.#retention.thin(this.#list);
    const { records } = this.#list;
    const resolutionMs = this.#resolutionMs ?? 1;
    const [first = this.#first, last = this.#last] = this.#ends;
    return { ...this.#source, records, first, last, resolutionMs, loggers: this.#loggers };
  }

  #continues({ first, text }: OpenRecord, line: Line): boolean {
    if (line.header !== undefined) return false;
    if (first.header === undefined) return isDetail(line.text);
    return !this.#afterBlank || text === '' || isDetail(line.text) || /thread dump/i.test(text.slice(0, 200));
  }

  #close(): void {
    if (this.#open === undefined) return;
    const { fragment } = this.#open;
    const record = this.#recordOf(this.#open);
    this.#open = undefined;
    if (record.time !== undefined) {
      this.#first ??= record;
      this.#last = record;
    }
    if (fragment === undefined && isComplaint(record)) this.#retention.addComplaint(this.#list, record);
    else if (fragment !== undefined || this.#keepsAll) this.#retention.add(this.#list, keptOf(fragment ?? '', record));
  }

  #recordOf({ first: { header, received, number, omitted }, text }: OpenRecord): LogRecord {
    const { message, logger } = header?.logger ? { message: text, logger: header.logger } : splitTrailer(text);
    if (logger !== undefined && (this.#loggers.size < MAX_LOGGERS || this.#loggers.has(logger)))
      this.#loggers.set(logger, (this.#loggers.get(logger) ?? 0) + 1);
    const timestamp = header?.timestamp ?? received;
    if (timestamp !== undefined) this.#resolutionMs = Math.min(this.#resolutionMs ?? Infinity, timestamp.resolutionMs);
    const previousTime = this.#last?.time;
    return {
      file: this.#source.file,
      line: number,
      time: timestamp && nearestTo(previousTime ?? timestamp.time, timestamp.time),
      previousTime,
      level: header?.level,
      logger: logger?.slice(logger.lastIndexOf('.') + 1),
      thread: header?.thread,
      myid: header?.myid,
      message: this.#filter.shown(message.trimEnd()),
      omitted,
    };
  }
}

function append(open: OpenRecord, { text, fragment }: Line): void {
  open.fragment ??= fragment;
  open.frames = /^\s*at /.test(text) ? open.frames + 1 : 0;
  const fits =
    fragment !== undefined || /^\s*(?:Caused by|\| )/.test(text) || (open.frames === 0 && STRAY_ERROR.test(text))
      ? open.text.length < 2 * MAX_RECORD_CHARS
      : open.text.length < MAX_RECORD_CHARS && open.frames <= MAX_FRAMES;
  if (fits) open.text += (open.text === '' && !isDetail(text) ? '' : '\n') + clipped(text, MAX_LINE_CHARS);
}
