/** The `-v` of `docker compose down`. */
import { directoriesOf } from '../../../cluster/faults/role-data.js';
import { mountAt } from '../../../cluster/paths/mounted-storage.js';
import type { Container } from '../../../cluster/plan/containers.js';
import type { Lab, PlannedRole } from '../../../cluster/plan/plan.js';
import { notice } from '../../shared/terminal.js';
import { rolesIn, type Supervisor } from '../supervisor.js';

const hasData = ({ kind }: PlannedRole): boolean => kind !== 'zkfc' && kind !== 'kdc';

/** A bind mount or an external volume that has one of the role's storage directories. */
async function lastingSource(lab: Lab, { service }: Container, role: PlannedRole): Promise<string | undefined> {
  const { mounts = [], externalTargets = [] } = service ?? {};
  return (await directoriesOf(lab, role))
    .map((dir) => mountAt(lab, role.host, mounts, dir))
    .find((mount) => mount && (mount[0].startsWith('/') || externalTargets.includes(mount[1])))?.[0];
}

/** It deletes all or nothing, because no entry point runs that could repair a partly wiped cluster. */
export async function deleteVolumes(supervisor: Supervisor, containers: readonly Container[]): Promise<void> {
  for (const container of containers)
    for (const role of container.roles.filter(hasData)) {
      const source = await lastingSource(supervisor.lab, container, role);
      if (source !== undefined)
        return notice(`halab: no data was deleted, because Docker would keep that of ${role.id} in ${source}`);
    }
  const roles = supervisor.mapped(rolesIn(containers).filter(hasData));
  for (const role of roles) await supervisor.arena.wipe(role);
  if (roles.length > 0) notice(`halab: deleted the lab's data of ${roles.map(({ id }) => id).join(', ')}`);
}
