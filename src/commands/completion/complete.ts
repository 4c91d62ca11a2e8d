/** Completes a `halab` command line from the command definitions, for the shells and for every dashboard. */
import type { Argument, Command, Option } from 'commander';
import { HalabCommand, type ValueSource } from '../command.js';
import { hdfsCandidates } from './hadoop.js';
import { PLACEHOLDERS } from './placeholders.js';
import { candidatesOf, valuesOf, type Candidate, type Values } from './values.js';

export interface Completer {
  readonly program: Command;
  /** The definition that has a command's options, if that is not the command itself. */
  parserOf?(command: Command): Command;
  /** `place` has the values of `--dir` and `--name` on the line. */
  valuesIn(place: Line['place']): Values;
}

export interface Completion {
  /** Each replaces the whole partial word. */
  readonly candidates: readonly Candidate[];
  /** The kind of path that fits here too. Paths are left to the caller. */
  readonly paths?: 'file' | 'directory' | undefined;
}

/** What the complete words of a line have established. */
interface Line {
  command: Command;
  args: string[];
  /** The option that the next word is a value of. */
  option: Option | undefined;
  /** After `--`. */
  isLiteral: boolean;
  place: { dir?: string; name?: string };
}

/** Candidates come from files that users edit, so only words that need no quoting in a shell are offered. */
const PLAIN_WORD = /^[\p{L}\p{N}_.:,=@+/-]+$/u;

/**
 * Returns the words that can replace the last of `words`, which are the words after `halab`. The last one is the
 * partial word, and is empty after a space: `complete(['kill', 'nn'], ...)` offers nn1 and nn2.
 */
export function complete(words: readonly string[], completer: Completer): Completion {
  const partial = words.at(-1) ?? '';
  const line = readLine(words.slice(0, -1), completer);
  const { candidates, paths } = offer(line, partial, completer.valuesIn(line.place));
  const matching = candidates.filter(({ word }) => word.startsWith(partial) && PLAIN_WORD.test(word));
  return { candidates: [...new Map(matching.map((candidate) => [candidate.word, candidate])).values()], paths };
}

const isHadoopCommand = (command: Command): boolean => ['hdfs', 'haadmin'].includes(command.name());

const findOption = (command: Command, flag: string): Option | undefined =>
  command.options.find(({ long, short }) => flag === long || flag === short);

/** Splits `--name=book`. */
function splitOption(word: string): readonly [flag: string, value: string | undefined] {
  const [, flag = word, value] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
  return [flag, value];
}

function readLine(words: readonly string[], { program, parserOf }: Completer): Line {
  const line: Line = { command: program, args: [], option: undefined, isLiteral: false, place: {} };
  const takeValue = (option: Option, value: string): void => {
    if (option.long === '--dir') line.place.dir = value;
    if (option.long === '--name') line.place.name = value;
  };
  for (const word of words) {
    const { command, option: pending } = line;
    if (pending !== undefined && !(pending.variadic && word.startsWith('-'))) {
      takeValue(pending, word);
      if (!pending.variadic) line.option = undefined;
      continue;
    }
    line.option = undefined;
    const [flag, value] = splitOption(word);
    const option = findOption(command, flag);
    const subcommand = line.args.length === 0 ? command.commands.find((each) => each.name() === word) : undefined;
    if (line.isLiteral || (isHadoopCommand(command) && (line.args.length > 0 || option === undefined)))
      line.args.push(word);
    else if (word === '--') line.isLiteral = true;
    else if (option !== undefined && value !== undefined) takeValue(option, value);
    else if (option?.required) line.option = option;
    else if (subcommand !== undefined) line.command = parserOf?.(subcommand) ?? subcommand;
    else if (!word.startsWith('-')) line.args.push(word);
  }
  return line;
}

