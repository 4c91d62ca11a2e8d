/** Refuses a drill, before its lab starts, if a step needs something that the lab's runtimes cannot provide. */
import { mappedRoles, type ClusterMap, type MappedRole } from '../../base/cluster-map.js';
import { LabError } from '../../base/errors.js';
import { kindOf } from '../../base/fault-kinds/kinds.js';
import { partiesOfFault } from '../../base/fault-parties.js';
import { unsupportedIn, type Unsupported } from '../../base/fault-support.js';
import type { Fault, FaultType } from '../../base/fault.js';
import { faultTypeOf, kindOfInjection } from '../../base/random-fault.js';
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

/** LabError `UNSUPPORTED`, which `notRunOf` recognizes. */
export function notRunError({ name }: Drill, reason: string, remedy: string | undefined): LabError {
  const notRun: NotRun = { drill: name, reason };
  const options = { ...(remedy === undefined ? {} : { remedy }), data: { notRun } };
  return new LabError('UNSUPPORTED', `drill ${name} was not run: ${reason}`, options);
}

/** Throws LabError `UNSUPPORTED`, which `notRunOf` recognizes. */
export function checkRunnable(drill: Drill, plan: Plan): void {
  try {
    if (plan.kerberos === undefined) refuseKerberos(drill, `lab ${plan.name}`);
    refuseSteps(drill, (action) => whyRefused(action, drill.steps, plan));
    checkAwaitedEvents(drill, mapOfPlan(plan));
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw notRunError(drill, error.message, error.remedy);
  }
}

/** Throws LabError `UNSUPPORTED` if the drill needs something that the simulator lacks. */
export function checkSimulable(drill: Drill): void {
  refuseKerberos(drill, 'the simulator');
  refuseSteps(drill, (action) =>
    action.does === 'run' && action.shell
      ? { reason: 'the simulator has no shell', remedy: 'Run the drill without --sim.' }
      : undefined,
  );
  refuseSteps(drill, (action) =>
    faultTypesOf(action)
      .map((type) => unsupportedIn('simulator', type))
      .find(Boolean),
  );
}

function refuseSteps({ steps }: Drill, why: (action: Action) => Unsupported | undefined): void {
  for (const { action, line } of steps) {
    const { reason, remedy = '' } = why(action) ?? {};
    if (reason === undefined) continue;
    const orElse = `or ${remedy.charAt(0).toLowerCase()}${remedy.slice(1)}`;
    throw new LabError('UNSUPPORTED', `line ${line}: ${reason}`, {
      remedy: action.does === 'storm' && !action.faults ? `List other kinds of fault in \`of\`, ${orElse}` : remedy,
    });
  }
}

function faultTypesOf(action: Action): readonly FaultType[] {
  if (action.does === 'storm')
    return [...action.kinds, ...(action.faults ?? []).map(({ injection }) => kindOfInjection(injection))].flatMap(
      (kind) => faultTypeOf(kind) ?? [],
    );
  return action.does === 'fault' ? [action.fault.type] : [];
}

/** Throws LabError `UNSUPPORTED` if the drill needs Kerberos, which `place` lacks. */
function refuseKerberos(drill: Drill, place: string): void {
  if (drill.kerberos === true)
    throw new LabError('UNSUPPORTED', `${drill.name} needs Kerberos, and ${place} has none`, {
      remedy: 'Run the drill on a lab of its own, without --sim or --existing.',
    });
}

/** Rethrows any error but that of `notRunError`. */
export function notRunOf(error: unknown): NotRun {
  if (error instanceof LabError && error.data.notRun !== undefined) return error.data.notRun as NotRun;
  throw error;
}

/** Why the runtimes of the plan cannot perform this action of one of `steps`. */
export function whyRefused(action: Action, steps: readonly Step[], plan: Plan): Unsupported | undefined {
  if (action.does !== 'fault')
    return faultTypesOf(action)
      .map((type) => whyUnsupported(type, rolesOfPlan(plan)))
      .find(Boolean);
  const { fault } = action;
  const map = mapOfPlan(plan);
  const targets = fault.type === 'hold' && fault.state === 'no-active' ? ['namenode'] : partiesOfFault(fault);
  const ids = targets.flatMap((target) => mayMean(target, steps, map)).map(({ id }) => id);
  const roles = rolesOfPlan(plan).filter(({ id }) => ids.includes(id));
  return whyUnsupported(fault.type, roles) ?? whyUnfit(fault, ids, map);
}

/** Why the hosts of these roles cannot get new addresses. */
function whyUnfit(fault: Fault, ids: readonly string[], map: ClusterMap): Unsupported | undefined {
  const objection = fault.type === 'readdress' ? kindOf(fault).check({ ...fault, on: ids }, map) : undefined;
  return objection && { reason: objection.reason, remedy: objection.remedy ?? '' };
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
