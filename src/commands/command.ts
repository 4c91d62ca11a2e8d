/**
 * How a command of `halab` is defined. One definition drives parsing, help and completion:
 *
 *     halab
 *       .command('show')
 *       .group('drills')                                  // its heading in `halab help --all`
 *       .summary('Show a recorded run')                   // its line there, at most 62 columns
 *       .description('Show a recorded run: ...')          // the text of `halab show --help`
 *       .argument('[runs...]', 'Run ids')
 *       .option('--html <file>', 'Write an HTML report')
 *       .commonOptions('--html')                          // those on the first page of a long help
 *       .completes({ runs: 'run' })                       // by argument name or long option: { '--replay': 'run' }
 *       .example('halab show latest', 'Show the newest run') // a test parses every example
 *       .jsonOption()
 *       .labOptions()
 *       .runs(async () => (await import('../commands/show.js')).show);
 *
 * A value whose placeholder is in completion/placeholders.ts (<file>, <target>) needs no `completes`.
 * A time has the placeholder <duration>, or <seconds> or <ms> if it may lack a unit, and needs no parser.
 * Definitions are loaded for every command line, so they import their implementation lazily.
 * A command that also runs on a simulated cluster is in definitions/, and ends with `acts` instead of `runs`.
 */
import { type Argument, Command, type ErrorOptions, Option } from 'commander';
import { SCRIPT_MODES } from '../base/user-script.js';
import type { CommandContext } from './context.js';
import { durationParser } from './durations.js';
import { suggestionFor } from './suggestions.js';

/** The headings of `halab help --all`, in order. */
export const GROUPS = {
  lab: 'Lab commands:',
  learn: 'Learning commands:',
  watch: 'Monitoring commands:',
  failover: 'Failover commands:',
  clients: 'Client commands:',
  faults: 'Fault injection commands:',
  drills: 'Drill and report commands:',
  simulation: 'Prediction and simulation commands:',
  setup: 'Setup commands:',
} as const;

/** A set of values that completion looks up. `target` is every role, host and alias of the lab. */
export type ValueKind =
  | 'target'
  | 'party'
  | 'host'
  | 'role'
  | 'session'
  | 'namenode'
  | 'nameservice'
  | 'fault'
  | 'lab'
  | 'drill'
  | 'lesson'
  | 'run'
  | 'bug'
  | 'recipe'
  | 'hadoop'
  | 'zookeeper'
  | 'file'
  | 'directory';

export type ValueSource = ValueKind | { readonly words: readonly string[] };

export interface Example {
  /** A shell command line. */
  readonly line: string;
  readonly purpose: string;
}

/** Runs a `halab` command line. The dashboard gets it as a parameter, because the definitions import the dashboard. */
export type Dispatch = (argv: readonly string[]) => Promise<void>;

/** The number is the exit code. */
type Done = Promise<number | undefined> | Promise<void>;

/** Imports an implementation. It receives the context, the options, and then the arguments. */
export type Load = (options: object) => Promise<(context: CommandContext, options: never, ...args: never[]) => Done>;

/** Imports the implementation of a parsed command line, and binds it to the line's arguments and options. */
export type Invocation = () => Promise<(context: CommandContext) => Done>;

/** What a program does with a parsed command line. The CLI runs it at once, and a simulation at its virtual time. */
export type Perform = (invocation: Invocation, command: HalabCommand) => Promise<void> | void;

/** A list option takes a command for more of its values, and the command's options are taken for halab's. */
const SEPARATOR_ERRORS = ['commander.missingArgument', 'commander.unknownOption'];

export class HalabCommand extends Command {
  readonly examples: Example[] = [];
  readonly notes: string[] = [];
  /** The subcommands that its help lists without `--all`. Empty if it always lists all of them. */
  readonly commonCommands: string[] = [];
  /** The long flags on the first page of its help. If there are none, that page has the first options that fit. */
  readonly commonFlags: string[] = [];
  /** Keyed by argument name or long option. */
  readonly valueSources = new Map<string, readonly ValueSource[]>();
  readonly #perform: Perform;
  #separatorHint: string | undefined;
  #targetHint: string | undefined;

