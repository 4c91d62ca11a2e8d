/** The order of a script. A stage is a list of steps that a host performs in one visit, before the next host's turn. */
import { commandsOf, type NumberedStep, numberedSteps, type Runbook } from '../runbook.js';
import { variablesIn } from '../vocabulary.js';

export type Stage = readonly NumberedStep[];

const notesOf = ({ step }: NumberedStep): readonly string[] => commandsOf(step).flatMap(({ notes }) => notes ?? []);

/**
 * Preconditions only read, so each host can check all of its own at once. Those that print a value for another host
 * come first, in stages of their own.
 */
function preconditionStages(steps: readonly NumberedStep[]): readonly Stage[] {
  const noting = steps.filter((each) => notesOf(each).length > 0);
  const noted = noting.flatMap(notesOf);
  const isEarly = ({ step }: NumberedStep): boolean =>
    step.on === 'any' &&
    !commandsOf(step).some(({ consent }) => consent) &&
    !variablesIn(JSON.stringify(step)).some((name) => noted.includes(name));
  const early = noting.length === 0 ? [] : steps.filter(isEarly);
  const rest = steps.filter((each) => !noting.includes(each) && !early.includes(each));
  // A stage's hosts are visited in any order, so a question that only one host asks waits until all have been.
  const isOfOneHost = ({ step }: NumberedStep): boolean => step.on === 'any' || step.on === 'active';
  const questions = rest.filter((each) => isOfOneHost(each) && commandsOf(each.step).some(({ consent }) => consent));
  return [early, ...noting.map((each) => [each]), rest.filter((each) => !questions.includes(each)), questions];
}

function inOrder(steps: readonly NumberedStep[]): readonly Stage[] {
  const stages: NumberedStep[][] = [];
  for (const each of steps) {
    const { together = each.section === 'check' } = each.step;
    const last = stages.at(-1);
    if (together && last !== undefined && (each.section === 'check') === (last[0]?.section === 'check'))
      last.push(each);
    else stages.push([each]);
  }
  return stages;
}

export function stagesOf(runbook: Runbook): readonly Stage[] {
  const steps = numberedSteps(runbook).filter(({ step }) => !step.byHand);
  const preconditions = steps.filter(({ section }) => section === 'preconditions');
  const stages = [...preconditionStages(preconditions), ...inOrder(steps.slice(preconditions.length))];
  return stages.filter((stage) => stage.length > 0);
}
