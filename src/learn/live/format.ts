/** Reads the file of a live lesson. Live lessons run on the default cluster, so its hosts and roles are known here. */
import { refuse, refuseWord } from '../../drill/file/reading.js';
import { listOf, may, must, object, oneOrMore, turned, word } from '../../drill/file/shape.js';
import { flag, pattern, text as plain } from '../../drill/file/words.js';
import { lessonSource } from '../format/catalogue.js';
import { HEADER, readLessonFile, text, valueAt } from '../format/file.js';
import { question } from '../format/step.js';
import { type Condition, DAEMONS, HOSTS, type LiveLesson, type LiveStep, type Predicate } from './lesson.js';

const NAME_NODE: readonly Predicate[] = ['running', 'serving', 'formatted', 'mismatched', 'active', 'standby'];

const PREDICATES = new Map<string, readonly Predicate[]>([
  ...DAEMONS.map((id) => [id, ['running', 'serving']] as const),
  ['nn1', NAME_NODE],
  ['nn2', NAME_NODE],
  ['zookeeper', ['serving', 'formatted']],
  ['journal', ['running', 'formatted', 'configured']],
  ...['zoo.cfg', 'myid', 'core-site.xml', 'nameservice', 'failover'].map((part) => [part, ['configured']] as const),
]);

const conditions = oneOrMore(
  turned(plain, (source, place, node): Condition => {
    const [, not, subject, said] = /^(not )?(\S+) (\S+)$/.exec(source) ?? [];
    if (subject === undefined || said === undefined)
      return refuse(place, node, `"${source}" is not a condition`, 'Write it like `nn1 active` or `not zk2 running`.');
    const allowed: readonly Predicate[] =
      (subject.startsWith('/') ? ['written'] : PREDICATES.get(subject)) ??
      refuseWord(place, node, { kind: 'subject', word: subject }, [...PREDICATES.keys()]);
    const predicate =
      allowed.find((each) => each === said) ?? refuseWord(place, node, { kind: 'state', word: said }, allowed);
    return { subject, predicate, negated: not !== undefined };
  }),
);

const typed = turned(pattern, ({ written }) => written);
const commandLine = may(plain, 'The command to type on this host.');
const command = turned(
  object('a command such as `m1: jps`', { m1: commandLine, m2: commandLine, m3: commandLine }, { oneOf: HOSTS }),
  (lines) => HOSTS.flatMap((host) => (lines[host] === undefined ? [] : [{ host, line: lines[host] }])),
);

const mistake = turned(
  object('a mistake', {
    text: must(text, 'The explanation.'),
    typed: may(typed, 'Matches the command line.'),
    on: may(word('host', HOSTS), 'The host on which the command ran.'),
    failed: may(flag, 'Whether the command failed.'),
    when: may(conditions, 'The state of the cluster.'),
    anytime: may(flag, 'Reports a mistaken state in every step.'),
  }),
  (read, place, node) => {
    if (read.typed === undefined && (read.when === undefined || (read.on ?? read.failed) !== undefined))
      refuse(place, node, 'typed is missing', 'Add `typed`, or describe the mistake with `when` alone.');
    return read;
  },
);

const step = turned(
  object('a step', {
    title: must(text, 'The heading.'),
    text: must(text, 'What to do and why.'),
    commands: must(listOf(command), 'The suggested commands.'),
    goal: may(conditions, 'The state that the learner has to produce.'),
    await: may(conditions, 'The state that the cluster then reaches by itself.'),
    typed: may(typed, 'A command that must succeed.'),
    question: may(question, 'Asked when the rest of the step is done.'),
    hint: must(text, 'Shown by the hint command.'),
    done: must(text, 'Shown when the step is complete.'),
    mistakes: may(listOf(mistake), 'The usual mistakes.'),
  }),
  (read): LiveStep => ({ goal: [], await: [], mistakes: [], ...read, commands: read.commands.flat() }),
);

const fields = object('a live lesson', {
  ...HEADER,
  configured: may(flag, 'With false, the learner writes the configuration files. Default: true.'),
  start: may(word('start', ['running', 'broken']), 'How the cluster begins. Default: unformatted.'),
  intro: must(text, 'Shown first.'),
  steps: must(listOf(step), 'The steps in order.'),
  outro: must(text, 'Shown after the last step.'),
});

const lesson = turned(fields, (read, place, node) => {
  const { start, configured, steps } = read;
  const at = (key: string): unknown => valueAt(node, key);
  if (start !== undefined && configured !== undefined)
    refuse(place, at('start'), 'start and configured exclude each other', 'Remove one of them.');
  const isChecked = (each: LiveStep): boolean => each.goal.length > 0 || (each.typed ?? each.question) !== undefined;
  const hasRules = (each: LiveStep): boolean => isChecked(each) || each.await.length + each.mistakes.length > 0;
  if (start === 'broken' && (steps.length !== 1 || steps.some(hasRules)))
    refuse(
      place,
      at('steps'),
      'a broken cluster has one step, which only describes the task',
      'Keep one step, with title, text, commands, hint and done.',
    );
  const unchecked = start === 'broken' ? -1 : steps.findIndex((each) => !isChecked(each));
  if (unchecked >= 0)
    refuse(
      place,
      valueAt(at('steps'), unchecked),
      `step ${unchecked + 1} has nothing to check`,
      'Add goal, typed or question.',
    );
  return read;
});

/** Throws LabError `BAD_LESSON` with the file, line and fix of each problem. */
export function readLiveLesson(file: string): LiveLesson {
  return { ...readLessonFile(file, lesson, lessonSource(file)), kind: 'live' };
}
