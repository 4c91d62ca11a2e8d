/**
 * Stops roles for the lab's own purposes, such as `halab down`, and not as a rehearsed operation. ZooKeeper stores its
 * sessions, so the next start would wait for that of the stopped ZKFC to expire. The lab closes it instead.
 */
import { clientHost } from './client-host.js';
import { isRunning } from './faults/fault-store.js';
import { stopRoles } from './launch.js';
import { hostOf, rolesOfPlan, type Lab, type PlannedRole } from './plan/plan.js';

/** As `stopRoles`. */
export async function shutDownRoles(
  lab: Lab,
  roles: readonly PlannedRole[],
  limitMs?: number,
): Promise<readonly PlannedRole[]> {
  const first = roles.filter(({ kind }) => kind === 'zkfc' || kind === 'datanode');
  const rest = roles.filter((role) => !first.includes(role));
  const [killed, close] = await Promise.all([stopRoles(lab, first, limitMs), sessionCloser(lab)]);
  // A session that cannot be closed, as without a quorum, expires after the next start.
  await Promise.allSettled(first.filter(({ kind }) => kind === 'zkfc').map(close));
  return [...killed, ...(await stopRoles(lab, rest, limitMs))];
}

/** Loads a ZooKeeper client, which `halab up` must not wait for. */
async function sessionCloser(lab: Lab): Promise<(zkfc: PlannedRole) => Promise<void>> {
  const [{ expireSession, SHUTDOWN_CLOSE_MS }, { roleEventReader }] = await Promise.all([
    import('./expire-session.js'),
    import('./runtime/events.js'),
  ]);
  const servers = rolesOfPlan(lab.plan)
    .filter(({ id, kind }) => kind === 'zookeeper' && isRunning(lab, id))
    .map(({ host, ports: [port = 0] }) => ({ host: hostOf(lab.plan, host).address, port }));
  return async ({ id }) => {
    if (servers.length === 0) return;
    const events = roleEventReader(lab.dir, lab.plan, id)();
    // After a restart, the lock can still belong to the session of the earlier process.
    const sessions = new Set([
      events.findLast((event) => event.type === 'LockCreated')?.session,
      events.findLast((event) => event.type === 'ZooKeeperSessionChanged')?.session,
    ]);
    for (const session of sessions)
      if (session) await expireSession(clientHost(lab, 'client-arena'), servers, session, SHUTDOWN_CLOSE_MS);
  };
}
