/**
 * When the standby saves what it has applied as an image: every dfs.namenode.checkpoint.period, or sooner when
 * dfs.namenode.checkpoint.txns were applied since the last one. And how the image that a rolling upgrade could go back
 * to gets to the active: offered until it is taken. Mirrors
 * org.apache.hadoop.hdfs.server.namenode.ha.StandbyCheckpointer.
 */
import type { Machine, TimerEffect, TimerInput } from '../../base/machine.js';

export type CheckpointerInput =
  | { readonly type: 'start' }
  | { readonly type: 'stop' }
  /** How far the namespace and the newest image go, and whether a block is about to be truncated. */
  | { readonly type: 'seen'; readonly txid: bigint; readonly imageTxid: bigint; readonly isTruncating?: boolean }
  /** The image is saved and offered, or it was tried in vain. */
  | { readonly type: 'saved' }
  /** The image could not be written. The checkpoint stays due. */
  | { readonly type: 'notSaved' }
  /** There is an image to go back to. */
  | { readonly type: 'rollbackSaved' }
  /** Somebody took it, or had it, or else nobody did. */
  | { readonly type: 'rollbackOffered'; readonly isTaken: boolean }
  | TimerInput<'check' | 'offer'>;

export type CheckpointerEffect =
  /** Answered by `seen`. */
  | { readonly type: 'look' }
  /** Nobody waits for it: a transition may come meanwhile. Answered by `saved` or `notSaved`. */
  | { readonly type: 'save' }
  /** Does not wait for an image that is being saved. Answered by `rollbackOffered`. */
  | { readonly type: 'offerRollback' }
  | { readonly type: 'say'; readonly text: string }
  | TimerEffect<'check' | 'offer'>;

export interface CheckpointerOptions {
  readonly checkPeriodMs: number;
  readonly periodMs: number;
  readonly txns: number;
  /** The first look finds that one is due. */
  readonly atOnce?: boolean;
}

const NOTHING: readonly CheckpointerEffect[] = [];

export class StandbyCheckpointer implements Machine<CheckpointerInput, CheckpointerEffect> {
  readonly #options: CheckpointerOptions;
  #lastMs = 0;
  #saving = false;
  #isOn = false;

  constructor(options: CheckpointerOptions) {
    this.#options = options;
  }

  step(input: CheckpointerInput, nowMs: number): readonly CheckpointerEffect[] {
    switch (input.type) {
      case 'start':
        this.#lastMs = this.#options.atOnce === true ? nowMs - this.#options.periodMs : nowMs;
        this.#isOn = true;
        return [this.#again()];
      case 'stop':
        this.#isOn = false;
        return [
          { type: 'clearTimer', timer: 'check' },
          { type: 'clearTimer', timer: 'offer' },
        ];
      case 'rollbackSaved':
        // Whoever is becoming the active needs it himself.
        return this.#isOn ? [{ type: 'offerRollback' }] : NOTHING;
      case 'rollbackOffered':
        if (input.isTaken || !this.#isOn) return NOTHING;
        return [{ type: 'setTimer', timer: 'offer', delayMs: this.#options.checkPeriodMs }];
      case 'timer':
        if (input.timer === 'offer') return [{ type: 'offerRollback' }];
        return this.#saving ? [this.#again()] : [this.#again(), { type: 'look' }];
      case 'seen':
        return this.#seen(input, nowMs);
      case 'saved':
        this.#saving = false;
        // Of a long one the end counts: the active refuses the next image if it comes too soon after this one.
        this.#lastMs = nowMs;
        return NOTHING;
      case 'notSaved':
        this.#saving = false;
        return NOTHING;
    }
  }

  #seen(
    { txid, imageTxid, isTruncating }: CheckpointerInput & { type: 'seen' },
    nowMs: number,
  ): readonly CheckpointerEffect[] {
    const { txns, periodMs } = this.#options;
    const newTxns = txid - imageTxid;
    const sinceMs = nowMs - this.#lastMs;
    if (Number(newTxns) < txns && sinceMs < periodMs) return NOTHING;
    // An image has no place for a truncation under way: whoever started from it would not carry that out.
    if (isTruncating === true && sinceMs < 2 * periodMs)
      return [{ type: 'say', text: 'A checkpoint is due, and waits for the end of a truncation' }];
    const why =
      Number(newTxns) >= txns
        ? `there have been ${newTxns} txns since the last checkpoint, which exceeds the configured threshold ${txns}`
        : `it has been ${Math.floor(sinceMs / 1000)} seconds since the last checkpoint, which exceeds the configured ` +
          `interval ${Math.floor(periodMs / 1000)}`;
    const told: CheckpointerEffect = { type: 'say', text: `Triggering checkpoint because ${why}` };
    if (newTxns === 0n) {
      this.#lastMs = nowMs;
      const text =
        'A checkpoint was triggered but the Standby Node has not received any transactions since the last checkpoint ' +
        `at txid ${txid}. Skipping...`;
      return [told, { type: 'say', text }];
    }
    this.#saving = true;
    return [told, { type: 'save' }];
  }

  #again(): CheckpointerEffect {
    return { type: 'setTimer', timer: 'check', delayMs: this.#options.checkPeriodMs };
  }
}
