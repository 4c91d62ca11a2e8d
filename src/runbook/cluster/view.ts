/** What `--cluster` knows of a real cluster: its files, one poll, and the variables that are settled so far. */
import { hasCode } from '../../base/errors.js';
import type { Configuration } from '../../config/hadoop/contract.js';
import { parseQuorumJournal, SHARED_EDITS } from '../../config/hadoop/nameservice.js';
import type { ClusterState, RoleState } from '../../observe/cluster-state.js';
import { rolesOf } from '../../observe/cluster-state.js';
import type { Daemon, WatchTarget } from '../../observe/watch/target.js';
import type { HostGroup, Variable } from '../vocabulary.js';

export type Settled = Readonly<Partial<Record<Variable, string>>>;

export interface ClusterView {
  readonly conf: Configuration;
  readonly target: WatchTarget;
  readonly state: ClusterState;
}

/** A daemon as the files and the poll show it. `host` is spelled as in the files. */
export interface Seen extends Pick<Daemon, 'nameNodeId' | 'web'> {
  readonly host: string;
  readonly state: RoleState;
}

/** In the order of the files. */
export function daemonsOf({ target, state }: ClusterView, kind: RoleState['kind']): readonly Seen[] {
  return target.daemons.flatMap((daemon) => {
    const role = rolesOf(state).find(({ id }) => id === daemon.id && daemon.kind === kind);
    return role === undefined ? [] : [{ ...daemon, host: daemon.endpoint.host, state: role }];
  });
}

/** Only a refused connection or a missing route shows that a daemon is down. */
export const isDown = ({ state }: Seen): boolean => state.unavailable === 'down';

/** The hosts of each group that the settled variables determine. */
export function hostsOf(view: ClusterView, values: Settled): Partial<Record<HostGroup, readonly string[]>> {
  const all = (kind: RoleState['kind']): readonly string[] => daemonsOf(view, kind).map(({ host }) => host);
  const hostOf = (id: string | undefined): string | undefined =>
    daemonsOf(view, 'namenode').find(({ nameNodeId }) => nameNodeId === id)?.host;
  const only = (host: string | undefined): readonly string[] | undefined => (host === undefined ? undefined : [host]);
  const except = (kind: RoleState['kind'], host: string | undefined): readonly string[] | undefined =>
    host === undefined ? undefined : all(kind).filter((each) => each !== host);
  const held = daemonsOf(view, 'namenode').filter(({ state }) => isHeld(state));
  const failed = daemonsOf(view, 'zookeeper').filter((each) => isDown(each) || each.state.mode === 'looking');
  const zookeeper = values.ZK_HOST ?? (failed.length === 1 ? failed[0]?.host : undefined);
  const groups: Partial<Record<HostGroup, readonly string[] | undefined>> = {
    'active': only(hostOf(values.ACTIVE_ID)),
    'standby': only(hostOf(values.STANDBY_ID)),
    'namenode': only(hostOf(values.AFFECTED_ID) ?? (held.length === 1 ? held[0]?.host : undefined)),
    'namenodes': all('namenode'),
    'other-namenodes': except('namenode', hostOf(values.ACTIVE_ID)),
    'journalnode': only(values.JN_HOST),
    'good-journalnode': only(values.GOOD_JN_HOST),
    'journalnodes': all('journalnode').length > 0 ? all('journalnode') : undefined,
    'other-journalnodes': except('journalnode', values.JN_HOST),
    'zookeeper': only(zookeeper),
    'other-zookeepers': except('zookeeper', zookeeper),
    'new': only(values.NEW_HOST),
  };
  return Object.fromEntries(Object.entries(groups).filter(([, hosts]) => hosts !== undefined));
}

/** In the safe mode that only a command ends. */
export const isHeld = ({ safeModeReason }: RoleState): boolean =>
  safeModeReason === 'manual' || safeModeReason === 'resources';

/** Undefined if `read` refuses the configuration. */
export function unlessInvalid<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (hasCode(error, 'BAD_CONFIG')) return undefined;
    throw error;
  }
}

/** Undefined if the shared edits are not on JournalNodes. */
export const quorumJournalOf = (edits = ''): ReturnType<typeof parseQuorumJournal> | undefined =>
  unlessInvalid(() => parseQuorumJournal(edits, SHARED_EDITS));
