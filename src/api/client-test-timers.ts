/** Adapts a client test's drill to timers that are longer than those of the fast profile. */
import { LabError } from '../base/errors.js';
import { topologyPathOf } from '../cluster/cluster-files.js';
import { describeFiles } from '../cluster/plan/draft.js';
import { timerAllowanceMs } from '../config/timer-allowance.js';
import type { Drill } from '../drill/file/drill.js';
import type { Action } from '../drill/file/steps.js';
import type { Environment } from './types.js';

/** How much longer a failover can take on the drill's cluster. */
export async function allowanceOf(drill: Drill, env: Environment): Promise<number> {
  const { hadoop, zoo } = drill.overrides;
  const keys = { hadoop: Object.fromEntries(hadoop), zoo: Object.fromEntries(zoo) };
  try {
    const { cluster } = await describeFiles(topologyPathOf(drill), { profile: drill.profile, keys, env });
    return timerAllowanceMs(cluster.conf, 'fast');
  } catch (error) {
    // Starting the lab reports what is wrong with the files.
    if (error instanceof LabError) return 0;
    throw error;
  }
}

/** Whether the peers notice this fault only when a timeout expires. */
const isSilent = (action: Action): boolean =>
  action.does === 'pause' ||
  action.does === 'powerLoss' ||
  (action.does === 'fault' && (action.fault.type === 'cut' || action.fault.type === 'halfOpen'));

/** Extends a bundled drill's deadlines, and each silent fault that has to last until the failover. */
export function withAllowance(drill: Drill, allowanceMs: number): Drill {
  const failsOver = drill.expectations.some(({ claim }) => claim.claims === 'event' && claim.event === 'BecameActive');
  return {
    ...drill,
    steps: drill.steps.map((step) =>
      failsOver && step.forMs !== undefined && isSilent(step.action)
        ? { ...step, forMs: step.forMs + allowanceMs }
        : step,
    ),
    expectations: drill.expectations.map(({ timing, ...rest }) => ({
      ...rest,
      timing: timing.holds === 'within' ? { ...timing, limitMs: timing.limitMs + allowanceMs } : timing,
    })),
  };
}
