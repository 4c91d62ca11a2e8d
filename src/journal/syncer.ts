/**
 * What a JournalNode does about finalized segments that it missed: now and then it asks the next of its peers for a
 * list and fetches what it lacks, one segment after another. Decides only; syncer-shell.ts asks, fetches and hands over
 * to the journal, which takes nothing that is not known to be on a majority. Mirrors
 * org.apache.hadoop.hdfs.qjournal.server.JournalNodeSyncer.
 */
import type { Machine, TimerEffect, TimerInput } from '../base/machine.js';
import type { RemoteEditLog } from './state/types.js';

export type SyncerInput =
  /** The journal is open, and it has peers. */
  | { readonly type: 'opened' }
  | {
      readonly type: 'listed';
      readonly own: readonly RemoteEditLog[];
      /** What the journal knows to be on a majority: of more it takes nothing on a peer's word. */
      readonly committedTxid: bigint | undefined;
      readonly theirs: readonly RemoteEditLog[];
    }
  /** The segment is here. */
  | { readonly type: 'fetched' }
  /** The journal is not formatted, the peer does not answer, or the segment could not be had or is not taken. */
  | { readonly type: 'failed'; readonly reason: string }
  | TimerInput<'round'>;

export type SyncerEffect =
  /** Answered by `listed` or `failed`. */
  | { readonly type: 'list'; readonly peer: number }
  /** Answered by `fetched` or `failed`. */
  | { readonly type: 'fetch'; readonly peer: number; readonly segment: RemoteEditLog }
  | { readonly type: 'log'; readonly level: 'info' | 'debug'; readonly message: string }
  | TimerEffect<'round'>;

export class Syncer implements Machine<SyncerInput, SyncerEffect> {
  readonly #peers: readonly string[];
  readonly #intervalMs: number;
  #peer = 0;
  #missing: readonly RemoteEditLog[] = [];

  /** `peers`: for messages; at least one. */
  constructor(peers: readonly string[], intervalMs: number) {
    this.#peers = peers;
    this.#intervalMs = intervalMs;
  }

  step(input: SyncerInput): readonly SyncerEffect[] {
    switch (input.type) {
      case 'opened':
      case 'timer':
        return [{ type: 'list', peer: this.#peer }];
      case 'listed':
        this.#missing = missingSegments(input);
        return this.#next();
      case 'fetched': {
        const { startTxid, endTxid } = this.#missing[0]!;
        this.#missing = this.#missing.slice(1);
        const message = `fetched segment ${startTxid}-${endTxid}, which was missing, from ${this.#peers[this.#peer]}`;
        return [{ type: 'log', level: 'info', message }, ...this.#next()];
      }
      case 'failed': {
        // Of a peer that is down only those want to hear who look for it.
        const level = this.#missing.length === 0 ? 'debug' : 'info';
        const message = `stopped syncing from ${this.#peers[this.#peer]} until the next round: ${input.reason}`;
        return [{ type: 'log', level, message }, ...this.#rest()];
      }
    }
  }

  #next(): readonly SyncerEffect[] {
    const [segment] = this.#missing;
    return segment === undefined ? this.#rest() : [{ type: 'fetch', peer: this.#peer, segment }];
  }

  /** Until the next peer's turn. */
  #rest(): readonly SyncerEffect[] {
    this.#missing = [];
    this.#peer = (this.#peer + 1) % this.#peers.length;
    return [{ type: 'setTimer', timer: 'round', delayMs: this.#intervalMs }];
  }
}

/** Finalized segments never change: the first transaction tells them apart. */
function missingSegments({
  own,
  committedTxid = 0n,
  theirs,
}: SyncerInput & { type: 'listed' }): readonly RemoteEditLog[] {
  const here = new Set(own.map(({ startTxid }) => startTxid));
  return theirs.filter(
    ({ startTxid, endTxid, isInProgress }) => !isInProgress && endTxid <= committedTxid && !here.has(startTxid),
  );
}
