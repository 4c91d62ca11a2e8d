/** Many simulated runs on several threads: each job is one cluster, one failure, one seed. */
import { simThread, type Runner } from '../campaign/sim-thread.js';
import type { Job, Sample } from './sample.js';

/** What comes back for a job. */
export type Answer =
  { readonly sample: Sample } | { readonly error: { readonly text: string; readonly remedy?: string } };

export type Measurer = Runner<Job, Answer>;

/** A thread of its own, which runs predict-worker.ts. */
export const workerThread = (): Measurer => simThread(new URL('./predict-worker.js', import.meta.url));
