/** The answer to the question: if the active NameNode dies now, will HDFS come back? */
import type { Condition } from '../conditions/condition.js';
import type { FileEdit, TypedCommand } from '../observe/cluster-state.js';
import type { CONDITIONS } from './conditions.js';

/** `at-risk`: a failover works, but slowly or without redundancy. */
export type ReadinessVerdict = 'ready' | 'at-risk' | 'not-ready' | 'unknown';

export type FindingId = keyof typeof CONDITIONS;

export interface Remedy {
  readonly nextStep: string;
  /** The arguments of the `halab` command that performs the next step in a lab. */
  readonly command?: string | undefined;
  /** The condition is expected to end without any action. */
  readonly transient: boolean;
  /** Every repair could lose data, so there is no command. */
  readonly needsDecision?: boolean;
  /** With `needsDecision`, in a lab: the next step of the usual cure, and the data that the cure discards. */
  readonly cure?: Pick<Remedy, 'nextStep' | 'command'> & { readonly discards: string };
  /** In a lab: the same step as commands for its hosts' shells, in order. */
  readonly typed?: readonly TypedCommand[];
  /** In a lab: the step is to edit a file. */
  readonly edit?: FileEdit;
}

/** A RootCause is a process or a whole host that is down or paused, an injected fault or unusable storage. */
export interface RootCause {
  readonly type: 'down' | 'paused' | 'host' | 'fault' | 'storage';
  /** The role's id, the host's name or the fault's id. */
  readonly target: string;
  readonly summary: string;
}

/** Why a role exited or is refused, as in `nn1`, `aborted` and the exit's summary. Without a verb, a whole clause. */
export interface Reason {
  readonly role?: string;
  readonly verb?: 'aborted' | 'exited' | 'reports' | 'has' | 'needs';
  readonly text: string;
}

export interface ReadinessFinding extends Remedy {
  readonly id: FindingId;
  readonly severity: 'at-risk' | 'not-ready';
  readonly nameservice: string;
  readonly roles: readonly string[];
  readonly summary: string;
  readonly evidence: string;
  /** The condition's consequence, with the roles and figures of this case. */
  readonly consequence: string;
  readonly condition: Condition;
  /** HDFS cannot acknowledge a write now, whether or not a failover would work. */
  readonly blocksWrites: boolean;
  /** Empty if the evidence shows none. */
  readonly rootCauses: readonly RootCause[];
  /** Of `no-active`: the causes that are settings or states, such as `the fencing command always fails`. */
  readonly otherCauses?: readonly string[];
  /** No NameNode is active, and this finding is one reason. */
  readonly blocksPromotion?: boolean;
  /** What the cluster has lost, without the reason: `no standby`. Absent if the summary is only a reason. */
  readonly impact?: string;
  /** The effect with the root causes in place of the symptoms: `no standby (m1 is isolated)`. */
  readonly causeSummary?: string;
  /** The summary's own words describe the root causes. */
  readonly namesCauses: boolean;
  /** The part of the evidence that says why roles exited or are refused. */
  readonly reasons?: readonly Reason[];
  /** The condition's remedies add to the next step. */
  readonly hasFurtherRemedies: boolean;
}

export interface Unverified {
  /** The finding that could be neither confirmed nor ruled out. */
  readonly id: FindingId;
  readonly nameservice: string;
  readonly summary: string;
  /** The verdict depends on it, and is `unknown` unless a finding makes it `not-ready`. */
  readonly decisive: boolean;
  /** The causes whose repair would remove the doubt. */
  readonly rootCauses?: readonly RootCause[];
  /** Of a real cluster: a link that the failover needs, such as `zkfc2 to ZooKeeper`, and what would reveal it. */
  readonly link?: string;
  readonly reveal?: string;
}

export interface Readiness {
  readonly verdict: ReadinessVerdict;
  /** Those that are `not-ready` come first. */
  readonly findings: readonly ReadinessFinding[];
  readonly unverified: readonly Unverified[];
  /** The one step to take now. Absent if the cluster is ready, or if no step is known. */
  readonly next?: Remedy;
  /** The standbys with no known obstacle of their own. The verdict says whether a failover to them would work. */
  readonly successors: readonly string[];
}
