/**
 * Which ZooKeeper session a role of a lab has now: by its own last word, which our ZKFCs give at each change; of one of
 * Apache's, only if it holds the lock.
 */
import { controllerOf, type MappedRole } from '../base/cluster-map.js';
import { LabError } from '../base/errors.js';
import { checkHasSession } from '../cluster/expire-session.js';
import { roleEventReader } from '../cluster/runtime/events.js';
import { mapOfPlan, type Lab } from '../cluster/plan/plan.js';
import { servicesOf, type ClusterState } from '../observe/cluster-state.js';

/** Rejects LabError `NO_SUCH_ROLE_NOW` where it has none, `UNSUPPORTED` where nobody can tell. */
export async function sessionOf(lab: Lab, role: MappedRole, observe: () => Promise<ClusterState>): Promise<bigint> {
  const { id } = checkHasSession(role);
  const last = roleEventReader(lab.dir, lab.plan, id)().findLast(({ type }) => type === 'ZooKeeperSessionChanged');
  if (last?.type === 'ZooKeeperSessionChanged') {
    if (last.to !== 'expired') return last.session;
    throw new LabError('NO_SUCH_ROLE_NOW', `${id} currently has no ZooKeeper session: its session has expired`, {
      remedy: 'Wait until it has rejoined the election.',
    });
  }
  for (const { lockHolder } of servicesOf(await observe()))
    if (lockHolder !== undefined && controllerOf(mapOfPlan(lab.plan), lockHolder.id)?.id === id)
      return BigInt.asIntN(64, BigInt(lockHolder.session));
  throw new LabError(
    'UNSUPPORTED',
    `cannot determine the ZooKeeper session of ${id}: it does not report its session and does not hold the lock`,
    {
      remedy: "Apache's ZKFC does not report its session. Specify the one that holds the lock (active-zkfc).",
    },
  );
}
