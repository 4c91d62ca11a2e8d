/** A ZKFC learns of its NameNode's recovery only at its next health check, and refuses a failover until then. */
import { setTimeout as sleep } from 'node:timers/promises';
import { controllerOf } from '../base/cluster-map.js';
import { mapOfPlan, type Lab, type PlannedRole } from '../cluster/plan/plan.js';
import { probeLab } from '../cluster/probe.js';
import { readEvents } from '../cluster/process/events.js';
import { rolesOf } from '../observe/cluster-state.js';

const POLL_MS = 100;
const MEMBERSHIP: ReadonlySet<string> = new Set(['RoleStopped', 'ElectionJoined', 'ElectionLeft']);

/** Whether a healthy standby has a running ZKFC that is not in the election. */
async function isAboutToJoin(lab: Lab, nameNode: PlannedRole): Promise<boolean> {
  const controller = controllerOf(mapOfPlan(lab.plan), nameNode.id);
  if (controller === undefined) return false;
  const roles = rolesOf(await probeLab(lab));
  const state = roles.find(({ id }) => id === nameNode.id);
  const zkfc = roles.find(({ id }) => id === controller.id);
  if (state?.haState !== 'STANDBY' || state.health !== 'healthy' || zkfc?.answers !== true) return false;
  const last = readEvents(lab.dir).findLast((event) =>
    event.type === 'RoleLaunched' ? event.target === zkfc.id : event.role === zkfc.id && MEMBERSHIP.has(event.type),
  );
  return last?.type !== 'ElectionJoined';
}

/** Resolves when the NameNode's ZKFC is in the election, when it cannot be expected to join, or after the timeout. */
export async function waitForCandidate(
  lab: Lab,
  nameNode: PlannedRole,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<void> {
  const deadline = performance.now() + timeoutMs;
  while ((await isAboutToJoin(lab, nameNode)) && performance.now() < deadline) {
    await sleep(POLL_MS);
    signal.throwIfAborted();
  }
}
