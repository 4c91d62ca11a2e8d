/** Follows a learner through a live lesson. It takes commands and facts, and returns what to say. No I/O. */
import { patternOf } from '../../drill/file/words.js';
import type { Answers } from '../player/slides.js';
import type { Question, Text } from '../types.js';
import {
  type Condition,
  DAEMONS,
  type Facts,
  isMet,
  type LiveLesson,
  type LiveStep,
  type Mistake,
  type Reviews,
} from './lesson.js';

export interface Typed {
  readonly host: string;
  readonly line: string;
  readonly failed: boolean;
}

export type Remark =
  | { readonly type: 'task'; readonly step: LiveStep }
  | { readonly type: 'done' | 'mistake' | 'text'; readonly text: Text }
  | { readonly type: 'hint'; readonly text: Text; readonly stage?: string }
  /** Commands, or lines of a file or a log, which are not wrapped. */
  | { readonly type: 'verbatim'; readonly lines: readonly string[] }
  | { readonly type: 'question'; readonly question: Question }
  | { readonly type: 'verdict'; readonly question: Question; readonly choice: number }
  | { readonly type: 'keptFiles'; readonly dir: string }
  /** `missing`: what the step still needs. `stopped`: daemons of earlier steps that should be running. */
  | { readonly type: 'missing' | 'stopped'; readonly conditions: readonly Condition[] }
  /** A problem in the learner's files. It is reported again for each `revision` of them. */
  | { readonly type: 'configuration'; readonly text: Text; readonly revision: string | undefined }
  | { readonly type: 'wrongHost'; readonly host: string; readonly wanted: readonly string[] }
  | { readonly type: 'intro' | 'failed' | 'waiting' | 'finished' | 'removed' | 'exit' }
  | { readonly type: 'resumed' | 'restarting' | 'starting' | 'saved' | 'noQuestion' };

const RUNNING: readonly Condition[] = [
  ...DAEMONS.map((subject): Condition => ({ subject, predicate: 'running', negated: false })),
  { subject: 'nn1', predicate: 'active', negated: false },
];

export class Coach {
  readonly #steps: readonly LiveStep[];
  /** What is true before the first step. */
  readonly #initial: readonly Condition[];
  #index: number;
  #answers: Answers = {};
  /** The current step's question, once the rest of the step is done. */
  #asked: Question | undefined;
  #facts: Facts = new Set();
  #reviews: Reviews = new Map();
  /** Whether the command that the current step requires has succeeded. */
  #hasTyped = false;
  /** The remarks about the state that the learner has seen, so that they are not repeated at every prompt. */
  #reported: readonly string[] = [];

  /** `completed` is the number of steps that an earlier session has completed. */
  constructor({ steps, start }: LiveLesson, completed = 0) {
    this.#steps = steps;
    this.#initial = start === 'running' ? RUNNING : [];
    this.#index = completed;
  }

  get completed(): number {
    return this.#index;
  }

