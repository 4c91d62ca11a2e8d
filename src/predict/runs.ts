/** Many simulated runs on several threads: each job is one cluster, one failure, one seed. */
import { simThread, type Runner } from '../campaign/sim-thread.js';
import type { Job, Sample } from './sample.js';

/** What comes back for a job. */
export type Answer =
  { readonly sample: Sample } | { readonly error: { readonly text: string; readonly remedy?: string } };

export type Measurer = Runner<Job, Answer>;

/** A thread of its own, which runs predict-worker.ts. */
export const workerThread = (): Measurer => simThread(new URL('./predict-worker.js', import.meta.url));

/** Runs jobs on threads that last until `close`, because a new thread has to compile everything again. */
export class Pool {
  readonly #begin: () => Measurer;
  readonly #onAnswer: (count: number) => void;
  readonly #answers = new Map<string, Promise<Answer>>();
  readonly #measurers: Measurer[] = [];
  readonly #idle: Measurer[] = [];
  readonly #waiting: ((measurer: Measurer) => void)[] = [];
  readonly #threads: number;
  #answered = 0;
  #isClosed = false;

  /** `onAnswer` receives the number of jobs that have ended. If it throws, that job rejects. */
  constructor(begin: () => Measurer, threads: number, onAnswer: (count: number) => void) {
    this.#begin = begin;
    this.#threads = threads;
    this.#onAnswer = onAnswer;
  }

  /** A job is run only once. Rejects if its thread dies. */
  run(job: Job): Promise<Answer> {
    const key = JSON.stringify(job);
    const answer = this.#answers.get(key) ?? this.#runNext(job);
    this.#answers.set(key, answer);
    return answer;
  }

  /** Jobs that have not ended reject, or never settle. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#measurers.map((measurer) => measurer.end()));
  }

  async #runNext(job: Job): Promise<Answer> {
    const measurer = this.#isClosed ? undefined : await this.#acquire();
    if (measurer === undefined || this.#isClosed) throw new Error('the threads have ended');
    const answer = await measurer.run(job);
    this.#onAnswer(++this.#answered);
    const next = this.#waiting.shift();
    if (next === undefined) this.#idle.push(measurer);
    else next(measurer);
    return answer;
  }

  #acquire(): Measurer | Promise<Measurer> {
    if (this.#idle.length === 0 && this.#measurers.length < this.#threads) {
      const measurer = this.#begin();
      this.#measurers.push(measurer);
      return measurer;
    }
    return this.#idle.pop() ?? new Promise((resolve) => this.#waiting.push(resolve));
  }
}
