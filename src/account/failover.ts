/** The account of a finished failover, as results and recordings store it. */

export const PHASES = ['detect', 'expire', 'elect', 'fence', 'recover', 'catchUp', 'serve'] as const;
export type Phase = (typeof PHASES)[number];

export interface FailoverTimes {
  readonly totalMs: number;
  /** The length of each phase, or undefined if it did not occur. The lengths add up to the total. */
  readonly phases: Readonly<Record<Phase, number | undefined>>;
}

/** A configured timer that ran to its end during a phase. */
export interface PhaseWait {
  readonly phase: Phase;
  readonly key: string;
  readonly valueMs: number;
  /** How many times it ran. */
  readonly count: number;
  /** Where the value comes from, such as `default` or `profile fast`. */
  readonly source: string;
}

export interface Failover {
  readonly from: string | undefined;
  readonly to: string;
  /** When its cause occurred, in milliseconds since the run began. */
  readonly beganMs: number;
  /** The injected fault that led to it, or undefined if there was none. */
  readonly cause: string | undefined;
  readonly times: FailoverTimes;
  /** The timers that governed its phases. Absent from older recordings. */
  readonly waits?: readonly PhaseWait[];
  /**
   * Whether the new active acknowledged an HDFS write. If not, there is no `serve` phase, and the total ends with the
   * promotion. Absent from older recordings.
   */
  readonly writeAcknowledged?: boolean;
}
