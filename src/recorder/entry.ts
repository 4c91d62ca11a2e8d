/**
 * What a recording holds: everything that happened in one run of a drill, a round or a lab's life, one entry a fact,
 * ordered by time. Plain JSON once bigints are decimal strings.
 */
import type { LabEvent } from '../base/events.js';
import type { FaultInForce } from '../base/fault.js';

export interface OperationFact {
  /** `mkdirs`, `rename`, `setData`, … */
  readonly operation: string;
  readonly path: string;
  /** Issued so long before the entry's own time, milliseconds. */
  readonly tookMs: number;
  readonly outcome: 'acknowledged' | 'failed';
  /** The server that answered. */
  readonly by?: string;
  /** How often it was tried again before this outcome. */
  readonly retries: number;
  readonly error?: string;
}

/**
 * Operations of one client within a second, told together: a recording keeps so many singly, and no more. The entry's
 * own time is that of the last one.
 */
export interface OperationsFact {
  readonly acknowledged: number;
  readonly failed: number;
  readonly retries: number;
  /** Wall clock of the first. */
  readonly firstMs: number;
  /** First and last acknowledgement; undefined if there was none. */
  readonly firstAckMs: number | undefined;
  readonly lastAckMs: number | undefined;
  /** The longest time between two acknowledgements among them, and when it began. */
  readonly longestPauseMs: number;
  readonly longestPauseAtMs: number;
  readonly slowestMs: number;
}

export type Fact =
  | { readonly kind: 'event'; readonly event: LabEvent }
  /** How an observer saw a role; only when that changed. */
  | {
      readonly kind: 'state';
      readonly state: string;
      readonly detail: string;
      /**
       * Epochs and positions as decimal strings, and the lock holder's `session` in hexadecimal. Absent in older
       * recordings.
       */
      readonly position?: Readonly<
        Partial<Record<'epoch' | 'zxid' | 'txid' | 'promisedEpoch' | 'writerEpoch' | 'session', string>>
      >;
    }
  | { readonly kind: 'fault'; readonly phase: 'begun' | 'ended'; readonly fault: FaultInForce }
  /** What was done to roles at one moment: kill, pause, start, wipe, … in the drill's words. */
  | { readonly kind: 'action'; readonly text: string; readonly targets: readonly string[] }
  | { readonly kind: 'operation'; readonly operation: OperationFact }
  | { readonly kind: 'operations'; readonly operations: OperationsFact }
  | {
      readonly kind: 'step';
      readonly index: number;
      readonly phase: 'begun' | 'done' | 'failed';
      readonly text: string;
    }
  | { readonly kind: 'log'; readonly level: 'warn' | 'error'; readonly text: string }
  | { readonly kind: 'verdict'; readonly verdict: 'passed' | 'failed'; readonly text: string };

export type Entry = Fact & {
  /** The arena's wall clock, milliseconds since 1970. */
  readonly wallMs: number;
  /** Whom it is about: `nn1`, `client-1`, `drill`. */
  readonly role: string;
};
