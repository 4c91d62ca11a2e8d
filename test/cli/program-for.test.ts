/** A short command defines only a part of the program, which must not show. */
import { expect, test } from 'vitest';
import { program, programFor } from '../../src/cli/program.js';

const named = (halab, name) => halab.commands.find((each) => each.name() === name);
const helpsOf = (command) => [command.helpInformation(), ...command.commands.flatMap(helpsOf)];
const whole = program();

test.each(whole.commands.map((each) => each.name()))('%s has the help that it has in the whole program', (name) => {
  expect(helpsOf(named(programFor(name), name))).toEqual(helpsOf(named(whole, name)));
});

test('only a short command gets a part of the program', () => {
  const isWhole = (name) => programFor(name).commands.length === whole.commands.length;
  expect(['status', 'shell', 'kill'].filter(isWhole)).toEqual([]);
  expect(['help', 'dash', 'stauts', '--help', undefined].every(isWhole)).toBe(true);
});
