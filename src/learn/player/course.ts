/** Selects lessons and the language, and prepares lessons for printing and for the course page. */
import { capabilitiesOf } from '../../dashboard/terminal-text.js';
import { findLesson, isBundled, loadLesson } from '../format/catalogue.js';
import { COURSE } from '../format/course.js';
import type { LiveLesson } from '../live/lesson.js';
import type { Language, LessonInfo, Run } from '../types.js';

/** Follows gettext's order of variables. Chinese also needs a terminal that uses UTF-8. */
export function localeLanguage(env: NodeJS.ProcessEnv): Language {
  const locale = env.LC_ALL || env.LC_MESSAGES || env.LANG || 'C';
  const preferred = /^(C|POSIX)\b/.test(locale) ? [] : [...(env.LANGUAGE ?? '').split(':'), locale];
  const first = preferred.find((name) => /^(en|zh)/.test(name));
  return first?.startsWith('zh') && capabilitiesOf(env).hasUnicode ? 'zh' : 'en';
}

/** `name` is an id, a number in the course, or a file. */
export const lessonNamed = (name: string): LessonInfo => findLesson(COURSE[Number(name)] ?? name);

/** The lesson that follows a bundled one in the course. A live lesson ends with `quit`, so none follows it. */
export function lessonAfter(lesson: LessonInfo): LessonInfo | undefined {
  const id = isBundled(lesson) && lesson.kind !== 'live' ? COURSE[COURSE.indexOf(lesson.id) + 1] : undefined;
  return id === undefined ? undefined : findLesson(id);
}

/** A simulated lesson played to its end, or the steps of a live one. */
export async function contentOf(info: LessonInfo): Promise<Run | LiveLesson> {
  if (info.kind === 'live') return (await import('../live/format.js')).readLiveLesson(info.file);
  return (await import('../engine/run.js')).runLesson(await loadLesson(info));
}
