/**
 * Threads that simulate one run after the other, and what V8 is told for them. Each run calls thousands of functions
 * some dozens of times: too seldom to be optimized, often enough to be worth compiling at once; and it makes much that
 * is gone at its end.
 */
import { setFlagsFromString } from 'node:v8';
import { Worker } from 'node:worker_threads';

const FLAGS = [
  ['--always-sparkplug', '--no-always-sparkplug'],
  // Megabytes: what lives on after a collection is as little as with a small one.
  ['--min-semi-space-size=16', '--min-semi-space-size=0'],
  // Most errors are answers that somebody expects.
  ['--stack-trace-limit=4', '--stack-trace-limit=10'],
] as const;

let threads = 0;

/** `program`: the thread's module. */
export function startSimThread(program: URL): Worker {
  if (threads++ === 0) for (const [flag] of FLAGS) setFlagsFromString(flag);
  const worker = new Worker(program);
  // The flags are the whole process's, and what it keeps of its compiled code bears their mark.
  worker.once('exit', () => {
    if (--threads === 0) for (const [, back] of FLAGS) setFlagsFromString(back);
  });
  return worker;
}
