/** What a lab, live or simulated, knows about its roles beyond their answers: their processes, faults and events. */
import { serves } from '../base/cluster-map.js';
import type { StampedEvent } from '../base/events.js';
import type { FaultInForce } from '../base/fault.js';
import { obstaclesOn, type Peer } from '../base/reachability.js';
import { rolesOf, type ClusterState, type RoleState } from './cluster-state.js';

type ReportedField = 'config' | 'inElection' | 'hasSession' | 'corruptedFiles' | 'grantedEpoch' | 'leftSafeModeMs';

type Reported = Pick<RoleState, ReportedField> & {
  readonly epoch?: string;
  readonly isActive?: boolean;
};

/** RoleReports keeps what each role last reported about itself. */
export class RoleReports {
  readonly #byRole = new Map<string, Reported>();

  /** The events of each role must be added in order. */
  add(event: StampedEvent): void {
    const id = event.type === 'StorageCorrupted' ? event.target : event.role;
    const before = this.#byRole.get(id) ?? {};
    const change = changeBy(event, before);
    if (change !== undefined) this.#byRole.set(id, { ...before, ...change });
  }

  /** A role that does not answer may have been replaced by a process that has not reported yet. */
  addTo<Role extends RoleState>(role: Role): Role {
    const { epoch, isActive, ...reported } = this.#byRole.get(role.id) ?? {};
    const { corruptedFiles, config } = reported;
    const { isUnhealthyInSafeMode } = config?.namenode ?? {};
    if (!role.answers)
      return {
        ...role,
        ...(corruptedFiles && { corruptedFiles }),
        ...(isUnhealthyInSafeMode && { isUnhealthyInSafeMode }),
      };
    // A follower's last zxid belongs to an earlier epoch until the first write of the new one.
    const isNewer = epoch !== undefined && role.epoch !== undefined && BigInt(epoch) > BigInt(role.epoch);
    const isDemoting = isActive === true && role.haState === 'STANDBY';
    return { ...role, ...reported, ...(isNewer && { currentEpoch: epoch }), ...(isDemoting && { isDemoting }) };
  }
}

function changeBy(event: StampedEvent, { config, corruptedFiles = [] }: Reported): Reported | undefined {
  switch (event.type) {
    case 'RoleStarted':
      return { config: event.config, isActive: false, ...(event.kind === 'zkfc' && { inElection: false }) };
    case 'EnsembleChanged': {
      if (config?.zookeeper === undefined) return undefined;
      const { groups: before, ...rest } = config.zookeeper;
      const { voters, groups } = event;
      // A role of an earlier release reports that it has groups, but never the groups themselves.
      const isHierarchical = groups !== undefined || (rest.isHierarchical && before === undefined);
      return { config: { zookeeper: { ...rest, voters, isHierarchical, ...(groups && { groups }) } } };
    }
    case 'FollowingEstablished':
      return { epoch: String(event.epoch) };
    case 'WriterEpochEstablished':
      return event.epoch > 0n ? { grantedEpoch: String(event.epoch) } : undefined;
    case 'HaStateChanged':
      return { isActive: event.to === 'ACTIVE' };
    case 'SafeModeLeft':
      return { leftSafeModeMs: event.wallMs };
    case 'ElectionJoined':
      return { inElection: true };
    case 'ElectionLeft':
      return { inElection: false, hasSession: false };
    case 'ZooKeeperSessionChanged':
      return { hasSession: event.to === 'connected' };
    case 'StorageCorrupted':
      return { corruptedFiles: [...corruptedFiles, event.file] };
    default:
      return undefined;
  }
}

/** Names the faults that separate a role from the prober, or returns ''. Such a role is not worth waiting for. */
export function cutOffText(prober: string, role: Peer, faults: readonly FaultInForce[]): string {
  const cuts = obstaclesOn(faults, { id: prober }, role).filter(({ level }) => level === 'failed');
  return cuts.length === 0 ? '' : `cut off by ${cuts.map(({ cause }) => cause.id).join(', ')}`;
}

export const isDown = ({ state }: RoleState): boolean => state === 'dead' || state === 'stopped';

/** Whether this is a running DataNode that one of its running NameNodes does not list as live. */
export const isUnregistered = (role: RoleState, state: ClusterState): boolean =>
  role.kind === 'datanode' &&
  role.answers &&
  rolesOf(state).some(
    (each) =>
      each.kind === 'namenode' && each.answers && serves(each, state.nameservice) && !role.liveAt?.includes(each.id),
  );

/** Whether the logs and directories are worth reading. */
export function hasTrouble(state: ClusterState): boolean {
  const roles = rolesOf(state);
  const pools = new Set(roles.flatMap(({ blockPoolId }) => blockPoolId ?? []));
  return (
    state.active === undefined ||
    pools.size > 1 + (state.others?.length ?? 0) ||
    // A JournalNode that was formatted under a running writer has promised no epoch.
    roles.some((it) => it.promisedEpoch === '0') ||
    // A role that does not answer cannot report what it has stored.
    roles.some((it) => !it.answers || it.formatted === false || it.inSync === false || isUnregistered(it, state))
  );
}
