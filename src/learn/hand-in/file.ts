/** The file that a student hands in. Its checksum detects damage; anyone can compute it, so it proves nothing else. */
import { hash } from 'node:crypto';
import { basename } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { refuseNewerFormat } from '../../base/stored-format.js';
import { readInputFile } from '../../config/input-file.js';
import { textIn } from '../../config/text-file.js';
import { type Attempt, isAttempt, isProgress, type LessonProgress, type Progress } from '../player/progress.js';

export const FORMAT = 'halab-hand-in';
const VERSION = 1;

export interface HandIn {
  readonly format: typeof FORMAT;
  readonly version: typeof VERSION;
  readonly student: string;
  readonly writtenAt: string;
  /** The release of halab that wrote it. */
  readonly release: string;
  /** A lesson that is not bundled has the name of its file. */
  readonly lessons: readonly ({ readonly lesson: string } & Omit<LessonProgress, 'attempts'>)[];
  readonly repair?: Attempt;
}

export const attemptsIn = (progress: Progress): readonly Attempt[] =>
  [...progress.values()].flatMap(({ attempts = [] }) => attempts);

/** Without `seed`, it has the attempt that was opened last. Throws LabError `USAGE`. */
export function handInOf(progress: Progress, student: string, seed: string | undefined, release: string): HandIn {
  if (progress.size === 0)
    throw new LabError('USAGE', 'There is nothing to hand in: no lesson has been opened under this account.', {
      remedy: 'Start with `halab learn failover`. If you have set XDG_STATE_HOME for the lessons, set it here too.',
    });
  const attempts = attemptsIn(progress);
  const repair = attempts.findLast((each) => each.seed === (seed ?? each.seed));
  if (seed !== undefined && repair === undefined)
    throw new LabError('USAGE', `--seed ${seed}: you have not opened a broken cluster with this seed`, {
      remedy: attempts.length > 0 ? `Your seeds are ${attempts.map((each) => each.seed).join(', ')}.` : 'Omit --seed.',
    });
  const lessons = [...progress].map(([key, { attempts: own, ...rest }]) => ({
    lesson: basename(key),
    ...rest,
    // Another seed may have been repaired.
    ...(own && { completed: repair?.solution !== undefined && own.includes(repair) }),
  }));
  const writtenAt = new Date().toISOString();
  return { format: FORMAT, version: VERSION, student, writtenAt, release, lessons, ...(repair && { repair }) };
}

/** It does not depend on line ends, indentation or encoding, which mail and editors change. */
const checksumOf = (content: object): string => hash('sha256', JSON.stringify(content));

export const handInText = (handIn: HandIn): string =>
  `${JSON.stringify({ ...handIn, checksum: checksumOf(handIn) }, null, 2)}\n`;

const isWhole = ({ student, writtenAt, lessons, repair }: HandIn): boolean =>
  [student, writtenAt].every((text) => typeof text === 'string') &&
  Array.isArray(lessons) &&
  lessons.every((each) => isProgress(each) && typeof (each as HandIn['lessons'][number]).lesson === 'string') &&
  (repair === undefined || isAttempt(repair));

/** Throws LabError if the file is unreadable, damaged, of a newer release, or no hand-in. */
export function readHandIn(file: string): HandIn {
  const text = textIn(readInputFile(file), file);
  const bad = (problem: string): LabError => new LabError('BAD_LESSON', `${file}: ${problem}`);
  const parsed: unknown = orElse(() => JSON.parse(text), undefined);
  const { checksum, ...content } = (parsed ?? {}) as HandIn & { readonly checksum?: unknown };
  if (content.format !== FORMAT)
    throw bad(text === '' ? 'empty' : text.includes(FORMAT) ? 'cut short or not JSON' : 'not a hand-in file');
  refuseNewerFormat(file, content.version, VERSION);
  if (checksum !== checksumOf(content)) throw bad('changed after halab wrote it');
  if (!isWhole(content)) throw bad('a field is missing or invalid');
  return content;
}
