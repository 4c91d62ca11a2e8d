/** The key that runs the Next step. It runs only a command that the user has seen in full and that still applies. */
import { splitLine } from '../base/split-line.js';
import { commandText, logRoleOf } from './commands.js';
import { readinessOf } from './readiness.js';
import { ask, refuse, step, withLogOf, type Command, type DashboardState, type Step } from './state.js';
import { panelSteps } from './views/failover-panel.js';
import type { NextStep } from './views/panel-items.js';

/** The step in the failover panel, which has one for each nameservice, or else the one that `check` prints. */
export function shownStep({ scene, size }: DashboardState): NextStep | undefined {
  const steps = panelSteps(scene, size.width);
  return steps.find(({ command }) => command !== undefined) ?? steps[0] ?? readinessOf(scene).next;
}

const isSame = (a: Command, b: Command): boolean => commandText(a) === commandText(b);

export function offerNextStep(state: DashboardState, key: string): Step {
  const next = shownStep(state);
  if (next === undefined) return refuse(state, 'There is no next step to run.');
  if (next.command === undefined) return refuse(state, `The next step has no command: ${next.nextStep}`);
  const role = logRoleOf(state.scene.history, next.command);
  if (role !== undefined) return step(withLogOf(state, role), {});
  const command = splitLine(next.command);
  if (state.running.some((each) => isSame(each, command)))
    return refuse(state, `Already running: ${commandText(command)}`);
  return ask(state, key, command, next.nextStep);
}

/** A step can format or wipe storage, which is safe only in the state for which it was advised. */
export function confirmNextStep(state: DashboardState, command: Command): Step {
  return isSame(splitLine(shownStep(state)?.command ?? ''), command)
    ? step(state, {}, { type: 'run', command })
    : refuse(state, 'The next step has changed, so nothing was run.');
}
