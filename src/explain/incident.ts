/** The result of analyzing a cluster's logs. Plain JSON data: `halab explain --json` prints it. */
import type { WorkaroundCost } from '../bugs/cost.js';
import type { Phase } from '../account/failover.js';
import type { Condition } from '../conditions/condition.js';
import type { CauseName } from '../logs/problems/causes.js';
import type { Problem } from './problems/problem.js';

export type { CauseName };

export type Diagnosis = CauseName | 'cannot-tell';

export type ConsequenceName =
  | 'failover'
  | 'no-active'
  | 'namenode-aborted'
  | 'namenode-fenced'
  | 'epoch-fenced'
  | 'zkfc-exited'
  | 'safe-mode'
  | 'journalnode-dropped'
  | 'writes-failed'
  | 'reads-failed';

export const isDataFailure = (name: ConsequenceName): boolean => name === 'writes-failed' || name === 'reads-failed';

export type InterventionName = 'forced-demotion' | 'forced-promotion' | 'requested-failover' | 'forced-safe-mode-exit';

/** Distinguishes the forms of a cause that need different remedies. */
export type CauseVariant =
  // namenode-died, zkfc-lost
  | 'killed'
  | 'signal'
  | 'aborted'
  // host-lost, zk-session-lost
  | 'partitioned'
  | 'frozen'
  // fence-failed
  | 'connect-timeout'
  | 'connect-refused'
  | 'ssh-auth'
  | 'ssh-key'
  | 'fuser-missing'
  | 'script'
  | 'not-configured'
  | 'unfinished'
  // manual-failover
  | 'forced'
  // jvm-pause
  | 'gc'
  | 'host'
  // namenode-stalled
  | 'lock'
  | 'image-transfer'
  | 'group-lookup'
  // journal-timeout, zk-session-lost
  | 'slow-disk'
  | 'ensemble'
  // journal-storage
  | 'not-formatted'
  | 'no-space'
  | 'namespace-mismatch'
  | 'corrupt'
  // safe-mode, which can also be no-space
  | 'manual'
  | 'future-blocks'
  | 'extension';

export type DaemonKind = 'namenode' | 'zkfc' | 'journalnode' | 'zookeeper';

export interface LoggedDaemon {
  /** Unique within the analysis, in the lab's style: `nn1`, `zkfc1`, `jn2`, `zk3`. The cluster's own may differ. */
  readonly id: string;
  /** What reports call it: the id if the logs show it, and otherwise its kind and host, as in `nn@elm`. */
  readonly displayName: string;
  readonly kind: DaemonKind;
  readonly host: string | null;
  readonly nameservice: string | null;
  readonly version: string | null;
  /** Empty if the daemon is known only from other daemons' logs. */
  readonly files: readonly string[];
}

/** One log record that the analysis relies on. */
export interface Evidence {
  readonly file: string;
  readonly line: number;
  /** The id of the daemon that logged it. In a problem, and for a client, it can be `unknown`. */
  readonly daemon: string;
  /** The timestamp read as UTC and corrected by the daemon's clock offset. */
  readonly atMs: number | null;
  /** The name of the pattern that it matched. */
  readonly message: string;
  /** The message's first line and the later lines that matter, separated by newlines. */
  readonly text: string;
  /** What the record shows, as a short sentence. */
  readonly meaning: string;
}

/** A known bug whose signature is in the logs. */
export interface BugMatch {
  /** What `halab bugs` calls it. */
  readonly id: string;
  readonly title: string;
  /** `identified`: the whole signature is there, and the daemon ran an affected release. */
  readonly match: 'identified' | 'resembles';
  /**
   * Why it only resembles the bug. The log shows `no-version`, that of a `vendor`'s build, one that is `unlisted` in
   * the catalogue, or a `partial` signature.
   */
  readonly doubt: 'no-version' | 'vendor' | 'unlisted' | 'partial' | null;
  readonly product: 'hadoop' | 'zookeeper';
  /** The daemon's version at the time. Null if its log does not show it. */
  readonly version: string | null;
  /** Null if no later release is known to have a fix. */
  readonly fixedIn: string | null;
  /** Null if the bug has no tested workaround. */
  readonly workaroundCost: WorkaroundCost | null;
}

/** One claim about an incident. */
export interface Claim {
  readonly part: 'trigger' | 'obstacle' | 'consequence';
  readonly name: Diagnosis | ConsequenceName;
  readonly variant: CauseVariant | null;
  readonly summary: string;
  readonly evidence: readonly Evidence[];
  /** For `cannot-tell`: the causes that fit the evidence. */
  readonly candidates: readonly CauseName[];
  /** The logs that would decide between the candidates or show a deeper cause. */
  readonly missingLogs: readonly string[];
  /** Null for `cannot-tell`, and for a consequence that needs no remedy of its own. */
  readonly condition: Condition | null;
  readonly remedies: readonly string[];
  /** The configuration keys to review. */
  readonly keys: readonly string[];
  /** Present if the evidence is the signature of a known bug. */
  readonly knownBug?: BugMatch;
}

