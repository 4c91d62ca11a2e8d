/** The options, the host and the drill of a round with a user's command. */
import { describe, expect, test } from 'vitest';
import { commandAction, commandDrill, hostFor, killCommandOf } from '../../../src/drill/kill-active/command-plan.js';
import { killDrill } from '../../../src/drill/kill-active/plan.js';
import { scripted } from './scripted-arena.js';
import { MANUAL, mapOf, planOf } from './states.js';

const usage = (message, remedy) => ({ code: 'USAGE', message, remedy: expect.stringContaining(remedy) });

describe('the options', () => {
  const read = async (given) => killCommandOf(given, (name) => `<${name}>`);

  test.each([
    [{ target: 'jn' }, undefined],
    [{ with: './kill.sh' }, { line: './kill.sh', on: 'active' }],
    [
      { with: ' x ', on: 'm2', target: 'active' },
      { line: ' x ', on: 'm2' },
    ],
  ])('%j select the command %j', (given, command) => expect(read(given)).resolves.toEqual(command));

  test.each([
    [{ on: 'm1' }, '<on> requires <with>', 'selects the host'],
    [{ with: ' \n' }, '<with>: the command is empty', 'Specify a script'],
    [{ with: 'x', target: 'jn' }, '<target> cannot be combined with <with>', 'Your command decides'],
  ])('%j are refused', (given, message, remedy) => expect(read(given)).rejects.toMatchObject(usage(message, remedy)));
});

describe('--on', () => {
  const hostOf = (on) => scripted({ hosts: ['nn1 zkfc1', 'nn2 zkfc2', ''] }, (arena) => hostFor(arena, on));

  test.each([
    ['client', 'client'],
    ['m3', 'm3'],
    ['active', 'm1'],
    ['zkfc2', 'm2'],
  ])('%s means %s', (on, host) => expect(hostOf(on)).resolves.toBe(host));

  test.each(['zkfc', '*'])('%s is refused, because it is not a single host', (on) =>
    expect(hostOf(on)).rejects.toMatchObject(
      usage(`cannot run the command on ${on}, which is not a single host`, 'm1, m2, m3, or active, standby or client.'),
    ),
  );
});

describe('the drill', () => {
  const map = mapOf(MANUAL);
  const actionOf = (line, plan) => commandAction(map, planOf(map, plan), { line, on: 'm3' }, 7000);
  const ordinary = killDrill(map, planOf(map), 7000, 'fast');
  const restore = async () => {};

  test('runs the line in a shell, in the foreground, and accepts only the exit code 0', () => {
    expect(actionOf('a | b')).toMatchObject({
      ...{ does: 'run', argv: ['a | b'], shell: true, host: 'm3' },
      ...{ timeoutMs: 7000, exit: [0], background: false },
    });
  });

  test("sets the manual's variables, and leaves out those of a standby if there is none", () => {
    const envOf = (plan) => Object.fromEntries(actionOf('x', plan).env);
    const env = { HALAB_ACTIVE: 'nn1', HALAB_ACTIVE_HOST: 'm1', HALAB_ACTIVE_SERVICE_ID: 'id1' };
    const standby = { HALAB_STANDBY: 'nn2', HALAB_STANDBY_HOST: 'm2', HALAB_STANDBY_SERVICE_ID: 'id2' };
    expect(envOf({})).toEqual({ ...env, ...standby, HALAB_NAMESERVICE: 'ns' });
    expect(envOf({ standby: undefined })).toStrictEqual({ ...env, HALAB_NAMESERVICE: 'ns' });
  });

  test('replaces the kill and the restart, and keeps the promotion and the limit of the outage', () => {
    const run = actionOf('x');
    expect(commandDrill(ordinary, run, restore)).toMatchObject({
      steps: [
        { action: run, as: undefined },
        ordinary.steps[1],
        { action: { does: 'call', text: 'restore the lab', perform: restore } },
        ordinary.steps[3],
      ],
      expectations: [{ claim: { claims: 'outage' } }],
    });
  });

  test.each([
    ['on one line', 'a\nb', 'a\\nb'],
    ['of up to 200 characters', '𝐀'.repeat(200), '𝐀'.repeat(200)],
    ['shortened to 200 characters', '𝐀'.repeat(201), `${'𝐀'.repeat(200)}...`],
  ])('has the command as its title, %s', (_, line, shown) => {
    expect(commandDrill(ordinary, actionOf(line), restore).title).toBe(`${shown}, under load`);
  });
});
