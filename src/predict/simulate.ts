/** One simulated run of a job: the lab of its files in virtual time, one failure, its times. */
import { LabError, messageOf } from '../base/errors.js';
import { openSimArena, runInSim } from '../arena/sim.js';
import { draftPlan } from '../cluster/plan/draft.js';
import { failureOf } from './failure.js';
import { measure } from './measure.js';
import type { Answer } from './runs.js';
import type { Job, Sample } from './sample.js';

/** Of virtual time: more than any failure is waited for. */
const RUN_LIMIT_MS = 900_000;

/** Resolves with the error where something is wrong: one run that failed must not hide the others. */
export async function simulate({ source, profile, keys, failure, seed }: Job): Promise<Answer> {
  try {
    const drafted = await draftPlan(source, { profile, keys });
    const arena = await openSimArena({ drafted, seed });
    const work = async (): Promise<Sample> => {
      try {
        return await measure(arena, failureOf(failure), seed);
      } finally {
        // Here, since time goes on only while this work runs.
        await arena.close();
      }
    };
    return { sample: await runInSim(arena, work, { limitMs: RUN_LIMIT_MS }) };
  } catch (error) {
    const text = error instanceof LabError ? error.message : error instanceof Error ? error.stack! : messageOf(error);
    return {
      error: { text, ...(error instanceof LabError && error.remedy !== undefined && { remedy: error.remedy }) },
    };
  }
}
