/** Holds the NameNodes of a live lab in a state that clients can be tested against. */
import { LabError } from '../base/errors.js';
import { HELD_STATES, type FaultInForce, type HeldState } from '../base/fault.js';
import { isRunning } from '../cluster/faults/fault-store.js';
import { inflictFault } from '../cluster/faults/faults.js';
import { mapOfPlan, type Lab } from '../cluster/plan/plan.js';
import { probeLab } from '../cluster/probe.js';
import { DEFAULT_HOLD_TARGETS, heldStateNamed, resolveHold } from '../observe/hold-targets.js';

export { HELD_STATES, type HeldState };

export interface HoldOptions {
  /**
   * NameNodes, hosts or aliases, separated by commas. Default: every NameNode for `no-active` and `safe-mode`, and
   * `active` for the other states.
   */
  readonly target?: string | undefined;
  /** Ends the hold after this many milliseconds. Default: it lasts until it is healed. */
  readonly forMs?: number | undefined;
}

/**
 * Resolves when clients can observe the state; for `lost-reply`, when the next write will lose its reply. Rejects
 * LabError `USAGE`, `UNKNOWN_TARGET`, `NO_SUCH_ROLE_NOW`, `UNSUPPORTED`, `NOT_RUNNING` or `NOT_READY`.
 */
export async function hold(lab: Lab, state: HeldState, { target, forMs }: HoldOptions = {}): Promise<FaultInForce> {
  const checked = heldStateNamed(state);
  const targets = (target ?? DEFAULT_HOLD_TARGETS[checked]).split(',').filter((name) => name !== '');
  const fault = await resolveHold(mapOfPlan(lab.plan), checked, targets, (timeoutMs) =>
    probeLab(lab, { timeoutMs, memory: false }),
  );
  if (!fault.on.some((id) => isRunning(lab, id)))
    throw new LabError('NOT_RUNNING', `Cannot hold ${state} on ${fault.on.join(', ')}: not running`, {
      remedy: 'Start or resume the NameNode first. `halab status` shows its state.',
    });
  return inflictFault(lab, fault, { forMs });
}
