/**
 * A few numbers for each node of the tree, in rows that are used again when a node is gone. What they mean is
 * node-table.ts's business. They lie in pages, so that a tree that grows never has to be copied.
 */
import { NONE } from './path-index.js';

export const Column = {
  /** Where its record is. */
  slab: 0,
  start: 1,
  end: 2,
  /** As a signed number; -1: not known, or just that. */
  digest: 3,
  parent: 4,
  childCount: 5,
  firstChild: 6,
  /** Children stand in a ring, in order of creation. */
  nextSibling: 7,
  previousSibling: 8,
  /** So do all nodes, with the row NONE between the last and the first. */
  next: 9,
  previous: 10,
} as const;
export type Column = (typeof Column)[keyof typeof Column];

/** The two columns of a ring. */
export interface Ring {
  readonly next: Column;
  readonly previous: Column;
}

const COLUMNS = 11;
const PAGE_BITS = 9;
const PAGE_ROWS = 1 << PAGE_BITS;

export class Rows {
  /** All rows that were ever taken are below it. */
  limit = NONE + 1;
  readonly #pages = [new Int32Array(PAGE_ROWS * COLUMNS)];
  readonly #free: number[] = [];

  get(row: number, column: Column): number {
    return this.#pages[row >> PAGE_BITS]![(row & (PAGE_ROWS - 1)) * COLUMNS + column]!;
  }

  set(row: number, column: Column, value: number): void {
    this.#pages[row >> PAGE_BITS]![(row & (PAGE_ROWS - 1)) * COLUMNS + column] = value;
  }

  /** One that is new holds zeros; one that was given back, what it had then. */
  take(): number {
    if (this.#free.length > 0) return this.#free.pop()!;
    if (this.limit % PAGE_ROWS === 0) this.#pages.push(new Int32Array(PAGE_ROWS * COLUMNS));
    return this.limit++;
  }

  giveBack(row: number): void {
    this.#free.push(row);
  }

  /** Puts `row` before `other` into that one's ring; before itself: it is a ring alone. */
  link({ next, previous }: Ring, row: number, other: number): void {
    const before = row === other ? row : this.get(other, previous);
    this.set(before, next, row);
    this.set(row, previous, before);
    this.set(row, next, other);
    this.set(other, previous, row);
  }

  unlink({ next, previous }: Ring, row: number): void {
    this.set(this.get(row, previous), next, this.get(row, next));
    this.set(this.get(row, next), previous, this.get(row, previous));
  }
}
