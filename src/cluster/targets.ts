/** The roles of a lab that a name means now (observe/targets.ts), looked up by a probe where the name moves. */
import { resolveRoles } from '../observe/targets.js';
import type { Lab } from './lab.js';
import { mapOfPlan, rolesOfPlan, type PlannedRole } from './plan/plan.js';
import { probeLab } from './probe.js';

/** Rejects LabError `UNKNOWN_TARGET`, `NO_SUCH_ROLE_NOW`. */
export async function resolveTargets(lab: Lab, names: readonly string[]): Promise<readonly PlannedRole[]> {
  const wanted = await resolveRoles(mapOfPlan(lab.plan), names, (timeoutMs) =>
    probeLab(lab, { timeoutMs, memory: false }),
  );
  return rolesOfPlan(lab.plan).filter((role) => wanted.some(({ id }) => id === role.id));
}
