/** The player on a terminal: keys in, frames out, until the learner leaves. */
import { EventEmitter, on } from 'node:events';
import { messageOf } from '../../base/errors.js';
import { openPainter } from '../../dashboard/painter.js';
import type { Capabilities } from '../../dashboard/terminal-text.js';
import { hitAt, span, type Line } from '../../dashboard/text.js';
import { runLesson } from '../engine/run.js';
import { withWhatIf } from '../engine/what-if.js';
import { isBundled } from '../format/catalogue.js';
import type { Lesson } from '../format/lesson.js';
import type { Language, LessonInfo, WhatIfChoice } from '../types.js';
import { renderFrame } from './frame.js';
import { goTo, isAdvancing, update, type Input } from './model.js';
import { answersIn, type LessonProgress } from './progress.js';
import { dwellMs, positionOf } from './slides.js';
import { initialState, lessonTrack, slideOf, type PlayerState } from './state.js';
import { WORDS } from './words.js';

/** The interval at which playback draws the rows of one step. */
const ROW_MS = 350;

export interface PlayOptions {
  readonly language: Language;
  readonly capabilities: Capabilities;
  readonly next: LessonInfo | undefined;
  readonly saved: LessonProgress | undefined;
  /** Called whenever the learner's position in the lesson changes. */
  readonly onProgress: (progress: LessonProgress) => void;
  /** Aborting it closes the player. */
  readonly signal: AbortSignal;
}

export interface Outcome {
  readonly language: Language;
  readonly wantsNext: boolean;
  /** The lesson's live commands, if the learner quit at its ending. */
  readonly commands?: readonly string[] | undefined;
}

/** Runs the lesson again with one more what-if, and opens the result. */
export async function branch(lesson: Lesson, state: PlayerState, choice: WhatIfChoice): Promise<PlayerState> {
  const run = await runLesson(lesson, withWhatIf(state.track.run, choice.whatIf));
  return update(state, { type: 'branched', run, label: choice.label }).state;
}

/** A bundled lesson grows only at its end. In any other, a saved position applies only while its length is the same. */
function resumed(state: PlayerState, saved: LessonProgress | undefined): PlayerState {
  const { slides, run } = state.track;
  const words = WORDS[state.language];
  const { length } = run.steps;
  const applies = saved !== undefined && (isBundled(run.lesson) ? saved.steps <= length : saved.steps === length);
  if (!applies || saved.step <= 1) return { ...state, message: span(words.firstHint, 'mark') };
  const answers = Object.fromEntries(Object.entries(saved.answers ?? {}).map(([step, { choice }]) => [step, choice]));
  return { ...goTo(state, positionOf(slides, saved.step - 1)), answers, message: span(words.resumed, 'mark') };
}

function progressOf({ track, answers }: PlayerState): LessonProgress {
  const lesson = lessonTrack(track);
  const { kind, index } = slideOf(lesson);
  const completed = kind === 'ending';
  const { steps } = lesson.run;
  return { completed, step: completed ? 0 : index + 1, steps: steps.length, ...answersIn(steps, answers) };
}

/** Resolves when the learner leaves. The terminal is restored in any case. */
export async function playLesson(lesson: Lesson, options: PlayOptions): Promise<Outcome> {
  const { language, capabilities, next, signal } = options;
  const run = await runLesson(lesson);
  // Inputs wait in this queue while a what-if is simulated. An empty entry only repaints.
  const events = new EventEmitter();
  const queue = on(events, 'input') as AsyncIterable<[Input?]>;
  const feed = (input?: Input): void => void events.emit('input', input);
  const repaint = (): void => feed();
  let frame: readonly Line[] = [];
  let timer: NodeJS.Timeout | undefined;
  const onClick = (column: number, row: number): void => {
    const hit = hitAt(frame, column, row);
    if (hit !== undefined) feed({ type: 'click', hit });
  };
  const painter = await openPainter(
    { onKey: (key) => feed({ type: 'key', key }), onResize: repaint, onClick },
    capabilities,
  );
  const { hasUnicode } = capabilities;
  let state = resumed(initialState(run, { language, next, hasUnicode, size: painter.size() }), options.saved);

  function show(changed: PlayerState): void {
    if (lessonTrack(changed.track) !== lessonTrack(state.track)) options.onProgress(progressOf(changed));
    state = { ...changed, size: painter.size() };
    frame = renderFrame(state);
    painter.paint(frame);
    clearTimeout(timer);
    const delayMs = state.pendingRows > 0 ? ROW_MS : dwellMs(slideOf(state.track).step, state.language);
    if (isAdvancing(state)) timer = setTimeout(() => feed({ type: 'tick' }), delayMs / state.speed);
  }
  const failed = (error: unknown): PlayerState => ({ ...state, message: span(messageOf(error), 'bad') });

  signal.addEventListener('abort', repaint);
  try {
    repaint();
    for await (const [input] of queue) {
      const { state: changed, effect } = input ? update(state, input) : { state };
      if (signal.aborted || effect?.type === 'quit') break;
      if (effect?.type === 'nextLesson') return { language: state.language, wantsNext: true };
      show(changed);
      if (effect?.type === 'whatIf') show(await branch(lesson, state, effect).catch(failed));
    }
    const commands = progressOf(state).completed && !signal.aborted ? run.closing.commands : undefined;
    return { language: state.language, wantsNext: false, commands };
  } finally {
    signal.removeEventListener('abort', repaint);
    clearTimeout(timer);
    painter.close();
  }
}
