/** Brings the releases in one copy of a lab's plan into another. */
import { rolesOfPlan, type Plan, type PlannedRole } from '../../plan/plan.js';

export function withReleasesOf(source: Plan, plan: Plan): Plan {
  const { version, moves, runtimeOptions } = source;
  const runtimes = new Map(rolesOfPlan(source).map(({ id, runtime }) => [id, runtime]));
  const updated = (role: PlannedRole): PlannedRole => {
    const runtime = runtimes.get(role.id);
    return runtime === undefined ? role : { ...role, runtime };
  };
  const hosts = plan.hosts.map((host) => ({ ...host, roles: host.roles.map(updated) }));
  return { ...plan, version, hosts, ...(moves && { moves }), ...(runtimeOptions && { runtimeOptions }) };
}
