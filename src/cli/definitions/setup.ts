/** Definitions of `doctor`, `completion`, `version` and `help`. command.ts explains the methods. */
import { Argument } from 'commander';
import { showHelp } from '../../commands/help.js';
import type { HalabCommand } from '../../commands/command.js';

export function addSetupCommands(halab: HalabCommand): void {
  halab
    .command('doctor')
    .group('setup')
    .summary('Check whether this machine can run a lab')
    .description(
      'Check the Node version, loopback addresses, open-file limit, stale labs and terminal, and print a remedy for ' +
        "each problem. List the Java that would run each of Apache's releases. The exit code is 1 if a lab cannot run.",
    )
    .jsonOption()
    .example('halab doctor', 'Run the checks')
    .runs(async () => (await import('../commands/doctor.js')).doctor);

  halab
    .command('completion')
    .group('setup')
    .summary('Print a completion script for bash, zsh or fish')
    .description('Print a script that completes commands, options, targets, drills and runs in your shell.')
    .addArgument(new Argument('<shell>', 'Your shell').choices(['bash', 'zsh', 'fish']))
    .example('eval "$(halab completion bash)"', 'Add this line to ~/.bashrc')
    .example('eval "$(halab completion zsh)"', 'Add this line to ~/.zshrc')
    .example('halab completion fish > ~/.config/fish/completions/halab.fish', 'Run this once for fish')
    .runs(async () => (await import('../commands/completion.js')).completionScript);

  halab
    .command('version')
    .group('setup')
    .description('Print the version')
    .example('halab version', 'The same as `halab --version`')
    .acts(async () => async (context) => context.print(halab.version() ?? ''));

  halab
    .command('help')
    .group('setup')
    .description('Show help for a command')
    .argument('[command...]', 'Command and subcommand')
    .option('--all', 'List every command, or every option of a command')
    .example('halab help --all', 'List every command, grouped by task')
    .example('halab help net cut', 'Show the first page of the help of `halab net cut`')
    .example('halab help --all up', 'Show every option and example of `halab up`')
    .action((path: string[], { all = false }: { all?: boolean }) => showHelp(halab, path, all));
}
