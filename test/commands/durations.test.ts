/** Every option and argument of `halab` that takes a time accepts a unit. */
import type { Argument, Command, Option } from 'commander';
import { describe, expect, test } from 'vitest';
import { offsetMsOf } from '../../src/api/fault-values.js';
import { durationMs } from '../../src/base/duration.js';
import { program } from '../../src/cli/program.js';
import { simOptions } from '../../src/cli/sim/options.js';
import { durationParser, placeholderOf } from '../../src/commands/durations.js';
import { commandPath, configureHelp } from '../../src/commands/help.js';

interface Value {
  readonly label: string;
  readonly command: Command;
  readonly value: Option | Argument;
}

const valuesOf = (command: Command): Value[] => [
  ...[...command.options.filter(({ required, optional }) => required || optional), ...command.registeredArguments].map(
    (value) => ({ label: `${commandPath(command)} ${'flags' in value ? value.long : value.name()}`, command, value }),
  ),
  ...command.commands.flatMap(valuesOf),
];

const values = [program(), simOptions()].flatMap(valuesOf);
const times = values.filter(({ value }) => durationParser(value) !== undefined);

/** Add a placeholder here only if its values are not durations. */
const OTHER_PLACEHOLDERS = `a a..b address args arguments b budget by command dir directory drill drills file files for
  host hosts i/n id ids image key=a..b[:steps] key=value language lessons level line mode n name name=value nameservice
  part party path paths port ports profile rate role routes run runs seed shell source state target targets time times
  topology version version|dir what`.split(/\s+/);

/** Their names or descriptions suggest a duration. */
const NOT_DURATIONS = [
  'halab up --wait',
  'halab dash --speed',
  'halab dash --seed',
  'halab explain --since',
  'halab explain --until',
  'halab explain --conf',
  // A duration with a sign, which `offsetMsOf` passes to the same parser.
  'halab clock step by',
  'halab recipe --seed',
];

test('every placeholder is known to be a duration or something else', () => {
  const others = values.filter((each) => !times.includes(each)).map(({ value }) => placeholderOf(value));
  expect([...new Set(others)].sort()).toEqual(OTHER_PLACEHOLDERS);
});

test('no duration hides behind a general placeholder, such as <n> or <time>', () => {
  const suggestsTime = /\b(time|timeout|wait|for$|interval|delay|latency|duration|period|offset|(milli)?seconds|ms)\b/i;
  const suspects = values.filter(
    (each) =>
      !times.includes(each) &&
      [each.value.name(), placeholderOf(each.value), each.value.description].some((text) => suggestsTime.test(text)),
  );
  expect(suspects.map(({ label }) => label)).toEqual(NOT_DURATIONS);
  expect(offsetMsOf('-1.5m')).toBe(-90_000);
});

test('a number without a unit means what it means in release 0.5.0', () => {
  const labelsOf = (name: string): string[] =>
    times.filter(({ value }) => placeholderOf(value) === name).map(({ label }) => label.replace('halab ', ''));
  expect(labelsOf('ms')).toEqual(expect.arrayContaining(['status --timeout', 'check --timeout']));
  expect(labelsOf('seconds')).toEqual(
    expect.arrayContaining([
      'up --timeout',
      'check --wait',
      'kill-active --timeout',
      'run --start-timeout',
      'run --timeout',
      'heal --wait',
    ]),
  );
});

describe('each duration', () => {
  test.each(times.map((each) => [each.label, each] as const))('%s', (_, { command, value }) => {
    const bareUnit = ({ seconds: 's', ms: 'ms' } as const)[placeholderOf(value)];
    const parse = (text: string): string => value.parseArg<string>(text, '');
    const msOf = (text: string): number => durationMs(parse(text), '', bareUnit);
    expect(['1100ms', '1.1s', '2m', '2min', '1h', '0s'].map(msOf)).toEqual([
      1100, 1100, 120_000, 120_000, 3_600_000, 0,
    ]);
    for (const text of ['soon', '5x', '-1', '-1s', 's', '5constructor'])
      expect(() => parse(text)).toThrow('500ms, 20s');
    if (bareUnit === undefined) expect(() => parse('5')).toThrow('with a unit');
    else expect(['5', '0.5', '0', '0s'].map(parse)).toEqual(['5', '0.5', '0', '0']);
    configureHelp(command, 'all');
    expect(command.helpInformation()).toContain('Times take a unit');
  });
});
