/**
 * From the hash of a path to the rows that have it: open addressing in typed arrays. A Map would want a string for each
 * node, look at several of them for each question, and stand still for half a second when it outgrows a million.
 * Whether a row has the very path is for node-table.ts to say.
 */

/** No row. */
export const NONE = 0;

/** A hash's upper bits name its part of the index. Each grows by itself: all at once would stop a large server. */
const PART_BITS = 6;
const partOf = (hash: number): number => hash >>> (32 - PART_BITS);
/** Of every part that has never had a row. */
const NO_SLOTS = new Int32Array(2);

/** FNV-1a from a start that nobody knows, stirred once more: neighbours must not have neighbouring slots. */
export function hashOf(bytes: Uint8Array, start: number, end: number, seed: number): number {
  let hash = seed;
  for (let at = start; at < end; at++) hash = Math.imul(hash ^ bytes[at]!, 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  return hash ^ (hash >>> 13);
}

export class PathIndex {
  /** Slots, each a hash and a row; at most half of them are taken. */
  readonly #parts = new Array<Int32Array>(1 << PART_BITS).fill(NO_SLOTS);
  readonly #taken = new Int32Array(1 << PART_BITS);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  /** The row with this hash that comes behind `passed` others; NONE if there are no more. */
  get(hash: number, passed: number): number {
    const slots = this.#parts[partOf(hash)]!;
    const mask = slots.length - 2;
    for (let at = hash & mask; slots[at + 1] !== NONE; at = (at + 2) & mask)
      if (slots[at] === hash && passed-- === 0) return slots[at + 1]!;
    return NONE;
  }

  add(hash: number, row: number): void {
    const part = partOf(hash);
    const old = this.#parts[part]!;
    if (4 * ++this.#taken[part]! > old.length) {
      const grown = (this.#parts[part] = new Int32Array(2 * old.length));
      for (let at = 0; at < old.length; at += 2) if (old[at + 1] !== NONE) put(grown, old[at]!, old[at + 1]!);
    }
    put(this.#parts[part]!, hash, row);
    this.#size++;
  }

  /** The row must be there. */
  remove(hash: number, row: number): void {
    const slots = this.#parts[partOf(hash)]!;
    const mask = slots.length - 2;
    let gap = hash & mask;
    while (slots[gap + 1] !== row) gap = (gap + 2) & mask;
    // A search ends at a gap: whoever had passed this slot on the way to its own moves up.
    for (let at = (gap + 2) & mask; slots[at + 1] !== NONE; at = (at + 2) & mask) {
      if (((at - (slots[at]! & mask)) & mask) < ((at - gap) & mask)) continue;
      slots[gap] = slots[at]!;
      slots[gap + 1] = slots[at + 1]!;
      gap = at;
    }
    slots[gap + 1] = NONE;
    this.#taken[partOf(hash)]!--;
    this.#size--;
  }
}

function put(slots: Int32Array, hash: number, row: number): void {
  const mask = slots.length - 2;
  let at = hash & mask;
  while (slots[at + 1] !== NONE) at = (at + 2) & mask;
  slots[at] = hash;
  slots[at + 1] = row;
}
