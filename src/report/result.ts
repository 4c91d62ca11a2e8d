/**
 * How a run ended: the verdict, and all that is told about it. Plain data: what `--json` prints, what a recording keeps
 * beside its entries, what reports are made of.
 */
import type { RunMeta } from '../recorder/run-file.js';
import type { StubGaps } from '../base/not-tested.js';
import type { ObservedOutage } from '../base/observed-outage.js';
import type { Violation } from '../checks/check.js';
import type { AllDown, RoleEffect } from '../account/effects.js';
import type { Failover } from '../account/failover.js';
import type { UncountedPeriod } from '../workload/durable.js';
import type { OutsideCommand } from './outside.js';

export interface ExpectationResult {
  /** As the drill says it. */
  readonly text: string;
  /** Line of the drill's file. */
  readonly line: number;
  readonly held: boolean;
  /** When it was decided, milliseconds since the run began. */
  readonly atMs: number;
  /** What was seen instead, or how it came about. */
  readonly detail: string;
}

/** An expectation or an invariant that the run could not observe. It has neither passed nor failed. */
export interface NotChecked {
  readonly of: 'expectation' | 'invariant';
  /** The expectation as the drill words it, or the invariant's name. */
  readonly text: string;
  /** An expectation's position among those of the drill, from 0, and its line. */
  readonly index?: number;
  readonly line?: number;
  readonly reason: string;
}

/** An expectation of a bundled drill that does not apply to the user's files. It does not change the verdict. */
export interface LeftOut {
  readonly text: string;
  readonly line: number;
  readonly reason: string;
}

/** How a bundled drill was changed for the user's files. */
export interface Adaptation {
  readonly leftOut: readonly LeftOut[];
  /** Sentences about its time limits and its settings. */
  readonly notes: readonly string[];
}

export interface StepResult {
  readonly index: number;
  readonly text: string;
  readonly line: number;
  /** Milliseconds since the run began. */
  readonly begunMs: number;
  readonly doneMs: number | undefined;
  readonly error?: string;
}

export interface WriteCounts {
  readonly acknowledged: number;
  readonly retried: number;
  readonly failed: number;
}

/** What the clients saw. The counts are sums over HDFS and ZooKeeper. Older recordings lack the optional fields. */
export interface ClientView extends WriteCounts {
  /** Absent without an HDFS writer. */
  readonly hdfs?: WriteCounts;
  /** Absent without a ZooKeeper writer. */
  readonly zooKeeper?: WriteCounts;
  /**
   * The longest time without an acknowledged write while writes were wanted. The writes in `uncounted` do not end it.
   * With `outageOpen`, a lower bound.
   */
  readonly longestOutageMs: number;
  readonly longestOutageAtMs: number;
  /** Whether the run ended during an outage: no write issued after the last step was acknowledged. */
  readonly outageOpen?: boolean;
  /** With `outageOpen`: the last acknowledgement that counts, in milliseconds since the run began. */
  readonly openSinceMs?: number;
  /** The longest outage of the ZooKeeper writer. With `ensembleOutageOpen`, a lower bound. */
  readonly ensembleOutageMs?: number;
  readonly ensembleOutageOpen?: boolean;
  /** Whether the acknowledged writes were read back. If not, an empty `lost` proves nothing. */
  readonly readBack?: boolean;
  /** What was acknowledged and is not there, in words. A long list is shortened. */
  readonly lost: readonly string[];
  /** The length of `lost` before it was shortened. */
  readonly lostCount?: number;
  /** The longest periods whose acknowledgements do not end an outage, in milliseconds since the run began. */
  readonly uncounted?: readonly UncountedPeriod[];
}

/** A known bug of Apache's that explains lost writes. */
export interface LossCause {
  /** Its id in `halab bugs`. */
  readonly bug: string;
  /** How many of the lost writes it explains. */
  readonly writes: number;
  readonly evidence: string;
  /** Which clients can lose a write in this way. */
  readonly exposed: string;
}

/** A period that a NameNode spent in safe mode, in milliseconds since the run began. */
export interface SafeModePeriod {
  readonly nameNode: string;
  readonly fromMs: number;
  /** Absent if safe mode was still on when the run ended. */
  readonly toMs?: number;
}

/** The command of `kill-active --with`, and what happened until halab began to restore the lab. */
export interface TestedCommand {
  readonly line: string;
  /** The host on which it ran, or `client`. */
  readonly host: string;
  /** Null if halab killed it. */
  readonly exitCode: number | null;
  readonly timedOut: boolean;
  readonly durationMs: number;
  /** The end of its standard output and standard error. */
  readonly output: string;
  /** Each NameNode's state before the command: `active`, `standby` or `observer`. */
  readonly before: Readonly<Record<string, string>>;
  /** In the order of time, including what the command did not cause. */
  readonly effects: readonly RoleEffect[];
  /** Descriptions of the faults that were injected, as with `halab net`. */
  readonly faults: readonly string[];
  /** When each of them began. Older recordings lack this field and the next ones. */
  readonly faultsAtMs?: readonly number[];
  /** The periods in which every NameNode was down. */
  readonly allDown?: readonly AllDown[];
  /** Whether halab killed background processes that the command had left. */
  readonly backgroundKilled?: boolean;
}

export interface RunResult extends RunMeta, StubGaps {
  /** As its recording is called; of one that is not recorded: drill and seed. */
  readonly id: string;
  readonly durationMs: number;
  /**
   * `failed`: an expectation or a promise did not hold. `broken`: the drill could not be carried out. `inconclusive`:
   * nothing failed, but an expectation could not be checked.
   */
  readonly verdict: 'passed' | 'failed' | 'broken' | 'inconclusive';
  /** Why it is broken. */
  readonly error?: string;
  /** It is broken because the user interrupted it. */
  readonly interrupted?: true;
  readonly steps: readonly StepResult[];
  readonly expectations: readonly ExpectationResult[];
  readonly violations: readonly Violation[];
  /** Present if it is not empty, or a role is one of Apache's daemons. These are not among `expectations`. */
  readonly notChecked?: readonly NotChecked[];
  /** Present if a bundled drill ran on the user's files. */
  readonly adapted?: Adaptation;
  /** If a storm drew faults: the text of a drill file that lists them. */
  readonly replay?: string;
  readonly command?: TestedCommand;
  /** Present if a command or script left the lab, or was stubbed or refused. */
  readonly outside?: readonly OutsideCommand[];
  readonly failovers: readonly Failover[];
  /** In the order of time. Absent from older recordings. */
  readonly outages?: readonly ObservedOutage[];
  readonly client: ClientView | undefined;
  /** Present if the evidence of a known bug fits lost writes. */
  readonly lossCause?: LossCause;
  /** Absent from older recordings. */
  readonly safeMode?: readonly SafeModePeriod[];
  /** The NameNode that acknowledged a test write after all faults were healed. */
  readonly writableAfterHealing?: string;
  /** What happened, in sentences: how the failure was detected, how the old active was fenced, which roles exited. */
  readonly explanation: readonly string[];
}
