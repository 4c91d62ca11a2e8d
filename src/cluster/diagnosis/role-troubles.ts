/** Adds to a lab's state why its roles are down or refused. Live and simulated labs differ only in their sources. */
import type { StampedEvent } from '../../base/events.js';
import { explainExit, explainRefusal, type Complaint } from '../../logs/problems/last-words.js';
import { rolesOf, type ClusterState, type RoleState } from '../../observe/cluster-state.js';
import { isDown, isUnregistered } from '../../observe/lab-facts.js';
import { readStoredData, type RoleStorage } from '../../observe/stored-data.js';
import { addGaps } from '../inspect/stored-gap.js';

export type RoleStopped = Extract<StampedEvent, { type: 'RoleStopped' }>;

export interface TroubleSources {
  /** The event with which the role's last process ended, unless it was killed. */
  stopOf(role: RoleState): RoleStopped | undefined;
  /** The last warnings and errors of its last process, oldest first. */
  complaintsOf(role: RoleState): readonly Complaint[];
  /** Undefined if the role's directories are not known. */
  storageOf(role: RoleState): Omit<RoleStorage, 'role'> | undefined;
}

const STORING: readonly RoleState['kind'][] = ['zookeeper', 'journalnode', 'namenode', 'datanode'];

const exits = new WeakMap<RoleStopped, RoleState['exit']>();

function exitOf(role: RoleState, sources: TroubleSources): RoleState['exit'] {
  const stop = isDown(role) ? sources.stopOf(role) : undefined;
  if (stop === undefined) return undefined;
  if (!exits.has(stop)) exits.set(stop, explainExit(role.kind, stop, sources.complaintsOf(role)));
  return exits.get(stop);
}

export function withTroubles<State extends ClusterState>(state: State, sources: TroubleSources): State {
  const explained = rolesOf(state).map((role): RoleState => {
    const exit = exitOf(role, sources);
    if (exit !== undefined) return { ...role, exit, detail: exit.summary };
    const refusal = isUnregistered(role, state) ? explainRefusal(sources.complaintsOf(role)) : undefined;
    return refusal === undefined ? role : { ...role, refusal, detail: refusal.summary };
  });
  const storing = explained.filter(({ kind }) => STORING.includes(kind));
  const storages = storing.flatMap((role) => {
    const storage = state.others?.length ? undefined : sources.storageOf(role);
    return storage === undefined ? [] : { ...storage, role };
  });
  // A directory that is left out could hold the only copy of something.
  const stored = readStoredData(storages.length === storing.length ? storages : []);
  // The role was started with other settings, or its directory was removed under it.
  const isElsewhere = ({ id, kind, answers, formatted }: RoleState): boolean =>
    (formatted === true || (kind === 'namenode' && answers)) && stored.get(id)?.namespaceId === undefined;
  if (explained.some(isElsewhere)) stored.clear();
  addGaps(stored, storages);
  const byId = new Map(explained.map((it) => [it.id, stored.has(it.id) ? { ...it, stored: stored.get(it.id) } : it]));
  return { ...state, hosts: state.hosts.map((host) => ({ ...host, roles: host.roles.map(({ id }) => byId.get(id)) })) };
}
