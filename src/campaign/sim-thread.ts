/**
 * Threads that simulate one run after the other, and what V8 is told for them. Each run calls thousands of functions
 * some dozens of times: too seldom to be optimized, often enough to be worth compiling at once; and it makes much that
 * is gone at its end.
 */
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';
import { LabError } from '../base/errors.js';

const FLAGS = [
  ['--always-sparkplug', '--no-always-sparkplug'],
  // Megabytes: what lives on after a collection is as little as with a small one.
  ['--min-semi-space-size=16', '--min-semi-space-size=0'],
  // Most errors are answers that somebody expects.
  ['--stack-trace-limit=4', '--stack-trace-limit=10'],
  // Megabytes. Until the code is loaded and compiled, a full collection finds almost nothing.
  ['--initial-old-space-size=128', '--initial-old-space-size=0'],
] as const;

let threads = 0;
let mayTuneV8 = false;

/** V8's flags apply to the whole process, so only a program may allow this. The library never does. */
export function allowV8Tuning(): void {
  mayTuneV8 = true;
}

/** `program`: the thread's module. */
function startSimThread(program: URL): Worker {
  // A worker inherits the caller's options, and with --input-type Node refuses to run a file.
  const hasInputType = process.execArgv.some((option) => option.startsWith('--input-type'));
  if (!mayTuneV8) return new Worker(program, hasInputType ? { execArgv: [] } : {});
  if (threads++ === 0) for (const [flag] of FLAGS) setFlagsFromString(flag);
  const worker = new Worker(program);
  // The flags are the whole process's, and what it keeps of its compiled code bears their mark.
  worker.once('exit', () => {
    if (--threads === 0) for (const [, back] of FLAGS) setFlagsFromString(back);
  });
  return worker;
}

/** Runner performs one job at a time. */
export interface Runner<Job, Result> {
  run(job: Job): Promise<Result>;
  end(): unknown;
}

/** A thread that runs `program`, which calls `serveJobs`. `run` rejects if the thread dies. */
export function simThread<Job, Result>(program: URL): Runner<Job, Result> {
  const worker = startSimThread(program);
  let current: { resolve(result: Result): void; reject(error: unknown): void } | undefined;
  const exited = new Promise((resolve) => worker.once('exit', resolve));
  worker.on('message', (result: Result) => {
    current?.resolve(result);
    current = undefined;
  });
  worker.on('error', (error) => current?.reject(error));
  worker.on('exit', (code) => current?.reject(new LabError('EXEC_FAILED', `a thread exited with code ${code}`)));
  return {
    run: (job) =>
      new Promise((resolve, reject) => {
        current = { resolve, reject };
        worker.postMessage(job);
      }),
    end() {
      // A thread that exits by itself saves its compiled code for the next start.
      if (current === undefined) worker.postMessage(null);
      else void worker.terminate();
      return exited;
    },
  };
}

/**
 * Shares the jobs among at most `threads` runners. Results arrive as jobs end, and the first failure ends all. The jobs
 * of a group run the same code. Each thread compiles what it runs, so it stays with one group until that is empty.
 */
export async function runOnThreads<Job, Result>(
  groups: readonly Iterable<Job>[],
  threads: number,
  begin: () => Runner<Job, Result>,
  onResult: (result: Result, job: Job) => void,
): Promise<void> {
  const queues = groups.map(function* (jobs): Generator<Job> {
    yield* jobs;
  });
  const runners: Runner<Job, Result>[] = [];
  const work = async (_: unknown, index: number): Promise<void> => {
    const first = index % queues.length;
    for (const queue of [...queues.slice(first), ...queues.slice(0, first)])
      for (const job of queue) {
        runners[index] ??= begin();
        onResult(await runners[index].run(job), job);
      }
  };
  try {
    await Promise.all(Array.from({ length: threads }, work));
  } finally {
    for (const queue of queues) queue.return(undefined);
    await Promise.all(runners.map((it) => it.end()));
  }
}
