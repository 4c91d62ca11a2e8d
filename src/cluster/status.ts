/**
 * What a lab looks like at one moment, as plain data: what an observer sees of any cluster, and beside it what this
 * machine knows of the processes. `halab status --json`, the dashboard and the scripts read it; probe.ts fills it.
 */
import type { FaultInForce } from '../base/fault.js';
import type { FileDamage } from '../base/file-damage.js';
import type { ClusterState, ProcessState, RoleState, Unavailable } from '../observe/cluster-state.js';
import type { ApacheRuntime, UpgradeStatus } from './plan/plan.js';

export type { ProcessState, Unavailable, UpgradeStatus };

/** A running process that does not answer is starting, hung or cut off. */
export interface RoleStatus extends RoleState {
  readonly pid: number | undefined;
  readonly state: ProcessState;
  readonly uptimeMs: number | undefined;
  /** Proportional set size of the process; undefined where the system does not tell. */
  readonly pssKb: number | undefined;
  /** The release, if the role is one of Apache's daemons. */
  readonly runtime?: ApacheRuntime;
}

export interface HostStatus {
  readonly name: string;
  readonly address: string;
  readonly roles: readonly RoleStatus[];
}

export interface LabStatus extends ClusterState {
  readonly name: string;
  /** The lab's state directory. */
  readonly dir: string;
  /** Milliseconds since 1970 of the last `up`; undefined if it was never up. */
  readonly startedAt: number | undefined;
  /** The name that `status --json` has had for `observedAtMs` from the beginning. */
  readonly probedAt: number;
  readonly profile: 'production' | 'fast';
  /** Sum over all processes, where known. */
  readonly pssKb: number | undefined;
  /** What is broken on purpose now. */
  readonly faults: readonly FaultInForce[];
  /** Absent unless a role has moved to a newer release, and that upgrade is not complete. */
  readonly upgrades?: readonly UpgradeStatus[];
  /** Present if an event file or log that this status rests on is damaged or unreadable. */
  readonly damage?: readonly FileDamage[];
  readonly hosts: readonly HostStatus[];
}
