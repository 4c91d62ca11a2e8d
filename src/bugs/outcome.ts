/** What a run of a bug's drill shows. */
import type { ExpectationResult, RunResult } from '../report/result.js';
import type { BugWithDrill, Purpose } from './bug.js';

export interface BugOutcome {
  /**
   * `not-reproduced`: the healthy behaviour was observed. `trigger-missed`: the run shows nothing, because it did not
   * reach the situation in which the bug occurs, or then saw neither the symptom nor the healthy behaviour.
   */
  readonly verdict: 'reproduced' | 'not-reproduced' | 'trigger-missed';
  /** What was observed of the bug, of its absence, or of the missed trigger. */
  readonly evidence: readonly string[];
  /** If the symptom was absent: whatever else went wrong. A fix or a workaround is proven only if it is empty. */
  readonly otherFailures: readonly string[];
  /** If the bug was not reproduced: what was observed of the workaround's cost. */
  readonly costEvidence: readonly string[];
}

type Observed = Pick<ExpectationResult, 'text' | 'held' | 'detail'> & { readonly isUnchecked?: true };

const textsOf = (observed: readonly Observed[]): readonly string[] =>
  observed.map(({ text, detail }) => `${text}: ${detail}`);

const NO_FINDINGS = { otherFailures: [], costEvidence: [] };

export function outcomeOf({ purposes }: Pick<BugWithDrill, 'purposes'>, run: RunResult): BugOutcome {
  const stepErrors = new Set([run.error, ...run.steps.map(({ error }) => error)].flatMap((error) => error ?? []));
  if (stepErrors.size > 0) return { verdict: 'trigger-missed', evidence: [...stepErrors], ...NO_FINDINGS };
  const observed = inDrillOrder(run);
  const of = (purpose: Purpose): readonly Observed[] => observed.filter((_, index) => purposes[index] === purpose);
  const failed = (purpose: Purpose): readonly string[] => textsOf(of(purpose).filter(({ held }) => !held));
  const passed = (purpose: Purpose): readonly string[] => textsOf(of(purpose).filter(({ held }) => held));
  const missed = [...failed('trigger'), ...textsOf(of('symptom').filter(({ isUnchecked }) => isUnchecked))];
  if (missed.length > 0) return { verdict: 'trigger-missed', evidence: missed, ...NO_FINDINGS };
  if (failed('symptom').length === 0)
    return { verdict: 'reproduced', evidence: textsOf(of('symptom')), ...NO_FINDINGS };
  const damage = [...run.violations.map(({ message }) => message), ...(run.client?.lost.slice(0, 1) ?? [])];
  if (failed('healthy').length > 0)
    return {
      verdict: 'trigger-missed',
      evidence: failed('symptom'),
      otherFailures: [...failed('healthy'), ...damage],
      costEvidence: [],
    };
  return {
    verdict: 'not-reproduced',
    evidence: [...failed('symptom'), ...passed('healthy')],
    otherFailures: [...failed('cost').map((text) => `the cost is not as stated: ${text}`), ...damage],
    costEvidence: passed('cost'),
  };
}

/** An expectation that was not checked has not passed. */
function inDrillOrder({ expectations, notChecked = [] }: RunResult): readonly Observed[] {
  const all: Observed[] = [...expectations];
  for (const { index, text, reason } of notChecked)
    if (index !== undefined)
      all.splice(index, 0, { text, held: false, isUnchecked: true, detail: `not checked: ${reason}` });
  return all;
}
