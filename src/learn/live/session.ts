/** What a guided lesson and a repair exercise have in common. */
import type { LessonProgress } from '../player/progress.js';
import type { Language } from '../types.js';
import type { Remark } from './coach.js';
import type { Prompt } from './shell.js';

export interface LiveOptions {
  /** Where the lab is kept between sessions. */
  readonly dir: string;
  readonly saved: LessonProgress | undefined;
  /** Called at the start, and whenever the learner has achieved, answered or asked something. */
  readonly onProgress: (progress: LessonProgress) => void;
  /** For a lesson with a broken cluster. Without it, the latest seed is resumed, or else one is drawn. */
  readonly seed?: string | undefined;
  readonly language: Language;
  readonly env: NodeJS.ProcessEnv;
  /** Receives text that is already escaped for a terminal. */
  readonly write: (text: string) => void;
  /** The width until the shell reports its own. */
  readonly columns?: () => number;
  readonly color?: boolean;
  readonly signal?: AbortSignal;
}

export type Say = (remarks: readonly Remark[]) => void;

/** One pass through a lesson, on one lab. */
export interface Session {
  readonly isFinished: boolean;
  /** `isKept`: the lab is that of an earlier session. */
  begin(isKept: boolean): Promise<void>;
  /** Called before each prompt of the shell. */
  answer(prompt: Prompt): Promise<void>;
}
