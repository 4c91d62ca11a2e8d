/** The commands of a simulation: those that it shares with the CLI, and a few of its own. */
import { CommanderError } from 'commander';
import type { Affected, Arena } from '../../arena/arena.js';
import { withTimeout } from '../../base/abort.js';
import { mappedRoles, type MappedRole } from '../../base/cluster-map.js';
import { assert, LabError } from '../../base/errors.js';
import { SHUTDOWN_CLOSE_MS } from '../../cluster/expire-session.js';
import { act } from '../../commands/actions/act.js';
import type { HalabCommand, Invocation, Perform } from '../../commands/command.js';
import type { CommandContext, SharedOptions } from '../../commands/context.js';
import { addFaultCommands, HEAL_WAIT } from '../../commands/definitions/faults.js';
import { addKillActiveCommand } from '../../commands/definitions/kill-active.js';
import { addProcessCommands } from '../../commands/definitions/processes.js';
import { addStatusCommands } from '../../commands/definitions/status.js';
import { configureHelp } from '../../commands/help.js';
import { newProgram, parserExitCode } from '../../commands/program.js';
import { Exit } from '../../tools/shared/exit.js';
import type { Command } from '../state.js';
import { failure, simContext, type Controls, type Outcome, type SimContext } from './context.js';
import { addShellCommand } from './shell.js';
import { withMethods } from './trail.js';

/** Apache's programs, by the command that runs them. They parse their own words. */
const TOOLS: ReadonlyMap<string, Command> = new Map([
  ['hdfs', ['hdfs']],
  ['haadmin', ['hdfs', 'haadmin']],
  ['zkCli.sh', ['zkCli.sh']],
]);

/** The options that select another cluster. */
export const SELECTION = /^--(name|dir|cluster)\b/;

async function runTool(context: CommandContext, argv: Command): Promise<number> {
  const { arena } = await context.open({});
  // Of a federation, only one nameservice runs, but `haadmin` still asks for its name.
  const isFederated = (await arena.configuration()).getList('dfs.nameservices').length > 1;
  const lacksName = argv[1] === 'haadmin' && !argv.includes('-ns') && !argv.some((word) => word.startsWith('-D'));
  const named = isFederated && lacksName ? argv.toSpliced(2, 0, '-ns', arena.map.nameservice) : argv;
  const { onOutput } = (context as SimContext).controls;
  const { exitCode, stdout, stderr } = await arena.command(named, { onOutput });
  for (const text of [stdout, stderr]) if (text !== '') context.print(text);
  return exitCode;
}

async function actOnAll(verb: 'start' | 'stop', context: CommandContext, options: SharedOptions): Promise<void> {
  const opened = await context.open(options);
  const { map } = opened.arena;
  const ids = mappedRoles(map).flatMap(({ kind, id }) => (kind !== 'zkfc' || map.automaticFailover ? id : []));
  const arena = withMethods(opened.arena, { stop: (roles) => shutDown(opened.arena, roles) });
  await act(verb)({ ...context, open: async () => ({ ...opened, arena }) }, options, ids);
}

/** Closes the sessions of the stopped ZKFCs, as cluster/shut-down.ts does for a live lab. */
async function shutDown(arena: Arena, roles: readonly MappedRole[]): Promise<readonly Affected[]> {
  const zkfcs = roles.filter(({ kind }) => kind === 'zkfc');
  const first = zkfcs.length === 0 ? [] : await arena.stop(zkfcs);
  await withTimeout(arena.clock, SHUTDOWN_CLOSE_MS, Promise.allSettled(zkfcs.map((zkfc) => arena.expireSession(zkfc))));
  return (await arena.stop(roles)).map((each) => first.find(({ id }) => id === each.id) ?? each);
}

async function setWriter(isOn: boolean, context: CommandContext, { json }: SharedOptions): Promise<void> {
  (context as SimContext).controls.setWriter(isOn);
  if (json === true) context.printJson({});
}

