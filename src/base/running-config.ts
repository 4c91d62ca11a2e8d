/**
 * The settings that decide whether a role can take part in a failover. A role reports them when it starts, because its
 * files may change while it runs.
 */
import type { QuorumGroups } from './quorum.js';

/** A fencing method without its command line, which may contain a password. */
export type FenceOutline =
  | { readonly type: 'ssh'; readonly port: number }
  /** A command whose result is known without running it, such as `/bin/true`. */
  | { readonly type: 'constant'; readonly succeeds: boolean; readonly takesMs: number }
  /** A command with a comma, which a ZKFC rejects without running it. */
  | { readonly type: 'split' }
  | { readonly type: 'script' };

export interface RunningConfig {
  readonly zookeeper?: {
    /** The server ids of the voting members. */
    readonly voters: readonly number[];
    /** Groups and weights replace the simple majority. */
    readonly isHierarchical: boolean;
    /** Absent without groups, and if the role was started by release 0.5.0 or an earlier one. */
    readonly groups?: QuorumGroups;
    readonly tickMs: number;
  };
  readonly namenode?: {
    /** Negative if the standby never asks for a roll. */
    readonly rollPeriodMs: number;
    readonly tailPeriodMs: number;
    readonly tailsInProgress: boolean;
    readonly checkpointPeriodMs: number;
    readonly checkpointTxns: number;
    readonly checkpointCheckMs: number;
    /** The shortest timeout of a call to the JournalNodes. */
    readonly journalTimeoutMs: number;
    readonly minReplication: number;
    /** Present if dfs.ha.nn.not-become-active-in-safemode is true. */
    readonly isUnhealthyInSafeMode?: true;
  };
  readonly zkfc?: {
    readonly fencing: readonly FenceOutline[];
    /** The service address of each NameNode, by its configured id. */
    readonly nameNodes: Readonly<Record<string, { readonly host: string; readonly port: number }>>;
    /** ha.zookeeper.quorum */
    readonly servers: readonly { readonly host: string; readonly port: number }[];
    readonly sessionTimeoutMs: number;
    readonly healthTimeoutMs: number;
    /** Absent if the role was started by release 0.8.0 or an earlier one. */
    readonly threadDumpTimeoutMs?: number;
  };
}
