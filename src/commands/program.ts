/** What the CLI's program and a simulation's have in common. */
import type { Command, CommanderError, OutputConfiguration } from 'commander';
import { Exit } from '../tools/shared/exit.js';
import { HalabCommand, type Perform } from './command.js';

/** A program without commands. After printing help or a usage error, its parser throws a CommanderError. */
export const newProgram = (perform: Perform, output: OutputConfiguration): HalabCommand =>
  new HalabCommand('halab', perform)
    .exitOverride()
    .configureOutput(output)
    .helpCommand(false)
    .hook('preAction', (_, command) => refuseEmpty(command));

/** The other codes of `halab check` are verdicts, so it exits with "unknown" after any error. */
export const errorExitCode = (name: string | undefined, usual: number): number =>
  name === 'check' ? Exit.UNKNOWN : usual;

export const parserExitCode = ({ exitCode }: CommanderError, [name]: readonly string[]): number =>
  exitCode === 0 ? Exit.OK : errorExitCode(name, Exit.USAGE);

/** `drill`, for `halab drill check`. */
export const topLevelName = (command: Command): string =>
  command.parent?.parent ? topLevelName(command.parent) : command.name();

/** An empty value usually comes from an unset variable: `--dir "$LAB"` would mean the current directory. */
function refuseEmpty(command: Command): void {
  const values = command.optsWithGlobals();
  const options = [...command.options, ...(command.parent?.options ?? [])];
  const option = options.find((one) => one.long !== '--command' && values[one.attributeName()] === '');
  const argument = command.registeredArguments.find((_, index) => command.processedArgs[index] === '');
  if (option !== undefined) command.error(`error: option '${option.flags}' is empty`);
  if (argument !== undefined) command.error(`error: argument '${argument.name()}' is empty`);
}
