/** One simulated run of a job: the lab of its files in virtual time, one failure, its times. */
import { seenBy } from '../base/cluster-map.js';
import { LabError, messageOf } from '../base/errors.js';
import { runInSim } from '../arena/sim.js';
import { draftPlan, type Drafted } from '../cluster/plan/draft.js';
import { Application } from './application.js';
import { failureOf } from './failure.js';
import { limitOf } from './limit.js';
import { measure } from './measure.js';
import { longestPause } from './pause.js';
import { releaseOf } from './release.js';
import type { Answer } from './runs.js';
import type { Job, Sample } from './sample.js';
import { openStage } from './stage.js';
import { untilPhase } from './timer-phase.js';

/** The virtual time that a run may take beyond the wait for its failure. */
const SPARE_MS = 600_000;

/** The files of the last job. Most jobs of a thread have the same. */
let last: { readonly key: string; readonly drafted: Promise<Drafted> } | undefined;

function draftOf({ source, profile, keys, hadoop }: Job): Promise<Drafted> {
  const key = JSON.stringify([source, profile, keys, hadoop]);
  const { defaults } = releaseOf(hadoop);
  if (last?.key !== key) last = { key, drafted: draftPlan(source, { profile, keys, defaults, omitsWarnings: true }) };
  return last.drafted;
}

async function sampleOf(drafted: Drafted, job: Job, pauseMs?: number): Promise<Sample> {
  const { quantile, backOff } = job.timing;
  const failure = failureOf(job.failure);
  const stage = await openStage(drafted, job.seed, job.timing);
  const { arena } = stage;
  const limitMs = await limitOf(drafted);
  const hasClient = job.omitsClient !== true && failure.measured !== 'end' && pauseMs !== Infinity;
  const untilFault = (): Promise<void> => untilPhase(stage, failure, quantile);
  const work = async (): Promise<Sample> => {
    try {
      const application = hasClient ? new Application(arena, backOff) : undefined;
      return await measure(stage, failure, { limitMs, pauseMs, application, untilFault });
    } finally {
      // Here, since time goes on only while this work runs.
      await arena.close();
    }
  };
  return runInSim(arena, work, { limitMs: 2 * limitMs + SPARE_MS });
}

/** Resolves with the error where something is wrong: one run that failed must not hide the others. */
export async function simulate(job: Job): Promise<Answer> {
  try {
    const whole = await draftOf(job);
    const drafted = { ...whole, draft: seenBy(whole.draft, job.nameservice) };
    const run = (pauseMs?: number): Promise<Sample> => sampleOf(drafted, job, pauseMs);
    return { sample: await (failureOf(job.failure).measured === 'pause' ? longestPause(run) : run()) };
  } catch (error) {
    const text = error instanceof LabError ? error.message : error instanceof Error ? error.stack! : messageOf(error);
    return {
      error: { text, ...(error instanceof LabError && error.remedy !== undefined && { remedy: error.remedy }) },
    };
  }
}
