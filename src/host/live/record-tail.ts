/** RecordTail follows a file with one JSON record on each line, and reports the lines that are none. */
import type { OnDamage } from '../../base/file-damage.js';
import { LineTail } from './line-tail.js';

/** Returns the record that a parsed line is, or undefined. */
export type RecordOf<T> = (value: Record<string, unknown>) => T | undefined;

/**
 * A process that is killed while it writes leaves the start of a line, and the next process appends to that. The record
 * at the end of such a line is intact.
 */
export function parseRecord<T>(line: string, recordOf: RecordOf<T>): T | undefined {
  for (let at = line.startsWith('{') ? 0 : -1; at >= 0; at = line.indexOf('{"', at + 1)) {
    let value: Record<string, unknown>;
    try {
      value = JSON.parse(line.slice(at));
    } catch {
      continue;
    }
    return recordOf(value);
  }
  return undefined;
}

export class RecordTail<T> {
  readonly lines: LineTail;
  readonly #recordOf: RecordOf<T>;

  /** It continues `source` if that is a tail, and reports damage to that tail's listener. */
  constructor(source: string | LineTail, recordOf: RecordOf<T>, onDamage?: OnDamage) {
    this.lines = typeof source === 'string' ? new LineTail(source, [], onDamage) : source;
    this.#recordOf = recordOf;
  }

  read(): T[] {
    return this.recordsIn(this.lines.read());
  }

  /** `lines` were just read from this file, or from its summary. */
  recordsIn(lines: readonly string[]): T[] {
    const records: T[] = [];
    for (const line of lines) {
      const record = parseRecord(line, this.#recordOf);
      if (record !== undefined) records.push(record);
      else if (line !== '') this.#malformed();
    }
    // An unfinished line is no damage, provided that it can still become a record.
    if (this.lines.unfinishedStart !== undefined && this.lines.unfinishedStart !== '{') this.#malformed();
    return records;
  }

  #malformed(): void {
    const { lastPath: path, onDamage } = this.lines;
    onDamage?.({ path, kind: 'malformed', detail: 'damaged: lines that are not valid records were skipped' });
  }
}
