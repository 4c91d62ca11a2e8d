/** `halab learn --hand-in FILE` and `halab learn --mark DIR`. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { LabError } from '../../base/errors.js';
import { orElse } from '../../base/or-else.js';
import { checkDestination } from '../../explain/output/destinations.js';
import { attemptsIn, handInOf, handInText, readHandIn } from '../../learn/hand-in/file.js';
import { marksIn, workOf } from '../../learn/hand-in/marks.js';
import { isMarksCsv, marksCsv, marksText, workTable } from '../../learn/hand-in/sheet.js';
import { readProgress } from '../../learn/player/progress.js';
import { Exit, notice, print, printJson, writeOut } from '../../tools/shared/terminal.js';
import { version } from '../../tools/shared/version.js';
import { writeOutput } from '../text-output.js';

export async function handIn(file: string, student: string | undefined, seed: string | undefined): Promise<void> {
  if (student === undefined)
    throw new LabError('USAGE', '--hand-in needs your name.', { remedy: 'Add --student "YOUR NAME".' });
  checkDestination('--hand-in', file, {
    name: 'your own hand-in file',
    includes: (path) => orElse(() => readHandIn(path).student === student, false),
  });
  const progress = readProgress(process.env);
  const content = handInOf(progress, student, seed, version());
  await writeOutput(file, handInText(content));
  notice(workTable([workOf(content)]));
  const others = attemptsIn(progress).flatMap((each) => (each.seed === content.repair?.seed ? [] : each.seed));
  if (seed === undefined && others.length > 0)
    notice(`To hand in another of your seeds (${others.join(', ')}), add --seed.`);
}

/** Resolves with the exit code. */
export async function mark(dir: string, csv: string | undefined, isJson: boolean): Promise<number> {
  const isSheet = (path: string): boolean => isMarksCsv(readFileSync(path, 'utf8'));
  if (csv !== undefined) checkDestination('--csv', csv, { name: 'a table with its own columns', includes: isSheet });
  const isOutput = (path: string): boolean =>
    (csv !== undefined && resolve(path) === resolve(csv)) ||
    (path.endsWith('.csv') && orElse(() => isSheet(path), false));
  const marks = marksIn(dir, isOutput);
  // As bytes, because text would have its carriage returns escaped.
  if (csv === '-') writeOut(Buffer.from(marksCsv(marks)));
  else if (isJson) printJson(marks);
  else print(marksText(marks));
  if (csv !== undefined && csv !== '-') await writeOutput(csv, marksCsv(marks));
  return marks.some(({ damage, duplicates }) => damage !== null || duplicates.length > 0) ? Exit.FAILED : Exit.OK;
}