export function addSimCommands(halab: HalabCommand): void {
  addProcessCommands(halab);
  addFaultCommands(halab);
  addKillActiveCommand(halab);
  addStatusCommands(halab);
  addShellCommand(halab);
  for (const [name, program] of TOOLS)
    halab
      .command(name)
      .argument('[words...]')
      .acts(async () => (context, _, words: Command) => runTool(context, [...program, ...words]));
  const add = (parent: HalabCommand, name: string, description: string): HalabCommand =>
    parent.command(name).description(description).jsonOption();
  add(halab, 'up', 'Start all roles').acts(async () => actOnAll.bind(null, 'start'));
  add(halab, 'down', 'Stop all roles').acts(async () => actOnAll.bind(null, 'stop'));
  const writer = halab.command('writer').description('Control the client that writes to HDFS');
  add(writer, 'start', 'Start the writer').acts(async () => setWriter.bind(null, true));
  add(writer, 'stop', 'Stop the writer').acts(async () => setWriter.bind(null, false));
}

const withWait = (words: Command, seconds: string): Command =>
  words[0] === 'heal' && !words.some((word) => /^--wait\b/.test(word))
    ? words.toSpliced(1, 0, '--wait', seconds)
    : words;

/** A typed command as an action. A stored `heal` without `--wait` is from a release in which it did not wait. */
export const forStorage = (words: Command): Command => withWait(words, HEAL_WAIT);

/** Rewrites the forms that a simulation accepts beyond the CLI's. Stored links and scripts contain them. */
function forParser(words: Command): Command {
  const [name = ''] = words;
  if (TOOLS.has(name)) return words.toSpliced(1, 0, '--');
  if (name === 'heal') return withWait(words, '0');
  // An empty target selects the default.
  if (name === 'hold') return words.filter((word) => word !== '');
  // The last argument of these may begin with a dash without a preceding `--`: `clock step nn1 -90s`, `goto -10s`.
  const at = ['clock', 'goto', 'save'].includes(name) ? words.findIndex((word) => /^-[^-]/.test(word)) : -1;
  if (at < 0 || words.slice(0, at).includes('--')) return words;
  return [...words.filter((word, index) => index !== at && word !== '--'), '--', ...words.slice(at, at + 1)];
}

export type AddCommands = (halab: HalabCommand) => void;

interface Prepared {
  /** Whether it leaves the simulation untouched, and so is not an action. Help and usage errors are queries. */
  readonly isQuery: boolean;
  readonly invocation: Invocation;
}

/** Parses a command line. Throws LabError `USAGE` for an unknown command, or one that selects another cluster. */
export function prepare(words: Command, addCommands: AddCommands = addSimCommands): Prepared {
  const [name = '', ...rest] = words;
  let prepared: Prepared | undefined;
  let printed = '';
  const perform: Perform = (invocation, command) => {
    const { wait = '0' } = command.opts();
    prepared = { isQuery: ['status', 'check'].includes(name) && wait === '0', invocation };
  };
  const write = (text: string): void => {
    printed += text;
  };
  const halab = newProgram(perform, { writeOut: write, writeErr: write });
  addCommands(halab);
  configureHelp(halab);
  const names = halab.commands.map((command) => command.name());
  if (!names.includes(name))
    throw new LabError('USAGE', `A simulation has no command ${name}.`, { remedy: `It has: ${names.join(', ')}.` });
  const selection = (TOOLS.has(name) ? rest.slice(0, 1) : rest).find((word) => SELECTION.test(word));
  if (selection !== undefined)
    throw new LabError('USAGE', `${selection} selects a live lab, which a simulation does not touch.`);
  try {
    halab.parse(forParser(words), { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    const answer = async ({ print }: CommandContext): Promise<number> => {
      print(printed.trimEnd());
      return parserExitCode(error, words);
    };
    return { isQuery: true, invocation: async () => answer };
  }
  assert(prepared !== undefined, `${name} has an action`);
  return prepared;
}

/** A command that is ready to run. It never rejects. */
export type Loaded = (controls: Controls) => Promise<Outcome>;

/** Importing takes real time, so it must be done while the simulator stands still. Never rejects. */
export async function loadCommand(words: Command, addCommands?: AddCommands): Promise<Loaded> {
  try {
    const action = await prepare(words, addCommands).invocation();
    return async (controls) => {
      const lines: string[] = [];
      const context = simContext(controls, (text) => void lines.push(text));
      const ending = await action(context).then(
        (exitCode) => ({ exitCode: exitCode ?? Exit.OK }),
        (error: unknown) => {
          context.report(error);
          return failure(error);
        },
      );
      return { ...ending, output: lines.join('\n') };
    };
  } catch (error) {
    return async () => failure(error);
  }
}
