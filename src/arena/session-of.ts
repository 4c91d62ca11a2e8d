/**
 * Which ZooKeeper session a role of a lab has now: by its own last word, which our ZKFCs give at each change; of one of
 * Apache's, only if it holds the lock.
 */
import { controllerOf, type MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import { readEvents } from '../cluster/process/events.js';
import { mapOfPlan, type Lab } from '../cluster/plan/plan.js';
import type { ClusterState } from '../observe/cluster-state.js';

/** Rejects LabError `NO_SUCH_ROLE_NOW` where it has none, `UNSUPPORTED` where nobody can tell. */
export async function sessionOf(
  lab: Lab,
  { id, kind }: MappedRole,
  observe: () => Promise<ClusterState>,
): Promise<bigint> {
  if (kind !== 'zkfc')
    throw new LabError('UNSUPPORTED', `${id} has no ZooKeeper session: only a ZKFC has one`, {
      remedy: 'name a ZKFC: zkfc1, active-zkfc, standby-zkfc',
    });
  const last = readEvents(lab.dir).findLast(({ role, type }) => role === id && type === 'ZooKeeperSessionChanged');
  if (last?.type === 'ZooKeeperSessionChanged') {
    if (last.to !== 'expired') return last.session;
    throw new LabError('NO_SUCH_ROLE_NOW', `${id} has no ZooKeeper session now: it has expired`, {
      remedy: 'wait until it has joined the election again',
    });
  }
  const { lockHolder } = await observe();
  if (lockHolder !== undefined && controllerOf(mapOfPlan(lab.plan), lockHolder.id)?.id === id)
    return BigInt.asIntN(64, BigInt(lockHolder.session));
  throw new LabError(
    'UNSUPPORTED',
    `${id} tells nobody which ZooKeeper session it has, and it does not hold the lock`,
    {
      remedy: "a ZKFC of the lab's own tells; of Apache's, name the one that holds the lock (active-zkfc)",
    },
  );
}
