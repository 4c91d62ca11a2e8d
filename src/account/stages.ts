/** The ended steps of a failover as they are shown: without waits for an operator, and with failed attempts apart. */
import { PHASES, type FailoverTimes, type Phase } from './failover.js';
import { repairMsIn } from './repairs.js';
import { stepOf, type Step } from './steps.js';
import { timesOf, type Period, type Takeover } from './takeover.js';

export interface EndedStage {
  readonly step: Step;
  readonly phase: Phase;
  readonly ms: number;
}

/** The stage of the attempts that failed during `phase`, if there were any. */
export function failedStages(
  takeover: Takeover,
  phase: Phase,
  repairs: readonly Period[] | undefined,
): readonly EndedStage[] {
  return takeover.failedPromotions
    .filter((each) => each.phase === phase)
    .map(({ fromMs, toMs }) => ({ step: 'retry', phase, ms: toMs - fromMs - repairMsIn(repairs, fromMs, toMs) }));
}

/** How much of a phase that began at `fromMs` is shown elsewhere. */
export const asideMsOf = (
  takeover: Takeover,
  phase: Phase,
  repairs: readonly Period[] | undefined,
  { fromMs, toMs }: Period,
): number =>
  failedStages(takeover, phase, repairs).reduce((sum, { ms }) => sum + ms, repairMsIn(repairs, fromMs, toMs));

/** `times` replaces the takeover's own, for a recording that has stored them. */
export function endedStagesOf(
  takeover: Takeover,
  repairs: readonly Period[] | undefined,
  times: FailoverTimes = timesOf(takeover),
): readonly EndedStage[] {
  return PHASES.flatMap((phase) => {
    const [ms, ended] = [times.phases[phase], takeover.phases.find((each) => each.phase === phase)];
    if (ms === undefined) return [];
    const asideMs = ended ? asideMsOf(takeover, phase, repairs, { fromMs: ended.beganMs, toMs: ended.endedMs }) : 0;
    const own = { step: stepOf(takeover, phase), phase, ms: Math.max(0, ms - asideMs) };
    return [...failedStages(takeover, phase, repairs), own];
  });
}
