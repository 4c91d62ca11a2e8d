/** The learner's progress, in one file of the state directory. Lessons play whether or not it is usable. */
import { createHash } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { hasCode } from '../../base/errors.js';
import { stateHome } from '../../cluster/state/state-dir.js';
import { readStateFile, writeStateFile } from '../../cluster/state/state-file.js';
import type { Question } from '../types.js';
import type { Answers } from './slides.js';

const VERSION = 1;

export interface LessonProgress {
  readonly completed: boolean;
  /** The step at which to resume, counted from 1, or 0 for none. */
  readonly step: number;
  readonly steps: number;
  /** How many questions the lesson has. */
  readonly questions?: number;
  /** The learner's first answer to each, by the index of its step. */
  readonly answers?: Readonly<Record<number, Answer>>;
  /** Of a lesson with a broken cluster, one for each seed. The one that was opened last comes last. */
  readonly attempts?: readonly Attempt[];
}

export interface Answer {
  /** An index into the question's choices. */
  readonly choice: number;
  readonly isRight: boolean;
}

/** Times are ISO 8601, in UTC. */
export interface Attempt {
  readonly seed: string;
  readonly begunAt: string;
  /** `problem` is the same for the stages of one problem, and `about` is its daemon. */
  readonly hints: readonly {
    readonly at: string;
    readonly problem: string;
    readonly about: string;
    readonly stage: number;
  }[];
  readonly solution?: Solution;
}

/** The evidence of a repair. */
export interface Solution {
  readonly at: string;
  readonly mistakes: readonly string[];
  readonly failovers: readonly {
    readonly from: string;
    readonly to: string;
    readonly outageMs: number;
    /** Numbers of writes. */
    readonly acknowledged: number;
    readonly lost: number;
    readonly phasesMs: Readonly<Record<string, number | undefined>>;
  }[];
  /** What every host read after the failovers. */
  readonly files: readonly { readonly path: string; readonly sha256: string }[];
}

/** Keyed by the id of a bundled lesson, or the absolute path of any other. */
export type Progress = ReadonlyMap<string, LessonProgress>;

/** No lab name begins with a dot. */
const progressFile = (env: NodeJS.ProcessEnv): string => join(stateHome(env), '.learn.json');

/** Where a live lesson's lab is kept between sessions. `key` is the lesson's key in `Progress`. */
export function lessonLabDir(env: NodeJS.ProcessEnv, key: string): string {
  const name = isAbsolute(key) ? createHash('sha256').update(key).digest('hex').slice(0, 16) : key;
  return join(stateHome(env), '.learn', name);
}

const isListOf = <T>(list: readonly T[] | undefined, isItem: (item: T | undefined) => boolean): boolean =>
  Array.isArray(list) && list.every(isItem);

export function isAttempt(value: unknown): value is Attempt {
  const { seed, hints, solution } = (value ?? {}) as Partial<Attempt>;
  return (
    typeof seed === 'string' &&
    isListOf(hints, (hint) => Number.isInteger(hint?.stage)) &&
    (solution === undefined || isListOf(solution?.failovers, (failover) => Number.isFinite(failover?.outageMs)))
  );
}

export function isProgress(value: unknown): value is LessonProgress {
  const { completed, step, steps, answers, attempts = [] } = (value ?? {}) as Partial<LessonProgress>;
  return (
    typeof completed === 'boolean' &&
    [step, steps].every(Number.isInteger) &&
    isListOf(Object.values(answers ?? {}), (answer) => Number.isInteger(answer?.choice)) &&
    isListOf(attempts, isAttempt)
  );
}

const isValid = (entry: [string, unknown]): entry is [string, LessonProgress] => isProgress(entry[1]);

const read = (file: string): Map<string, LessonProgress> =>
  new Map(Object.entries(readStateFile(file, VERSION)?.lessons ?? {}).filter(isValid));

/** Damaged entries are left out. A damaged file, or a newer release's, counts as empty. */
export function readProgress(env: NodeJS.ProcessEnv): Progress {
  try {
    return read(progressFile(env));
  } catch (error) {
    if (hasCode(error, 'NEWER_FORMAT')) return new Map();
    throw error;
  }
}

/**
 * A completed lesson stays completed, and a first answer stays. Throws if the file cannot be written or belongs to a
 * newer release.
 */
export function saveProgress(env: NodeJS.ProcessEnv, key: string, progress: LessonProgress): void {
  const file = progressFile(env);
  const lessons = read(file);
  const before = lessons.get(key);
  // Another terminal may be working on another seed.
  const others = before?.attempts?.filter(({ seed }) => !progress.attempts?.some((each) => each.seed === seed)) ?? [];
  lessons.set(key, {
    ...progress,
    completed: progress.completed || before?.completed === true,
    ...(before?.answers && { answers: { ...progress.answers, ...before.answers } }),
    ...(others.length > 0 && { attempts: [...others, ...(progress.attempts ?? [])] }),
  });
  mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
  writeStateFile(file, { version: VERSION, lessons: Object.fromEntries(lessons) });
}

/** The fields of `LessonProgress` for the learner's choices, which are keyed by the index of the step. */
export function answersIn(
  steps: readonly { readonly question?: Question }[],
  choices: Answers,
): Pick<LessonProgress, 'questions' | 'answers'> {
  const questions = steps.filter(({ question }) => question !== undefined).length;
  const answers = Object.entries(choices).map(([index, choice]): [string, Answer] => [
    index,
    { choice, isRight: choice === steps[Number(index)]?.question?.answer },
  ]);
  return { ...(questions > 0 && { questions }), ...(answers.length > 0 && { answers: Object.fromEntries(answers) }) };
}
