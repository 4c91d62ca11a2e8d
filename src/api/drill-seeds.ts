/** Drills over many seeds, on as many threads as wanted. */
import type { Worker } from 'node:worker_threads';
import type { RunResult } from '../report/result.js';
import { startSimThread } from '../campaign/sim-thread.js';
import type { DrillJob } from './drill-worker.js';

export interface SeedsOptions {
  readonly jobs: readonly DrillJob[];
  readonly threads: number;
  readonly onResult: (result: RunResult, job: DrillJob) => void;
}

/** Results come in the order in which runs end. Rejects with what a thread died of. */
export async function runSeeds({ jobs, threads, onResult }: SeedsOptions): Promise<void> {
  const queue = jobs.values();
  const workers: Worker[] = [];
  const thread = (): Promise<void> =>
    new Promise((resolve, reject) => {
      const worker = startSimThread(new URL('./drill-worker.js', import.meta.url));
      workers.push(worker);
      let job: DrillJob | undefined;
      const next = (): void => {
        job = queue.next().value;
        if (job === undefined) resolve();
        else worker.postMessage(job);
      };
      worker.on('message', (result: RunResult) => {
        onResult(result, job!);
        next();
      });
      worker.on('error', reject);
      next();
    });
  try {
    await Promise.all(Array.from({ length: Math.min(threads, jobs.length) }, thread));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
}
