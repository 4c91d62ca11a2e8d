/**
 * The layout of `--help`: commands grouped by task, then options, then examples. The first page of any help fits one
 * screen, and `help --all` has its full form.
 */
import { Help, type Command, type Option } from 'commander';
import { nearestWord } from '../base/nearest.js';
import { GROUPS, HalabCommand, type Example } from './command.js';
import { durationNote } from './durations.js';

const GROUP_ORDER: readonly string[] = Object.values(GROUPS);

const LAYOUT = { subcommandTerm, minWidthToWrap: 24 };

/** A terminal of 24 rows also has to show the prompt. */
const PAGE_LINES = 23;

export type HelpExtent = 'first page' | 'all';

/** `halab net cut` */
export const commandPath = (command: Command): string =>
  command.parent === null ? command.name() : `${commandPath(command.parent)} ${command.name()}`;

/** Applies the layout, and a hint after usage errors, to a command and all its subcommands. */
export function configureHelp(command: Command, extent: HelpExtent = 'all'): void {
  command
    .configureHelp({ ...LAYOUT, formatHelp: extent === 'all' ? formatHelp : formatFirstPage })
    .showHelpAfterError(`Run \`${commandPath(command)} --help\` for usage.`);
  // A command without --help, such as `sim`, passes it on to a parser of its own.
  if (hasHelpOption(command)) command.helpOption('-h, --help', 'Show this help');
  if (command.parent !== null && command.commands.length > 0)
    command.helpCommand('help [command]', 'Show help for a subcommand');
  for (const subcommand of command.commands) configureHelp(subcommand, extent);
}

const hasHelpOption = (command: Command): boolean =>
  new Help().visibleOptions(command).some(({ long }) => long === '--help');

/** `halab help [--all] [COMMAND...]` */
export async function showHelp(halab: Command, path: readonly string[], isFull: boolean): Promise<void> {
  let command = halab;
  for (const name of path) {
    const names = command.commands.map((each) => each.name());
    const near = nearestWord(name, names);
    command =
      command.commands[names.indexOf(name)] ??
      command.error(`error: unknown command '${name}'${near === undefined ? '' : `\n(Did you mean ${near}?)`}`);
  }
  if (isFull) command.configureHelp({ ...LAYOUT, formatHelp });
  if (hasHelpOption(command)) command.outputHelp();
  else await command.parseAsync(isFull ? ['--help', '--all'] : ['--help'], { from: 'user' });
}

/** The top level lists names only, so that each summary fits on its line. */
function subcommandTerm(command: Command): string {
  if (command.parent?.parent === null) return command.name();
  return new Help().subcommandTerm(command).replace(' [options]', '');
}

type Row = readonly [term: string, text: string];

function sectionOf(help: Help, title: string, rows: readonly Row[], termWidth: number): string[] {
  if (rows.length === 0) return [];
  return [[title, ...rows.map(([term, text]) => help.formatItem(term, termWidth, text, help))].join('\n')];
}

const widestTerm = (rows: readonly Row[]): number => Math.max(0, ...rows.map(([term]) => term.length));

function firstSteps({ examples }: HalabCommand, help: Help): string[] {
  const rows = examples.map(({ line, purpose }): Row => [line, purpose]);
  return sectionOf(help, 'Getting started:', rows, widestTerm(rows));
}

function formatOverview(halab: HalabCommand, help: Help): string {
  const rows = halab.commonCommands.flatMap((name) =>
    halab.commands.filter((each) => each.name() === name).map((each): Row => [name, help.subcommandDescription(each)]),
  );
  const parts = [
    `Usage: ${help.commandUsage(halab)}\n${halab.summary()}`,
    ...firstSteps(halab, help),
    ...sectionOf(help, 'Common commands:', rows, widestTerm(rows)),
    `Run \`halab help --all\` for all ${halab.commands.length} commands, or \`halab help COMMAND\` for one.`,
  ];
  return `${parts.join('\n\n')}\n`;
}

const sentence = (text: string): string => text.replace(/(?<=[^.])$/, '.');

const exampleText = ({ line, purpose }: Example): string => `  # ${purpose}\n  ${line}`;

function commandSections(subcommands: readonly Command[], help: Help): string[] {
  const groupOf = (each: Command): string => each.helpGroup() || 'Commands:';
  const rowOf = (each: Command): Row => [help.subcommandTerm(each), help.subcommandDescription(each)];
  const termWidth = widestTerm(subcommands.map(rowOf));
  return [...new Set([...GROUP_ORDER, ...subcommands.map(groupOf)])].flatMap((group) =>
    sectionOf(help, group, subcommands.filter((each) => groupOf(each) === group).map(rowOf), termWidth),
  );
}

