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
  /** How much of the phase it took. A timer can have started before the phase. Absent from older recordings. */
  readonly waitedMs?: number;
}

/** Time that events explain although no configured timer expired, such as a slow fencing script. */
export interface PhaseDelay {
  readonly phase: Phase;
  readonly text: string;
  readonly ms: number;
}

/** The runs of one fencing method that had the same outcome. */
export interface FencingRun {
  /** The ZKFC that ran it. */
  readonly by: string;
  readonly target: string;
  /** As dfs.ha.fencing.methods spells it, or `transitionToStandby`. */
  readonly method: string;
  readonly succeeded: boolean;
  readonly timedOut: boolean;
  readonly count: number;
}

export interface Holdup {
  readonly fault: string;
  /** Null if no failover was under way. */
  readonly phase: Phase | null;
  readonly ms: number;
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
  readonly delays?: readonly PhaseDelay[];
  /** The part of each phase that no wait or delay covers. It includes ordinary work. */
  readonly unexplainedMs?: Readonly<Partial<Record<Phase, number>>>;
  /** The fencing methods that ran, in the order of their last run. */
  readonly fencing?: readonly FencingRun[];
  /** Present if a NameNode was chosen and did not become active. The length of `phase` includes `ms`. */
  readonly failedPromotions?: readonly {
    readonly phase: Phase;
    readonly candidates: readonly string[];
    readonly ms: number;
  }[];
  /** The faults that its outage waited for, the longest first, each with the phase that it delayed most. */
  readonly prolongedBy?: readonly Holdup[];
  /** Adjacent phases that occurred, but whose lengths Apache's logs do not show. The total includes them. */
  readonly unknownPhases?: readonly Phase[];
  /** True if the old active became standby on request, so that nothing failed or was fenced. Otherwise absent. */
  readonly graceful?: boolean;
  /** True if the old active's ZKFC left the election although no health check had failed. Otherwise absent. */
  readonly leftHealthy?: boolean;
  /** Present if no NameNode was active while a standby waited for the session of a stopped ZKFC to expire. */
  readonly stoppedZkfc?: { readonly id: string; readonly waitedMs: number };
}

export function withUnknownPhases(failover: Failover, unknownPhases: readonly Phase[]): Failover {
  if (unknownPhases.length === 0) return failover;
  const phases = { ...failover.times.phases, ...Object.fromEntries(unknownPhases.map((phase) => [phase, undefined])) };
  return { ...failover, times: { ...failover.times, phases }, unknownPhases };
}