  constructor(name: string | undefined, perform: Perform) {
    super(name);
    this.#perform = perform;
  }

  override createCommand(name?: string): HalabCommand {
    return new HalabCommand(name, this.#perform);
  }

  override addOption(option: Option): this {
    const parser = durationParser(option);
    return super.addOption(parser === undefined ? option : option.argParser(parser));
  }

  override addArgument(argument: Argument): this {
    const parser = durationParser(argument);
    return super.addArgument(parser === undefined ? argument : argument.argParser(parser));
  }

  override error(message: string, options?: ErrorOptions): never {
    const [word = ''] = this.args;
    const code = options?.code ?? '';
    const hint =
      (code === 'commander.missingArgument' ? this.#targetHint : undefined) ??
      (SEPARATOR_ERRORS.includes(code) ? this.#separatorHint : undefined);
    if (hint !== undefined) return super.error(`${message}\n${hint}`, options);
    const meant = options?.code === 'commander.unknownCommand' ? suggestionFor(this, word) : undefined;
    return super.error(
      meant === undefined ? message : `error: unknown command '${word}'\n(Did you mean ${meant}?)`,
      options,
    );
  }

  group(group: keyof typeof GROUPS): this {
    return this.helpGroup(GROUPS[group]);
  }

  example(line: string, purpose: string): this {
    this.examples.push({ line, purpose });
    return this;
  }

  common(...names: readonly string[]): this {
    this.commonCommands.push(...names);
    return this;
  }

  commonOptions(...flags: readonly string[]): this {
    this.commonFlags.push(...flags);
    return this;
  }

  /** For a command that runs another: what to add to the errors that a forgotten `--` causes. */
  separatorHint(text: string): this {
    this.#separatorHint = text;
    return this;
  }

  /** What to add to the error for a missing argument. */
  targetHint(text: string): this {
    this.#targetHint = text;
    return this;
  }

  /** Preformatted text for the help, between the options and the examples. */
  note(text: string): this {
    this.notes.push(text);
    return this;
  }

  completes(sources: Readonly<Record<string, ValueSource | ValueSource[]>>): this {
    for (const [name, source] of Object.entries(sources)) this.valueSources.set(name, [source].flat());
    return this;
  }

  /** `--name` and `--dir`, which select the lab. */
  labOptions({
    name = 'Lab to use',
    dir = 'Select the lab by its state directory',
    otherwise = 'the running lab',
  }: {
    name?: string;
    dir?: string;
    otherwise?: 'book' | 'the running lab';
  } = {}): this {
    return this.option('--name <name>', `${name} (default: the lab of this shell, otherwise ${otherwise})`)
      .option('--dir <dir>', dir)
      .completes({ '--name': 'lab' });
  }

  jsonOption(): this {
    return this.option('--json', 'Print JSON');
  }

  scriptsOption(): this {
    const description =
      'Run or stub your scripts, and commands that leave the lab (default: ask; stub without a terminal)';
    return this.addOption(new Option('--scripts <mode>', description).choices(SCRIPT_MODES));
  }

  /** For a command that runs the user's programs on a lab host. */
  confinementOptions(): this {
    const added = (path: string, paths: readonly string[] = []): readonly string[] => [...paths, path];
    return this.option('--allow-write <path>', 'Let programs also change this file or directory (repeatable)', added)
      .option('--unconfined', "Let programs change all of your files, even this machine's HDFS data, and use all ports")
      .completes({ '--allow-write': 'file' });
  }

  /** Sets the action, which receives the arguments and then the options. */
  runs<A extends unknown[]>(load: () => Promise<(...args: A) => Done>): this {
    return this.acts(async () => {
      const action = await load();
      return () => action(...([...this.processedArgs, this.opts(), this] as A));
    });
  }

  /** Sets an action that uses only its context. Options may precede a subcommand, so it receives its parent's too. */
  acts(load: Load): this {
    return this.action(() =>
      this.#perform(async () => {
        const options = this.optsWithGlobals();
        const action = await load(options);
        return (context) => action(context, options as never, ...(this.processedArgs as never[]));
      }, this),
    );
  }
}
