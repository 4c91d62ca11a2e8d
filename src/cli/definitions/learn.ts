/** Definitions of `learn` and `learn check`. command.ts explains the methods. */
import { InvalidArgumentError, Option } from 'commander';
import { type Language, LANGUAGES } from '../../learn/types.js';
import type { HalabCommand } from '../../commands/command.js';

/** Also accepts a language tag or a locale, such as zh-CN or en_US.UTF-8. */
function languageOf(text: string): Language {
  const language = LANGUAGES.find((each) => each === text.toLowerCase().split(/[-_.]/)[0]);
  if (language === undefined) throw new InvalidArgumentError(`Allowed choices are ${LANGUAGES.join(', ')}.`);
  return language;
}

const MAX_TEXT = 100;

function shortText(text: string): string {
  if (text.length > MAX_TEXT || /\p{Cc}/u.test(text))
    throw new InvalidArgumentError(`Specify one line of at most ${MAX_TEXT} characters.`);
  return text.trim();
}

/** A student's number gives the same cluster in capitals, and in the full-width digits of a Chinese keyboard. */
const seedOf = (text: string): string => shortText(text).normalize('NFKC').toLowerCase();

export function addLearnCommands(halab: HalabCommand): void {
  const learn = halab
    .command('learn')
    .group('learn')
    .summary('Learn failover, repair a broken cluster, or mark a class')
    .description(
      'List the lessons and your progress, or play one, on live processes or message by message. Without a ' +
        'terminal, the lesson is printed.',
    )
    .usage('[options] [lessons...]')
    .argument('[lessons...]', 'Lesson ids, numbers from the list, or lesson files')
    .addOption(
      new Option('--lang <language>', 'Language, by default from the locale').choices(LANGUAGES).argParser(languageOf),
    )
    .addOption(
      new Option('--seed <seed>', 'Selects the broken cluster; for example, your student number')
        .argParser(seedOf)
        .conflicts(['print', 'html', 'json', 'mark']),
    )
    .addOption(
      new Option('--hand-in <file>', 'Write your results for a teacher').conflicts([
        'print',
        'html',
        'json',
        'mark',
        'lang',
      ]),
    )
    .option('--student <name>', 'Your name, for --hand-in', shortText)
    .addOption(
      new Option('--mark <dir>', 'Print a table of the hand-in files in a directory').conflicts([
        'print',
        'html',
        'lang',
      ]),
    )
    .addOption(new Option('--csv <file>', 'With --mark, also write the table as CSV').conflicts('json'))
    .addOption(new Option('--print', 'Print the lessons as plain text (default: all)').conflicts(['html', 'json']))
    .addOption(new Option('--html <file>', 'Write the lessons as one web page (default: all)').conflicts('json'))
    .jsonOption()
    .commonOptions('--lang', '--seed', '--hand-in', '--student', '--mark')
    .completes({ lessons: ['lesson', 'file'] })
    .example('halab learn', 'List the lessons')
    .example('halab learn failover', 'Start the first lesson')
    .example('halab learn repair --seed 20270142', 'Repair the broken cluster of a student number')
    .example('halab learn --hand-in 20270142.json --student 20270142', 'Write the file to hand in')
    .example('halab learn --mark class --csv marks.csv', 'Mark the files in the directory class')
    .example('halab learn sync-trunc --lang zh', 'Play a lesson in Simplified Chinese')
    .example('halab learn --html course.html', 'Write the course as a page that works offline')
    .runs(async () => (await import('../commands/learn.js')).learn);

  learn
    .command('check')
    .summary('Check lesson files')
    .description(
      'Check and run lesson files. Each problem is reported with its line and a fix, and the exit code is 1.',
    )
    .argument('<files...>', 'Lesson files')
    .jsonOption()
    .example('halab learn check my-lesson.yaml', 'Check your own lesson')
    .runs(async () => (await import('../commands/learn-check.js')).learnCheck);
}
