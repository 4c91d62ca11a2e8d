/** Drills over many seeds, on as many threads as wanted. */
import type { RunResult } from '../report/result.js';
import { runOnThreads, simThread } from '../campaign/sim-thread.js';
import type { DrillJob } from './drill-worker.js';

/** Results come in the order in which runs end. Rejects with what a thread died of. */
export const runSeeds = (
  jobs: readonly DrillJob[],
  threads: number,
  onResult: (result: RunResult, job: DrillJob) => void,
): Promise<void> =>
  runOnThreads(
    [jobs],
    threads,
    () => simThread<DrillJob, RunResult>(new URL('./drill-worker.js', import.meta.url)),
    onResult,
  );
