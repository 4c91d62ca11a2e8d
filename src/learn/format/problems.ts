/** The error for a lesson that is malformed, or whose narration does not match the run. */
import { hasCode, LabError } from '../../base/errors.js';
import type { LessonProblem } from '../types.js';

export function lessonError(file: string, found: readonly Omit<LessonProblem, 'file'>[]): LabError {
  const problems = found.map((problem) => ({ file, ...problem })).sort((a, b) => a.line - b.line);
  const remedy = problems.at(-1)?.remedy;
  const lines = problems.flatMap(({ line, message, remedy }) => [`${file}: line ${line}: ${message}`, `  ${remedy}`]);
  return new LabError('BAD_LESSON', lines.slice(0, -1).join('\n'), { remedy, data: { file, problems } });
}

/** The problems that a `lessonError` carries, or the reason why `file` is unreadable. Rethrows any other error. */
export function problemsOf(error: unknown, file: string): readonly LessonProblem[] {
  if (hasCode(error, 'BAD_LESSON')) return error.data.problems as readonly LessonProblem[];
  if (!hasCode(error, 'CONFIG_MISSING', 'BAD_CONFIG', 'TOO_LARGE')) throw error;
  const line = Number(error.data.line ?? 1);
  const message = error.message.replace(`${file}: `, '').replace(`line ${line}: `, '');
  return [{ file, line, message, remedy: error.remedy ?? 'Correct the file.' }];
}
