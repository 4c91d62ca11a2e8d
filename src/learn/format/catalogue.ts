/** Finds the bundled lessons by id, and a teacher's own by path. */
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { LabError } from '../../base/errors.js';
import { nearestWord } from '../../base/nearest.js';
import { packageRoot } from '../../config/package-root.js';
import type { LessonInfo } from '../types.js';
import { COURSE } from './course.js';
import { lessonSource, readLessonInfo } from './file.js';

const fileOf = (id: string): string => join(packageRoot, 'lab', 'lessons', `${id}.yaml`);

/** A teacher's copy of a lesson may have the same id. */
export const isBundled = ({ id, file }: LessonInfo): boolean => COURSE.includes(id) && fileOf(id) === resolve(file);

function bundled(id: string): LessonInfo {
  const file = fileOf(id);
  // A bundled lesson has its header first. Parsing the rest of the whole course would slow the list down.
  return readLessonInfo(file, lessonSource(file).split(/^(?:cluster|intro):/m, 1)[0]);
}

export function listLessons(): LessonInfo[] {
  return COURSE.map(bundled);
}

/** Throws LabError `USAGE`, `CONFIG_MISSING` or `BAD_LESSON`. */
export function findLesson(idOrPath: string): LessonInfo {
  if (COURSE.includes(idOrPath)) return bundled(idOrPath);
  if (/[/.]/.test(idOrPath) || existsSync(idOrPath)) return readLessonInfo(idOrPath);
  const near = nearestWord(idOrPath, COURSE);
  throw new LabError('USAGE', `unknown lesson ${idOrPath}${near === undefined ? '' : `; did you mean ${near}?`}`, {
    remedy: 'Run `halab learn` to list the lessons, or specify the path of a lesson file.',
  });
}