/** The arguments, these options, and the notes on their values. */
function valueSections(command: Command, help: Help, title: string, options: readonly Option[]): string[] {
  const args = help
    .visibleArguments(command)
    .map((each): Row => [help.argumentTerm(each), help.argumentDescription(each)]);
  const flags = options.map((each): Row => [help.optionTerm(each), help.optionDescription(each)]);
  const termWidth = widestTerm([...args, ...flags]);
  const times = durationNote([...command.registeredArguments, ...options]);
  return [
    ...sectionOf(help, 'Arguments:', args, termWidth),
    ...sectionOf(help, title, flags, termWidth),
    ...(times === undefined ? [] : [help.boxWrap(times, help.helpWidth ?? 80)]),
    ...(command instanceof HalabCommand ? command.notes : []),
  ];
}

function formatHelp(command: Command, help: Help): string {
  const subcommands = help.visibleCommands(command);
  const examples = command instanceof HalabCommand ? command.examples : [];
  const isTop = command.parent === null;
  const parts = [
    `Usage: ${help.commandUsage(command)}`,
    help.boxWrap(sentence(help.commandDescription(command)), help.helpWidth ?? 80),
    ...(isTop && command instanceof HalabCommand ? firstSteps(command, help) : []),
    ...commandSections(subcommands, help),
    ...valueSections(command, help, 'Options:', help.visibleOptions(command)),
    ...(isTop || examples.length === 0 ? [] : [`Examples:\n${examples.map(exampleText).join('\n\n')}`]),
    ...(subcommands.length === 0 ? [] : [`Run \`${commandPath(command)} help COMMAND\` for the options of a command.`]),
  ];
  return `${parts.join('\n\n')}\n`;
}

/** What the first page of a long help has besides the subcommands, the arguments and the notes. */
interface Excerpt {
  readonly about: string;
  readonly options: readonly Option[];
  readonly examples: readonly Example[];
}

function formatExcerpt(command: HalabCommand, help: Help, { about, options, examples }: Excerpt): string {
  const width = help.helpWidth ?? 80;
  const words = commandPath(command).replace(/^halab /, '');
  const count = command.options.length;
  const lacksExamples = examples.length < command.examples.length && command.commands.length === 0;
  const rest =
    options.length < count ? `all ${count} options${lacksExamples ? ' and the examples' : ''}` : 'the details';
  const ofSubcommand = command.commands.length === 0 ? '' : `, or \`halab help ${words} COMMAND\``;
  const parts = [
    `Usage: ${help.commandUsage(command)}\n${help.boxWrap(sentence(about), width)}`,
    ...commandSections(command.commands, help),
    ...valueSections(command, help, options.length < count ? 'Common options:' : 'Options:', options),
    ...(examples.length === 0 ? [] : [['Examples:', ...examples.map(exampleText)].join('\n')]),
    help.boxWrap(`Run \`halab help --all ${words}\` for ${rest}${ofSubcommand}.`, width),
  ];
  return `${parts.join('\n\n')}\n`;
}

const fitsPage = (text: string): boolean => text.trimEnd().split('\n').length <= PAGE_LINES;

/** The beginnings of a list, the longest first. */
const beginnings = <T>(all: readonly T[]): readonly (readonly T[])[] =>
  all.map((_, dropped) => all.slice(0, all.length - dropped));

/** The whole help if it fits. Otherwise the common options, and as much of the rest as there is room for. */
function formatFirstPage(command: Command, help: Help): string {
  if (!(command instanceof HalabCommand)) return formatHelp(command, help);
  if (command.commonCommands.length > 0) return formatOverview(command, help);
  const whole = formatHelp(command, help);
  if (fitsPage(whole)) return whole;
  const { commonFlags, options, examples } = command;
  const common = commonFlags.flatMap((flag) => options.filter(({ long }) => long === flag));
  let excerpt: Excerpt = { about: command.summary() || command.description(), options: common, examples: [] };
  const extend = (...choices: readonly Partial<Excerpt>[]): void => {
    const longer = choices.map((choice) => ({ ...excerpt, ...choice }));
    excerpt = longer.find((each) => fitsPage(formatExcerpt(command, help, each))) ?? excerpt;
  };
  extend({ examples: examples.slice(0, 1) });
  if (common.length === 0) extend(...beginnings(options).map((some) => ({ options: some })));
  extend({ about: command.description() });
  extend(...beginnings(examples).map((some) => ({ examples: some })));
  return formatExcerpt(command, help, excerpt);
}
