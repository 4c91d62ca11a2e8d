/** Turns a directory of hand-in files into one row each, and finds the damaged ones and the duplicates. */
import { readdirSync, statSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { LabError, messageOf } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { type HandIn, readHandIn } from './file.js';

export interface Work {
  readonly student: string;
  readonly completedLessons: readonly string[];
  /** The first answers to the questions of all lessons. */
  readonly answered: number;
  readonly right: number;
  /** Null if the student has opened no broken cluster. */
  readonly repair: {
    readonly seed: string;
    readonly isRepaired: boolean;
    /** How many hints named a daemon, a log line and a repair. */
    readonly hints: readonly number[];
    /** The longer outage of the final test. */
    readonly outageMs: number | null;
  } | null;
  readonly writtenAt: string;
}

/** From the strongest evidence to the weakest. A pair of files is reported once. */
const LIKENESSES = {
  content: (handIn) => JSON.stringify(handIn),
  student: ({ student }) => student.normalize('NFKC').toLowerCase().replace(/\s/g, ''),
  attempt: ({ repair }) => repair && `${repair.seed} ${repair.begunAt}`,
  seed: ({ repair }) => repair?.seed,
} satisfies Record<string, (handIn: HandIn) => string | undefined>;

export type Likeness = keyof typeof LIKENESSES;

export interface Mark {
  /** Relative to the directory. */
  readonly file: string;
  /** Null if the file is damaged. */
  readonly work: Work | null;
  readonly damage: string | null;
  readonly duplicates: readonly { readonly file: string; readonly same: Likeness }[];
}

export function workOf({ student, writtenAt, lessons, repair }: HandIn): Work {
  const answers = lessons.flatMap((lesson) => Object.values(lesson.answers ?? {}));
  const outages = repair?.solution?.failovers.map(({ outageMs }) => outageMs) ?? [];
  return {
    student,
    completedLessons: lessons.flatMap(({ lesson, completed }) => (completed ? lesson : [])),
    answered: answers.length,
    right: answers.filter(({ isRight }) => isRight).length,
    repair:
      repair === undefined
        ? null
        : {
            seed: repair.seed,
            isRepaired: repair.solution !== undefined,
            hints: [1, 2, 3].map((stage) => repair.hints.filter((hint) => hint.stage === stage).length),
            outageMs: outages.length === 0 ? null : Math.max(...outages),
          },
    writtenAt,
  };
}

/** A course platform exports a folder for each student. An archive made on macOS adds hidden files. */
function filesBelow(dir: string): readonly string[] {
  try {
    return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
      const path = join(dir, entry.name);
      if (entry.name.startsWith('.')) return [];
      // A folder that cannot be listed is reported as a file that cannot be read.
      return entry.isDirectory() ? orElse(() => filesBelow(path), [path]) : path;
    });
  } catch (error) {
    const isFile = statSync(dir, { throwIfNoEntry: false })?.isFile();
    throw new LabError('USAGE', `--mark ${dir}: ${isFile ? 'not a directory' : messageOf(error)}`, {
      remedy: 'Specify the directory that has the hand-in files. Unpack an archive first.',
    });
  }
}

/** `isIgnored` is for an earlier output in the directory. Throws LabError `USAGE` if there is no file. */
export function marksIn(dir: string, isIgnored: (path: string) => boolean): readonly Mark[] {
  const paths = filesBelow(dir).filter((path) => !isIgnored(path));
  if (paths.length === 0)
    throw new LabError('USAGE', `--mark ${dir}: the directory has no files`, {
      remedy: 'Students write theirs with `halab learn --hand-in FILE --student NAME`.',
    });
  const read = paths.map((path) => {
    const file = relative(dir, path).replaceAll(sep, '/');
    try {
      const handIn = readHandIn(path);
      return { file, handIn, keys: Object.values(LIKENESSES).map((keyOf) => keyOf(handIn)), damage: null };
    } catch (error) {
      return { file, keys: [], damage: messageOf(error).replace(`${path}: `, '') };
    }
  });
  const names = Object.keys(LIKENESSES) as Likeness[];
  const marks = read.map(({ file, handIn, keys, damage }): Mark => {
    const duplicates = read.flatMap((other) => {
      const same = names.find((_, index) => keys[index] !== undefined && keys[index] === other.keys[index]);
      return other.file === file || same === undefined ? [] : { file: other.file, same };
    });
    return { file, work: handIn ? workOf(handIn) : null, damage, duplicates };
  });
  const { compare } = new Intl.Collator('en', { numeric: true });
  const byStudent = (a: Mark, b: Mark): number => compare(a.work?.student ?? '', b.work?.student ?? '');
  return marks.sort((a, b) => Number(!a.work) - Number(!b.work) || byStudent(a, b) || compare(a.file, b.file));
}
