/** `halab learn LESSON` on a terminal: plays one lesson after another and saves the learner's progress. */
import { resolve } from 'node:path';
import { messageOf } from '../../base/errors.js';
import type { Capabilities } from '../../dashboard/terminal-text.js';
import { isBundled, loadLesson } from '../../learn/format/catalogue.js';
import { lessonAfter } from '../../learn/player/course.js';
import { lessonLabDir, readProgress, saveProgress, type LessonProgress } from '../../learn/player/progress.js';
import { playLesson, type Outcome, type PlayOptions } from '../../learn/player/screen.js';
import { WORDS } from '../../learn/player/words.js';
import type { Language, LessonInfo } from '../../learn/types.js';
import { notice, print } from '../../tools/shared/terminal.js';
import { SIGNALS } from '../interrupt.js';

const progressKey = (lesson: LessonInfo): string => (isBundled(lesson) ? lesson.id : resolve(lesson.file));

/** A single bundled lesson continues with the rest of the course. */
export async function play(
  named: readonly LessonInfo[],
  initial: Language,
  capabilities: Capabilities,
  seed: string | undefined,
): Promise<void> {
  let [lesson] = named;
  let language = initial;
  let saveError: unknown;
  while (lesson !== undefined) {
    const next = named.length === 1 ? lessonAfter(lesson) : named[named.indexOf(lesson) + 1];
    const key = progressKey(lesson);
    const onProgress = (progress: LessonProgress): void => {
      try {
        saveProgress(process.env, key, progress);
      } catch (error) {
        saveError = error;
      }
    };
    const saved = readProgress(process.env).get(key);
    const outcome = await playOne(lesson, { language, capabilities, next, saved, onProgress }, seed);
    language = outcome.language;
    if (outcome.commands?.length)
      print([WORDS[language].tryLive + WORDS[language].colon, ...outcome.commands].join('\n  '));
    lesson = outcome.wantsNext ? next : undefined;
  }
  if (saveError !== undefined) notice(`halab: ${WORDS[language].notSaved(messageOf(saveError))}`);
}

async function playOne(
  info: LessonInfo,
  settings: Omit<PlayOptions, 'signal'>,
  seed: string | undefined,
): Promise<Outcome> {
  const { kind } = info;
  const controller = new AbortController();
  const options = { ...settings, signal: controller.signal };
  const onSignal = (name: NodeJS.Signals): void => {
    // In a live lesson, Ctrl-C belongs to the learner's shell.
    if (kind !== 'live' || name !== 'SIGINT') controller.abort();
  };
  for (const name of SIGNALS) process.on(name, onSignal);
  try {
    return kind === 'live' ? await playLive(info, options, seed) : await playLesson(await loadLesson(info), options);
  } finally {
    for (const name of SIGNALS) process.off(name, onSignal);
  }
}

async function playLive(info: LessonInfo, options: PlayOptions, seed: string | undefined): Promise<Outcome> {
  const { language, capabilities, signal, saved, onProgress } = options;
  const lesson = (await import('../../learn/live/format.js')).readLiveLesson(info.file);
  const { runLiveLesson } = await import('../../learn/live/run.js');
  const { completed } = await runLiveLesson(lesson, {
    dir: lessonLabDir(process.env, progressKey(info)),
    saved,
    onProgress,
    seed,
    language,
    signal,
    env: process.env,
    color: capabilities.hasColor,
    write: (text) => void process.stdout.write(text),
    columns: () => process.stdout.columns || 80,
  });
  return { language, wantsNext: completed && !signal.aborted };
}
