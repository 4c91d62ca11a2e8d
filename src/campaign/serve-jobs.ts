/** The worker's side of `simThread` (sim-thread.ts). */
import { parentPort } from 'node:worker_threads';

/** Answers each job with one message, until it receives null. A rejection ends the thread, which the caller sees. */
export function serveJobs<Job, Result>(run: (job: Job) => Promise<Result>): void {
  const port = parentPort;
  port?.on('message', (job: Job | null) => {
    if (job === null) port.close();
    else void run(job).then((result) => port.postMessage(result));
  });
}
