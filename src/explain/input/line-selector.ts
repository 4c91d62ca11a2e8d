/** Selects the lines of a large log that are worth parsing. This loop and the prefilter set the reader's speed. */
import { STRAY_ERROR } from './complaints.js';
import type { Prefilter } from './prefilter.js';

/** These lines are always parsed, so that their loggers show the daemon's role. */
const SAMPLED_LINES = 1000;
const MAX_LABELS = 1000;

/** The common forms of a record's first line. In other layouts no line is skipped. */
const RECORD_START = /(?:\{"log":"|\[|[\dT:.+Z-]{20,35} (?:std(?:out|err) F )?)?\d\d(?:\d\d)?[-/]\d\d[-/]\d\d \d\d:/y;
/** Most records are of this form, and need no search for their level. */
const INFO_START = /\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3} INFO/y;
const LEVEL = /\b(?:(WARN|ERROR|FATAL)|INFO|DEBUG|TRACE)/;
/** The level, the logger and the start of the message are within this distance. */
const HEAD_CHARS = 200;
const TAB = 9;
/** The prefixes of kubectl, Compose, pdsh and journald. */
const LABEL = /(?:[A-Z]\w\w [ \d]\d [\d:.]+ )?(\[pod\/[\w./-]+\]|[\w.-]+(?: +\||:| [\w./@-]+(?:\[\d+\])?:)) /y;

export interface SelectedLine {
  readonly text: string;
  readonly number: number;
  readonly fragment: string | undefined;
  /** The number of similar warnings that were skipped before it. */
  readonly omitted: number | undefined;
}

/** Records are identified by the index of their first line in the block. This one began in an earlier block. */
const CARRIED = -1;

/** The last two records with one label. */
interface Source {
  readonly label: string;
  previous: number;
  current: number;
}

export class LineSelector {
  lineCount = 0;
  readonly #prefilter: Prefilter;
  readonly #unlabelled: Source = { label: '', previous: CARRIED, current: CARRIED };
  readonly #sources = new Map([['', this.#unlabelled]]);

  constructor(prefilter: Prefilter) {
    this.#prefilter = prefilter;
  }

  /**
   * `block` consists of whole lines. The result has every record with a fragment or an error, the first and last of
   * similar warnings, and of each source the first and last record. The records before those with a fragment are
   * included for their timestamps.
   */
  select(block: Buffer): SelectedLine[] {
    const text = block.toString('latin1');
    const hits = this.#prefilter.search(block);
    const wanted = new Set([CARRIED]);
    const fragments = new Map<number, string>();
    const warnings = new Map<string, number[]>();
    const starts: number[] = [];
    const records: number[] = [];
    const close = (source: Source): void => {
      wanted.add(source.previous).add(source.current);
      source.previous = source.current = CARRIED;
    };
    let source = this.#unlabelled;
    for (let start = 0, next = 0; start < text.length;) {
      const end = text.indexOf('\n', start) + 1;
      const index = starts.push(start) - 1;
      let head = start;
      INFO_START.lastIndex = start;
      let isPlain = text.charCodeAt(start) === TAB;
      let isFirst = !isPlain && INFO_START.test(text);
      isPlain ||= isFirst;
      isFirst ||= !isPlain && beginsRecord(text, start);
      if (isFirst) source = this.#unlabelled;
      else if (!isPlain && text.startsWith('==> ', start)) close(source);
      else if (!isPlain) {
        LABEL.lastIndex = start;
        const label = LABEL.exec(text)?.[1];
        if (label !== undefined) {
          head = INFO_START.lastIndex = LABEL.lastIndex;
          isFirst = INFO_START.test(text);
          isPlain = isFirst || text.charCodeAt(head) === TAB;
          isFirst ||= beginsRecord(text, head);
          source = this.#sourceOf(label, isFirst) ?? source;
        }
      }
      if (isFirst) {
        if (source.current === CARRIED || this.lineCount + index < SAMPLED_LINES) wanted.add(index);
        source.previous = source.current;
        source.current = index;
      }
      if (!isPlain) {
        const line = text.slice(head, Math.min(end, head + HEAD_CHARS));
        const level = isFirst ? LEVEL.exec(line)?.[1] : undefined;
        if (level === 'WARN') {
          const key = source.label + line.replace(/[\d/]\S*/g, '');
          warnings.get(key)?.push(index) ?? warnings.set(key, [index]);
        } else if (level !== undefined || (!isFirst && STRAY_ERROR.test(line))) wanted.add(source.current);
      }
      records.push(source.current);
      for (let hit = hits[next]; hit !== undefined && hit.at < end; hit = hits[++next]) {
        if (!fragments.has(index)) fragments.set(index, hit.fragment);
        wanted.add(source.previous).add(source.current);
      }
      start = end;
    }
    this.#sources.forEach(close);
    const omitted = sample(warnings.values(), wanted);

    const lines: SelectedLine[] = [];
    records.forEach((record, index) => {
      if (!wanted.has(record)) return;
      // Decoded from the bytes, because a slice of `text` would keep the whole block in memory.
      const line = block.toString('utf8', starts[index], (starts[index + 1] ?? block.length) - 1);
      lines.push({
        text: line,
        number: this.lineCount + index + 1,
        fragment: fragments.get(index),
        omitted: omitted.get(index),
      });
    });
    this.lineCount += starts.length;
    return lines;
  }

  #sourceOf(label: string, creates: boolean): Source | undefined {
    if (creates && !this.#sources.has(label) && this.#sources.size < MAX_LABELS) {
      const copy = Buffer.from(label).toString();
      this.#sources.set(copy, { label: copy, previous: CARRIED, current: CARRIED });
    }
    return this.#sources.get(label);
  }
}

function beginsRecord(text: string, at: number): boolean {
  RECORD_START.lastIndex = at;
  return RECORD_START.test(text);
}

/** Adds the first and last record of each group to `wanted`. Returns how many are left out before each last one. */
function sample(groups: Iterable<readonly number[]>, wanted: Set<number>): ReadonlyMap<number, number> {
  const omitted = new Map<number, number>();
  for (const group of groups) {
    const last = group.at(-1) ?? CARRIED;
    wanted.add(group[0] ?? CARRIED).add(last);
    const count = group.filter((index) => !wanted.has(index)).length;
    if (count > 0) omitted.set(last, count);
  }
  return omitted;
}