function offer(line: Line, partial: string, context: Values): Completion {
  const { command, args, option } = line;
  if (option !== undefined && !(option.variadic && partial.startsWith('-')))
    return values(sourcesOfOption(command, option), partial, context);
  if (isHadoopCommand(command) && (args.length > 0 || !partial.startsWith('--'))) {
    const before = command.name() === 'haadmin' ? ['haadmin', ...args] : args;
    // Commands such as `dfs -put` take local files.
    const paths = before[0] === 'dfs' && before.length > 1 && !partial.startsWith('/') ? 'file' : undefined;
    return { candidates: hdfsCandidates(before, partial, context), paths };
  }
  if (partial.startsWith('-') && !line.isLiteral) return options(command, partial, context);
  if (command.name() === 'help') return { candidates: helpTopics(command, args) };
  const named = args.length === 0 ? subcommands(command) : [];
  const last = command.registeredArguments.at(-1);
  if (command.commands.length > 0 && last === undefined) return { candidates: named };
  const argument = command.registeredArguments[args.length] ?? (last?.variadic ? last : undefined);
  if (argument === undefined) return partial === '' ? options(command, partial, context) : { candidates: [] };
  const { candidates, paths } = values(sourcesOfArgument(command, argument), partial, context);
  const unused = argument.variadic ? candidates.filter(({ word }) => !args.includes(word)) : candidates;
  return { candidates: [...unused, ...named], paths };
}

function subcommands(command: Command): readonly Candidate[] {
  return command
    .createHelp()
    .visibleCommands(command)
    .map((each) => ({ word: each.name(), description: each.summary() || each.description() }));
}

function helpTopics(help: Command, path: readonly string[]): readonly Candidate[] {
  let command = help.parent ?? undefined;
  for (const name of path) command = command?.commands.find((each) => each.name() === name);
  return command === undefined ? [] : subcommands(command);
}

function options(command: Command, partial: string, context: Values): Completion {
  const [flag, value] = splitOption(partial);
  const option = findOption(command, flag);
  if (option !== undefined && value !== undefined) {
    const { candidates } = values(sourcesOfOption(command, option), value, context);
    return { candidates: withPrefix(`${flag}=`, candidates) };
  }
  const visible = command.createHelp().visibleOptions(command);
  return { candidates: visible.map(({ long, short, description }) => ({ word: long ?? short ?? '', description })) };
}

function sourcesOf(
  command: Command,
  key: string,
  placeholder: string,
  choices: readonly string[] | undefined,
): readonly ValueSource[] {
  const declared = command instanceof HalabCommand ? command.valueSources.get(key) : undefined;
  const implied = choices === undefined ? PLACEHOLDERS.get(placeholder) : { words: choices };
  return declared ?? (implied === undefined ? [] : [implied]);
}

const sourcesOfOption = (command: Command, { long, flags, argChoices }: Option): readonly ValueSource[] =>
  sourcesOf(command, long ?? '', /<(\w+)/.exec(flags)?.[1] ?? '', argChoices);

const sourcesOfArgument = (command: Command, argument: Argument): readonly ValueSource[] =>
  sourcesOf(command, argument.name(), argument.name(), argument.argChoices);

function values(sources: readonly ValueSource[], partial: string, context: Values): Completion {
  const candidates = sources.flatMap((source) =>
    typeof source === 'string' ? valuesOf(source, context) : candidatesOf(source.words),
  );
  if (sources.includes('party')) {
    // A party is a list: `m1,m2`.
    const listed = partial.slice(0, partial.lastIndexOf(',') + 1);
    const unlisted = candidates.filter(({ word }) => !listed.split(',').includes(word));
    return { candidates: withPrefix(listed, unlisted) };
  }
  // Where a name or a file will do, files are offered only if no name matches.
  const isName = candidates.some(({ word }) => word.startsWith(partial));
  return { candidates, paths: isName ? undefined : sources.find((each) => each === 'file' || each === 'directory') };
}

const withPrefix = (prefix: string, candidates: readonly Candidate[]): readonly Candidate[] =>
  candidates.map((candidate) => ({ ...candidate, word: prefix + candidate.word }));
