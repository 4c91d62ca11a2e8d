/** `halab shell`. The parser drops `--`, so in `halab shell -- jps` the command arrives in the place of the host. */
import { shell, type ShellOptions } from '../../tools/hosts/shell.js';

export function labShell(host: string | undefined, command: readonly string[], options: ShellOptions): Promise<number> {
  const isHostOptional = process.argv.at(-2 - command.length) === '--';
  return shell(host, command, { ...options, isHostOptional });
}
