/** Questions about one nameservice at one moment: who serves clients, and whether that can last. */
import { controllerOf, mappedServices, serves, type ClusterMap } from '../../base/cluster-map.js';
import type { LabStatus, RoleStatus } from '../../cluster/status.js';
import { rolesOf } from '../../observe/cluster-state.js';
import type { Notes } from './notes.js';
import { answersClients, reaches } from './reach.js';
import { roleIn } from './status.js';

export interface Moment {
  readonly map: ClusterMap;
  readonly status: LabStatus;
  readonly notes: Notes;
}

export const membersOf = (status: LabStatus, nameservice: string, kind: RoleStatus['kind']): readonly RoleStatus[] =>
  rolesOf(status).filter((role) => role.kind === kind && serves(role, nameservice));

export const isAutomatic = (map: ClusterMap, nameservice: string): boolean =>
  mappedServices(map).some((service) => service.nameservice === nameservice && service.automaticFailover);

export const zkfcOf = ({ map, status }: Moment, nameNode: string | undefined): RoleStatus | undefined =>
  roleIn(status, controllerOf(map, nameNode)?.id);

/** The NameNodes that believe that they are active, the most recently promoted first. */
export function claimantsOf({ status, notes }: Moment, nameservice: string): readonly RoleStatus[] {
  const sinceMs = ({ id }: RoleStatus): number => notes.get(id)?.activeSinceMs ?? 0;
  return membersOf(status, nameservice, 'namenode')
    .filter(({ haState }) => haState === 'ACTIVE')
    .sort((a, b) => sinceMs(b) - sinceMs(a));
}

/** The active NameNode, if clients can reach it. An older claimant cannot write: its epoch is rejected. */
export function servingOf(moment: Moment, nameservice: string): RoleStatus | undefined {
  const [newest] = claimantsOf(moment, nameservice);
  return newest !== undefined && answersClients(newest, moment.status.faults) ? newest : undefined;
}

/** Whether the ZKFC can send no heartbeats although ZooKeeper is running, so that its session will expire. */
export function isSessionDoomed({ status }: Moment, zkfc: RoleStatus): boolean {
  if (zkfc.state !== 'running') return true;
  const serving = rolesOf(status).filter(
    ({ kind, state, mode }) => kind === 'zookeeper' && state === 'running' && mode !== 'looking',
  );
  const leader = serving.find(({ mode, answers }) => mode === 'leader' && answers);
  const inQuorum = serving.filter((server) => reaches(server, leader ?? server, status.faults) && server.answers);
  return status.faults.length > 0 && inQuorum.length > 0 && !inQuorum.some((to) => reaches(zkfc, to, status.faults));
}

/** Whether a NameNode serves and nothing is under way that will end that. */
export function isStable(moment: Moment, nameservice: string): boolean {
  const active = servingOf(moment, nameservice);
  if (active === undefined) return false;
  const zkfc = zkfcOf(moment, active.id);
  if (zkfc === undefined || !isAutomatic(moment.map, nameservice)) return true;
  const { health = 'SERVICE_HEALTHY', isWithoutLock = false } = moment.notes.get(zkfc.id) ?? {};
  if (health !== 'SERVICE_HEALTHY' || isWithoutLock) return false;
  return reaches(zkfc, active, moment.status.faults) && !isSessionDoomed(moment, zkfc);
}
