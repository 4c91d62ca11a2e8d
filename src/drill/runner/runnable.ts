/** Refuses a drill, before its lab starts, if a step needs something that Apache's daemons cannot provide. */
import { LabError } from '../../base/errors.js';
import { whyUnsupported } from '../../cluster/plan/runtime-traits.js';
import { isApache, mapOfPlan, type Plan, type PlannedRole, rolesOfPlan } from '../../cluster/plan/plan.js';
import { sameHost } from '../../config/hadoop/nameservice.js';
import type { Drill } from '../file/drill.js';
import type { Action } from '../file/steps.js';
import { checkAwaitedEvents } from './unobservable.js';

/** A drill that was refused, and so has no result. */
export interface NotRun {
  readonly drill: string;
  readonly reason: string;
}

/** Throws LabError `UNSUPPORTED`, which `notRunOf` recognizes. */
export function checkRunnable(drill: Drill, plan: Plan): void {
  if (!rolesOfPlan(plan).some(isApache)) return;
  try {
    for (const { action, line } of drill.steps) {
      const reason = whyRefused(action, drill, plan);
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

/** Rethrows any error but that of `checkRunnable`. */
export function notRunOf(error: unknown): NotRun {
  if (error instanceof LabError && error.data.notRun !== undefined) return error.data.notRun as NotRun;
  throw error;
}

function whyRefused(action: Action, drill: Drill, plan: Plan): string | undefined {
  if (action.does === 'storm') return action.kinds.map((kind) => whyUnsupported(kind, rolesOfPlan(plan))).find(Boolean);
  if (action.does !== 'fault' || !('on' in action.fault)) return undefined;
  const { fault } = action;
  const targets = fault.type === 'hold' && fault.state === 'no-active' ? ['namenode'] : fault.on;
  const roles = rolesOfPlan(plan).filter((role) => targets.some((target) => mayMean(target, role, drill, plan)));
  return whyUnsupported(fault.type, roles);
}

/** Whether the target can mean this role at some time. Which NameNode will be `active` is not known yet. */
function mayMean(target: string, role: PlannedRole, drill: Drill, plan: Plan): boolean {
  const name = target.replace(/^\$/, '');
  const sources = target.startsWith('$') ? drill.steps.filter((step) => step.as === name) : [];
  if (sources.length > 0) {
    const earlier = { ...drill, steps: drill.steps.filter((step) => !sources.includes(step)) };
    return sources.some(({ action }) => {
      if (!('targets' in action)) return true;
      const isOfHost = action.does === 'powerLoss' || action.does === 'restorePower';
      const meant = isOfHost ? rolesOfPlan(plan).filter(({ host }) => host === role.host) : [role];
      return action.targets.some((each) => meant.some((one) => mayMean(each, one, earlier, plan)));
    });
  }
  if (['*', 'all', role.id, role.kind].includes(name) || sameHost(name, role.host)) return true;
  if (/(^|\.)(active|standby)-host$/.test(name))
    return rolesOfPlan(plan).some(({ kind, host }) => kind === 'namenode' && host === role.host);
  return MOVING[role.kind]?.test(name) === true;
}

const MOVING: Readonly<Partial<Record<PlannedRole['kind'], RegExp>>> = {
  namenode: /(^|\.)(active|standby)$/,
  zkfc: /(^|\.)(active|standby)-zkfc$/,
  zookeeper: /(^|\.)zk[:-]/,
  journalnode: /(^|\.)jn:/,
};
