/** Refuses a drill, before its lab starts, if a step needs something that the lab's runtimes cannot provide. */
import { mappedRoles, type ClusterMap, type MappedRole } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import { whyUnsupported } from '../../cluster/plan/runtime-traits.js';
import { mapOfPlan, type Plan, rolesOfPlan } from '../../cluster/plan/plan.js';
import { possibleRoles } from '../../observe/targets.js';
import type { Drill } from '../file/drill.js';
import type { Action, Step } from '../file/steps.js';
import { checkAwaitedEvents } from './unobservable.js';

/** A drill that was refused, and so has no result. */
export interface NotRun {
  readonly drill: string;
  readonly reason: string;
}

/** Throws LabError `UNSUPPORTED`, which `notRunOf` recognizes. */
export function checkRunnable(drill: Drill, plan: Plan): void {
  try {
    if (plan.kerberos === undefined) refuseKerberos(drill, `lab ${plan.name}`);
    for (const { action, line } of drill.steps) {
      const reason = whyRefused(action, drill.steps, plan);
      if (reason === undefined) continue;
      const fewer = action.does === 'storm' ? 'List other kinds of fault in `of`, or use' : 'Use';
      throw new LabError('UNSUPPORTED', `line ${line}: ${reason}`, {
        remedy: `${fewer} halab's own implementation for these roles.`,
      });
    }
    checkAwaitedEvents(drill, mapOfPlan(plan));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    const notRun: NotRun = { drill: drill.name, reason: error.message };
    const options = { ...(error.remedy === undefined ? {} : { remedy: error.remedy }), data: { notRun } };
    throw new LabError('UNSUPPORTED', `drill ${drill.name} was not run: ${error.message}`, options);
  }
}

/** Throws LabError `UNSUPPORTED` if the drill needs Kerberos, which `place` lacks. */
export function refuseKerberos(drill: Drill, place: string): void {
  if (drill.kerberos === true)
    throw new LabError('UNSUPPORTED', `${drill.name} needs Kerberos, and ${place} has none`, {
      remedy: 'Run the drill on a lab of its own, without --sim or --existing.',
    });
}

/** Rethrows any error but that of `checkRunnable`. */
export function notRunOf(error: unknown): NotRun {
  if (error instanceof LabError && error.data.notRun !== undefined) return error.data.notRun as NotRun;
  throw error;
}

/** Why the runtimes of the plan cannot perform this action of one of `steps`. */
export function whyRefused(action: Action, steps: readonly Step[], plan: Plan): string | undefined {
  if (action.does === 'storm') return action.kinds.map((kind) => whyUnsupported(kind, rolesOfPlan(plan))).find(Boolean);
  if (action.does !== 'fault' || !('on' in action.fault)) return undefined;
  const { fault } = action;
  const map = mapOfPlan(plan);
  const targets = fault.type === 'hold' && fault.state === 'no-active' ? ['namenode'] : fault.on;
  const ids = targets.flatMap((target) => mayMean(target, steps, map)).map(({ id }) => id);
  const roles = rolesOfPlan(plan).filter(({ id }) => ids.includes(id));
  return whyUnsupported(fault.type, roles);
}

/** The roles that a target or `$name` can mean at some time. */
function mayMean(target: string, steps: readonly Step[], map: ClusterMap): readonly MappedRole[] {
  const name = target.replace(/^\$/, '');
  const sources = target.startsWith('$') ? steps.filter((step) => step.as === name) : [];
  if (sources.length === 0) return possibleRoles(map, name);
  const others = steps.filter((step) => !sources.includes(step));
  return sources.flatMap(({ action }) => {
    if (!('targets' in action)) return mappedRoles(map);
    const roles = action.targets.flatMap((each) => mayMean(each, others, map));
    const isOfHost = action.does === 'powerLoss' || action.does === 'restorePower';
    return isOfHost ? roles.flatMap(({ host }) => possibleRoles(map, host)) : roles;
  });
}
