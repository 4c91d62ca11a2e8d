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

export function addLearnCommands(halab: HalabCommand): void {
  const learn = halab
    .command('learn')
    .group('learn')
    .summary('Learn ZooKeeper and HDFS failover, message by message')
    .description(
      'List the lessons and your progress, or play a lesson: step through its messages, predict outcomes and inject ' +
        'faults. Without a terminal, the lesson is printed.',
    )
    .usage('[options] [lessons...]')
    .argument('[lessons...]', 'Lesson ids, numbers from the list, or lesson files')
    .addOption(
      new Option('--lang <language>', 'Language, by default from the locale').choices(LANGUAGES).argParser(languageOf),
    )
    .addOption(new Option('--print', 'Print the lessons as plain text (default: all)').conflicts(['html', 'json']))
    .addOption(new Option('--html <file>', 'Write the lessons as one web page (default: all)').conflicts('json'))
    .jsonOption()
    .completes({ lessons: ['lesson', 'file'] })
    .example('halab learn', 'List the lessons')
    .example('halab learn znodes', 'Start the first lesson')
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
