/** What an observer has established about one outage. Results and labs store it, and every view then shows it. */

export interface ObservedOutage {
  readonly nameservice: string;
  /** A `run` is a drill or a round of `kill-active`. */
  readonly observer: 'run' | 'dashboard';
  /** Milliseconds since 1970. */
  readonly startMs: number;
  /** A lower bound unless `isOver`. */
  readonly durationMs: number;
  readonly durationFrom: 'writer' | 'events';
  readonly isOver: boolean;
  readonly from: string;
  /** Null if its end was not observed. */
  readonly to: string | null;
  readonly cause: string;
  /** The cause of its first failover. Null without one. */
  readonly failoverCause: string | null;
  /** The parts of those two, if they have several. Without this, a cause is one part. */
  readonly causeParts?: readonly string[];
  readonly failoverCauseParts?: readonly string[];
  readonly prolongedBy: readonly {
    readonly fault: string;
    readonly phase: string | null;
    readonly ms: number;
    /** What the fault had left behind, such as `nn2 aborted`. */
    readonly effect?: string | undefined;
  }[];
}
