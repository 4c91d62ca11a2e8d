/** A thread of a prediction: simulates the jobs that it is given, one at a time. */
import { parentPort } from 'node:worker_threads';
import type { Job } from './sample.js';
import { simulate } from './simulate.js';

parentPort?.on('message', (job: Job) => {
  void simulate(job).then((answer) => parentPort!.postMessage(answer));
});
