/** The open ZooKeeper sessions of a live lab, and the ZKFCs that own them. */
import { LabError } from '../base/errors.js';
import { SessionReader } from '../cluster/inspect/sessions.js';
import { rolesOfPlan, type Lab } from '../cluster/plan/plan.js';
import { roleEventReader } from '../cluster/runtime/events.js';
import type { Host } from '../host/host.js';
import { rolesOf, type ClusterState } from '../observe/cluster-state.js';
import type { ZooKeeperSession } from './arena.js';

/** A JVM's AdminServer loads its classes at the first request. */
const REQUEST_MS = 10_000;

/** `lab` has every nameservice. Rejects LabError `NO_ANSWER` without a leader, `UNSUPPORTED` without an AdminServer. */
export async function liveSessions(lab: Lab, host: Host, state: ClusterState): Promise<readonly ZooKeeperSession[]> {
  const roles = rolesOfPlan(lab.plan);
  const inMode = (...modes: readonly string[]): typeof roles =>
    roles.filter(({ id }) => rolesOf(state).some((each) => each.id === id && modes.includes(each.mode ?? '')));
  const [leader] = inMode('leader', 'standalone');
  if (leader === undefined)
    throw new LabError('NO_ANSWER', 'no ZooKeeper leader answers', {
      remedy: 'Expiring a session requires a ZooKeeper quorum. Check `halab status`.',
    });
  const open = await new SessionReader(lab, host, REQUEST_MS).list(leader, inMode('follower', 'observer'));
  // A session outlives its ZKFC's process, so every session that a ZKFC has reported counts.
  const owners = new Map<bigint, string>();
  for (const { id } of roles.filter(({ kind }) => kind === 'zkfc'))
    for (const event of roleEventReader(lab.dir, lab.plan, id)())
      if (event.type === 'ZooKeeperSessionChanged' || event.type === 'LockCreated')
        owners.set(BigInt.asIntN(64, event.session), id);
  return open.map((session) => ({ ...session, role: owners.get(session.id) }));
}
