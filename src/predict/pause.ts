/** Finds the longest pause that causes no failover. Each trial is a run of its own. */
import type { Sample } from './sample.js';

/** Lengths are multiples of this. */
const STEP_MS = 200;

/** Resolves with the sample of that pause. It has no `totalMs` if even an endless pause causes no failover. */
export async function longestPause(run: (pauseMs: number) => Promise<Sample>): Promise<Sample> {
  const endless = await run(Infinity);
  if (endless.failsOverAfterMs === undefined) return endless;
  let survived: Sample = { ...endless, totalMs: 0, outageMs: 0, failsOverAfterMs: undefined };
  let [low, high] = [0, Math.ceil(endless.failsOverAfterMs / STEP_MS)];
  // Most pauses are survived if they end just before the endless one failed, so the search descends from there.
  for (let stride = 1; high - low > 1; stride *= 4) {
    const steps = Math.max(high - stride, Math.floor((low + high) / 2));
    const sample = await run(steps * STEP_MS);
    if (sample.failsOverAfterMs === undefined && sample.totalMs !== undefined) [low, survived] = [steps, sample];
    else high = steps;
  }
  return survived;
}
