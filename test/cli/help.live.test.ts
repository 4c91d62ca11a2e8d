/** `halab help`, `--help` and the examples in them. */
import { join } from 'node:path';
import type { Command } from 'commander';
import { beforeAll, describe, expect, test } from 'vitest';
import { completion } from '../../src/cli/completion/complete.js';
import { splitLine } from '../../src/base/split-line.js';
import { GROUPS, type HalabCommand } from '../../src/commands/command.js';
import { commandPath, configureHelp } from '../../src/commands/help.js';
import { program } from '../../src/cli/program.js';
import { simOptions } from '../../src/cli/sim/options.js';
import { halab } from '../tools/said.js';
import { stateHomeForFile } from './unstarted-lab.js';

const withSubcommands = (command: Command): Command[] => [command, ...command.commands.flatMap(withSubcommands)];
const commands = withSubcommands(program()) as HalabCommand[];
const wordsOf = (command: Command): string[] => commandPath(command).split(' ').slice(1);

const { home, env, makeLab } = stateHomeForFile();
const dir = join(home, 'lab');
beforeAll(() => makeLab({ dir }));

/** Parses a line without running it, and returns the command that it selects. */
function parse(words: readonly string[]): string | undefined {
  if (words[0] === 'sim') {
    if (words[1] !== 'merge') simOptions().parse(words.slice(1), { from: 'user' });
    return 'halab sim';
  }
  const halab = program();
  let selected: string | undefined;
  for (const command of withSubcommands(halab).filter((each) => each.commands.length === 0 || each.name() === 'learn'))
    command.action(() => {
      selected = commandPath(command);
    });
  halab.parse(words, { from: 'user' });
  return selected;
}

describe.each(commands.map((command) => [commandPath(command), command] as const))('%s', (path, command) => {
  test('has examples that parse and that use values which exist', () => {
    expect(command.examples).not.toEqual([]);
    for (const { line } of command.examples) {
      const words = splitLine(/halab ([^)>|]*)/.exec(line)[1].trim());
      expect(`${parse(words)} `).toContain(`${path} `);
      for (const [index, word] of words.entries()) {
        const listed = word.slice(0, word.lastIndexOf(',') + 1);
        const { candidates, paths } = completion([...words.slice(0, index), listed], { dir, env });
        if (!word.startsWith('-') && candidates.length > 0 && paths === undefined)
          expect(
            candidates.map((candidate) => candidate.word),
            line,
          ).toContain(word);
      }
    }
  });

  test('`help` prints what --help prints, within 80 columns', async () => {
    const help = await halab('help', ...wordsOf(command));
    expect(help).toEqual(await halab(...wordsOf(command), '--help'));
    expect(help).toMatchObject({ code: 0, err: '', out: expect.stringContaining(`Usage: ${path} `) });
    expect(help.out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  test('its first page fits 24 lines with the prompt, and `help --all` has what that leaves out', async () => {
    const [first, all] = [await halab('help', ...wordsOf(command)), await halab('help', '--all', ...wordsOf(command))];
    const { options, commonFlags, examples } = (path === 'halab sim' ? simOptions() : command) as HalabCommand;
    const lacking = (out: string): string[] =>
      options.flatMap(({ flags, long }) => (out.includes(`\n  ${flags} `) ? [] : String(long)));
    expect(first.out.split('\n').length).toBeLessThanOrEqual(24);
    expect(options.map(({ long }) => long)).toEqual(expect.arrayContaining(commonFlags));
    expect(lacking(first.out).filter((flag) => commonFlags.includes(flag))).toEqual([]);
    if (first.out !== all.out)
      expect(first.out).toContain(`\`${['halab help --all', ...wordsOf(command)].join(' ')}\``);
    expect(lacking(all.out)).toEqual([]);
    for (const { line } of examples) expect(all.out).toContain(line);
    expect(all.out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });

  test('describes each argument and option, beginning with a capital letter', () => {
    const described = [command, ...command.options, ...(path === 'halab sim' ? [] : command.registeredArguments)];
    const texts = described.map((each) => (each === command ? command.description() : each.description));
    expect(texts.filter((text) => !/^[A-Z]/.test(text))).toEqual([]);
  });
});

test('the overview fits a terminal of 24 lines with the prompt, and lists commands that exist', async () => {
  const { out } = await halab('help');
  expect(out.split('\n').length).toBeLessThanOrEqual(24);
  expect(out.match(/^ {2}(?!halab)\S+/gm).map((name) => name.trim())).toEqual(program().commonCommands);
  expect(out).toContain('`halab help --all`');
  expect((await halab()).err).toBe(out);
});

test('a long help without common options begins with the first options that fit', () => {
  const command = program().command('long').description('Do it').example('halab long', 'An example');
  for (let index = 0; index < 30; index++) command.option(`--option-${index}`, 'An option');
  configureHelp(command, 'first page');
  const lines = command.helpInformation().trimEnd().split('\n');
  expect(lines).toHaveLength(23);
  expect(lines.slice(3, 5)).toEqual(['Common options:', '  --option-0   An option']);
  expect(lines.slice(-3)).toEqual(['  halab long', '', 'Run `halab help --all long` for all 30 options.']);
});

test('completion offers the options that the first page leaves out', async () => {
  expect((await halab('up', '--help')).out).not.toContain('--rpc-ports');
  expect(completion(['up', '--'], { dir, env }).candidates.map(({ word }) => word)).toContain('--rpc-ports');
});

test('`version` prints what --version prints', async () => {
  expect(await halab('version')).toEqual({ code: 0, err: '', out: (await halab('--version')).out });
});

test('`help --all` lists every command on one line, under a heading', async () => {
  const { out } = await halab('help', '--all');
  expect(out.match(/^\w.*:$/gm)).toEqual(['Getting started:', ...Object.values(GROUPS), 'Options:']);
  for (const command of program().commands)
    expect(out).toContain(`\n  ${command.name().padEnd(12)}  ${command.summary() || command.description()}\n`);
  expect(out).toContain('\n  halab haadmin -getAllServiceState  Ask which NameNode is active\n');
});

test('help for an unknown command suggests the nearest one', async () => {
  expect(await halab('help', 'net', 'cutt')).toEqual({
    code: 2,
    out: '',
    err: "error: unknown command 'cutt'\n(Did you mean cut?)\nRun `halab net --help` for usage.\n",
  });
});

test('a usage error points to the help of its own command', async () => {
  expect(await halab('net', 'cut', 'm1')).toEqual({
    code: 2,
    out: '',
    err: "error: missing required argument 'b'\nRun `halab net cut --help` for usage.\n",
  });
});

test.each([
  ['failover', '`halab haadmin -failover FROM TO` or `halab kill-active`'],
  ['net partition m1 m2', '`halab net halves A B` or `halab net isolate TARGET`'],
  ['drill zombie-wakes --sim', '`halab drill run zombie-wakes`'],
  ['drill lsit', 'list'],
])('halab %s suggests %s', async (line, meant) => {
  expect(await halab(...line.split(' '))).toMatchObject({
    code: 2,
    err: expect.stringContaining(`(Did you mean ${meant}?)`),
  });
});

test('--lang accepts language tags and locales', async () => {
  for (const tag of ['zh-CN', 'zh_CN.UTF-8'])
    expect((await halab('learn', '--lang', tag)).out).toMatch(/从这里开始.*--lang zh$/m);
  expect(await halab('learn', '--lang', 'fr')).toMatchObject({ code: 2, err: expect.stringContaining('en, zh') });
});