  /** The subjects that are in this state after the completed steps. The latest step that mentions one decides. */
  expected(predicate: 'running' | 'active'): readonly string[] {
    const subjects = new Set<string>();
    const reached = this.#steps.slice(0, this.#index).flatMap((step) => [...step.goal, ...step.await]);
    for (const each of [...this.#initial, ...reached]) {
      if (each.predicate !== predicate) continue;
      if (predicate === 'active' && !each.negated) subjects.clear();
      if (each.negated) subjects.delete(each.subject);
      else subjects.add(each.subject);
    }
    return [...subjects];
  }

  get answers(): Answers {
    return this.#answers;
  }

  get isFinished(): boolean {
    return this.#step === undefined;
  }

  /** Whether the learner's part of the step is done and the cluster is expected to do the rest. */
  get isWaiting(): boolean {
    const step = this.#step;
    return step !== undefined && this.#meets(step.goal) && !this.#meets(step.await) && this.#problems().length === 0;
  }

  task(): readonly Remark[] {
    return this.#step === undefined
      ? [{ type: 'finished' }]
      : [{ type: 'task', step: this.#step }, ...this.#question()];
  }

  /** `word` is what the learner typed after `answer`. */
  answer(word: string): readonly Remark[] {
    const question = this.#asked;
    if (question === undefined) return [{ type: 'noQuestion' }];
    const choice = Number(word.normalize('NFKC')) - 1;
    if (question.choices[choice] === undefined) return this.#question();
    this.#answers = { ...this.#answers, [this.#index]: choice };
    return [{ type: 'verdict', question, choice }, ...this.#advance()];
  }

  hint(): readonly Remark[] {
    if (this.#step === undefined) return this.task();
    return [{ type: 'hint', text: this.#step.hint }, ...this.#problems(true), ...this.missing(), ...this.#question()];
  }

  missing(): readonly Remark[] {
    const { goal = [], await: awaited = [] } = this.#step ?? {};
    const conditions = (this.#meets(goal) ? awaited : goal).filter(
      (each) => !isMet(each, this.#facts) && !this.#isReviewed(each),
    );
    return conditions.length === 0 ? [] : [{ type: 'missing', conditions }];
  }

  /** Takes the current facts and the command, if any, that has run since the previous ones. */
  update(observed: Facts, typed?: Typed, reviews: Reviews = new Map()): readonly Remark[] {
    const step = this.#step;
    if (step === undefined) return [];
    const facts = new Set(observed);
    for (const [subject, { problems }] of reviews) if (problems.length === 0) facts.add(`${subject} configured`);
    const command = typed && withoutSsh(typed);
    const mistake = command && this.#steps.flatMap(({ mistakes }) => mistakes).find((each) => this.#is(each, command));
    if (command?.failed === false && step.typed !== undefined)
      this.#hasTyped ||= patternOf(step.typed).matches(command.line);
    const progressed = step.goal.some((each) => isMet(each, facts) && !isMet(each, this.#facts));
    this.#facts = facts;
    this.#reviews = reviews;

    const hadProblems = this.#reported.length > 0;
    const remarks: Remark[] = mistake === undefined ? [] : [{ type: 'mistake', text: mistake.text }];
    remarks.push(...this.#advance(), ...this.#newProblems());
    if (remarks.length > 0 || this.isWaiting || this.#asked !== undefined) return remarks;
    if (progressed || (hadProblems && this.#reported.length === 0)) return this.missing();
    return command === undefined ? [] : generalAdvice(step, command);
  }

  get #step(): LiveStep | undefined {
    return this.#steps[this.#index];
  }

  #meets(conditions: readonly Condition[] = []): boolean {
    return conditions.every((each) => isMet(each, this.#facts));
  }

  #is({ typed, on, failed, when }: Mistake, command: Typed): boolean {
    if (typed === undefined || !patternOf(typed).matches(command.line)) return false;
    return (on ?? command.host) === command.host && (failed ?? command.failed) === command.failed && this.#meets(when);
  }

  /** One command, such as start-dfs.sh, may complete several steps. */
  #advance(): readonly Remark[] {
    const remarks: Remark[] = [];
    const wasAsked = this.#asked !== undefined;
    for (const step of this.#steps.slice(this.#index)) {
      const isMade = this.#meets([...step.goal, ...step.await]) && (step.typed === undefined || this.#hasTyped);
      if (!isMade && this.#asked === undefined) break;
      this.#asked = this.#index in this.#answers ? undefined : step.question;
      if (this.#asked !== undefined) break;
      remarks.push({ type: 'done', text: step.done });
      this.#index++;
      this.#hasTyped = false;
    }
    if (remarks.length > 0) return [...remarks, ...this.task()];
    return wasAsked ? [] : this.#question();
  }

  #question(): readonly Remark[] {
    return this.#asked === undefined ? [] : [{ type: 'question', question: this.#asked }];
  }

  #newProblems(): readonly Remark[] {
    const problems = this.#problems();
    const fresh = problems.filter((each) => !this.#reported.includes(JSON.stringify(each)));
    this.#reported = problems.map((each) => JSON.stringify(each));
    return fresh;
  }

  #isReviewed({ subject, predicate, negated }: Condition): boolean {
    return predicate === 'configured' && !negated && this.#reviews.has(subject);
  }

  /** Covers the files of earlier steps too. A part that the learner has not begun is reported only on request. */
  #fileProblems(isRequested: boolean): readonly Remark[] {
    const goals = this.#steps.slice(0, this.#index + 1).flatMap(({ goal }) => goal);
    for (const goal of goals.filter((each) => this.#isReviewed(each))) {
      const { problems = [], revision } = this.#reviews.get(goal.subject) ?? {};
      const isQuiet = revision === undefined && !isRequested && this.#step?.goal.includes(goal);
      if (problems.length > 0 && !isQuiet) return problems.map((text) => ({ type: 'configuration', text, revision }));
    }
    return [];
  }

  #problems(isRequested = false): readonly Remark[] {
    const inFiles = this.#fileProblems(isRequested);
    if (inFiles.length > 0) return inFiles;
    const mistakes = this.#steps
      .flatMap((step) => step.mistakes.filter(({ anytime }) => anytime === true || step === this.#step))
      .filter(({ typed, when }) => typed === undefined && this.#meets(when));
    if (mistakes.length > 0) return mistakes.map(({ text }) => ({ type: 'mistake', text }));
    // The latest step that mentions a daemon decides whether it should be running.
    const goals = [...this.#initial, ...this.#steps.slice(0, this.#index + 1).flatMap(({ goal }) => goal)];
    const daemons = new Map(goals.filter((each) => each.predicate === 'running').map((each) => [each.subject, each]));
    const conditions = [...daemons.values()].filter(
      (each) => !each.negated && !this.#step?.goal.includes(each) && !isMet(each, this.#facts),
    );
    return conditions.length === 0 ? [] : [{ type: 'stopped', conditions }];
  }
}

/** `ssh m2 jps` is `jps` on m2. A line that uses ssh in any other way, such as a loop, has no single host. */
function withoutSsh(typed: Typed): Typed {
  const whole = typed.line.trim().replace(/\s+/g, ' ');
  const [, host = typed.host, , line = whole] = /^ssh (?:\S+@)?(\w+) (['"]?)(.+)\2$/.exec(whole) ?? [];
  return { ...typed, host: /\bssh /.test(line) ? '' : host, line };
}

/** For a command that achieved nothing and is none of the lesson's known mistakes. */
function generalAdvice({ commands }: LiveStep, { host, line, failed }: Typed): readonly Remark[] {
  const wanted = commands.filter((each) => each.line === line).map((each) => each.host);
  if (wanted.length > 0 && !wanted.includes(host)) return [{ type: 'wrongHost', host, wanted }];
  return failed ? [{ type: 'failed' }] : [];
}
