/** What a rehearsal does, in order: the cause, the printed steps, and the proof. */
import type { Step } from '../../drill/file/steps.js';
import { whyRefused } from '../../drill/runner/runnable.js';
import type { Clients } from '../../drill/runner/workload.js';
import { type RehearsalStep, type RunbookFile, readRunbook } from '../file.js';
import { numberedSteps, type Sections } from '../runbook.js';
import { roleOn } from './cast.js';
import { impactTasks } from './impact.js';
import { type Stage, tasksOf } from './perform.js';
import { proofTasks, setupTasks } from './proof.js';
import type { RehearsalPart } from './result.js';
import type { Task } from './task.js';

export interface Entry {
  readonly part: RehearsalPart;
  /** The number of the printed step. */
  readonly number?: number;
  readonly work: Task | Step;
}

/** `clients` returns the writer once the run has begun. */
export type Plan = (clients: () => Clients) => readonly Entry[];

export const entriesOf = (part: RehearsalPart, all: readonly (Task | Step)[]): readonly Entry[] =>
  all.map((work) => ({ part, work }));

/** In a drill, `$standby` is every standby. In a runbook's cause, it is the one that the steps repair. */
function forOneStandby(step: Step, { lab, cast }: Stage): Step {
  const { action } = step;
  if (!('targets' in action) || !action.targets.includes('$standby')) return step;
  return { ...step, action: { ...action, targets: [roleOn(lab, cast.standby[0], 'namenode').id] } };
}

const workOf = (steps: readonly RehearsalStep[], stage: Stage): readonly (Task | Step)[] =>
  steps.flatMap((step): readonly (Task | Step)[] =>
    'kind' in step ? tasksOf(step, stage) : [forOneStandby(step, stage)],
  );

/** `afterBackup` is the rehearsal's own work before the procedure. */
const printedEntries = (sections: Sections, stage: Stage, afterBackup: readonly Task[]): readonly Entry[] =>
  numberedSteps(sections).flatMap(({ section, number, step }) => [
    ...tasksOf(step, stage).map((work) => ({ part: section, number, work })),
    ...(step === sections.backup.at(-1) ? entriesOf('cause', afterBackup) : []),
  ]);

/** What a rollback undoes: the upgrade up to its last point of return. */
function unfinalizedUpgrade(stage: Stage): readonly (Task | Step)[] {
  if (stage.upgrade?.direction !== 'back') return [];
  const { runbook } = readRunbook('rolling-upgrade');
  const end = runbook.repair.findIndex(({ irreversible }) => irreversible);
  const sections = { ...runbook, repair: runbook.repair.slice(0, end), check: [] };
  return printedEntries(sections, stage, stage.upgrade.afterPrepare).map(({ work }) => work);
}

export function planOf({ runbook, scenario }: RunbookFile, stage: Stage): Plan {
  const isRefused = scenario.cause.some((step) => !('kind' in step) && whyRefused(step.action, [], stage.lab.plan));
  const cause = (isRefused ? scenario.causeOnApache : undefined) ?? scenario.cause;
  const impact = impactTasks(runbook.limits, stage);
  const { upgrade } = stage;
  return (clients) => [
    ...entriesOf('cause', [...setupTasks(stage), ...unfinalizedUpgrade(stage), ...workOf(cause, stage), impact.begin]),
    ...printedEntries(runbook, stage, upgrade?.afterBackup(clients) ?? []),
    ...entriesOf('proof', [
      impact.check,
      ...(upgrade?.afterCheck(clients) ?? []),
      ...workOf(scenario.proof, stage),
      ...proofTasks(scenario, stage, clients),
    ]),
  ];
}
