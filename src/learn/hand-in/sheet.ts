/** The marks as a table and as CSV. */
import { stringify } from 'csv-stringify/sync';
import { durationText } from '../../base/duration.js';
import { printableLine } from '../../base/printable.js';
import { table } from '../../base/table.js';
import { textWidth } from '../../dashboard/text.js';
import { plural } from '../../report/words.js';
import type { Likeness, Mark, Work } from './marks.js';

const SAME: Readonly<Record<Likeness, string>> = {
  content: 'a copy of',
  student: 'same student as',
  attempt: 'same repair attempt as',
  seed: 'same seed as',
};

/** A whole class may have the same seed. */
const NAMED_FILES = 3;

function noteOf({ damage, duplicates }: Mark): string {
  if (damage !== null) return `damaged: ${damage}`;
  const groups = [...Map.groupBy(duplicates, ({ same }) => same)].map(([same, others]) => {
    const more = others.length > NAMED_FILES ? ` and ${others.length - NAMED_FILES} more` : '';
    return `${SAME[same]} ${others
      .slice(0, NAMED_FILES)
      .map(({ file }) => file)
      .join(', ')}${more}`;
  });
  return groups.join('; ');
}

const yesOrNo = (isSo: boolean): string => (isSo ? 'yes' : 'no');

const HEADINGS = ['STUDENT', 'LESSONS', 'FAILOVER', 'RIGHT', 'SEED', 'REPAIRED', 'HINTS', 'OUTAGE'];

const cellsOf = ({ student, completedLessons, right, answered, repair }: Work): readonly string[] => [
  student,
  String(completedLessons.length),
  yesOrNo(completedLessons.includes('failover')),
  `${right} of ${answered}`,
  repair?.seed ?? '-',
  yesOrNo(repair?.isRepaired === true),
  repair?.hints.join('/') ?? '-',
  repair?.outageMs == null ? '-' : durationText(repair.outageMs),
];

export const workTable = (works: readonly Work[]): string => table([HEADINGS, ...works.map(cellsOf)], textWidth);

export function marksText(marks: readonly Mark[]): string {
  const notes = marks.flatMap((mark) => (noteOf(mark) === '' ? [] : printableLine(`  ${mark.file}: ${noteOf(mark)}`)));
  const damaged = marks.filter(({ damage }) => damage !== null).length;
  return [
    workTable(marks.flatMap(({ work }) => work ?? [])),
    '',
    'HINTS counts those that named a daemon, its log line, and the repair.',
    `${plural(marks.length, 'file')}: ${damaged} damaged, ${notes.length - damaged} with a duplicate.`,
    ...notes,
    'A student could forge a file: its checksum only detects damage.',
  ].join('\n');
}

const COLUMNS: Readonly<Record<string, (mark: Mark) => string | number | undefined>> = {
  student: ({ work }) => work?.student,
  lessons_completed: ({ work }) => work?.completedLessons.length,
  failover_completed: ({ work }) => (work ? yesOrNo(work.completedLessons.includes('failover')) : undefined),
  answers_right: ({ work }) => work?.right,
  answers_given: ({ work }) => work?.answered,
  seed: ({ work }) => work?.repair?.seed,
  repaired: ({ work }) => (work ? yesOrNo(work.repair?.isRepaired === true) : undefined),
  hints_daemon: ({ work }) => work?.repair?.hints[0],
  hints_log: ({ work }) => work?.repair?.hints[1],
  hints_repair: ({ work }) => work?.repair?.hints[2],
  outage_ms: ({ work }) => work?.repair?.outageMs ?? undefined,
  lessons: ({ work }) => work?.completedLessons.join(' '),
  written_at: ({ work }) => work?.writtenAt,
  file: ({ file }) => file,
  note: noteOf,
};

/**
 * A spreadsheet evaluates a cell as a formula, a number, a date or a truth value unless it begins with a letter. Where
 * the list separator is a semicolon, it also begins a cell after each one.
 */
function asText(value: string): string {
  const text = printableLine(value).replace(/;(?=\s*[^\s\p{L}])/gu, ";'");
  return /^(\p{L}|$)/u.test(text) && !/^(true|false)$/i.test(text) ? text : `'${text}`;
}

/** Excel needs the byte order mark to read UTF-8. */
export const marksCsv = (marks: readonly Mark[]): string =>
  stringify([Object.keys(COLUMNS), ...marks.map((mark) => Object.values(COLUMNS).map((cellOf) => cellOf(mark)))], {
    bom: true,
    record_delimiter: 'windows',
    cast: { string: asText },
  });

/** A spreadsheet that saves the file with the teacher's own columns changes its first line. */
export const isMarksCsv = (text: string): boolean => text.startsWith(marksCsv([]));
