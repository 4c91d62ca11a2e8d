/** The lesson with a broken cluster. It says nothing about the cluster unless the learner asks. */
import { rmSync } from 'node:fs';
import { isUnsolved, unsolvedFile } from '../../cluster/state/state-dir.js';
import type { Remark } from '../live/coach.js';
import type { LiveLesson } from '../live/lesson.js';
import type { LessonLab } from '../live/lesson-lab.js';
import type { Say, Session } from '../live/session.js';
import type { Prompt } from '../live/shell.js';
import { type Attempts, digest, LAST_STAGE } from './attempts.js';
import { buildBroken } from './build.js';
import { startDaemons } from './daemons.js';
import { drawExercise, type Exercise } from './exercise.js';
import { daemonKey, findProblem } from './problem.js';
import { verify } from './verify.js';
import { building, failureRemark, hintRemarks, KILLING, restarting, solutionRemarks } from './words.js';

export class RepairSession implements Session {
  isFinished = false;
  readonly #lesson: LiveLesson;
  readonly #lab: LessonLab;
  readonly #attempts: Attempts;
  readonly #say: Say;
  readonly #signal: AbortSignal | undefined;
  readonly #exercise: Exercise;
  readonly #history = { hasFailedTest: false, advisedStarts: new Map<string, number>() };

  constructor(lesson: LiveLesson, lab: LessonLab, attempts: Attempts, say: Say, signal: AbortSignal | undefined) {
    this.#lesson = lesson;
    this.#lab = lab;
    this.#attempts = attempts;
    this.#say = say;
    this.#signal = signal;
    this.#exercise = drawExercise(attempts.seed);
  }

  async begin(): Promise<void> {
    const { seed, correct } = this.#exercise;
    const isBuilt = isUnsolved(this.#lab.lab.dir);
    this.#say(isBuilt ? [{ type: 'resumed' }, restarting(seed)] : [{ type: 'intro' }, building(seed)]);
    this.#attempts.save();
    if (!isBuilt) await buildBroken(this.#lab.lab, this.#exercise, this.#signal);
    await this.#lab.refresh();
    await startDaemons(this.#lab.lab, correct.values, this.#signal);
  }

  async answer({ request, signal }: Prompt): Promise<void> {
    if (request === 'check' || request === 'answer') return;
    if (this.isFinished) return this.#say([{ type: 'finished' }]);
    if (request === 'task') return this.#say(this.#lesson.steps.map((step) => ({ type: 'task', step })));
    try {
      this.#say(await (request === 'hint' ? this.#hint(signal) : this.#verify(signal)));
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  async #hint(signal: AbortSignal): Promise<readonly Remark[]> {
    const problem = await findProblem(this.#lab.lab, this.#exercise, this.#history, signal);
    signal.throwIfAborted();
    if (problem === undefined) return this.#lesson.steps.map(({ hint }) => ({ type: 'hint', text: hint }));
    const about = daemonKey(problem.reader, problem.host);
    // The record is the learner's to read, so it identifies a repair without containing it.
    const stage = this.#attempts.nextStage(digest(JSON.stringify([about, problem.repair])), about);
    if (stage === LAST_STAGE && problem.repair.cause === 'start') this.#history.advisedStarts.set(about, Date.now());
    return hintRemarks(problem, stage, this.#exercise);
  }

  async #verify(signal: AbortSignal): Promise<readonly Remark[]> {
    const result = await verify(this.#lab.lab, this.#exercise, () => this.#say([KILLING]), signal);
    signal.throwIfAborted();
    if ('failed' in result) {
      this.#history.hasFailedTest ||= result.failed === 'failover';
      return [failureRemark(result)];
    }
    this.isFinished = true;
    this.#attempts.solve(result);
    rmSync(unsolvedFile(this.#lab.lab.dir), { force: true });
    const done = this.#lesson.steps.map(({ done: text }): Remark => ({ type: 'done', text }));
    return [...done, ...solutionRemarks(result), { type: 'finished' }];
  }
}
