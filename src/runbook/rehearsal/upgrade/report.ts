/** What the rehearsal of an upgrade or a rollback reports besides its steps. */

/**
 * `files` are the names, attributes and block lists of files and directories. `content` is the stored files' bytes.
 * `snapshot-times` are the modification times of snapshots and of the directories that have them.
 */
export const DATA_KINDS = [
  'files',
  'content',
  'snapshots',
  'snapshot-times',
  'acls',
  'xattrs',
  'quotas',
  'open-files',
] as const;

export type DataKind = (typeof DATA_KINDS)[number];

export interface DataResult {
  readonly kind: DataKind;
  /** `not-stored`: the old release refused it, or does not record it. `not-compared`: the rehearsal ended too early. */
  readonly result: 'kept' | 'changed' | 'not-stored' | 'not-compared';
  /** With `not-stored`: why, usually as the NameNode's error. */
  readonly reason?: string | undefined;
}

export interface Difference {
  readonly kind: DataKind;
  readonly path: string;
  /** Absent if the path did not exist, or had nothing of this kind. */
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

export interface DaemonError {
  readonly role: string;
  /** The release that is installed for it. */
  readonly version: string;
  readonly running: boolean;
  /** The last error in its log. */
  readonly error: string;
}

export interface UpgradeReport {
  readonly from: string;
  readonly to: string;
  /** The printed steps that were begun, each with the time of its commands on all hosts. */
  readonly stepTimes: readonly { readonly number: number; readonly tookMs: number }[];
  /**
   * The longest time without an acknowledged write during the printed steps, and the step in which it began. Absent if
   * none was begun.
   */
  readonly longestOutage?: { readonly lengthMs: number; readonly step: number } | undefined;
  /** The last point of return is just before this step. `passed` is true once the step's commands have begun. */
  readonly pointOfNoReturn: { readonly step: number; readonly passed: boolean };
  /** Whether anything that the runbook promises to keep was lost or changed. */
  readonly lost: 'yes' | 'no' | 'unknown';
  /** After a rollback: how many acknowledged writes it discarded, as it must. */
  readonly discardedWrites?: number | undefined;
  /** How many paths were compared, including those in snapshots. */
  readonly comparedPaths: number;
  readonly data: readonly DataResult[];
  /** A long list is shortened. */
  readonly differences: readonly Difference[];
  readonly differenceCount: number;
  /** After a failed step: the errors of the daemons that have exited, or that logged one during the step. */
  readonly daemonErrors: readonly DaemonError[];
}
