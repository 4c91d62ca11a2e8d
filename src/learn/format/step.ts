/** One entry of a lesson's `setup` or `steps`: an action or a wait, with its narration and assertions. */
import { isSeq } from 'yaml';
import { disk, net } from '../../drill/file/fault-shape.js';
import { refuse } from '../../drill/file/reading.js';
import { listOf, mapOf, may, must, object, oneOrMore, turned, word } from '../../drill/file/shape.js';
import type { Shape, ValueOf } from '../../drill/file/shape.js';
import { count, flag, time } from '../../drill/file/words.js';
import type { Question } from '../types.js';
import { literal, text, valueAt } from './file.js';

/** The longest that one step may take, in virtual time. */
export const STEP_LIMIT_MS = 600_000;

export const names: Shape<readonly string[]> = oneOrMore(literal);

/** An expected value. A list, which may be empty, is compared as its items joined by commas. */
const value: Shape<string> = {
  ...names,
  read: (node, place) => (isSeq(node) && node.items.length === 0 ? '' : names.read(node, place).join(', ')),
};
const fields = mapOf({ what: 'field names' }, value);

const duration = turned(time, (ms, place, node) =>
  ms <= STEP_LIMIT_MS ? ms : refuse(place, node, 'the duration is too long', 'Specify at most 10m.'),
);

export const question: Shape<Question> = turned(
  object('a mapping with prompt, choices and answer', {
    prompt: must(text, 'The question.'),
    choices: must(listOf(text), 'Two to four choices.'),
    answer: must(count(1), 'The number of the right choice, from 1.'),
  }),
  ({ prompt, choices, answer }, place, node) => {
    const { length } = choices;
    if (length < 2 || length > 4)
      refuse(place, valueAt(node, 'choices'), `the number of choices is ${length}`, 'Offer two to four choices.');
    if (answer > length)
      refuse(place, valueAt(node, 'answer'), `there is no choice ${answer}`, `Specify an answer from 1 to ${length}.`);
    return { prompt, choices, answer: answer - 1 };
  },
);

const on = must(literal, 'A node.');

const ACTIONS = {
  start: may(names, 'Start these nodes.'),
  kill: may(names, 'Kill these nodes.'),
  pause: may(names, 'Freeze these nodes.'),
  resume: may(names, 'Resume these nodes.'),
  losePower: may(names, 'Switch off these machines.'),
  restorePower: may(names, 'Switch on these machines.'),
  net: may(net, 'A network fault.'),
  disk: may(disk, 'A disk fault.'),
  heal: may(word('value', ['all']), 'Remove all network and disk faults.'),
  run: may(object('a mapping with on and command', { on, command: must(literal, 'The command.') }), 'Run a command.'),
} as const;

const WAITS = {
  message: may(
    object('a mapping with type, from, to and fields', {
      type: must(literal, 'The type of the message.'),
      from: may(literal, 'The sender.'),
      to: may(literal, 'The receiver.'),
      fate: may(word('fate', ['delivered', 'blocked', 'lost']), 'Default: delivered.'),
      fields: may(fields, 'Values of decoded fields.'),
    }),
    'Wait for a message.',
  ),
  event: may(
    object('a mapping with type, on and fields', {
      type: must(literal, 'The type of the event.'),
      on: may(literal, 'The node that emits it.'),
      fields: may(fields, 'Values of its fields.'),
    }),
    'Wait for an event.',
  ),
  log: may(
    object('a mapping with on and contains', { on, contains: must(literal, 'Part of the line.') }),
    'Wait for a log line.',
  ),
  result: may(
    object('a mapping with on and is', { on, is: must(literal, 'The outcome.') }),
    "Wait for a command's outcome.",
  ),
  wait: may(duration, 'Let virtual time pass.'),
} as const;

const entry = object(
  'a step',
  {
    ...ACTIONS,
    ...WAITS,
    count: may(count(1, 2000), 'Wait for this many matches. In setup, also: run the command this many times.'),
    drop: may(flag, 'Drop the awaited message.'),
    delay: may(duration, 'Delay the awaited message.'),
    say: may(text, 'The narration. Without it, the rows join the next step.'),
    ask: may(question, 'A question to ask before the step is shown.'),
    expect: may(mapOf({ what: 'nodes' }, fields), 'The state after the step.'),
    elapsed: may(
      object('a mapping with min, max or both', { min: may(time, 'At least.'), max: may(time, 'At most.') }),
      'The virtual time since the last action.',
    ),
    hide: may(names, 'Types and protocols to hide from here on.'),
    show: may(names, 'Types and protocols to show from here on.'),
    group: may(flag, 'Show the rows that precede the awaited one in the same step.'),
  },
  {
    atMostOne: [
      [...Object.keys(ACTIONS), ...Object.keys(WAITS)],
      ['drop', 'delay'],
    ],
  },
);

export type ScriptStep = ValueOf<typeof entry>;

export const scriptStep: Shape<ScriptStep> = turned(entry, (step, place, node) => {
  if (step.message === undefined && (step.drop ?? step.delay) !== undefined)
    refuse(place, node, 'drop and delay apply to a message', 'Add `message`, or use `net` for a whole link.');
  if (step.ask !== undefined && step.say === undefined)
    refuse(place, node, 'the question has no explanation', 'Add `say` to explain the outcome.');
  return step;
});

export function isWait(step: ScriptStep): boolean {
  return Object.keys(WAITS).some((key) => key in step);
}
