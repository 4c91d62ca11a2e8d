/**
 * One direction of a connection that is not sound: what passes waits here, in order, until the link lets it through:
 * never while it is cut, late by delay, jitter and retransmission, no faster than the bandwidth. Knows times and sizes,
 * not what passes.
 */
import { latenessMs, SOUND_LINK, type LinkState } from '../../base/fault-policy.js';
import type { Random } from '../../base/prng.js';

interface Piece {
  readonly bytes: number;
  readonly cameMs: number;
  dueMs: number;
  pass(): void;
}

/** A slow line is not silent and then all there: pieces are so long that each takes a fraction of a second. */
const PIECES_PER_SECOND = 20;
const SMALLEST_PIECE_BYTES = 64;

export class Detour {
  readonly #random: Random;
  readonly #moved: () => void;
  #link: LinkState = SOUND_LINK;
  #pieces: Piece[] = [];
  #bytes = 0;
  /** The receiver wants nothing now. */
  #held = false;
  #running = false;
  #isAbandoned = false;
  #freeMs = 0;
  #lastDueMs = 0;
  #timer: NodeJS.Timeout | undefined;

  /** `moved`: something has passed. */
  constructor(random: Random, moved: () => void) {
    this.#random = random;
    this.#moved = moved;
  }

  get bytes(): number {
    return this.#bytes;
  }

  get isCut(): boolean {
    return this.#link.cut;
  }

  /** It would change nothing any more. */
  get isOver(): boolean {
    return this.#pieces.length === 0 && same(this.#link, SOUND_LINK);
  }

  /** What is on its way is late by the new state, counted from when it came. `run` comes next. */
  carry(link: LinkState): void {
    if (same(link, this.#link)) return;
    this.#link = link;
    this.#freeMs = this.#lastDueMs = performance.now();
    for (const piece of this.#pieces) piece.dueMs = this.#due(piece.bytes, piece.cameMs);
  }

  hold(held: boolean): void {
    if (this.#held === held) return;
    this.#held = held;
    // The receiver is in the middle of something.
    if (!held) setImmediate(() => this.run());
  }

  push(bytes: number, pass: () => void): void {
    const now = performance.now();
    this.#pieces.push({ bytes, cameMs: now, dueMs: this.#due(bytes, now), pass });
    this.#bytes += bytes;
    this.run();
  }

  /** Bytes, cut as the bandwidth wants them. */
  pushBytes(bytes: Uint8Array, pass: (piece: Uint8Array) => void): void {
    const { bytesPerSecond } = this.#link;
    const size =
      bytesPerSecond === undefined
        ? bytes.length
        : Math.max(SMALLEST_PIECE_BYTES, Math.ceil(bytesPerSecond / PIECES_PER_SECOND));
    for (let at = 0; at < bytes.length; at += size) {
      const piece = bytes.subarray(at, at + size);
      this.push(piece.length, () => pass(piece));
    }
  }

  /** This end has closed the connection. What is still on its way does not keep the process alive. */
  abandon(): void {
    this.#isAbandoned = true;
  }

  clear(): void {
    clearTimeout(this.#timer);
    this.#pieces = [];
    this.#bytes = 0;
  }

  #due(bytes: number, cameMs: number): number {
    const link = this.#link;
    if (link.bytesPerSecond !== undefined)
      this.#freeMs = Math.max(this.#freeMs, cameMs) + (bytes * 1000) / link.bytesPerSecond;
    const ready = link.bytesPerSecond === undefined ? cameMs : this.#freeMs;
    this.#lastDueMs = Math.max(this.#lastDueMs, ready + latenessMs(link, this.#random));
    return this.#lastDueMs;
  }

  run(): void {
    if (this.#running) return;
    this.#running = true;
    clearTimeout(this.#timer);
    let passed = 0;
    for (;;) {
      const piece = this.#pieces[0];
      if (piece === undefined || this.#held || this.#link.cut) break;
      const waitMs = piece.dueMs - performance.now();
      if (waitMs > 0) {
        this.#timer = setTimeout(() => this.run(), waitMs);
        if (this.#isAbandoned) this.#timer.unref();
        break;
      }
      this.#pieces.shift();
      this.#bytes -= piece.bytes;
      passed++;
      piece.pass();
    }
    this.#running = false;
    if (passed > 0) this.#moved();
  }
}

function same(a: LinkState, b: LinkState): boolean {
  return (
    a.cut === b.cut &&
    a.delayMs === b.delayMs &&
    a.jitterMs === b.jitterMs &&
    a.loss === b.loss &&
    a.bytesPerSecond === b.bytesPerSecond
  );
}
