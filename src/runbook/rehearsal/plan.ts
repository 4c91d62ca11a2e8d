/** What a rehearsal does, in order: the cause, the runbook's script, and the proof. */
import type { Arena } from '../../arena/arena.js';
import type { Step } from '../../drill/file/steps.js';
import { whyRefused } from '../../drill/runner/runnable.js';
import type { Clients } from '../../drill/runner/workload.js';
import { type RehearsalStep, type RunbookFile, readRunbook } from '../file.js';
import { numberedSteps, type Runbook, scriptNameOf } from '../runbook.js';
import { roleOn } from './cast.js';
import { impactTasks } from './impact.js';
import { type Line, Operator, type Outcome } from './operator.js';
import { type Stage, tasksOf } from './perform.js';
import { proofTasks, setupTasks } from './proof.js';
import type { RehearsalPart, RehearsedStep } from './result.js';
import { type Task, task, unexpected } from './task.js';

export interface Entry {
  readonly part: RehearsalPart;
  readonly work: Task | Step;
  /** Its work reports steps of its own. */
  readonly hasSteps?: boolean;
}

/** Receives the steps of a script. */
export interface Report {
  begun(step: RehearsedStep): void;
  /** Ends the step that was begun last. */
  ended(outcome: Pick<RehearsedStep, 'result' | 'error'>): void;
  printed(host: string, line: string): void;
}

/** `clients` returns the writer once the run has begun. */
export type Plan = (clients: () => Clients, report: Report) => readonly Entry[];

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

/** Does the rehearsal's own work between the backup and the procedure. */
export function afterBackup(tasks: readonly Task[], arena: Arena, report?: Report): (line: Line) => Promise<void> {
  let pending = tasks;
  return async ({ section }) => {
    if (section !== 'repair') return;
    for (const each of pending) {
      report?.begun({ part: 'cause', text: each.text });
      const result = await each.perform(arena);
      report?.ended({ result });
    }
    pending = [];
  };
}

/** The role whose storage the operator is asked to replace. */
export const wipedBy = (runbook: Runbook, stage: Stage): string | undefined =>
  numberedSteps(runbook)
    .flatMap(({ step }) => (step.kind === 'manual' ? tasksOf(step, stage) : []))
    .find(({ wipes }) => wipes)?.wipes;

/** Rejects LabError `UNEXPECTED_RESULT` with the script's own explanation. */
function passOn(outcome: Outcome): void {
  if (outcome.kind === 'stopped') throw unexpected(outcome.output.replace(/^.*\n(?=STOPPED)/s, ''));
}

function scriptEntry(runbook: Runbook, stage: Stage, report: Report, between: readonly Task[]): Entry {
  const script = `bash ${scriptNameOf(runbook)}.sh`;
  const follow = async (arena: Arena): Promise<void> => {
    const ownWork = afterBackup(between, arena, report);
    let part: RehearsalPart = 'preconditions';
    const outcome = await new Operator(runbook, stage).follow(arena, {
      async begun(line) {
        await ownWork(line);
        const { section, number, text, expanded } = line;
        part = section;
        report.begun({ part, text, number, expanded });
      },
      ended: (_line, result) => report.ended(result),
      printed: (host, line) => report.printed(host, line),
    });
    if (outcome.kind === 'stopped' && outcome.line === undefined)
      report.begun({ part, text: `${outcome.host}$ ${script}` });
    passOn(outcome);
  };
  return { part: 'repair', work: { ...task(script, follow), wipes: wipedBy(runbook, stage) }, hasSteps: true };
}

/** What a rollback or a downgrade undoes. */
const unfinalizedUpgrade = (stage: Stage, report: Report, between: readonly Task[]): Task =>
  task('run rolling-upgrade.sh, and decline to finalize', async (arena) => {
    const operator = new Operator(readRunbook('rolling-upgrade').runbook, stage, { declines: true });
    passOn(
      await operator.follow(arena, {
        begun: afterBackup(between, arena),
        printed: (host, line) => report.printed(host, line),
      }),
    );
  });

export function causeEntries({ scenario }: RunbookFile, stage: Stage, report: Report): readonly Entry[] {
  const isRefused = scenario.cause.some((step) => !('kind' in step) && whyRefused(step.action, [], stage.lab.plan));
  const cause = (isRefused ? scenario.causeOnApache : undefined) ?? scenario.cause;
  const { upgrade } = stage;
  const isUndone = upgrade !== undefined && upgrade.direction !== 'forward';
  const upgrading = isUndone ? [unfinalizedUpgrade(stage, report, upgrade.afterPrepare)] : [];
  return entriesOf('cause', [...setupTasks(stage), ...upgrading, ...workOf(cause, stage)]);
}

export const proofEntries = ({ scenario }: RunbookFile, stage: Stage, clients: () => Clients): readonly Entry[] =>
  entriesOf('proof', [
    ...(stage.upgrade?.afterCheck(clients) ?? []),
    ...workOf(scenario.proof, stage),
    ...proofTasks(scenario, stage, clients),
  ]);

export function planOf(file: RunbookFile, stage: Stage): Plan {
  const impact = impactTasks(file.runbook.limits, stage);
  return (clients, report) => [
    ...causeEntries(file, stage, report),
    ...entriesOf('cause', [impact.begin]),
    scriptEntry(file.runbook, stage, report, stage.upgrade?.afterBackup(clients) ?? []),
    ...entriesOf('proof', [impact.check]),
    ...proofEntries(file, stage, clients),
  ];
}