/** What an administrator did during an incident. */
export interface Intervention extends Omit<Claim, 'part' | 'name'> {
  readonly part: 'intervention';
  readonly name: InterventionName;
}

/** A timer that ran to its end during a phase. */
export interface IncidentWait {
  readonly key: string;
  /** Null if the logs do not show the value. */
  readonly valueMs: number | null;
  readonly count: number;
}

export interface IncidentPhase {
  readonly phase: Phase;
  readonly durationMs: number;
  readonly waits: readonly IncidentWait[];
  /** The part of the phase that no logged timer covers. It includes ordinary work. */
  readonly unexplainedMs?: number;
  /** The record that marks the end of the phase. */
  readonly evidence: readonly Evidence[];
}

/** The beginning of a phase that went to attempts which failed, until a later attempt had come as far. */
export interface IncidentFailedPromotion {
  /** Its length in `Incident.phases` includes `durationMs`. */
  readonly phase: Phase;
  /** The ids of the NameNodes that did not become active. */
  readonly daemons: readonly string[];
  readonly durationMs: number;
}

export interface FenceAttempt {
  /** `graceful`, `sshfence`, `shell`, `powershell`, or the name of a custom class. */
  readonly method: string;
  readonly argument: string | null;
  readonly succeeded: boolean;
  /** How many times the method ended this way. */
  readonly count: number;
  /** The length of the first such attempt. */
  readonly durationMs: number | null;
}

export interface Incident {
  /** What started it. Null if only an obstacle is present, as in a cluster that never had an active NameNode. */
  readonly trigger: Diagnosis | null;
  /** What prevented or delayed the takeover. */
  readonly obstacle: Diagnosis | null;
  /** Every obstacle, beginning with `obstacle`. */
  readonly obstacles: readonly Diagnosis[];
  readonly consequences: readonly ConsequenceName[];
  /** The daemon id of the NameNode that was active, if the logs show one. */
  readonly from: string | null;
  /** The daemon id of the NameNode that took over. Null if the logs show no takeover. */
  readonly to: string | null;
  readonly nameservice: string | null;
  /** On the same clock as `Evidence.atMs`. Null without timestamps. */
  readonly startMs: number | null;
  /** The takeover, or else the incident's last record. */
  readonly endMs: number | null;
  /** From the start to the takeover. Null without a takeover or without timestamps. */
  readonly durationMs: number | null;
  /** How much earlier or later the fault may have occurred. Null if the logs do not bound it. */
  readonly startUncertaintyMs: number | null;
  /** One sentence. */
  readonly summary: string;
  /** The trigger, the obstacles and the consequences, in that order. */
  readonly claims: readonly Claim[];
  /** In the order of their times. One that began the incident is its trigger instead. */
  readonly interventions: readonly Intervention[];
  /** The record with the exception that ended the last failed attempt to take over. Null if no attempt failed. */
  readonly failure: Evidence | null;
  /** The phases that the logs mark. After a takeover they add up to `durationMs`. */
  readonly phases: readonly IncidentPhase[];
  /**
   * Present if the logs do not show where a phase ended. Of adjacent phases in this list, only the sum of the lengths
   * in `phases` is known, and a phase can be missing there.
   */
  readonly unknownPhases?: readonly Phase[];
  /** Present if a NameNode was chosen and did not become active. */
  readonly failedPromotions?: readonly IncidentFailedPromotion[];
  /** Timer values that the logs show, in milliseconds, by configuration key. */
  readonly timers: Readonly<Record<string, number>>;
  readonly fencing: readonly FenceAttempt[];
  /** The length of the pause or stall that triggered it. */
  readonly pauseMs: number | null;
  /** The merged timeline. It includes every cited record; other repetitions are left out. */
  readonly evidence: readonly Evidence[];
  /** Limits of this diagnosis, such as an estimated start. */
  readonly notes: readonly string[];
}

/** A clock that differs from the reference daemon's, as inferred from cause and effect. */
export interface ClockOffset {
  readonly daemons: readonly string[];
  readonly reference: string;
  /** How far the clock is ahead of the reference. It has been subtracted from all times. */
  readonly offsetMs: number;
  /** Null if the logs bound the offset on one side only. */
  readonly uncertaintyMs: number | null;
  /** The part of the offset that looks like a time zone difference, or 0. */
  readonly zoneMs: number;
  readonly evidence: readonly Evidence[];
}

export interface Analysis {
  readonly incidents: readonly Incident[];
  /** Trouble that is not a failover: first what a rule classified, then the errors that nothing explains. */
  readonly problems: readonly Problem[];
  /** Why the verdict is `cannot-tell`. */
  readonly doubts: readonly string[];
  readonly daemons: readonly LoggedDaemon[];
  readonly clocks: readonly ClockOffset[];
  /** Every host name and address that the analysis identified, for redaction. */
  readonly hostNames: readonly string[];
  /** Remarks on the input as a whole, such as a log that belongs to YARN. */
  readonly notes: readonly string[];
}
