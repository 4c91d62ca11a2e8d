/** `halab learn`: lists, plays, prints or exports lessons. */
import { writeFile } from 'node:fs/promises';
import { LabError, messageOf } from '../../base/errors.js';
import { shellWord } from '../../base/shell-word.js';
import { terminalText, type Capabilities } from '../../dashboard/terminal-text.js';
import { plainText, span, type Line } from '../../dashboard/text.js';
import { listLessons } from '../../learn/format/catalogue.js';
import { contentOf, lessonNamed, localeLanguage } from '../../learn/player/course.js';
import { readProgress } from '../../learn/player/progress.js';
import { lessonLines } from '../../learn/print/lesson.js';
import { courseLines } from '../../learn/print/list.js';
import type { Language, LessonInfo } from '../../learn/types.js';
import { Exit, notice, printJson } from '../../tools/shared/terminal.js';
import { printPage, textStyle } from '../text-output.js';

interface LearnOptions {
  readonly lang?: Language;
  readonly print?: boolean;
  readonly html?: string;
  readonly json?: boolean;
  readonly seed?: string;
  readonly handIn?: string;
  readonly student?: string;
  readonly mark?: string;
  readonly csv?: string;
}

/** Resolves with the exit code. */
export async function learn(names: readonly string[], options: LearnOptions): Promise<number> {
  const { handIn, student, seed, mark, csv, json = false } = options;
  if (student !== undefined && handIn === undefined)
    throw usage('--student is the name in a hand-in file.', 'Add --hand-in FILE.');
  if (csv !== undefined && mark === undefined) throw usage('--csv writes the marks of a class.', 'Add --mark DIR.');
  if ((handIn ?? mark) !== undefined && names.length > 0)
    throw usage(
      `--${handIn === undefined ? 'mark' : 'hand-in'} covers all lessons, and takes none: ${names.join(' ')}`,
      handIn === undefined ? 'Specify one directory.' : 'Put a name with spaces in quotes: --student "FIRST LAST".',
    );
  if (mark !== undefined) return (await import('./learn-class.js')).mark(mark, csv, json);
  if (handIn !== undefined) await (await import('./learn-class.js')).handIn(handIn, student, seed);
  else await showLessons(names, options);
  return Exit.OK;
}

const usage = (message: string, remedy: string): LabError => new LabError('USAGE', message, { remedy });

async function checkSeed(named: readonly LessonInfo[], seed: string, canPlay: boolean): Promise<void> {
  const contents = await Promise.all(named.filter(({ kind }) => kind === 'live').map(contentOf));
  if (!contents.some((content) => 'start' in content && content.start === 'broken'))
    throw usage('--seed selects the broken cluster of a lesson.', `Type: halab learn repair --seed ${shellWord(seed)}`);
  if (!canPlay)
    throw usage('A broken cluster needs a terminal.', 'Run the lesson in one, or omit --seed to print its text.');
}

async function showLessons(names: readonly string[], options: LearnOptions): Promise<void> {
  const { env, stdin, stdout } = process;
  const lessons = names.length === 0 ? listLessons() : names.map(lessonNamed);
  const isOnlyChinese = lessons.every(({ languages }) => !languages.includes('en'));
  const language = options.lang ?? (isOnlyChinese ? 'zh' : localeLanguage(env));
  const canPlay = stdin.isTTY && stdout.isTTY && env.TERM !== 'dumb';
  if (options.seed !== undefined) await checkSeed(names.length === 0 ? [] : lessons, options.seed, canPlay);
  if (options.html !== undefined) return writePage(options.html, lessons, options.lang);
  if (options.json) return names.length === 0 ? printListJson(lessons, language) : printContentJson(lessons);

  const style = textStyle();
  const width = Number.isFinite(style.width) ? Math.max(Math.min(style.width, 120), 40) : 80;
  // Containers often have no locale, so asking for Chinese implies a UTF-8 terminal.
  const capabilities: Capabilities = { hasColor: style.color, hasUnicode: style.unicode || language === 'zh' };
  const printLines = (lines: readonly Line[]): void =>
    printPage(lines.map((line) => printed(line, capabilities)).join('\n'));
  if (names.length === 0 && !options.print) {
    const flags = options.lang === undefined ? '' : ` --lang ${options.lang}`;
    printLines(courseLines(lessons, readProgress(env), { language, width, flags }));
  } else if (options.print || !canPlay)
    for (const lesson of lessons) printLines(lessonLines(await contentOf(lesson), language, width));
  else await (await import('./learn-play.js')).play(lessons, language, capabilities, options.seed);
}

/** Without colour there are no styles at all. Symbols may fall back to ASCII, but the words of a lesson are kept. */
function printed(line: Line, { hasColor, hasUnicode }: Capabilities): string {
  const text = plainText(line);
  const hasOtherLetters = /(?![a-z])\p{L}/iu.test(text);
  return terminalText(hasColor ? line : [span(text)], {
    hasColor,
    hasUnicode: hasUnicode || hasOtherLetters,
  }).trimEnd();
}

function printListJson(lessons: readonly LessonInfo[], language: Language): void {
  const progress = readProgress(process.env);
  printJson(
    lessons.map((lesson) => ({
      ...lesson,
      title: lesson.title[language],
      summary: lesson.summary[language],
      completed: progress.get(lesson.id)?.completed ?? false,
      step: progress.get(lesson.id)?.step || null,
    })),
  );
}

async function printContentJson([lesson, ...others]: readonly LessonInfo[]): Promise<void> {
  if (lesson === undefined || others.length > 0)
    throw new LabError('USAGE', '--json prints one lesson at a time.', {
      remedy: 'Name one lesson, or none to list all.',
    });
  printJson({ id: lesson.id, ...(await contentOf(lesson)) });
}

/** `-` is the standard output. */
async function writePage(file: string, lessons: readonly LessonInfo[], language: Language | undefined): Promise<void> {
  if (/\.ya?ml$/i.test(file) || lessons.some(({ id }) => id === file))
    throw new LabError('USAGE', `--html expects the page to write, but ${file} names a lesson.`, {
      remedy: 'Name the lesson first: halab learn LESSON --html course.html',
    });
  (await import('../../explain/output/destinations.js')).checkDestinations({ html: file });
  const page = await (await import('../../learn/page/page.js')).coursePage(lessons, language);
  if (file === '-') return printPage(page);
  await writeFile(file, page).catch((error: unknown) => {
    throw new LabError('DISK_FAILED', `Cannot write ${file}: ${messageOf(error)}`, {
      remedy: 'Name a file in an existing, writable directory.',
    });
  });
  notice(`wrote ${file}`);
}
