/** What `halab up` reports if it returns while HDFS is in safe mode. */
import { serves } from '../base/cluster-map.js';
import { durationText } from '../base/duration.js';
import { type ClusterState, rolesOf, type SafeModeReason, servicesOf } from '../observe/cluster-state.js';

export interface SafeModeNote {
  readonly nameservice: string;
  readonly nameNode: string;
  readonly reason: SafeModeReason | undefined;
  /** Known only during the extension. It is rounded down to seconds. */
  readonly leftMs: number | undefined;
}

/** The active NameNodes that are in safe mode. In a nameservice without one, any NameNode counts. */
export function safeModeNotes(state: ClusterState): readonly SafeModeNote[] {
  return servicesOf(state).flatMap(({ nameservice, active }) =>
    rolesOf(state)
      .filter((role) => role.safeMode === true && serves(role, nameservice) && (active ?? role.id) === role.id)
      .map(({ id: nameNode, safeModeReason: reason, safeModeLeftMs: leftMs }) => ({
        nameservice,
        nameNode,
        reason,
        leftMs,
      })),
  );
}

const REASONS: Readonly<Record<SafeModeReason, string>> = {
  starting: 'until it has read the shared edits',
  'block-reports': 'until the DataNodes report enough blocks',
  extension: 'until dfs.namenode.safemode.extension ends',
  manual: 'because safe mode was turned on manually',
  resources: 'because it is low on disk space',
  'future-blocks': 'because it found blocks with future generation stamps',
};

export function safeModeText({ nameNode, reason, leftMs }: SafeModeNote): string {
  const why =
    leftMs === undefined
      ? reason && REASONS[reason]
      : `for about ${durationText(leftMs + 1000, 0)} (dfs.namenode.safemode.extension)`;
  return `${nameNode} rejects writes${why === undefined ? '' : ` ${why}`}`;
}
