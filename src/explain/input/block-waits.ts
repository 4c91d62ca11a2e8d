/**
 * Times how long clients wait for the first report of a block that they have written. A busy NameNode logs a short wait
 * for many blocks, so the long ones must be marked before repetitions are dropped.
 */
import { BLOCK_WAIT_FRAGMENTS } from '../../logs/problems/table.js';
import type { Kept } from './repeats.js';

/** With its default retries, a client asks after 6 s, and for the last time after 12 s. */
const GIVE_UP_MS = 10_000;
const MAX_BLOCKS = 20_000;

export class BlockWaits {
  readonly #beganMs = new Map<string, number>();

  /** A record that shows a long wait gets `blockWaitMs`, and no longer counts as a repetition of the short ones. */
  mark(kept: Kept): Kept {
    const { message, time } = kept.record;
    const block = BLOCK_WAIT_FRAGMENTS.some((text) => message.includes(text)) && /blk_(-?\d+)/.exec(message)?.[1];
    if (!block || time === undefined) return kept;
    if (this.#beganMs.size >= MAX_BLOCKS) this.#beganMs.clear();
    const beganMs = this.#beganMs.get(block) ?? time;
    this.#beganMs.set(block, beganMs);
    const blockWaitMs = time - beganMs;
    return blockWaitMs < GIVE_UP_MS ? kept : { ...kept, shape: 'block wait', record: { ...kept.record, blockWaitMs } };
  }
}
