/** Chooses the width, colour and character set of results, and prints them. */
import { writeFile } from 'node:fs/promises';
import type { TextStyle } from '../report/text-page.js';
import { outputStream } from '../tools/shared/embedding.js';
import { notice, writeOut } from '../tools/shared/terminal.js';

/** Output that is not a terminal has no colour, and wraps only if COLUMNS is set. */
export function textStyle(
  { isTTY, columns }: { readonly isTTY?: boolean; readonly columns?: number } = outputStream('stdout'),
  env: NodeJS.ProcessEnv = process.env,
): TextStyle {
  return {
    width: (isTTY === true ? columns : Number(env.COLUMNS)) || Infinity,
    color: isTTY === true && !env.NO_COLOR && env.TERM !== 'dumb',
    unicode: /utf-?8/i.test(env.LC_ALL || env.LC_CTYPE || env.LANG || ''),
  };
}

/** Prints the text of a TextPage, which has escaped its contents already. `print` would escape its colours too. */
export function printPage(text: string): void {
  outputStream('stdout').write(`${text}\n`);
}

/** `-` is the standard output. */
export async function writeOutput(file: string, text: string, hint = ''): Promise<void> {
  if (file === '-') return void writeOut(text);
  await writeFile(file, text);
  notice(`wrote ${file}${hint}`);
}

/** Empties a JUnit report at the start, so that CI cannot take an earlier one for the result of this run. */
export async function clearJunit(file: string | undefined): Promise<void> {
  if (file !== undefined && file !== '-') await writeFile(file, '');
}
