/** `halab`: parses a command line and runs the command. Exit codes: 0, 1 (failed), 2 (wrong usage). */
import { CommanderError } from 'commander';
import { allowV8Tuning } from '../campaign/sim-thread.js';
import { parserExitCode } from '../commands/program.js';
import { setExitCode } from '../tools/shared/embedding.js';
import { print, withEscapedOutput } from '../tools/shared/terminal.js';
import { perform, programFor } from './program.js';

/** Sets the exit code. */
export async function main(argv: readonly string[]): Promise<void> {
  const [first, ...rest] = argv;
  // The completion scripts call this. It is not a command for people, so it has no definition.
  if (first === '__complete')
    return print((await import('./completion/reply.js')).completionReply(rest[0], rest.slice(1)));
  if ((first === 'hdfs' || first === 'haadmin') && rest[0] !== '--help')
    return perform(async () => async () => (await import('./commands/hdfs.js')).hdfsInLab(first, rest));
  allowV8Tuning();
  try {
    await withEscapedOutput(() => programFor(first, main).parseAsync([...argv], { from: 'user' }));
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    // Commander has already printed the help or the error.
    setExitCode(parserExitCode(error, argv));
  }
}
