/** Questions about one nameservice at one moment: which NameNodes are active, and which one serves clients. */
import type { ClusterMap } from '../../base/cluster-map.js';
import type { LabStatus, RoleStatus } from '../../cluster/status.js';
import { servicesOf, type ServiceState } from '../../observe/cluster-state.js';
import { partnerOf, rolesOfKind } from '../protocol/roles.js';
import type { Notes } from './notes.js';
import { answersClients } from './reach.js';
import { roleIn } from './status.js';

export interface Moment {
  readonly map: ClusterMap;
  readonly status: LabStatus;
  readonly notes: Notes;
}

const lockHolderOf = ({ status }: Moment, nameservice: string): ServiceState['lockHolder'] =>
  servicesOf(status).find((each) => each.nameservice === nameservice)?.lockHolder;

export function zkfcOf({ status }: Moment, id: string | undefined): RoleStatus | undefined {
  const nameNode = roleIn(status, id);
  return nameNode && partnerOf(status, nameNode);
}

/** The NameNodes that believe that they are active. */
export const claimantsOf = ({ status }: Moment, nameservice: string): readonly RoleStatus[] =>
  rolesOfKind(status, 'namenode', nameservice).filter(({ haState }) => haState === 'ACTIVE');

/** Whether the NameNode believes that it is active although another one has obtained a newer epoch. */
export function isStale(moment: Moment, role: RoleStatus): boolean {
  if (role.haState !== 'ACTIVE') return false;
  const nameservice = role.nameservices?.[0] ?? moment.status.nameservice;
  return rolesOfKind(moment.status, 'namenode', nameservice).some((other) => {
    const laterMs = promotedMs(moment, other) - promotedMs(moment, role);
    if (laterMs !== 0 || other.id === role.id) return laterMs > 0;
    // Of two promotions that were not observed, the lock shows which one is current.
    return other.haState === 'ACTIVE' && other.id === lockHolderOf(moment, nameservice)?.id;
  });
}

const promotedMs = ({ notes }: Moment, { id }: RoleStatus): number => notes.get(id)?.epochSinceMs ?? 0;

/** In a live lab, signals and faults are known, and a late probe means little. Elsewhere, silence is the evidence. */
function isSilent(moment: Moment, { id, answers }: RoleStatus): boolean {
  if (moment.status.dir !== '' || moment.status.faults.length > 0) return false;
  return !answers || moment.notes.get(zkfcOf(moment, id)?.id ?? '')?.health === 'SERVICE_NOT_RESPONDING';
}

/** Whether the NameNode is active and answers clients. */
export const isServing = (moment: Moment, role: RoleStatus): boolean =>
  role.haState === 'ACTIVE' &&
  !isStale(moment, role) &&
  answersClients(role, moment.status.faults) &&
  !isSilent(moment, role);

export const servingOf = (moment: Moment, nameservice: string): RoleStatus | undefined =>
  claimantsOf(moment, nameservice).find((role) => isServing(moment, role));

/** Whether no role has a process, as after `halab down`. */
export const isStopped = ({ status }: Moment): boolean =>
  status.hosts.every(({ roles }) => roles.every(({ state }) => state === 'stopped'));
