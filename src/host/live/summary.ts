/**
 * A summary holds the lines of an event file or log that still matter, and how much of the file it covers. Readers
 * start from it, so their cost does not depend on a lab's age, and its lines outlast rotation. Any process may update
 * it. A missing or damaged one is rebuilt from what the files still hold.
 */
import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { OnDamage } from '../../base/file-damage.js';
import { orElse } from '../../base/or-else.js';
import { type Cursor, LineTail, linesOf, PIECE_BYTES } from './line-tail.js';

export interface Summarized {
  readonly path: string;
  readonly summaryFile: string;
  readonly onDamage?: OnDamage | undefined;
  /** Returns a bounded selection of the lines, in their order. */
  condense(lines: readonly string[]): readonly string[];
  /** Splits a piece that is far from the file's end, and may leave out lines that matter only while they are recent. */
  skim?(text: string): readonly string[];
}

export interface Summary {
  readonly lines: readonly string[];
  /** It continues where the summary ends. */
  readonly tail: LineTail;
}

const VERSION = 1;
/** A summary is updated once this much has been written after it. A smaller file has none. */
const STALE_BYTES = 32 * 1024;
const BATCH_LINES = 4000;

/** The summary as it was last stored. */
export function storedSummary({ path, summaryFile, onDamage }: Summarized): Summary {
  const stored = orElse(() => JSON.parse(readFileSync(summaryFile, 'utf8')) as Record<string, unknown>, undefined);
  const { version, lines, cursors } = stored ?? {};
  const isValid = version === VERSION && isArrayOf(lines, isString) && isArrayOf(cursors, isCursor);
  return { lines: isValid ? lines : [], tail: new LineTail(path, isValid ? cursors : [], onDamage) };
}

const isArrayOf = <T>(value: unknown, isItem: (item: unknown) => item is T): value is readonly T[] =>
  Array.isArray(value) && value.every(isItem);
const isString = (value: unknown): value is string => typeof value === 'string';

function isCursor(value: unknown): value is Cursor {
  const { offset = -1, fingerprint } = (value ?? {}) as Partial<Cursor>;
  return Number.isSafeInteger(offset) && offset >= 0 && isString(fingerprint);
}

/** Returns the summary, after updating it if it is stale. */
export function summarize(file: Summarized): Summary {
  const steps = update(file);
  for (;;) {
    const step = steps.next();
    if (step.done) return step.value;
  }
}

/** Updates a stale summary without blocking the event loop. If `signal` aborts, the stored one stays as it is. */
export async function summarizeInSteps(file: Summarized, signal?: AbortSignal): Promise<void> {
  for (const _ of update(file)) {
    await nextTurn();
    if (signal?.aborted) return;
  }
}

function* update(file: Summarized): Generator<void, Summary> {
  const stored = storedSummary(file);
  const { tail } = stored;
  if (tail.unreadBytes() <= STALE_BYTES) return stored;
  let lines = [...stored.lines];
  let condensedCount = lines.length;
  for (let text = tail.readText(PIECE_BYTES); text !== ''; text = tail.readText(PIECE_BYTES)) {
    // A part of a string keeps the whole in memory, so lines that may stay for long are copied.
    const skimmed = tail.leftBytes > PIECE_BYTES ? file.skim?.(text) : undefined;
    for (const line of skimmed === undefined ? linesOf(text) : skimmed.map(copyOf)) lines.push(line);
    if (lines.length > 2 * condensedCount + BATCH_LINES) {
      lines = file.condense(lines).map(copyOf);
      condensedCount = lines.length;
    }
    yield;
  }
  const summary = { lines: file.condense(lines), tail };
  store(file.summaryFile, summary);
  return summary;
}

const copyOf = (text: string): string => Buffer.from(text).toString();

/** On a full or read-only disk, the next reader repeats the work. */
function store(path: string, { lines, tail }: Summary): void {
  const scratch = `${path}.${process.pid}`;
  try {
    writeFileSync(scratch, JSON.stringify({ version: VERSION, cursors: tail.cursors, lines }));
    renameSync(scratch, path);
  } catch {
    orElse(() => rmSync(scratch, { force: true }), undefined);
  }
}
