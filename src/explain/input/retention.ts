/**
 * One memory budget for the records of all logs. When it runs out, every log keeps fewer repetitions. After that, all
 * logs give up the same period, so that the incidents that remain are complete.
 */
import { BlockWaits } from './block-waits.js';
import { signatureOf } from './complaints.js';
import { LOG_LIMITS, logLimitError, sizeText } from './limits.js';
import type { LogRecord } from './record.js';
import { isInRange, thinRepeats, type Kept, type TimeRange } from './repeats.js';

const RECORD_OVERHEAD_BYTES = 400;
const THIN_EVERY_BYTES = 2 * 1024 * 1024;
const MIN_REPEATS = 15;
/** For the first records of all kinds of unknown error, and as much again for warnings. */
const SIGNATURE_BYTES = 1024 * 1024;
/** What an incident needs of the time around the range of interest, including a difference in time zones. */
const RANGE_MARGIN_MS = 27 * 3_600_000;

/** The records of one log. `records` can shrink until all logs have been read. */
export interface RecordList {
  readonly records: LogRecord[];
  readonly signatures: Set<string>;
  readonly waits: BlockWaits;
  kept: Kept[];
  bytes: number;
  thinAtBytes: number;
}

const bytesOf = ({ record }: Pick<Kept, 'record'>): number => record.message.length + RECORD_OVERHEAD_BYTES;

export class Retention {
  /** Records outside this period have been dropped. Undefined while there has been room for all periods. */
  period: Required<TimeRange> | undefined;
  readonly #range: TimeRange;
  readonly #signatureTexts: readonly string[];
  readonly #lists: RecordList[] = [];
  readonly #signatureBytes = { errors: 0, warnings: 0 };
  #repeats: number = LOG_LIMITS.repeats;
  #bytes = 0;

  constructor(range: TimeRange = {}, signatureTexts: readonly string[] = []) {
    this.#range = range;
    this.#signatureTexts = signatureTexts;
  }

  /** True while irrelevant records are affordable. */
  get hasRoom(): boolean {
    return this.#bytes < LOG_LIMITS.keptBytes / 2;
  }

  newList(): RecordList {
    const list = {
      records: [],
      signatures: new Set<string>(),
      waits: new BlockWaits(),
      kept: [],
      bytes: 0,
      thinAtBytes: THIN_EVERY_BYTES,
    };
    this.#lists.push(list);
    return list;
  }

  /** Adds a warning or error without a known message. If there are too many kinds, it is grouped more coarsely. */
  addComplaint(list: RecordList, record: LogRecord): void {
    const budget = record.level === 'WARN' ? 'warnings' : 'errors';
    const spent = this.#signatureBytes[budget] / SIGNATURE_BYTES;
    const [exact, byLogger] = [signatureOf(record), `${record.level} ${record.logger}`];
    const isKnown = (shape: string): boolean => list.signatures.has(shape);
    const shape = isKnown(exact) || spent < 0.8 ? exact : isKnown(byLogger) || spent < 1 ? byLogger : budget;
    if (!isKnown(shape)) this.#signatureBytes[budget] += bytesOf({ record });
    list.signatures.add(shape);
    this.add(list, { record, shape, kind: 'complaint' });
  }

  /** Throws LabError `TOO_LARGE` if nothing can make room. */
  add(list: RecordList, given: Kept): void {
    const kept = list.waits.mark(given);
    if (this.period !== undefined && !isInRange(kept.record.time, this.period)) return;
    const marks = this.#signatureTexts.filter((text) => kept.record.message.includes(text));
    list.kept.push(marks.length === 0 ? kept : { ...kept, shape: [kept.shape, ...marks].join(' ') });
    list.records.push(kept.record);
    list.bytes += bytesOf(kept);
    this.#bytes += bytesOf(kept);
    if (list.bytes > list.thinAtBytes) this.thin(list);
    while (this.#bytes > LOG_LIMITS.keptBytes) {
      if (this.#repeats > MIN_REPEATS) this.#repeats >>= 1;
      else if (!this.#shortenPeriod()) {
        const limit = `${sizeText(LOG_LIMITS.keptBytes)} of relevant records in all logs`;
        throw logLimitError(kept.record.file, limit, 'Specify only the files that cover the incident.');
      }
      for (const each of this.#lists) this.thin(each);
    }
  }

  thin(list: RecordList): void {
    const quotaOf = ({ kind }: Kept): number =>
      kind === 'complaint' ? Math.max(2, this.#repeats >> 5) : this.#repeats;
    const current = list.kept.filter(({ record }) => isInRange(record.time, this.period ?? {}));
    list.kept = thinRepeats(current, quotaOf, this.#range);
    list.records.length = 0;
    for (const { record } of list.kept) list.records.push(record);
    const bytes = list.kept.reduce((sum, kept) => sum + bytesOf(kept), 0);
    this.#bytes += bytes - list.bytes;
    list.bytes = bytes;
    list.thinAtBytes = bytes + THIN_EVERY_BYTES;
  }

  /** Gives up what is far from the range of interest, or else the oldest quarter. False if that frees nothing. */
  #shortenPeriod(): boolean {
    const times = this.#lists.flatMap(({ records }) => records.flatMap(({ time }) => time ?? [])).sort((a, b) => a - b);
    const { sinceMs = -Infinity, untilMs = Infinity } = this.#range;
    const current = this.period ?? { sinceMs: -Infinity, untilMs: Infinity };
    const near = {
      sinceMs: Math.max(current.sinceMs, sinceMs - RANGE_MARGIN_MS),
      untilMs: Math.min(current.untilMs, untilMs + RANGE_MARGIN_MS),
    };
    const quarterMs = times[times.length >> 2] ?? -Infinity;
    const shorter =
      quarterMs > sinceMs && (times.at(-1) ?? 0) > untilMs ? { ...near, untilMs } : { ...near, sinceMs: quarterMs };
    const period = [near, shorter].find((each) => times.some((time) => !isInRange(time, each)));
    this.period = period ?? this.period;
    return period !== undefined;
  }
}
