/**
 * Reading a YAML file whose form is known: where in the file one stands, and what was found wrong, all of it before
 * anybody is told. What is right where is shape.ts's affair.
 */
import { isMap, isNode, isScalar, isSeq, type LineCounter, type Node } from 'yaml';
import { nearestWord } from '../../base/nearest.js';

export interface Problem {
  readonly line: number;
  /** `steps[2].kill`; empty at the top. */
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
}

/** Thrown once a problem has been noted, for whoever reads a list or a mapping to go on behind it. */
export class Noted extends Error {}

/** Thrown to stop reading a file with more problems than a user would read. */
export class TooManyProblemsError extends Error {}

const MOST_PROBLEMS = 100;

export class Reading {
  readonly problems: Problem[] = [];
  readonly #lines: LineCounter;

  constructor(lines: LineCounter) {
    this.#lines = lines;
  }

  /** Returns undefined for an empty value. */
  resolve(node: unknown): Node | undefined {
    return isNode(node) ? node : undefined;
  }

  lineOf(node: unknown): number | undefined {
    const at = isNode(node) ? node.range?.[0] : undefined;
    return at === undefined ? undefined : this.#lines.linePos(at).line;
  }
}

/** Where one stands: for the words of a message. */
export interface Place {
  readonly reading: Reading;
  readonly path: string;
  /** Line of the key, for a value that is empty. */
  readonly line: number;
}

export function top(reading: Reading): Place {
  return { reading, path: '', line: 1 };
}

export function within(place: Place, key: string | number, keyNode: unknown): Place {
  const { reading, path, line } = place;
  const step = typeof key === 'number' ? `[${key}]` : path === '' ? key : `.${key}`;
  return { reading, path: `${path}${step}`, line: reading.lineOf(keyNode) ?? line };
}

/** Notes the problem and gives up what is read there. */
export function refuse(place: Place, node: unknown, message: string, remedy: string): never {
  const line = place.reading.lineOf(node) ?? place.line;
  place.reading.problems.push({ line, path: place.path, message, remedy });
  throw place.reading.problems.length < MOST_PROBLEMS ? new Noted(message) : new TooManyProblemsError(message);
}

/** Reads this part; undefined if something was wrong in it, which has been noted. */
export function attempt<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof Noted) return undefined;
    throw error;
  }
}

/** `unknown word x; did you mean y?`, with all that is allowed as its remedy. */
export function refuseWord(
  place: Place,
  node: unknown,
  found: { readonly kind: string; readonly word: string },
  allowed: readonly string[],
): never {
  const near = nearestWord(found.word, allowed);
  const hint = near === undefined ? '' : `; did you mean ${near}?`;
  refuse(place, node, `unknown ${found.kind} ${found.word}${hint}`, `Allowed values: ${allowed.join(', ')}`);
}

/** What somebody wrote, as messages show it. */
export function written(node: unknown): string {
  if (isScalar(node)) return node.value === null ? 'nothing' : `"${String(node.value)}"`;
  if (isMap(node)) return 'a mapping';
  return isSeq(node) ? 'a list' : 'nothing';
}
